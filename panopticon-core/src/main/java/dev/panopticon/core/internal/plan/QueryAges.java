package dev.panopticon.core.internal.plan;

import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Query;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** How old the answers of one fetch may be. A query that is not listed is read now. Thread-safe. */
public final class QueryAges {
  private final Map<Query, Age> ages = new ConcurrentHashMap<>();

  /** Starts without any query. */
  public QueryAges() {}

  /** Notes the age that one reader of a query accepts. The strictest reader counts. */
  public void accept(Query query, Age age) {
    ages.merge(query, age, Age::stricter);
  }

  /** Returns a query that is sent in place of another, and gives it the same age. */
  public Query rewrite(Query original, String text) {
    Query rewritten = Query.of(text);
    accept(rewritten, of(original));
    return rewritten;
  }

  /** Returns how old the answer to a query may be. */
  public Age of(Query query) {
    return ages.getOrDefault(query, Age.NOW);
  }
}
