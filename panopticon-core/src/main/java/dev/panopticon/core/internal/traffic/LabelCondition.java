package dev.panopticon.core.internal.traffic;

import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The matchers on one label by which a request check tells failed requests from the others. */
public final class LabelCondition {

  /** The status codes that a service or its proxy usually answers with in an outage. */
  public static final List<String> SERVER_ERRORS = List.of("503", "500", "502", "504");

  /** Some exporters write a class, and some a small number, such as 0 for no answer. */
  private static final List<String> CLASSES =
      List.of("5xx", "4xx", "3xx", "2xx", "1xx", "5XX", "4XX", "3XX", "2XX", "1XX");

  private static final List<String> SMALL_NUMBERS = numbers(0, 16).toList();
  private static final List<String> CODES =
      Stream.concat(numbers(499, 999), numbers(100, 498)).toList();

  /** A value that only a pattern for any value matches. */
  private static final String ANY_VALUE = "~";

  private static final Pattern OF_FAILURES =
      Pattern.compile("(?i)err|exception|fail|fault|reason|cause|timeout|otel.status");
  private static final Pattern OF_STATUS = Pattern.compile("(?i)status|code");
  private static final Pattern WORDS = Pattern.compile("[A-Za-z][A-Za-z_|]*");
  private static final Pattern LETTER = Pattern.compile("[a-zA-Z&&[^dxX]]");
  private static final Pattern CODE_LIKE = Pattern.compile("(?<![0-9.])[1-5][0-9xX.]{2}(?![0-9.])");

  /**
   * All services of a pack have the same conditions, and examining one tries hundreds of values.
   */
  private static final WeakCache<List<String>, LabelCondition> KNOWN = new WeakCache<>();

  private final String metric;
  private final String label;
  private final List<Matcher> matchers;
  private final Selector selector;
  private final Memoized<Boolean> isOnAllRequests = new Memoized<>(this::computeIsOnAllRequests);
  private final Memoized<Boolean> isImpossible = new Memoized<>(this::computeIsImpossible);
  private final Memoized<String> notation = new Memoized<>(this::computeNotation);
  private final Memoized<Optional<String>> otherSpellings =
      new Memoized<>(this::computeOtherSpellings);

  private LabelCondition(String metric, List<Matcher> matchers) {
    this.metric = metric;
    this.label = matchers.get(0).label();
    this.matchers = List.copyOf(matchers);
    this.selector = Selector.parse("m{" + Matcher.join(matchers) + "}");
  }

  /**
   * Returns the condition of some matchers that all have the same label.
   *
   * @throws IllegalArgumentException if only a server can evaluate one of the patterns
   */
  static LabelCondition of(String metric, List<Matcher> matchers) {
    return KNOWN.get(
        List.of(metric, Matcher.join(matchers)), key -> new LabelCondition(metric, matchers));
  }

  private static Stream<String> numbers(int first, int last) {
    return IntStream.rangeClosed(first, last).mapToObj(Integer::toString);
  }

  /** Returns whether the name of a label suggests that requests that succeed lack it. */
  public static boolean isOnlyOnFailures(String label) {
    return OF_FAILURES.matcher(label).find();
  }

  /** Returns the name of the label. */
  public String label() {
    return label;
  }

  /** Returns its matchers. */
  public List<Matcher> matchers() {
    return matchers;
  }

  /** Returns whether a request with this value of the label counts as failed. */
  public boolean matches(String value) {
    return selector.matches(Labels.of("m").with(label, value));
  }

  private boolean matchesAny(List<String> values) {
    return values.stream().anyMatch(this::matches);
  }

  /** Returns whether an HTTP status such as 503 counts as failed, by itself or by its class. */
  public boolean matchesStatus(String code) {
    if (singlesOut(CODES)) {
      return matches(code);
    }
    List<String> ofClass = List.of(code.charAt(0) + "xx", code.charAt(0) + "XX");
    return singlesOut(ofClass) != matches(ANY_VALUE);
  }

  /** Returns whether the condition is written in terms of HTTP status codes. */
  public boolean isOfHttpCodes() {
    return !OF_FAILURES.matcher(label).find()
        && matchers.stream().anyMatch(one -> one.value().chars().anyMatch(Character::isDigit))
        && (singlesOut(CLASSES) || singlesOut(CODES));
  }

  private boolean singlesOut(List<String> values) {
    boolean ofOthers = matches(ANY_VALUE);
    return values.stream().anyMatch(value -> matches(value) != ofOthers);
  }

  /** Returns whether requests that succeed have the label too, unlike {@code error_type}. */
  public boolean isOnAllRequests() {
    return isOnAllRequests.get();
  }

  private boolean computeIsOnAllRequests() {
    return !OF_FAILURES.matcher(label).find()
        && !matches("")
        && !matches(ANY_VALUE)
        && matchers.stream()
            .noneMatch(
                one -> one.operator() == Matcher.Operator.NOT_EQUAL && one.value().isEmpty());
  }

  /** Returns the values that count as failed if they are plain words, and otherwise none. */
  public List<String> words() {
    return wanted()
        .filter(WORDS.asMatchPredicate())
        .flatMap(all -> Stream.of(all.split("\\|", -1)))
        .toList();
  }

  private Stream<String> wanted() {
    return matchers.stream().filter(one -> !one.isNegated()).map(Matcher::value);
  }

  /** Returns whether the condition is meant for status codes, but matches none. */
  boolean isImpossible() {
    return isImpossible.get();
  }

  private boolean computeIsImpossible() {
    boolean isHttp = metric.contains("http") || label.contains("http");
    boolean isMeant =
        wanted()
            .map(value -> value.replaceAll(" (or|and|to) ", " "))
            .filter(value -> !LETTER.matcher(value).find())
            .anyMatch(value ->
                CODE_LIKE.matcher(value).find() || (isHttp && value.matches("\\^?[1-5]\\D+")));
    return isMeant
        && OF_STATUS.matcher(label).find()
        && !OF_FAILURES.matcher(label).find()
        && Stream.of(CLASSES, CODES, SMALL_NUMBERS).noneMatch(this::matchesAny);
  }

  /**
   * Returns a pattern for the notation that the condition expects, which requests that succeed must
   * have too. For example, {@code 5xx} taken literally expects {@code 2xx}, and not {@code 200}.
   */
  String notation() {
    return notation.get();
  }

  private String computeNotation() {
    if (wanted().anyMatch(LETTER.asPredicate())) {
      return ".+";
    }
    List<String> notations = new ArrayList<>();
    if (matches("0") || matchesAny(CODES)) {
      // Loki, Mimir and Tempo give gRPC calls a number only if they fail.
      notations.add(label.equals("status_code") ? "[0-9]+|success|OK" : "[0-9]+");
    } else if (matchesAny(SMALL_NUMBERS)) {
      notations.add("[0-9][0-9]?");
    }
    Stream.of("xx", "XX")
        .filter(end -> CLASSES.stream().anyMatch(one -> one.endsWith(end) && matches(one)))
        .forEach(end -> notations.add("." + end));
    return notations.isEmpty() ? ".+" : String.join("|", notations);
  }

  /**
   * Returns matchers for the values that are one of the words in another spelling, as {@code
   * DEADLINE_EXCEEDED} is of {@code DeadlineExceeded}. Empty if the condition has no words.
   */
  Optional<String> otherSpellings() {
    return otherSpellings.get();
  }

  private Optional<String> computeOtherSpellings() {
    String words = String.join("|", words());
    return Optional.of(words)
        .filter(all -> !all.isEmpty())
        .map(all -> all.replaceAll("_|(?<=[a-z])(?=[A-Z])", "_?"))
        .map(loose ->
            "%1$s=~\"(?i)(%2$s)\",%1$s!~\"%3$s\"".formatted(Names.label(label), loose, words));
  }

  /** Returns the matchers as PromQL. */
  @Override
  public String toString() {
    return Matcher.join(matchers);
  }
}
