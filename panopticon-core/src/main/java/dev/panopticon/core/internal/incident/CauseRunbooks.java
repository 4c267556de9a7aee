package dev.panopticon.core.internal.incident;

import dev.panopticon.core.cluster.Cause;
import java.util.Optional;

/**
 * Lets alerts and pages give the same first step as the status, if that knows more than a check.
 */
public final class CauseRunbooks {
  private CauseRunbooks() {}

  /**
   * Returns the first step of a cause if it is for a reason or for pods, unless the runbook of the
   * failing check already has it.
   */
  public static Optional<String> insteadOf(String runbook, Cause cause) {
    String step = cause.specificStep();
    return !runbook.replaceAll("\\s+", " ").contains(step) ? Optional.of(step) : Optional.empty();
  }
}
