package dev.panopticon.samples.lab;

import static dev.panopticon.core.rating.Rating.CRITICAL;
import static dev.panopticon.core.rating.Rating.HEALTHY;
import static dev.panopticon.core.rating.Rating.WARNING;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.RemoteWrite;
import dev.panopticon.testing.SourceClocks;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The shipped request checks on a real Prometheus and VictoriaMetrics. Each job has had sound
 * traffic for an hour, and something happens to it at the second 0.
 */
class RequestsIT {
  private static final int BEFORE = 3_600;
  private static final int AFTER = 1_200;
  private static final Instant END = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private static final Instant ZERO = END.minusSeconds(AFTER);
  private static final String OTEL = "http_server_request_duration_seconds";
  private static final String OK =
      OTEL + "_count{http_route='/cart',http_response_status_code='200'}";
  private static final String BAD = OK.replace("200", "500");

  /** For each job: its pack, a sound series, and the series that takes its requests over. */
  private static final List<String> TAKEOVERS =
      """
      net | http-service | http_requests_received_total{endpoint='/a',code='%s'} | 200 | 500
      fastapi | http-service | http_requests_total{handler='/a',status='%s'} | 2xx | 5xx
      go | http-service | http_requests_total{code='%s'} | 200 | 503
      express | http-service | http_request_duration_seconds_count{path='/a',status_code='%s'} | 200 | 500
      flask | http-service | flask_http_request_duration_seconds_count{path='/a',status='%s'} | 200 | 500
      spring | jvm-service-trends | http_server_requests_seconds_count{uri='/a',status='%s'} | 200 | 500
      traefik | traefik-trends | traefik_service_requests_total{service='t',exported_service='shop',code='%s'} | 200 | 502
      traefik-499 | traefik-trends | traefik_service_requests_total{service='shop',code='%s'} | 200 | 499
      ingress | ingress-nginx-trends | nginx_ingress_controller_requests{namespace='n',ingress='shop',status='%s'} | 200 | 503
      ingress-499 | ingress-nginx-trends | nginx_ingress_controller_requests{namespace='n',ingress='shop',status='%s'} | 200 | 499
      haproxy | haproxy-trends | haproxy_backend_http_responses_total{proxy='shop',code='%s'} | 2xx | 5xx
      haproxy-aborts | haproxy-trends | haproxy_backend_http_responses_total{proxy='shop',code='%s'} | 2xx | 4xx
      envoy | envoy-trends | envoy_http_downstream_rq_xx{envoy_http_conn_manager_prefix='h',envoy_response_code_class='%s'} | 2 | 5
      envoy-resets | envoy-trends | envoy_http_downstream_rq_%senvoy_http_conn_manager_prefix='h'} | xx{envoy_response_code_class='2', | rx_reset{
      vts | nginx-vts | nginx_vts_server_requests_total{host='shop',code='%s'} | 2xx | 5xx
      """
          .lines()
          .toList();

  private static final Map<String, String> PARAMETERS =
      Map.of(
          "http-service", "http_instances: 1, http_job",
          "jvm-service-trends", "service_instances: 1, service_job",
          "traefik-trends", "traefik_job",
          "ingress-nginx-trends", "ingress_job",
          "haproxy-trends", "haproxy_job",
          "envoy-trends", "envoy_job",
          "nginx-vts", "nginx_vts_servers: 1, nginx_vts_job");

  private static final List<ServerProcess> SERVERS = new ArrayList<>();
  private static final Map<String, String> PACKS = new HashMap<>();
  private static final RemoteWrite SAMPLES = new RemoteWrite(END.plusSeconds(1));

  /** For each server, the status of each round from the second 0 on. */
  private static final List<List<ClusterStatus>> WATCHES = new ArrayList<>();

  /** For each server, the ratings of three fetches at the end. */
  private static final List<List<Map<String, Rating>>> FETCHES = new ArrayList<>();

  private static Cluster cluster;

  @BeforeAll
  static void watch(@TempDir Path temp) throws IOException, InterruptedException {
    writeStories();
    StringBuilder rules = new StringBuilder("panopticon: 1\ncluster: shop\ncomponents:\n");
    PACKS.forEach((job, pack) ->
        rules.append(
            "  %1$s: { extends: 'classpath:%2$s.yaml', with: { %3$s: %1$s, short_window: 45s } }\n"
                .formatted(job, pack, PARAMETERS.get(pack))));
    cluster = RuleFiles.load(Files.writeString(temp.resolve("shop.yaml"), rules));
    SERVERS.add(
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "storage: { tsdb: { out_of_order_time_window: 1d } }\n",
            Files.createTempDirectory(temp, "prometheus"),
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver"));
    SERVERS.add(
        Servers.startVictoriaMetrics(
            Generation.CURRENT,
            Files.createTempDirectory(temp, "victoria"),
            "-search.latencyOffset=1ms",
            "-search.disableCache"));
    SAMPLES.add("written_last", Map.of(), 30, 0, age -> 1);
    for (ServerProcess server : SERVERS) {
      SAMPLES.sendTo(server.uri());
      try (UndatedRelay relay = new UndatedRelay(server.uri());
          PrometheusSource source = SourceClocks.pin(source(relay.uri()), END.plusSeconds(1))) {
        Polling.await().until(() -> isFilled(server, source));
        FETCHES.add(
            IntStream.range(0, 3).mapToObj(i -> byComponent(cluster.evaluate(source))).toList());
      }
    }
    for (ServerProcess server : SERVERS) {
      try (PrometheusSource source = source(server.uri())) {
        StatusTracker tracker = StatusTracker.create();
        WATCHES.add(
            source
                .range(ZERO.plusSeconds(1), END.plusSeconds(1), Duration.ofSeconds(15))
                .snapshots(cluster.queries())
                .map(snapshot -> tracker.track(cluster, snapshot).orElseThrow().status())
                .toList());
      }
    }
  }

  private static PrometheusSource source(URI server) {
    return PrometheusSource.at(server).withDeadline(Duration.ofMinutes(2));
  }

  private static boolean isFilled(ServerProcess server, PrometheusSource source)
      throws IOException, InterruptedException {
    HttpClient.newHttpClient()
        .send(
            HttpRequest.newBuilder(server.uri().resolve("/internal/force_flush")).build(),
            BodyHandlers.discarding());
    Query last = Query.of("last_over_time(written_last[1h])");
    return source.fetch(List.of(last)).answer(last) instanceof Answer.Samples found
        && !found.samples().isEmpty();
  }

  @AfterAll
  static void stop() {
    SERVERS.forEach(ServerProcess::close);
  }

  private static void writeStories() {
    counter("third", OK, at -> at < 0 || at >= 300 ? 3 : 2.1);
    counter("third", BAD, at -> at < 0 || at >= 300 ? 0 : 0.9);
    counter("given-up", OK, at -> at < 0 ? 20 : 0);
    counter("given-up", BAD, at -> at >= 0 && at < 300 ? 20 : 0);
    counter("repaired", OK, at -> at < 0 || (at >= 300 && at < 420) ? 0.15 : 0);
    counter("repaired", OK.replace("/cart", "/news"), at -> at >= 300 && at < 420 ? 20 : 0);
    counter("repaired", BAD.replace("/cart", "/news"), at -> at >= 0 && at < 300 ? 20 : 0);
    counter("quiet", OK, at -> at < 0 ? 1 / 180.0 : 0);
    counter("quiet", BAD, at -> at < 0 ? 0 : 1 / 180.0);
    counter("route", OK, at -> 90);
    counter("route", BAD.replace("/cart", "/pay"), at -> at < 0 ? 0 : 0.6);
    for (String job : List.of("stopped", "hanging", "scaled")) {
      counter(job, OK, at -> at < 0 ? 20 : 0);
      counter(job, OK.replace("/cart", "/"), at -> 0.2);
    }
    gauge("hanging", "http_server_active_requests", at -> at < 0 ? 1 : 200);
    gauge("scaled", "kube_deployment_spec_replicas{deployment='scaled'}", at -> at < 0 ? 3 : 0);
    for (String job : List.of("streams", "slow")) {
      counter(job, OK, at -> 10);
      counter(job, OK.replace("_count", "_sum"), at -> job.equals("slow") && at >= 0 ? 30 : 0.5);
    }
    for (String stream : List.of(OK.replace("200", "101"), OK.replace("/cart", "/cart/events"))) {
      counter("streams", stream, at -> 0.05);
      counter("streams", stream.replace("_count", "_sum"), at -> 30);
    }
    gauge("crashing", "up", at -> at < 0 || at / 15 % 4 == 0 ? 1 : 0);
    gauge(
        "restarting",
        "process_start_time_seconds",
        at -> (double) ZERO.getEpochSecond() + Math.max(0, at - at % 120));
    for (String line : TAKEOVERS) {
      String[] cells = line.split(" \\| ", -1);
      PACKS.put(cells[0], cells[1]);
      counter(cells[0], cells[2].formatted(cells[3]), at -> at < 0 ? 10 : 0);
      counter(cells[0], cells[2].formatted(cells[4]), at -> at < 0 ? 0 : 10);
    }
    counter(
        "haproxy-aborts",
        "haproxy_backend_client_aborts_total{proxy='shop'}",
        at -> at < 0 ? 0 : 10);
    PACKS.keySet().stream()
        .filter(job -> !job.equals("crashing"))
        .toList()
        .forEach(job -> gauge(job, "up", at -> 1));
  }

  private static void counter(String job, String series, IntToDoubleFunction perSecond) {
    double[] totals = new double[BEFORE + AFTER + 1];
    for (int i = 1; i < totals.length; i++) {
      totals[i] = totals[i - 1] + perSecond.applyAsDouble(i - 1 - BEFORE);
    }
    gauge(job, series, at -> Math.floor(totals[at + BEFORE] + 1e-6));
  }

  private static void gauge(String job, String series, IntToDoubleFunction value) {
    PACKS.putIfAbsent(job, "http-service");
    Map<String, String> labels =
        new HashMap<>(SampleText.parse(series.replace('\'', '"') + " 0").get(0).labels().asMap());
    labels.putAll(Map.of("job", job, "instance", job + ":80"));
    SAMPLES.add(
        series.replaceAll("[{].*", ""),
        labels,
        BEFORE + AFTER,
        0,
        age -> value.applyAsDouble(AFTER - age));
  }

  private static List<Rating> ratings(List<ClusterStatus> watch, String job, int from, int to) {
    return IntStream.rangeClosed(from / 15, to / 15)
        .mapToObj(round -> watch.get(round).component(job).orElseThrow().rating())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "third, 45, 300, CRITICAL",
    "third, 390, 1200, HEALTHY",
    "given-up, 45, 1200, CRITICAL",
    "repaired, 45, 300, CRITICAL",
    "repaired, 390, 1200, HEALTHY",
    "quiet, 900, 1200, CRITICAL",
    "route, 300, 1200, WARNING",
    "stopped, 420, 1200, WARNING",
    "hanging, 120, 1200, CRITICAL",
    "scaled, 0, 1200, HEALTHY",
    "streams, 0, 1200, HEALTHY",
    "slow, 120, 1200, WARNING",
    "crashing, 120, 1200, CRITICAL",
    "restarting, 510, 1200, WARNING"
  })
  void story_onBothServers_hasItsRating(String job, int from, int to, Rating expected) {
    for (List<ClusterStatus> watch : WATCHES) {
      assertThat(ratings(watch, job, 0, 0)).containsOnly(HEALTHY);
      assertThat(ratings(watch, job, from, to)).containsOnly(expected);
    }
  }

  @Test
  void failuresAndAbandonedRequests_ofEachLibraryAndProxy_areCritical() {
    for (List<ClusterStatus> watch : WATCHES) {
      for (String job : TAKEOVERS.stream().map(line -> line.replaceAll(" .*", "")).toList()) {
        assertThat(ratings(watch, job, 0, 0)).as(job).containsOnly(HEALTHY);
        assertThat(ratings(watch, job, 120, AFTER)).as(job).containsOnly(CRITICAL);
      }
    }
  }

  @Test
  void route_thatAlwaysFails_isNamed() {
    ClusterStatus last = WATCHES.get(0).get(AFTER / 15);

    assertThat(last.component("route").orElseThrow().because().toString()).contains("/pay");
    assertThat(last.component("route").orElseThrow().rating()).isEqualTo(WARNING);
  }

  /** Later fetches reuse answers about the past, and leave out the metrics of other libraries. */
  @Test
  void fetch_repeated_givesTheSameRatings() {
    assertThat(FETCHES).hasSameSizeAs(SERVERS);
    for (List<Map<String, Rating>> rounds : FETCHES) {

      assertThat(rounds).containsOnly(rounds.get(0));
      assertThat(rounds.get(0))
          .containsAllEntriesOf(Map.of("flask", CRITICAL, "stopped", WARNING, "third", HEALTHY));
    }
  }

  private static Map<String, Rating> byComponent(ClusterStatus status) {
    return status.components().stream()
        .filter(one ->
            List.of("flask", "stopped", "third", "quiet", "go").contains(one.component().id()))
        .collect(toMap(one -> one.component().id(), one -> one.rating()));
  }
}
