package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.trial.RuleTest.Step;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the steps of a test. Each step changes the samples of the step before. */
final class StepReader {
  /** The time after a step in which the windows of request checks drain, with their hold times. */
  private static final Duration DRAINED = Duration.ofMinutes(40);

  /** The number of rounds from then until the next step. */
  private static final int SPARSE_ROUNDS = 60;

  static final int MAX_ROUNDS = 5000;

  private final ChangeReader.Rules rules;
  private final TestSamples start;
  private final Problems problems;
  private final List<Step> steps = new ArrayList<>();
  private TestSamples samples;
  private Duration latestOffset = Duration.ZERO;

  StepReader(ChangeReader.Rules rules, TestSamples start, Problems problems) {
    this.rules = rules;
    this.start = start;
    this.problems = problems;
    this.samples = start;
  }

  /** Returns the steps. If none is at the time of the samples, they are the first step. */
  List<Step> read(MappingReader test) {
    if (!(test.node("steps").orElse(null) instanceof Sequence list)) {
      test.report(Code.SHAPE, "steps", "'steps' must be a list of maps like { at: 5m }");
      return List.of();
    }
    for (Node item : list.items()) {
      if (item instanceof Mapping map) {
        step(new MappingReader(map, problems).allowing(Level.STEP.words(), Level.STEP.keys()));
      } else {
        problems.add(
            Code.SHAPE,
            item.place(),
            "a step must be a map like { at: 5m }, found " + item.shape());
      }
    }
    return steps;
  }

  private void step(MappingReader step) {
    if (!step.has("at")) {
      problems.add(
          Code.MISSING_KEY,
          step.place(),
          "a step needs its time since the start of the test: 'at: 5m'");
    }
    Optional<Scalar> at = step.scalar("at");
    Optional<Duration> offset = at.flatMap(this::offset);
    if (offset.isEmpty()) {
      return;
    }
    if (steps.isEmpty() && !offset.get().isZero()) {
      steps.add(new Step("", start, Expectation.nothing()));
    }
    samples.series().ifPresent(series -> addScrapesUntil(offset.get(), series.interval()));
    addRoundsUntil(offset.get());
    if (steps.size() >= MAX_ROUNDS && samples.series().isPresent()) {
      problems.add(
          Code.LIMIT,
          at.get().place(),
          "a test with 'series' must have fewer than %d rounds: use a longer 'interval'"
              .formatted(MAX_ROUNDS));
    } else if (steps.size() >= MAX_ROUNDS && !samples.traffic().statements().isEmpty()) {
      problems.add(
          Code.LIMIT,
          at.get().place(),
          "a test with 'traffic' must have fewer than %d rounds: split it".formatted(MAX_ROUNDS));
    }
    latestOffset = offset.get();
    samples = samples.at(start.at().plus(latestOffset));
    samples = new ChangeReader(rules, samples, problems).changeInStep(step);
    steps.add(
        new Step(
            "at " + at.get().text().strip(),
            samples,
            new ExpectationReader(rules.cluster(), problems).read(step)));
  }

  /** Series change between the steps, and hold times count from the scrape that shows it. */
  private void addScrapesUntil(Duration end, Duration interval) {
    Duration round = interval.multipliedBy(latestOffset.dividedBy(interval) + 1);
    while (round.compareTo(end) < 0 && steps.size() < MAX_ROUNDS) {
      steps.add(new Step("", samples.at(start.at().plus(round)), Expectation.nothing()));
      round = round.plus(interval);
    }
  }

  /** Windows drain between the steps of a test with traffic, so a watch must see those rounds. */
  private void addRoundsUntil(Duration end) {
    if (samples.traffic().statements().isEmpty()) {
      return;
    }
    Duration dense = latestOffset.plus(DRAINED);
    Duration sparse = end.minus(dense).dividedBy(SPARSE_ROUNDS);
    Duration round = latestOffset.plus(Traffic.INTERVAL);
    while (round.compareTo(end) < 0 && steps.size() < MAX_ROUNDS) {
      steps.add(new Step("", samples.at(start.at().plus(round)), Expectation.nothing()));
      boolean isSparse = round.compareTo(dense) >= 0 && sparse.compareTo(Traffic.INTERVAL) > 0;
      round = round.plus(isSparse ? sparse : Traffic.INTERVAL);
    }
  }

  private Optional<Duration> offset(Scalar at) {
    String text = at.text().strip();
    Optional<Duration> offset = Durations.parse(text);
    if (offset.isEmpty()) {
      problems.add(
          Code.VALUE, at.place(), "'at' must be a duration like 1h30m, was '%s'".formatted(text));
      return offset;
    }
    boolean isFirst = steps.isEmpty();
    if (!isFirst && offset.get().compareTo(latestOffset) <= 0) {
      problems.add(
          Code.VALUE,
          at.place(),
          "a step must be later than the previous one, at %s; was at %s"
              .formatted(Durations.printSetting(latestOffset), text));
      return Optional.empty();
    }
    return offset;
  }
}
