package dev.panopticon.core.internal.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.traffic.Need;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The stages of the queries of one request check, and what its voters need from them. */
sealed interface RequestPlan permits WindowPlan, SteadyPlan {
  /** Returns the plan of a check, or nothing if all of its queries are always needed. */
  static Optional<RequestPlan> of(Check check) {
    Optional<TrafficRule> rule = check.requests().map(RatedRequests::rule);
    if (rule.orElse(null) instanceof SteadyRule steady) {
      // The traffic of a host is the sum over its instances, which only the evaluation knows.
      return check.voters().by().contains("host") ? Optional.empty() : SteadyPlan.of(check, steady);
    }
    return rule.map(other -> new WindowPlan(check, other));
  }

  Check check();

  Stage stage(Input input);

  /** Returns the need for each query that is sent in a stage, besides the unconditional ones. */
  Map<Query, Need> needs(Stage stage, Snapshot current);

  default Age age(Query query) {
    return PlannedQueries.age(check(), query);
  }

  /** Returns the queries of the first stage, which are always sent. */
  List<Query> present();

  default Stream<Input> inputs(Stage stage) {
    return check().question().inputs().stream().filter(input -> stage(input) == stage);
  }

  default List<Query> queries(Stage stage) {
    return inputs(stage).flatMap(input -> input.alternatives().stream()).toList();
  }

  /**
   * Returns a failed answer of the first stage. The check is then unknown whatever else is read.
   */
  default Optional<Answer> failure(Snapshot current) {
    for (Query query : present()) {
      if (current.answer(query) instanceof Answer.Failed failed) {
        return Optional.of(failed);
      }
    }
    return Optional.empty();
  }
}
