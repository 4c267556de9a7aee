package dev.panopticon.core.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.promql.RangeDurations;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.traffic.CounterQueries;
import dev.panopticon.core.traffic.Need;
import dev.panopticon.core.traffic.SteadyRule;
import dev.panopticon.core.traffic.Window;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The plan of a check on steady traffic.
 *
 * @param yesterday the query for the usual traffic
 * @param bound a cheaper query, which stands in for it while traffic is at least half as high
 */
record SteadyPlan(Check check, SteadyRule rule, Query yesterday, Query bound)
    implements RequestPlan {
  static Optional<RequestPlan> of(Check check, SteadyRule rule) {
    return firstQuery(check, SteadyRule.USUAL)
        .map(usual -> new SteadyPlan(check, rule, usual, CounterQueries.upperBound(usual)));
  }

  private static Optional<Query> firstQuery(Check check, String name) {
    return check.question().inputs().stream()
        .filter(input -> input.name().equals(name))
        .map(input -> input.alternatives().get(0))
        .findFirst();
  }

  /** Returns the query with which a check on failures counts the same requests for half an hour. */
  Optional<Query> halfHour() {
    return firstQuery(check, Window.recent(rule.window()).name(Window.REQUESTS))
        .map(recent -> CounterQueries.overLongWindow(recent, rule.window()));
  }

  @Override
  public Stage stage(Input input) {
    return switch (input.name()) {
      case SteadyRule.USUAL, SteadyRule.EARLIER, SteadyRule.QUIET_LAST_WEEK, SteadyRule.QUIETEST ->
          Stage.LOW_TRAFFIC;
      case SteadyRule.UNLESS ->
          input.alternatives().stream().map(Query::text).anyMatch(RangeDurations::hasLongRange)
              ? Stage.EXCUSES
              : Stage.PRESENT;
      default -> Stage.PRESENT;
    };
  }

  List<Query> aboutThePast() {
    return Stream.concat(queries(Stage.LOW_TRAFFIC).stream(), queries(Stage.EXCUSES).stream())
        .toList();
  }

  @Override
  public Map<Query, Need> needs(Stage stage, Snapshot current, Map<Query, Answer> earlier) {
    if (stage.compareTo(Stage.PAST) < 0 || hasFailedBefore(stage, current)) {
      return Map.of();
    }
    VoterNumbers voters = new VoterNumbers(check, rule, current.replicas());
    addAnswers(voters, current, input -> stage(input).compareTo(stage) < 0);
    if (stage == Stage.PAST) {
      return Map.of(bound, voters.need(SteadyRule.USUAL));
    }
    Map<Query, Need> needs = new LinkedHashMap<>();
    // The second alternative of the usual rate comes again as an input of its own, which decides.
    for (Input input : inputs(stage).toList()) {
      input.alternatives().forEach(query -> needs.put(query, voters.need(input.name())));
    }
    return needs;
  }

  private boolean hasFailedBefore(Stage stage, Snapshot current) {
    List<Query> sent = new ArrayList<>(List.of(bound));
    if (stage == Stage.EXCUSES) {
      sent.addAll(queries(Stage.LOW_TRAFFIC));
    }
    return failure(current).isPresent()
        || sent.stream().map(current.answers()::get).anyMatch(Answer.Failed.class::isInstance);
  }

  /** Adds the usual traffic or its bound, and the answers of some inputs. */
  void addAnswers(VoterNumbers voters, Snapshot current, Predicate<Input> isWanted) {
    boolean isExact = current.answer(yesterday) instanceof Answer.Samples;
    voters.add(SteadyRule.USUAL, current.answer(isExact ? yesterday : bound));
    for (Input input : check.question().inputs().stream().filter(isWanted).toList()) {
      input.alternatives().forEach(query -> voters.add(input.name(), current.answer(query)));
    }
  }
}
