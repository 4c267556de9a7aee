package dev.panopticon.rules.draft;

import dev.panopticon.rules.internal.draft.site.RefusalException;
import java.util.List;

/**
 * Thrown when a {@link ClusterDraft} cannot be created. The message says why, and {@link #advice()}
 * says what to do about it.
 */
public final class DraftException extends Exception {
  private static final long serialVersionUID = 1L;

  private final boolean isAnswered;
  private final transient List<String> advice;

  DraftException(RefusalException refusal) {
    super(refusal.getMessage());
    this.isAnswered = refusal.isAnswered();
    this.advice = refusal.advice();
  }

  /**
   * Returns true if the server answered but its data is unsuitable, for example because it has no
   * targets. Returns false if a query failed or returned a partial result, in which case a retry
   * may succeed.
   */
  public boolean isAnswered() {
    return isAnswered;
  }

  /** Returns suggestions for the user on how to solve the problem, one per line. */
  public List<String> advice() {
    return advice;
  }
}
