package dev.panopticon.core.internal.engine;

/**
 * One series of an instant vector.
 *
 * @param sampledAt the time of the stored sample if a selector returned it, or else {@link
 *     #COMPUTED}
 */
public record Element(LabelSet labels, double value, long sampledAt) {
  /** The {@link #sampledAt} of a value that was computed. */
  public static final long COMPUTED = Long.MIN_VALUE;

  Element(LabelSet labels, double value) {
    this(labels, value, COMPUTED);
  }
}
