package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.lazy.RecentCache;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.ParsedQuery.Edit;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.sample.Query;
import java.nio.charset.StandardCharsets;
import java.util.List;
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
  private static final RecentCache<String> RECENT = new RecentCache<>(500_000);

  private NegatedClasses() {}

  /** Returns an equivalent query, or the same one if that would be too long. */
  static Query rewrite(Query query) {
    return query.text().contains("[^")
        ? Query.of(RECENT.get(query.text(), NegatedClasses::rewrite))
        : query;
  }

  private static String rewrite(String text) {
    List<Edit> edits =
        ParsedQuery.tryParse(text).stream()
            .flatMap(parsed -> parsed.selectors().stream())
            .flatMap(selector -> selector.matchers().stream())
            .filter(NegatedClasses::hasPlainClasses)
            .map(one ->
                Edit.replaceValue(
                    one,
                    CLASS
                        .matcher(one.writtenValue())
                        .replaceAll(found -> replacement(found.group()))))
            .toList();
    String result = ParsedQuery.edit(text, edits);
    return result.getBytes(StandardCharsets.UTF_8).length <= StoreLimits.MAX_QUERY_BYTES
        ? result
        : text;
  }

  /** With escapes or named classes, a bracket need not begin or end a class. */
  private static boolean hasPlainClasses(Matcher matcher) {
    return matcher.isPattern()
        && !matcher.writtenValue().contains("\\")
        && !matcher.value().contains("[:");
  }

  private static String replacement(String characters) {
    return WITHOUT_SEPARATOR.matcher(characters).matches()
        ? "(?:[^A" + characters.charAt(2) + "]|A{1})"
        : "$0";
  }
}
