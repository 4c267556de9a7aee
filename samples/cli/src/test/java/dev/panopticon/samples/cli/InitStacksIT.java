package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.cli.input.RuleOptions;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code panopticon init} for small stacks of services, whose samples a real Prometheus stores. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InitStacksIT {
  private static final int HISTORY_SECONDS = 720;

  /** Samples reach this far into the future, so that they stay current while the tests run. */
  private static final int FUTURE_SECONDS = 900;

  /** The host of a target that has been down for the last six minutes. */
  private static final String DOWN = "down";

  /** The host of a target that has never answered. */
  private static final String NEVER = "never";

  // A line in brackets starts a target. A value with + is a counter, and grows by that each second.
  private static final String FRONT =
      """
      [front web1:80 web2:80 web3:80]
      http_requests_total{status="200"} +2
      """;
  private static final String CALLING_FRONT =
      FRONT + "http_client_requests_seconds_count{client_name=\"api1\",status=\"200\"} +1\n";
  private static final String ORDERS =
      """
      [orders api1:80]
      jvm_memory_used_bytes{area="heap"} 1
      jvm_memory_max_bytes{area="heap"} 9
      http_server_requests_seconds_count{uri="/orders",status="200"} +1
      """;
  private static final String HEAP =
      """
      jvm_memory_used_bytes{area="heap"} 1
      jvm_memory_max_bytes{area="heap"} 9
      """;
  private static final String TRAEFIK =
      """
      [edge lb1:8082]
      traefik_config_reloads_total{} 1
      traefik_service_server_up{service="site@file",url="http://web1:80"} 1
      [probes http://lb1/]
      probe_success{} 1
      probe_duration_seconds{} 0.1
      """;
  private static final String NGINX =
      """
      [edge lb1:9113]
      nginx_up{} 1
      nginx_connections_active{} 1
      [probes https://front.example.com/]
      probe_success{} 1
      probe_duration_seconds{} 0.1
      """;
  private static final String MYSQL =
      """
      [mysqld-exporter db1:9104]
      mysql_up{} 1
      mysql_global_variables_read_only{} 0
      mysql_global_status_threads_connected{} 1
      mysql_global_variables_max_connections{} 100
      """;
  private static final String MEMCACHED =
      """
      [sessions cache1:9150]
      memcached_up{} 1
      memcached_current_connections{} 1
      memcached_max_connections{} 100
      """;
  private static final String MACHINES = "[node web1:9100]\nnode_boot_time_seconds{} 1\n";
  private static final String DEAD_CACHE = "[sessions cache1:9150]\nmemcached_up{} 0\n";

  private ServerProcess prometheus;

  @BeforeAll
  void start(@TempDir Path data) throws IOException, InterruptedException {
    Path program = Programs.require("prometheus", "prometheus");
    Backfill.write(
        Stream.of(
                samples("known", 5, TRAEFIK + CALLING_FRONT + ORDERS + MYSQL),
                samples("tiers", 15, TRAEFIK + FRONT + ORDERS + MEMCACHED),
                samples("guessed", 60, NGINX + FRONT + ORDERS),
                samples("quiet", 30, FRONT.replace("+2", "7") + "[cache c1:80]\nmy_cache_up{} 1\n"),
                samples("peers", 60, FRONT.replace("front", "search") + ORDERS),
                samples("billing", 60, FRONT + "[billing bill1:80]\n"),
                samples("mixed", 60, FRONT + HEAP + MYSQL),
                samples("dead", 60, FRONT + ORDERS.replace("api1", DOWN)),
                samples("uneven", 1, FRONT.replace(" web2:80 web3:80", "")),
                samples("uneven", 60, ORDERS),
                samples("hosts", 60, FRONT + MACHINES),
                samples("apart", 60, MYSQL + MEMCACHED),
                samples("never", 60, FRONT.replace("200", "500") + "[billing never:80]\n"),
                samples("failing", 60, FRONT.replace("200", "500")),
                samples("spring", 60, ORDERS.replace("200", "500")),
                samples(
                    "statusless",
                    60,
                    FRONT.replace("http_requests", "visits").replace("status=", "shelf=")),
                samples("unused", 60, FRONT + DEAD_CACHE),
                samples("unproved", 60, FRONT.replace("+2", "7") + DEAD_CACHE))
            .flatMap(List::stream)
            .toList(),
        data);
    prometheus = ServerProcess.startPrometheus(program, "", data);
  }

  @AfterAll
  void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  private static List<String> samples(String cluster, int interval, String stack) {
    long start = Instant.now().getEpochSecond() - HISTORY_SECONDS;
    List<String> samples = new ArrayList<>();
    List<String> target = List.of();
    for (String line : stack.lines().toList()) {
      boolean isTarget = line.startsWith("[");
      if (isTarget) {
        target = List.of(line.substring(1, line.length() - 1).split(" ", -1));
      }
      String[] parts = (isTarget ? "up{} 1" : line).split(" ", -1);
      double value = Double.parseDouble(parts[1]);
      for (String instance : target.subList(1, target.size())) {
        String labels =
            "{cluster=\"%s\",job=\"%s\",instance=\"%s\","
                .formatted(cluster, target.get(0), instance);
        String series = parts[0].replace("{", labels).replace(",}", "}");
        for (int age = 0; age < HISTORY_SECONDS + FUTURE_SECONDS; age += interval) {
          if (!instance.startsWith(NEVER)
              && (!instance.startsWith(DOWN) || age < HISTORY_SECONDS / 2)) {
            double now = parts[1].startsWith("+") ? value * age : value;
            samples.add(series + " " + now + " " + (start + age));
          } else if (isTarget) {
            samples.add(series + " 0 " + (start + age));
          }
        }
      }
    }
    return samples;
  }

  private CommandRun init(Path folder, String stack) {
    RecordedSite.record("stack", prometheus.uri(), "cluster", stack);
    return CommandRun.inFolder(
        folder,
        Map.of("PROMETHEUS_URL", prometheus.uri().toString()),
        "init",
        "--cluster=shop",
        "--where=cluster=" + stack,
        "--deadline=1m");
  }

  private static List<String> edges(Path file) {
    Cluster cluster = RuleOptions.read(file);
    return cluster.components().stream()
        .flatMap(from ->
            from.dependencies().stream()
                .map(edge -> from.id() + " " + edge.impact().word() + " " + edge.on()))
        .toList();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          known   | '_names: [api1]'      | blackbox maybe traefik, traefik soft front, front maybe orders, \
          front maybe mysql, orders maybe mysql
          tiers   | 'short_window: 45s'   | blackbox maybe traefik, traefik soft front, \
          front maybe memcached, orders maybe memcached
          guessed | 'short_window: 3m'    | blackbox maybe nginx, blackbox maybe front, blackbox maybe orders, \
          nginx maybe front, nginx maybe orders
          peers   | 'http_job: search'    | ''
          quiet   | 'for: 1m'             | front maybe cache
          billing | '_job: billing'       | ''
          mixed   | 'jvm-service.yaml'    | front maybe mysql
          hosts   | 'http_instances: 1'   | front soft linux-host
          apart   | 'mysql_servers: 1'    | ''
          """)
  void init_healthyStack_writesItsDependenciesInACleanFile(
      String stack, String line, String edges, @TempDir Path folder) throws IOException {
    TestSize.skipUnlessFullOr(stack, "known", "peers", "hosts");
    CommandRun init = init(folder, stack);

    assertThat(init.out()).as(init.err()).contains("shop: HEALTHY");
    Path file = folder.resolve("cluster.yaml");
    assertThat(edges(file))
        .containsExactlyInAnyOrder(edges.isEmpty() ? new String[0] : edges.split(", ", -1));
    assertThat(Files.readString(file)).contains(line).doesNotContain("suppress", ": &", ": *");
    CommandRun check = CommandRun.inFolder(folder, Map.of(), "check", file.toString());
    assertThat(check.out() + check.err()).doesNotContain("PAN-");
    if (edges.contains("traefik")) { // these stacks have the most packs
      CommandRun live =
          CommandRun.inFolder(
              folder,
              Map.of(),
              "check",
              file.toString(),
              "--prometheus=" + prometheus.uri(),
              "--deadline=1m");
      assertThat(live.exitCode()).as(live.out() + live.err()).isLessThan(2);
    }
    assertThat(init(folder, stack).out()).startsWith("cluster.yaml is up to date");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "failing,    shop: CRITICAL",
    "failing,    'are web1, web2 and web3.\n  First: `journalctl -u front --since -10min` on a'",
    "spring,     shop: CRITICAL",
    "spring,     First: `journalctl -u orders ",
    "unused,     shop: WARNING",
    "dead,       shop: CRITICAL",
    "unproved,   shop: CRITICAL",
    "statusless, no request metrics found for: front",
    "quiet,      no request metrics found for: cache"
  })
  void init_ratesRequestsOrSaysThatItDoesNot(String stack, String expected, @TempDir Path folder) {
    TestSize.skipUnlessFullOr(stack, "failing", "unused", "statusless");
    CommandRun init = init(folder, stack);

    assertThat(init.out()).as(init.err()).contains(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "tiers,   15, 15s 15s",
    "quiet,   30, 30s",
    "guessed, 60, 45s 45s",
    "uneven,   5, 15s 45s"
  })
  void init_slowScrapes_holdFailedRequestsLonger(
      String stack, int interval, String holds, @TempDir Path folder) throws IOException {
    TestSize.skipUnlessFullOr(stack, "uneven");
    CommandRun init = init(folder, stack);

    Path file = folder.resolve("cluster.yaml");
    assertThat(Files.readString(file))
        .as(init.err())
        .contains("scrapes are up to " + interval + " s apart");
    assertThat(
            RuleOptions.read(file).components().stream()
                .flatMap(component -> component.checks().stream())
                .filter(check -> check.id().equals("requests"))
                .map(check -> check.holdTimes().worse().toSeconds() + "s"))
        .containsExactly(holds.split(" ", -1));
  }

  @Test
  void init_fileWithoutExtends_proposesComponentsThatLoad(@TempDir Path folder) throws IOException {
    String head = "panopticon: 1\ncluster: shop\nwhere: { cluster: unused }\ncomponents:\n";
    String old =
        head
            + """
              web: { jobs: front, voters: 3 }
            include:
              - file: classpath:memcached.yaml
                as: sessions
                with: { memcached_job: sessions, memcached_servers: 1 }
            """;
    Path file = Files.writeString(folder.resolve("cluster.yaml"), old);

    CommandRun init = init(folder, "unused");

    assertThat(init.exitCode()).as(init.err()).isEqualTo(1);
    assertThat(file).hasContent(old);
    assertThat(init.out()).contains("downgrade-unneeded: true");
    List<String> proposed = init.out().lines().filter(line -> line.startsWith("  ")).toList();
    Files.writeString(file, head + String.join("\n", proposed));
    assertThat(edges(file)).containsExactly("web maybe sessions");
    assertThat(init(folder, "unused").out()).startsWith("cluster.yaml is up to date");
  }

  @Test
  void init_jobThatWasNeverUp_isAFaultThatExplainsNothing_untilOneLineIgnoresIt(
      @TempDir Path folder) throws IOException {
    CommandRun init = init(folder, "never");
    Path file = folder.resolve("cluster.yaml");

    assertThat(init.out()).containsPattern("never up; .*`enabled: false`.*: billing");
    try (PrometheusSource source =
        PrometheusSource.at(prometheus.uri()).withDeadline(Duration.ofMinutes(1))) {
      assertThat(RuleFiles.load(file).evaluate(source).rootCauses())
          .extracting(RootCause::id)
          .containsExactlyInAnyOrder("front", "billing");
      Files.writeString(file, Files.readString(file).replace("# enabled: false", "enabled: false"));
      ClusterStatus status = RuleFiles.load(file).evaluate(source);
      assertThat(status.rootCauses()).extracting(RootCause::id).containsExactly("front");
      assertThat(status.unmeasured().toString()).doesNotContain("billing");
    }
    assertThat(init(folder, "never").out()).contains("is up to date");
  }
}
