package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Backfill;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules of {@code init} for programs that no pack knows, on a real Prometheus. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Sampled
class AnyServiceIT {
  private static final Path SCENES = Path.of("src/test/resources/any-service.txt");
  private static final int INTERVAL_SECONDS = 20;
  private static final int HISTORY_SECONDS = 1800;
  private static final int LONG_HISTORY_SECONDS = 26 * 3600;

  private final long end = Instant.now().getEpochSecond() - 60;
  private ServerProcess prometheus;

  private record Scene(String name, String verdict, int changeSeconds, List<String> lines) {
    static Scene parse(String text) {
      List<String> lines =
          text.lines()
              .filter(line -> !line.isBlank())
              .flatMap(Scene::repeated)
              .flatMap(line -> Stream.of(line.split("; ", line.startsWith("[") ? -1 : 1)))
              .toList();
      String[] head = lines.get(0).split(" \\| ", -1);
      int minutes = head.length > 2 ? Integer.parseInt(head[2]) : 4;
      return new Scene(head[0], head[1], 60 * minutes, lines.subList(1, lines.size()));
    }

    private static Stream<String> repeated(String line) {
      return IntStream.range(0, 20).mapToObj(i -> line.replace("<N>", "" + i)).distinct();
    }

    /** Returns the values before and after the change, by series. */
    Map<String, List<String>> series() {
      Map<String, List<String>> series = new LinkedHashMap<>();
      List<String> job = List.of();
      for (String line : lines.stream().filter(one -> !one.matches("[?!].*")).toList()) {
        if (line.startsWith("[")) {
          job = List.of(line.substring(1, line.length() - 1).split(" ", -1));
        }
        String[] parts = (line.startsWith("[") ? "up{} 1" : line).split(" ", -1);
        for (String instance : job.subList(1, job.size())) {
          String labels =
              "{cluster=\"%s\",job=\"%s\",instance=\"%s\",".formatted(name, job.get(0), instance);
          if (instance.matches("[a-z]+\\.team:.+")) {
            labels += instance.replaceFirst("(.+)\\.team:.+", "team=\"$1\",");
          }
          if (instance.matches("\\w+/.+")) {
            labels += instance.replaceFirst("(.+)/(.+)", "namespace=\"$1\",pod=\"$2\",");
          }
          series.put(
              parts[0].replace("{", labels).replace(",}", "}"),
              List.of(parts[1], parts[parts.length - 1]));
        }
      }
      return series;
    }

    @Override
    public String toString() {
      return name;
    }
  }

  static Stream<Scene> scenes() throws IOException {
    return Stream.of(Files.readString(SCENES).split("(?m)^=== ", -1))
        .skip(1)
        .map(Scene::parse)
        .filter(scene -> scene.name().matches(System.getProperty("scenes", ".*")));
  }

  /** A quick run plays an eighth of the scenes. InitFilesTest pins the files of all of them. */
  static Stream<Scene> playedScenes() throws IOException {
    boolean areChosen = System.getProperty("scenes") != null;
    return scenes()
        .filter(scene ->
            areChosen || scene.name().equals("sidecars") || TestSize.includes(scene.name(), 8));
  }

  @BeforeAll
  void start(@TempDir Path data) throws IOException, InterruptedException {
    Path program = Programs.require("prometheus", "prometheus");
    List<String> samples = new ArrayList<>();
    scenes()
        .forEach(scene ->
            scene
                .series()
                .forEach((series, values) ->
                    samples.addAll(samples(series, values, end - scene.changeSeconds()))));
    Backfill.write(samples, data);
    prometheus = ServerProcess.startPrometheus(program, "", data);
  }

  @AfterAll
  void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  private List<String> samples(String series, List<String> values, long change) {
    List<String> samples = new ArrayList<>();
    double value = 0;
    int history = series.contains("after-a-day") ? LONG_HISTORY_SECONDS : HISTORY_SECONDS;
    for (long time = end - history; time <= end; time += INTERVAL_SECONDS) {
      String rule = values.get(time <= change ? 0 : 1);
      if (!rule.equals("-")) {
        value =
            switch (rule.charAt(0)) {
              case '+' -> value + Double.parseDouble(rule) * INTERVAL_SECONDS;
              case '@' -> time - time % Long.parseLong(rule.substring(1));
              case '~' -> (end - time) % 60 == INTERVAL_SECONDS ? 0 : 1;
              default -> Double.parseDouble(rule);
            };
        samples.add(series + " " + value + " " + time);
      }
    }
    return samples;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("playedScenes")
  void init_beforeAChange_givesTheRightVerdictAfterIt(Scene scene, @TempDir Path folder)
      throws IOException, DraftException {
    Instant calm = Instant.ofEpochSecond(end - scene.changeSeconds());
    try (PrometheusSource source = source()) {
      SampleSource before = queries -> fetch(source, queries, calm);
      RecordedSite.record("service-" + scene, before, Map.of("cluster", scene.name()));
      ClusterDraft draft = ClusterDraft.of("test", before, Map.of("cluster", scene.name()));
      Path file = Files.writeString(folder.resolve("cluster.yaml"), draft.text());
      Cluster first = RuleFiles.load(file);
      ClusterDraft fitted = draft.fittedTo(first, before.fetch(first.queries()));
      String text = fitted.text();
      Cluster cluster = RuleFiles.load(Files.writeString(file, text)).discover(before);

      assertThat(scene.lines())
          .filteredOn(line -> line.startsWith("?"))
          .allSatisfy(line -> assertThat(text + fitted.summary()).contains(line.substring(2)));
      assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH)).isEmpty();
      assertThat(fitted.comparedWith(file)).as("the edits to a new file").isEmpty();
      String sentences = "";
      List<String> verdicts = new ArrayList<>();
      TrackerState state = TrackerState.empty();
      for (int i = 0; i <= 4; i++) {
        Instant at = calm.plusSeconds((long) i * scene.changeSeconds() / 4);
        cluster = cluster.discover(queries -> fetch(source, queries, at));
        Round round = state.step(cluster, fetch(source, cluster.queries(), at)).orElseThrow();
        state = round.state();
        StatusSummary summary = StatusSummary.of(round.status());
        sentences =
            round.status().unmeasured()
                + summary.users()
                + round.status().rootCauses().stream().map(summary::firstStep).toList()
                + " service "
                + round.status().service()
                + " causes "
                + round.status().causes().stream().map(Cause::id).toList();
        verdicts.add(verdict(round.status()));
      }
      assertThat(verdicts).as(text).startsWith("healthy").endsWith(scene.verdict());
      for (String line : scene.lines().stream().filter(one -> one.startsWith("!")).toList()) {
        assertThat(sentences).contains(line.substring(2));
      }
    }
  }

  @Test
  void init_ofOneNamespace_ratesOnlyItsWorkloads(@TempDir Path folder)
      throws IOException, DraftException {
    try (PrometheusSource source = source()) {
      SampleSource before = earlier(source, 900);
      SampleSource after = earlier(source, 0);
      List<String> verdicts = new ArrayList<>();
      for (String namespace : List.of("shop", "bank")) {
        ClusterDraft draft =
            ClusterDraft.of(
                "test", before, Map.of("cluster", "unscraped-deployment", "namespace", namespace));
        Path file = Files.writeString(folder.resolve("cluster.yaml"), draft.text());
        Cluster first = RuleFiles.load(file);
        Files.writeString(file, draft.fittedTo(first, before.fetch(first.queries())).text());
        verdicts.add(verdict(RuleFiles.load(file).evaluate(after)));
      }

      assertThat(verdicts).containsExactly("critical mailer", "healthy");
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          second-namespace   | where: { namespace: bank }
                later-workload     | where: { pod: "cart-api-*", namespace: shop }
          well-known-renamed | service_requests: till_responses_total
          one-job-of-jvms    | cart has new instances; write `where: { instance: [
          """)
  void comparedWith_changedSite_namesTheEdit(String scene, String edit, @TempDir Path folder)
      throws IOException, DraftException {
    Map<String, String> where = Map.of("cluster", scene);
    try (PrometheusSource source = source()) {
      SampleSource before = earlier(source, 900);
      SampleSource after = earlier(source, 0);
      Path file =
          Files.writeString(
              folder.resolve("cluster.yaml"), ClusterDraft.of("test", before, where).text());

      assertThat(ClusterDraft.of("test", after, where).comparedWith(file))
          .anyMatch(line -> line.contains(edit));
    }
  }

  @Test
  void update_renamedWorkload_namesTheEditAndAddsNoDuplicate(@TempDir Path folder)
      throws IOException, DraftException {
    try (PrometheusSource source = source()) {
      SampleSource after = earlier(source, 0);
      ClusterDraft draft = ClusterDraft.of("test", after, Map.of("cluster", "one-pod-monitor"));
      String old = draft.text().replace("cart-*", "basket-*");
      Path file = Files.writeString(folder.resolve("cluster.yaml"), old);

      assertThat(draft.addedTo(file)).isEqualTo(old);
      assertThat(draft.comparedWith(file))
          .singleElement()
          .asString()
          .endsWith("write `where: { pod: \"cart-*\", namespace: shop }`");
    }
  }

  @Test
  void comparedWith_serviceWithoutItsNamespace_saysHowToSplitIt(@TempDir Path folder)
      throws IOException, DraftException {
    try (PrometheusSource source = source()) {
      Map<String, String> where = Map.of("cluster", "second-namespace");
      String text = ClusterDraft.of("test", earlier(source, 900), where).text();
      Path file =
          Files.writeString(
              folder.resolve("cluster.yaml"), text.replace("where: { namespace: shop }", ""));

      assertThat(ClusterDraft.of("test", earlier(source, 0), where).comparedWith(file))
          .anyMatch(line -> line.contains("write `where: { namespace: shop }` to keep cart-shop"));
    }
  }

  @Test
  void comparedWith_componentForSeveralWorkloads_getsNoBackendOfOne(@TempDir Path folder)
      throws IOException, DraftException {
    Path file =
        Files.writeString(
            folder.resolve("cluster.yaml"),
            """
            panopticon: 1
            cluster: test
            components:
              apps: { extends: classpath:http-service.yaml, with: { http_job: ops/apps, http_instances: 1 }, stack: shop }
            """);
    try (PrometheusSource source = source()) {
      ClusterDraft draft =
          ClusterDraft.of("test", earlier(source, 0), Map.of("cluster", "backend-in-a-monitor"));

      assertThat(String.join("\n", draft.comparedWith(file)))
          .contains("apps rates several")
          .doesNotContain("add `behind");
    }
  }

  @Test
  void init_ofOneNamespace_keepsTheNodes() throws DraftException {
    try (PrometheusSource source = source()) {
      RecordedSite.record("one-namespace", source, Map.of("cluster", "nodes", "namespace", "shop"));
      ClusterDraft draft =
          ClusterDraft.of("test", source, Map.of("cluster", "nodes", "namespace", "shop"));

      assertThat(draft.text())
          .contains("linux-host.yaml", "where: { namespace: monitoring }", "service_job: cart")
          .doesNotContain("ledger");
    }
  }

  @ParameterizedTest
  @CsvSource({"2, false, 'stack: main'", "4, true, 'stack: mine'", "1, true, '# no stack'"})
  void update_ofAnEditedFile_addsWhatIsNewAndNamesTheRest(
      int step, boolean isCrlf, String stack, @TempDir Path folder)
      throws IOException, DraftException {
    TestSize.skipUnlessFullOr(stack, "stack: mine");
    String text;
    try (PrometheusSource source = source()) {
      SampleSource before = earlier(source, 900);
      text = ClusterDraft.of("test", before, Map.of("cluster", "weeks-later")).text();
    }
    String tail = "# mine\noverride:\n  web/latency: { healthy: 3 }";
    List<String> edited =
        (text.replace("ignored-jobs: []", "ignored-jobs: [toy]")
                    .replace("stack: main", stack)
                    .replace("components:\n", "components:\n  old: { jobs: old, voters: 1 }\n")
                + tail)
            .lines()
            .map(line ->
                " ".repeat((line.length() - line.stripLeading().length()) / 2 * step)
                    + line.stripLeading())
            .toList();
    String lineBreak = isCrlf ? "\r\n" : "\n";
    Path file = Files.writeString(folder.resolve("cluster.yaml"), String.join(lineBreak, edited));
    Files.writeString(folder.resolve("client.yaml"), "servers: ['%s']".formatted(prometheus.uri()));
    String[] update = {"init", "--update", "--where", "cluster=weeks-later", "--deadline", "1m"};

    CommandRun first = CommandRun.inFolder(folder, Map.of(), update);
    String updated = Files.readString(file);
    CommandRun second = CommandRun.inFolder(folder, Map.of(), update);

    long counter = 1 + edited.stream().takeWhile(line -> !line.contains("basket_")).count();
    assertThat(first.out())
        .as(first.err())
        .startsWith("added to cluster.yaml: gifts, mailer\n")
        .contains(
            "cluster.yaml:%d: the counter of cart is gone".formatted(counter),
            "service_requests: cart_responses_total",
            "if old is retired, delete it");
    assertThat(List.of(updated.split(lineBreak, -1)))
        .containsSubsequence(edited)
        .contains(" ".repeat(step) + "gifts:");
    assertThat(RuleFiles.load(file).component("gifts").orElseThrow().dependencies())
        .anyMatch(edge -> edge.on().equals("redis"));
    assertThat(second.exitCode()).isEqualTo(1);
    assertThat(Files.readString(file)).isEqualTo(updated);
    assertThat(folder.toFile().list()).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"two-namespaces, cart-demo, demo"})
  void update_onKubernetes_addsOnlyTheNewWorkload(
      String scene, String id, String stack, @TempDir Path folder)
      throws IOException, DraftException {
    Map<String, String> where = Map.of("cluster", scene);
    try (PrometheusSource source = source()) {
      SampleSource before = earlier(source, 900);
      SampleSource after = earlier(source, 0);
      Path file =
          Files.writeString(
              folder.resolve("cluster.yaml"), ClusterDraft.of("test", before, where).text());

      String added =
          ClusterDraft.of("test", after, where)
              .addedTo(file)
              .substring(Files.readString(file).length());

      assertThat(added)
          .startsWith("\n  " + id + ":")
          .containsOnlyOnce("extends")
          .contains("stack: " + stack);
    }
  }

  @Test
  void init_serverRefusesTheSearch_saysSo() throws DraftException {
    try (PrometheusSource source = source()) {
      SampleSource refusing =
          queries -> {
            Snapshot real = fetch(source, queries, Instant.ofEpochSecond(end));
            Map<Query, Answer> answers = new HashMap<>(real.answers());
            answers.replaceAll((query, answer) ->
                query.text().contains("__name__=~") ? Answer.rejected("no") : answer);
            return new Snapshot(real.at(), answers);
          };

      ClusterDraft draft = ClusterDraft.of("test", refusing, Map.of("cluster", "outcome"));

      assertThat(draft.text()).contains("jobs: mailer").doesNotContain("service.yaml");
      assertThat(draft.summary()).anyMatch(line -> line.startsWith("left out: request counters"));
    }
  }

  private SampleSource earlier(PrometheusSource source, int seconds) {
    return queries -> fetch(source, queries, Instant.ofEpochSecond(end - seconds));
  }

  private PrometheusSource source() {
    return PrometheusSource.at(prometheus.uri())
        .withDeadline(Duration.ofMinutes(1))
        .withHistoryDeadline(Duration.ofMinutes(1));
  }

  private static Snapshot fetch(PrometheusSource source, Collection<Query> queries, Instant at) {
    return source
        .history(new LinkedHashSet<>(queries), at, at, Duration.ofMinutes(1))
        .findFirst()
        .orElseThrow();
  }

  private static String verdict(ClusterStatus status) {
    return Stream.concat(
            Stream.of(status.rating().word()), status.rootCauses().stream().map(RootCause::id))
        .collect(Collectors.joining(" "));
  }
}
