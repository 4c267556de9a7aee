package dev.panopticon.core.internal.text;

import java.io.IOException;

/** Thrown when a file is neither UTF-8 nor UTF-16. */
public final class NotTextException extends IOException {
  private static final long serialVersionUID = 1L;

  private final int line;

  NotTextException(int line) {
    super("line " + line + ": not UTF-8 text");
    this.line = line;
  }

  /** Returns the number of the first invalid line, starting at 1. */
  public int line() {
    return line;
  }
}
