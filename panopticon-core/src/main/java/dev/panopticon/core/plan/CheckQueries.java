package dev.panopticon.core.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.sample.Query;
import java.util.AbstractSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The queries of some checks. To most sources this is an ordinary set, but one that uses a {@link
 * QueryPlan} can see the checks. A copy gives the same ratings at a higher cost.
 */
public final class CheckQueries extends AbstractSet<Query> {
  private final Set<Query> queries = new LinkedHashSet<>();
  private List<Check> checks;
  private final int originalSize;

  /** Collects the queries of the checks. */
  public CheckQueries(List<Check> checks) {
    this(checks, List.of());
  }

  /** Collects the queries of the checks, and others that are always needed. */
  public CheckQueries(List<Check> checks, List<Query> others) {
    this.checks = checks;
    checks.forEach(check -> queries.addAll(check.queries()));
    queries.addAll(others);
    originalSize = queries.size();
  }

  /** Returns the checks, or none if the set was changed and so has another purpose. */
  List<Check> checks() {
    return queries.size() == originalSize ? checks : List.of();
  }

  @Override
  public boolean add(Query query) {
    checks = List.of();
    return queries.add(query);
  }

  @Override
  public boolean contains(@Nullable Object query) {
    return queries.contains(query);
  }

  @Override
  public boolean remove(@Nullable Object query) {
    return queries.remove(query);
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
