package dev.panopticon.core.internal.message;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.text.OneLine;
import dev.panopticon.core.internal.text.Text;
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
  static AlertDescription of(String fault, Cause cause, ClusterStatus status, String firstStep) {
    return new AlertDescription(fault, impact(fault, cause, status), cause.change(), firstStep);
  }

  /** Proxies and probes only report the harm, so they are named only if no service shows it. */
  private static String impact(String fault, Cause cause, ClusterStatus status) {
    List<String> harmed = cause.harmed();
    if (harmed.isEmpty()) {
      return cause.effects();
    }
    String users = cause.users().replaceFirst("^users are affected: ", "");
    List<String> services =
        Stream.concat(harmed.stream(), cause.affected().stream())
            .distinct()
            .filter(id -> !status.cluster().component(id).orElseThrow().position().isEntrance())
            .toList();
    boolean isGuess =
        services.stream()
            .flatMap(id -> status.component(id).stream())
            .anyMatch(ComponentStatus::isExplainedByGuess);
    String list =
        services.isEmpty()
            ? ""
            : "This %s the users of %s."
                .formatted(isGuess ? "probably affects" : "affects", Text.and(services));
    // The fault of a service is often what its users get, and a single effect needs no list.
    if (cause.components().containsAll(harmed) || fault.contains(users)) {
      return list;
    }
    return services.isEmpty() || services.equals(harmed.subList(0, 1))
        ? users + "."
        : users + ". " + list;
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
