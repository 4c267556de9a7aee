package dev.panopticon.rules.alert;

import dev.panopticon.rules.alert.AlertCheck.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The label that says how urgent an alert is.
 *
 * @param label its name, or an empty string if the alert has no such label
 * @param word its value
 */
record AlertSeverity(String label, String word) {
  /** The labels that are in common use, in order of precedence. */
  private static final List<String> LABELS =
      List.of(
          "severity",
          "sloth_severity",
          "level",
          "alert_level",
          "alert_severity",
          "severity_level",
          "priority",
          "urgency",
          "criticality");

  /**
   * Returns the label that the user has chosen. If the alert lacks it, returns the first common
   * label that it has. Annotations come after labels. A value that is not understood gives way to a
   * later one that is critical.
   */
  static AlertSeverity of(AlertRule alert, Optional<String> chosen) {
    List<AlertSeverity> found = new ArrayList<>();
    chosen.ifPresent(label -> find(label, alert.labels(), found));
    if (found.isEmpty()) {
      LABELS.forEach(label -> find(label, alert.labels(), found));
      LABELS.forEach(label -> find(label, alert.annotations(), found));
    }
    AlertSeverity first = found.isEmpty() ? new AlertSeverity("", "") : found.get(0);
    return Level.of(first.word).isPresent()
        ? first
        : found.stream().filter(other -> other.level() == Level.CRITICAL).findFirst().orElse(first);
  }

  private static void find(String label, Map<String, String> values, List<AlertSeverity> found) {
    values.forEach((name, value) -> {
      if (name.equalsIgnoreCase(label) && !value.isBlank()) {
        found.add(new AlertSeverity(name, value.strip()));
      }
    });
  }

  Level level() {
    return Level.of(word).orElse(Level.WARNING);
  }

  /** Returns a remark for the user if the level is only a default. */
  Optional<String> remark() {
    if (label.isEmpty()) {
      return Optional.of(
          "no severity, so it is taken as a warning; if another label has it, use --severity-label");
    }
    return Level.of(word).isPresent()
        ? Optional.empty()
        : Optional.of(
            "%s '%s' is taken as a warning; only %s are critical"
                .formatted(label, word, String.join(", ", Level.CRITICAL_WORDS)));
  }
}
