package dev.panopticon.rules.internal.promql;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import java.util.Optional;
import java.util.stream.Stream;

/** Looks into queries that may be in the dialect of another engine, where that is no error. */
public final class Queries {
  private Queries() {}

  /** Returns whether the outermost part of a query is this function or aggregation. */
  public static boolean isCall(String name, String query) {
    return QueryFacts.of(query).tree().orElse(null) instanceof PromqlExpression.Call call
        && call.name().equals(name);
  }

  /** Returns the name of the first metric in a query, or an empty string. */
  public static String metric(String query) {
    return QueryFacts.of(query).metrics().stream().findFirst().orElse("");
  }

  /**
   * Returns whether a query reads the default of a pack for a metric that the file does not name.
   */
  public static boolean isUnnamed(String query) {
    return Stream.of("unnamed_counter", "unnamed_histogram").anyMatch(metric(query)::startsWith);
  }

  /** Returns a query as a selector that saved samples can answer, if it is one. */
  public static Optional<Selector> plain(Query query) {
    QueryFacts facts = QueryFacts.of(query.text()).withoutExcuseOfDown();
    if (facts.form() == QueryFacts.Form.COMPUTED) {
      return Optional.empty(); // spares these queries the cost of an exception
    }
    try {
      return Optional.of(Selector.parse(facts.text()));
    } catch (IllegalArgumentException computed) {
      return Optional.empty();
    }
  }

  /** Returns the text of a part of a query, with its first selector left out. */
  public static String withoutSelector(PromqlExpression part, ParsedQuery query) {
    return query.with(part, part.selectors().get(0), "");
  }
}
