package dev.panopticon.rules.internal.draft.site;

import java.util.List;

/** Thrown when a step cannot go on. Callers of the API get it as a {@code DraftException}. */
public final class RefusalException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean isAnswered;
  private final transient List<String> advice;

  /** Creates an exception with lines of advice for the user. */
  public RefusalException(String message, boolean isAnswered, String... advice) {
    super(message);
    this.isAnswered = isAnswered;
    this.advice = List.of(advice);
  }

  /** Returns false if a query failed, so that a retry may succeed. */
  public boolean isAnswered() {
    return isAnswered;
  }

  /** Returns what the user can do about it. */
  public List<String> advice() {
    return advice;
  }
}
