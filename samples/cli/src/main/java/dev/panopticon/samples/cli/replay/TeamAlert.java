package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.sample.Labels;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * One period in which one of the team's own alerts fired.
 *
 * @param from the first step at which it fired
 * @param to the last step at which it fired
 */
record TeamAlert(Labels labels, Instant from, Instant to) {
  private static final List<String> SEVERITY_LABELS =
      List.of("severity", "level", "priority", "urgency", "criticality");
  private static final Set<String> LOW_SEVERITIES =
      Set.of(
          "warning", "warn", "ticket", "minor", "medium", "low", "notice", "info", "none", "p3",
          "p4", "p5");

  String name() {
    return labels.value("alertname");
  }

  /** An unknown severity counts as critical, because the alert may page. */
  boolean isCritical() {
    return SEVERITY_LABELS.stream()
        .map(labels::value)
        .filter(word -> !word.isEmpty())
        .limit(1)
        .noneMatch(word -> LOW_SEVERITIES.contains(word.toLowerCase(Locale.ROOT)));
  }

  boolean overlaps(Instant first, Instant last) {
    return !from.isAfter(last) && !to.isBefore(first);
  }
}
