package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.prometheus.internal.alerting.NotificationCount;
import dev.panopticon.samples.options.CheckSetting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Prints what the pager would have got in a replay. */
final class ReplayedPager {
  /** With a longer step, short faults are missed, and hold times are rounded up to it. */
  private static final Duration MAX_EXACT_STEP = Duration.ofSeconds(15);

  private ReplayedPager() {}

  /**
   * Returns the totals, and a line for each check.
   *
   * @param settings the settings of each check, by {@code component/check}
   */
  static String text(
      List<NotificationCount.Row> rows, Map<String, List<CheckSetting>> settings, Duration step) {
    StringBuilder text = new StringBuilder("The pager would have got ");
    text.append(
        counts(
            rows.stream().mapToInt(NotificationCount.Row::pages).sum(),
            rows.stream().mapToInt(NotificationCount.Row::warnings).sum()));
    text.append(rows.isEmpty() ? ".\n" : ":\n");
    for (NotificationCount.Row row : rows) {
      String line =
          row.subject()
              + ": "
              + counts(row.pages(), row.warnings())
              + advice(settings.getOrDefault(row.subject(), List.of()));
      text.append("  ").append(Text.visible(line)).append('\n');
    }
    if (step.compareTo(MAX_EXACT_STEP) > 0) {
      text.append("A watch also sees shorter faults. To count them, add --step 15s.\n");
    }
    return text.toString();
  }

  private static String counts(int pages, int warnings) {
    return Text.count(pages, "page") + " and " + Text.count(warnings, "warning");
  }

  private static String advice(List<CheckSetting> settings) {
    List<String> parameters =
        settings.stream()
            .filter(one ->
                !one.parameter().isEmpty() && !Set.of("window", "voters").contains(one.key()))
            .map(one -> one.parameter() + ": " + one.value())
            .distinct()
            .toList();
    if (!parameters.isEmpty()) {
      return "; set by " + String.join(", ", parameters);
    }
    return settings.isEmpty() ? "" : "; it has no parameter, so change its 'healthy' or 'for'";
  }
}
