package dev.panopticon.core.insight;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import java.nio.IntBuffer;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Rates one check while nodes are lost and return, with the same result as {@link WhatIf#without}.
 *
 * <p>If a check's votes can be attributed to nodes, they are computed once and counted for each
 * set. If not, as with a sum over nodes, the check is evaluated again. Counted votes of a partial
 * answer can be critical where a what-if says unknown. Not thread-safe.
 */
final class CheckWithoutNodes {
  /** Sets are tried by size, so the votes of earlier falls are seldom needed again. */
  private static final int MAX_FALLS = 16;

  private final Check check;
  private final NodeLoss loss;
  private final List<NodeCount> counts;
  private final List<BitSet> counted;
  private final int expected;
  private final Optional<NodeVotes> votes;
  private final Map<List<Integer>, Optional<NodeVotes>> votesByFall = new HashMap<>();

  /** The rating without each set of nodes. A buffer is an array of places with {@code equals}. */
  private final Map<IntBuffer, Rating> rated = new HashMap<>();

  /** The nodes that the rating depends on, and those of them that are lost. */
  private final BitSet relevant = new BitSet();

  private final BitSet lost = new BitSet();

  /** Null from a change until it is read. */
  private @Nullable Rating rating;

  CheckWithoutNodes(CheckStatus now, NodeLoss loss) {
    this.check = now.check();
    this.loss = loss;
    this.rating = now.rating();
    this.expected = now.votes().map(Votes::expected).orElse(0);
    this.counts =
        check.queries().stream().flatMap(q -> loss.counts(q).stream()).distinct().toList();
    this.counted = counts.stream().map(count -> loss.places().of(count.counted())).toList();
    boolean isForeignSum = counts.stream().anyMatch(c -> c.isSum() && c.check() != check);
    this.votes = isForeignSum ? Optional.empty() : split(loss.snapshot(), now);
    votesByFall.put(falls(), votes);
    if (check.queries().stream()
        .allMatch(q -> loss.snapshot().answer(q) instanceof Answer.Samples)) {
      counted.forEach(relevant::or);
      relevant.or(loss.sampleNodes().allNodes(check.queries()));
    }
  }

  private Optional<NodeVotes> split(Snapshot snapshot, CheckStatus status) {
    return new VoteSplitter(check, loss)
        .split(snapshot, status)
        .map(parts -> new NodeVotes(check, expected, parts))
        .filter(split -> status.votes().equals(Optional.of(split.votes())));
  }

  Check check() {
    return check;
  }

  /** Returns the nodes that each number in its answers counts. */
  List<BitSet> counted() {
    return counted;
  }

  /** Returns its votes, if they are all that a loss changes. */
  Optional<NodeVotes> fixedVotes() {
    return counts.isEmpty() ? votes : Optional.empty();
  }

  /** Returns whether the loss of any node can change its rating. */
  boolean dependsOnNodes() {
    return !relevant.isEmpty();
  }

  /** Takes a node away, or gives it back. */
  void flip(int node) {
    if (relevant.get(node)) {
      rating = null;
      if (fixedVotes().isPresent()) {
        votes.orElseThrow().flip(node);
      } else {
        lost.flip(node);
      }
    }
  }

  /** Returns the rating without the nodes that are lost now. */
  Rating rating() {
    if (rating == null) {
      rating = fixedVotes().isPresent() ? votes.orElseThrow().rating() : withOtherNumbers();
    }
    return rating;
  }

  private Rating withOtherNumbers() {
    if (votesByFall.size() > MAX_FALLS) {
      votesByFall.clear();
    }
    Optional<NodeVotes> fallen =
        votes.isPresent() ? votesByFall.computeIfAbsent(falls(), this::fallen) : Optional.empty();
    if (fallen.isPresent()) {
      fallen.get().loseOnly(lost);
      return fallen.get().rating();
    }
    return rated.computeIfAbsent(
        IntBuffer.wrap(lost.stream().toArray()),
        set ->
            loss.rateAgain(check, loss.without(loss.places().names(lost), check.queries()))
                .rating());
  }

  /** Returns by how much each number falls that counts nodes. */
  private List<Integer> falls() {
    List<Integer> falls = new ArrayList<>();
    for (BitSet nodes : counted) {
      BitSet common = (BitSet) lost.clone();
      common.and(nodes);
      falls.add(common.cardinality());
    }
    return falls;
  }

  private Optional<NodeVotes> fallen(List<Integer> falls) {
    Snapshot fallen = loss.fallen(count -> falls.get(counts.indexOf(count)), check.queries());
    return split(fallen, loss.rateAgain(check, fallen));
  }
}
