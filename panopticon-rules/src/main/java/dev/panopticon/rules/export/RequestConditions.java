package dev.panopticon.rules.export;

import static dev.panopticon.core.internal.traffic.FailureRule.DEVIATIONS;
import static dev.panopticon.core.internal.traffic.FailureRule.NOTHING;
import static dev.panopticon.core.internal.traffic.FailureRule.TOLERATED;
import static dev.panopticon.core.internal.traffic.FailureRule.TOLERATED_RECENTLY;
import static dev.panopticon.core.internal.traffic.Window.ENOUGH;
import static dev.panopticon.core.internal.traffic.Window.FAILED;
import static dev.panopticon.core.internal.traffic.Window.LONG;
import static dev.panopticon.core.internal.traffic.Window.MEDIUM;
import static dev.panopticon.core.internal.traffic.Window.REQUESTS;
import static dev.panopticon.core.internal.traffic.Window.SECONDS;
import static dev.panopticon.rules.internal.expression.Expression.comparison;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Test;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.rules.internal.expression.CompiledTest.Chain;
import dev.panopticon.rules.internal.expression.CompiledTest.Fixed;
import dev.panopticon.rules.internal.expression.CompiledTest.Not;
import dev.panopticon.rules.internal.expression.Expression.Numeric;
import dev.panopticon.rules.internal.expression.Expression.Numeric.Constant;
import dev.panopticon.rules.internal.expression.Operation;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Writes {@link TrafficRule#rate} as compiled conditions, which have a translation to PromQL. Each
 * use of a count repeats its query, so the formulas are arranged to read counts rarely.
 *
 * @param names the names of the queries, in the order of a row
 */
record RequestConditions(TrafficRule rule, List<String> names) {
  private static final Test NEVER = new Fixed(Truth.FAILS);

  /** Tells a counter without series from one that stands still. */
  private static final double NO_SERIES = -1;

  /** Returns a check that votes like this one in a single evaluation, and can be translated. */
  static Check translatable(Check check) {
    Question question = check.question();
    TrafficRule rule = check.requests().map(RatedRequests::rule).orElse(null);
    if (rule == null) {
      return check;
    }
    boolean needsPace = rule instanceof FailureRule failures && failures.criticalFrom() > 0;
    List<Input> inputs =
        question.inputs().stream()
            .filter(one -> needsPace || !one.name().equals(FailureRule.FAILING))
            // A ruler would read a whole day at each evaluation.
            .filter(one -> !one.name().equals(SteadyRule.QUIETEST))
            .toList();
    OptionalDouble absent =
        rule instanceof SteadyRule && rule.limits().healthy() == 0
            ? OptionalDouble.of(NO_SERIES)
            : question.absent();
    Question counts =
        new Question(inputs, Optional.empty(), question.joinOn(), question.fold(), absent);
    Bands bands = new RequestConditions(rule, counts.names()).bands(check.bands());
    // An idle voter also meets the healthy limit.
    return check.toBuilder()
        .question(counts)
        .bands(bands)
        .idle(new Condition("false", "", NEVER, List.of()))
        .build();
  }

  private Bands bands(Bands written) {
    OptionalDouble warning = rule.limits().warning();
    Test isWarning = warning.isPresent() ? new Not(exceeds(warning.getAsDouble())) : NEVER;
    return new Bands(
        written.valid().map(valid -> tested(valid, isSet(TrafficRule.TARGETS))),
        tested(written.healthy(), new Not(exceeds(rule.limits().healthy()))),
        written
            .warning()
            .map(words -> tested(words, any(isWarning, isRetried(), isBelowCritical()))),
        written.otherwise(),
        Optional.empty());
  }

  private static Condition tested(Condition words, Test test) {
    return new Condition(words.text(), "", test, List.of());
  }

  private Test exceeds(double limit) {
    if (rule instanceof FailureRule) {
      return fails(limit);
    }
    return rule instanceof LatencyRule
        ? all(isSlow(limit), new Not(hasOnlyOutliers()))
        : hasStopped(limit);
  }

  private Test fails(double limit) {
    Test contradicts = all(has(recent(), ENOUGH), new Not(isAbove(FAILED, recent(), limit)));
    Test inLong = all(new Not(has(MEDIUM, ENOUGH)), isBeyondChance(LONG, limit, TOLERATED));
    return any(
        isBeyondChance(recent(), limit, TOLERATED_RECENTLY),
        all(any(isBeyondChance(MEDIUM, limit, TOLERATED), inLong), new Not(contradicts)));
  }

  /**
   * With the square completed, the rule is {@code sqrt(failed - rest) > sqrt(limit * requests) +
   * margin}. Failures count only up to the number of requests, so those need a minimum.
   */
  private Test isBeyondChance(Window in, double limit, int tolerated) {
    double margin = DEVIATIONS / 2.0 * Math.sqrt(1 - limit);
    double rest = (tolerated - DEVIATIONS * DEVIATIONS / 4.0) * (1 - limit);
    double half = DEVIATIONS / 2.0 * Math.sqrt(limit / (1 - limit));
    double least = half * (2 * half + 2 * Math.sqrt(half * half + tolerated)) + tolerated;
    Numeric requests = count(in.name(REQUESTS));
    return all(
        comparison(
            ">",
            root(plus(count(in.name(FAILED)), -rest)),
            plus(root(times(limit, requests)), margin)),
        comparison(">", requests, new Constant(least)));
  }

  private Test isRetried() {
    if (!names.contains(FailureRule.RETRIED)) {
      return NEVER;
    }
    Numeric requests = count(recent().name(REQUESTS));
    return all(
        isSet(FailureRule.RETRIED),
        comparison(">", requests, new Constant(NOTHING)),
        comparison(">", requests, plus(count(recent().name(FAILED)), NOTHING)));
  }

  /** Returns the test that {@code critical-from} makes a fault only a warning. */
  private Test isBelowCritical() {
    if (rule instanceof SteadyRule steady && steady.criticalFrom() > 0) {
      return new Fixed(Truth.HOLDS);
    }
    if (!(rule instanceof FailureRule failures) || failures.criticalFrom() == 0) {
      return NEVER;
    }
    Numeric failed = count(LONG.name(FAILED));
    Numeric pace = times((double) rule.window().toSeconds(), count(FailureRule.FAILING));
    return all(
        comparison("<", failed, new Constant(failures.criticalFrom())),
        any(
            all(
                hasSuccess(MEDIUM),
                comparison(">", failed, plus(count(MEDIUM.name(FAILED)), FailureRule.HALF))),
            all(
                hasSuccess(recent()),
                comparison("<=", pace, times(FailureRule.HALF, count(recent().name(REQUESTS)))))));
  }

  private Test hasSuccess(Window in) {
    return comparison(">", count(in.name(REQUESTS)), plus(count(in.name(FAILED)), NOTHING));
  }

  private Test hasOnlyOutliers() {
    String name = recent().name(LatencyRule.QUICK);
    if (!(rule instanceof LatencyRule latency) || !names.contains(name)) {
      return NEVER;
    }
    Numeric requests = count(recent().name(REQUESTS));
    return all(
        comparison(">=", count(name), new Constant(LatencyRule.FEW)),
        any(
            comparison(">=", plus(count(name), LatencyRule.ONE_REQUEST), requests),
            comparison(">=", count(name), times(1 - latency.outliers(), requests))));
  }

  private Test isSlow(double limit) {
    Test isRecent = has(recent(), LatencyRule.FEW);
    return any(
        all(isAbove(SECONDS, recent(), limit), isRecent),
        all(isAbove(SECONDS, MEDIUM, limit), has(MEDIUM, ENOUGH), new Not(isRecent)));
  }

  private Test hasStopped(double limit) {
    double share = SteadyRule.STOPPED * rule.window().toMillis() / 1000;
    Numeric requests = count(recent().name(REQUESTS));
    Test isSilent = comparison("<", requests, times(share, count(SteadyRule.USUAL)));
    if (limit > 0) {
      return all(isSilent, isExpected(limit));
    }
    Test standsStill = comparison("==", requests, new Constant(0));
    return all(
        any(standsStill, all(isSet(SteadyRule.USUAL), isSilent)),
        new Not(isSet(SteadyRule.UNLESS)));
  }

  private Test isExpected(double limit) {
    Numeric usual = count(SteadyRule.USUAL);
    Test isDayOff =
        all(
            isSet(SteadyRule.QUIET_LAST_WEEK),
            comparison("<", count(SteadyRule.EARLIER), new Constant(limit)));
    return all(
        comparison(">=", usual, new Constant(limit)),
        new Not(isDayOff),
        new Not(isSet(SteadyRule.UNLESS)));
  }

  private Test isAbove(String counted, Window in, double limit) {
    return comparison(">", count(in.name(counted)), times(limit, count(in.name(REQUESTS))));
  }

  private Test has(Window in, int requests) {
    return comparison(">=", count(in.name(REQUESTS)), new Constant(requests));
  }

  private Test isSet(String name) {
    return comparison(">", count(name), new Constant(0));
  }

  private Window recent() {
    return Window.recent(rule.window());
  }

  private Numeric count(String name) {
    return names.contains(name) ? new Numeric.Column(names.indexOf(name)) : new Constant(0);
  }

  private static Numeric plus(Numeric number, double added) {
    Operation operation = added < 0 ? Operation.SUBTRACT : Operation.ADD;
    return Numeric.of(operation, number, new Constant(Math.abs(added)));
  }

  private static Numeric times(double factor, Numeric number) {
    Numeric constant = new Constant(factor);
    return factor == 0 ? constant : Numeric.of(Operation.MULTIPLY, constant, number);
  }

  private static Numeric root(Numeric number) {
    return Numeric.of(Operation.ROOT, number, number);
  }

  private static Test all(Test... parts) {
    return new Chain(List.of(parts), Truth.HOLDS);
  }

  private static Test any(Test... parts) {
    return new Chain(List.of(parts), Truth.FAILS);
  }
}
