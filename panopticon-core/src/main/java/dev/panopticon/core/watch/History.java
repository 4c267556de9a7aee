package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.ComponentStatus;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * Keeps the most recent {@linkplain Transition transitions} of a cluster, for example for a status
 * page. Thread-safe.
 *
 * <p>Register it as a listener for the result of each poll: {@code panopticon.onRound(history)}. It
 * holds transitions up to its capacity and then drops the oldest. It also holds one summary line
 * for the cluster and for each component.
 */
public final class History implements Consumer<Round> {
  private final int capacity;
  private final Archive archive;
  private final Deque<Entry> entries = new ArrayDeque<>();
  private List<String> lines = List.of();

  /**
   * A change of a rating (a transition), with the time at which it was reported.
   *
   * @param at the time of the snapshot that reported the transition. This is usually when the new
   *     rating began. It is later if planned maintenance delayed the report, or if the history fell
   *     behind and received the results of several polls at once
   * @param transition what changed, with the old and the new rating
   */
  public record Entry(Instant at, Transition transition) {
    /**
     * Creates a history entry: a change of a rating, with the time at which it was reported. No
     * argument may be null.
     */
    public Entry {
      Objects.requireNonNull(at, "at");
      Objects.requireNonNull(transition, "transition");
    }

    @Override
    public String toString() {
      return at + " " + transition;
    }
  }

  /** A permanent store for entries, such as a database or a file. */
  @FunctionalInterface
  public interface Archive {
    /**
     * Stores an entry. It is called once for each entry, in order, on the thread that calls {@link
     * History#accept}.
     *
     * <p>If it throws, the history still keeps the entry and stores the other entries from the same
     * poll. The exception is rethrown after that.
     */
    void store(Entry entry);
  }

  private History(int capacity, Archive archive) {
    if (capacity < 1) {
      throw new IllegalArgumentException(
          "a history must hold at least 1 transition, was " + capacity);
    }
    this.capacity = capacity;
    this.archive = Objects.requireNonNull(archive, "archive");
  }

  /**
   * Returns an empty history that keeps at most {@code capacity} transitions, which must be at
   * least 1.
   */
  public static History of(int capacity) {
    return new History(capacity, entry -> {});
  }

  /**
   * Returns an empty history that keeps at most {@code capacity} transitions in memory, and also
   * writes every transition to the archive.
   */
  public static History of(int capacity, Archive archive) {
    return new History(capacity, archive);
  }

  @Override
  public void accept(Round round) {
    List<Entry> fresh =
        round.transitions().stream().map(t -> new Entry(round.status().at(), t)).toList();
    remember(fresh, lines(round));
    RuntimeException problem = null;
    for (Entry entry : fresh) {
      try {
        archive.store(entry);
      } catch (RuntimeException thrown) {
        if (problem == null) {
          problem = thrown;
        } else {
          problem.addSuppressed(thrown);
        }
      }
    }
    if (problem != null) {
      throw problem;
    }
  }

  private synchronized void remember(List<Entry> fresh, List<String> now) {
    entries.addAll(fresh);
    while (entries.size() > capacity) {
      entries.removeFirst();
    }
    lines = now;
  }

  /** Returns the most recent transitions, oldest first. */
  public synchronized List<Entry> entries() {
    return List.copyOf(entries);
  }

  /**
   * Returns one summary line for each component, in the order of the rule files, and a last one for
   * the cluster. A line gives the rating, the time since which it has been in effect, and the
   * reasons from the latest poll. The list is empty before the first poll.
   */
  public synchronized List<String> lines() {
    return lines;
  }

  private static List<String> lines(Round round) {
    Map<Subject, List<String>> reasons = new HashMap<>();
    for (ComponentStatus component : round.status().components()) {
      reasons.put(Subject.component(component.component().id()), component.because());
    }
    reasons.put(Subject.cluster(), TrackerStep.reasons(round.status()));
    List<String> lines = new ArrayList<>();
    round
        .state()
        .subjects()
        .forEach((subject, tracked) -> {
          if (!subject.isCheck()) {
            Standing standing = tracked.standing();
            List<String> now = reasons.getOrDefault(subject, standing.reasons());
            lines.add(subject + " is " + new Standing(standing.rating(), standing.since(), now));
          }
        });
    return List.copyOf(lines);
  }
}
