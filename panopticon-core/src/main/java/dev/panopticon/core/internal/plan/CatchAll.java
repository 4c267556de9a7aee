package dev.panopticon.core.internal.plan;

/**
 * Marks a discovery that has no families. It only adds one component for the jobs that the rules
 * leave out, so the cluster is complete without it.
 */
public interface CatchAll {
  /** The id of that component. Its checks are no substitute for rules. */
  String ID = "unrated-jobs";
}
