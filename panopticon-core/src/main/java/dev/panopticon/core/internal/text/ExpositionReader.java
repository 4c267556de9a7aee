package dev.panopticon.core.internal.text;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Reads samples in the text exposition format of Prometheus, or in OpenMetrics 1.0.
 *
 * <p>A scrape is read as Prometheus reads it, including the mistakes that it tolerates: a missing
 * comma or space in the classic format, for example. Names may be quoted, as in Prometheus 3. A
 * saved file may also have lines that end in CR LF and timestamps with a sign. Saved OpenMetrics
 * may use any syntax that the classic format allows.
 */
public final class ExpositionReader {
  /** The value of {@link #epochMillis()} for a sample without a timestamp. */
  public static final long NO_TIME = Long.MIN_VALUE;

  private static final String METRIC = "__name__";
  private static final String LAST_LINE = "# EOF";

  private final ExpositionLexer lexer;
  private final boolean isSaved;
  private final boolean isOpenMetrics;

  /**
   * Whether spacing is strict: exactly one space where the format requires it, and none elsewhere.
   */
  private final boolean isSpaced;

  /** Whether the last line was a help text of OpenMetrics, after which Prometheus skips NULs. */
  private boolean followsHelp;

  /** Alternating names and values. */
  private final List<String> labels = new ArrayList<>();

  /** The metric and the type of the last {@code # TYPE} line. */
  private String family = "";

  private String familyType = "";
  private double value;
  private long epochMillis;

  private ExpositionReader(String text, boolean isSaved, boolean isOpenMetrics, int linesBefore) {
    this.isSaved = isSaved;
    this.isOpenMetrics = isOpenMetrics;
    this.isSpaced = isOpenMetrics && !isSaved;
    this.lexer = new ExpositionLexer(text, isSaved, isSpaced, linesBefore);
  }

  /** Begins to read a saved file: OpenMetrics if its last line is {@code # EOF}. */
  public static ExpositionReader ofFile(String text) {
    return new ExpositionReader(text, true, isOpenMetrics(text), 0);
  }

  /**
   * Begins to read some lines of a saved file.
   *
   * @param before the number of lines before them
   */
  static ExpositionReader ofLines(String text, boolean isOpenMetrics, int before) {
    return new ExpositionReader(text, true, isOpenMetrics, before);
  }

  /** Returns whether the last line of the input is {@code # EOF}. */
  static boolean isOpenMetrics(String text) {
    int end = text.length();
    while (end > 0 && text.charAt(end - 1) <= ' ') {
      end--;
    }
    int begin = end - LAST_LINE.length();
    return text.startsWith(LAST_LINE, begin) && (begin == 0 || text.charAt(begin - 1) == '\n');
  }

  /** Begins to read the body of a scrape. */
  public static ExpositionReader ofScrape(byte[] body, boolean isOpenMetrics) {
    return new ExpositionReader(
        new String(body, StandardCharsets.ISO_8859_1), false, isOpenMetrics, 0);
  }

  /**
   * Advances to the next sample.
   *
   * @return whether there is one
   * @throws ExpositionException if its line or an earlier line is invalid
   */
  public boolean next() {
    while (lexer.nextLine()) {
      if (followsHelp) {
        lexer.skipNuls();
        followsHelp = false;
      }
      lexer.skipBlanks();
      if (lexer.isAtLineEnd() && !isSpaced) {
        continue;
      }
      char first = lexer.peek();
      if (first == '\0' && isSaved) {
        throw lexer.problem("a zero byte: the file is damaged");
      }
      if (first == '\0' && !isSpaced) {
        return false; // Prometheus takes it for the end of the text.
      }
      if (first != '#') {
        readSample();
        return true;
      }
      // Prometheus skips each NUL that follows the first letter of a keyword.
      if (isSpaced
          && lexer.startsWith("# E")
          && lexer.restOfLine().replace("\0", "").startsWith(LAST_LINE)) {
        lexer.checkEndsWith(LAST_LINE);
        return false;
      }
      readComment();
    }
    if (isSpaced) {
      throw lexer.problemInNextLine("the text does not end with # EOF: it was cut off");
    }
    return false;
  }

  /**
   * Returns the labels of this sample, including the metric name, as alternating names and values.
   * Values may be empty. The list changes with the next sample.
   *
   * @throws ExpositionException if a name occurs twice
   */
  public List<String> labels() {
    String before = "";
    for (int i = 0; i < labels.size(); i += 2) {
      String name = labels.get(i);
      if (before.compareTo(name) >= 0) {
        checkNames();
        return labels;
      }
      before = name;
    }
    return labels;
  }

  /** Prometheus drops a label with an empty value from a scrape, and all others of that name. */
  private void dropEmptyLabels() {
    Set<String> empty = new HashSet<>();
    for (int i = 2; i < labels.size(); i += 2) {
      if (labels.get(i + 1).isEmpty()) {
        empty.add(labels.get(i));
      }
    }
    List<String> all = List.copyOf(labels);
    labels.subList(2, labels.size()).clear();
    for (int i = 2; i < all.size(); i += 2) {
      if (!empty.contains(all.get(i))) {
        labels.addAll(all.subList(i, i + 2));
      }
    }
  }

  private void checkNames() {
    if (!isSaved && repeatedLabel().filter(name -> !name.equals(METRIC)).isPresent()) {
      dropEmptyLabels();
    }
    Optional<String> repeated = repeatedLabel();
    if (repeated.isPresent()) {
      throw lexer.problem("label '" + repeated.get() + "' occurs twice");
    }
  }

  /** Returns the first name that occurs twice among the labels of this sample. */
  public Optional<String> repeatedLabel() {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < labels.size(); i += 2) {
      if (!names.add(labels.get(i))) {
        return Optional.of(labels.get(i));
      }
    }
    return Optional.empty();
  }

  /** Returns whether the last {@code # TYPE} line says that this sample's metric only grows. */
  public boolean isCounter() {
    String metric = labels.get(1);
    return switch (familyType) {
      case "counter" -> metric.equals(family) || metric.equals(family + "_total");
      case "histogram", "summary" ->
          Stream.of("_count", "_sum", "_bucket").anyMatch(end -> metric.equals(family + end));
      default -> false;
    };
  }

  /** Returns the value of this sample. */
  public double value() {
    return value;
  }

  /** Returns the time of this sample in milliseconds since 1970, or {@link #NO_TIME}. */
  public long epochMillis() {
    return epochMillis;
  }

  /** Returns the number of the line on which this sample ends, from 1. */
  public int line() {
    return lexer.line();
  }

  private void readComment() {
    lexer.checkLineEnds();
    lexer.skip();
    boolean mayBeMeta = lexer.isAtBlank();
    lexer.skipBlanks();
    if (isSpaced && !lexer.take(' ')) {
      throw lexer.expected("a space after '#'");
    }
    boolean hasNul = mayBeMeta ? lexer.startsWith("\0") : lexer.restOfLine().contains("\0");
    String word = mayBeMeta && !hasNul ? lexer.keyword() : "";
    boolean isHelp = word.equals("HELP");
    boolean isUnit = isOpenMetrics && word.equals("UNIT");
    if ((isHelp || isUnit || word.equals("TYPE")) && lexer.isAtBlank()) {
      readMeta(word);
    } else if (isSpaced) {
      throw lexer.problem(
          "after '# ' comes HELP, TYPE, UNIT or EOF: OpenMetrics has no other comments");
    } else if (hasNul && !isSaved) {
      lexer.skipAllLines(); // Prometheus takes it for the end of the text.
    }
  }

  private void readMeta(String word) {
    if (isSpaced) {
      lexer.skip();
    }
    do {
      lexer.skipBlanks();
    } while (lexer.skipNuls());
    followsHelp = isSpaced && word.equals("HELP");
    String metric = lexer.peek() == '"' ? lexer.quotedName() : lexer.name(true, "a metric name");
    if ((isSpaced && lexer.peek() != ' ') || (!isSaved && lexer.startsWith("\0"))) {
      throw lexer.expected("a space after '# " + word + " " + metric + "'");
    }
    String rest = lexer.restOfLine();
    boolean isEmpty = rest.length() < 2 || (!isSpaced && rest.isBlank());
    String about = isEmpty ? "" : rest.substring(1);
    switch (word) {
      case "HELP" -> lexer.decoded(about, "the help of " + metric);
      case "TYPE" -> readType(metric, isSaved ? rest.strip() : about);
      default -> checkUnit(metric, about);
    }
  }

  private void readType(String metric, String type) {
    family = metric;
    familyType = type;
    boolean isKnown =
        switch (type) {
          case "counter", "gauge", "histogram", "summary" -> true;
          case "untyped" -> !isSpaced;
          case "unknown", "info", "stateset", "gaugehistogram" -> isOpenMetrics;
          default -> false;
        };
    if (!isKnown) {
      throw lexer.problem(
          "'# TYPE %s' needs one of counter, gauge, histogram, summary, %s, found %s"
              .formatted(
                  metric,
                  isOpenMetrics ? "info, stateset, gaugehistogram, unknown" : "untyped",
                  lexer.shown(type)));
    }
  }

  private void checkUnit(String metric, String unit) {
    if (isSpaced && !unit.isEmpty() && !metric.endsWith("_" + unit)) {
      throw lexer.problem("the metric '%s' must end in its unit, '_%s'".formatted(metric, unit));
    }
  }

  private void readSample() {
    labels.clear();
    if (lexer.peek() != '{') {
      labels.add(METRIC);
      labels.add(lexer.name(true, "a metric name"));
      lexer.skipBlanks();
    }
    if (lexer.take('{')) {
      readLabels(labels, true);
    }
    value = number("a value");
    epochMillis = NO_TIME;
    lexer.skipBlanks();
    if (!lexer.isAtLineEnd() && !isExemplar()) {
      epochMillis = isOpenMetrics ? seconds() : millis();
      lexer.skipBlanks();
    }
    if (isExemplar()) {
      readExemplar();
    }
    if (!lexer.isAtLineEnd()) {
      throw lexer.expected("the end of the line");
    }
    if (isSpaced && lexer.lacksLineFeed()) {
      throw lexer.problem("the text does not end with # EOF: it was cut off");
    }
  }

  private boolean isExemplar() {
    return isOpenMetrics && lexer.startsWith(isSpaced ? " # {" : "# {");
  }

  /** Exemplars are checked, and not kept. */
  private void readExemplar() {
    lexer.skipPast('{');
    readLabels(new ArrayList<>(), false);
    var _ = number("a value of the exemplar");
    lexer.skipBlanks();
    if (!lexer.isAtLineEnd()) {
      long unusedTime = seconds();
      lexer.skipBlanks();
    }
  }

  /**
   * Reads labels up to the closing brace.
   *
   * @param mayHoldMetric whether a quoted name without a value is the metric's
   */
  private void readLabels(List<String> read, boolean mayHoldMetric) {
    boolean hasMetric = !read.isEmpty() || !mayHoldMetric;
    String wanted = "a label name or '}'";
    lexer.skipBlanks();
    while (!lexer.take('}')) {
      boolean isQuoted = lexer.peek() == '"';
      String name = isQuoted ? lexer.quotedName() : lexer.name(false, wanted);
      lexer.skipBlanks();
      if (isQuoted && !hasMetric && (lexer.peek() == ',' || lexer.peek() == '}')) {
        hasMetric = true;
        read.add(0, name);
        read.add(0, METRIC);
      } else {
        readLabelValue(name, read);
      }
      boolean isNext = lexer.take(',');
      if (!isNext && isSpaced && lexer.peek() != '}') {
        throw lexer.expected("',' or '}'");
      }
      wanted = isNext ? "a label name or '}'" : "',' or '}'";
      lexer.skipBlanks();
    }
    if (!hasMetric) {
      throw lexer.problem("the metric name is missing: write it before '{'");
    }
  }

  private void readLabelValue(String name, List<String> read) {
    if (!lexer.take('=')) {
      throw lexer.expected("'=' after the label name '" + name + "'");
    }
    lexer.skipBlanks();
    if (lexer.peek() != '"') {
      throw lexer.expected("the value of label '" + name + "' in double quotes");
    }
    read.add(name);
    read.add(lexer.quoted("a label value", !isSpaced));
    lexer.skipBlanks();
  }

  private double number(String what) {
    String word = lexer.word(what);
    Double number = Numbers.parse(word);
    if (number == null) {
      throw lexer.problem(lexer.shown(word) + " is not a number");
    }
    return number;
  }

  private long millis() {
    boolean isSigned = lexer.peek() == '-' || lexer.peek() == '+';
    String word = lexer.word("a timestamp in milliseconds");
    Long time = isSigned && !isSaved ? null : Numbers.parseWhole(word);
    if (time == null || time == NO_TIME) {
      throw lexer.problem(lexer.shown(word) + " is not a timestamp in milliseconds");
    }
    return time;
  }

  private long seconds() {
    double seconds = number("a timestamp in seconds");
    if (Double.isNaN(seconds) || Double.isInfinite(seconds)) {
      throw lexer.problem("a timestamp must be a finite number");
    }
    return Math.max(NO_TIME + 1, (long) (seconds * 1000));
  }
}
