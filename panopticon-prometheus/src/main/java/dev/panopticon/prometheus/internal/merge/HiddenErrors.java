package dev.panopticon.prometheus.internal.merge;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import java.util.List;

/**
 * Finds operations in which merging could hide that a query is invalid.
 *
 * <p>VictoriaMetrics may evaluate one side of an operator first, and read only the matching series
 * for the other side. Merging changes which series those are. So a join on the second side that is
 * rejected for its duplicate series could succeed in the merged query.
 */
final class HiddenErrors {
  private HiddenErrors() {}

  static boolean arePossibleIn(Binary binary) {
    PromqlExpression second = binary.operator().equals("and") ? binary.left() : binary.right();
    return !binary.operator().equals("or")
        && isOfVectors(binary)
        && second.all().stream().anyMatch(part -> part instanceof Binary join && mayFail(join));
  }

  private static boolean isOfVectors(Binary binary) {
    return binary.left().isVector() && binary.right().isVector();
  }

  private static boolean mayFail(Binary join) {
    if (Widening.SET_OPERATORS.contains(join.operator()) || !isOfVectors(join)) {
      return false;
    }
    List<Grouping> matching = join.matching();
    if (matching.isEmpty()) {
      return join.uses("label_replace", "label_join");
    }
    String many = matching.size() > 1 ? matching.get(1).keyword() : "";
    return !(many.equals("group_left") || isUnique(join.left(), matching.get(0)))
        || !(many.equals("group_right") || isUnique(join.right(), matching.get(0)));
  }

  /** Returns whether a side certainly has at most one series for each match. */
  private static boolean isUnique(PromqlExpression side, Grouping matching) {
    if (!(side.bare() instanceof Call call) || !(call.isAggregation() || picksOne(call))) {
      return false;
    }
    Grouping kept = call.grouping().orElse(new Grouping("by", List.of()));
    return kept.keyword().equals("by")
        && kept.labels().stream()
            .allMatch(
                label -> matching.labels().contains(label) == matching.keyword().equals("on"));
  }

  private static boolean picksOne(Call call) {
    return call.name().equals("topk")
        && !call.operands().isEmpty()
        && call.operands().get(0).constant().orElse(0) == 1;
  }
}
