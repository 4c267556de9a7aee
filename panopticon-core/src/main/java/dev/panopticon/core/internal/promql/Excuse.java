package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * What a query such as {@code up unless (...)} says, as the key {@code may-be-down} of rule files
 * writes it.
 *
 * @param targets the selector of all targets, including those that are excused
 * @param isOnlyForDown whether the excuse begins with {@code up == 0 and} or {@code up == 0 unless}
 */
public record Excuse(QueryFacts targets, boolean isOnlyForDown) {

  static Optional<Excuse> in(ParsedQuery query) {
    return query.root().bare() instanceof Binary filter
            && filter.operator().equals("unless")
            && filter.matching().isEmpty()
            && isUp(filter.left())
        ? Optional.of(
            new Excuse(
                QueryFacts.of(query.text(filter.left().bare())), startsWithDown(filter.right())))
        : Optional.empty();
  }

  private static boolean startsWithDown(PromqlExpression excuse) {
    String operator = "";
    PromqlExpression first = excuse.bare();
    while (first instanceof Binary set && Precedence.of(set.operator()).isSetOperator()) {
      operator = set.operator();
      first = set.left().bare();
    }
    return Precedence.of(operator) == Precedence.AND && isDown(first);
  }

  /** Returns whether every alternative of an excuse can only select targets that are down. */
  public static boolean needsDown(PromqlExpression excuse) {
    Deque<PromqlExpression> open = new ArrayDeque<>(List.of(excuse));
    while (!open.isEmpty()) {
      PromqlExpression next = open.pop().bare();
      if (next instanceof Binary set && Precedence.of(set.operator()).isSetOperator()) {
        open.push(set.left());
        if (set.operator().equals("or")) {
          open.push(set.right());
        }
      } else if (!isDown(next)) {
        return false;
      }
    }
    return true;
  }

  private static boolean isDown(PromqlExpression part) {
    return part instanceof Binary down
        && down.operator().equals("==")
        && !down.isBool()
        && isUp(down.left())
        && down.right().constant().orElse(1) == 0;
  }

  private static boolean isUp(PromqlExpression part) {
    return part.bare() instanceof Selector selector && selector.isOf("up");
  }
}
