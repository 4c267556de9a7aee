package dev.panopticon.core.insight;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Given;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FaultToleranceTest {

  @Property(tries = 300)
  void nodeSets_upToEightNodes_agreeWithTryingEverySet(@ForAll long seed) {
    ClusterStatus status = evaluate(seed);
    FaultTolerance tolerance = FaultTolerance.of(status);

    Set<Set<String>> expected = minimal(critical(status, known(status)));
    Set<Set<String>> found = new HashSet<>();
    tolerance.nodeSets().forEach(set -> found.addAll(expand(set)));
    assertThat(found).isEqualTo(expected);
    assertThat(tolerance.nodeSets())
        .isSortedAccordingTo(Comparator.comparingInt(FaultTolerance.NodeSet::size));
    assertThat(tolerance.nodes()).isEqualTo(known(status).size());
    assertThat(tolerance.examined()).isEqualTo(tolerance.nodes());
    int smallest = expected.stream().mapToInt(Set::size).min().orElse(tolerance.nodes() + 1);
    assertThat(tolerance.survivedLosses()).isEqualTo(Math.max(0, smallest - 1));
  }

  @Property(tries = 300)
  void model_anySetOfNodes_ratesAsTheChangedSnapshotDoes(@ForAll long seed) {
    ClusterStatus status = evaluate(seed);
    NodeLossRatings model = new NodeLossRatings(status);
    Function<Set<String>, ClusterStatus> losing = losing(status);
    for (Set<String> lost : sets(model.places().nodes())) {
      BitSet places = model.places().of(lost);
      places.stream().forEach(model::flip);
      Map<String, Rating> own = model.own();
      places.stream().forEach(model::flip);
      ClusterStatus without = losing.apply(lost);
      for (ComponentStatus component : without.components()) {
        String id = component.component().id();
        assertThat(own.getOrDefault(id, component.own()))
            .as("%s without %s", id, lost)
            .isEqualTo(component.own());
      }
    }
  }

  @Property(tries = 300)
  void components_agreeWithAssumingEachCritical(@ForAll long seed) {
    ClusterStatus status = evaluate(seed);
    List<String> expected = new ArrayList<>();
    for (Component component : status.cluster().components()) {
      Rating rating = status.whatIf(WhatIf.rating(component.id(), Rating.CRITICAL)).rating();
      if (rating == Rating.CRITICAL && status.rating() != Rating.CRITICAL) {
        expected.add(component.id());
      }
    }

    assertThat(FaultTolerance.of(status).components()).isEqualTo(expected);
  }

  @Property(tries = 300)
  void survivedLosses_partialAnswers_areNeverTooMany(@ForAll long seed) {
    RandomNodes random = new RandomNodes(seed);
    Labels missing = seed % 2 == 0 ? Labels.none() : Labels.none().with("instance", "n2:1");
    Map<Query, Answer> answers = new LinkedHashMap<>(random.snapshot().answers());
    answers.replaceAll((query, answer) ->
        answer instanceof Answer.Samples all
            ? new Answer.Samples(all.samples(), List.of(), List.of(missing))
            : answer);
    ClusterStatus status = random.cluster().evaluate(random.snapshot().with(answers));
    int survived = FaultTolerance.of(status).survivedLosses();

    assertThat(critical(status, known(status)))
        .allMatch(set -> survived == 0 || set.size() > survived);
  }

  @Test
  void nodeSets_conditionNamesAHost_tellItFromTheOthers() {
    Condition healthy =
        Condition.of("labels.host == 'node3'", row -> row.label("host").equals("node3"));
    Check check =
        Check.builder(
                "peers", Question.of(Query.of("peers")), Voters.hosts(3), Bands.healthy(healthy))
            .combine(Combination.best())
            .countsNodes("value")
            .build();
    ClusterStatus status =
        evaluate(Given.cluster(Component.builder("raft").check(check)), up("peers", 1, 3));

    assertThat(FaultTolerance.of(status).nodeSets()).hasToString("[node3]");
  }

  @Test
  void nodeSets_oneNodeHasAnOldSample_isNotLikeTheOthers() {
    Input ready = Input.of("ready", Query.of("ready")).withMaxAge(Duration.ofMinutes(1));
    Bands bands = Bands.healthy(Condition.of("ready == 1", row -> row.value() == 1));
    Check check = Check.builder("ready", Question.of(ready), Voters.hosts(2), bands).build();
    long noon = Given.NOON.toEpochMilli();
    List<Sample> samples = new ArrayList<>();
    for (int node = 1; node <= 3; node++) {
      Labels series = Labels.of("ready", "instance", "node%d:1".formatted(node));
      samples.add(new Sample(series, 1, node == 2 ? noon - 60_001 : noon));
    }
    Map<Query, Answer> answers = Map.of(ready.alternatives().get(0), Answer.of(samples));

    ClusterStatus status =
        Given.cluster(Component.builder("web").check(check))
            .evaluate(new Snapshot(Given.NOON, answers));

    assertThat(FaultTolerance.of(status).nodeSets()).hasToString("[any 1 of node1, node3]");
  }

  private static ClusterStatus evaluate(long seed) {
    RandomNodes random = new RandomNodes(seed);
    Random servers = new Random(seed);
    return random
        .cluster()
        .evaluate(
            servers.nextInt(3) == 0
                ? TwoServers.unlike(random.snapshot(), servers)
                : random.snapshot());
  }

  /** What {@link WhatIf#without} gives, with what is the same for all sets done once. */
  private static Function<Set<String>, ClusterStatus> losing(ClusterStatus status) {
    Cluster cluster = status.cluster();
    Snapshot snapshot = status.scenario().snapshot();
    NodeLoss loss = new NodeLoss(cluster, snapshot);
    return lost -> cluster.evaluate(loss.without(lost, snapshot.answers().keySet()));
  }

  /** Every name in the answers of checks whose loss takes a sample away. */
  private static Set<String> known(ClusterStatus status) {
    Set<String> names = new TreeSet<>();
    for (Query query : status.cluster().queries()) {
      if (status.scenario().snapshot().answer(query) instanceof Answer.Samples samples) {
        samples
            .samples()
            .forEach(s -> s.labels().forEach((label, value) -> names.add(Voters.host(value))));
      }
    }
    names.removeIf(name -> !hasLostSamples(status.whatIf(WhatIf.without(name))));
    return names;
  }

  private static boolean hasLostSamples(ClusterStatus status) {
    return status.scenario().snapshot().answers().values().stream()
        .anyMatch(answer -> answer instanceof Answer.Samples found && !found.lost().isEmpty());
  }

  private static Set<Set<String>> critical(ClusterStatus status, Collection<String> nodes) {
    Function<Set<String>, ClusterStatus> losing = losing(status);
    Set<Set<String>> critical = new HashSet<>();
    for (Set<String> lost : sets(nodes)) {
      if (losing.apply(lost).rating() == Rating.CRITICAL) {
        critical.add(lost);
      }
    }
    return critical;
  }

  @Property(tries = 50)
  void losing_isWhatWithoutGives(@ForAll long seed) {
    ClusterStatus status = evaluate(seed);
    Set<String> lost = Set.of("n1", "n2");
    String[] known = known(status).stream().filter(lost::contains).toArray(String[]::new);

    assertThat(losing(status).apply(Set.of(known)).scenario().snapshot())
        .isEqualTo(status.whatIf(WhatIf.without(known)).scenario().snapshot());
  }

  /** Returns those that hold no smaller one. */
  private static Set<Set<String>> minimal(Set<Set<String>> sets) {
    Set<Set<String>> minimal = new HashSet<>(sets);
    minimal.removeIf(
        set -> sets.stream().anyMatch(other -> !other.equals(set) && set.containsAll(other)));
    return minimal;
  }

  private static List<Set<String>> sets(Iterable<String> nodes) {
    List<Set<String>> sets = new ArrayList<>(List.of(Set.of()));
    for (String node : nodes) {
      for (Set<String> smaller : List.copyOf(sets)) {
        Set<String> larger = new TreeSet<>(smaller);
        larger.add(node);
        sets.add(larger);
      }
    }
    return sets;
  }

  private static Set<Set<String>> expand(FaultTolerance.NodeSet set) {
    Set<Set<String>> expanded = new HashSet<>(List.of(Set.of()));
    for (FaultTolerance.AnyOf part : set.parts()) {
      Set<Set<String>> more = new HashSet<>();
      for (Set<String> chosen : sets(part.nodes())) {
        if (chosen.size() == part.count()) {
          for (Set<String> before : expanded) {
            Set<String> both = new TreeSet<>(before);
            both.addAll(chosen);
            more.add(both);
          }
        }
      }
      expanded = more;
    }
    return expanded;
  }

  private static Component.Builder service(String id, int voters) {
    Bands bands = Bands.healthy(Condition.of("value == 1", row -> row.value() == 1));
    return Component.builder(id)
        .check(Check.builder("up", Question.of(Query.of(id)), Voters.hosts(voters), bands).build());
  }

  private static ClusterStatus evaluate(Cluster cluster, String samples) {
    return cluster.evaluate(
        RecordedSamples.of(SampleText.parse(samples), Given.NOON).fetch(cluster.queries()));
  }

  private static String up(String metric, int from, int to) {
    StringBuilder samples = new StringBuilder();
    for (int node = from; node <= to; node++) {
      samples.append("%s{instance=\"node%d:1\"} 1%n".formatted(metric, node));
    }
    return samples.toString();
  }

  @Test
  void explain_twoServices_namesSinglePointsFirst() {
    Cluster cluster =
        Given.cluster(
            service("consul", 3),
            service("gateway", 1),
            service("web", 2),
            service("spare", 2),
            Component.builder("sites")
                .group(new Group(List.of("web", "spare"), Combination.best())),
            Component.builder("app").dependsOn("sites", Impact.soft()));
    FaultTolerance tolerance =
        FaultTolerance.of(
            evaluate(
                cluster,
                up("consul", 1, 3) + up("gateway", 4, 4) + up("web", 5, 6) + up("spare", 7, 8)));

    assertThat(tolerance.explain())
        .isEqualTo(
            """
            the loss of a single node can be critical
            critical without node4
            critical without any 2 of node1, node2, node3
            critical without any 1 of node5, node6 and any 1 of node7, node8
            critical if consul is
            critical if gateway is
            critical if sites is
            critical if app is
            """);
    assertThat(tolerance.nodeSets())
        .extracting(FaultTolerance.NodeSet::size)
        .containsExactly(1, 2, 2);
  }

  @Test
  void explain_criticalAlready_saysSo() {
    FaultTolerance tolerance =
        FaultTolerance.of(evaluate(Given.cluster(service("consul", 3)), up("consul", 1, 1)));

    assertThat(tolerance.explain()).isEqualTo("the cluster is critical already\n");
    assertThat(tolerance.nodeSets()).hasSize(1);
    assertThat(tolerance.nodeSets().get(0)).hasToString("nothing");
    assertThat(tolerance.components()).isEmpty();
    assertThat(tolerance.survivedLosses()).isZero();
  }

  @Test
  void explain_numberThatMayCountNodes_isARemark() {
    Bands bands = Bands.healthy(Condition.of("value >= 3", row -> row.value() >= 3));
    Check check =
        Check.builder("peers", Question.of(Query.of("peers")), Voters.hosts(3), bands).build();
    FaultTolerance tolerance =
        FaultTolerance.of(
            evaluate(
                Given.cluster(Component.builder("raft").check(check)),
                up("peers", 1, 3).replace("} 1", "} 3")));

    assertThat(tolerance.explain())
        .isEqualTo(
            """
            survives the loss of any 1 of 3 nodes, by this model: a real loss may do more
            critical without any 2 of node1, node2, node3
            critical if raft is
            remark: raft/peers: not simulated: value is 3 at every voter that is left; if it counts \
            nodes, declare it with counts-nodes
            """);
  }

  /** Alike nodes are a class: 20,000 of them are little more work than a few. */
  @ParameterizedTest
  @ValueSource(ints = {200, 20_000})
  void nodeSets_manyAlikeNodes_areFoundAtAnySize(int nodes) {
    FaultTolerance tolerance =
        FaultTolerance.of(evaluate(Given.cluster(service("web", nodes)), up("web", 1, nodes)));

    assertThat(tolerance.examined()).isEqualTo(nodes);
    assertThat(tolerance.survivedLosses()).isEqualTo(nodes / 2 - 1);
    assertThat(tolerance.nodeSets()).hasSize(1);
    assertThat(tolerance.nodeSets().get(0).parts().get(0).count()).isEqualTo(nodes / 2);
  }

  /** No service fails with fewer than 16 lost nodes, and there are too many sets of 16 to try. */
  @Test
  void nodeSets_manyDifferentNodes_areExaminedUpToTheBound() {
    int nodes = 64;
    List<Component.Builder> services = new ArrayList<>();
    StringBuilder samples = new StringBuilder();
    for (int bit = 0; bit < 6; bit++) {
      services.add(service("s" + bit, 32));
      for (int node = 0; node < nodes; node++) {
        if ((node >> bit & 1) == 1) {
          samples.append("s%d{instance=\"n%02d:1\"} 1%n".formatted(bit, node));
        }
      }
    }
    Cluster cluster = Given.cluster(services.toArray(Component.Builder[]::new));
    FaultTolerance tolerance = FaultTolerance.of(evaluate(cluster, samples.toString()));

    assertThat(tolerance.nodes()).isEqualTo(63);
    assertThat(tolerance.examined()).isEqualTo(15);
    assertThat(tolerance.explain())
        .isEqualTo(
            """
            survives the loss of any 15 of 63 nodes, perhaps of more, by this model: a real loss may do \
            more
            critical if s0 is
            critical if s1 is
            critical if s2 is
            critical if s3 is
            critical if s4 is
            critical if s5 is
            sets of more than 15 nodes were not all examined
            """);
  }

  @Test
  void explain_sumOverManyDifferentNodes_promisesNothing() {
    Question sum =
        new Question(
            List.of(Input.of("value", Query.of("free"))),
            Optional.empty(),
            Optional.empty(),
            Optional.of(Question.Fold.SUM),
            OptionalDouble.empty());
    Bands bands = Bands.healthy(Condition.of("value > 0", row -> row.value() > 0));
    Check check = Check.builder("free", sum, Voters.wholeCluster(), bands).build();
    String samples =
        IntStream.range(0, 350)
            .mapToObj("free{instance=\"n%1$d:1\"} %1$d\n"::formatted)
            .collect(Collectors.joining());

    FaultTolerance tolerance =
        new FaultTolerance(
            evaluate(Given.cluster(Component.builder("pool").check(check)), samples),
            CriticalSets.MAX_WORK / 100);

    assertThat(tolerance.survivedLosses()).isZero();
    assertThat(tolerance.explain())
        .isEqualTo(
            """
            unknown whether the loss of a single node is survived: too many nodes differ
            critical if pool is
            not every node was examined
            """);
  }

  @Test
  void explain_nodesThatOthersReportOn_areTriedToo() {
    Bands bands = Bands.healthy(Condition.of("value == 1", row -> row.value() == 1));
    Check check =
        Check.builder(
                "ready", Question.of(Query.of("ready")), Voters.hosts(3).withBy("node"), bands)
            .combine(Combination.ladder(Rung.all(), Rung.all()))
            .build();
    StringBuilder samples = new StringBuilder();
    for (int node = 1; node <= 3; node++) {
      for (int replica = 1; replica <= 2; replica++) {
        samples.append("ready{instance=\"ksm%d:1\", node=\"k%d\"} 1%n".formatted(replica, node));
      }
    }

    assertThat(
            FaultTolerance.of(
                    evaluate(
                        Given.cluster(Component.builder("nodes").check(check)), samples.toString()))
                .explain())
        .isEqualTo(
            """
            the loss of a single node can be critical
            critical without any 1 of k1, k2, k3
            critical without ksm1, ksm2
            critical if nodes is
            """);
  }

  @Test
  void anyOf_moreThanThereAre_isRefused() {
    assertThatThrownBy(() -> new FaultTolerance.AnyOf(3, List.of("a", "b")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("count must be 1..2, was 3");
  }
}
