package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.samples.cli.CommandRun;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Recordings;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the rules of {@code init} with plain alerting rules, on a recorded day of Compose. */
class RecordedComparisonIT {
  private static final Instant FROM = Instant.parse("2027-01-01T09:16:30Z");
  private static final Instant TO = Instant.parse("2027-01-01T09:55:00Z");

  private record Rule(String name, String severity, int forSeconds, String query) {}

  /** Grafana records its alerts under another name. */
  private static final String OF_GRAFANA = "HighErrorRate";

  /** We do not rate the number of an engine's stopped containers. */
  private static final List<Rule> PLAIN_RULES =
      List.of(
          new Rule("Watchdog", "none", 0, "vector(1)"),
          new Rule("SingleMachine", "warning", 0, "count(up{job='node'}) < 2"),
          new Rule("InstanceDown", "critical", 60, "up == 0"),
          new Rule("RedisDown", "critical", 0, "redis_up == 0"),
          new Rule(
              "HighErrorRate",
              "critical",
              60,
              "sum by (job) (rate(http_requests_total{status='500'}[1m])) / sum by (job) (rate(http_requests_total[1m])) > 0.05"),
          new Rule(
              "ContainerGone",
              "warning",
              60,
              "time() - max by (job, instance, name) (container_last_seen{name=~'.*(proxy|nginx).*'}) > 60"),
          new Rule(
              "StoppedContainers",
              "critical",
              120,
              "engine_daemon_container_states_containers{state='stopped'} > 0"));

  @Test
  void replay_leadsWithWhatWeDoNotRate(@TempDir Path folder) throws Exception {
    Recordings.unpack(Path.of("../../testing/recorded-days/docker/compose.tar.xz"), folder);
    try (ServerProcess server =
            ServerProcess.startPrometheus(
                Generation.CURRENT.prometheus(),
                "storage: { tsdb: { out_of_order_time_window: 1d } }",
                folder,
                ServerProcess.freePort(),
                Recordings.RETENTION,
                "--web.enable-remote-write-receiver");
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(5))) {
      Path file = init(source, folder.resolve("cluster.yaml"));
      alerts(source).sendTo(server.uri(), TO.plus(Scrapes.INTERVAL), Map.of());

      CommandRun ran =
          CommandRun.panopticon(
              "replay",
              file.toString(),
              "--prometheus=" + server.uri(),
              "--from=" + FROM,
              "--to=" + TO,
              "--step=15s",
              "--deadline=5m");

      assertThat(ran.exitCode()).as(ran.err()).isZero();
      assertThat(ran.out())
          .contains(
              """
              Panopticon would have missed 3 of your 5 critical alerts:
                2027-01-01T09:26:00Z StoppedContainers (10.30.0.16:9323), 3 times: no matching incident; pages were open for redis, worker, web, proxy
              Keep these rules and their routes in Alertmanager, or convert them with 'panopticon import FILE'.
              Incidents that cover alerts of yours:
                2027-01-01T09:24:30Z redis (page): RedisDown, HighErrorRate; yours was first by 30s
                2027-01-01T09:51:45Z proxy (page): ContainerGone; yours was first by 15s
              Only Panopticon raised:
                2027-01-01T09:30:45Z worker (page)
                2027-01-01T09:38:15Z web (page)
              Firing all the time, and not compared: SingleMachine.
              """);
    }
  }

  private static Path init(PrometheusSource source, Path file) throws Exception {
    SampleSource then =
        queries ->
            source.range(FROM, FROM, Scrapes.INTERVAL).snapshots(queries).findFirst().orElseThrow();
    ClusterDraft draft = ClusterDraft.of("shop", then, Map.of());
    Cluster first = RuleFiles.load(Files.writeString(file, draft.text()));
    return Files.writeString(file, draft.fittedTo(first, then.fetch(first.queries())).text());
  }

  /** Returns the series that Prometheus would have written. Promtool backfills no alerts. */
  private static Scrapes alerts(PrometheusSource source) {
    Scrapes alerts = new Scrapes();
    List<Query> queries = PLAIN_RULES.stream().map(rule -> Query.of(rule.query())).toList();
    Map<Labels, Instant> before = Map.of();
    for (Snapshot snapshot : source.range(FROM, TO, Scrapes.INTERVAL).snapshots(queries).toList()) {
      Map<Labels, Instant> active = new HashMap<>();
      for (Rule rule : PLAIN_RULES) {
        for (Sample sample : ((Answer.Samples) snapshot.answer(Query.of(rule.query()))).samples()) {
          Labels labels =
              sample
                  .labels()
                  .without(List.of(Labels.NAME))
                  .with("alertname", rule.name())
                  .with("severity", rule.severity());
          Instant since = before.getOrDefault(labels, snapshot.at());
          active.put(labels, since);
          String state =
              since.plusSeconds(rule.forSeconds()).isAfter(snapshot.at()) ? "pending" : "firing";
          alerts.gauge(
              rule.name().equals(OF_GRAFANA) ? "GRAFANA_ALERTS" : "ALERTS",
              labels.with("alertstate", state).asMap().entrySet().stream()
                  .map(Object::toString)
                  .collect(Collectors.joining(",")),
              1);
        }
      }
      before = active;
      alerts.next();
    }
    return alerts;
  }
}
