package dev.panopticon.core.internal.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.Need;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Function;

/**
 * The plan of a check on failures or latency, which counts requests in windows of several lengths.
 */
final class WindowPlan implements RequestPlan {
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

  private final Check check;
  private final TrafficRule rule;
  private final List<Query> present;
  private final List<Input> ofLongerWindows;

  WindowPlan(Check check, TrafficRule rule) {
    this.check = check;
    this.rule = rule;
    this.present = queries(Stage.PRESENT);
    this.ofLongerWindows = inputs(Stage.LONGER_WINDOWS).toList();
  }

  @Override
  public Check check() {
    return check;
  }

  @Override
  public List<Query> present() {
    return present;
  }

  @Override
  public Stage stage(Input input) {
    return OF_LONGER_WINDOWS.contains(input.name()) ? Stage.LONGER_WINDOWS : Stage.PRESENT;
  }

  @Override
  public Map<Query, Need> needs(Stage stage, Snapshot current) {
    if (stage == Stage.PRESENT) {
      return needs(name -> name.equals(FailureRule.RETRIED) ? Need.NOTHING : Need.EARLIER_RESULT);
    }
    if (stage.compareTo(Stage.LONGER_WINDOWS) > 0 || failure(current).isPresent()) {
      return Map.of();
    }
    VoterNumbers voters = VoterNumbers.of(check, rule, current);
    if (stage == Stage.FAILURES) {
      return needs(name -> name.equals(ALL_FAILURES) ? voters.need(name) : Need.NOTHING);
    }
    Map<Query, Need> needs = needs(voters::need);
    check
        .requests()
        .flatMap(RatedRequests::guard)
        .ifPresent(
            guard -> guard.probe().ifPresent(probe -> needs.put(probe, probeNeed(guard, voters))));
    return needs;
  }

  private Map<Query, Need> needs(Function<String, Need> byName) {
    Map<Query, Need> needs = new LinkedHashMap<>();
    for (Input input : ofLongerWindows) {
      Need need = byName.apply(input.name());
      if (need != Need.NOTHING) {
        input
            .alternatives()
            .forEach(query -> needs.merge(query, need, BinaryOperator.maxBy(Need::compareTo)));
      }
    }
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
