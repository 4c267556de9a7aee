package dev.panopticon.core.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.traffic.FailureGuard;
import dev.panopticon.core.traffic.FailureRule;
import dev.panopticon.core.traffic.Need;
import dev.panopticon.core.traffic.TrafficRule;
import dev.panopticon.core.traffic.Window;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/**
 * The plan of a check on failures or latency, which counts requests in windows of several lengths.
 */
final class WindowPlan implements RequestPlan {
  private static final Set<String> SHORT_WINDOW =
      Set.copyOf(Window.recent(Duration.ZERO).names().values());
  private static final String ALL_FAILURES = Window.LONG.name(Window.FAILED);

  private static final Set<String> DETAILS =
      Set.of(
          Window.LONG.name(Window.REQUESTS),
          Window.MEDIUM.name(Window.REQUESTS),
          Window.MEDIUM.name(Window.FAILED),
          Window.MEDIUM.name(Window.SECONDS),
          FailureRule.FAILING,
          FailureRule.RETRIED);

  private final Check check;
  private final TrafficRule rule;

  /** The inputs that decide which details are needed, but can wait while nothing fails. */
  private final Set<String> deciding;

  WindowPlan(Check check, TrafficRule rule) {
    this.check = check;
    this.rule = rule;
    this.deciding = ratesOnlyFailures(check, rule) ? SHORT_WINDOW : Set.of(ALL_FAILURES);
  }

  /** Neither the successes of a route nor its silence change any verdict. */
  private static boolean ratesOnlyFailures(Check check, TrafficRule rule) {
    return rule instanceof FailureRule failures
        && !failures.successesProveWork()
        && check.voters().expected() == 0
        && !Set.of("host", "instance").containsAll(check.voters().by());
  }

  @Override
  public Check check() {
    return check;
  }

  @Override
  public Stage stage(Input input) {
    return DETAILS.contains(input.name()) || deciding.contains(input.name())
        ? Stage.LONGER_WINDOWS
        : Stage.PRESENT;
  }

  @Override
  public Map<Query, Need> needs(Stage stage, Snapshot current, Map<Query, Answer> earlier) {
    if (stage == Stage.PRESENT) {
      return countsAtOnce(earlier);
    }
    if (stage != Stage.LONGER_WINDOWS || failure(current).isPresent()) {
      return Map.of();
    }
    VoterNumbers voters = new VoterNumbers(check, rule, current.replicas());
    for (Input input : check.question().inputs()) {
      for (Query query : input.alternatives()) {
        Answer answer = current.answer(query);
        voters.add(input.name(), answer instanceof Answer.Samples ? answer : earlier.get(query));
      }
    }
    boolean isUndecided =
        inputs(stage)
            .filter(input -> deciding.contains(input.name()))
            .filter(input -> !current.answers().keySet().containsAll(input.alternatives()))
            .anyMatch(input -> voters.need(input.name()) == Need.CURRENT_RESULT);
    Map<Query, Need> needs = new LinkedHashMap<>();
    for (Input input : inputs(stage).toList()) {
      Need need = isUndecided ? Need.CURRENT_RESULT : voters.need(input.name());
      input
          .alternatives()
          .forEach(query -> needs.merge(query, need, BinaryOperator.maxBy(Need::compareTo)));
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
    Predicate<Input> lacksEarlier = input -> !earlier.keySet().containsAll(input.alternatives());
    boolean isNew =
        inputs(Stage.LONGER_WINDOWS)
            .filter(input -> input.name().startsWith(Window.REQUESTS))
            .limit(1) // the longest window
            .anyMatch(lacksEarlier);
    Map<Query, Need> needs = new LinkedHashMap<>();
    inputs(Stage.LONGER_WINDOWS)
        .filter(input -> !input.name().equals(FailureRule.RETRIED))
        .filter(input -> isNew || (deciding.contains(input.name()) && lacksEarlier.test(input)))
        .flatMap(input -> input.alternatives().stream())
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
