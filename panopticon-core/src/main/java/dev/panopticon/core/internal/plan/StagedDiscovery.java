package dev.panopticon.core.internal.plan;

import dev.panopticon.core.sample.Query;
import java.util.Set;

/** A discovery that needs only some of its queries in most rounds. */
public interface StagedDiscovery {
  /** Returns the queries with which every round begins. */
  Set<Query> firstQueries();
}
