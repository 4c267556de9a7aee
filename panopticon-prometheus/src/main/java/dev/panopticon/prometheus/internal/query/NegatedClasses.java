package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.ReadMetrics;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.sample.Query;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Rewrites a class such as {@code [^-]} in a matcher to one that selects the same values, but is
 * far cheaper for Prometheus.
 *
 * <p>Prometheus prints each regular expression after parsing it. To print a class, Go checks the
 * other case of each of its characters, and stops at the first that is missing. That takes
 * milliseconds if the class has all letters. So the letter A becomes an alternative of its own,
 * with a count that keeps the parser from putting it back into the class.
 */
final class NegatedClasses {
  private static final Pattern CLASS = Pattern.compile("\\[\\^?+.[^]]*+]");
  private static final Pattern WITHOUT_SEPARATOR = Pattern.compile("\\[\\^[-./_]]");

  private NegatedClasses() {}

  /** Returns an equivalent query, or the same one if that would be too long. */
  static Query rewrite(Query query) {
    String text = query.text();
    if (!text.contains("[^")) {
      return query;
    }
    StringBuilder changed = new StringBuilder();
    int copied = 0;
    for (PromqlExpression.Matcher matcher : ReadMetrics.matchers(text)) {
      String value = matcher.value();
      // With escapes or named classes, a bracket need not begin or end a class.
      if (matcher.operator().endsWith("~") && !value.contains("\\") && !value.contains("[:")) {
        changed
            .append(text, copied, matcher.valueStart())
            .append(CLASS.matcher(value).replaceAll(one -> replacement(one.group())));
        copied = matcher.end();
      }
    }
    String result = changed.append(text, copied, text.length()).toString();
    return result.getBytes(StandardCharsets.UTF_8).length <= StoreLimits.MAX_QUERY_BYTES
        ? Query.of(result)
        : query;
  }

  private static String replacement(String characters) {
    return WITHOUT_SEPARATOR.matcher(characters).matches()
        ? "(?:[^A" + characters.charAt(2) + "]|A{1})"
        : "$0";
  }
}
