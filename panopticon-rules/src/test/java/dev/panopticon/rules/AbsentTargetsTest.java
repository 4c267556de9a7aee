package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key {@code may-be-down}, and {@code voters: { at-least: 0 }}. */
class AbsentTargetsTest {
  private static final String REQUESTS =
      """
      requests:
        requests: requests_total{job="web"}
        failed: { code: 5.. }
        by: whole-cluster
        targets: count(up{job="web"})
        healthy: 1%
      """;

  private static final String WANTED =
      """
      wanted: { query: 'wanted{job="web"}', by: whole-cluster, healthy: value == 1 }
      """;

  private static Cluster load(String top, String voters, String checks) {
    String text =
        """
        panopticon: 1
        cluster: shop
        %s
        components:
          web:
            jobs: web
            where: { app: web }
            voters: %s
            checks:
              up: { for: 1m }
        """
            .formatted(top, voters);
    return RuleFiles.parse("cluster.yaml", text + checks.indent(6), Map.of());
  }

  private static Check check(Cluster cluster, String id) {
    return cluster.component("web").orElseThrow().checks().stream()
        .filter(check -> check.id().equals(id))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void mayBeDown_withAMinimum_filtersUpWithinTheClusterAlone() {
    String top = "where: { site: a }\nmay-be-down: up == 0 and on (pod) starting";

    Check up = check(load(top, "any", ""), "up");

    assertThat(up.queries())
        .extracting(Query::text)
        .containsExactly(
            "up{job=\"web\",site=\"a\",app=\"web\"} unless"
                + " (up{site=\"a\"} == 0 and on (pod) starting{site=\"a\"})");
    assertThat(up.isUp()).isTrue();
  }

  @Test
  void mayBeDown_queryFails_isUnknown() {
    Check up = check(load("may-be-down: up == 0", "{ at-least: 0 }", WANTED), "up");
    Snapshot snapshot =
        new Snapshot(Instant.EPOCH, Map.of(up.queries().get(0), Answer.failed("timeout")));

    assertThat(up.rate(snapshot, "instance").rating()).isEqualTo(Rating.UNKNOWN);
  }

  @Test
  void mayBeDown_withAFixedNumber_changesNothing() {
    assertThat(check(load("may-be-down: up == 0", "3", ""), "up").queries())
        .extracting(Query::text)
        .containsExactly("up{job=\"web\",app=\"web\"}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "may-be-down: up{a=\"b}| missing closing quote",
        "may-be-down: [up, up]| may-be-down",
        "may-be-down: classpath:none.yaml| is no pack with",
        "may-be-down: up{a=\"${nothing}\"}| nothing"
      })
  void mayBeDown_wrong_isRejected(String top, String message) {
    assertThatThrownBy(() -> load(top, "any", ""))
        .isInstanceOf(RuleFilesException.class)
        .hasMessageContaining(message);
  }

  @Test
  void atLeastZero_withoutTargets_leavesTheVerdictToTheCheckThatExpectsASample() {
    Cluster cluster = load("", "{ at-least: 0 }", WANTED);
    Map<Query, Answer> nothing =
        Map.of(
            check(cluster, "up").queries().get(0), Answer.of(List.of()),
            check(cluster, "wanted").queries().get(0), Answer.of(List.of()));
    Snapshot snapshot = new Snapshot(Instant.EPOCH, nothing);

    assertThat(check(cluster, "up").rate(snapshot, "instance").rating()).isEqualTo(Rating.HEALTHY);
    assertThat(cluster.evaluate(snapshot).rating()).isEqualTo(Rating.CRITICAL);
  }

  @Test
  void atLeastZero_ifNothingWouldMissTheTargets_isRejected() {
    assertThatThrownBy(() -> load("", "{ at-least: 0 }", REQUESTS))
        .isInstanceOf(RuleFilesException.class)
        .hasMessageContaining("let 'up' expect a voter");
  }
}
