package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.rules.internal.inventory.Job;
import java.util.List;

/**
 * A number that a part needs, and that is still to be measured.
 *
 * @param use what the number is for
 * @param parameter the parameter that takes it; empty for a size without one
 * @param query a query that returns the number
 * @param jobs the jobs whose targets are counted if the query returns nothing
 */
public record Count(Use use, String parameter, String query, List<Job> jobs) {
  /** What a number is for. */
  public enum Use {
    /** The {@link Size} of the part. */
    SIZE,
    /** The instances of a second job that has joined the part. */
    INSTANCES,
    /** The copies of data, which are guessed from the number of instances. */
    COPIES,
    /** Anything else that a pack counts. */
    OTHER
  }

  /** Copies the collections. */
  public Count {
    jobs = List.copyOf(jobs);
  }

  /** Returns a copy with another use. */
  public Count withUse(Use other) {
    return new Count(other, parameter, query, jobs);
  }
}
