package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.prometheus.internal.exchange.OneLine;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The message for a person who was just woken, with one line for each part that is known.
 *
 * @param fault what broke, and why
 * @param impact whom it hurts
 * @param change what changed before
 * @param firstStep the first command, or a link to the runbook
 */
record AlertDescription(String fault, String impact, String change, String firstStep) {
  private static final int MAX_SENTENCE = 500;

  /** A command that is cut cannot be pasted, so it has more room. */
  private static final int MAX_STEP = 1_000;

  /** Describes a root cause. */
  static AlertDescription of(String fault, Cause cause, String firstStep) {
    String users = cause.users().replaceFirst("^users are affected: ", "");
    List<String> harmed = cause.harmed();
    // The fault of a service is often what its users get, and a single effect needs no list.
    boolean isSaid = cause.components().containsAll(harmed) || fault.contains(users);
    String effects =
        !isSaid && cause.affected().size() == 1 && cause.components().size() == 1
            ? ""
            : cause.effects();
    return new AlertDescription(
        fault, ((isSaid ? "" : users + ". ") + effects).strip(), cause.change(), firstStep);
  }

  String text() {
    return Stream.of(
            line("", fault),
            line("Impact: ", impact),
            line("Changed: ", change),
            OneLine.of(firstStep, MAX_STEP))
        .filter(line -> !line.isEmpty())
        .collect(Collectors.joining("\n"));
  }

  private static String line(String label, String text) {
    return text.isEmpty() ? "" : label + OneLine.of(text, MAX_SENTENCE);
  }
}
