package dev.panopticon.core.internal.plan;

import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.AbstractCollection;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;

/**
 * The source of a discovery at one step of a replay.
 *
 * @param snapshot the answers to the queries that were known in advance
 * @param further sends any other queries for this step, which is too slow to do at every step
 */
public record ReplayedStep(Snapshot snapshot, SampleSource further) implements SampleSource {
  @Override
  public Snapshot fetch(Collection<Query> queries) {
    return snapshot;
  }

  /** Queries of which a replay needs to answer only one step. Immutable. */
  public static final class Queries extends AbstractCollection<Query> {
    private final List<Query> all;
    private final Instant at;

    /** Copies the queries. */
    public Queries(Collection<Query> all, Instant at) {
      this.all = List.copyOf(all);
      this.at = at;
    }

    /** Returns the time of the step. */
    public Instant at() {
      return at;
    }

    @Override
    public Iterator<Query> iterator() {
      return all.iterator();
    }

    @Override
    public int size() {
      return all.size();
    }
  }
}
