package dev.panopticon.core.plan;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.sample.Query;
import java.util.LinkedHashSet;
import java.util.List;

/** The queries of some checks. */
public final class CheckQueries extends LinkedHashSet<Query> {
  private static final long serialVersionUID = 1;

  /** Collects the queries of the checks, and others that are always needed. */
  public CheckQueries(List<Check> checks, List<Query> others) {
    super(QueryPlan.queries(checks, others));
  }
}
