package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.FleetDraft;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.lab.UndatedRelay;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.RemoteWrite;
import dev.panopticon.testing.SourceClocks;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * {@code init} meets a fleet in which some clusters have a fault. No exporter has metrics of
 * replication or snapshots, so a sound cluster needs those checks switched off.
 */
class FleetWithFaultsIT {
  private static final int HISTORY_SECONDS = 1800;
  private static final int FAULT_SECONDS = 300;

  private enum State {
    SOUND,
    POSTGRES_DOWN,
    EXPORTER_DOWN,
    NEVER_UP,
    REDIS_DOWN,
    REDIS_FULL
  }

  private final Instant now = Instant.now();

  @TempDir private Path folder;
  private ServerProcess server;
  private UndatedRelay relay;
  private PrometheusSource source;

  @BeforeEach
  void start() throws IOException {
    server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "{}\n",
            folder,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver",
            "--storage.tsdb.min-block-duration=200h");
    relay = new UndatedRelay(server.uri());
    source =
        SourceClocks.pin(PrometheusSource.at(relay.uri()).withDeadline(Duration.ofMinutes(2)), now);
  }

  @AfterEach
  void stop() throws IOException {
    source.close();
    relay.close();
    server.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "POSTGRES_DOWN SOUND",
        "SOUND POSTGRES_DOWN SOUND",
        "SOUND SOUND EXPORTER_DOWN",
        "NEVER_UP SOUND",
        "NEVER_UP NEVER_UP SOUND",
        "REDIS_FULL SOUND",
        "POSTGRES_DOWN REDIS_DOWN",
        "REDIS_FULL EXPORTER_DOWN POSTGRES_DOWN NEVER_UP"
      })
  void sharedRules_areThoseOfASoundCluster_andHideNoFault(String fleet) throws Exception {
    TestSize.skipUnlessFullOr(fleet, "POSTGRES_DOWN SOUND", "NEVER_UP SOUND");
    List<State> states = Stream.of(fleet.split(" ")).map(State::valueOf).toList();
    for (int i = 0; i < states.size(); i++) {
      addMachines("site-" + i, states.get(i), 1);
    }
    Path file = init();

    for (int i = 0; i < states.size(); i++) {
      assertThat(checks(rules(file, "site-" + i))).isEqualTo(checks(alone("site-" + i)));
    }
    for (State state : State.values()) {
      addMachines("late-" + state, state, 1);
      assertThat(rules(file, "late-" + state).evaluate(source).rating())
          .as("%s with%n%s", state, Files.readString(file))
          .isEqualTo(state == State.SOUND ? Rating.HEALTHY : Rating.CRITICAL);
    }
    assertThat(checks(rules(file, "late-SOUND"))).isEqualTo(checks(alone("late-SOUND")));
  }

  @Test
  void faultThatChangesNoRule_leavesTheSizeOfTheLargestCluster() throws Exception {
    addMachines("small", State.SOUND, 1);
    addMachines("wide", State.REDIS_DOWN, 3);

    assertThat(Files.readString(init()).split("\nclusters:")[0]).contains("at-least: 3");
  }

  @Test
  void workloadWithAFault_isNoModelForTheTemplates() throws Exception {
    addKubernetes("a", "db", one -> one.isCrashing = true);
    addKubernetes("b", "cache", one -> one.isCrashing = true);
    addKubernetes("c", "db", one -> one.errorShare = 0.88);
    Path file = init();
    addKubernetes("late", "db", sound -> {});

    assertThat(rules(file, "late").evaluate(source).rating())
        .as(Files.readString(file))
        .isEqualTo(Rating.HEALTHY);
    for (String name : List.of("a", "b", "c", "late")) {
      assertThat(checks(rules(file, name))).isEqualTo(checks(alone(name)));
    }
  }

  private Path init() throws Exception {
    return Files.writeString(
        folder.resolve("cluster.yaml"),
        FleetDraft.of("company", source, Map.of()).orElseThrow().text());
  }

  private Cluster rules(Path file, String cluster) {
    return RuleFiles.load(file, Map.of("cluster", cluster)).discover(source);
  }

  /** Returns the rules that {@code init} writes for one cluster by itself. */
  private Cluster alone(String cluster) throws Exception {
    ClusterDraft first = ClusterDraft.of("alone", source, Map.of("cluster", cluster));
    Path file = folder.resolve("alone.yaml");
    Cluster loaded = RuleFiles.load(Files.writeString(file, first.text()));
    String text = first.fittedTo(loaded, source.fetch(loaded.plan())).text();
    return RuleFiles.load(Files.writeString(file, text)).discover(source);
  }

  private static List<String> checks(Cluster cluster) {
    return cluster.components().stream()
        .flatMap(one -> one.checks().stream().map(check -> one.id() + "/" + check.id()))
        .sorted()
        .toList();
  }

  private void addKubernetes(String cluster, String workload, Consumer<Workload> fault)
      throws Exception {
    Program withoutReplication =
        (out, target, self) -> {
          out.gauge(
              "pg_stat_activity_count",
              target + ",datname=app,state=idle",
              5 + 100 * self.errorShare);
          out.gauges(
              "pg_",
              target,
              "up=1, exporter_last_scrape_error=0, settings_max_connections=100,"
                  + " settings_superuser_reserved_connections=3");
        };
    Site site = new Site();
    site.deploy("shop", "cart", Program.HTTP);
    site.deploy("shop", "db", withoutReplication).stateful();
    site.deploy("shop", "ledger", Program.POSTGRES).stateful();
    site.deploy("shop", "cache", Program.REDIS_WITHOUT_SNAPSHOTS).stateful();
    site.run(20);
    site.workloads.stream().filter(one -> one.name.equals(workload)).forEach(fault);
    site.run(5);
    site.scrapes.sendTo(server.uri(), now.plus(Scrapes.INTERVAL), Map.of("cluster", cluster));
  }

  /** The mail servers, which no pack knows, are down whenever Redis is. */
  private void addMachines(String cluster, State state, int mailServers) throws Exception {
    Target postgres = new Target(cluster, "pg", "db:9187");
    if (state == State.NEVER_UP) {
      postgres.add("up", 0, 0);
    } else {
      boolean isScraped = state != State.EXPORTER_DOWN;
      boolean works = isScraped && state != State.POSTGRES_DOWN;
      postgres.add("up", 1, isScraped ? 1 : 0);
      postgres.add("pg_up", 1, isScraped ? (works ? 1 : 0) : RemoteWrite.STALE);
      postgres.addIf(works, "pg_exporter_last_scrape_error", 0);
      postgres.addIf(works, "pg_settings_max_connections", 100);
      postgres.addIf(works, "pg_settings_superuser_reserved_connections", 3);
      postgres.addIf(works, "pg_stat_activity_count", 5, "datname", "shop", "state", "idle");
    }
    Target redis = new Target(cluster, "redis", "cache:9121");
    boolean works = state != State.REDIS_DOWN;
    redis.add("up", 1, 1);
    redis.add("redis_up", 1, works ? 1 : 0);
    redis.addIf(works, "redis_instance_info", 1, "role", "master", "redis_mode", "standalone");
    redis.addIf(works, "redis_connected_slaves", 0);
    redis.addIf(works, "redis_memory_max_bytes", 1e8);
    redis.addIf(works, "redis_aof_last_write_status", 1);
    redis.addIf(works, "redis_loading_dump_file", 0);
    redis.add(
        "redis_memory_used_bytes",
        1e6,
        works ? (state == State.REDIS_FULL ? 1e8 : 1e6) : RemoteWrite.STALE);
    for (int i = 0; i < mailServers; i++) {
      new Target(cluster, "mail", "mail%d:80".formatted(i)).add("up", 1, works ? 1 : 0);
    }
  }

  /** Writes the series of one exporter. */
  private final class Target {
    private final Map<String, String> labels;

    Target(String cluster, String job, String instance) {
      labels = Map.of("cluster", cluster, "job", job, "instance", instance);
    }

    /** Adds a series that ends with the fault, unless the system works. */
    void addIf(boolean works, String metric, double value, String... pairs) throws Exception {
      add(metric, value, works ? value : RemoteWrite.STALE, pairs);
    }

    void add(String metric, double before, double after, String... pairs) throws Exception {
      Map<String, String> all = new HashMap<>(labels);
      for (int i = 0; i < pairs.length; i += 2) {
        all.put(pairs[i], pairs[i + 1]);
      }
      RemoteWrite samples = new RemoteWrite(now);
      samples.add(metric, all, HISTORY_SECONDS, 0, age -> age > FAULT_SECONDS ? before : after);
      samples.sendTo(server.uri());
    }
  }
}
