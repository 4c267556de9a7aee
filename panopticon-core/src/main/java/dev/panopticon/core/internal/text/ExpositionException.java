package dev.panopticon.core.internal.text;

/** Thrown when the input is not in the exposition format. */
public final class ExpositionException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final int line;
  private final String problem;

  ExpositionException(int line, String problem) {
    super("line " + line + ": " + problem);
    this.line = line;
    this.problem = problem;
  }

  /** Returns the number of the invalid line, starting at 1. */
  public int line() {
    return line;
  }

  /**
   * Returns the message without the line number. It may quote control characters from the input.
   */
  public String problem() {
    return problem;
  }
}
