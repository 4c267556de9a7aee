package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.RemoteWrite;
import dev.panopticon.testing.SourceClocks;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The queries of discovery work on a real Prometheus. */
class FamiliesIT {
  private static final Instant NOW = Instant.now().truncatedTo(ChronoUnit.MINUTES);
  private static final int HOUR = 3_600;
  private static final String STRANGE = "a\"b\\ .*|${x}";
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      by: whole-cluster
      where: { env: %s }
      components:
        services:
          each: { query: %s, label: app, remember: %s }
          calls: { query: 'sum by (client, server) (rate(calls_total[5m]))', from: client, to: server }
          checks:
            running: { query: 'replicas{app=~"${name}"}', healthy: value > 0 }
      """;

  private static final String SCRAPED =
      """
      panopticon: 1
      cluster: shop
      voters: any
      where: { env: scraped }
      components:
        services:
          each: { query: 'requests_total{app!="%s"}', label: app, remember: 10m }
          jobs: "shop/${name}"
      """;

  private static ServerProcess server;
  private static UndatedRelay relay;

  @BeforeAll
  static void start(@TempDir Path temp) throws Exception {
    server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "storage: { tsdb: { out_of_order_time_window: 1d } }\n",
            temp,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver");
    relay = new UndatedRelay(server.uri());
    RemoteWrite series = new RemoteWrite(NOW);
    for (String app : List.of("cart", STRANGE)) {
      series.add("replicas", Map.of("env", "prod", "app", app), 2 * HOUR, 0, age -> 1);
    }
    series.add("replicas", Map.of("env", "prod", "app", "dead"), 2 * HOUR, HOUR, age -> 1);

    series.add(
        "calls_total",
        Map.of("env", "prod", "client", "cart", "server", "dead"),
        2 * HOUR,
        HOUR,
        age -> 2 * HOUR - age);
    addScraped(series, "cart", 0, 0);
    addScraped(series, "down", HOUR, 0);
    addScraped(series, "removed", HOUR, HOUR);
    series.add(
        "up", Map.of("env", "scraped", "job", "shop/db", "instance", "db"), HOUR, 0, age -> 0);
    series.sendTo(server.uri());
  }

  /** Adds a service that died some seconds ago, and whose target was removed some seconds ago. */
  private static void addScraped(RemoteWrite series, String app, int died, int removed) {
    Map<String, String> labels =
        Map.of("env", "scraped", "app", app, "job", "shop/" + app, "instance", app);
    series.add("requests_total", labels, 3 * HOUR, died, age -> 1);
    series.add("up", labels, 3 * HOUR, removed, age -> age < died ? 0 : 1);
  }

  @AfterAll
  static void stop() throws IOException {
    relay.close();
    server.close();
  }

  private static PrometheusSource pinned() {
    return SourceClocks.pin(PrometheusSource.at(relay.uri()).withDeadline(Polling.PATIENCE), NOW);
  }

  private static Cluster rules(String env, String query, String remember) {
    return RuleFiles.parse("shop", RULES.formatted(env, query, remember), Map.of());
  }

  @ParameterizedTest
  @ValueSource(strings = {"replicas", "replicas > 0"})
  void evaluate_serviceDiedAnHourAgo_remembersItAndItsCaller(String query) {
    ClusterStatus status = rules("prod", query, "1d").evaluate(pinned());

    assertThat(status.components())
        .map(one -> one.component().id() + " " + one.rating().word())
        .containsExactly("services healthy", "a-b-x healthy", "cart healthy", "dead critical");
    assertThat(status.cluster().component("cart").orElseThrow().dependencies())
        .containsExactly(new Dependency("dead", Impact.maybe()));
  }

  @Test
  void evaluate_serverRejectsTheQuery_isUnknown() {
    ClusterStatus status = rules("prod", "replicas * on (env) replicas", "0s").evaluate(pinned());

    assertThat(status.rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(status.explain()).contains("the discovery of members failed");
  }

  @Test
  void replay_serviceDies_isCriticalUntilItIsForgotten() {
    Duration step = Duration.ofMinutes(1);
    Timeline timeline =
        Timeline.discovering(
            rules("prod", "replicas", "30m"),
            pinned().range(NOW.minusSeconds(2 * HOUR), NOW, step)::snapshots,
            step);

    assertThat(timeline.time(Subject.component("dead"), Rating.CRITICAL))
        .isBetween(Duration.ofMinutes(24), Duration.ofMinutes(29));
  }

  private static Cluster scraped(String ignored) {
    return RuleFiles.parse("shop", SCRAPED.formatted(ignored), Map.of());
  }

  @Test
  void evaluate_targetIsDownForLongerThanItIsRemembered_isStillAMember() {
    ClusterStatus status = scraped("").evaluate(pinned());

    assertThat(status.components())
        .map(one -> one.component().id() + " " + one.rating().word())
        .containsExactly("services healthy", "cart healthy", "down critical");
  }

  @Test
  void discover_searchForADeadMemberFails_isUnknownUntilItSucceeds() {
    PrometheusSource source = pinned();
    Cluster rules = scraped("");

    Cluster blind =
        rules.discover(queries -> {
          Snapshot real = source.fetch(queries);
          Map<Query, Answer> answers = new HashMap<>(real.answers());
          answers.replaceAll(
              (query, answer) -> query.text().contains("[15d") ? Answer.failed("slow") : answer);
          return real.with(answers);
        });

    ClusterStatus status = blind.evaluate(source.fetch(blind.queries()));
    assertThat(status.rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(status.explain()).contains("the search for former members failed: slow");
    assertThat(rules.discover(source, blind).component("down")).isPresent();
  }

  @Test
  void discover_laterRounds_doNotReadThePastAgain() {
    PrometheusSource source = pinned();
    Cluster rules = scraped("");
    Cluster first = rules.discover(source);
    List<Query> asked = new ArrayList<>();
    Snapshot present = source.fetch(first.discovery().orElseThrow().queries());

    Cluster second =
        rules.discover(
            queries -> {
              asked.addAll(queries);
              return present;
            },
            first);

    assertThat(second.component("down")).isPresent();
    assertThat(asked).isNotEmpty().noneMatch(query -> query.text().contains("[15d"));
  }

  @Test
  void discover_reloadedQueryLeavesAMemberOut_removesItDespiteItsTarget() {
    PrometheusSource source = pinned();

    Cluster reloaded = scraped("down").discover(source, scraped("").discover(source));

    assertThat(reloaded.discovery().orElseThrow().members().get("services"))
        .containsExactly("cart");
  }

  @Test
  void replay_serviceDies_isCriticalForAsLongAsItsTargetExists() {
    Duration step = Duration.ofMinutes(1);
    Timeline timeline =
        Timeline.discovering(
            scraped(""), pinned().range(NOW.minusSeconds(2 * HOUR), NOW, step)::snapshots, step);

    assertThat(timeline.time(Subject.component("down"), Rating.CRITICAL))
        .isGreaterThan(Duration.ofMinutes(57));
    assertThat(timeline.time(Subject.component("removed"), Rating.CRITICAL))
        .isLessThan(Duration.ofMinutes(10));
  }

  @Test
  void watch_newServiceWithoutReplicas_isRatedWithoutAnEdit() throws Exception {
    // A watch needs a running clock, so these samples reach into the future.
    Instant end = Instant.now().plusSeconds(540);
    RemoteWrite first = new RemoteWrite(end);
    first.add("replicas", Map.of("env", "test", "app", "first"), 600, 0, age -> 1);
    first.sendTo(server.uri());
    try (Watch watch =
        Panopticon.of(rules("test", "replicas", "1d"), PrometheusSource.at(server.uri()))
            .every(Duration.ofMillis(100))
            .start()) {
      Polling.await().until(() -> watch.status().rating() == Rating.HEALTHY);

      RemoteWrite series = new RemoteWrite(end);
      series.add("replicas", Map.of("env", "test", "app", "second"), 540, 0, age -> 0);
      series.sendTo(server.uri());

      Polling.await().until(() -> watch.status().rating() == Rating.CRITICAL);
      assertThat(watch.status().rootCauses()).map(RootCause::id).containsExactly("second");
    }
  }
}
