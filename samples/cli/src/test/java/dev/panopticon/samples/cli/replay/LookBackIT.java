package dev.panopticon.samples.cli.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Round;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.internal.alerting.NotificationCount;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.samples.cli.CommandRun;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.past.BothWays;
import dev.panopticon.samples.cli.past.PastWatch;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Recordings;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.yaml.snakeyaml.Yaml;

/** Looks back at the recorded days, with the rules that {@code init} writes at their start. */
class LookBackIT {
  private static final List<Integer> LINES_OF_TESTS = new ArrayList<>();

  @TempDir private Path folder;

  /** A page, and the {@code component/check} that caused it. */
  private record Page(Instant at, String check) {}

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          campus/cluster,  2026-12-31T14:03:00Z, 68
          cluster/blog,    2026-12-30T23:08:30Z, 52
          cluster/cluster, 2026-12-31T00:01:00Z, 17
          cluster/office,  2026-12-30T23:08:30Z, 52
          cluster/shop,    2026-12-30T23:08:30Z, 52
          docker/compose,  2027-01-01T09:16:09Z, 66
          docker/solo,     2027-01-01T09:16:33Z, 57
          docker/swarm,    2027-01-01T09:21:15Z, 61
          docker/thesis,   2027-01-01T09:37:28Z, 40
          forge/lane1,     2026-12-29T08:32:15Z, 32
          forge/lane2,     2026-12-29T08:32:18Z, 32
          forge/lane3,     2026-12-29T08:32:21Z, 32
          forge/lane4,     2026-12-29T08:32:24Z, 32
          forge/lane5,     2026-12-29T08:32:27Z, 32
          forge/lane6,     2026-12-29T09:19:38Z, 6
          hotel/lane1,     2026-12-28T17:49:46Z, 32
          hotel/lane2,     2026-12-28T17:49:48Z, 32
          hotel/lane3,     2026-12-28T17:49:59Z, 32
          hotel/lane4,     2026-12-28T17:49:56Z, 32
          hotel/lane5,     2026-12-28T17:49:57Z, 32
          long/billing,    2026-12-30T22:52:00Z, 78
          long/search,     2026-12-30T22:52:00Z, 78
          long/shop,       2026-12-30T22:52:00Z, 78
          press/cluster,   2027-01-01T10:02:50Z, 44
          """)
  void quickReplay_findsThePagesOfEveryStep(String recording, Instant calm, int minutes)
      throws Exception {
    TestSize.skipUnlessFullOr(recording, "hotel/lane1");
    try (ServerProcess server = serve(recording);
        PrometheusSource source = patient(server)) {
      BothWays.assertSamePages(
          init(source, calm), source, calm, calm.plusSeconds(60L * minutes), PastWatch.INTERVAL);
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      textBlock =
          """
          hotel/lane1,   2026-12-28T17:49:46Z, 32
          hotel/lane2,   2026-12-28T17:49:48Z, 32
          hotel/lane3,   2026-12-28T17:49:59Z, 32
          hotel/lane4,   2026-12-28T17:49:56Z, 32
          hotel/lane5,   2026-12-28T17:49:57Z, 32
          press/cluster, 2027-01-01T10:02:50Z, 44
          """)
  void savedTestOfEachPage_passesWithoutAServer_andFailsWithoutItsCheck(
      String recording, Instant calm, int minutes) throws Exception {
    TestSize.skipUnlessFullOr(recording, "hotel/lane4");
    Map<Page, Path> tests = new LinkedHashMap<>();
    try (ServerProcess server = serve(recording);
        PrometheusSource source = patient(server)) {
      Cluster rules = init(source, calm);
      Shell shell = BothWays.silentShell();
      PastWatch watch = new PastWatch(shell, source, any -> {});
      PastWatch.Period day =
          new PastWatch.Period(calm, calm.plusSeconds(60L * minutes), PastWatch.INTERVAL, false);
      List<Page> pages = new ArrayList<>();
      watch.replay(rules, day, collectInto(pages));
      ReplayedCluster past = ReplayedCluster.of(rules, watch, day);
      Map<Instant, Path> files = new HashMap<>();
      for (Page page : pages) {
        if (!files.containsKey(page.at())) {
          SavedTest saved = new SavedTest(page.at().toString(), page.at());
          files.put(page.at(), saved.write(shell, file(), Map.of(), past, watch));
          LINES_OF_TESTS.add(Files.readAllLines(files.get(page.at())).size());
        }
        tests.put(page, files.get(page.at()));
      }
      Page last = pages.get(pages.size() - 1);
      assertThat(watch.statusAt(rules, last.at()).ratingOf(last.check().split("/", -1)[0]))
          .isEqualTo(Rating.CRITICAL);
    }

    String written = Files.readString(file());
    List<String> mistakes = new ArrayList<>();
    for (Map.Entry<Page, Path> test : tests.entrySet()) {
      String check = test.getKey().check();
      CommandRun asWritten = run(test.getValue(), written);
      // A test that names the check is rejected without it, so a milder edit must make it fail too.
      CommandRun off = run(test.getValue(), edited(written, check, "enabled", false));
      CommandRun mild =
          run(
              test.getValue(),
              check.endsWith("/up") // packs do not let this one be limited
                  ? edited(written, check, "healthy", "value >= 0")
                  : edited(written, check, "at-most", "warning"));
      if (asWritten.exitCode() != 0 || off.exitCode() == 0 || mild.exitCode() != 1) {
        mistakes.add("%s: %s, off: %s, milder: %s".formatted(test, asWritten, off, mild));
      }
    }
    assertThat(mistakes).isEmpty();
  }

  @AfterAll
  static void medianTest_isShortEnoughToReview() {
    if (!LINES_OF_TESTS.isEmpty()) {
      List<Integer> sorted = LINES_OF_TESTS.stream().sorted().toList();
      System.out.println("lines of the saved tests: " + sorted);
      assertThat(sorted.get(sorted.size() / 2)).isLessThan(200);
    }
  }

  private static Consumer<Round> collectInto(List<Page> pages) {
    return round -> {
      NotificationCount pager = new NotificationCount();
      pager.accept(round);
      pager.rows().stream()
          .filter(row -> row.pages() > 0)
          .forEach(row -> pages.add(new Page(round.status().at(), row.subject())));
    };
  }

  private CommandRun run(Path test, String rules) throws IOException {
    Files.writeString(file(), rules);
    return CommandRun.panopticon("test", test.toString(), "--strict");
  }

  /** A check that a proxy or a probe lends to a service is edited at its origin. */
  private static String edited(String rules, String check, String setting, Object value) {
    Map<Object, Object> all = new Yaml().load(rules);
    Map<Object, Object> section = all;
    String[] path = check.split("/", -1);
    for (Object origin : ((Map<?, ?>) all.get("components")).keySet()) {
      if (path[1].startsWith(origin + "-")) {
        path = new String[] {origin.toString(), path[1].substring((origin + "-").length())};
      }
    }
    for (String key : List.of("components", path[0], "checks", path[1])) {
      Map<Object, Object> inner = new LinkedHashMap<>();
      if (section.get(key) instanceof Map<?, ?> written) {
        inner.putAll(written);
      }
      section.put(key, inner);
      section = inner;
    }
    section.put(setting, value);
    return new Yaml().dump(all);
  }

  private ServerProcess serve(String recording) throws IOException, InterruptedException {
    Recordings.unpack(Path.of("../../testing/recorded-days", recording + ".tar.xz"), folder);
    return ServerProcess.startPrometheus(
        Generation.CURRENT.prometheus(),
        "{}",
        folder,
        ServerProcess.freePort(),
        Recordings.RETENTION);
  }

  private static PrometheusSource patient(ServerProcess server) {
    Duration deadline = Duration.ofMinutes(5);
    return PrometheusSource.at(server.uri()).withDeadline(deadline).withHistoryDeadline(deadline);
  }

  private Cluster init(PrometheusSource source, Instant calm) throws Exception {
    SampleSource then =
        queries ->
            source
                .range(calm, calm, PastWatch.INTERVAL)
                .snapshots(queries)
                .findFirst()
                .orElseThrow();
    ClusterDraft draft = ClusterDraft.of("site", then, Map.of());
    Cluster first = RuleFiles.load(Files.writeString(file(), draft.text()));
    return RuleFiles.load(
        Files.writeString(file(), draft.fittedTo(first, then.fetch(first.queries())).text()));
  }

  private Path file() {
    return folder.resolve("cluster.yaml");
  }
}
