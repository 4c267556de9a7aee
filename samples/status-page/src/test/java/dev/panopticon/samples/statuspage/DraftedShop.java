package dev.panopticon.samples.statuspage;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Replay;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.RemoteWrite;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A real Prometheus with the samples of a web service and its Redis, and the unedited rules that
 * {@code init} writes for them. The service has a good release, and twenty minutes later Redis goes
 * down. Times are in seconds from the start of that outage.
 */
public final class DraftedShop implements AutoCloseable {
  private static final int BEFORE = 3_600;
  private static final int RELEASE = -1_200;
  private static final double STALENESS_MARKER = Double.longBitsToDouble(0x7ff0000000000002L);

  /** The requests a second of each instance. Rare routes are the last to show a change. */
  private static final Map<String, Double> ROUTES =
      Map.of("/cart", 8.0, "/pay", 2.0, "/help", 0.1, "/gift", 0.02);

  public final ServerProcess server;
  public final PrometheusSource source;
  public final Path rules;
  private final RemoteWrite samples;
  private final int repair;
  private final int end;

  /** Stores the samples up to an end, which may be some minutes in the future. */
  public DraftedShop(Path folder, Instant outage, int repair, int end) throws Exception {
    this.repair = repair;
    this.end = end;
    samples = new RemoteWrite(outage.plusSeconds(end));
    List.of("web1", "web2", "web3").forEach(this::addWeb);
    addRedis();
    add("up", "job=mailer instance=mail1:8000", at -> 1);
    rules = folder.resolve("cluster.yaml");
    server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "storage: { tsdb: { out_of_order_time_window: 1d } }\n",
            folder,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver");
    source = PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(2));
    try {
      samples.sendTo(server.uri());
      draft(source, outage.minusSeconds(600), rules);
    } catch (Exception | AssertionError failed) {
      close();
      throw failed;
    }
  }

  /** Writes the file that {@code init} would have written at a past time, and returns its path. */
  public static Path draft(PrometheusSource source, Instant calm, Path rules) throws Exception {
    Replay past = source.range(calm, calm, Duration.ofSeconds(1));
    SampleSource then = queries -> past.snapshots(queries).findFirst().orElseThrow();
    ClusterDraft draft = ClusterDraft.of("shop", then, Map.of());
    Cluster first = RuleFiles.load(Files.writeString(rules, draft.text()));
    return Files.writeString(rules, draft.fittedTo(first, then.fetch(first.queries())).text());
  }

  private void addWeb(String host) {
    String target = "job=web instance=" + host + ":8000";
    add("up", target, at -> 1);
    add("web_build_info", target + " version=1.41.0", at -> at < RELEASE ? 1 : STALENESS_MARKER);
    add("web_build_info", target + " version=1.42.0", at -> at < RELEASE ? STALENESS_MARKER : 1);
    ROUTES.forEach((route, rate) -> {
      String name = "http_server_request_duration_seconds_count";
      String labels = target + " http_route=" + route + " http_response_status_code=";
      add(name, labels + 200, at -> Math.floor(rate * (at + BEFORE - failedSeconds(at))));
      add(name, labels + 500, at -> Math.floor(rate * failedSeconds(at)));
    });
  }

  private double failedSeconds(int at) {
    return 0.9 * Math.max(0, Math.min(at, repair));
  }

  /** Redis is upgraded four minutes before it goes down. */
  private void addRedis() {
    String target = "job=redis instance=cache1:9121";
    add("up", target, at -> 1);
    add("redis_up", target, at -> isDown(at) ? 0 : 1);
    String info = target + " redis_mode=standalone role=master redis_version=";
    add("redis_instance_info", info + "7.0.15", at -> at < -240 ? 1 : STALENESS_MARKER);
    add(
        "redis_instance_info",
        info + "7.2.4",
        at -> at < -240 || isDown(at) ? STALENESS_MARKER : 1);
    Map.of(
            "connected_slaves",
            0,
            "memory_used_bytes",
            1_000,
            "memory_max_bytes",
            0,
            "rdb_last_bgsave_status",
            1,
            "aof_last_write_status",
            1,
            "loading_dump_file",
            0)
        .forEach((name, value) ->
            add("redis_" + name, target, at -> isDown(at) ? STALENESS_MARKER : value));
  }

  private boolean isDown(int at) {
    return at > 0 && at <= repair;
  }

  private void add(String name, String labels, IntToDoubleFunction value) {
    samples.add(name, labels(labels), end + BEFORE, 0, age -> value.applyAsDouble(end - age));
  }

  /** Parses labels such as {@code job=web instance=web1:8000}. */
  public static Map<String, String> labels(String text) {
    return Stream.of(text.split(" "))
        .map(label -> label.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  @Override
  public void close() {
    source.close();
    server.close();
  }
}
