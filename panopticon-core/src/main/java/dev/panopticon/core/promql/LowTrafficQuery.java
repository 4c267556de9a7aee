package dev.panopticon.core.promql;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An expensive query that only matters for voters whose traffic is low. A server evaluates both
 * sides of {@code and}, so a source may read the parts and test the condition first.
 *
 * @param labels the labels of a voter, as PromQL
 * @param count the query for the recent requests
 * @param factor traffic is low if the count is below this multiple of the usual rate
 * @param usual the query for that rate
 */
public record LowTrafficQuery(
    String expensive, String labels, String count, double factor, String usual) {
  private static final Pattern PARTS =
      Pattern.compile(
          "(?s)\\((quantile_over_time.*?)\\) and sum by \\((.*?)\\) \\((.*)\\) < ([0-9]+\\.[0-9]+) \\* \\((.*)\\)");

  /** Returns the parts of a query that {@link #text} has written. */
  public static Optional<LowTrafficQuery> parse(String text) {
    return Optional.of(PARTS.matcher(text))
        .filter(Matcher::matches)
        .map(
            parts ->
                new LowTrafficQuery(
                    parts.group(1),
                    parts.group(2),
                    parts.group(3),
                    Double.parseDouble(parts.group(4)),
                    parts.group(5)));
  }

  /** Returns the PromQL. */
  public String text() {
    return "(%s) and sum by (%s) (%s) < %s * (%s)"
        .formatted(expensive, labels, count, factor, usual);
  }
}
