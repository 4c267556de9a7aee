package dev.panopticon.core.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.traffic.FailureRule;
import dev.panopticon.core.traffic.Need;
import dev.panopticon.core.traffic.TrafficRule;
import dev.panopticon.core.traffic.Window;
import java.util.Map;
import java.util.Set;

/**
 * The plan of a check whose voters, such as routes, matter only if they fail. Without a failure in
 * the last half hour, it only needs the requests of that time, which list the voters.
 */
record RoutePlan(Check check, TrafficRule rule) implements RequestPlan {
  private static final String FAILURES = Window.LONG.name(Window.FAILED);
  private static final String REQUESTS = Window.LONG.name(Window.REQUESTS);

  /** Returns whether neither the successes of a voter nor its silence can change a verdict. */
  static boolean suits(Check check, TrafficRule rule) {
    return rule instanceof FailureRule failures
        && !failures.successesProveWork()
        && failures.limits().otherwise() == Rating.WARNING
        && check.voters().expected() == 0
        && !Set.of("host", "instance").containsAll(check.voters().by());
  }

  @Override
  public Stage stage(Input input) {
    return Set.of(FAILURES, TrafficRule.TARGETS).contains(input.name())
        ? Stage.PRESENT
        : Stage.LONGER_WINDOWS;
  }

  @Override
  public Map<Query, Need> needs(Stage stage, Snapshot current, Map<Query, Answer> earlier) {
    if (stage == Stage.PRESENT && !earlier.keySet().containsAll(queries(REQUESTS))) {
      return RequestPlan.all(queries(REQUESTS), Need.EARLIER_RESULT);
    }
    if (stage != Stage.LONGER_WINDOWS || failure(current).isPresent()) {
      return Map.of();
    }
    VoterNumbers voters = VoterNumbers.of(check, rule, current, earlier);
    Need ofDetails = voters.need(FailureRule.FAILING);
    Map<Query, Need> needs = RequestPlan.all(queries(stage), ofDetails);
    if (ofDetails == Need.NOTHING) {
      needs.putAll(RequestPlan.all(queries(REQUESTS), Need.EARLIER_RESULT));
      // A voter that has been idle since it failed recovers with its next request.
      if (!voters.isEmpty() && !voters.all(one -> !one.has(FAILURES) || one.get(REQUESTS) > 0)) {
        String recent = Window.recent(rule.window()).name(Window.REQUESTS);
        needs.putAll(RequestPlan.all(queries(recent), Need.CURRENT_RESULT));
      }
    }
    needs.putAll(probeNeed(voters, Window.LONG));
    return needs;
  }
}
