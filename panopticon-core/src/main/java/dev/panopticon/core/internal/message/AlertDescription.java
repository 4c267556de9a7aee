package dev.panopticon.core.internal.message;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.internal.text.OneLine;
import dev.panopticon.core.internal.text.Text;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The message for a person who was just woken, with one line for each part that is known.
 *
 * @param fault what broke, and why
 * @param impact whom it is known to hurt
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

  private static String impact(String title, Cause cause, ClusterStatus status) {
    List<String> known = cause.surelyAffected();
    List<String> harmed = cause.harmed();
    if (harmed.isEmpty()) {
      return known.isEmpty() ? "" : cause.effects();
    }
    List<String> services =
        Stream.concat(harmed.stream(), known.stream())
            .distinct()
            .filter(id -> known.contains(id) || cause.components().contains(id))
            .filter(id -> hasUsers(status.cluster().component(id).orElseThrow(), harmed))
            .toList();
    boolean isSaid = services.size() == 1 && !title.equals(cause.sentence());
    return services.isEmpty() || isSaid
        ? ""
        : "This affects the users of %s.".formatted(Text.and(services));
  }

  /** Proxies and probes only report the harm, and nobody uses a store or a platform directly. */
  private static boolean hasUsers(Component component, List<String> harmed) {
    Position position = component.position();
    return position.kind() == Kind.SERVICE
        || (!position.isEntrance() && harmed.contains(component.id()));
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
