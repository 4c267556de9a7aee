package dev.panopticon.core.check;

import dev.panopticon.core.internal.machine.Addresses;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import java.util.Arrays;

/**
 * The worst vote of each voter. One table of about 30 bytes per voter is reused for consecutive
 * checks. Mutable.
 *
 * <p>Voters are stored in the order in which they first appear, so memory is accessed sequentially.
 * Query results usually list them in the same order as for the previous check, and then no hash
 * lookup is needed.
 */
final class VoteTable {
  /** More votes than one voter has. */
  static final int MANY = Byte.MAX_VALUE;

  /** The maximum number of slots to probe. Only deliberately colliding names need more. */
  private static final int MAX_PROBES = 127;

  private static final int MAX_SIZE_RATIO = 8;
  private static final int NO_VOTER = -1;

  /** The hash of a voter, and its place from 1 on in the low half; 0 is free. */
  private final long[] table;

  private final String[] texts;
  private final int[] lengths;
  private final Vote[] votes;

  /** The number of samples of each voter in the current check; 0 if it did not report. */
  private final byte[] samples;

  private final boolean areHosts;
  private Rating silence = Rating.CRITICAL;
  private int known;
  private int size;

  /** The index of the next voter, if the order is the same as in the previous check. */
  private int next;

  /**
   * Creates an empty table.
   *
   * @param capacity the maximum number of voters
   * @param areHosts whether label values are addresses, whose port is not part of the voter's name
   */
  VoteTable(int capacity, boolean areHosts) {
    this.table = new long[Integer.highestOneBit(Math.max(4, capacity + capacity / 2)) << 1];
    this.texts = new String[capacity];
    this.lengths = new int[capacity];
    this.votes = new Vote[capacity];
    this.samples = new byte[capacity];
    this.areHosts = areHosts;
  }

  /**
   * Returns whether this table can be reused: it has room for this many voters, treats ports the
   * same way, and is not so much larger that scanning it would be slow.
   */
  boolean isFor(int capacity, boolean hosts) {
    return capacity <= texts.length && known <= MAX_SIZE_RATIO * capacity && hosts == areHosts;
  }

  /** Clears the votes for the next check, but keeps the known voters. */
  void begin(Rating silenceOfCheck) {
    silence = silenceOfCheck;
    Arrays.fill(samples, 0, known, (byte) 0);
    size = 0;
    next = 0;
  }

  /**
   * Adds a vote, and returns the voter's number of votes so far, at most {@link #MANY}. Also
   * returns {@link #MANY} if the name is empty or the table is full.
   */
  int add(String text, Vote vote) {
    int voter = isNext(text) ? next : place(text);
    if (voter == NO_VOTER) {
      return MANY;
    }
    next = voter + 1;
    if (samples[voter] == 0) {
      size++;
      votes[voter] = vote;
    } else {
      votes[voter] = Vote.worst(votes[voter], vote, silence);
    }
    samples[voter] = (byte) Math.min(MANY, samples[voter] + 1);
    return samples[voter];
  }

  @SuppressWarnings("ReferenceEquality") // a shortcut: any other string is looked up
  private boolean isNext(String text) {
    return next < known && texts[next] == text;
  }

  private int place(String text) {
    int length = areHosts ? Addresses.lengthWithoutPort(text) : text.length();
    int hash = hash(text, length);
    int slot = length == 0 ? NO_VOTER : slot(hash, text, length);
    if (slot < 0 || table[slot] != 0) {
      return slot < 0 ? NO_VOTER : (int) table[slot] - 1;
    }
    return known == texts.length ? NO_VOTER : entered(slot, hash, text, length);
  }

  private int entered(int slot, int hash, String text, int length) {
    int voter = known++;
    table[slot] = (long) hash << 32 | known;
    texts[voter] = text;
    lengths[voter] = length;
    return voter;
  }

  /** Returns whether a voter with this name reported to the current check. */
  boolean contains(String voter) {
    int slot = slot(hash(voter, voter.length()), voter, voter.length());
    return slot >= 0 && table[slot] != 0 && samples[(int) table[slot] - 1] > 0;
  }

  /** Returns the number of voters that reported to the current check. */
  int size() {
    return size;
  }

  /** Returns the number of voters with this vote. */
  int count(Vote wanted) {
    int count = 0;
    for (int voter = 0; voter < known; voter++) {
      count += samples[voter] > 0 && votes[voter] == wanted ? 1 : 0;
    }
    return count;
  }

  private static int hash(String text, int length) {
    int hash = 0;
    for (int i = 0; i < length; i++) {
      hash = 31 * hash + text.charAt(i);
    }
    return (hash ^ hash >>> 15) * 0x9E3779B1;
  }

  /**
   * Returns the voter's slot or a free one, or a negative number if there are too many collisions.
   */
  private int slot(int hash, String text, int length) {
    int slot = hash >>> (Integer.numberOfLeadingZeros(table.length) + 1);
    for (int steps = 0; steps < MAX_PROBES; steps++) {
      long entry = table[slot];
      if (entry == 0 || ((int) (entry >>> 32) == hash && isCalled((int) entry - 1, text, length))) {
        return slot;
      }
      slot = slot + 1 & table.length - 1;
    }
    return NO_VOTER;
  }

  private boolean isCalled(int voter, String text, int length) {
    return lengths[voter] == length && texts[voter].regionMatches(0, text, 0, length);
  }
}
