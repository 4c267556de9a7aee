package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.export.ExportOptions.Engine;
import dev.panopticon.rules.live.LiveCheck;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.trial.RuleTest;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * The shipped packs export, and rate the samples of their own tests as the library does. {@code
 * -Dexport.cases=1000} takes all tests of each pack, and {@code -Dexport.packs=REGEX} chooses
 * packs.
 */
class PackExportIT {
  private static final List<Differences> RUNS = new CopyOnWriteArrayList<>();
  private static final Path RULES = Path.of("..", "rules");
  private static final int CASES = Integer.getInteger("export.cases", 2);

  @TempDir private Path folder;

  private static List<Path> yamlFiles(Path parent) throws IOException {
    try (Stream<Path> files = Files.list(parent)) {
      return files.filter(file -> file.toString().endsWith(".yaml")).sorted().toList();
    }
  }

  static List<Path> testFiles() throws IOException {
    String packs = "(" + System.getProperty("export.packs", ".*") + ")[.]yaml";
    return yamlFiles(RULES.resolve("tests")).stream()
        .filter(file -> file.getFileName().toString().matches(packs))
        .filter(file -> TestSize.includes(file.getFileName().toString(), 8))
        .toList();
  }

  /** Returns a value for each parameter without a default. */
  private static Map<String, ?> parameters(Path pack) throws IOException {
    Map<String, Map<String, ?>> keys = new Yaml().load(Files.readString(pack));
    Map<String, String> values = new HashMap<>();
    keys.getOrDefault("parameters", Map.of())
        .forEach((name, declared) -> {
          if (declared instanceof Map<?, ?> about && !about.containsKey("default")) {
            values.put(name, name.endsWith("_requests") ? "requests_total" : "3");
          }
        });
    return values;
  }

  private static <T> Map<String, T> keys(Path testFile) throws IOException {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(1000);
    return new Yaml(options).load(Files.readString(testFile));
  }

  private static Map<String, ?> parametersOfFirstTest(Path testFile) throws IOException {
    Map<String, Map<String, Map<String, Map<String, ?>>>> keys = keys(testFile);
    return keys.get("tests").values().iterator().next().getOrDefault("parameters", Map.of());
  }

  /** Returns the samples and answers that the tests share, in which a family finds its members. */
  private static SampleSource members(Path testFile) throws IOException {
    Map<String, Object> keys = Files.exists(testFile) ? keys(testFile) : Map.of();
    String samples = keys.getOrDefault("samples", "").toString();
    SampleSource recorded = RecordedSamples.of(SampleText.parse(samples), Instant.EPOCH);
    Map<?, ?> given = (Map<?, ?>) keys.getOrDefault("answer", Map.of());
    return queries -> {
      Map<Query, Answer> answers = new HashMap<>(recorded.fetch(queries).answers());
      answers.replaceAll((query, answer) ->
          given.get(query.text()) instanceof String text
              ? Answer.of(SampleText.parse(text))
              : answer);
      return new Snapshot(Instant.EPOCH, answers);
    };
  }

  @ParameterizedTest
  @EnumSource(names = {"PROMETHEUS", "VICTORIA"})
  void export_everyPack_isAcceptedByPromtool(Engine engine) throws Exception {
    List<String> names = new ArrayList<>();
    for (Path pack : yamlFiles(RULES)) {
      if (pack.endsWith("application.yaml")) {
        continue; // it loads only as a part of swarm-cluster.yaml
      }
      if (!TestSize.includes(pack.getFileName().toString(), 8)) {
        continue;
      }
      ExportOptions named =
          ExportOptions.defaults().withEngine(engine).withCluster(pack.getFileName().toString());
      // The samples in which a family finds its members have no label to match.
      ExportOptions options =
          Files.readString(pack).contains("\neach:")
              ? named.withDiscovery(members(RULES.resolve("tests").resolve(pack.getFileName())))
              : named.withMatch("cluster=\"eu-1\"");
      Map<String, String> files = RuleExport.of(List.of(pack), parameters(pack), options).files();
      for (String name :
          List.of(pack.getFileName() + ".rules.yml", pack.getFileName() + ".alerts.yml")) {
        Files.writeString(folder.resolve(name), files.get(name));
        names.add(name);
      }
    }

    String output =
        new Promtool(folder)
            .run(
                0,
                Stream.concat(Stream.of("check", "rules", "--lint-fatal"), names.stream())
                    .toList());

    assertThat(output.lines().filter(line -> line.contains("SUCCESS")))
        .hasSameSizeAs(names)
        .hasSizeGreaterThan(TestSize.of(200) / 2);
  }

  @ParameterizedTest
  @MethodSource("testFiles")
  void rules_samplesOfThePacksTests_giveTheVerdictsOfTheLibrary(Path testFile) throws Exception {
    List<RuleTest> tests = RuleTests.load(testFile).tests();
    Path pack = tests.get(0).rules();
    Map<String, ?> parameters = parametersOfFirstTest(testFile);
    SampleSource members = members(testFile);
    Cluster cluster = RuleFiles.load(pack, parameters).discover(members);
    cluster
        .discovery()
        .ifPresent(found -> assertThat(found.members().values()).noneMatch(List::isEmpty));
    List<Snapshot> snapshots = snapshots(tests, cluster).limit(CASES).toList();
    assertThat(snapshots).isNotEmpty();
    Map<Query, String> standIns = standIns(cluster);
    String rules =
        RuleExport.of(List.of(pack), parameters, ExportOptions.defaults().withDiscovery(members))
            .files()
            .get(cluster.id() + ".rules.yml");
    for (Map.Entry<Query, String> standIn : standIns.entrySet()) {
      String exported =
          new Ruler(cluster.id(), ExportOptions.defaults())
              .withNativeHistograms(standIn.getKey().text());
      rules =
          rules.replaceAll(
              Stream.of(exported.strip().split("\\s+"))
                  .map(Pattern::quote)
                  .collect(Collectors.joining("\\s+")),
              standIn.getValue());
    }

    Promtool promtool = Promtool.alternating(folder, testFiles().indexOf(testFile));
    Differences differences = compare(cluster, promtool, rules, snapshots, standIns);

    assertThat(differences.found()).as("%s", testFile).isEmpty();
    assertThat(differences.ambiguous()).as("checks that vote several").isEmpty();
    for (Snapshot snapshot : snapshots) {
      SampleSource source =
          queries -> cluster.queries().containsAll(queries) ? snapshot : members.fetch(queries);
      assertThat(LiveCheck.of(pack, parameters, LocalDate.EPOCH, source))
          .noneMatch(problem -> problem.code() == Code.NOT_JOINABLE);
    }
  }

  private static Stream<Snapshot> snapshots(List<RuleTest> tests, Cluster cluster) {
    return tests.stream()
        .map(test -> test.snapshot(cluster))
        .filter(snapshot -> snapshot.answers().values().stream().noneMatch(PackExportIT::isOutage))
        .filter(snapshot ->
            snapshot.answers().entrySet().stream().noneMatch(PackExportIT::isOfLostTraffic))
        .map(PackExportIT::answered);
  }

  /** Exported rules do not ask for the quietest hours. */
  private static boolean isOfLostTraffic(Map.Entry<Query, Answer> one) {
    return one.getKey().text().startsWith("quantile_over_time(0.1")
        && one.getValue() instanceof Answer.Samples found
        && !found.samples().isEmpty();
  }

  private static Differences compare(
      Cluster cluster,
      Promtool promtool,
      String rules,
      List<Snapshot> snapshots,
      Map<Query, String> standIns)
      throws Exception {
    // The clock of promtool starts in 1970, which is no time for 'now'.
    long start =
        snapshots.stream()
            .mapToLong(snapshot -> snapshot.at().getEpochSecond())
            .reduce(1_000_000_000, Math::max);
    String shifted = rules.replace("time() - time() % 1", "(time() + " + start + ")");

    List<RecordedVerdicts> recorded =
        promtool.evaluate(
            ForgetfulTracker.withoutKeptFaults(shifted),
            snapshots.stream().map(snapshot -> samples(snapshot, standIns)).toList());

    ForgetfulTracker tracker = new ForgetfulTracker();
    Differences differences = new Differences();
    RUNS.add(differences);
    for (int step = 0; step < snapshots.size(); step++) {
      Snapshot snapshot =
          new Snapshot(Promtool.at(step).plusSeconds(start), snapshots.get(step).answers());
      differences.compare(tracker.track(cluster, snapshot), recorded.get(step));
    }
    return differences;
  }

  /**
   * Tests give the answers to computed queries, so a metric stands in for each; the longest first.
   */
  private static Map<Query, String> standIns(Cluster cluster) {
    Map<Query, String> standIns = new LinkedHashMap<>();
    cluster.queries().stream()
        .filter(
            query -> !(ParsedQuery.parse(query.text()).root() instanceof PromqlExpression.Selector))
        .sorted((one, other) -> other.text().length() - one.text().length())
        .forEach(query -> standIns.put(query, "answer_" + standIns.size()));
    return standIns;
  }

  /** Returns whether a test makes the server fail, which promtool cannot imitate. */
  private static boolean isOutage(Answer answer) {
    return answer instanceof Answer.Failed failed && failed.trouble() != Answer.Trouble.REJECTED;
  }

  /**
   * Returns the answers as a server gives them. It does not tell what a what-if has removed, and
   * has an empty result for a computed query that the test does not answer. The clock of a test
   * with series is no query of the cluster.
   */
  private static Snapshot answered(Snapshot snapshot) {
    Map<Query, Answer> answers = new HashMap<>(snapshot.answers());
    answers.remove(Query.of("time()"));
    answers.replaceAll((query, answer) ->
        Answer.of(answer instanceof Answer.Samples found ? found.samples() : List.of()));
    return new Snapshot(snapshot.at(), answers);
  }

  private static List<Sample> samples(Snapshot snapshot, Map<Query, String> standIns) {
    List<Sample> samples = new ArrayList<>();
    snapshot
        .answers()
        .forEach((query, answer) -> {
          for (Sample sample : ((Answer.Samples) answer).samples()) {
            samples.add(
                Sample.of(
                    sample
                        .labels()
                        .with(Labels.NAME, standIns.getOrDefault(query, sample.labels().metric())),
                    sample.value()));
          }
        });
    return samples;
  }

  @AfterAll
  static void fewStepsWereSkipped() {
    Differences.assertFewSkipped(RUNS);
  }
}
