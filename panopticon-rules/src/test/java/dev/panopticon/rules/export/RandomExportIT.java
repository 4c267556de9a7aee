package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.export.ExportOptions.Engine;
import dev.panopticon.rules.live.LiveCheck;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Random rules and samples give the same votes, ratings and root causes in the library and in
 * Prometheus 2 and 3. {@code -Dexport.seeds=150} makes a long run.
 */
class RandomExportIT {
  private static final List<Differences> RUNS = new CopyOnWriteArrayList<>();
  private static final int SEEDS = Integer.getInteger("export.seeds", TestSize.isQuick() ? 8 : 40);
  private static final int FIRST_SEED = Integer.getInteger("export.first", 0);

  @TempDir private Path folder;

  static IntStream seeds() {
    return IntStream.range(FIRST_SEED, FIRST_SEED + SEEDS);
  }

  static IntStream fewerSeeds() {
    return IntStream.range(0, SEEDS / 4);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void rules_randomSamples_giveTheVerdictsOfTheLibrary(int seed) throws Exception {
    RandomCluster random = new RandomCluster(seed, false);

    assertAgreement(
        seed,
        random,
        random.steps(12),
        ExportOptions.defaults().withEngine(seed % 4 == 0 ? Engine.MIMIR : Engine.PROMETHEUS));
  }

  @ParameterizedTest
  @MethodSource("fewerSeeds")
  void storeWithoutData_hasNoHealthyCheckUntilItsFirstSeries(int seed) throws Exception {
    RandomCluster random = new RandomCluster(seed, false);
    List<Sample> first =
        random.steps(1).get(0).stream().map(one -> one.at(Promtool.at(1))).toList();

    assertAgreement(seed, random, List.of(List.of(), first), ExportOptions.defaults());
  }

  @Test
  void longRules_dividedIntoSteps_giveTheVerdictsOfTheLibrary() throws Exception {
    int seed = 1;
    RandomCluster random = new RandomCluster(seed, false);
    ExportOptions options =
        ExportOptions.defaults()
            .withEngine(Engine.VICTORIA)
            .withMatch("padding!=\"" + "x".repeat(500) + "\"");

    assertThat(assertAgreement(seed, random, random.steps(6), options))
        .containsPattern("record: panopticon_numbers:\\w+:0");
  }

  @ParameterizedTest
  @MethodSource("fewerSeeds")
  void holdTimes_someStepsUnanswered_giveTheVerdictsOfTheTracker(int seed) throws Exception {
    RandomCluster random = new RandomCluster(seed, true);
    List<List<Sample>> steps = random.steps(24);
    // A critical first step would be unknown, because the store has just started.
    IntStream.of(0, 6, 11, 12, 13, 14, 15, 19, 20)
        .forEach(step ->
            steps.set(
                step,
                Stream.concat(steps.get(step).stream(), random.replicas().stream()).toList()));

    assertAgreement(seed, random, steps, ExportOptions.defaults());
  }

  /**
   * Returns the checks for which the warning is certain. It does not look at the age of samples.
   */
  private static Set<String> joinedOnKnownLabels(Cluster cluster) {
    Set<String> paths = new HashSet<>();
    for (Component component : cluster.components()) {
      for (Check check : component.checks()) {
        Question question = check.question();
        if ((question.joinOn().isPresent() || question.fold().isPresent())
            && question.inputs().get(0).maxAge().isEmpty()) {
          paths.add(component.id() + "/" + check.id());
        }
      }
    }
    return paths;
  }

  /** Returns the checks of which {@code check --prometheus} says that they cannot be joined. */
  private static Set<String> warned(Path file, Snapshot snapshot) throws IOException {
    List<String> lines = Files.readAllLines(file);
    return LiveCheck.of(file, Map.of(), LocalDate.EPOCH, queries -> snapshot).stream()
        .filter(problem -> problem.code() == Code.NOT_JOINABLE)
        .map(problem -> lines.subList(0, problem.place().line()))
        .map(above -> lastKey(above, "c") + "/" + lastKey(above, "k"))
        .collect(Collectors.toSet());
  }

  private static String lastKey(List<String> lines, String prefix) {
    return lines.stream()
        .map(line -> line.strip().replace(":", ""))
        .filter(key -> key.matches(prefix + "[0-9]"))
        .reduce((earlier, later) -> later)
        .orElseThrow();
  }

  /** Returns the rules. */
  private String assertAgreement(
      int seed, RandomCluster random, List<List<Sample>> steps, ExportOptions options)
      throws Exception {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), random.yaml());
    Cluster cluster = RuleFiles.load(file);
    String rules = RuleExport.of(List.of(file), Map.of(), options).files().get("random.rules.yml");
    List<RecordedVerdicts> recorded =
        Promtool.alternating(folder, seed / 2)
            .evaluate(ForgetfulTracker.withoutKeptFaults(rules), steps);

    Set<String> joined = joinedOnKnownLabels(cluster);
    ForgetfulTracker tracker = new ForgetfulTracker();
    Differences differences = new Differences();
    RUNS.add(differences);
    for (int step = 0; step < steps.size(); step++) {
      Snapshot snapshot =
          steps.get(step).containsAll(random.replicas())
              ? new Snapshot(Promtool.at(step), Map.of())
              : RandomCluster.snapshot(cluster, steps.get(step), Promtool.at(step));
      if (steps.subList(0, step + 1).stream().allMatch(List::isEmpty)) {
        differences.compareWithoutData(tracker.track(cluster, snapshot), recorded.get(step));
        continue;
      }
      int before = differences.ambiguous().size();
      differences.compare(tracker.track(cluster, snapshot), recorded.get(step));
      List<String> unjoinable =
          differences.ambiguous().stream().skip(before).filter(joined::contains).toList();
      if (!unjoinable.isEmpty()) {
        assertThat(warned(file, snapshot)).as("%s", random.yaml()).containsAll(unjoinable);
      }
    }
    assertThat(differences.found()).as("%s", random.yaml()).isEmpty();
    return rules;
  }

  @AfterAll
  static void fewStepsWereSkipped() {
    Differences.assertFewSkipped(RUNS);
  }
}
