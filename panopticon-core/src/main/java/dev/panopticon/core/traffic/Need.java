package dev.panopticon.core.traffic;

/** What a rule needs from one of its queries, from the least to the most. */
public enum Need {
  /** No result could change the rating. */
  NOTHING,
  /** A result from a few minutes ago is good enough. */
  EARLIER_RESULT,
  /** The query must be sent. */
  CURRENT_RESULT
}
