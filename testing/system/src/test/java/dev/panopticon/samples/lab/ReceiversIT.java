package dev.panopticon.samples.lab;

import static dev.panopticon.samples.lab.MockReceivers.CLOSED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.AlertDelivery;
import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.lab.MockReceivers.Message;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.yaml.snakeyaml.Yaml;

/**
 * The shipped configuration in a real Alertmanager, with mocks of its receivers. The faults happen
 * in simulated time.
 */
class ReceiversIT {
  private static final Path SHIPPED = Path.of("../../samples/status-page/deploy/alertmanager");
  private static final String LOGIN = "https://login.test/?a=1&b=<!channel>";
  private static final Cluster RULES =
      RuleFiles.parse(
          "shop",
          """
          panopticon: 1
          cluster: shop
          voters: 1
          components:
            db:
              runbook: "First: `ssh HOST du -xhd1 MOUNTPOINT`, then delete files or enlarge the disk."
              checks:
                disk: { fault: runs out of disk space, query: free, unit: ratio, healthy: value >= 0.2, warning: value >= 0.05, combine: worst }
            web:
              depends-on: { db: hard }
              checks:
                errors: { title: Failed requests, query: failed, by: whole-cluster, unit: ratio, symptom: true, healthy: value < 0.05 }
            login: { extends: 'classpath:blackbox.yaml', with: { probe_targets: 2 }, labels: { team: payments } }
            reports:
              runbook: https://wiki.test/reports
              labels: { team: Data Platform }
              checks:
                last: { fault: has failed, query: report_ok, healthy: value == 1 }
          """,
          Map.of());

  @TempDir Path folder;
  private final MockReceivers receivers;
  private final StatusTracker tracker = StatusTracker.create();
  private Cluster rules = RULES;
  private Instant now = Instant.now().minus(Duration.ofMinutes(50));

  ReceiversIT() throws IOException {
    receivers = new MockReceivers();
  }

  @AfterEach
  void stop() throws IOException {
    receivers.close();
  }

  @ParameterizedTest
  @EnumSource(Generation.class)
  void outagesPage_warningsGoToTheChat_andAllIsResolved(Generation generation) throws IOException {
    try (ServerProcess server = start(generation);
        AlertDelivery alerts = Alertmanager.at(server.uri()).withHeartbeat().start()) {
      play(alerts, 1, samples(0.5, 0, 0));
      play(alerts, 2, samples(0.1, 0, 0));
      assertThat(await("slack", "[WARNING] shop/db").text()).contains("db runs out of disk space");
      assertThat(receivers.of("pagerduty")).isEmpty();

      play(alerts, 7, samples(0.01, 0.4, 0));
      Message outage = await("slack", "[CRITICAL] shop/db");
      assertThat(Files.readString(Path.of("../../README.md")))
          .contains(outage.title() + "\n" + outage.text() + "\n```");
      assertThat(await("pagerduty", "web fail; db runs out of disk space").text())
          .contains(outage.text());

      play(alerts, 7, samples(0.01, 0.4, 1));
      assertThat(await("opsgenie", "login.test").text())
          .contains("target='https://login.test/?a=1&amp;b=&lt;!channel&gt;'")
          .isEqualTo(await("slack", "[CRITICAL] shop/login").text());
      assertThat(await("mail", "[CRITICAL] shop: reports has failed").text())
          .contains("Runbook: https://wiki.test/reports")
          .doesNotContain("text/html");

      play(alerts, 2, samples(0.01, 0.4, 2));
      assertThat(await("opsgenie", "about https://pay.test").text())
          .contains("target=https://pay.test`");

      play(
          alerts,
          4,
          queries ->
              new Snapshot(
                  now,
                  queries.stream()
                      .collect(
                          Collectors.toMap(
                              query -> query, query -> Answer.failed("connection refused")))));
      assertThat(await("pagerduty", "cannot be read").text()).contains("connection refused");
      assertThat(receivers.accepted)
          .noneMatch(one -> one.title().equals(CLOSED) || one.title().contains("RESOLVED"));

      play(alerts, 15, samples(0.5, 0, 0));
      for (String fault : List.of("db", "login", "reports", "source")) {
        assertThat(await("slack", "[RESOLVED] shop/" + fault).text()).startsWith("It is over");
      }
      await("mail", "[RESOLVED]");

      await("/ping", "");
      Polling.await(
          () -> incidents("pagerduty").equals(List.of(CLOSED, CLOSED)),
          receivers.accepted::toString);
      Polling.await(
          () -> incidents("opsgenie").equals(List.of(CLOSED, CLOSED)),
          receivers.accepted::toString);
      assertThat(receivers.refused).isEmpty();
    }
  }

  @Test
  void storm_isOneIncidentAtThePagerOfItsTeam() throws IOException {
    rules =
        RuleFiles.parse(
            "shop",
            "panopticon: 1\ncluster: shop\nvoters: 1\nlabels: { team: payments }\ncomponents:\n"
                + forEachService("  s%1$02d: { jobs: s%1$02d }\n"),
            Map.of());
    String samples = forEachService("up{job=\"s%1$02d\",instance=\"h%1$d:80\"} 0\n");
    try (ServerProcess server = start(Generation.CURRENT);
        AlertDelivery alerts = Alertmanager.at(server.uri()).start()) {
      tracker
          .track(rules, RecordedSamples.of(SampleText.parse(samples), now).fetch(rules.queries()))
          .ifPresent(alerts);

      await("opsgenie", "shop: 30 failures at once: s01, s02, s03");
      assertThat(incidents("opsgenie")).hasSize(1);
      assertThat(receivers.of("pagerduty")).isEmpty();
    }
  }

  private static String forEachService(String format) {
    return IntStream.rangeClosed(1, 30).mapToObj(format::formatted).collect(Collectors.joining());
  }

  @Test
  void statusPageThatCannotPage_reachesThePager() throws IOException, InterruptedException {
    try (ServerProcess server = start(Generation.STABLE)) {
      for (String name : List.of("StatusPageStopped", "StatusPageCannotAlert")) {
        String alert =
            "[{\"labels\":{\"alertname\":\"%1$s\"},\"annotations\":{\"summary\":\"%1$s\"}}]"
                .formatted(name);
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(server.uri().resolve("/api/v2/alerts"))
                    .header("Content-Type", "application/json")
                    .POST(HttpRequest.BodyPublishers.ofString(alert))
                    .build(),
                HttpResponse.BodyHandlers.discarding());

        assertThat(await("pagerduty", name).title()).isEqualTo(name);
        await("slack", name);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Generation.class)
  void teamOfASymptom_readsItsOwnFailure_andThenTheGuess(Generation generation) throws IOException {
    rules =
        RuleFiles.parse(
            "shop",
            """
            panopticon: 1
            cluster: shop
            voters: 1
            components:
              redis:
                checks:
                  up: { fault: is down, query: redis_up, healthy: value == 1 }
              cart:
                depends-on: { redis: maybe }
                checks:
                  errors: { fault: loses orders, query: cart_ok, symptom: true, healthy: value == 1 }
              ledger:
                labels: { team: Data Platform }
                depends-on: { redis: maybe }
                checks:
                  errors: { fault: books nothing, query: ledger_ok, symptom: true, healthy: value == 1 }
            """,
            Map.of());
    String text =
        "redis_up{instance=\"a\"} X\ncart_ok{instance=\"b\"} X\nledger_ok{instance=\"c\"} X";
    URI page = URI.create("https://status.test/%7Bcomponent%7D");
    try (ServerProcess server = start(generation);
        AlertDelivery alerts = Alertmanager.at(server.uri()).withGeneratorUrl(page).start()) {
      for (String value : List.of("1", "0")) {
        play(
            alerts,
            2,
            queries ->
                RecordedSamples.of(SampleText.parse(text.replace("X", value)), now).fetch(queries));
      }

      Message mail = await("mail", "[CRITICAL]");
      assertThat(mail.title())
          .startsWith("Subject: [CRITICAL] shop: ledger books nothing")
          .endsWith("Failing at the same time: redis is down (on a).");
      assertThat(mail.text()).contains("https://status.test/ledger");
      await("pagerduty", "; failing at the same time: redis is down");
      await("slack", "[CRITICAL] shop/redis");
    }
  }

  @ParameterizedTest
  @EnumSource(Generation.class)
  void teamRouteOfTheGuide_reachesThatTeam(Generation generation) throws IOException {
    rules =
        RuleFiles.parse(
            "shop",
            """
            panopticon: 1
            cluster: shop
            voters: 1
            components:
              web: { jobs: web }
              redis: { jobs: redis, labels: { team: databases } }
            """,
            Map.of());
    String config =
        Files.readString(SHIPPED.resolve("alertmanager.yml"))
            .replace(
                "routes: &teams\n", "routes: &teams\n" + guide("machines.md", "- {").indent(12));
    try (ServerProcess server = start(generation, config);
        AlertDelivery alerts = Alertmanager.at(server.uri()).start()) {
      play(alerts, 2, down("web", "redis"));
      await("pagerduty", "web");
      await("mail", "redis");
    }
  }

  private static String guide(String page, String start) throws IOException {
    return Stream.of(Files.readString(Path.of("../../docs/guide", page)).split("```(yaml)?\n", -1))
        .filter(block -> block.startsWith(start))
        .findFirst()
        .orElseThrow();
  }

  private SampleSource down(String... jobs) {
    String text =
        Stream.of("mysql", "web", "redis")
            .map(job ->
                "up{job=\"%1$s\",instance=\"%1$s1\"} %2$d"
                    .formatted(job, List.of(jobs).contains(job) ? 0 : 1))
            .collect(Collectors.joining("\n"));
    return queries -> RecordedSamples.of(SampleText.parse(text), now).fetch(queries);
  }

  private ServerProcess start(Generation generation) throws IOException {
    return start(generation, Files.readString(SHIPPED.resolve("alertmanager.yml")));
  }

  private ServerProcess start(Generation generation, String config) throws IOException {
    Files.copy(SHIPPED.resolve("panopticon.tmpl"), folder.resolve("panopticon.tmpl"));
    configure(config);
    return Servers.startAlertmanager(generation, folder, ServerProcess.freePort());
  }

  private void configure(String config) throws IOException {
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        receivers.redirect(config).replaceAll("(group_wait|group_interval): .*", "$1: 500ms"));
  }

  @Test
  void valuesForHelm_haveTheSameRoutesAndReceivers() throws IOException {
    String plain =
        Files.readString(SHIPPED.resolve("alertmanager.yml"))
                .replace("panopticon.tmpl", "/etc/alertmanager/config/*.tmpl")
                .replace("route:\n  receiver: chat", "route:")
            + "  - name: 'null'\n";
    Object values =
        new Yaml().load(Files.readString(SHIPPED.resolve("kube-prometheus-stack.yaml")));

    assertThat(values)
        .isEqualTo(Map.of("alertmanager", Map.of("config", new Yaml().<Object>load(plain))));
  }

  private SampleSource samples(double free, double failed, int failedProbes) {
    String text =
        """
        free{instance="db1:9100",mountpoint="/var/lib/postgresql"} %s
        failed %s
        report_ok{instance="batch1:80"} %3$d
        probe_success{job="blackbox",instance="%4$s"} %3$d
        probe_duration_seconds{job="blackbox",instance="%4$s"} 0.1
        up{job="blackbox",instance="%4$s"} 1
        probe_success{job="blackbox",instance="https://pay.test"} %5$d
        probe_duration_seconds{job="blackbox",instance="https://pay.test"} 0.1
        up{job="blackbox",instance="https://pay.test"} 1
        """
            .formatted(free, failed, failedProbes > 0 ? 0 : 1, LOGIN, failedProbes > 1 ? 0 : 1);
    return queries -> RecordedSamples.of(SampleText.parse(text), now).fetch(queries);
  }

  private void play(AlertDelivery alerts, int minutes, SampleSource source) {
    for (int round = 0; round < 4 * minutes; round++) {
      now = now.plusSeconds(15);
      alerts.accept(tracker.track(rules, source.fetch(rules.queries())).orElseThrow());
    }
  }

  private Message await(String service, String title) {
    Predicate<Message> fits = one -> one.title().contains(title);
    Polling.await(
        () -> !receivers.refused.isEmpty() || receivers.of(service).stream().anyMatch(fits),
        () -> title + " among " + receivers.accepted);
    assertThat(receivers.refused).isEmpty();
    return receivers.of(service).stream().filter(fits).findFirst().orElseThrow();
  }

  /** Returns the last title of each incident of a pager. */
  private List<String> incidents(String pager) {
    Map<String, String> last = new HashMap<>();
    receivers.of(pager).forEach(one -> last.put(one.key(), one.title()));
    return List.copyOf(last.values());
  }
}
