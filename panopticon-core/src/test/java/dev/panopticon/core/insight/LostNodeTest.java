package dev.panopticon.core.insight;

import static dev.panopticon.core.insight.WhatIfGiven.check;
import static dev.panopticon.core.insight.WhatIfGiven.component;
import static dev.panopticon.core.insight.WhatIfGiven.evaluate;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Given;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LostNodeTest {
  private static final Cluster CLUSTER =
      Given.cluster(
          component("host", check("up", "up{job=\"node\"}", 3, 1), check("disk", "disk", 3, 1)),
          component(
              "db",
              check("up", "up{job=\"db\"}", 3, 1),
              check("peers", "peers", 3, 3).countsNodes("value"),
              check("leader", "leader", 3, 1).combine(new Combination.Exactly(1)),
              Check.builder(
                  "members",
                  Question.of(Query.of("member")),
                  new Voters(List.of("node"), 0, List.of(), Optional.empty(), true),
                  Bands.healthy(Condition.of("value == 1", row -> row.value() == 1)))),
          component("app").dependsOn("db", Impact.hard()));

  private static final List<String> SERIES =
      List.of(
          "up{job=\"node\",instance=\"n%d:1\"}",
          "disk{instance=\"n%d:1\"}",
          "up{job=\"db\",instance=\"n%d:2\"}",
          "peers{instance=\"n%d:2\"}",
          "leader{instance=\"n%d:2\"}",
          "member{instance=\"n1:2\",node=\"n%d\"}");

  private static final String THIRD_IS_GONE = "110 11- 110 33- 10- ---";

  /** A word for each of the series, with a digit for each node, or a dash for no sample. */
  private static String samples(String values) {
    StringBuilder text = new StringBuilder();
    for (int place = 0; place < values.length(); place++) {
      if (Character.isDigit(values.charAt(place))) {
        text.append(SERIES.get(place / 4).formatted(place % 4 + 1));
        text.append(' ').append(values.charAt(place)).append('\n');
      }
    }
    return text.toString();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          all is well                 | 111 111 111 333 100 111 | ''
          both targets are down       | 110 11- 110 33- 10- --- | n3 warning [host, db]
          the others count one less   | 110 11- 110 22- 10- 110 | n3 critical [host, db]
          its targets are removed     | 11- 11- 11- 33- 10- 110 | n3 warning [host, db]
          two nodes                   | 100 1-- 100 1-- 1-- --- | n2 critical [host, db]; n3 critical [host, db]
          a full disk elsewhere       | 110 10- 110 33- 10- --- | n3 warning [db]
          a dead exporter elsewhere   | 100 1-- 110 33- 10- --- | n3 warning [db]
          a missing series elsewhere  | 110 1-- 110 33- 10- --- | n3 warning [db]
          no leader is elected        | 110 11- 110 33- 00- --- | n3 warning [host]
          two leaders are left        | 110 11- 110 33- 11- --- | n3 warning [host]
          one exporter is down        | 110 11- 111 333 100 --- | ''
          one is down and one is gone | 110 11- 11- 33- 10- --- | n3 warning [host, db]
          and the others miss it      | 110 11- 11- 33- 10- 110 | n3 warning [host, db]
          the others still reach it   | 110 11- 110 33- 10- 111 | ''
          only the others miss it     | 111 111 111 333 100 110 | ''
          nobody knows its name       | 11- 11- 11- 33- 10- --- | ''
          no node answers             | 000 --- 000 --- --- --- | ''
          """)
  void in_situation_namesTheNodeAndWhatItExplains(String situation, String values, String lost) {
    assertThat(
            LostNode.in(evaluate(CLUSTER, samples(values))).stream()
                .map(node -> node.node() + " " + node.rating().word() + " " + node.explains())
                .collect(Collectors.joining("; ")))
        .isEqualTo(lost);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"n3:2", "n3.example.net:2", "N3:2", "10.0.0.3:2\",node=\"n3"})
  void in_nodeWithTwoNames_isOneNode(String address) {
    ClusterStatus status = evaluate(CLUSTER, samples(THIRD_IS_GONE).replace("n3:2", address));

    List<String> both = List.of("host", "db");
    assertThat(LostNode.in(status))
        .containsExactly(new LostNode("n3", Rating.WARNING, both, List.of("app"), both));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          one node explains all   | 110 11- 110 33- 10- --- | lost_nodes warning [host, db]
          a worse fault elsewhere | 110 10- 110 33- 10- --- | host critical [host]; lost_nodes warning [db]
          no node is lost         | 110 11- 111 333 100 --- | host warning [host]
          """)
  void causes_mergeLostNodesWithTheRootCausesThatTheyExplain(
      String situation, String values, String causes) {
    assertThat(
            evaluate(CLUSTER, samples(values)).causes().stream()
                .map(cause -> cause.id() + " " + cause.rating().word() + " " + cause.explains())
                .collect(Collectors.joining("; ")))
        .isEqualTo(causes);
  }

  @Test
  void in_onlyTargetOfANodeIsDown_findsNone() {
    String elsewhere = samples("110 11- 111 333 100 ---").replace("n3:2", "n4:2");

    assertThat(LostNode.in(evaluate(CLUSTER, elsewhere))).isEmpty();
  }

  @Test
  void in_machineThatScrapes_isNeverLost() {
    assertThat(LostNode.in(evaluate(CLUSTER, samples(THIRD_IS_GONE).replace("n3", "localhost"))))
        .isEmpty();
  }

  @Test
  void in_queryWithoutAnswer_findsNoneOnlyIfItIsForTargets() {
    Answer late = new Answer.Failed("too late", Answer.Trouble.NO_DATA);
    Snapshot snapshot = evaluate(CLUSTER, samples("110 11- 110 33- 10- 110")).scenario().snapshot();
    Map<Query, Answer> answers = new HashMap<>(snapshot.answers());
    answers.put(Query.of("up{job=\"db\"}"), late);

    assertThat(LostNode.in(CLUSTER.evaluate(snapshot.with(answers)))).isEmpty();
    assertThat(LostNode.in(withDisks(late)))
        .singleElement()
        .extracting(LostNode::explains)
        .isEqualTo(List.of("host", "db"));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a sample of another target, disk, n3:9, false",
    "a computed value outlives the node, '', n3:9, true",
    "a sample lingers from a target that is down, disk, n3:1, true"
  })
  void in_sampleOfTheNodeIsStillThere_findsItUnlessThatIsASignOfLife(
      String situation, String metric, String instance, boolean isLost) {
    Labels labels = Labels.of("disk", "instance", instance);
    Sample sample = Sample.of(metric.isEmpty() ? labels.without(Set.of("__name__")) : labels, 1);

    assertThat(LostNode.in(withDisks(Answer.of(sample)))).hasSize(isLost ? 1 : 0);
  }

  private static ClusterStatus withDisks(Answer disks) {
    Snapshot snapshot = evaluate(CLUSTER, samples(THIRD_IS_GONE)).scenario().snapshot();
    Map<Query, Answer> answers = new HashMap<>(snapshot.answers());
    answers.put(Query.of("disk"), disks);
    return CLUSTER.evaluate(snapshot.with(answers));
  }

  @Test
  void worst_laterCheckIsWorse_comesFirstEverywhere() {
    ClusterStatus status = evaluate(CLUSTER, samples("110 10- 111 333 100"));
    ComponentStatus host = status.component("host").orElseThrow();

    assertThat(host.worst().map(host::sentence)).contains("disk: 1 of 3 healthy, 2 needed");
    assertThat(host.because().get(0)).startsWith("disk is critical");
    assertThat(status.rootCauses().get(0).reasons()).isEqualTo(host.because());
    assertThat(status.explain()).containsSubsequence("host/disk", "host/up");
    assertThat(status.component("db").orElseThrow().worst()).isEmpty();
  }
}
