package dev.panopticon.samples.statuspage.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Recordings;
import dev.panopticon.testing.TestSize;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Plays the recorded Kubernetes day with only the metrics that common collectors keep by default.
 */
class CollectorsIT {
  private static final Duration STEP = Duration.ofSeconds(45);

  /** How long after its repair an outage may still page. */
  private static final int RECOVERY_SECONDS = 180;

  /** This drain is listed as an everyday event, but 40% of the requests failed. */
  private static final String HARMFUL_DRAIN = "4.2";

  enum Collector {
    GRAFANA(
        "apiserver",
        "kube_(cronjob|job|daemonset|node|replicaset|statefulset|pod_init)_.*"
            + "|kube_deployment_(spec_replicas|status_(condition|replicas_(available|updated)))"
            + "|kube_pod_(info|owner|status_(phase|reason)|container_status_(waiting_reason|restarts_total))"
            + "|node_(cpu|filesystem|memory|exporter_build).*"),
    AZURE(
        "apiserver",
        "kube_daemonset_status_(desired_number_scheduled|number_ready)|kube_node_(info|status_.*|spec_unschedulable)"
            + "|kube_replicaset_owner|kube_deployment_(spec_replicas|status_replicas_.*)|kube_statefulset_status_replicas.*"
            + "|kube_pod_(info|owner|created|status_(phase|reason|ready)|container_status_(waiting_reason|restarts_total))"
            + "|node_(cpu_.*|memory_.*|filesystem_(readonly|avail_bytes|size_bytes)|load.*|uname_info|boot_time_seconds|exporter_build_info)"),
    GKE(
        "apiserver|node-exporter",
        "kube_daemonset_status_.*|kube_deployment_(spec_replicas|status_replicas_(available|updated))"
            + "|kube_statefulset_(replicas|status_replicas_(ready|updated))|kube_pod_(status_phase|container_status_waiting_reason)");

    private final String unscraped;
    private final String kept;

    Collector(String unscraped, String kept) {
      this.unscraped = unscraped;
      this.kept = kept;
    }
  }

  @TempDir Path folder;

  @ParameterizedTest
  @EnumSource
  void day_startsHealthy_andPagesForItsOutagesOnly(Collector collector) throws Exception {
    TestSize.skipUnlessFullOr(collector.name(), Collector.GKE.name());
    List<RecordedLane> lanes = RecordedLane.of("cluster");
    List<ClusterStatus> statuses =
        play(collector, lanes.get(lanes.size() - 1), Instant.ofEpochSecond(lanes.get(0).calm()));
    List<RecordedLane.Event> outages =
        lanes.stream()
            .flatMap(lane -> lane.events().stream())
            .filter(one -> one.isOutage() || one.id().equals(HARMFUL_DRAIN))
            .toList();
    ClusterStatus first = statuses.get(0);

    SoftAssertions softly = new SoftAssertions();
    softly.assertThat(first.rating()).as(first.explain()).isEqualTo(Rating.HEALTHY);
    softly.assertThat(first.toString()).contains("Not measured", "kubernetes/api-servers");
    softly
        .assertThat(first.toString().contains("kube_statefulset_replicas"))
        .as(first.toString())
        .isEqualTo(collector == Collector.AZURE);
    softly
        .assertThat(first.component("redis").orElseThrow().component().checks())
        .map(Check::id)
        .contains("ready-pods");
    softly
        .assertThat(first.component("linux-host").isPresent())
        .isEqualTo(collector != Collector.GKE);
    softly
        .assertThat(
            first.component("kubernetes").orElseThrow().checks().stream()
                .anyMatch(one -> one.check().id().equals("nodes")))
        .as(first.toString())
        .isEqualTo(collector != Collector.GKE);
    softly
        .assertThat(statuses)
        .filteredOn(one -> outages.stream().noneMatch(event -> isDuring(event, one)))
        .isNotEmpty()
        .noneMatch(one -> one.rating() == Rating.CRITICAL);
    for (RecordedLane.Event event : outages) {
      if (event.accepted().equals(List.of(Rating.CRITICAL))) {
        softly
            .assertThat(
                statuses.stream()
                    .filter(one -> isDuring(event, one))
                    .flatMap(one -> one.rootCauses().stream())
                    .filter(cause -> cause.rating() == Rating.CRITICAL)
                    .map(RootCause::id)
                    .distinct())
            .as("%s, %s", event.id(), event.name())
            .anyMatch(event::isGuilty);
      }
    }
    softly.assertAll();
  }

  private static boolean isDuring(RecordedLane.Event event, ClusterStatus status) {
    long at = status.at().getEpochSecond();
    return at >= event.start() && at < event.repair() + RECOVERY_SECONDS;
  }

  private List<ClusterStatus> play(Collector collector, RecordedLane whole, Instant calm)
      throws Exception {
    Path prometheus = Generation.CURRENT.prometheus();
    Recordings.unpack(whole.file(), folder);
    try (ServerProcess server =
            ServerProcess.startPrometheus(
                prometheus,
                "",
                folder,
                ServerProcess.freePort(),
                Recordings.RETENTION,
                "--web.enable-admin-api");
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(5))) {
      delete(server, "{job=~'%s'}".formatted(collector.unscraped));
      delete(
          server,
          "{job=~'kube-state-metrics|kubelet|node-exporter',__name__!~'up|kubelet_.*|%s'}"
              .formatted(collector.kept));
      Cluster cluster = RecordedDaysIT.draft(whole.day(), calm, source, folder);
      Replay replay = source.range(calm, Instant.ofEpochSecond(whole.end()), STEP);
      List<ClusterStatus> statuses = new ArrayList<>();
      Timeline.discovering(
          cluster,
          replay::snapshots,
          replay::snapshot,
          STEP,
          round -> statuses.add(round.status()));
      return statuses;
    }
  }

  private static void delete(ServerProcess server, String series) throws Exception {
    String path =
        "/api/v1/admin/tsdb/delete_series?match%5B%5D="
            + URLEncoder.encode(series, StandardCharsets.UTF_8);
    HttpResponse<String> response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(server.uri().resolve(path))
                    .POST(HttpRequest.BodyPublishers.noBody())
                    .build(),
                HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
  }
}
