package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.Verdicts;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.net.URI;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The faults of the lab, rated by exported rules in real rulers. Several labs share one server, and
 * each goes from one fault to the next.
 */
class ExportedLabIT {
  private static final Duration PATIENCE = Duration.ofMinutes(3);
  private static final int LABS = 4;

  @TempDir Path temp;
  private final List<RunningLab> labs = new ArrayList<>();

  @BeforeEach
  void start() throws IOException {
    try (DirectoryStream<Path> packs = Files.newDirectoryStream(Lab.RULES.getParent(), "*.yaml")) {
      for (Path pack : packs) {
        Files.writeString(
            temp.resolve(pack.getFileName()),
            Files.readString(pack).replaceAll("for: [12]m\\b", "for: 2s"));
      }
    }
    for (int i = 0; i < LABS; i++) {
      labs.add(RunningLab.of(Lab.folder(), Files.createDirectory(temp.resolve(name(i)))));
    }
  }

  @AfterEach
  void stop() {
    labs.forEach(RunningLab::close);
  }

  @Test
  void prometheus_eachFault_hasTheVerdictOfTheLibrary() throws IOException {
    export(ExportOptions.Engine.PROMETHEUS);
    String config = scrapeConfig() + "rule_files: ['*.rules.yml', '*.alerts.yml']\n";
    try (ServerProcess server =
        ServerProcess.startPrometheus(Programs.require("prometheus"), config, temp)) {
      showAllFaults(PrometheusSource.at(server.uri()));
    }
  }

  @Test
  void vmalert_eachFault_hasTheVerdictOfTheLibraryUntilItStops() throws IOException {
    export(ExportOptions.Engine.VICTORIA);
    Path config = Files.writeString(temp.resolve("scrape.yml"), scrapeConfig());
    try (ServerProcess server =
        Servers.startVictoriaMetrics(temp, "-promscrape.config=" + config)) {
      PrometheusSource store = PrometheusSource.at(server.uri());
      try (ServerProcess ruler = startVmalert(server.uri())) {
        showAllFaults(store);
        Exported.eventually(
            PATIENCE,
            () ->
                assertThat(Exported.get(ruler, "/api/v1/alerts"))
                    .contains("glusterfs is critical", "writable is critical"));
      }
      Verdicts verdicts = Verdicts.of(store).withMaxAge(Duration.ofSeconds(3));
      Map<String, Cluster> first = Map.of(name(0), Lab.cluster());
      Exported.eventually(
          PATIENCE,
          () ->
              assertThat(verdicts.read(first).get(name(0)).explain())
                  .startsWith("unknown")
                  .contains("older than 3 s; check the ruler"));
    }
  }

  private void showAllFaults(PrometheusSource store) throws IOException {
    List<Path> all = Lab.folders();
    List<Path> faults = TestSize.isQuick() ? all.subList(all.size() - LABS, all.size()) : all;
    for (int from = 0; from < faults.size(); from += LABS) {
      List<Path> shown = faults.subList(from, Math.min(faults.size(), from + LABS));
      for (int i = 0; i < shown.size(); i++) {
        labs.get(i).show(List.of(shown.get(i).getFileName().toString()));
      }
      for (int i = 0; i < shown.size(); i++) {
        awaitVerdict(store, name(i), shown.get(i));
      }
    }
  }

  private void awaitVerdict(PrometheusSource store, String name, Path fault) throws IOException {
    String rules = Files.readString(Lab.RULES) + "where: { cluster: " + name + " }\n";
    Cluster cluster = RuleFiles.load(Files.writeString(temp.resolve(name + ".yaml"), rules));
    // Verdicts are only trusted with the rules that were exported, and those have no 'where'.
    Cluster exported = RuleFiles.load(temp.resolve(Lab.RULES.getFileName()));
    List<String> ofFault = checks(Lab.status(fault), check -> check.rating().ordinal());
    Exported.eventually(
        PATIENCE,
        () -> {
          ClusterStatus read = Verdicts.of(store).read(Map.of(name, exported)).get(name);
          assertThat(checks(read, check -> check.rating().ordinal()))
              .as("%s: %s", fault, read.explain())
              .isEqualTo(ofFault);
          assertThat(panel(store, "Checks", name, "component", "check"))
              .containsExactlyInAnyOrderElementsOf(ofFault);
          assertDashboardShows(store, name, read);

          ClusterStatus library = cluster.evaluate(store.fetch(cluster.queries()));
          assertThat(read.rating()).isEqualTo(library.rating());
          assertThat(checks(read, CheckStatus::votes))
              .isEqualTo(checks(library, CheckStatus::votes));
          assertThat(checks(read, CheckStatus::summary))
              .isEqualTo(checks(library, CheckStatus::summary));
          assertThat(causes(read)).isEqualTo(causes(library));
        });
  }

  /** The dashboard shows what the rules combine, and not the library. */
  private void assertDashboardShows(PrometheusSource store, String name, ClusterStatus status)
      throws IOException {
    assertThat(panel(store, "Clusters", name, "cluster"))
        .containsExactly(name + " " + status.rating().ordinal());
    // Exported rules cannot match machines, so a fault that only the hosts explain is a root cause.
    List<String> causes = new ArrayList<>(causes(status));
    List<String> shown = panel(store, "Root causes", name, "component");
    assertThat(shown).containsAll(causes);
    status.components().stream()
        .filter(one -> one.role() == Role.MASKED && one.explainedBy().contains("host"))
        .forEach(one -> causes.add(one.component().id() + " " + one.rating().ordinal()));
    assertThat(shown).isSubsetOf(causes);
    assertThat(panel(store, "Components", name, "component"))
        .containsExactlyInAnyOrderElementsOf(
            status.components().stream()
                .map(one -> one.component().id() + " " + one.rating().ordinal())
                .toList());
    int healthy =
        status.components().stream()
            .flatMap(component -> component.checks().stream())
            .mapToInt(check -> check.votes().orElseThrow().healthy())
            .sum();
    assertThat(panel(store, "Votes", name, "vote")).contains("0 " + healthy);
  }

  private List<String> panel(PrometheusSource store, String title, String name, String... labels)
      throws IOException {
    return Exported.ask(store, Exported.panelQuery(temp, title, name), labels);
  }

  private static List<String> causes(ClusterStatus status) {
    return status.rootCauses().stream()
        .map(one -> one.id() + " " + one.rating().ordinal())
        .toList();
  }

  private static List<String> checks(ClusterStatus status, Function<CheckStatus, Object> part) {
    List<String> lines = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        lines.add(component.component().id() + " " + check.check().id() + " " + part.apply(check));
      }
    }
    return lines;
  }

  private static String name(int lab) {
    return "lab-" + lab;
  }

  private void export(ExportOptions.Engine engine) throws IOException {
    for (int i = 0; i < LABS; i++) {
      Exported.write(
          List.of(temp.resolve(Lab.RULES.getFileName())),
          ExportOptions.defaults()
              .withEngine(engine)
              .withInterval(Duration.ofSeconds(2))
              .withCluster(name(i))
              .withMatch("cluster=\"" + name(i) + "\""),
          temp);
    }
  }

  private String scrapeConfig() throws IOException {
    StringBuilder config =
        new StringBuilder(
            """
            global: { scrape_interval: 2s, scrape_timeout: 2s }
            scrape_configs:
              - job_name: labs
                static_configs:
            """);
    for (int i = 0; i < LABS; i++) {
      ExporterServer lab = labs.get(i).exporters();
      for (ExporterServer.Exporter exporter : lab.exporters()) {
        config.append(
            """
                  - targets: ['127.0.0.1:%d']
                    labels: { cluster: %s, job: %s, instance: '%s', __metrics_path__: '/%3$s/%4$s.prom' }
            """
                .formatted(lab.port(), name(i), exporter.job(), exporter.instance()));
      }
    }
    return config.toString();
  }

  private ServerProcess startVmalert(URI store) throws IOException {
    int port = ServerProcess.freePort();
    return ServerProcess.start(
        List.of(
            Programs.require("vmalert", "victoria-metrics").toString(),
            "-httpListenAddr=127.0.0.1:" + port,
            "-rule=" + temp + "/lab-*.yml",
            // Without nocache, each rule sees the results of the one before 30 seconds later.
            "-datasource.url=" + store + "?nocache=1",
            "-remoteWrite.url=" + store,
            "-remoteWrite.flushInterval=200ms",
            // vmalert needs some address for alerts; they are read from its own API.
            "-notifier.url=" + store),
        port,
        "/health",
        temp.resolve("vmalert.log"));
  }
}
