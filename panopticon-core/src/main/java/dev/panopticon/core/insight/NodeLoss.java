package dev.panopticon.core.insight;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.machine.MachineNames;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Replicas;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** Computes the snapshot that would remain after the loss of nodes. */
final class NodeLoss {
  private final Cluster cluster;
  private final Snapshot snapshot;
  private final SampleNodes sampleNodes;
  private final Map<String, Set<String>> parts = new HashMap<>();
  private final Map<Query, List<NodeCount>> counts = new HashMap<>();

  /** Found on demand: it rates each host alone, and only counts of nodes need it. */
  private @Nullable Set<String> standing;

  private long ratedAgain;

  NodeLoss(Cluster cluster, Snapshot snapshot) {
    this(cluster, snapshot, Set.of());
  }

  /**
   * Prepares the loss of nodes.
   *
   * @param named the names that the caller uses for nodes, in addition to those in samples
   */
  NodeLoss(Cluster cluster, Snapshot snapshot, Set<String> named) {
    this.cluster = cluster;
    this.snapshot = snapshot;
    this.sampleNodes = new SampleNodes(cluster, snapshot, named);
    for (Component component : cluster.components()) {
      for (Check check : component.checks()) {
        check.countsNodes().ifPresent(name -> count(component, check, name));
      }
    }
  }

  /** Returns the hosts that answered any of these queries. */
  BitSet hosts(Collection<Query> queries) {
    return sampleNodes.allHosts(queries);
  }

  /** Returns the hosts that take part in a component. */
  private Set<String> part(Component component) {
    return parts.computeIfAbsent(
        component.id(),
        id ->
            places()
                .names(
                    hosts(
                        component.checks().stream()
                            .flatMap(check -> check.queries().stream())
                            .toList())));
  }

  /** Returns the samples of an answer; none where it failed. */
  SampleList samples(Query query) {
    return SampleNodes.samples(query, snapshot);
  }

  /** Returns whether each of several equal servers stored the same series for this check. */
  boolean haveReplicasSameSeries(Check check) {
    Replicas replicas = snapshot.replicas();
    Map<Labels, Set<Labels>> series = new HashMap<>();
    for (Query query : replicas.areSeveral() ? check.queries() : List.<Query>of()) {
      for (Sample sample : samples(query)) {
        series
            .computeIfAbsent(replicas.of(sample.labels()), replica -> new HashSet<>())
            .add(sample.labels().without(replicas.labels()));
      }
    }
    series.remove(Labels.none());
    return new HashSet<>(series.values()).size() <= 1;
  }

  private Set<String> standing() {
    if (standing == null) {
      BitSet hosts = new BitSet();
      cluster.components().forEach(one -> one.checks().forEach(check -> addStanding(check, hosts)));
      standing = places().names(hosts);
    }
    return standing;
  }

  /** Adds the hosts whose own samples deserve healthy or warning: the others are lost already. */
  private void addStanding(Check check, BitSet hosts) {
    if (check.question().inputs().size() > 1 && !isJoinedOnHost(check)) {
      hosts.or(hosts(check.queries()));
      return;
    }
    rateParts(check, snapshot, sampleNodes::hosts, host -> !NodeIndex.isAnyIn(host, hosts))
        .forEach((host, status) -> {
          if (status.votes().filter(votes -> isStanding(check, votes)).isPresent()) {
            host.forEach(hosts::set);
          }
        });
  }

  /** Where an exact number must be healthy, all others do their work, too. */
  private static boolean isStanding(Check check, Votes votes) {
    return check.combination() instanceof Combination.Exactly
        ? votes.usable() > 0
        : votes.healthy() + votes.warning() > 0;
  }

  /** Returns whether no row of this check is made of samples of two hosts. */
  private boolean isJoinedOnHost(Check check) {
    List<String> by = check.voters().by();
    return by.stream().anyMatch(sampleNodes::isOfHost)
        && check.question().joinOn().orElse(by).stream().anyMatch(sampleNodes::isOfHost)
        && check.question().inputs().stream()
            .skip(1)
            .flatMap(input -> input.alternatives().stream())
            .flatMap(query -> samples(query).stream())
            .noneMatch(sample -> sampleNodes.host(sample.labels()).isEmpty()); // a total of all
  }

  private void count(Component component, Check check, String name) {
    NodeCount.of(check, name, Set.of())
        .map(count ->
            new NodeCount(check, count.input(), count.splitValue(), counted(component, count)))
        .ifPresent(count ->
            count
                .input()
                .alternatives()
                .forEach(q -> counts.computeIfAbsent(q, key -> new ArrayList<>()).add(count)));
  }

  /**
   * Returns which nodes a number counts. A node that does not stand is counted no more; one that
   * takes no part in the component is counted only where the number is larger than its voters make
   * it.
   */
  private Set<String> counted(Component component, NodeCount count) {
    int voters = count.check().voters().expected();
    boolean countsOthers =
        count.input().alternatives().stream()
            .flatMap(query -> count.values(samples(query), sampleNodes).stream())
            .anyMatch(value -> value > voters);
    Set<String> counted = new LinkedHashSet<>(standing());
    if (!countsOthers) {
      counted.retainAll(part(component));
    }
    if (count.isSum() && count.check().voters().by().isEmpty()) {
      // their own part is lost with them
      counted.removeAll(places().names(hosts(count.input().alternatives())));
    }
    return Collections.unmodifiableSet(counted);
  }

  /** Returns every node that a sample speaks for, in the order of names. */
  NodeIndex places() {
    return sampleNodes.places();
  }

  /** Returns whether any sample speaks for this node. */
  boolean isKnown(String node) {
    return places().contains(machines().machine(node));
  }

  /** Returns the names of machines. */
  MachineNames machines() {
    return sampleNodes.machines();
  }

  /** Returns which of these nodes stand and take part in a component. */
  Set<String> parting(Component component, Set<String> lost) {
    Set<String> parting = new LinkedHashSet<>(lost);
    parting.retainAll(standing());
    parting.retainAll(part(component));
    return parting;
  }

  /** Returns the values of a number in a snapshot, one for each time it is there. */
  List<Double> values(NodeCount count, Query query, Snapshot of) {
    return count.values(SampleNodes.samples(query, of), sampleNodes);
  }

  /** Returns a snapshot in which one more number fell, as if it were known to count nodes. */
  Snapshot fallen(Snapshot before, NodeCount count, int lost) {
    Map<Query, Answer> answers = new LinkedHashMap<>(before.answers());
    for (Query query : count.input().alternatives()) {
      if (before.answer(query) instanceof Answer.Samples answer) {
        List<Sample> fallen = fall(List.of(count), answer.samples(), same -> lost);
        answers.put(query, answer.with(fallen));
      }
    }
    return before.with(answers);
  }

  Snapshot snapshot() {
    return snapshot;
  }

  /** Rates a check on a changed snapshot. */
  CheckStatus rateAgain(Check check, Snapshot changed) {
    check.queries().forEach(query -> ratedAgain += SampleNodes.samples(query, changed).size());
    return check.rate(changed, cluster.hostLabel());
  }

  /** Returns the number of samples that {@link #rateAgain} has evaluated so far. */
  long ratedAgain() {
    return ratedAgain;
  }

  /**
   * Rates the samples of each set of nodes separately, without expecting any other voters.
   *
   * @param of a snapshot with the same series as {@link #snapshot}, in the same order
   */
  Map<List<Integer>, CheckStatus> rateParts(
      Check check,
      Snapshot of,
      Function<Query, IntFunction<List<Integer>>> nodesOf,
      Predicate<List<Integer>> isWanted) {
    Map<List<Integer>, Map<Query, List<Sample>>> parts = new LinkedHashMap<>();
    for (Query query : check.queries()) {
      List<Sample> samples = SampleNodes.samples(query, of);
      IntFunction<List<Integer>> nodes = nodesOf.apply(query);
      for (int i = 0; i < samples.size(); i++) {
        if (isWanted.test(nodes.apply(i))) {
          parts
              .computeIfAbsent(nodes.apply(i), part -> new LinkedHashMap<>())
              .computeIfAbsent(query, same -> new ArrayList<>())
              .add(samples.get(i));
        }
      }
    }
    Voters oneUnnamed = new Voters(check.voters().by(), 1, List.of(), check.voters().silence());
    Check anonymous = check.toBuilder().voters(oneUnnamed).build();
    Map<List<Integer>, CheckStatus> rated = new LinkedHashMap<>();
    parts.forEach((part, samples) -> {
      Map<Query, Answer> answers = new LinkedHashMap<>();
      check.queries().forEach(q -> answers.put(q, Answer.of(samples.getOrDefault(q, List.of()))));
      rated.put(part, anonymous.rate(of.with(answers), cluster.hostLabel()));
    });
    return rated;
  }

  SampleNodes sampleNodes() {
    return sampleNodes;
  }

  /** Returns the numbers in answers to a query that count nodes. */
  List<NodeCount> counts(Query query) {
    return counts.getOrDefault(query, List.of());
  }

  /** Returns the snapshot without nodes, for some queries. */
  Snapshot without(Set<String> lost, Collection<Query> queries) {
    return change(
        queries, lost, count -> (int) lost.stream().filter(count.counted()::contains).count());
  }

  /** Returns the snapshot in which numbers fell, but no sample disappeared. */
  Snapshot fallen(ToIntFunction<NodeCount> fall, Collection<Query> queries) {
    return change(queries, Set.of(), fall);
  }

  private Snapshot change(
      Collection<Query> queries, Set<String> lost, ToIntFunction<NodeCount> fall) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    for (Query query : queries) {
      Answer answer = snapshot.answer(query);
      if (answer instanceof Answer.Samples samples) {
        IntPredicate isLost = isLost(query, lost);
        List<Sample> left = samples(query).filter(isLost.negate());
        answer =
            samples.with(fall(counts(query), left, fall)).withLost(samples(query).filter(isLost));
      }
      answers.put(query, answer);
    }
    return snapshot.with(answers);
  }

  private IntPredicate isLost(Query query, Set<String> lost) {
    if (!sampleNodes.isAsked(query)) {
      return sample -> lost.contains(sampleNodes.host(samples(query).labels(sample)));
    }
    BitSet places = places().of(lost);
    IntFunction<List<Integer>> nodes = sampleNodes.of(query);
    return sample -> NodeIndex.isAnyIn(nodes.apply(sample), places);
  }

  private List<Sample> fall(
      List<NodeCount> counts, List<Sample> samples, ToIntFunction<NodeCount> fall) {
    if (counts.isEmpty()) {
      return samples;
    }
    List<Sample> fallen = new ArrayList<>(samples);
    for (NodeCount count : counts) {
      double[] values = count.fallen(samples, fall.applyAsInt(count), sampleNodes);
      for (int i = 0; i < values.length; i++) {
        Sample sample = fallen.get(i);
        if (values[i] < sample.value()) {
          fallen.set(i, new Sample(sample.labels(), values[i], sample.epochMillis()));
        }
      }
    }
    return fallen;
  }
}
