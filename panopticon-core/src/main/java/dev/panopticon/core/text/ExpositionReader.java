package dev.panopticon.core.text;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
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
  private static final int MAX_QUOTED_LENGTH = 40;

  /** In a scrape each character stands for one byte: only some parts of it have to be UTF-8. */
  private final String text;

  private final boolean isSaved;
  private final boolean isOpenMetrics;

  /**
   * Whether spacing is strict: exactly one space where the format requires it, and none elsewhere.
   */
  private final boolean isSpaced;

  /** Alternating names and values. */
  private final List<String> labels = new ArrayList<>();

  /** The metric and the type of the last {@code # TYPE} line. */
  private String family = "";

  private String familyType = "";
  private double value;
  private long epochMillis;

  private int at;
  private int line;

  /** Where the line feed of this line is, or the end of the text. */
  private int lineFeed = -1;

  /** Where this line ends without its line feed, and in a saved file without its CR. */
  private int end;

  /** The first line of a label value that spans several lines, or 0. */
  private int longValue;

  private ExpositionReader(String text, boolean isSaved, boolean isOpenMetrics) {
    this.text = text;
    this.isSaved = isSaved;
    this.isOpenMetrics = isOpenMetrics;
    this.isSpaced = isOpenMetrics && !isSaved;
  }

  /** Begins to read a saved file: OpenMetrics if its last line is {@code # EOF}. */
  public static ExpositionReader ofFile(String text) {
    return new ExpositionReader(text, true, isOpenMetrics(text));
  }

  /**
   * Begins to read some lines of a saved file.
   *
   * @param before the number of lines before them
   */
  static ExpositionReader ofLines(String text, boolean isOpenMetrics, int before) {
    ExpositionReader reader = new ExpositionReader(text, true, isOpenMetrics);
    reader.line = before;
    return reader;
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
        new String(body, StandardCharsets.ISO_8859_1), false, isOpenMetrics);
  }

  /**
   * Advances to the next sample.
   *
   * @return whether there is one
   * @throws ExpositionException if its line or an earlier line is invalid
   */
  public boolean next() {
    while (nextLine()) {
      skipBlanks();
      if (at == end && !isSpaced) {
        continue;
      }
      char first = peek();
      if (first == '\0' && isSaved) {
        throw problem("a zero byte: the file is damaged");
      }
      if (first == '\0' && !isSpaced) {
        return false; // Prometheus takes it for the end of the text.
      }
      if (first != '#') {
        readSample();
        return true;
      }
      if (isSpaced && text.startsWith(LAST_LINE, at)) {
        checkEnd();
        return false;
      }
      readComment();
    }
    if (isSpaced) {
      line++;
      throw problem("the text does not end with # EOF: it was cut off");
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

  private void checkNames() {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < labels.size(); i += 2) {
      if (!names.add(labels.get(i))) {
        throw problem("label '" + labels.get(i) + "' occurs twice");
      }
    }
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
    return line;
  }

  private boolean nextLine() {
    at = lineFeed + 1;
    longValue = 0;
    if (at >= text.length()) {
      return false;
    }
    line++;
    findEnd();
    return true;
  }

  private void findEnd() {
    int next = text.indexOf('\n', at);
    lineFeed = next < 0 ? text.length() : next;
    boolean hasReturn = isSaved && lineFeed > at && text.charAt(lineFeed - 1) == '\r';
    end = hasReturn ? lineFeed - 1 : lineFeed;
  }

  private void checkEnd() {
    int last = at + LAST_LINE.length();
    if (last < text.length() && (last < lineFeed || lineFeed < text.length() - 1)) {
      line += last < lineFeed ? 0 : 1;
      throw problem("nothing may follow # EOF");
    }
  }

  /** A saved file whose lines end in CR would be read as one comment, and lose all its samples. */
  private void checkLineEnds() {
    boolean isOnlyLine = line == 1 && lineFeed >= text.length() - 1;
    if (isSaved && isOnlyLine && text.substring(at, end).strip().indexOf('\r') >= 0) {
      throw problem("the lines end in CR: save the file with LF or CR LF line endings");
    }
  }

  private void readComment() {
    checkLineEnds();
    at++;
    boolean mayBeMeta = isBlank(peek());
    skipBlanks();
    if (isSpaced && !take(' ')) {
      throw expected("a space after '#'");
    }
    String word = mayBeMeta ? untilBlank() : "";
    boolean isHelp = word.equals("HELP");
    boolean isUnit = isOpenMetrics && word.equals("UNIT");
    if ((isHelp || isUnit || word.equals("TYPE")) && isBlank(peek())) {
      readMeta(word);
    } else if (isSpaced) {
      throw problem("after '# ' comes HELP, TYPE, UNIT or EOF: OpenMetrics has no other comments");
    } else if (!mayBeMeta && !isSaved && text.substring(at, end).indexOf('\0') >= 0) {
      lineFeed = text.length(); // Prometheus takes it for the end of the text.
    }
  }

  private void readMeta(String word) {
    if (isSpaced) {
      at++;
    }
    skipBlanks();
    String metric = peek() == '"' ? quotedName() : name(true, "a metric name");
    if (isSpaced && peek() != ' ') {
      throw expected("a space after '# " + word + " " + metric + "'");
    }
    String rest = text.substring(at, end);
    boolean isEmpty = rest.length() < 2 || (!isSpaced && rest.isBlank());
    String about = isEmpty ? "" : rest.substring(1);
    switch (word) {
      case "HELP" -> decoded(about, "the help of " + metric);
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
      throw problem(
          "'# TYPE %s' needs one of counter, gauge, histogram, summary, %s, found %s"
              .formatted(
                  metric,
                  isOpenMetrics ? "info, stateset, gaugehistogram, unknown" : "untyped",
                  shown(type)));
    }
  }

  private void checkUnit(String metric, String unit) {
    if (isSpaced && !unit.isEmpty() && !metric.endsWith("_" + unit)) {
      throw problem("the metric '%s' must end in its unit, '_%s'".formatted(metric, unit));
    }
  }

  private void readSample() {
    labels.clear();
    if (peek() != '{') {
      labels.add(METRIC);
      labels.add(name(true, "a metric name"));
      skipBlanks();
    }
    if (take('{')) {
      readLabels(labels, true);
    }
    value = number("a value");
    epochMillis = NO_TIME;
    skipBlanks();
    if (at < end && !isExemplar()) {
      epochMillis = isOpenMetrics ? seconds() : millis();
      skipBlanks();
    }
    if (isExemplar()) {
      readExemplar();
    }
    if (at < end) {
      throw expected("the end of the line");
    }
    if (isSpaced && end == text.length()) {
      throw problem("the text does not end with # EOF: it was cut off");
    }
  }

  private boolean isExemplar() {
    return isOpenMetrics && text.startsWith(isSpaced ? " # {" : "# {", at);
  }

  /** Exemplars are checked, and not kept. */
  private void readExemplar() {
    at = text.indexOf('{', at) + 1;
    readLabels(new ArrayList<>(), false);
    double unused = number("a value of the exemplar");
    skipBlanks();
    if (at < end) {
      long unusedTime = seconds();
      skipBlanks();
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
    skipBlanks();
    while (!take('}')) {
      boolean isQuoted = peek() == '"';
      String name = isQuoted ? quotedName() : name(false, wanted);
      skipBlanks();
      if (isQuoted && !hasMetric && (peek() == ',' || peek() == '}')) {
        hasMetric = true;
        read.add(0, name);
        read.add(0, METRIC);
      } else {
        readLabelValue(name, read);
      }
      boolean isNext = take(',');
      if (!isNext && isSpaced && peek() != '}') {
        throw expected("',' or '}'");
      }
      wanted = isNext ? "a label name or '}'" : "',' or '}'";
      skipBlanks();
    }
    if (!hasMetric) {
      throw problem("the metric name is missing: write it before '{'");
    }
  }

  private void readLabelValue(String name, List<String> read) {
    if (!take('=')) {
      throw expected("'=' after the label name '" + name + "'");
    }
    skipBlanks();
    if (peek() != '"') {
      throw expected("the value of label '" + name + "' in double quotes");
    }
    read.add(name);
    read.add(quoted("a label value", !isSpaced));
    skipBlanks();
  }

  private String name(boolean colons, String what) {
    int begin = at;
    at = Names.end(text, at, colons);
    if (at == begin) {
      throw expected(what);
    }
    return text.substring(begin, at);
  }

  private String quotedName() {
    int begin = at;
    String name = quoted("a quoted name", true);
    if (name.isEmpty() || (!isSaved && name.indexOf('\0') >= 0)) {
      at = begin;
      throw problem(name.isEmpty() ? "a name must not be empty" : "a name must not hold a NUL");
    }
    return name;
  }

  /** Reads a quoted string. Unknown escapes are kept as they are. */
  private String quoted(String what, boolean mayHoldLineFeeds) {
    int begin = at + 1;
    int close = text.indexOf('"', begin);
    String quoted = close < 0 ? "\\" : text.substring(begin, close);
    boolean hasEscapes = quoted.indexOf('\\') >= 0;
    if (hasEscapes) {
      close = closingQuote(begin);
    }
    if (close < 0 || (close > lineFeed && !mayHoldLineFeeds)) {
      throw problem(what + " is not closed: '\"' is missing");
    }
    if (hasEscapes) {
      quoted = unescaped(text.substring(begin, close));
    }
    quoted = decoded(quoted, what);
    at = close + 1;
    if (close > lineFeed) {
      continueAfterLineFeeds();
    }
    return quoted;
  }

  /** Returns where the quote is that no backslash escapes, or -1. */
  private int closingQuote(int begin) {
    for (int i = begin; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '"') {
        return i;
      }
      if (c == '\\') {
        do {
          i++;
        } while (!isSaved && i < text.length() && text.charAt(i) == '\0'); // as Prometheus does
        if (i < text.length() && text.charAt(i) == '\n') {
          throw problem("a line feed cannot be escaped: write \\n");
        }
      }
    }
    return -1;
  }

  private void continueAfterLineFeeds() {
    longValue = line;
    for (int i = lineFeed; i < at; i++) {
      line += text.charAt(i) == '\n' ? 1 : 0;
    }
    findEnd();
  }

  private static String unescaped(String quoted) {
    StringBuilder text = new StringBuilder(quoted.length());
    for (int i = 0; i < quoted.length(); i++) {
      char c = quoted.charAt(i);
      char next = c == '\\' && i + 1 < quoted.length() ? quoted.charAt(i + 1) : '\0';
      if (next == 'n' || next == '"' || next == '\\') {
        text.append(next == 'n' ? '\n' : next);
        i++;
      } else {
        text.append(c);
      }
    }
    return text.toString();
  }

  /** Decodes a part of a scrape as UTF-8. */
  private String decoded(String part, String what) {
    if (isSaved || isAscii(part)) {
      return part;
    }
    try {
      ByteBuffer bytes = ByteBuffer.wrap(part.getBytes(StandardCharsets.ISO_8859_1));
      return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
    } catch (CharacterCodingException notText) {
      throw problem(what + " is not in UTF-8");
    }
  }

  private static boolean isAscii(String bytes) {
    for (int i = 0; i < bytes.length(); i++) {
      if (bytes.charAt(i) >= 128) {
        return false;
      }
    }
    return true;
  }

  private double number(String what) {
    String word = word(what);
    Double number = Numbers.parse(word);
    if (number == null) {
      throw problem(shown(word) + " is not a number");
    }
    return number;
  }

  private long millis() {
    boolean isSigned = peek() == '-' || peek() == '+';
    String word = word("a timestamp in milliseconds");
    Long time = isSigned && !isSaved ? null : Numbers.parseWhole(word);
    if (time == null || time == NO_TIME) {
      throw problem(shown(word) + " is not a timestamp in milliseconds");
    }
    return time;
  }

  private long seconds() {
    double seconds = number("a timestamp in seconds");
    if (Double.isNaN(seconds) || Double.isInfinite(seconds)) {
      throw problem("a timestamp must be a finite number");
    }
    return Math.max(NO_TIME + 1, (long) (seconds * 1000));
  }

  /** Skips the separating space, and reads up to the next one. */
  private String word(String what) {
    if (isSpaced && !take(' ')) {
      throw expected("a space and " + what);
    }
    skipBlanks();
    String word = untilBlank();
    if (word.isEmpty()) {
      throw expected(what);
    }
    return word;
  }

  /** Reads everything before a space, the end of the line or a NUL; a brace ends it too. */
  private String untilBlank() {
    int begin = at;
    while (at < end && !isWordEnd(text.charAt(at))) {
      at++;
    }
    return text.substring(begin, at);
  }

  private boolean isWordEnd(char c) {
    return c == ' ' || c == '\0' || (!isSpaced && (c == '\t' || c == '{'));
  }

  /** Returns the next character, or a line feed at the end of the line. */
  private char peek() {
    return at < end ? text.charAt(at) : '\n';
  }

  private boolean take(char wanted) {
    boolean isThere = peek() == wanted;
    at += isThere ? 1 : 0;
    return isThere;
  }

  private void skipBlanks() {
    if (isSpaced) {
      return;
    }
    while (at < end && isBlank(text.charAt(at))) {
      at++;
    }
  }

  private static boolean isBlank(char c) {
    return c == ' ' || c == '\t';
  }

  private ExpositionException expected(String what) {
    return problem(
        "expected %s, found %s"
            .formatted(what, at < end ? shown(text.substring(at, end)) : "the end of the line"));
  }

  private ExpositionException problem(String what) {
    String hint = "";
    if (!isSaved && end > 0 && text.charAt(end - 1) == '\r') {
      hint = " (the line ends in CR LF, only LF is allowed)";
    } else if (longValue > 0) {
      hint =
          " (a label value goes on from line %d to here: is its '\"' missing?)"
              .formatted(longValue);
    }
    return new ExpositionException(line, what + hint);
  }

  /** Returns the beginning of a part of the text, in quotes. */
  private String shown(String part) {
    String begin = Text.abbreviate(part, MAX_QUOTED_LENGTH);
    String text =
        isSaved
            ? begin
            : new String(begin.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    return "'" + text + "'";
  }
}
