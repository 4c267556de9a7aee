package dev.panopticon.core.insight;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.insight.NodeVotes.Part;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Splits the votes of a check into the parts that disappear with each node. */
final class VoteSplitter {
  /** Half of the rows that a voter may have before its samples are unusable. */
  private static final int MAX_VALUES = 50;

  private final Check check;
  private final NodeLoss loss;
  private final List<Question.Input> inputs;

  VoteSplitter(Check check, NodeLoss loss) {
    this.check = check;
    this.loss = loss;
    this.inputs = check.question().inputs();
  }

  /**
   * Returns the parts of each voter, the worst first. Empty if a loss may change a vote in another
   * way, as it does a sum over nodes.
   *
   * @param snapshot has the series of the loss, in their order; numbers may differ
   * @param rated the status of the check in that snapshot
   */
  Optional<List<List<Part>>> split(Snapshot snapshot, CheckStatus rated) {
    if (rated.votes().isEmpty()
        || !rated.areReplicasEqual()
        || !loss.haveReplicasSameSeries(check)
        || !inputs.stream()
            .skip(1)
            .flatMap(in -> in.alternatives().stream())
            .allMatch(this::staysWithItsVoters)) {
      return Optional.empty();
    }
    return inOrder(rated.voters()).or(() -> byName(rated.voters())).or(() -> spread(snapshot));
  }

  /** The usual case of {@link #byName}, without look-ups: each voter's samples are adjacent. */
  private Optional<List<List<Part>>> inOrder(List<VoterStatus> voters) {
    List<Query> queries = inputs.get(0).alternatives();
    if (queries.size() > 1 || check.voters().by().size() != 1) {
      return Optional.empty();
    }
    IntFunction<String> names = keys(queries.get(0), check.voters().by());
    IntFunction<List<Integer>> nodes = loss.sampleNodes().of(queries.get(0));
    int samples = loss.samples(queries.get(0)).size();
    List<List<Part>> parts = new ArrayList<>(voters.size());
    for (int i = 0; i < samples; i++) {
      String name = names.apply(i);
      int next = parts.size();
      if (next < voters.size() && voters.get(next).voter().equals(name)) {
        parts.add(List.of(new Part(name, nodes.apply(i), voters.get(next).vote())));
      } else if (i == 0
          || !name.equals(names.apply(i - 1))
          || !nodes.apply(i).equals(nodes.apply(i - 1))) {
        return Optional.empty();
      }
    }
    return Optional.of(parts);
  }

  /** Returns a single part for each voter, if all its samples disappear together. */
  private Optional<List<List<Part>>> byName(List<VoterStatus> voters) {
    List<String> by = check.voters().by();
    return nodesByKey(inputs.get(0).alternatives(), query -> keys(query, by))
        .map(nodes -> {
          List<List<Part>> parts = new ArrayList<>();
          for (VoterStatus voter : voters) {
            List<Integer> own = nodes.get(by.isEmpty() ? "" : voter.voter());
            if (own != null) { // all others are silent
              parts.add(List.of(new Part(voter.voter(), own, voter.vote())));
            }
          }
          return parts;
        });
  }

  /** Returns a part for each node that reports on a voter, if the worst report is the vote. */
  private Optional<List<List<Part>>> spread(Snapshot snapshot) {
    if (!isEachSampleARow()) {
      return Optional.empty();
    }
    Map<List<Integer>, CheckStatus> alone =
        loss.rateParts(check, snapshot, loss.sampleNodes()::of, nodes -> true);
    Map<String, List<Part>> parts = new LinkedHashMap<>();
    alone.forEach((nodes, status) -> {
      for (VoterStatus voter : status.voters()) {
        parts
            .computeIfAbsent(voter.voter(), name -> new ArrayList<>(1))
            .add(new Part(voter.voter(), nodes, voter.vote()));
      }
    });
    parts.values().forEach(ofVoter -> ofVoter.sort(this::worstFirst));
    return alone.values().stream().allMatch(CheckStatus::areReplicasEqual)
        ? Optional.of(List.copyOf(parts.values()))
        : Optional.empty();
  }

  private int worstFirst(Part one, Part other) {
    if (one.vote() == other.vote()) {
      return 0;
    }
    return Vote.worst(one.vote(), other.vote(), check.silence()) == one.vote() ? -1 : 1;
  }

  private boolean isEachSampleARow() {
    Question.Input input = inputs.get(0);
    if (inputs.size() > 1
        || check.question().fold().isPresent()
        || input.split().isPresent()
        || input.alternatives().size() > 1) {
      return false;
    }
    SampleList samples = loss.samples(input.alternatives().get(0));
    IntFunction<String> voters = keys(input.alternatives().get(0), check.voters().by());
    Map<String, Set<Double>> values = new HashMap<>();
    for (int i = 0; i < samples.size(); i++) {
      values.computeIfAbsent(voters.apply(i), key -> new HashSet<>()).add(samples.value(i));
    }
    return values.values().stream().allMatch(set -> set.size() <= MAX_VALUES);
  }

  /** Returns whether the samples of a further query are only lost with those they are joined to. */
  private boolean staysWithItsVoters(Query further) {
    return nodesByKey(List.of(further), this::joinKeys)
        .filter(partners ->
            inputs.get(0).alternatives().stream().allMatch(q -> isLostWith(q, partners)))
        .isPresent();
  }

  private boolean isLostWith(Query first, Map<String, List<Integer>> partners) {
    List<Integer> nameless = partners.getOrDefault("", List.of());
    IntFunction<String> keys = joinKeys(first);
    IntFunction<List<Integer>> nodes = loss.sampleNodes().of(first);
    return IntStream.range(0, loss.samples(first).size())
        .allMatch(i -> nodes.apply(i).containsAll(partners.getOrDefault(keys.apply(i), nameless)));
  }

  /** Returns the nodes of the samples of each key; empty if those of one key differ in them. */
  private Optional<Map<String, List<Integer>>> nodesByKey(
      List<Query> queries, Function<Query, IntFunction<String>> keysOf) {
    Map<String, List<Integer>> byKey = new HashMap<>();
    for (Query query : queries) {
      IntFunction<String> keys = keysOf.apply(query);
      IntFunction<List<Integer>> nodes = loss.sampleNodes().of(query);
      for (int i = loss.samples(query).size() - 1; i >= 0; i--) {
        List<Integer> own = nodes.apply(i);
        List<Integer> others = byKey.putIfAbsent(keys.apply(i), own);
        if (others != null && !others.equals(own)) {
          return Optional.empty();
        }
      }
    }
    return Optional.of(byKey);
  }

  /**
   * A sample that lacks a label to join on has the empty key: it stands in for missing partners.
   */
  private IntFunction<String> joinKeys(Query query) {
    List<String> joinOn = check.question().joinOn().orElse(check.voters().by());
    List<IntFunction<String>> labels = labels(query, joinOn);
    IntFunction<String> keys = keys(query, joinOn);
    return labels.size() == 1
        ? keys
        : i -> labels.stream().anyMatch(label -> label.apply(i).isEmpty()) ? "" : keys.apply(i);
  }

  /** Returns for each sample the values of some labels, joined as in the name of a voter. */
  private IntFunction<String> keys(Query query, List<String> names) {
    List<IntFunction<String>> labels = labels(query, names);
    return labels.size() == 1
        ? labels.get(0)
        : i -> labels.stream().map(label -> label.apply(i)).collect(Collectors.joining(", "));
  }

  private List<IntFunction<String>> labels(Query query, List<String> names) {
    return names.stream()
        .map(name -> loss.sampleNodes().label(query, loss.samples(query), name))
        .toList();
  }
}
