package dev.panopticon.core.internal.promql;

/** Thrown if a query cannot be parsed, or if matchers cannot be added to it. */
public final class PromqlException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int offset;

  /** Creates an exception for a problem at the given index of a query. */
  public PromqlException(String problem, int offset) {
    super(problem);
    this.offset = offset;
  }

  /** Returns the index in the query at which the problem was found. */
  public int offset() {
    return offset;
  }
}
