package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Limit;
import dev.panopticon.core.check.Condition.Test;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.promql.PromqlException;
import dev.panopticon.core.promql.PromqlParser;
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
    return VOTERS.entrySet().stream()
        .filter(fact -> selects(query, fact.getKey()))
        .filter(fact -> isBy(check.voters().by(), fact.getValue()))
        .filter(fact -> question.joinOn().isEmpty() && question.fold().isEmpty())
        .filter(
            fact -> question.inputs().get(place).maxAge().isEmpty() && isMaximumWorst(check, place))
        .map(fact -> List.of(INSTANCE, fact.getValue()))
        .findFirst();
  }

  private static boolean isBy(List<String> by, String label) {
    return by.contains(label) && List.of(INSTANCE, label).containsAll(by);
  }

  private static boolean selects(Query query, String metric) {
    try {
      return PromqlParser.parseSelector(query.text()).name().equals(Optional.of(metric));
    } catch (PromqlException notASelector) {
      return false;
    }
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

  private static boolean reads(Numeric number, int place) {
    return number instanceof Numeric.Computed computed
        ? reads(computed.left(), place)
            || (computed.right() != computed.left() && reads(computed.right(), place))
        : number.equals(new Numeric.Column(place));
  }
}
