package dev.panopticon.rules.internal.probe;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.promql.Queries;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Tells a misspelt selector from one that waits for its first series. Both match nothing, but only
 * the first is close to series that exist.
 */
public final class NearMisses {

  private static final Pattern ENDINGS =
      Pattern.compile("(_(total|seconds|milliseconds|ms|bytes))+(?=(_count)?$)");

  /** In a shorter word, one other letter usually makes another word. */
  private static final int MIN_LENGTH = 5;

  private NearMisses() {}

  /** Returns the metric that a selector probably means, if none of the series has its name. */
  public static Optional<String> ofMetric(Selector selector, List<Labels> series) {
    String wanted = selector.name().orElse("");
    List<String> names = values(Labels.NAME, series);
    return names.stream()
        .filter(name -> isTypo(wanted, name) || stem(wanted).equals(stem(name)))
        .findFirst()
        .filter(name -> !names.contains(wanted))
        .map(name -> "did you mean '%s'?".formatted(Text.visible(name)));
  }

  /** Returns the label value that a selector probably means, given the series of its metric. */
  public static Optional<String> ofValue(Selector selector, List<Labels> series) {
    return unmet(selector, series)
        .flatMap(matcher ->
            values(matcher.label(), series).stream()
                .filter(value -> isNear(matcher, value))
                .map(value ->
                    "the label %s has values such as %s"
                        .formatted(matcher.writtenLabel(), Text.visible(Names.quoted(value)))))
        .findFirst();
  }

  /** Returns the alternatives of a pattern such as {@code a|b}, or none for any other matcher. */
  public static List<String> alternatives(Matcher matcher) {
    if (matcher.operator() != Matcher.Operator.MATCHES || !matcher.value().contains("|")) {
      return List.of();
    }
    String list = matcher.value().replaceFirst("^\\^?\\((?:\\?:)?(.*)\\)\\$?$", "$1");
    return list.contains("(") || list.contains("[") ? List.of() : List.of(list.split("\\|", -1));
  }

  /**
   * Returns a message if an alternative matches nothing, and is close to a value that is left out.
   */
  public static Optional<String> ofAlternative(Matcher matcher, List<Labels> series) {
    List<String> values = values(matcher.label(), series);
    return alternatives(matcher).stream()
        .filter(wanted -> !values.contains(wanted))
        .flatMap(wanted ->
            values.stream()
                .filter(value -> isTypo(wanted, value) && !matchesAny(matcher, Stream.of(value)))
                .map(value ->
                    "no series has %s=%s; did you mean %s, which the pattern leaves out?"
                        .formatted(
                            matcher.writtenLabel(), Names.quoted(wanted), Names.quoted(value))))
        .map(Text::visible)
        .findFirst();
  }

  /** Returns the matchers of a selector that none of the series meets. */
  public static Stream<Matcher> unmet(Selector selector, List<Labels> series) {
    return selector.labelMatchers().stream()
        .filter(one -> !matchesAny(one, series.stream().map(labels -> labels.value(one.label()))));
  }

  /** Returns the values that some series have for a label, in order. */
  public static List<String> values(String label, List<Labels> series) {
    return series.stream()
        .map(one -> one.value(label))
        .filter(one -> !one.isEmpty())
        .distinct()
        .sorted()
        .toList();
  }

  private static boolean matchesAny(Matcher matcher, Stream<String> values) {
    return Queries.plain(Query.of("m{%s}".formatted(matcher.text())))
        .map(plain ->
            values.anyMatch(value -> plain.matches(Labels.of("m").with(matcher.label(), value))))
        .orElse(true);
  }

  private static boolean isNear(Matcher matcher, String value) {
    String wanted = matcher.value();
    if (matcher.isNegated() || wanted.isEmpty()) {
      return false;
    }
    if (value.matches("[1-5]\\d\\d") && matcher.label().matches(".*(code|status)")) {
      return wanted.matches("\\W*[45].*")
          && !matchesAny(matcher, IntStream.range(100, 600).mapToObj(Integer::toString));
    }
    // A regular expression must match the whole value, and is no pattern of a shell.
    boolean isPattern =
        wanted.endsWith("*")
            || (matcher.operator() == Matcher.Operator.MATCHES && !wanted.contains("|"));
    return isTypo(wanted, value)
        || (isPattern && value.startsWith(wanted.replaceAll("^\\^|\\*$", "")));
  }

  /** Names such as db-1 and db-2, or zone-a and zone-b, are neighbours and no typos. */
  private static boolean isTypo(String wanted, String seen) {
    String numbering = "\\d+|(?<=[-_\\d])[a-z]$";
    return wanted.equalsIgnoreCase(seen)
        || (Math.max(wanted.length(), seen.length()) >= MIN_LENGTH
            && !wanted.replaceAll(numbering, "").equals(seen.replaceAll(numbering, ""))
            && Text.editDistance(wanted, seen, 1) <= 1);
  }

  /** Returns a name without its unit, and with one of the words that people mix up. */
  private static String stem(String metric) {
    return ENDINGS
        .matcher(metric)
        .replaceFirst("")
        .replaceAll("_(len|size|depth)(?=_|$)", "_length")
        .replace("_latency", "_duration")
        .replaceAll("_(errors?|failures?)(?=_|$)", "_failed");
  }
}
