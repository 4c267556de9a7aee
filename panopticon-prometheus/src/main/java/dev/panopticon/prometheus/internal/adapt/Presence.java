package dev.panopticon.prometheus.internal.adapt;

import java.util.List;
import java.util.stream.Collectors;

/**
 * The series that show which instances of a job are pushing.
 *
 * @param metrics the names of these series
 */
record Presence(List<String> metrics) {
  /** The Pushgateway repeats the last push forever, and gives its time as this value. */
  static final String PUSH_TIME = "push_time_seconds";

  /** An OTLP receiver writes this series with every push. */
  static final String TARGET_INFO = "target_info";

  /** Stands in for a missing label {@code instance}. */
  static final String UNNAMED = "unnamed";

  /** Three times the default export interval of OpenTelemetry. */
  private static final int MAX_AGE_SECONDS = 180;

  /** Returns an expression with the value 1 for each instance that has pushed recently. */
  String up(String matchers) {
    // A sample without an instance could not vote.
    return named(recent(matchers));
  }

  /** Returns an expression for when each instance was last up, within the last hour. */
  String lastUp(String matchers) {
    return "max by (instance) (max_over_time((%s * time())[1h:1m]))".formatted(up(matchers));
  }

  /**
   * Returns an expression for the instances that have pushed several times within the last hour,
   * but never twice within the time for which a push counts.
   */
  String rare(String matchers) {
    String pushes = metrics.equals(List.of(PUSH_TIME)) ? "changes" : "count_over_time";
    String series =
        metrics.stream()
            .map(name ->
                "(max_over_time(%1$s(%2$s{%3$s}[%4$ds])[1h:1m]) == 1 and %1$s(%2$s{%3$s}[1h]) > 1)"
                    .formatted(pushes, name, matchers, MAX_AGE_SECONDS))
            .collect(Collectors.joining(" or "));
    return named("group by (instance) (%s)".formatted(series));
  }

  private static String named(String series) {
    return "label_replace(%s, \"instance\", \"%s\", \"instance\", \"\")".formatted(series, UNNAMED);
  }

  private String recent(String matchers) {
    if (metrics.equals(List.of(PUSH_TIME))) {
      return "(time() - %s{%s} < %d) * 0 + 1".formatted(PUSH_TIME, matchers, MAX_AGE_SECONDS);
    }
    String series =
        metrics.stream()
            .map(name -> "last_over_time(%s{%s}[%ds])".formatted(name, matchers, MAX_AGE_SECONDS))
            .collect(Collectors.joining(" or "));
    return metrics.equals(List.of(TARGET_INFO))
        ? series + " * 0 + 1"
        : "group by (job, instance) (%s)".formatted(series);
  }
}
