package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.internal.text.Durations;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The facts that an Alertmanager states about itself. A proxy may withhold them.
 *
 * @param groupInterval the longest time for which a resolved alert waits in its group; empty unless
 *     a route for {@link ActiveAlerts#ALERT_NAME} sets it
 */
public record AlertmanagerStatus(Optional<Instant> startedAt, Optional<Duration> groupInterval) {
  static final AlertmanagerStatus UNKNOWN =
      new AlertmanagerStatus(Optional.empty(), Optional.empty());

  private static final String MATCHER = "- alertname=\"" + ActiveAlerts.ALERT_NAME + "\"";
  private static final String INTERVAL = "group_interval: ";

  /** Reads the answer to {@code GET status}. */
  public static AlertmanagerStatus parse(String json) {
    return JsonValue.array("[" + json + "]").orElse(List.of()).stream()
        .findFirst()
        .map(status ->
            new AlertmanagerStatus(
                status.get("uptime").instant(),
                groupInterval(status.get("config").get("original").text())))
        .orElse(UNKNOWN);
  }

  /**
   * Alertmanager writes its configuration anew, in block style. In each route, the matchers come
   * before the child routes and the intervals, and are indented like its keys.
   */
  private static Optional<Duration> groupInterval(String config) {
    List<Duration> intervals = new ArrayList<>();
    boolean isSet = false;
    int routeIndent = -1;
    for (String line : config.lines().toList()) {
      String text = line.stripLeading();
      int indent = line.length() - text.length();
      if (indent < routeIndent) {
        routeIndent = -1;
      }
      if (routeIndent < 0 && text.equals(MATCHER)) {
        routeIndent = indent;
      } else if (routeIndent >= 0 && text.startsWith(INTERVAL)) {
        Durations.parse(text.substring(INTERVAL.length())).ifPresent(intervals::add);
        isSet |= indent == routeIndent;
      }
    }
    return isSet ? intervals.stream().max(Comparator.naturalOrder()) : Optional.empty();
  }
}
