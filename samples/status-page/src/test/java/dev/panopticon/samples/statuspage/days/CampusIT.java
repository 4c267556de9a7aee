package dev.panopticon.samples.statuspage.days;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.AlertDelivery;
import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Recordings;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** Overlapping faults of three teams on a real Kubernetes, with the rules from {@code init}. */
class CampusIT {

  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final NavigableMap<Instant, Round> ROUNDS = new TreeMap<>();

  @BeforeAll
  static void replay(@TempDir Path folder) throws Exception {
    Recordings.unpack(Path.of("../../testing/recorded-days/campus/cluster.tar.xz"), folder);
    try (ServerProcess server =
            ServerProcess.startPrometheus(
                Generation.CURRENT.prometheus(),
                "",
                folder,
                ServerProcess.freePort(),
                Recordings.RETENTION);
        PrometheusSource source =
            PrometheusSource.at(server.uri())
                .withDeadline(Duration.ofMinutes(5))
                .withHistoryDeadline(Duration.ofMinutes(5))) {
      Cluster cluster = RecordedDaysIT.draft("campus", at("14:03"), source, folder);
      watch(cluster, source, "14:03", "14:40");
      watch(cluster, source, "15:00", "15:10");
    }
  }

  private static void watch(Cluster cluster, PrometheusSource source, String from, String to) {
    StatusTracker changes = StatusTracker.create();

    Timeline.revising(
        cluster,
        source.range(at(from), at(to), INTERVAL)::snapshots,
        INTERVAL,
        tracked -> {
          Round round = changes.lookUpChanges(tracked, source, () -> false);
          ROUNDS.put(round.status().at(), round);
          return round;
        });
  }

  @ParameterizedTest
  @CsvSource({
    "14:19, artifacts, hub-docker-registry, cannot connect, forge-|likes-|www-caddy",
    "14:23, web, handbook-nginx, 'docs-nginx, which has no endpoints', forge-|blobs-|hub-|likes-",
    "14:31, code, forge-gitea, Ingress forge-gitea was deleted, blobs-|hub-|www-caddy"
  })
  void routingMistake_pagesItsOwnTeam(
      String time, String team, String component, String reason, String ofOtherTeams)
      throws Exception {
    List<String> pages =
        alertsAt(time).stream()
            .filter(alert ->
                ((Map<?, ?>) alert.get("labels"))
                    .entrySet()
                    .containsAll(
                        Map.of("team", team, "component", component, "severity", "critical")
                            .entrySet()))
            .map(alert -> String.valueOf(alert.get("annotations")))
            .toList();

    assertThat(pages)
        .anySatisfy(text -> assertThat(text).contains(reason))
        .allSatisfy(text -> assertThat(text).doesNotContainPattern(ofOtherTeams));
  }

  @Test
  void sharedProxyAndProbes_areNeverACause() {
    assertThat(between("14:03", "15:10"))
        .flatMap(ClusterStatus::causes)
        .map(Cause::id)
        .contains("handbook-nginx")
        .doesNotContain("traefik", "probe-monitoring-public-sites");
  }

  @ParameterizedTest
  @CsvSource({"14:14, 14:16", "14:28, 14:30", "15:09, 15:10"})
  void outage_staysCritical(String from, String to) {
    assertThat(between(from, to)).map(ClusterStatus::rating).containsOnly(Rating.CRITICAL);
  }

  @ParameterizedTest
  @CsvSource({
    "15:02, 15:03, coredns was scaled to zero",
    "15:09, 15:10, node-3 is Ready but cut off"
  })
  void faultOfThePlatform_isOneCause(String from, String to, String words) {
    assertThat(between(from, to))
        .isNotEmpty()
        .allSatisfy(
            status -> assertThat(status.causes()).singleElement().asString().contains(words));
  }

  @Test
  void statusPage_doesNotSayThatANodeWhichIsCutOffIsGone() {
    Summary summary = new Summary(ROUNDS.floorEntry(at("15:10")).getValue(), "Prometheus");
    Cause node = summary.causes().get(0);

    assertThat(summary.headline(node))
        .isEqualTo("node-3 is Ready but cut off from the pod network");
    assertThat(summary.detail(node)).doesNotContain("Nothing on");
  }

  private static Instant at(String time) {
    return Instant.parse("2026-12-31T" + time + ":00Z");
  }

  private static List<ClusterStatus> between(String from, String to) {
    return ROUNDS.subMap(at(from), true, at(to), true).values().stream()
        .map(Round::status)
        .toList();
  }

  /** A sender reads before it writes, so the server only starts when all rounds are queued. */
  private static List<Map<String, Object>> alertsAt(String time) throws Exception {
    CompletableFuture<String> posted = new CompletableFuture<>();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            boolean isPost = exchange.getRequestMethod().equals("POST");
            if (isPost) {
              posted.complete(
                  new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
            }
            exchange.sendResponseHeaders(isPost ? 200 : 404, -1);
          }
        });
    try (AlertDelivery delivery =
        Alertmanager.at(URI.create("http://127.0.0.1:" + server.getAddress().getPort())).start()) {
      ROUNDS.headMap(at(time), true).values().forEach(delivery::accept);
      server.start();
      List<Map<String, Object>> sent = new Yaml().load(posted.get(2, TimeUnit.MINUTES));
      return sent.stream()
          .filter(
              alert -> Instant.parse(String.valueOf(alert.get("endsAt"))).isAfter(Instant.now()))
          .toList();
    } finally {
      server.stop(0);
    }
  }
}
