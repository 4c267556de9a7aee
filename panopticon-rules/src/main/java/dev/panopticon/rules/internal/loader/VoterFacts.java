package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Limit;
import dev.panopticon.core.check.Condition.Test;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.expression.CompiledTest.Chain;
import dev.panopticon.rules.internal.expression.CompiledTest.Comparison;
import dev.panopticon.rules.internal.expression.Expression.Numeric;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Well-known metrics whose samples, each 0 or 1, hold for all other samples of their voter,
 * although they have labels of their own. The library sees that in the labels. PromQL cannot, so
 * exported rules take their maximum for each voter.
 */
public final class VoterFacts {
  private static final String INSTANCE = "instance";

  /** For each metric, the label of the voter that it describes. */
  private static final Map<String, String> VOTERS =
      Map.of("elasticsearch_nodes_roles", "name", "elasticsearch_version", "cluster");

  private VoterFacts() {}

  /**
   * Returns the labels by which to take the maximum of a query, if that gives a check the same
   * votes.
   *
   * @param place the index of the query's name in the check
   */
  public static Optional<List<String>> grouping(Check check, int place, Query query) {
    Question question = check.question();
    if (question.joinOn().isPresent() || question.fold().isPresent()) {
      return Optional.empty();
    }
    for (Map.Entry<String, String> fact : VOTERS.entrySet()) {
      if (isBy(check.voters().by(), fact.getValue())
          && QueryFacts.of(query.text()).isSelectorOf(fact.getKey())
          && question.inputs().get(place).maxAge().isEmpty()
          && isMaximumWorst(check, place)) {
        return Optional.of(List.of(INSTANCE, fact.getValue()));
      }
    }
    return Optional.empty();
  }

  private static boolean isBy(List<String> by, String label) {
    return by.contains(label) && List.of(INSTANCE, label).containsAll(by);
  }

  /** Returns whether the number is only tested for 0, which can only make a vote better. */
  private static boolean isMaximumWorst(Check check, int place) {
    return check.question().value().stream()
            .noneMatch(value -> reads((Numeric) value.formula(), place))
        && Stream.of(check.bands().valid(), check.idle())
            .flatMap(Optional::stream)
            .allMatch(condition -> allows(condition.test(), place, /* mayTestForZero= */ false))
        && Stream.concat(Stream.of(check.bands().healthy()), check.bands().warning().stream())
            .map(Condition::test)
            .allMatch(test -> allows(test, place, /* mayTestForZero= */ true));
  }

  private static boolean allows(Test test, int place, boolean mayTestForZero) {
    if (test instanceof Chain chain) {
      return chain.parts().stream().allMatch(part -> allows(part, place, mayTestForZero));
    }
    if (test instanceof Limit limit) {
      return limit.place() != place
          || (mayTestForZero
              && limit.limit() == 0
              && limit.equal() == Truth.HOLDS
              && limit.greater() == Truth.FAILS);
    }
    return test instanceof Comparison both
        && !reads(both.left(), place)
        && !reads(both.right(), place);
  }

  @SuppressWarnings("ReferenceEquality") // a shortcut: a shared operand is visited once
  private static boolean reads(Numeric number, int place) {
    return number instanceof Numeric.Computed computed
        ? reads(computed.left(), place)
            || (computed.right() != computed.left() && reads(computed.right(), place))
        : number.equals(new Numeric.Column(place));
  }
}
