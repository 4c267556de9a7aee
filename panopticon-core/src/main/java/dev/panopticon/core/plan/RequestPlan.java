package dev.panopticon.core.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.promql.RangeDurations;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.traffic.FailureGuard;
import dev.panopticon.core.traffic.FailureRule;
import dev.panopticon.core.traffic.Need;
import dev.panopticon.core.traffic.SteadyRule;
import dev.panopticon.core.traffic.TrafficRule;
import dev.panopticon.core.traffic.Window;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The stages of the queries of one request check, and what its voters need from them.
 *
 * @param stages the stage of each of the check's inputs, by name
 */
record RequestPlan(Check check, TrafficRule rule, Map<String, Stage> stages) {
  private static final Set<String> OF_LONGER_WINDOWS =
      Set.of(
          Window.LONG.name(Window.REQUESTS),
          Window.MEDIUM.name(Window.REQUESTS),
          Window.MEDIUM.name(Window.FAILED),
          Window.MEDIUM.name(Window.SECONDS),
          FailureRule.FAILING,
          FailureRule.RETRIED);

  /** Returns the plan of a check, or nothing if all of its queries are always needed. */
  static Optional<RequestPlan> of(Check check) {
    TrafficRule rule =
        check.question().value().flatMap(value -> TrafficRule.of(value.formula())).orElse(null);
    // The traffic of a host is the sum over its instances, which only the evaluation knows.
    if (rule == null || (rule instanceof SteadyRule && check.voters().by().contains("host"))) {
      return Optional.empty();
    }
    Map<String, Stage> stages = new HashMap<>();
    check.question().inputs().forEach(input -> stages.put(input.name(), stage(rule, input)));
    return Optional.of(new RequestPlan(check, rule, stages));
  }

  private static Stage stage(TrafficRule rule, Input input) {
    if (!(rule instanceof SteadyRule)) {
      return OF_LONGER_WINDOWS.contains(input.name()) ? Stage.LONGER_WINDOWS : Stage.PRESENT;
    }
    return switch (input.name()) {
      case SteadyRule.USUAL -> Stage.PAST;
      case SteadyRule.EARLIER, SteadyRule.QUIET_LAST_WEEK, SteadyRule.QUIETEST -> Stage.LOW_TRAFFIC;
      case SteadyRule.UNLESS ->
          queries(input).stream().map(Query::text).anyMatch(RangeDurations::hasLongRange)
              ? Stage.EXCUSES
              : Stage.PRESENT;
      default -> Stage.PRESENT;
    };
  }

  /** The second alternative of the usual rate is also an input of its own, in a later stage. */
  private static List<Query> queries(Input input) {
    List<Query> all = input.alternatives();
    return input.name().equals(SteadyRule.USUAL) ? all.subList(0, 1) : all;
  }

  private Stream<Input> inputs(Stage stage) {
    return check.question().inputs().stream().filter(input -> stages.get(input.name()) == stage);
  }

  List<Query> unconditional() {
    return inputs(Stage.PRESENT).flatMap(input -> queries(input).stream()).toList();
  }

  /**
   * Returns a failed answer of the first stage. The check is then unknown whatever else is read.
   */
  Optional<Answer> failure(Snapshot current) {
    return unconditional().stream()
        .map(current::answer)
        .filter(Answer.Failed.class::isInstance)
        .findFirst();
  }

  Map<Query, Need> needs(Stage stage, Snapshot current, Map<Query, Answer> earlier) {
    if (stage == Stage.PRESENT) {
      return countsAtOnce(earlier);
    }
    if (!stages.containsValue(stage)) {
      return Map.of();
    }
    VoterNumbers voters = new VoterNumbers(check, rule, current.replicas());
    for (Input input : check.question().inputs()) {
      Stage own = stages.getOrDefault(input.name(), Stage.PRESENT);
      for (Query query : input.alternatives()) {
        Answer answer = current.answers().get(query);
        if (own.compareTo(stage) < 0) {
          if (answer instanceof Answer.Failed && queries(input).contains(query)) {
            return Map.of();
          }
          voters.add(input.name(), answer);
        } else if (own == Stage.LONGER_WINDOWS) {
          voters.add(input.name(), answer instanceof Answer.Samples ? answer : earlier.get(query));
        }
      }
    }
    Map<Query, Need> needs = new LinkedHashMap<>();
    for (Input input : inputs(stage).toList()) {
      queries(input).forEach(query -> needs.put(query, voters.need(input.name())));
    }
    FailureGuard guard =
        check.question().value().flatMap(value -> FailureGuard.of(value.formula())).orElse(null);
    if (guard != null) {
      guard.probe().ifPresent(probe -> needs.put(probe, probeNeed(guard, voters)));
    }
    return needs;
  }

  /**
   * Without earlier counts, a check is new or had a fault in the last round. All of its counts then
   * go into the first stage, because on a slow server there may be no time for a second.
   */
  private Map<Query, Need> countsAtOnce(Map<Query, Answer> earlier) {
    boolean hasEarlier =
        inputs(Stage.LONGER_WINDOWS)
            .filter(input -> input.name().startsWith(Window.REQUESTS))
            .limit(1) // the longest window
            .allMatch(input -> earlier.keySet().containsAll(queries(input)));
    Map<Query, Need> needs = new LinkedHashMap<>();
    inputs(Stage.LONGER_WINDOWS)
        .filter(input -> !hasEarlier && !input.name().equals(FailureRule.RETRIED))
        .flatMap(input -> queries(input).stream())
        .forEach(query -> needs.put(query, Need.EARLIER_RESULT));
    return needs;
  }

  /** A series of failures shows that the labels fit, except that a word may have two spellings. */
  private Need probeNeed(FailureGuard guard, VoterNumbers voters) {
    if (voters.anyHas(Window.recent(rule.window()).name(Window.FAILED))) {
      boolean hasWords = guard.series().conditions().anyMatch(one -> !one.words().isEmpty());
      return hasWords ? Need.EARLIER_RESULT : Need.NOTHING;
    }
    return voters.isEmpty() ? Need.EARLIER_RESULT : Need.CURRENT_RESULT;
  }
}
