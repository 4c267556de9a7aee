package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.loader.source.PackHistory;
import dev.panopticon.rules.internal.loader.source.PackHistory.CheckHistory;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.problem.Place;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The queries that a check of a shipped pack has had in released versions.
 *
 * @param isOriginal whether every release of the pack has the check
 * @param queries those of any release, with references to parameters
 * @param original those that every release of the pack has
 */
record ReleasedCheck(boolean isOriginal, List<String> queries, List<String> original) {
  /** The id under which the queries that discover the members of a family are listed. */
  static final String DISCOVERY = "-";

  private static final ReleasedCheck UNRELEASED = new ReleasedCheck(false, List.of(), List.of());
  private static final Pattern PARAMETER = Pattern.compile("\\$\\{([A-Za-z_]\\w*)}");
  private static final WeakCache<CheckHistory, ReleasedCheck> KNOWN = new WeakCache<>();

  /** Returns the history of a check, if it is in a shipped pack that was released before. */
  static Optional<ReleasedCheck> of(Place place, String id) {
    return ShippedPacks.nameOf(place.source())
        .flatMap(name -> PackHistory.of(name.replace(".yaml", "")))
        .map(pack ->
            pack.check(id)
                .map(check -> KNOWN.get(check, key -> across(pack.releases(), key)))
                .orElse(UNRELEASED));
  }

  private static ReleasedCheck across(List<Integer> releases, CheckHistory check) {
    List<List<String>> sent = releases.stream().map(check::in).map(ReleasedCheck::sentBy).toList();
    List<String> all = sent.stream().flatMap(List::stream).distinct().toList();
    return new ReleasedCheck(
        sent.stream().noneMatch(List::isEmpty),
        all,
        all.stream().filter(query -> sent.stream().allMatch(one -> one.contains(query))).toList());
  }

  private static List<String> sentBy(Node.Mapping check) {
    return Stream.of("query", "queries", PackHistory.IMPLIED)
        .flatMap(key -> check.get(key).stream())
        .flatMap(Node::scalars)
        .map(query -> oneLine(query.text()))
        .toList();
  }

  /** Returns whether one of these queries has this text, with the values of the parameters. */
  static boolean contains(List<String> queries, Map<String, Object> parameters, String text) {
    String wanted = oneLine(text);
    return queries.stream().anyMatch(query -> matches(query, parameters, wanted));
  }

  /**
   * Returns today's form of a released query whose results have kept their meaning, so that a
   * test's answer still holds.
   */
  static String rewritten(String query) {
    return query
        .replace(
            "resets((-process_start_time_seconds{",
            "resets((time() / 3 - process_start_time_seconds{")
        .replaceFirst(
            "resets\\(\\(time\\(\\) / 3 - (process_start_time_seconds\\{.*})\\)\\[(\\d+m):\\d+s]\\)(?=\\s*$)",
            "$0 * (time() - max_over_time($1[$2]) < bool 3600)")
        .replaceFirst(
            "\\(\\((rate\\(prometheus_remote_storage_samples_failed_total.*?]\\)) \\+ (rate\\(.*?]\\))\\) > 0\\)",
            "($2 > $1 or $1 > 0)");
  }

  static String oneLine(String query) {
    return query.strip().replaceAll("\\s+", " ");
  }

  private static boolean matches(String query, Map<String, Object> parameters, String text) {
    Matcher reference = PARAMETER.matcher(query);
    if (!reference.find()) {
      return query.equals(text);
    }
    if (!text.regionMatches(0, query, 0, reference.start())) {
      return false;
    }
    StringBuilder pattern = new StringBuilder();
    int copied = 0;
    do {
      pattern.append(Pattern.quote(query.substring(copied, reference.start())));
      pattern.append(pattern(parameters.get(reference.group(1))));
      copied = reference.end();
    } while (reference.find());
    return text.matches(pattern.append(Pattern.quote(query.substring(copied))).toString());
  }

  /** A value that is escaped in a query matches any string, and an unknown one any matchers. */
  private static String pattern(@Nullable Object value) {
    if (value instanceof Duration duration) {
      return Durations.printSetting(duration);
    }
    if (value instanceof Double number) {
      return Pattern.quote(SampleText.number(number));
    }
    if (value instanceof String text && text.matches("[\\w-]*")) {
      return text;
    }
    return value == null ? "[^}]*" : "[^\"]*";
  }
}
