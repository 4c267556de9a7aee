package dev.panopticon.rules.property;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.trial.RuleTest;
import dev.panopticon.rules.trial.RuleTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import net.jqwik.api.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests and properties of a family with request checks. */
class RequestIncidentsTest {

  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      parameters: { pods: 3 }
      components:
        services:
          each: { query: up, label: job, at-least: 2 }
          voters: pods
          jobs: ${name}
          checks:
            errors: { requests: 'r{job="${name}"}', failed: { code: 5.. }, by: whole-cluster, healthy: 1% }
            routes: { requests: 'r{job="${name}"}', failed: { code: 5.. }, by: uri, healthy: 50% }
            latency: { durations: 't{job="${name}"}', by: whole-cluster, healthy: 1s }
            traffic: { steady: 'r{job="${name}"}', by: whole-cluster }
      """;

  private static final String BY_INSTANCE =
      "      pods: { requests: 'r{job=\"${name}\"}', failed: { code: 5.. }, healthy: 9% }";

  private static final String TESTS =
      """
      panopticon-tests: 1
      rules: shop.yaml
      samples: |
        up{job="web",instance="a"} 1
        up{job="web",instance="b"} 1
        up{job="web",instance="c"} 1
        up{job="pay",instance="a"} 1
        up{job="pay",instance="b"} 1
        up{job="pay",instance="c"} 1
      traffic: { web: 20 a second, pay: 20 a second }
      tests:
      """;

  @TempDir private Path folder;

  private Cluster load(String rules) throws IOException {
    return RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), rules));
  }

  private RuleTest test(String text) throws IOException {
    return RuleTests.load(Files.writeString(folder.resolve("t.yaml"), TESTS + text)).tests().get(0);
  }

  private Snapshot healthy(Cluster cluster) throws IOException {
    return test("  well: { expect: { cluster: healthy } }").snapshot(cluster);
  }

  private Incidents incidents(String rules) throws IOException {
    Cluster cluster = load(rules);
    return Incidents.near(cluster, healthy(cluster)).losing(0, 0);
  }

  private static List<Incident> some(Incidents incidents, int count) {
    RandomGenerator<Incident> generator = incidents.arbitrary().generator(1_000);
    Random random = new Random(Long.getLong("seed", 1));
    return Stream.generate(() -> generator.next(random).value()).limit(count).toList();
  }

  @Test
  void incidents_letTheTrafficOfMembersFailSlowDownAndStop() throws IOException {
    List<ClusterStatus> statuses =
        some(incidents(RULES), 100).stream().map(Incident::status).toList();

    assertThat(List.of("web/errors", "pay/errors", "pay/routes", "pay/latency", "web/traffic"))
        .allMatch(check -> statuses.stream().anyMatch(one -> !one.ratingOf(check).isHealthy()));
  }

  @ParameterizedTest
  @CsvSource({"errors, routes, 0.25", "latency, latency, 3", "traffic, traffic, 0"})
  void between_setsTheValue_andPrintsATestThatPasses(String check, String seenBy, double value)
      throws IOException {
    Incident incident =
        some(incidents(RULES).inCheck("web/" + check).between(value, value), 1).get(0);

    assertThat(incident.values("web/" + seenBy).values()).containsExactly(value);
    assertThat(incident.status().isHealthy()).isFalse();
    assertThat(incident.toString()).startsWith("traffic: ").doesNotContain("answer");
    test(incident.explain()).verifyStrictly();
  }

  @Test
  void everyIncident_pastedAsATest_hasTheSameRating() throws IOException {
    List<Incident> all = some(incidents(RULES + BY_INSTANCE), 100);

    assertThat(all)
        .map(Incident::toString)
        .anyMatch(text -> text.matches("traffic: .*instance=.* % fail.*"));
    for (Incident incident : all) {
      assertThatCode(test(incident.explain())::verifyStrictly)
          .as(incident.explain())
          .doesNotThrowAnyException();
    }
  }

  @Test
  void incident_requestsFailWhileTheirTargetsAreDown_printsATestThatPasses() throws IOException {
    Incident failing =
        some(incidents(RULES + BY_INSTANCE).inCheck("pay/pods").between(0.5, 0.5), 50).stream()
            .filter(one -> one.toString().contains("instance="))
            .findFirst()
            .orElseThrow();
    Map<Query, Answer> answers = new LinkedHashMap<>(failing.snapshot().answers());
    List<Sample> down = new ArrayList<>();
    for (Query query : failing.cluster().orElseThrow().queries()) {
      if (query.text().matches("up\\{.*pay.*")) {
        List<Sample> targets = IncidentDraft.samples(failing.snapshot(), query);
        down.addAll(targets.stream().map(one -> Sample.of(one.labels(), 0)).toList());
        answers.put(query, Answer.of(down));
      }
    }
    Incident both =
        new Incident(
            Set.of(),
            down,
            failing.snapshot().with(answers),
            failing.cluster(),
            failing.computed());

    assertThat(down).hasSize(3);
    test(both.explain()).verifyStrictly();
  }

  @Test
  void failures_shrinkToTheEndOfTheirRange() throws IOException {
    Incidents failing = incidents(RULES).inCheck("web/errors").between(0.5, 1);

    assertThat(IncidentsTest.smallest(failing, incident -> true))
        .map(Incident::toString)
        .containsOnly("traffic: { 'web/errors': '50 % fail' }");
  }

  @Test
  void incidents_thatWouldTestNothing_areRefused() throws IOException {
    Incidents neverFailing = incidents(RULES.replace("1%", "100%")).inCheck("services/errors");
    Cluster cluster = load(RULES);
    RecordedSamples saved =
        RecordedSamples.of(SampleText.parse("up{job=\"a\"} 1\nup{job=\"b\"} 1"), Instant.EPOCH);
    Cluster found = cluster.discover(saved);

    assertThatThrownBy(neverFailing::arbitrary).hasMessageContaining("changes a vote");
    assertThatThrownBy(() -> Incidents.near(cluster, saved.fetch(cluster.queries())))
        .hasMessageContaining("members of a family");
    assertThatThrownBy(() -> Incidents.near(found, saved.fetch(found.queries())))
        .hasMessageContaining("a/errors is unknown");
  }

  @Test
  void survivesAnyNodeLoss_holdsOnlyForAQuorum() throws IOException {
    Cluster quorum = load(RULES);
    Cluster worst = load(RULES + "      up: { combine: worst }");
    Snapshot healthy = healthy(quorum);

    RuleProperties.checkSurvivesAnyNodeLoss(quorum, healthy);
    assertThatThrownBy(() -> RuleProperties.checkSurvivesAnyNodeLoss(worst, healthy, "services"))
        .hasMessageContaining("without a, it is critical");
  }

  @Test
  void lostMajority_ofAFamily_isCheckedOnInventedMembers() {
    String rules = RULES.substring(0, RULES.indexOf("      routes"));
    Consumer<String> check =
        text ->
            RuleProperties.checkLostMajority(
                "services", pods -> RuleFiles.parse("shop", text, Map.of("pods", pods)));

    check.accept(rules);
    assertThatThrownBy(() -> check.accept(rules + "      up: { combine: best }"))
        .hasMessageContaining("falsified");
    assertThatThrownBy(() -> check.accept(rules.replace("voters: pods", "voters: any")))
        .hasMessageContaining("no majority to lose");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          code: 5..            ; all fail                        ; critical
          code: 499            ; all fail                        ; critical
          code: 4..            ; all fail                        ; healthy
          code: 2..            ; none fail                       ; critical
          code: 500            ; all fail with 503               ; healthy
          code: 400-599        ; all fail with 404               ; critical
          code: 5..            ; all fail with code=503          ; critical
          status: 5..          ; all fail with code="503"        ; healthy
          outcome: ERROR       ; all fail with 503               ; critical
          grpc_code: INTERNAL  ; all fail with Internal          ; healthy
          grpc_code: Internal  ; 9 % fail with Internal, 1s each ; critical
          """)
  void statedTraffic_hasRealStatusCodes(String failed, String traffic, String expected)
      throws IOException {
    load(RULES.replace("code: 5..", failed));

    test("  it: { traffic: { web: '%s' }, expect: { web/errors: %s } }"
            .formatted(traffic, expected))
        .verifyStrictly();
  }
}
