package dev.panopticon.rules.internal.promql;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.internal.text.Names;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Selects all jobs except some, even if their names do not fit into one query. It then divides all
 * possible names into ranges, and each range excludes only the names that fall into it.
 */
public final class OtherJobs {
  /** The source may repeat a selector several times. */
  private static final int MAX_BYTES = StoreLimits.MAX_QUERY_BYTES / 10 - 100;

  /** The names that fit into a selector alone. */
  private static final Pattern PLAIN = Pattern.compile("\\P{Cntrl}{1,250}");

  private OtherJobs() {}

  /**
   * Returns the matchers for each of several selectors. Every other job matches exactly one of
   * them. So does a given job with a very long name or a control character, which the caller must
   * skip.
   */
  public static List<String> than(Collection<String> labels) {
    return than(labels, MAX_BYTES);
  }

  /** Like {@link #than(Collection)}, with another limit for the names in one selector. */
  public static List<String> than(Collection<String> labels, int maxBytes) {
    return split(
        "job!=\"\"",
        labels.stream().filter(PLAIN.asMatchPredicate()).distinct().sorted().toList(),
        maxBytes);
  }

  private static List<String> split(String range, List<String> sorted, int maxBytes) {
    String whole = sorted.isEmpty() ? "" : "," + new LabelMatcher("job", sorted).negated();
    if (whole.getBytes(StandardCharsets.UTF_8).length <= maxBytes) {
      return List.of(range + whole);
    }
    String upper = upperHalf(sorted);
    Predicate<String> isUpper = Pattern.compile(upper, Pattern.DOTALL).asMatchPredicate();
    List<String> below = sorted.stream().filter(isUpper.negate()).toList();
    List<String> above = sorted.stream().filter(isUpper).toList();
    List<String> parts =
        new ArrayList<>(split(range + ",job!~" + Names.quoted(upper), below, maxBytes));
    parts.addAll(split(range + ",job=~" + Names.quoted(upper), above, maxBytes));
    return parts;
  }

  /** Returns a pattern that divides names by the first character in which they differ. */
  private static String upperHalf(List<String> sorted) {
    List<int[]> names = sorted.stream().map(name -> name.codePoints().toArray()).toList();
    int at = Arrays.mismatch(names.get(0), names.get(names.size() - 1));
    int[] characters =
        names.stream()
            .mapToInt(name -> at < name.length ? name[at] : 0)
            .distinct()
            .sorted()
            .toArray();
    return ".{%d}[\\x{%x}-\\x{10ffff}].*".formatted(at, characters[characters.length / 2]);
  }
}
