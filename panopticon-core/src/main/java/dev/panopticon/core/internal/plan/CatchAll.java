package dev.panopticon.core.internal.plan;

/**
 * Marks a discovery that has no families. It only adds components for the jobs that the rules leave
 * out, so the cluster is complete without it.
 */
public interface CatchAll {
  /** The id of the component that always exists. Its checks are no substitute for rules. */
  String ID = "unrated-jobs";

  /** The start of the id of a job that has a component of its own, so that it can page its team. */
  String PREFIX = "unrated-job-";

  /** Returns whether a component is one of those for unrated jobs. */
  static boolean includes(String component) {
    return component.equals(ID) || component.startsWith(PREFIX);
  }
}
