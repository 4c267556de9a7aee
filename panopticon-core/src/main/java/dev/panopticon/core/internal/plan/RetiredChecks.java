package dev.panopticon.core.internal.plan;

/** A discovery that drops some of its components and checks because the rules say so. */
public interface RetiredChecks {
  /**
   * Returns whether a missing component or check is no longer needed, so that its alert may end.
   *
   * @param path the id of a component, or the path of a check
   */
  boolean isRetired(String path);
}
