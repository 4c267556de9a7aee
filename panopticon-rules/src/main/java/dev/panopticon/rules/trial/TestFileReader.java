package dev.panopticon.rules.trial;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.SampleTextException;
import dev.panopticon.rules.internal.loader.source.RootedPath;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.promql.TestSeries;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.trial.RuleTest.Step;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Reads a test file. */
final class TestFileReader {
  private static final String FORMAT = "panopticon-tests";

  private final Path file;
  private final RootedPath rooted;

  /** The queries whose answers the discovery of members has used. */
  private final Set<String> ofDiscovery = ConcurrentHashMap.newKeySet();

  private final Problems problems;
  private final Function<Path, RulesUnderTest> rulesOf;
  private final Map<Path, TestSamples> recordings;

  /** The rules of each test, with its parameters. */
  private final List<ChangeReader.Rules> tested = new ArrayList<>();

  /**
   * Creates a reader.
   *
   * @param problems takes the problems of the whole file; those of a test stay with that test
   * @param rulesOf the rules of a cluster file, the same ones for all tests of it
   * @param recordings the samples that were read, for this file and others
   */
  TestFileReader(
      Path file,
      Problems problems,
      Function<Path, RulesUnderTest> rulesOf,
      Map<Path, TestSamples> recordings) {
    this.rooted = RootedPath.of(file);
    this.file = rooted.path();
    this.problems = problems;
    this.rulesOf = rulesOf;
    this.recordings = recordings;
  }

  List<RuleTest> read() {
    Optional<MappingReader> fields =
        new SourceFiles(file, problems).open(file).map(map -> new MappingReader(map, problems));
    if (fields.isEmpty()) {
      return List.of();
    }
    MappingReader keys = fields.get().allowing(Level.TESTS.words(), Level.TESTS.keys());
    checkFormat(keys);
    Optional<Path> clusterFile = keys.scalar("rules").flatMap(this::ruleFile);
    require(keys, "rules", "a test file needs the path of its cluster file: 'rules: PATH'");
    require(keys, "tests", "a test file needs 'tests', a map of tests by name");
    Optional<Mapping> tests = keys.map("tests");
    if (tests.isPresent() && tests.get().keys().isEmpty()) {
      problems.add(
          Code.TEST_EXPECTS_NOTHING, tests.get().place(), "there are no tests in this file");
    }
    SharedSamples given =
        new SharedSamples(
            hasSamples(keys),
            given(keys, problems),
            keys.map("answer"),
            keys.section("traffic").stream().toList(),
            new SeriesReader(keys, problems));
    if (keys.has(SeriesReader.SERIES) && keys.has("traffic")) {
      keys.report(Code.CONFLICT, "traffic", ChangeReader.TRAFFIC_WITH_SERIES);
    }
    Optional<RulesUnderTest> rules = clusterFile.map(rooted::shareRootWith).map(rulesOf);
    if (rules.isEmpty() || !canBeLoaded(rules.get())) {
      return List.of();
    }
    List<RuleTest> read = new ArrayList<>();
    for (Entry test : tests.map(map -> map.entries().values()).orElse(List.of())) {
      if (test.value() instanceof Mapping map) {
        read.add(test(test.key(), map, rules.get(), given));
      } else {
        problems.add(
            Code.SHAPE,
            test.value().place(),
            "the test '%s' must be a map, found %s".formatted(test.name(), test.value().shape()));
      }
    }
    given.answers().ifPresent(this::requireAsked);
    given.series().requireRead(tested, problems);
    if (!tested.isEmpty()) {
      new TrafficReader(tested.get(0).cluster(), List.of(), problems)
          .read(
              given.traffic().stream()
                  .filter(entry -> tested.stream().noneMatch(one -> has(one, entry)))
                  .toList());
    }
    return read;
  }

  /** The tests of a file may find different members. A missing one has no request checks. */
  private static boolean has(ChangeReader.Rules rules, Entry traffic) {
    return rules.cluster().component(TrafficReader.component(traffic)).stream()
        .flatMap(component -> component.checks().stream())
        .anyMatch(check -> RequestQueries.rule(check).isPresent());
  }

  /** Parameters can change a query, so it is enough that the rules of one test have it. */
  private void requireAsked(Mapping answers) {
    for (Entry answer : answers) {
      if (!tested.isEmpty()
          && tested.stream()
              .noneMatch(rules -> rules.has(answer.name()) || rules.isOutdated(answer.key()))) {
        new ChangeReader(tested.get(0), TestSamples.of(List.of()), problems)
            .reportUnknownQuery(answer.key());
      }
    }
  }

  /** Each test may give the parameters that have no value; any other error concerns all tests. */
  private boolean canBeLoaded(RulesUnderTest rules) {
    Problems found = new Problems();
    rules.load(Map.of(), found);
    boolean canBe = found.sorted().stream().allMatch(one -> one.code() == Code.MISSING_PARAMETER);
    if (!canBe && rules.markReported()) {
      found.sorted().forEach(problems::add);
    }
    return canBe;
  }

  private void checkFormat(MappingReader keys) {
    require(keys, FORMAT, "missing format version: add 'panopticon-tests: 1'");
    keys.requireCurrent(FORMAT);
  }

  private void require(MappingReader keys, String key, String message) {
    if (!keys.has(key)) {
      problems.add(Code.MISSING_KEY, keys.place(), message);
    }
  }

  /** Opens no other files above the folder of this file, so that no message shows their content. */
  private Optional<Path> ruleFile(Scalar name) {
    Optional<Path> path = resolve(name, problems);
    Optional<String> refusal = path.flatMap(ReferencedFiles::refusalAsRules);
    refusal.ifPresent(
        why -> problems.add(Code.FILE, name.place(), "'%s' %s".formatted(name.text(), why)));
    return path.filter(file -> refusal.isEmpty());
  }

  private Optional<Path> resolve(Scalar name, Problems found) {
    try {
      Path folder = file.toAbsolutePath().getParent();
      Path relative = Path.of(name.text().strip());
      Path parent = file.getParent();
      if (relative.isAbsolute() || folder == null) {
        found.add(Code.FILE, name.place(), "'%s' must be a relative path".formatted(name.text()));
        return Optional.empty();
      }
      return Optional.of((parent == null ? relative : parent.resolve(relative)).normalize());
    } catch (InvalidPathException bad) {
      found.add(Code.FILE, name.place(), "not a valid path: " + bad.getMessage());
      return Optional.empty();
    }
  }

  private Optional<TestSamples> given(MappingReader keys, Problems found) {
    if (keys.has("given") && keys.has("samples")) {
      keys.report(Code.CONFLICT, "samples", "use either 'given' or 'samples', not both");
      return Optional.empty();
    }
    Optional<Scalar> path = keys.scalar("given");
    return path.isPresent()
        ? path.flatMap(name -> recorded(name, found))
        : keys.scalar("samples").flatMap(text -> written(text, found));
  }

  private Optional<TestSamples> recorded(Scalar name, Problems found) {
    Optional<Path> path = resolve(name, found);
    if (path.isEmpty()) {
      return Optional.empty();
    }
    Optional<String> refusal = ReferencedFiles.refusalAsRecording(path.get());
    if (refusal.isPresent()) {
      found.add(
          Code.TEST_SAMPLES, name.place(), "'%s' %s".formatted(name.text().strip(), refusal.get()));
      return Optional.empty();
    }
    TestSamples before = recordings.get(path.get());
    if (before != null) {
      return Optional.of(before);
    }
    try {
      TestSamples read = TestSamples.of(RecordedSamples.read(path.get(), Instant.EPOCH));
      recordings.put(path.get(), read);
      return Optional.of(read);
    } catch (NoSuchFileException missing) {
      String reason = missing.getReason();
      found.add(
          Code.TEST_SAMPLES,
          name.place(),
          "there are no samples at '%s'%s"
              .formatted(name.text().strip(), reason == null ? "" : ": " + reason));
    } catch (IOException | SampleTextException bad) {
      found.add(
          Code.TEST_SAMPLES,
          name.place(),
          "the samples cannot be read: %s: %s"
              .formatted(bad.getClass().getSimpleName(), bad.getMessage()));
    }
    return Optional.empty();
  }

  private static Optional<TestSamples> written(Scalar text, Problems found) {
    try {
      return Optional.of(TestSamples.of(SampleText.parse(text.text())));
    } catch (SampleTextException bad) {
      found.add(Code.TEST_SAMPLES, text.place(), "the samples cannot be read: " + bad.getMessage());
      return Optional.empty();
    }
  }

  /**
   * The samples of all tests in the file that have none of their own, and the answers for all
   * tests. Their problems are reported once, for the file.
   */
  private record SharedSamples(
      boolean isDeclared,
      Optional<TestSamples> samples,
      Optional<Mapping> answers,
      List<Entry> traffic,
      SeriesReader series) {
    /**
     * Returns the samples. A test with traffic or series, or in a file with answers, needs none.
     */
    Optional<TestSamples> orNone(MappingReader test) {
      boolean needsNone =
          answers.isPresent()
              || series.hasSeries(test)
              || !traffic.isEmpty()
              || test.has("traffic")
              || hasTrafficInSteps(test);
      return isDeclared
          ? samples
          : Optional.of(TestSamples.of(List.of())).filter(none -> needsNone);
    }

    private static boolean hasTrafficInSteps(MappingReader test) {
      return test.node("steps").orElse(null) instanceof Sequence steps
          && steps.items().stream()
              .anyMatch(step -> step instanceof Mapping keys && keys.has("traffic"));
    }
  }

  static boolean hasSamples(MappingReader keys) {
    return keys.has("given") || keys.has("samples");
  }

  private RuleTest test(Scalar name, Mapping map, RulesUnderTest rules, SharedSamples shared) {
    Problems found = new Problems();
    try {
      return test(
          name,
          new MappingReader(map, found).allowing(Level.TEST.words(), Level.TEST.keys()),
          rules,
          shared,
          found);
    } catch (Problems.Ended limitPassed) {
      TestSamples nothing = TestSamples.of(List.of());
      return new RuleTest(
          name.text(),
          file,
          name.place(),
          new RuleTest.Setup(
              rules, Map.of(), nothing, Map.of(), TestedComponents.ALL, Optional.empty()),
          List.of(),
          found.sorted());
    }
  }

  private RuleTest test(
      Scalar name, MappingReader keys, RulesUnderTest files, SharedSamples shared, Problems found) {
    Map<String, Entry> parameters = keys.section("parameters").entries();
    Optional<TestSamples> given = hasSamples(keys) ? given(keys, found) : shared.orNone(keys);
    if (given.isEmpty() && !found.hasErrors() && !shared.isDeclared()) {
      found.add(
          Code.MISSING_KEY,
          name.place(),
          "the test has no samples: name a file or folder with 'given', or write them with 'samples'");
    }
    TestSamples before = given.orElse(TestSamples.of(List.of()));
    Optional<TestSeries> series = shared.series().read(keys, before.recorded().samples(), found);
    if (series.isPresent()) {
      before = before.with(series.get()).at(series.get().end());
    }
    List<Node> answers =
        Stream.concat(keys.node("answer").stream(), shared.answers().stream()).toList();
    RulesUnderTest rules =
        files.discoveredIn(
            new MemberSource(before.source(), answers, files.written(), ofDiscovery));
    if (series.isPresent() && keys.has("steps")) {
      before = before.at(series.get().start()); // members are discovered at the end
    }
    Optional<Cluster> cluster = rules.load(parameters, found);
    List<Step> steps = List.of();
    Map<String, Rating> assumed = Map.of();
    TestedComponents only = TestedComponents.ALL;
    Optional<PackChanges> packs = cluster.map(loaded -> rules.packChanges(parameters));
    packs.filter(any -> shared.series().isRecorded()).ifPresent(PackChanges::noteRecording);
    if (cluster.isPresent() && given.isPresent()) {
      ChangeReader.Rules asking =
          new ChangeReader.Rules(cluster.get(), rules.written(), ofDiscovery, packs.orElseThrow());
      tested.add(asking);
      if (shared.answers().isPresent()) {
        before = new ChangeReader(asking, before, problems).answerShared(shared.answers().get());
      }
      if (!shared.traffic().isEmpty() && series.isEmpty()) {
        before =
            new ChangeReader(asking, before, problems)
                .traffic(shared.traffic().stream().filter(entry -> has(asking, entry)).toList());
      }
      ExpectationReader reader = new ExpectationReader(cluster.get(), found);
      assumed = reader.assumptions(keys);
      only = reader.testedComponents(keys);
      steps = steps(name, keys, asking, before, found);
      for (Step step : steps) {
        reader.requireRated(step.expectation(), assumed.keySet());
        reader.requireTested(step.expectation(), only);
      }
    }
    return new RuleTest(
        name.text(),
        file,
        name.place(),
        new RuleTest.Setup(rules, parameters, before, assumed, only, packs),
        steps,
        found.sorted());
  }

  private static List<Step> steps(
      Scalar name,
      MappingReader keys,
      ChangeReader.Rules rules,
      TestSamples given,
      Problems found) {
    TestSamples changed = new ChangeReader(rules, given, found).change(keys);
    Expectation whole = new ExpectationReader(rules.cluster(), found).read(keys);
    List<Step> steps = new ArrayList<>();
    if (keys.has("steps")) {
      ExpectationReader.KEYS.stream()
          .filter(keys::has)
          .forEach(key ->
              keys.report(
                  Code.CONFLICT,
                  key,
                  "in a test with 'steps', write the expectations inside the steps"));
      steps.addAll(new StepReader(rules, changed, found).read(keys));
    } else {
      steps.add(new Step("", changed, whole));
    }
    if (!found.hasErrors() && steps.stream().allMatch(one -> one.expectation().isEmpty())) {
      found.add(
          Code.TEST_EXPECTS_NOTHING,
          name.place(),
          "the test expects nothing: add 'expect', 'root-causes' or 'explains'");
    }
    if (!found.hasErrors() && !steps.isEmpty()) {
      requireLast(keys, steps.get(steps.size() - 1), found);
    }
    if (!found.hasErrors()) {
      SeriesReader.requireLongEnough(name, steps, found);
    }
    return steps;
  }

  /** Without an expectation, the changes of the last step would test nothing. */
  private static void requireLast(MappingReader keys, Step last, Problems found) {
    if (last.expectation().isEmpty() && keys.node("steps").orElse(null) instanceof Sequence steps) {
      found.add(
          Code.TEST_EXPECTS_NOTHING,
          steps.items().get(steps.items().size() - 1).place(),
          "the last step expects nothing, so its changes are not tested: add 'expect', or remove the step");
    }
  }
}
