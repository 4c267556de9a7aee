package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Text;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/** Prints the incidents of a replay, each with the command that shows it. */
final class IncidentList {
  private IncidentList() {}

  /**
   * Returns two lines for each incident, or an empty string if there is none.
   *
   * @param arguments what another command needs to read the same rules and server
   */
  static String text(List<ReplayedIncident> incidents, String arguments) {
    if (incidents.isEmpty()) {
      return "";
    }
    int width = incidents.stream().mapToInt(one -> length(one).length()).max().orElseThrow();
    StringBuilder text = new StringBuilder("Incidents:\n");
    for (ReplayedIncident incident : incidents) {
      String length = length(incident);
      text.append(
          "  %s  %s  %-8s  %s\n    panopticon status%s --at %s\n"
              .formatted(
                  incident.from().truncatedTo(ChronoUnit.SECONDS),
                  length + " ".repeat(width - length.length()),
                  incident.severity().word(),
                  Text.visible(incident.title()),
                  Text.visible(arguments),
                  wholeSecond(incident.worstSince())));
    }
    return text.append("To keep one as a rule test: panopticon replay")
        .append(Text.visible(arguments))
        .append(" --save-test MOMENT\n")
        .toString();
  }

  private static String length(ReplayedIncident incident) {
    Duration length = Duration.between(incident.from(), incident.end().orElse(incident.to()));
    return Durations.print(length) + (incident.end().isPresent() ? "" : " so far");
  }

  /** Rounds up, because the incident may not have begun a moment earlier. */
  private static Instant wholeSecond(Instant time) {
    return time.plusMillis(999).truncatedTo(ChronoUnit.SECONDS);
  }
}
