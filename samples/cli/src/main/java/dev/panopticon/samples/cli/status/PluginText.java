package dev.panopticon.samples.cli.status;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.internal.message.NodeTexts;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.cli.output.Colours;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints statuses as a monitoring plugin: a line with performance data, then all reasons. */
final class PluginText {
  /** Some agents truncate longer lines, and with them the performance data at the end. */
  private static final int MAX_CODE_POINTS = 400;

  private static final int MAX_NODES = 8;

  private PluginText() {}

  /** Returns statuses as lines that end with a newline. */
  static String print(StatusOptions.Evaluation now) {
    Rating worst =
        now.statuses().stream().map(ClusterStatus::rating).reduce(Rating.HEALTHY, Rating::worst);
    String summary =
        now.statuses().stream()
            .sorted(Comparator.comparing(ClusterStatus::rating).reversed())
            .map(PluginText::summary)
            .collect(Collectors.joining("; "));
    List<String> lines = new ArrayList<>();
    lines.add(headline(worst, summary) + " | " + PerformanceData.of(now));
    for (ClusterStatus status : now.statuses()) {
      StatusText.whole(status, Colours.OFF)
          .lines()
          .filter(line -> !line.isEmpty())
          .map(PluginText::oneLine)
          .forEach(lines::add);
    }
    return String.join("\n", lines) + "\n";
  }

  /** Returns the first line without its performance data. */
  static String headline(Rating rating, String text) {
    String line = oneLine(text);
    int codePoints = Math.min(MAX_CODE_POINTS, line.codePointCount(0, line.length()));
    String cut = Text.abbreviate(line, line.offsetByCodePoints(0, codePoints));
    return "PANOPTICON %s - %s".formatted(word(rating), cut);
  }

  private static String word(Rating rating) {
    return switch (rating) {
      case HEALTHY -> "OK";
      case WARNING -> "WARNING";
      case CRITICAL -> "CRITICAL";
      case UNKNOWN -> "UNKNOWN";
    };
  }

  private static String summary(ClusterStatus status) {
    String causes =
        status.causes().stream().map(one -> cause(status, one)).collect(Collectors.joining(", "));
    return "%s: %s".formatted(status.cluster().id(), causes.isEmpty() ? healthy(status) : causes);
  }

  private static String healthy(ClusterStatus status) {
    Stream<String> maintenance =
        status.components().stream()
            .flatMap(component -> component.checks().stream())
            .flatMap(check -> check.maintenance().stream())
            .distinct();
    return Stream.concat(Stream.of("healthy"), maintenance).collect(Collectors.joining(", "));
  }

  private static String cause(ClusterStatus status, Cause cause) {
    Stream<String> nodes =
        cause.isNodes()
            ? Stream.of(
                NodeTexts.state(status, cause.nodes(), names -> Text.list(names, MAX_NODES)))
            : Stream.empty();
    return Stream.concat(nodes, cause.roots().stream().map(PluginText::root))
        .collect(Collectors.joining(", "));
  }

  private static String root(RootCause cause) {
    String why = cause.reasons().isEmpty() ? "" : " (%s)".formatted(cause.reasons().get(0));
    return "%s is %s%s".formatted(cause.id(), cause.rating().word(), why);
  }

  /** Replaces vertical bars, which begin performance data, and removes invisible characters. */
  static String oneLine(String text) {
    return text.replace('|', '/')
        .replaceAll("[\\t-\\r\\u0085\\u2028\\u2029]", " ")
        .replaceAll("[\\p{Cc}\\p{Cf}\\p{Cs}]", "");
  }
}
