package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Change;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.WhatIf;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A single test from a test file: samples, and the ratings that the rules are expected to give
 * them. Tests are loaded with {@link RuleTests#load(Path)}. Immutable and thread-safe.
 */
public final class RuleTest {
  /** The problems of a test that refers to members of a family that were not found. */
  private static final Set<Code> OF_MEMBERS =
      Set.of(Code.TEST_PATH, Code.TEST_QUERY, Code.TEST_SERIES, Code.TEST_SERIES_UNASKED);

  private final String name;
  private final Path file;
  private final Place place;
  private final Setup setup;
  private final List<Step> steps;
  private final List<Problem> problems;

  /** Caches the result, because coverage and mutation testing need it again. */
  private @Nullable TestResult result;

  /** Whether all expectations are met, also those about checks that have changed. */
  private boolean isMet;

  private int skipped;

  /** The rules of a test, its parameters, its samples before any change, and assumed ratings. */
  record Setup(
      RulesUnderTest rules,
      Map<String, Entry> parameters,
      TestSamples given,
      Map<String, Rating> assumed,
      TestedComponents only,
      Optional<PackChanges> packs) {
    Setup {
      parameters = Map.copyOf(parameters);
      assumed = Map.copyOf(assumed);
    }

    /**
     * Returns the cluster that other rules define with the same parameters, if they can be loaded.
     */
    Optional<Cluster> cluster(RulesUnderTest others) {
      return others.load(parameters, new Problems());
    }
  }

  RuleTest(
      String name, Path file, Place place, Setup setup, List<Step> steps, List<Problem> problems) {
    this.name = name;
    this.file = file;
    this.place = place;
    this.setup = setup;
    this.steps = List.copyOf(steps);
    if (problems.stream().anyMatch(one -> one.code() == Code.TEST_PATH)) {
      setup.packs().ifPresent(packs -> packs.noteNewDiscovery(setup.given().traffic()));
    }
    boolean lacksMembers = setup.packs().filter(PackChanges::lacksMembers).isPresent();
    this.problems =
        problems.stream().filter(one -> !lacksMembers || !OF_MEMBERS.contains(one.code())).toList();
  }

  /** Returns the name of the test, which is unique in its file. */
  public String name() {
    return name;
  }

  /** Returns the file that defines this test. */
  public Path file() {
    return file;
  }

  /** Returns the position of the test in its file. */
  public Place place() {
    return place;
  }

  /** Returns the cluster file whose rules are tested. */
  public Path rules() {
    return setup.rules().file();
  }

  /**
   * Runs the test: evaluates its samples with the rules and compares the status with the
   * expectations. A failure is returned as a result and not thrown. Every call returns the same
   * result.
   */
  public synchronized TestResult run() {
    if (result == null) {
      result = evaluate();
    }
    return result;
  }

  private TestResult evaluate() {
    Optional<Cluster> cluster = setup.cluster(setup.rules());
    if (!problems.isEmpty() || cluster.isEmpty()) {
      return new TestResult.Broken(this, problems);
    }
    PackChanges packs = setup.packs().orElseThrow();
    if (packs.lacksMembers()) {
      skipped = steps.stream().mapToInt(step -> step.expectation().size()).sum();
      return new TestResult.Passed(this);
    }
    Problems found = new Problems();
    List<Mismatch> mismatches = run(cluster.get(), snapshots(), path -> false, found);
    isMet = mismatches.isEmpty() && !found.hasErrors();
    if (!isMet) {
      Stream<TestSamples> given =
          Stream.concat(
              Stream.of(setup.given()),
              steps.stream().filter(step -> !step.expectation().isEmpty()).map(Step::samples));
      packs.noteNewQueries(
          given.map(samples -> samples.scenario(cluster.get()).snapshot()).toList(),
          steps.get(steps.size() - 1).samples().traffic(),
          statuses(cluster.get(), snapshots()),
          steps.stream().map(Step::expectation).toList());
    }
    if (!isMet && !packs.advice().isEmpty()) {
      int unmet = mismatches.size() + found.errorCount();
      found = new Problems();
      List<Mismatch> without = run(packs.unchanged(), snapshots(), packs::isChanged, found);
      mismatches.removeIf(
          one -> without.stream().noneMatch(other -> one.isAbout(other) && packs.isCertain(other)));
      skipped = unmet - mismatches.size();
    }
    if (found.hasErrors()) {
      return new TestResult.Broken(this, found.sorted());
    }
    return mismatches.isEmpty()
        ? new TestResult.Passed(this)
        : new TestResult.Failed(this, mismatches);
  }

  /** Returns what to write instead of the parts that are outdated; empty if there are none. */
  synchronized String advice() {
    return run() instanceof TestResult.Broken ? "" : setup.packs().orElseThrow().advice();
  }

  /** Returns the number of expectations that are not met, but are excused by a change of a pack. */
  synchronized int skipped() {
    return run() instanceof TestResult.Broken ? 0 : skipped;
  }

  boolean isOld() {
    return setup.packs().filter(PackChanges::isOld).isPresent();
  }

  /** Returns whether the test passes without any of its expectations being skipped. */
  synchronized boolean isMet() {
    return run().isPassed() && isMet;
  }

  /**
   * Runs the test, and throws an exception unless it passes, as test frameworks expect. If the test
   * is {@linkplain TestResult#isOutdated() outdated} or skips expectations, this logs a warning
   * with {@link System.Logger}.
   *
   * @throws AssertionError if the test fails or is broken; the message has the expected and actual
   *     values, with reasons
   */
  public void verify() {
    TestResult outcome = run();
    String message = "%s (%s)\n%s".formatted(name, place, outcome.details());
    if (!outcome.isPassed()) {
      throw new AssertionError(message);
    }
    if (!outcome.details().isEmpty()) {
      System.getLogger(RuleTest.class.getName())
          .log(System.Logger.Level.WARNING, excuse(outcome) + message);
    }
  }

  /**
   * Runs the test like {@link #verify}, but also fails if it is outdated or {@linkplain
   * TestResult#skipped() skips expectations}.
   *
   * @throws AssertionError unless the test passes as it is written
   */
  public void verifyStrictly() {
    TestResult outcome = run();
    if (outcome.isPassed() && !outcome.details().isEmpty()) {
      throw new AssertionError(
          "%s%s (%s)\n%s".formatted(excuse(outcome), name, place, outcome.details()));
    }
    verify();
  }

  private static String excuse(TestResult outcome) {
    return "%s, %s skipped: "
        .formatted(
            outcome.isOutdated() ? "outdated" : "incomplete",
            Text.count(outcome.skipped(), "expectation"));
  }

  /**
   * Runs the queries of the given cluster on the samples of this test, and returns the results.
   *
   * <p>A test can edit its samples, for example remove a host with {@code without}. The queries see
   * the edited samples. If the test covers several points in time ({@code steps}), they see the
   * samples of the first. A test without steps has its {@code series} queried at their end.
   *
   * <p>If the cluster has families, the result also has the answers that discover their members,
   * and those for the checks of the members.
   */
  public Snapshot snapshot(Cluster cluster) {
    requireSteps();
    Snapshot own = steps.get(0).snapshot(cluster);
    if (cluster.discovery().isEmpty()) {
      return own;
    }
    Map<Query, Answer> answers = new LinkedHashMap<>();
    Cluster found =
        cluster.discover(queries -> {
          Snapshot part = setup.rules().members().orElseThrow().fetch(queries);
          answers.putAll(part.answers());
          return part;
        });
    answers.putAll(own.answers());
    answers.putAll(steps.get(0).samples().snapshot(found).answers());
    return own.with(answers);
  }

  /**
   * Returns a source that runs any query on the {@code series} of this test, at the time of its
   * last step. If the test has no series, the source has its samples before any change, and answers
   * only plain selectors.
   *
   * @throws IllegalStateException if the test is broken
   */
  public SampleSource source() {
    requireSteps();
    return steps.get(steps.size() - 1).samples().source();
  }

  private void requireSteps() {
    if (steps.isEmpty()) {
      throw new IllegalStateException(
          "the test '%s' is broken:\n%s".formatted(name, run().details()));
    }
  }

  /** Returns whether this test fails with other rules on these snapshots, one for each step. */
  boolean notices(Cluster others, List<Snapshot> snapshots) {
    Problems found = new Problems();
    return !run(others, snapshots, path -> false, found).isEmpty() || found.hasErrors();
  }

  /** Returns whether its queries run on series. */
  boolean hasSeries() {
    return setup.given().series().isPresent();
  }

  /**
   * Returns whether this test can tell what the changed queries of a check give. If it has no
   * series, or states the result of the original query, it would fail for any change, even for one
   * that means the same.
   */
  boolean canAnswerInstead(Check before, Check after) {
    if (before.queries().equals(after.queries()) || RequestQueries.rule(after).isPresent()) {
      return true;
    }
    List<Query> replaced =
        before.queries().stream()
            .filter(query -> !after.queries().contains(query) && Queries.plain(query).isEmpty())
            .toList();
    return replaced.isEmpty() || (hasSeries() && replaced.stream().noneMatch(this::statesResultOf));
  }

  /**
   * Returns whether the test replaces the result of a query with {@code answer} or {@code fail}.
   */
  boolean statesResultOf(Query query) {
    return steps.get(steps.size() - 1).samples().stated().contains(query);
  }

  Setup setup() {
    return setup;
  }

  /**
   * Returns the problems of the test itself. A test that names a voter without samples has to run,
   * because the voters are known only after rating; whether it passes does not matter here.
   */
  List<Problem> check() {
    boolean namesUnknownVoter =
        steps.stream()
            .flatMap(step -> step.expectation().ratings().stream())
            .filter(Expectation.PathRating::isOfVoter)
            .anyMatch(expected -> !setup.given().hasHost(expected.parts()[2]));
    return namesUnknownVoter && run() instanceof TestResult.Broken broken
        ? broken.problems()
        : problems;
  }

  List<Step> steps() {
    return steps;
  }

  /** Returns the answers to the queries of the rules at each step. */
  List<Snapshot> snapshots() {
    return setup
        .cluster(setup.rules())
        .map(cluster -> steps.stream().map(step -> step.snapshot(cluster)).toList())
        .orElse(List.of());
  }

  /**
   * Returns the status at each step. Several steps are tracked over time, so that hold times apply.
   *
   * @param snapshots the answers at each step
   */
  List<ClusterStatus> statuses(Cluster whole, List<Snapshot> snapshots) {
    Cluster cluster = setup.only().in(whole);
    if (snapshots.size() == 1) {
      ClusterStatus status = cluster.evaluate(snapshots.get(0));
      Change[] assumptions =
          setup.assumed().entrySet().stream()
              .map(assumed -> WhatIf.rating(assumed.getKey(), assumed.getValue()))
              .toArray(Change[]::new);
      return List.of(assumptions.length == 0 ? status : status.whatIf(assumptions));
    }
    StatusTracker tracker = StatusTracker.create();
    return snapshots.stream()
        .flatMap(snapshot -> tracker.track(cluster, snapshot).stream())
        .map(Round::status)
        .toList();
  }

  private List<Mismatch> run(
      Cluster cluster, List<Snapshot> snapshots, Predicate<String> isSkipped, Problems found) {
    Supplier<ClusterStatus> given = () -> cluster.evaluate(setup.given().snapshot(cluster));
    List<ClusterStatus> statuses = statuses(cluster, snapshots);
    List<Mismatch> mismatches = new ArrayList<>();
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      ExpectationChecker checker =
          new ExpectationChecker(statuses.get(i), given, step.name(), found);
      for (Mismatch mismatch : checker.mismatches(step.expectation(), isSkipped)) {
        mismatches.add(
            hasSeries() ? QueryResults.addTo(mismatch, cluster, snapshots.get(i)) : mismatch);
      }
    }
    return mismatches;
  }

  @Override
  public String toString() {
    return name + " (" + place + ")";
  }

  /** One instant of a test: the samples at that time, and the expected status. */
  static final class Step {
    private final String name;
    private final TestSamples samples;
    private final Expectation expectation;

    /** Mutants and instrumented rules share the snapshot of the rules that they are made of. */
    private final Map<Cluster, Snapshot> snapshots = new ConcurrentHashMap<>();

    Step(String name, TestSamples samples, Expectation expectation) {
      this.name = name;
      this.samples = samples;
      this.expectation = expectation;
    }

    String name() {
      return name;
    }

    Expectation expectation() {
      return expectation;
    }

    Snapshot snapshot(Cluster cluster) {
      return snapshots.computeIfAbsent(cluster, samples::snapshot);
    }

    TestSamples samples() {
      return samples;
    }
  }
}
