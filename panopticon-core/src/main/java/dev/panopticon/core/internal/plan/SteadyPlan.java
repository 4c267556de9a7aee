package dev.panopticon.core.internal.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.traffic.Need;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.RequestDefinition;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The plan of a check on steady traffic. */
final class SteadyPlan implements RequestPlan {
  private final Check check;
  private final SteadyRule rule;
  private final Query yesterday;
  private final Query bound;
  private final List<Query> present;
  private final List<Query> aboutThePast;

  private SteadyPlan(Check check, SteadyRule rule, Query yesterday, Query bound) {
    this.check = check;
    this.rule = rule;
    this.yesterday = yesterday;
    this.bound = bound;
    this.present = queries(Stage.PRESENT);
    this.aboutThePast =
        Stream.concat(queries(Stage.LOW_TRAFFIC).stream(), queries(Stage.EXCUSES).stream())
            .toList();
  }

  static Optional<RequestPlan> of(Check check, SteadyRule rule) {
    Optional<Query> bound =
        check.requests().map(RatedRequests::definition).flatMap(RequestDefinition::upperBound);
    return check.question().inputs().stream()
        .filter(input -> input.name().equals(SteadyRule.USUAL))
        .map(input -> input.alternatives().get(0))
        .findFirst()
        // An application may have replaced the query.
        .filter(usual -> PlannedQueries.age(check, usual) == Age.STEP)
        .map(usual -> new SteadyPlan(check, rule, usual, bound.orElse(usual)));
  }

  @Override
  public Stage stage(Input input) {
    if (SteadyRule.ABOUT_THE_PAST.contains(input.name())) {
      return Stage.LOW_TRAFFIC;
    }
    // A workload has a second excuse, its absence, which cannot be merged with that of others.
    boolean isExpensiveExcuse =
        input.name().equals(SteadyRule.UNLESS)
            && (input.alternatives().size() > 1
                || input.alternatives().stream()
                    .anyMatch(query -> QueryPlan.stage(query, age(query)) != Stage.PRESENT));
    return isExpensiveExcuse ? Stage.EXCUSES : Stage.PRESENT;
  }

  @Override
  public Check check() {
    return check;
  }

  @Override
  public List<Query> present() {
    return present;
  }

  /** Returns the query for the usual traffic. */
  Query yesterday() {
    return yesterday;
  }

  /** Returns a cheaper query, which stands in for that while traffic is at least half as high. */
  Query bound() {
    return bound;
  }

  List<Query> aboutThePast() {
    return aboutThePast;
  }

  @Override
  public Map<Query, Need> needs(Stage stage, Snapshot current) {
    if (stage.compareTo(Stage.PAST) < 0
        || stage == Stage.EXPENSIVE
        || hasFailedBefore(stage, current)) {
      return Map.of();
    }
    VoterNumbers voters = voters(current, input -> stage(input).compareTo(stage) < 0);
    if (stage == Stage.PAST) {
      return Map.of(bound, voters.need(SteadyRule.USUAL));
    }
    Map<Query, Need> needs = new LinkedHashMap<>();
    // The second alternative of the usual rate comes again as an input of its own, which decides.
    for (Input input : inputs(stage).toList()) {
      input.alternatives().forEach(query -> needs.put(query, voters.need(input.name())));
    }
    if (voters.need(SteadyRule.UNLESS) == Need.CURRENT_RESULT) {
      // Traffic that has stopped need not wait for another stage.
      queries(Stage.EXCUSES).forEach(query -> needs.put(query, Need.CURRENT_RESULT));
    }
    // An excuse that a user wrote may be skipped, but is never old.
    needs.replaceAll((query, need) ->
        need == Need.EARLIER_RESULT && age(query) == Age.NOW ? Need.CURRENT_RESULT : need);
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

  /** Returns whether the answers so far prove that there is no new loss of traffic. */
  boolean excludesLoss(Snapshot current) {
    return failure(current).isEmpty()
        && voters(current, input -> stage(input) != Stage.LOW_TRAFFIC).all(rule::excludesLoss);
  }

  /** Collects the usual traffic or its bound, and the answers of some inputs. */
  private VoterNumbers voters(Snapshot current, Predicate<Input> isWanted) {
    VoterNumbers voters = new VoterNumbers(check, rule, current.replicas());
    boolean isExact = current.answer(yesterday) instanceof Answer.Samples;
    voters.add(SteadyRule.USUAL, current.answer(isExact ? yesterday : bound));
    for (Input input : check.question().inputs().stream().filter(isWanted).toList()) {
      input.alternatives().forEach(query -> voters.add(input.name(), current.answer(query)));
    }
    return voters;
  }
}
