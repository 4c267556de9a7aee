package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.text.OneLine;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.prometheus.internal.query.QueryRequests.QueryType;
import dev.panopticon.prometheus.internal.query.ResponseDocument.UnexpectedDocument;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * Reads the {@code result} of a document by its shape.
 *
 * <p>A series that is not a valid sample is a problem only if the result turns out to be a vector,
 * so it is noted and reading goes on.
 */
final class ResultParser {
  private final JsonParser parser;
  private final QueryType type;
  private final LabelTexts texts;
  private final List<Sample> elements = new ArrayList<>();

  private final NamesOnce names;

  private String elementProblem = "";
  private int place;
  private int histogramCount;
  private @Nullable TimedText pair;

  /** Reads with a function that gives one instance for all equal label texts. */
  ResultParser(JsonParser parser, QueryType type, UnaryOperator<String> shared) {
    this.parser = parser;
    this.type = type;
    this.texts = new LabelTexts(shared);
    this.names = new NamesOnce(parser, "metric", "value", "values", "histogram", "histograms");
  }

  /** Reads the value at the parser's position. */
  void read() {
    if (parser.currentToken() == JsonToken.VALUE_NULL) {
      return; // an empty list, as some servers write it
    }
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      note("the result is not an array");
      parser.skipChildren();
      return;
    }
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      if (parser.currentToken() == JsonToken.START_OBJECT && pair == null) {
        place++;
        series();
      } else {
        pair = pair == null ? new TimedText() : pair;
        pair.add(parser);
      }
    }
  }

  Result result(String type) {
    return new Result(type, elements, elementProblem, histogramCount, pair);
  }

  private void series() {
    boolean isRange = type == QueryType.RANGE;
    Labels labels = Labels.none();
    List<TimedText> values = List.of();
    List<TimedText> histograms = List.of();
    names.clear();
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      names.meet(name);
      parser.nextToken();
      if (name.equals("metric")) {
        labels = labels();
      } else if (name.equals(isRange ? "values" : "value")) {
        values = pairs();
      } else if (name.equals(isRange ? "histograms" : "histogram")) {
        histograms = pairs();
      } else {
        parser.skipChildren();
      }
    }
    if (labels == null) {
      note("series " + place + " has no metric with labels");
      return;
    }
    if (!isRange && values.size() + histograms.size() != 1) {
      note("series " + place + " has no value, or two");
      return;
    }
    if (values.isEmpty() && histograms.isEmpty()) {
      note("series " + place + " has no values");
    }
    for (TimedText value : values) {
      add(value, labels, value.problem());
    }
    histogramCount += histograms.isEmpty() ? 0 : 1;
    for (TimedText histogram : histograms) {
      add(histogram, labels, histogram.histogramProblem());
    }
  }

  private List<TimedText> pairs() {
    if (type == QueryType.INSTANT) {
      return List.of(TimedText.read(parser));
    }
    if (parser.currentToken() != JsonToken.START_ARRAY) {
      parser.skipChildren();
      return List.of();
    }
    List<TimedText> pairs = new ArrayList<>();
    while (parser.nextToken() != JsonToken.END_ARRAY) {
      pairs.add(TimedText.read(parser));
    }
    return pairs;
  }

  private void add(TimedText pair, Labels labels, Optional<String> problem) {
    problem.ifPresentOrElse(
        what -> note("series " + place + " " + what), () -> elements.add(pair.sample(labels)));
  }

  /** Returns the labels of the object at the parser's position, or null if they are invalid. */
  private @Nullable Labels labels() {
    if (parser.currentToken() != JsonToken.START_OBJECT) {
      parser.skipChildren();
      return null;
    }
    try {
      return readTexts() ? Labels.of(texts.all()) : null;
    } catch (IllegalArgumentException refused) {
      throw new UnexpectedDocument(parser, "series " + place + ": " + refused.getMessage());
    }
  }

  /** Returns whether all are texts. */
  private boolean readTexts() {
    texts.clear();
    boolean valid = true;
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      valid &= parser.nextToken() == JsonToken.VALUE_STRING && !name.isEmpty();
      if (valid) {
        texts.addName(name);
        texts.addValue(parser);
      } else {
        parser.skipChildren();
      }
    }
    return valid;
  }

  private void note(String problem) {
    elementProblem = elementProblem.isEmpty() ? problem : elementProblem;
  }

  /**
   * The parsed data of a document, not validated yet, because the type can come last.
   *
   * @param type vector, scalar, matrix, string or what else it claims to be
   * @param elements samples of the series, in the order of the document
   * @param elementProblem what is wrong with the first series that is not a valid sample, or empty
   * @param histogramCount how many series are native histograms
   * @param pair what it holds outside series, or null
   */
  record Result(
      String type,
      List<Sample> elements,
      String elementProblem,
      int histogramCount,
      @Nullable TimedText pair) {

    /** Returns whether it has series, none of which is a number. */
    boolean areHistograms() {
      return histogramCount > 0 && histogramCount == elements.size();
    }

    /** Returns the reason why the samples are invalid, if they are. */
    Optional<String> problem() {
      if (type.equals("scalar")) {
        return pair != null && elements.isEmpty() && elementProblem.isEmpty()
            ? pair.problem().map(problem -> "the scalar " + problem)
            : Optional.of("the scalar has no [time, \"number\"]");
      }
      if (pair != null) {
        return Optional.of("the " + type + " has something other than series");
      }
      return elementProblem.isEmpty() ? Optional.empty() : Optional.of(elementProblem);
    }

    /** Returns the samples. Call it only if there is no problem. */
    List<Sample> samples() {
      return pair == null ? elements : List.of(pair.sample(Labels.none()));
    }
  }

  /** The pair {@code [seconds, "number"]} or, with a histogram, {@code [seconds, {...}]}. */
  static final class TimedText {
    /** The range in which a double is exact to the millisecond: 285,000 years. */
    private static final double MAX_EPOCH_SECONDS = 9e12;

    private static final int MAX_QUOTED = 50;

    private int length;
    private double epochSeconds = Double.NaN;
    private @Nullable String text;
    private OptionalDouble value = OptionalDouble.empty();
    private boolean isHistogram;

    /** Reads the array at the parser's position. */
    static TimedText read(JsonParser parser) {
      TimedText pair = new TimedText();
      if (parser.currentToken() != JsonToken.START_ARRAY) {
        parser.skipChildren();
        return pair;
      }
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        pair.add(parser);
      }
      return pair;
    }

    /** Adds the item at the parser's position. */
    void add(JsonParser parser) {
      length++;
      JsonToken token = parser.currentToken();
      if (length == 1 && token.isNumeric()) {
        epochSeconds = parser.getDoubleValue();
      } else if (length == 2 && token == JsonToken.VALUE_STRING) {
        text = parser.getString();
        value = NumberText.parse(text);
      } else {
        isHistogram = length == 2 && token == JsonToken.START_OBJECT;
        parser.skipChildren();
      }
    }

    /** Returns the problem if it is not a valid value. */
    Optional<String> problem() {
      return text != null && value.isEmpty()
          ? Optional.of(
              "has the value \"%s\", which is not a number".formatted(OneLine.of(text, MAX_QUOTED)))
          : problem(text != null, "\"number\"");
    }

    /** Returns the problem if it is not a valid histogram. */
    Optional<String> histogramProblem() {
      return problem(isHistogram, "{histogram}");
    }

    private Optional<String> problem(boolean isOfKind, String kind) {
      return length == 2 && isOfKind && Math.abs(epochSeconds) <= MAX_EPOCH_SECONDS
          ? Optional.empty()
          : Optional.of("has no [time, %s]".formatted(kind));
    }

    /** Returns the sample, with NaN for a histogram. Call it only if there is no problem. */
    Sample sample(Labels labels) {
      double number = text == null ? Double.NaN : value.orElseThrow();
      return new Sample(labels, number, Math.round(epochSeconds * 1_000));
    }
  }

  /**
   * Rejects an object in which a name that is read occurs twice: readers differ in which of the two
   * counts. Cheaper than a parser that remembers every name.
   */
  static final class NamesOnce {
    private final JsonParser parser;
    private final Set<String> read;
    private final List<String> met = new ArrayList<>();

    NamesOnce(JsonParser parser, String... read) {
      this.parser = parser;
      this.read = Set.of(read);
    }

    /** Begins with the next object. */
    void clear() {
      met.clear();
    }

    /**
     * Takes the next name.
     *
     * @throws UnexpectedDocument if it is read, and occurred before
     */
    void meet(String name) {
      if (!read.contains(name)) {
        return;
      }
      if (met.contains(name)) {
        throw new UnexpectedDocument(parser, "\"" + name + "\" occurs twice");
      }
      met.add(name);
    }
  }
}
