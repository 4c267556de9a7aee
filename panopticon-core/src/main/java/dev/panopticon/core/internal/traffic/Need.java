package dev.panopticon.core.internal.traffic;

/** The result that a rule needs from a query: none, an earlier one, or the current one. */
public enum Need {
  /** No result could change the rating. */
  NOTHING,
  /** A result from a few minutes ago is good enough. */
  EARLIER_RESULT,
  /** The query must be sent. */
  CURRENT_RESULT
}
