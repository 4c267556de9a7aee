package dev.panopticon.core.check;

import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * The formula for the value of a request check. It applies the check's rule to rows.
 *
 * @param places the place of each query in a row, by its name
 */
record TrafficFormula(TrafficRule rule, Map<String, Integer> places)
    implements ToDoubleFunction<Row> {

  /** The queries that a source leaves unread if no result could change the rating. */
  private static final Set<String> SKIPPABLE =
      Set.of(
          FailureRule.RETRIED,
          SteadyRule.USUAL,
          SteadyRule.EARLIER,
          SteadyRule.QUIET_LAST_WEEK,
          SteadyRule.QUIETEST,
          SteadyRule.UNLESS);

  /** Returns whether a query without a result may not have been read, so that 0 would be wrong. */
  static boolean mayBeUnread(Check check, String name) {
    return SKIPPABLE.contains(name) && check.requests().isPresent();
  }

  /** Returns the formula of a check, if it is a request check. */
  static Optional<TrafficFormula> of(Check check) {
    return check.requests().map(one -> new TrafficFormula(one.rule(), one.places()));
  }

  /** Returns the queries of a question, and the probe of its guard if it has one. */
  static List<Query> queries(Question question) {
    Optional<Query> probe =
        question
            .value()
            .flatMap(Measure::requests)
            .flatMap(RatedRequests::guard)
            .flatMap(FailureGuard::probe);
    return Stream.concat(question.queries().stream(), probe.stream()).toList();
  }

  /**
   * Returns the answers to a question as if the counter had begun with the short window. It is
   * empty if one of those has failed too.
   */
  Optional<Snapshot> withoutLongerWindows(Question question, Snapshot snapshot) {
    Map<Query, Answer> answers = new HashMap<>();
    question.queries().forEach(query -> answers.put(query, snapshot.answer(query)));
    Map<String, Query> byName = new HashMap<>();
    question.inputs().forEach(input -> byName.put(input.name(), input.alternatives().get(0)));
    for (Window longer : List.of(Window.MEDIUM, Window.LONG)) {
      for (String counted : longer.names().keySet()) {
        Query query = byName.get(longer.name(counted));
        Query recent = byName.get(Window.recent(rule.window()).name(counted));
        if (query != null && recent != null) {
          answers.put(query, snapshot.answer(recent));
        }
      }
    }
    // An excuse needs an answer: calls are only taken for retried if that is seen.
    Query retried = byName.get(FailureRule.RETRIED);
    if (retried != null && snapshot.answer(retried) instanceof Answer.Failed) {
      answers.put(retried, new Answer.Samples(List.of(), List.of(), List.of()));
    }
    return answers.values().stream().allMatch(Answer.Samples.class::isInstance)
        ? Optional.of(snapshot.with(answers))
        : Optional.empty();
  }

  /** Returns the place of each name in a row. */
  static Map<String, Integer> places(List<String> names) {
    Map<String, Integer> places = new HashMap<>();
    for (int place = 0; place < names.size(); place++) {
      places.putIfAbsent(names.get(place), place);
    }
    return places;
  }

  @Override
  public double applyAsDouble(Row row) {
    return rule.value(numbers(row));
  }

  Condition condition(String text, Predicate<TrafficRule.Numbers> holds) {
    return Condition.of(text, row -> holds.test(numbers(row)));
  }

  String describe(Rating rating, Row row) {
    return rule.describe(rating, numbers(row));
  }

  TrafficRule.Numbers numbers(Row row) {
    return new TrafficRule.Numbers() {
      @Override
      public double get(String name) {
        Integer place = places.get(name);
        return place == null ? 0 : row.number(place);
      }

      @Override
      public boolean has(String name) {
        Integer place = places.get(name);
        return place != null && !row.isAbsent(place);
      }
    };
  }
}
