package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.statuspage.DraftedShop;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.RemoteWrite;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;

/**
 * The unedited rules from {@code init} for a small site, and what a real Prometheus answers to them
 * during some outages. The site has a web service with its Redis, a mailer, and a probe.
 */
final class RecordedSite {
  /** The checks of traffic compare it with that of the day before. */
  private static final int BEFORE = 26 * 3_600;

  private static final Duration STEP = Duration.ofSeconds(Outage.SCRAPE_SECONDS);
  private static final double STALENESS_MARKER = Double.longBitsToDouble(0x7ff0000000000002L);

  final List<Outage> outages;
  final Cluster rules;

  /** One for each scrape, from the start of the story. */
  final List<Snapshot> snapshots;

  private final int length;
  private final RemoteWrite samples;

  RecordedSite(List<Outage> outages, Path folder) throws Exception {
    this.outages = outages;
    length = outages.get(outages.size() - 1).next();
    Instant end = Instant.now().truncatedTo(ChronoUnit.DAYS);
    Instant start = end.minusSeconds(length);
    samples = new RemoteWrite(end);
    addService("web", "web1", this::isWebDown);
    addService("web", "web2", at -> fails(Outage.Kind.DEAD_INSTANCE, at) || isWebDown(at));
    addService("mail", "mail1", at -> fails(Outage.Kind.DEAD_SERVICE, at));
    addRedis();
    addProbe();
    try (ServerProcess server =
            ServerProcess.startPrometheus(
                Generation.CURRENT.prometheus(),
                "storage: { tsdb: { out_of_order_time_window: 4d } }\n",
                folder,
                ServerProcess.freePort(),
                "--web.enable-remote-write-receiver",
                "--storage.tsdb.min-block-duration=4d");
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(5))) {
      samples.sendTo(server.uri());
      rules = RuleFiles.load(DraftedShop.draft(source, start, folder.resolve("cluster.yaml")));
      snapshots = source.range(start, end, STEP).snapshots(rules.queries()).toList();
    }
  }

  private boolean fails(Outage.Kind kind, int at) {
    return at >= 0 && outages.stream().anyMatch(one -> one.kind() == kind && one.failsAt(at));
  }

  private boolean isWebDown(int at) {
    return outages.stream().anyMatch(one -> one.hasSecondFaultAt(at) || one.restartsAt(at));
  }

  private boolean hasWorsened(int at) {
    return outages.stream()
        .anyMatch(one -> one.kind() == Outage.Kind.WORSENING_REQUESTS && one.isLateAt(at));
  }

  private boolean isStoreDown(int at) {
    return Stream.of(
            Outage.Kind.DEAD_STORE,
            Outage.Kind.SECOND_FAULT,
            Outage.Kind.PLANNED_STOP,
            Outage.Kind.RETURNING_STORE)
        .anyMatch(kind -> fails(kind, at));
  }

  private double failedShareOfWeb(int at) {
    if (fails(Outage.Kind.RESTARTED_SERVICE, at)) {
      return 1;
    }
    if (isStoreDown(at) || fails(Outage.Kind.FAILED_REQUESTS, at) || hasWorsened(at)) {
      return 0.9;
    }
    return fails(Outage.Kind.WORSENING_REQUESTS, at) ? 0.2 : 0;
  }

  private boolean probeFails(int at) {
    return fails(Outage.Kind.FLAKY_PROBE, at)
        || fails(Outage.Kind.PLANNED_STOP, at)
        || hasWorsened(at);
  }

  private void addService(String job, String host, IntPredicate isDead) {
    String target = "job=%s team=payments instance=%s:8000".formatted(job, host);
    add("up", target, at -> isDead.test(at) ? 0 : 1);
    IntToDoubleFunction failing = at -> job.equals("web") ? failedShareOfWeb(at) : 0;
    Map.of("/busy", 8.0, "/rare", 0.1)
        .forEach((route, rate) -> {
          String labels = target + " http_route=" + route + " http_response_status_code=";
          addRequests(labels + 200, isDead, at -> rate * (1 - failing.applyAsDouble(at)));
          addRequests(labels + 500, isDead, at -> rate * failing.applyAsDouble(at));
        });
  }

  private void addRequests(String labels, IntPredicate isDead, IntToDoubleFunction rate) {
    Map<Integer, Double> counts = new HashMap<>();
    double count = 0;
    for (int at = -BEFORE; at <= length; at += Outage.SCRAPE_SECONDS) {
      count = isDead.test(at) ? 0 : count + Outage.SCRAPE_SECONDS * rate.applyAsDouble(at);
      counts.put(at, Math.floor(count));
    }
    add(
        "http_server_request_duration_seconds_count",
        labels,
        at -> isDead.test(at) ? STALENESS_MARKER : counts.get(at));
  }

  private void addRedis() {
    String target = "job=redis team=payments instance=cache1:9121";
    IntPredicate isDead = at -> isStoreDown(at) || fails(Outage.Kind.FLAKY_STORE, at);
    add("up", target, at -> 1);
    add("redis_up", target, at -> isDead.test(at) ? 0 : 1);
    add(
        "redis_instance_info",
        target + " redis_mode=standalone role=master",
        at -> isDead.test(at) ? STALENESS_MARKER : 1);
    Map.of(
            0,
                "connected_slaves memory_max_bytes loading_dump_file rdb_changes_since_last_save rejected_connections_total",
            1, "rdb_last_bgsave_status aof_last_write_status connected_clients",
            1_000, "memory_used_bytes config_maxclients rdb_last_save_timestamp_seconds")
        .forEach((value, names) ->
            Stream.of(names.split(" "))
                .forEach(name ->
                    add(
                        "redis_" + name,
                        target,
                        at -> isDead.test(at) ? STALENESS_MARKER : value)));
  }

  private void addProbe() {
    String target = "job=blackbox team=payments instance=https://www.shop.example";
    add("up", target, at -> 1);
    add("probe_duration_seconds", target, at -> 0.1);
    add("probe_success", target, at -> probeFails(at) ? 0 : 1);
  }

  /** Adds a series that has no samples while Prometheus is stopped. */
  private void add(String name, String labels, IntToDoubleFunction value) {
    Map<String, String> byName = DraftedShop.labels(labels);
    IntToDoubleFunction byAge = age -> value.applyAsDouble(length - age);
    int from = -BEFORE;
    for (Outage outage : outages) {
      samples.add(name, byName, length - from, length - outage.gapStart() + 1, byAge);
      from = outage.gapEnd();
    }
    samples.add(name, byName, length - from, 0, byAge);
  }
}
