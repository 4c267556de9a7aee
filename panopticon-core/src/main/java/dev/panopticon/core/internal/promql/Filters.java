package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Finds whether a query can lose a result although all the series that it reads are there. */
final class Filters {
  private static final Set<String> OPERATORS =
      Set.of("==", "!=", "<", "<=", ">", ">=", "and", "unless");
  private static final Set<String> FUNCTIONS =
      Set.of("absent", "absent_over_time", "topk", "bottomk");

  private Filters() {}

  static boolean isFilter(PromqlExpression query) {
    Set<PromqlExpression> filters = Collections.newSetFromMap(new IdentityHashMap<>());
    List<PromqlExpression> parts = query.all();
    // Operands come first, without recursion, because the tree of a long sum is deep.
    for (int i = parts.size() - 1; i >= 0; i--) {
      if (isFilter(parts.get(i), filters)) {
        filters.add(parts.get(i));
      }
    }
    return filters.contains(query);
  }

  private static boolean isFilter(PromqlExpression part, Set<PromqlExpression> filters) {
    if (part instanceof Binary binary && binary.operator().equals("or")) {
      return filters.containsAll(part.operands());
    }
    return (part instanceof Binary binary
            && OPERATORS.contains(binary.operator())
            && !binary.isBool())
        || (part instanceof Call call && FUNCTIONS.contains(call.name().toLowerCase(Locale.ROOT)))
        || part.operands().stream().anyMatch(filters::contains);
  }
}
