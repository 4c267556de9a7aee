package dev.panopticon.core.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.traffic.FailureRule;
import dev.panopticon.core.traffic.LatencyRule;
import dev.panopticon.core.traffic.Need;
import dev.panopticon.core.traffic.TrafficRule;
import dev.panopticon.core.traffic.Window;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/**
 * The plan of a check on failures or latency, which counts requests in windows of several lengths.
 */
record WindowPlan(Check check, TrafficRule rule) implements RequestPlan {
  private static final String ALL_FAILURES = Window.LONG.name(Window.FAILED);

  private static final Set<String> OF_LONGER_WINDOWS =
      Set.of(
          Window.LONG.name(Window.REQUESTS),
          ALL_FAILURES,
          Window.MEDIUM.name(Window.REQUESTS),
          Window.MEDIUM.name(Window.FAILED),
          Window.MEDIUM.name(Window.SECONDS),
          FailureRule.FAILING,
          FailureRule.RETRIED);

  @Override
  public Stage stage(Input input) {
    return OF_LONGER_WINDOWS.contains(input.name()) ? Stage.LONGER_WINDOWS : Stage.PRESENT;
  }

  @Override
  public Map<Query, Need> needs(Stage stage, Snapshot current, Map<Query, Answer> earlier) {
    if (stage == Stage.PRESENT) {
      return isLatencyOfService() ? Map.of() : countsAtOnce(earlier);
    }
    if (stage != Stage.LONGER_WINDOWS || failure(current).isPresent()) {
      return Map.of();
    }
    VoterNumbers voters = VoterNumbers.of(check, rule, current, earlier);
    if (isLatencyOfService()) {
      boolean isBusy = voters.all(Window.recent(rule.window())::hasEnough);
      return RequestPlan.all(queries(stage), isBusy ? Need.NOTHING : Need.CURRENT_RESULT);
    }
    boolean isUndecided =
        inputs(stage)
            .filter(input -> input.name().equals(ALL_FAILURES))
            .filter(input -> !current.answers().keySet().containsAll(input.alternatives()))
            .anyMatch(input -> voters.need(input.name()) == Need.CURRENT_RESULT);
    Map<Query, Need> needs = new LinkedHashMap<>();
    for (Input input : inputs(stage).toList()) {
      Need need = isUndecided ? Need.CURRENT_RESULT : voters.need(input.name());
      input
          .alternatives()
          .forEach(query -> needs.merge(query, need, BinaryOperator.maxBy(Need::compareTo)));
    }
    needs.putAll(probeNeed(voters, Window.recent(rule.window())));
    return needs;
  }

  /** Such a check has its only voter from the targets, so it needs no longer window to list it. */
  private boolean isLatencyOfService() {
    return rule instanceof LatencyRule
        && check.voters().by().isEmpty()
        && check.question().names().contains(TrafficRule.TARGETS);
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
        .filter(input -> isNew || (input.name().equals(ALL_FAILURES) && lacksEarlier.test(input)))
        .flatMap(input -> input.alternatives().stream())
        .forEach(query -> needs.put(query, Need.EARLIER_RESULT));
    return needs;
  }
}
