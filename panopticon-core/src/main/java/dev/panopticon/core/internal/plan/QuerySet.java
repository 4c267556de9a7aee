package dev.panopticon.core.internal.plan;

import dev.panopticon.core.sample.Query;
import java.util.AbstractSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/**
 * A mutable set of the queries of one cluster, which keeps their plan until it is changed. Not
 * thread-safe while it is being changed.
 */
public final class QuerySet extends AbstractSet<Query> {
  private final Collection<Query> planned;
  private final Set<Query> queries;
  private boolean hasAdditions;

  /** Starts with the queries of a plan. */
  public QuerySet(Collection<Query> planned) {
    this.planned = planned;
    this.queries = new LinkedHashSet<>(planned);
  }

  /** Returns the queries with their plan, unless the set was changed. */
  Optional<Collection<Query>> planned() {
    return hasAdditions || size() != planned.size() ? Optional.empty() : Optional.of(planned);
  }

  /** Even a query that is already there ends the plan, because another cluster may need it. */
  @Override
  public boolean add(Query query) {
    hasAdditions = true;
    return queries.add(query);
  }

  @Override
  public boolean contains(Object query) {
    return queries.contains(query);
  }

  @Override
  public Iterator<Query> iterator() {
    return queries.iterator();
  }

  @Override
  public int size() {
    return queries.size();
  }
}
