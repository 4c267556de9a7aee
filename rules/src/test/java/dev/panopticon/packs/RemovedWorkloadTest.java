package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.internal.engine.SeriesNotation;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.internal.promql.TestSeries;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The check {@code removed} of {@code workload.yaml}, on series. A workload only gets it from a
 * discovery that follows an earlier one, and a rule test discovers once.
 */
class RemovedWorkloadTest {
  private static final Duration INTERVAL = Duration.ofSeconds(30);
  private static final int SCRAPES = 41;

  private static final String FILE =
      """
      panopticon: 1
      cluster: site
      components:
        workloads: { extends: [classpath:service.yaml, classpath:workload.yaml] }
        front:
          voters: 1
          depends-on: { cart: hard }
          checks:
            errors: { query: front_errors, healthy: value == 0, symptom: true }
      """;

  /** The workload is last seen with replicas after 15 minutes, and the watch ends after 20. */
  @ParameterizedTest
  @CsvSource({
    "deployment, 2x30 stale, 0x40, HEALTHY, ",
    "deployment, 2x30 stale, 0x30 1x9, CRITICAL, cart",
    "deployment, 2x30 0x9, 0x30 1x9, CRITICAL, cart",
    "statefulset, 2x30 stale, 0x30 1x9, CRITICAL, cart",
    "deployment, 2x30 stale, 0x38 1x1, HEALTHY, front",
    "deployment, 2x30 stale, 0x10 1x29, HEALTHY, front"
  })
  void removal_failsOnlyIfFailuresBeganWithIt(
      String kind, String replicas, String errors, Rating rating, String cause) {
    ClusterStatus status = watch(series(kind, replicas, errors));

    CheckStatus removed =
        status.component("cart").orElseThrow().checks().stream()
            .filter(one -> one.check().id().equals("removed"))
            .findFirst()
            .orElseThrow();
    assertThat(removed.voters().get(0).values()).containsEntry("since_removal", 300.0);
    assertThat(removed.rating()).as(status.explain()).isEqualTo(rating);
    assertThat(status.rootCauses().stream().map(RootCause::id))
        .containsExactly(cause == null ? new String[0] : new String[] {cause});
  }

  private static TestSeries series(String kind, String replicas, String errors) {
    Labels exporter = Labels.of("up", "job", "kube-state-metrics", "instance", "state:8080");
    Labels other = exporter.with(Labels.NAME, "kube_deployment_spec_replicas");
    String metric = kind.equals("deployment") ? other.metric() : "kube_statefulset_replicas";
    return new TestSeries(
        INTERVAL,
        Map.of(
            exporter,
            SeriesNotation.points("1x40"),
            other.with("namespace", "shop").with("deployment", "idle"),
            SeriesNotation.points("0x40"),
            exporter.with(Labels.NAME, metric).with("namespace", "shop").with(kind, "cart"),
            SeriesNotation.points(replicas),
            Labels.of("front_errors", "instance", "f1"),
            SeriesNotation.points(errors)),
        SCRAPES);
  }

  private static ClusterStatus watch(TestSeries series) {
    Cluster rules = RuleFiles.parse("site.yaml", FILE, Map.of());
    StatusTracker tracker = StatusTracker.create();
    Cluster found = rules;
    Instant at = TestSeries.START.plus(INTERVAL);
    while (true) {
      found = rules.discover(new TestSeries.Source(series, at), found);
      ClusterStatus status =
          tracker.track(found, series.fetch(found.queries(), at)).orElseThrow().status();
      if (at.equals(series.end())) {
        return status;
      }
      at = at.plus(INTERVAL);
    }
  }
}
