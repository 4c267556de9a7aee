package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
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
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Plays the faults of {@code right-cause.txt} from a real Prometheus to the rules that {@code init}
 * writes for the same site before the fault.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RightCauseIT {
  private static final int STEP = 15;
  private static final int FAULT = -600;
  private static final int REPAIR = -300;

  /** Samples reach this far into the future, so that they stay current while the tests run. */
  private static final int FUTURE = 600;

  private final long now = Instant.now().getEpochSecond();
  private final Map<String, String> drafts = new HashMap<>();
  private ServerProcess prometheus;

  /**
   * A site, or one fault of it.
   *
   * @param usual the value of each series, by its job and selector
   * @param changed the values that differ during the fault
   */
  private record Scene(
      String site,
      String name,
      Map<String, String> usual,
      Map<String, String> changed,
      List<String> expected) {
    @Override
    public String toString() {
      return (site + " " + name).strip();
    }
  }

  private static List<Scene> scenes() throws IOException {
    List<Scene> scenes = new ArrayList<>();
    for (String line : Files.readAllLines(Path.of("src/test/resources/right-cause.txt"))) {
      Scene last = scenes.isEmpty() ? null : scenes.get(scenes.size() - 1);
      if (line.startsWith("= ")) {
        scenes.add(new Scene(line.substring(2), "", new LinkedHashMap<>(), Map.of(), List.of()));
      } else if (line.startsWith("- ")) {
        List<String> parts = List.of(line.substring(2).split(" \\| ", -1));
        scenes.add(
            new Scene(
                last.site(),
                parts.get(0),
                last.usual(),
                new LinkedHashMap<>(),
                parts.subList(1, parts.size())));
      } else if (!line.isBlank() && !line.startsWith("#")) {
        int space = line.lastIndexOf(' ');
        (last.name().isEmpty() ? last.usual() : last.changed())
            .put(line.substring(0, space), line.substring(space + 1));
      }
    }
    return scenes;
  }

  Stream<Scene> faults() throws IOException {
    String only = System.getProperty("scenes");
    return scenes().stream()
        .filter(scene -> !scene.name().isEmpty())
        .filter(scene ->
            only == null ? TestSize.includes(scene.toString(), 3) : scene.toString().matches(only));
  }

  @BeforeAll
  void start(@TempDir Path data) throws IOException, InterruptedException {
    Path program = Programs.require("prometheus", "prometheus");
    Backfill.write(scenes().stream().flatMap(scene -> samples(scene).stream()).toList(), data);
    prometheus = ServerProcess.startPrometheus(program, "", data);
  }

  @AfterAll
  void stop() {
    if (prometheus != null) {
      prometheus.close();
    }
  }

  private List<String> samples(Scene scene) {
    Map<String, String> usual = new LinkedHashMap<>(scene.usual());
    scene.usual().keySet().forEach(key -> usual.putIfAbsent(key.split(" ", 2)[0] + " up{}", "1"));
    scene.changed().keySet().forEach(key -> usual.putIfAbsent(key, "-"));
    List<String> samples = new ArrayList<>();
    usual.forEach((key, calm) -> {
      String[] parts = key.split(" ", 2);
      String[] target = parts[0].split("@", 3);
      String labels =
          "{cluster=\"%s\",job=\"%s\",instance=\"%s\",%s"
              .formatted(scene, target[0], target[1], target.length > 2 ? target[2] + "," : "");
      String series = parts[1].replace("{", labels).replace(",}", "}");
      double count = 0;
      for (int at = 3 * FAULT; at < (scene.name().isEmpty() ? FUTURE : STEP); at += STEP) {
        String value = at >= FAULT && at < REPAIR ? scene.changed().getOrDefault(key, calm) : calm;
        if (!value.equals("-")) {
          count += STEP * Double.parseDouble(value);
          samples.add(series + " " + (value.startsWith("+") ? count : value) + " " + (now + at));
        }
      }
    });
    return samples;
  }

  @Test
  void init_renamedBackend_namesTheEdit(@TempDir Path folder) throws IOException {
    Map<String, String> server = Map.of("PROMETHEUS_URL", prometheus.uri().toString());
    String[] init = {"init", "--cluster=site", "--where=cluster=haproxy", "--deadline=1m"};
    CommandRun.inFolder(folder, server, init);
    assertThat(CommandRun.inFolder(folder, server, init).out()).contains("up to date");
    Path file = folder.resolve("cluster.yaml");
    Files.writeString(file, Files.readString(file).replace("be_forum", "forum"));

    assertThat(CommandRun.inFolder(folder, server, init).out())
        .contains("has another name; write `behind: { haproxy: { proxy: be_forum } }`");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("faults")
  void watch_namesTheRightCausesAndNoOther(Scene scene, @TempDir Path folder) throws IOException {
    RecordedSite.record("cause", prometheus.uri(), "cluster", scene.site());
    String draft =
        drafts.computeIfAbsent(
            scene.site(),
            site ->
                CommandRun.inFolder(
                        folder,
                        Map.of("PROMETHEUS_URL", prometheus.uri().toString()),
                        "init",
                        "--dry-run",
                        "--cluster=site",
                        "--where=cluster=" + site,
                        "--deadline=1m")
                    .out());
    Cluster cluster =
        RuleFiles.load(
            Files.writeString(
                folder.resolve("cluster.yaml"),
                draft.replace("{ cluster: " + scene.site(), "{ cluster: " + scene)));
    StatusTracker tracker = StatusTracker.create();
    List<ClusterStatus> rounds;
    try (PrometheusSource source =
        PrometheusSource.at(prometheus.uri()).withDeadline(Duration.ofMinutes(1))) {
      rounds =
          source
              .range(
                  Instant.ofEpochSecond(now + FAULT - STEP + 1),
                  Instant.ofEpochSecond(now),
                  Duration.ofSeconds(STEP))
              .snapshots(cluster.queries())
              .map(snapshot -> tracker.track(cluster, snapshot).orElseThrow().status())
              .toList();
    }

    ClusterStatus worst = rounds.get((REPAIR - FAULT) / STEP);
    String all = draft + worst.explain();
    assertThat(rounds.get(0).rating()).as(rounds.get(0).explain()).isEqualTo(Rating.HEALTHY);
    assertThat(worst.rating().word()).as(all).isEqualTo(scene.expected().get(0));
    assertThat(
            rounds.stream()
                .flatMap(round -> round.rootCauses().stream())
                .map(RootCause::id)
                .distinct())
        .as(all)
        .containsExactlyInAnyOrder(scene.expected().get(1).split(" ", -1));
    assertThat(worst.causes().toString()).contains(scene.expected().get(2));
    assertThat(worst.causes())
        .allSatisfy(
            cause -> assertThat(cause.title().split("; |\\.$", -1)).doesNotHaveDuplicates());
  }
}
