package dev.panopticon.core.internal.plan;

/** The ids of the components for the jobs that the rules leave out. */
public final class CatchAll {
  /** The id of the component that always exists. Its checks are no substitute for rules. */
  public static final String ID = "unrated-jobs";

  /** The start of the id of a job that has a component of its own, so that it can page its team. */
  public static final String PREFIX = "unrated-job-";

  private CatchAll() {}

  /** Returns whether a component is one of those for unrated jobs. */
  public static boolean includes(String component) {
    return component.equals(ID) || component.startsWith(PREFIX);
  }
}
