package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.internal.alerting.ActiveAlerts;
import dev.panopticon.prometheus.internal.alerting.AlertSettings;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sites whose remote write lags, in one real store. Each has a sound and a failing service. */
class LateSamplesIT {
  private static final int HISTORY = 4_500;
  private static final String REQUESTS = "http_server_request_duration_seconds_count";
  private static final double STALENESS_MARKER = Double.longBitsToDouble(0x7ff0000000000002L);
  private static final List<Site> SITES =
      List.of(
          new Site("punctual", 15, 0, "pay"),
          new Site("seconds", 15, 15, "pay"),
          new Site("minute", 15, 60, "pay"),
          new Site("slow-scrapes", 120, 150, "pay"),
          new Site("three-minutes", 15, 180, "source"),
          new Site("six-minutes", 15, 360, "source"),
          new Site("hours", 15, 7_200, "source"),
          new Site("removed-recently", 15, 180, "cart pay"),
          new Site("removed", 15, 600, "cart pay"));

  @TempDir private Path temp;

  private record Site(String name, int intervalSeconds, int lagSeconds, String causes) {}

  @ParameterizedTest
  @CsvSource({"STABLE, false", "CURRENT, false", "STABLE, true", "CURRENT, true"})
  void lagIsNoFaultOfAService_andFromTheLimitOnOneOfTheSource(
      Generation generation, boolean isVictoria) throws Exception {
    List<Cluster> clusters = new ArrayList<>();
    for (Site site : SITES) {
      clusters.add(rules(site));
    }
    try (ServerProcess server = start(generation, isVictoria);
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(2))) {
      fill(server, source);

      List<Snapshot> snapshots = source.fetchEach(clusters.stream().map(Cluster::plan).toList());

      for (int i = 0; i < SITES.size(); i++) {
        Site site = SITES.get(i);
        ClusterStatus status = clusters.get(i).evaluate(snapshots.get(i));
        assertThat(status.rootCauses())
            .as(status.explain())
            .extracting(RootCause::id)
            .containsExactlyInAnyOrder(site.causes().split(" "));
        if (site.causes().equals(RootCause.SOURCE)) {
          assertThat(status.explain()).containsPattern("samples are late: the newest are \\w+ old");
          // An unanswered check resolves no alert.
          assertThat(snapshots.get(i).answers().values()).allMatch(Answer.Failed.class::isInstance);
        } else {
          assertThat(status.rating()).as(status.explain()).isEqualTo(Rating.CRITICAL);
        }
      }
      // The outage and the lag begin one alert each, and only the end of the lag ends one.
      assertThat(changesOfAlerts(clusters.get(0), snapshots))
          .containsExactly("punctual", "three-minutes, with the source", "punctual");
    }
  }

  /**
   * Plays the answers for the sites as those for one site, whose lag grows and then ends. Returns
   * the stage of each round in which an alert begins or ends.
   */
  private static List<String> changesOfAlerts(Cluster cluster, List<Snapshot> snapshots) {
    StatusTracker tracker = StatusTracker.create();
    ActiveAlerts alerts = new ActiveAlerts(AlertSettings.DEFAULT);
    List<String> changes = new ArrayList<>();
    Instant time = snapshots.get(0).at();
    for (String name :
        List.of("punctual", "seconds", "minute", "three-minutes", "six-minutes", "punctual")) {
      Snapshot ofSite = snapshots.get(SITES.stream().map(Site::name).toList().indexOf(name));
      Map<Query, Answer> answers = new HashMap<>();
      for (Query query : cluster.queries()) {
        answers.put(query, ofSite.answer(Query.of(query.text().replace("punctual", name))));
      }
      for (int i = 0; i < 16; i++) {
        time = time.plusSeconds(15);
        Round round = tracker.track(cluster, new Snapshot(time, answers)).orElseThrow();
        List<String> causes = round.status().rootCauses().stream().map(RootCause::id).toList();
        assertThat(causes).as(name).isSubsetOf("pay", RootCause.SOURCE);
        assertThat(round.status().ratingOf("pay")).as(name).isIn(Rating.CRITICAL, Rating.UNKNOWN);
        if (alerts.update(round, List.of(), time)) {
          changes.add(causes.contains(RootCause.SOURCE) ? name + ", with the source" : name);
        }
      }
    }
    return changes;
  }

  private Cluster rules(Site site) throws IOException {
    String rules =
        """
        panopticon: 1
        cluster: %1$s
        where: { site: %1$s }
        components:
          cart: { extends: 'classpath:http-service.yaml', with: { http_job: cart, %2$s } }
          pay: { extends: 'classpath:http-service.yaml', with: { http_job: pay, %2$s } }
        """
            .formatted(
                site.name(),
                "http_instances: 1, short_window: "
                    + Math.min(290, 3 * site.intervalSeconds())
                    + "s");
    return RuleFiles.load(Files.writeString(temp.resolve("site.yaml"), rules));
  }

  private ServerProcess start(Generation generation, boolean isVictoria) throws IOException {
    return isVictoria
        ? Servers.startVictoriaMetrics(generation, temp)
        : ServerProcess.startPrometheus(
            generation.prometheus(),
            "storage: { tsdb: { out_of_order_time_window: 1d } }\n",
            temp,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver");
  }

  private static void fill(ServerProcess server, PrometheusSource source) throws Exception {
    for (Site site : SITES) {
      samples(site).sendTo(server.uri());
    }
    Query written = Query.of("last_over_time(%s[1d])".formatted(REQUESTS));
    HttpClient client = HttpClient.newHttpClient();
    HttpRequest flush =
        HttpRequest.newBuilder(server.uri().resolve("/internal/force_flush")).build();
    Polling.await()
        .until(() -> {
          client.send(flush, BodyHandlers.discarding());
          return source.fetch(List.of(written)).answer(written) instanceof Answer.Samples found
              && found.samples().size() == 2 * SITES.size();
        });
  }

  private static RemoteWrite samples(Site site) {
    RemoteWrite samples =
        new RemoteWrite(
            Instant.now().minusSeconds(site.lagSeconds()),
            Duration.ofSeconds(site.intervalSeconds()));
    int from = HISTORY - HISTORY % site.intervalSeconds();
    boolean isRemoved = site.name().startsWith("removed");
    for (String job : List.of("cart", "pay")) {
      Map<String, String> labels =
          new HashMap<>(Map.of("site", site.name(), "job", job, "instance", job + ":80"));
      samples.add("up", labels, from, 0, age -> isRemoved && age == 0 ? STALENESS_MARKER : 1);
      samples.add("http_server_active_requests", labels, from, 0, age -> 6);
      labels.put("http_response_status_code", job.equals("pay") ? "500" : "200");
      samples.add(REQUESTS, labels, from, 0, age -> 100.0 * (from - age));
    }
    return samples;
  }
}
