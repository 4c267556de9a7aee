package dev.panopticon.rules.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.trial.RuleTest;
import dev.panopticon.rules.trial.RuleTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Shrinkable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The strength of incidents, their steering, and their text as rule tests. */
class IncidentsTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: mail
      parameters: { full: 500 }
      where: { site: east }
      components:
        relay:
          voters: 5
          checks:
            up: { query: up, healthy: value == 1 }
            spool: { query: spool, healthy: value < 50, warning: value < full }
            peers: { query: 'max_over_time(peers[1m])', counts-nodes: value, healthy: value >= 4, warning: value >= 2 }
            members: { query: members, counts-nodes: value, healthy: value >= 5, warning: value >= 3 }
            disks: { query: disk, fold: max, healthy: value < 0.8, warning: value < 0.95 }
            bounces:
              queries: { bounced: 'rate(bounced[5m])', sent: 'rate(sent[5m])' }
              value: bounced / sent
              healthy: value < 0.01
              warning: value < 0.1
      """;

  /** Names that YAML or the text format must quote. */
  private static final List<String> HOSTS = List.of("m1", "null", "[::1]", "it's", "a #b\u0085c");

  @TempDir private Path folder = Path.of("");

  private static String samples(String series, Object value) {
    StringBuilder text = new StringBuilder();
    for (String host : HOSTS) {
      text.append(
          "%s,instance=\\\"%s:25\\\"} %s\\n"
              .formatted(
                  series.replace("{", "{site=\"east\"").replace("\"", "\\\""),
                  host.replace("\u0085", "\\N"),
                  value));
    }
    return text.toString();
  }

  private RuleTests load(String tests) throws IOException {
    Files.writeString(folder.resolve("rules.yaml"), RULES);
    String head =
        """
        panopticon-tests: 1
        rules: rules.yaml
        samples: "%s"
        answer:
          max_over_time(peers[1m]): "%s"
          rate(bounced[5m]): "%s"
          rate(sent[5m]): "%s"
        tests:
        """
            .formatted(
                samples("up{", 1)
                    + samples("spool{", 4)
                    + samples("members{", 5)
                    + samples("disk{", 0.2)
                    + samples("disk{,mount=\"none\"", 0.3),
                samples("x{", 4),
                samples("x{", 0),
                samples("x{", 200));
    return RuleTests.load(Files.writeString(folder.resolve("tests.yaml"), head + tests));
  }

  private Cluster cluster(int full) throws IOException {
    return RuleFiles.load(
        Files.writeString(folder.resolve("rules.yaml"), RULES), Map.of("full", full));
  }

  private Snapshot healthy(Cluster cluster) throws IOException {
    RuleTest test = load("  well: { expect: { cluster: healthy } }").tests().get(0);
    test.verify();
    return test.snapshot(cluster);
  }

  private Incidents incidents() throws IOException {
    Cluster cluster = cluster(500);
    return Incidents.near(cluster, healthy(cluster));
  }

  private static Stream<Shrinkable<Incident>> generate(
      Arbitrary<Incident> incidents, long seed, int count) {
    var generator = incidents.generator(1_000);
    Random random = new Random(seed);
    return Stream.generate(() -> generator.next(random)).limit(count);
  }

  /** Shrinks several incidents that falsify a property, as jqwik does. */
  static List<Incident> smallest(Incidents incidents, Predicate<Incident> falsifies) {
    return generate(incidents.arbitrary(), 1, 20)
        .filter(one -> falsifies.test(one.value()))
        .map(one -> smallest(one, falsifies))
        .toList();
  }

  private static Incident smallest(Shrinkable<Incident> from, Predicate<Incident> falsifies) {
    return from.shrink()
        .filter(one -> one.compareTo(from) < 0 && falsifies.test(one.value()))
        .findFirst()
        .map(one -> smallest(one, falsifies))
        .orElseGet(from::value);
  }

  @Test
  void values_shrinkToTheLimit() throws IOException {
    Incidents full = incidents().inCheck("relay/spool").between(100, 50_000).losing(0, 0);

    assertThat(smallest(full, one -> one.status().rating() == Rating.CRITICAL))
        .flatMap(Incident::changed)
        .map(Sample::value)
        .containsOnly(500.0);
  }

  private static boolean isMostlyFullButNotCritical(Incident incident) {
    return incident.values("relay/spool").values().stream().filter(v -> v >= 500).count() >= 3
        && incident.status().rating() != Rating.CRITICAL;
  }

  @Test
  void defaultIncidents_limitTenTimesTooHigh_falsifyThePropertyWithEverySeed() throws IOException {
    Cluster mistaken = cluster(5_000);
    Arbitrary<Incident> incidents = Snapshots.near(mistaken, healthy(mistaken));

    for (long seed = 0; seed < 20; seed++) {
      assertThat(
              generate(incidents, seed, 1_000)
                  .anyMatch(one -> isMostlyFullButNotCritical(one.value())))
          .as("seed %d", seed)
          .isTrue();
    }
  }

  @Test
  void defaultIncidents_rightLimit_doNotFalsifyIt() throws IOException {
    assertThat(generate(incidents().arbitrary(), 1, 1_000).map(Shrinkable::value))
        .noneMatch(IncidentsTest::isMostlyFullButNotCritical);
  }

  /** A server returns computed samples without a metric name. */
  private static Snapshot asFromAServer(Snapshot snapshot) {
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    answers.replaceAll((query, answer) ->
        query.text().contains("(")
            ? Answer.of(
                IncidentDraft.samples(snapshot, query).stream()
                    .map(one -> Sample.of(one.labels().with(Labels.NAME, ""), one.value()))
                    .toList())
            : answer);
    return snapshot.with(answers);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void everyIncident_pastedAsATest_hasTheSameStatus(boolean isFromAServer) throws IOException {
    Cluster cluster = cluster(500);
    Snapshot healthy = isFromAServer ? asFromAServer(healthy(cluster)) : healthy(cluster);
    List<Incident> incidents =
        generate(Snapshots.near(cluster, healthy), 2, 150).map(Shrinkable::value).toList();
    StringBuilder yaml = new StringBuilder();
    for (int i = 0; i < incidents.size(); i++) {
      Incident incident = incidents.get(i);
      yaml.append(
          i % 2 == 0 || incident.toString().equals("no change")
              ? incident.explain().replace("generated incident", "t" + i)
              : "  t%d: { %s, expect: { cluster: %s } }\n"
                  .formatted(i, incident, incident.status().rating().word()));
    }

    List<RuleTest> tests = load(yaml.toString()).tests();

    assertThat(tests).hasSameSizeAs(incidents);
    for (int i = 0; i < tests.size(); i++) {
      tests.get(i).verify();
      assertThat(cluster.evaluate(tests.get(i).snapshot(cluster)).explain())
          .isEqualTo(incidents.get(i).status().explain());
    }
  }

  @Test
  void steeredIncidents_alsoWhenShrunk_stayInTheCheckAndItsRanges() throws IOException {
    Incidents steered = incidents().inCheck("relay/spool").between(100, 900).losing(1, 2);

    List<Incident> incidents =
        generate(steered.arbitrary(), 3, 100)
            .flatMap(one -> Stream.concat(Stream.of(one), one.shrink()))
            .map(Shrinkable::value)
            .toList();

    assertThat(incidents).extracting(one -> one.lost().size()).containsOnly(1, 2);
    assertThat(incidents).extracting(one -> one.changed().size()).contains(1, 2, 3, 4);
    assertThat(incidents.stream().flatMap(one -> one.changed().stream()))
        .allMatch(sample -> sample.labels().metric().equals("spool"))
        .extracting(Sample::value)
        .allMatch(value -> value >= 100 && value <= 900)
        .contains(100.0, 499.0, 500.0, 900.0);
  }

  @Test
  void values_ofASteeredNumber_areThoseOfTheCheck() throws IOException {
    Incidents steered =
        incidents().losing(0, 0).inCheck("relay/bounces").between("bounced", 50, 50);

    assertThat(generate(steered.arbitrary(), 4, 20).map(Shrinkable::value))
        .allSatisfy(incident -> {
          assertThat(incident.values("relay/bounces")).hasSize(5).containsValue(0.25);
          assertThat(incident.values("relay/bounces").values()).isSubsetOf(0.0, 0.25);
        });
  }

  @Test
  void steering_thatCannotBeMet_saysWhy() throws IOException {
    Incidents all = incidents();

    assertThatThrownBy(() -> all.inCheck("relay/spol"))
        .hasMessage("there is no check 'relay/spol'; did you mean 'relay/spool'?");
    assertThatThrownBy(() -> all.between(1, 2)).hasMessage("choose a check with inCheck first");
    assertThatThrownBy(() -> all.inCheck("relay/bounces").between(1, 2))
        .hasMessageContaining("[bounced, sent]");
    assertThatThrownBy(() -> all.inCheck("relay/bounces").between("lost", 1, 2))
        .hasMessageContaining("[bounced, sent]");
    assertThatThrownBy(() -> all.inCheck("relay/spool").between(2, 1))
        .hasMessageContaining("was 2.0 to 1.0");
    assertThatThrownBy(() -> all.losing(0, 6)).hasMessageStartingWith("the recording has 5 hosts");
  }

  @Test
  void report_ofAFailedProperty_isTheTestAndTheExplanation() throws IOException {
    Incidents steered = incidents().inCheck("relay/spool").between(60, 60).losing(1, 1);
    Incident incident =
        generate(steered.arbitrary(), 5, 50)
            .map(Shrinkable::value)
            .filter(one -> !one.changed().isEmpty())
            .findFirst()
            .orElseThrow();
    Snapshots.ReportingFormat format = new Snapshots.ReportingFormat();

    assertThat(format.appliesTo(incident)).isTrue();
    assertThat(format.report(incident).toString())
        .containsSubsequence(
            "\n  generated incident:\n    without: [",
            "    set: {\n",
            ": 60",
            "    expect: { cluster: warning }\n    # warning: mail\n    # root cause: relay");
  }
}
