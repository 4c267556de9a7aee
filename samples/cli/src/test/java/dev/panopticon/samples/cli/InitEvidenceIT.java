package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.draft.survey.Survey;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code init} takes a pack only if the series show its system. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InitEvidenceIT {
  private static final Path RESOURCES = Path.of("src/test/resources");
  private static final Catalogue PACKS = Catalogue.read();
  private static final Set<String> TYPICAL_METRICS =
      PACKS.ofSystems().stream()
          .flatMap(one -> QueryFacts.of(one).metrics().stream())
          .collect(Collectors.toSet());

  @TempDir private Path folder;
  private ServerProcess prometheus;

  @BeforeAll
  void start(@TempDir Path data) throws IOException, InterruptedException {
    String config = "storage: { tsdb: { out_of_order_time_window: 1d } }";
    int port = ServerProcess.freePort();
    List<String> command =
        List.of(
            Generation.CURRENT.prometheus().toString(),
            "--config.file=" + Files.writeString(data.resolve("prometheus.yml"), config),
            "--storage.tsdb.path=" + data.resolve("data"),
            "--web.listen-address=127.0.0.1:" + port,
            "--web.enable-remote-write-receiver");
    prometheus = ServerProcess.start(command, port, "/-/ready", data.resolve("log"));
  }

  @AfterAll
  void stop() throws IOException {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  /** Where no typical metric is collected, every pack tries its weaker signs on every program. */
  @Test
  void survey_realScrapes_findThePacksOfTheirSystemsAndNoOthers()
      throws IOException, InterruptedException, RefusalException {
    Map<String, List<String>> found = packsByProgram("all", Set.of());
    Map<String, List<String>> guessed = packsByProgram("cut", TYPICAL_METRICS);

    assertThat(found.entrySet())
        .map(one -> one.getKey() + ": " + one.getValue())
        .containsExactly(
            "alertmanager: [alertmanager]",
            "apache: [apache]",
            "apiserver: [kubernetes]",
            "blackbox: [blackbox]",
            "caddy: []",
            "cadvisor: [containers]",
            "consul-exporter: [consul]",
            "coredns: [coredns]",
            "django: []",
            "docker-alone: []",
            "docker-manager: [swarm-mode]",
            "docker-worker: [swarm-mode]",
            "etcd: [etcd]",
            "express: []",
            "gitea: []",
            "haproxy: [haproxy]",
            "jupyterhub: []",
            "kube-proxy: [kube-proxy]",
            "kube-state-metrics: [kubernetes, kubernetes-workloads]",
            "kubelet: [kubernetes, kubernetes-workloads]",
            "mariadb-alone: [mysql]",
            "mariadb-replica: [mysql]",
            "minio: [minio]",
            "nginx: [nginx]",
            "node-exporter: [linux-host]",
            "pgbouncer: [pgbouncer]",
            "postgres: [postgres-exporter]",
            "prometheus: [prometheus]",
            "rabbitmq: [rabbitmq]",
            "redis: [redis]",
            "registry: []",
            "spring-boot: []",
            "traefik: [traefik]",
            "weave: [weave-net]");
    assertThat(guessed)
        .allSatisfy((program, packs) -> assertThat(packs).isSubsetOf(found.get(program)));
  }

  private Map<String, List<String>> packsByProgram(String scene, Set<String> dropped)
      throws IOException, InterruptedException, RefusalException {
    sendRealScrapes(scene, dropped);
    Map<String, List<String>> packs = new TreeMap<>();
    try (PrometheusSource source =
        PrometheusSource.at(prometheus.uri()).withDeadline(Duration.ofMinutes(1))) {
      Scrapes seen = new Survey(new ServerQueries(source, Map.of("scene", scene)), PACKS).scrapes();
      for (Target target : seen.targets()) {
        packs.put(
            target.job().label(),
            PACKS.packs().stream()
                .filter(Pack::isSystem)
                .filter(pack ->
                    seen.isOf(pack, target) || seen.systems(target).contains(pack.hints().single()))
                .map(Pack::name)
                .sorted()
                .toList());
      }
    }
    return packs;
  }

  /**
   * Sends one scrape of each real program of the game days, as a job of its own. In the file, a
   * line {@code = NAME} starts a program. Of each metric, it has the series with the largest value.
   */
  private void sendRealScrapes(String scene, Set<String> dropped)
      throws IOException, InterruptedException {
    RemoteWrite request = new RemoteWrite(Instant.now());
    try (InputStream in =
        new GZIPInputStream(Files.newInputStream(RESOURCES.resolve("real-scrapes.txt.gz")))) {
      for (String part : new String(in.readAllBytes(), UTF_8).substring(2).split("\n= ", -1)) {
        String[] nameAndSeries = part.split("\n", 2);
        for (Sample sample : SampleText.parse("up 1\n" + nameAndSeries[1])) {
          Map<String, String> labels = new HashMap<>(sample.labels().asMap());
          labels.putAll(Map.of("scene", scene, "job", nameAndSeries[0], "instance", "box:80"));
          if (!dropped.contains(sample.labels().metric())) {
            request.add(sample.labels().metric(), labels, 0, 0, age -> sample.value());
          }
        }
      }
    }
    request.sendTo(prometheus.uri());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sound           | HEALTHY  | service_job: docker; swarm_job: engines; swarm_nodes: 2; left out: pool_member_up of pool, pve_up of pve | connection_metric
          broken          | CRITICAL | swarm-mode.yaml; metric: bird_up; metric: oracledb_up; metric: ldap_up | left out
          no-further-unit | WARNING  | hosts: 2; openipmi.service; nginx.service | newly failed
          further-unit    | WARNING  | newly failed unit (on dns, name nginx.service); systemd-units rates this | have failed systemd
          """)
  void init_writtenSite_ratesWhatItsSeriesShow(
      String scene, String rating, String present, String absent)
      throws IOException, InterruptedException {
    List<String> lines =
        Files.readAllLines(RESOURCES.resolve("written-evidence.txt")).stream()
            .dropWhile(line -> !line.equals("= " + scene))
            .takeWhile(line -> !line.isEmpty())
            .toList();
    WrittenClusters.send(prometheus.uri(), "scene", lines);

    CommandRun init =
        CommandRun.inFolder(
            folder,
            Map.of("PROMETHEUS_URL", prometheus.uri().toString()),
            "init",
            "--cluster=site",
            "--where=scene=" + scene,
            "--deadline=1m");

    assertThat(init.err()).isEmpty();
    assertThat(init.out() + Files.readString(folder.resolve("cluster.yaml")))
        .contains("site: " + rating)
        .contains(present.split("; ", -1))
        .doesNotContain(absent);
  }
}
