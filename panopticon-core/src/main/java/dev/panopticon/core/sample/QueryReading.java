package dev.panopticon.core.sample;

import dev.panopticon.core.internal.engine.CompiledQuery;
import dev.panopticon.core.internal.lazy.RecentCache;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How a source without a server reads a query.
 *
 * @param selectors the selectors of the query; none if it cannot be answered
 * @param computation how the answer is computed, or null if the query is a plain selector
 * @param problem why a selector cannot be read, or the empty string
 */
record QueryReading(List<Selector> selectors, @Nullable CompiledQuery computation, String problem) {
  private static final RecentCache<QueryReading> RECENT = new RecentCache<>(200_000);

  /** Reads a query. An excuse for targets that are down is left out, so that none is excused. */
  static QueryReading of(Query query) {
    QueryFacts facts = QueryFacts.of(query.text()).withoutExcuseOfDown();
    return RECENT.get(facts.text(), any -> read(facts));
  }

  private static QueryReading read(QueryFacts facts) {
    if (facts
        .parsed()
        .filter(one -> !(one.root() instanceof PromqlExpression.Selector))
        .isPresent()) {
      return computed(facts);
    }
    try {
      return new QueryReading(List.of(Selector.parse(facts.text())), null, "");
    } catch (IllegalArgumentException notPlain) {
      return refused(notPlain);
    }
  }

  private static QueryReading computed(QueryFacts facts) {
    CompiledQuery compiled = CompiledQuery.of(facts.text());
    try {
      return new QueryReading(
          compiled.selectors().stream().map(Selector::of).distinct().toList(), compiled, "");
    } catch (PromqlException unreadable) {
      return refused(unreadable);
    }
  }

  private static QueryReading refused(RuntimeException reason) {
    return new QueryReading(List.of(), null, String.valueOf(reason.getMessage()));
  }

  /** Returns whether one scrape is not enough to answer it. */
  boolean readsOtherTimes() {
    return computation != null && computation.readsOtherTimes();
  }
}
