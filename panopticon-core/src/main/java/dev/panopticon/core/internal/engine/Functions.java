package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleBinaryOperator;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;

/**
 * The functions of PromQL, with one definition for each. A definition gets the compiled arguments
 * of a call, and returns the node that computes it.
 */
final class Functions {
  private static final Set<String> EXPERIMENTAL =
      names(
          """
          double_exponential_smoothing end histogram_quantiles info mad_over_time max_of min_of
          range sort_by_label sort_by_label_desc start start_timestamp step ts_of_first_over_time
          ts_of_last_over_time ts_of_max_over_time ts_of_min_over_time
          """);

  private static final Set<String> FOR_NATIVE_HISTOGRAMS =
      names("histogram_avg histogram_count histogram_stddev histogram_stdvar histogram_sum");

  /** The limit of {@link LocalDateTime} is a little later. */
  private static final double MAX_EPOCH_SECONDS = 1e16;

  private static final Map<String, Function<Arguments, Node>> DEFINITIONS = new HashMap<>();

  static {
    eachValue("abs", Math::abs);
    eachValue("ceil", Math::ceil);
    eachValue("floor", Math::floor);
    eachValue("sgn", Math::signum);
    eachValue("sqrt", Math::sqrt);
    eachValue("exp", Math::exp);
    eachValue("ln", Math::log);
    eachValue("log2", Functions::log2);
    eachValue("log10", Math::log10);
    define("round", Functions::round);
    define("clamp", Functions::clamp);
    define("clamp_min", call -> withNumber(call.vector(0), call.scalar(1), Functions::larger));
    define("clamp_max", call -> withNumber(call.vector(0), call.scalar(1), Functions::smaller));

    eachValue("sin", Math::sin);
    eachValue("cos", Math::cos);
    eachValue("tan", Math::tan);
    eachValue("asin", Math::asin);
    eachValue("acos", Math::acos);
    eachValue("atan", Math::atan);
    eachValue("sinh", Math::sinh);
    eachValue("cosh", Math::cosh);
    eachValue("tanh", Math::tanh);
    eachValue("asinh", Functions::asinh);
    eachValue("acosh", x -> Math.log(x + Math.sqrt(x - 1) * Math.sqrt(x + 1)));
    eachValue("atanh", x -> (Math.log1p(x) - Math.log1p(-x)) / 2);
    eachValue("deg", x -> x * 180 / Math.PI);
    eachValue("rad", x -> x * Math.PI / 180);
    define("pi", call -> (Node.Scalar) (evaluation, time) -> Math.PI);

    define("time", call -> now());
    define("timestamp", Functions::timestamp);
    ofDate("minute", LocalDateTime::getMinute);
    ofDate("hour", LocalDateTime::getHour);
    ofDate("day_of_week", date -> date.getDayOfWeek().getValue() % 7);
    ofDate("day_of_month", LocalDateTime::getDayOfMonth);
    ofDate("day_of_year", LocalDateTime::getDayOfYear);
    ofDate("days_in_month", date -> date.toLocalDate().lengthOfMonth());
    ofDate("month", LocalDateTime::getMonthValue);
    ofDate("year", LocalDateTime::getYear);

    ofCounter("rate", Trends::rate);
    ofCounter("increase", Trends::increase);
    ofChange("delta", Trends::delta);
    ofCounter("irate", Trends::instantRate);
    ofChange("idelta", Trends::instantDelta);
    ofChange("deriv", Trends::slope);
    define("predict_linear", Functions::predictLinear);
    overTime("resets", Trends::resets);
    overTime("changes", Trends::changes);

    overTime("sum_over_time", Statistics::sum);
    overTime("avg_over_time", Statistics::mean);
    overTime("min_over_time", Statistics::min);
    overTime("max_over_time", Statistics::max);
    overTime("count_over_time", Window::size);
    overTime("stddev_over_time", Statistics::standardDeviation);
    overTime("stdvar_over_time", Statistics::variance);
    overTime("present_over_time", window -> 1);
    define("quantile_over_time", Functions::quantileOverTime);
    oneSample("first_over_time", window -> window.value(0));
    oneSample("last_over_time", Trends::last);

    define("absent", call -> absent(call, call.vector(0)));
    define("absent_over_time", call -> absent(call, samples(call.range(0), window -> 1)));
    define("histogram_quantile", Functions::histogramQuantile);
    define("histogram_fraction", Functions::histogramFraction);
    define("label_replace", LabelFunctions::replace);
    define("label_join", LabelFunctions::join);
    define("sort", call -> sort(call.vector(0), /* isDescending= */ false));
    define("sort_desc", call -> sort(call.vector(0), /* isDescending= */ true));
    define("scalar", call -> scalar(call.vector(0)));
    define("vector", call -> vector(call.scalar(0)));
  }

  private Functions() {}

  static Node compile(Call call) {
    String name = call.name();
    if (EXPERIMENTAL.contains(name)) {
      throw RefusalException.experimental(name);
    }
    if (FOR_NATIVE_HISTOGRAMS.contains(name)) {
      throw new RefusalException(
          Result.Kind.UNSUPPORTED, name + " reads native histograms, which need a Prometheus");
    }
    Function<Arguments, Node> definition = DEFINITIONS.get(name);
    if (definition == null) {
      // Another server, such as VictoriaMetrics, may know it.
      throw new RefusalException(Result.Kind.UNSUPPORTED, "PromQL has no function " + name);
    }
    if (call.grouping().isPresent()) {
      throw RefusalException.invalid(name + " is no aggregation, and cannot have by or without");
    }
    return Arguments.apply(call, definition);
  }

  private static Set<String> names(String words) {
    return Set.of(words.strip().split("\\s+", -1));
  }

  private static void define(String name, Function<Arguments, Node> definition) {
    DEFINITIONS.put(name, definition);
  }

  /** Defines a function that changes each value of an instant vector. */
  private static void eachValue(String name, DoubleUnaryOperator function) {
    define(name, call -> Vectors.map(call.vector(0), function));
  }

  /** Defines a function of a time in UTC, which by default is the time of the evaluation. */
  private static void ofDate(String name, ToIntFunction<LocalDateTime> field) {
    DoubleUnaryOperator ofSeconds =
        seconds ->
            Math.abs(seconds) < MAX_EPOCH_SECONDS
                ? field.applyAsInt(LocalDateTime.ofEpochSecond((long) seconds, 0, ZoneOffset.UTC))
                : Double.NaN;
    define(name, call -> Vectors.map(call.size() == 0 ? vector(now()) : call.vector(0), ofSeconds));
  }

  /** Defines a function of a range that has a result only for series with two samples or more. */
  private static void ofChange(String name, ToDoubleFunction<Window> function) {
    define(name, call -> ofWindows(call.range(0), 2, function));
  }

  private static void ofCounter(String name, ToDoubleFunction<Window> function) {
    define(
        name,
        call -> {
          Node.Matrix range = call.range(0);
          return ofWindows((evaluation, time) -> counters(range.at(evaluation, time)), 2, function);
        });
  }

  /** Defines a function of all samples in a range. */
  private static void overTime(String name, ToDoubleFunction<Window> function) {
    define(name, call -> ofWindows(call.range(0), 1, function));
  }

  /** Defines a function that picks one sample of a range, and so keeps the metric name. */
  private static void oneSample(String name, ToDoubleFunction<Window> choice) {
    define(name, call -> samples(call.range(0), choice));
  }

  private static List<Window> counters(List<Window> windows) {
    List<Window> counters = new ArrayList<>(windows);
    counters.replaceAll(Window::asCounter);
    return counters;
  }

  private static Node.Vector samples(Node.Matrix range, ToDoubleFunction<Window> choice) {
    return (evaluation, time) -> reduce(range.at(evaluation, time), 1, choice);
  }

  private static Node.Vector ofWindows(
      Node.Matrix range, int minSamples, ToDoubleFunction<Window> function) {
    return (evaluation, time) ->
        Vectors.withoutNames(reduce(range.at(evaluation, time), minSamples, function));
  }

  private static List<Element> reduce(
      List<Window> windows, int minSamples, ToDoubleFunction<Window> function) {
    List<Element> results = new ArrayList<>(windows.size());
    for (Window window : windows) {
      if (window.size() >= minSamples) {
        results.add(new Element(window.labels(), function.applyAsDouble(window)));
      }
    }
    return results;
  }

  private static Node.Vector predictLinear(Arguments call) {
    Node.Matrix range = call.range(0);
    Node.Scalar ahead = call.scalar(1);
    return (evaluation, time) -> {
      double seconds = ahead.at(evaluation, time);
      return ofWindows(range, 2, window -> Trends.predict(window, time, seconds))
          .at(evaluation, time);
    };
  }

  private static Node.Vector quantileOverTime(Arguments call) {
    Node.Scalar quantile = call.scalar(0);
    Node.Matrix range = call.range(1);
    return (evaluation, time) -> {
      double rank = quantile.at(evaluation, time);
      return ofWindows(range, 1, window -> Statistics.quantile(rank, window)).at(evaluation, time);
    };
  }

  private static Node.Vector histogramQuantile(Arguments call) {
    Node.Scalar quantile = call.scalar(0);
    Node.Vector buckets = call.vector(1);
    return (evaluation, time) -> {
      double rank = quantile.at(evaluation, time);
      return Histogram.each(buckets.at(evaluation, time), histogram -> histogram.quantile(rank));
    };
  }

  private static Node.Vector histogramFraction(Arguments call) {
    Node.Scalar lower = call.scalar(0);
    Node.Scalar upper = call.scalar(1);
    Node.Vector buckets = call.vector(2);
    return (evaluation, time) -> {
      double from = lower.at(evaluation, time);
      double to = upper.at(evaluation, time);
      return Histogram.each(buckets.at(evaluation, time), one -> one.fraction(from, to));
    };
  }

  private static Node.Vector absent(Arguments call, Node.Vector present) {
    LabelSet labels =
        call.selector(0).map(one -> SeriesFilter.of(one).fixedLabels()).orElse(LabelSet.NONE);
    return (evaluation, time) ->
        present.at(evaluation, time).isEmpty() ? List.of(new Element(labels, 1)) : List.of();
  }

  /** Only the samples of a selector have their own time. All else has that of the evaluation. */
  private static Node.Vector timestamp(Arguments call) {
    Node.Vector vector = call.vector(0);
    boolean isStored = call.selector(0).isPresent();
    return (evaluation, time) -> {
      List<Element> times = new ArrayList<>();
      for (Element one : vector.at(evaluation, time)) {
        times.add(new Element(one.labels(), Trends.seconds(isStored ? one.sampledAt() : time)));
      }
      return Vectors.withoutNames(times);
    };
  }

  /** Rounds to the nearest multiple of a number, by default 1. Ties are rounded up. */
  private static Node.Vector round(Arguments call) {
    return withNumber(
        call.vector(0),
        call.size() > 1 ? call.scalar(1) : (evaluation, time) -> 1,
        // Dividing by the inverse gives 0.3, where multiplying by 0.1 gives 0.30000000000000004.
        (value, multiple) -> Math.floor(value * (1 / multiple) + 0.5) / (1 / multiple));
  }

  private static Node.Vector clamp(Arguments call) {
    Node.Vector vector = call.vector(0);
    Node.Scalar lower = call.scalar(1);
    Node.Scalar upper = call.scalar(2);
    return (evaluation, time) -> {
      List<Element> elements = vector.at(evaluation, time);
      double min = lower.at(evaluation, time);
      double max = upper.at(evaluation, time);
      return max < min ? List.of() : Vectors.map(elements, one -> larger(min, smaller(max, one)));
    };
  }

  private static Node.Vector withNumber(
      Node.Vector vector, Node.Scalar scalar, DoubleBinaryOperator function) {
    return (evaluation, time) -> {
      double number = scalar.at(evaluation, time);
      return Vectors.map(vector.at(evaluation, time), one -> function.applyAsDouble(one, number));
    };
  }

  private static Node.Vector sort(Node.Vector vector, boolean isDescending) {
    return (evaluation, time) -> Vectors.sorted(vector.at(evaluation, time), isDescending);
  }

  private static Node.Scalar scalar(Node.Vector vector) {
    return (evaluation, time) -> {
      List<Element> elements = vector.at(evaluation, time);
      return elements.size() == 1 ? elements.get(0).value() : Double.NaN;
    };
  }

  private static Node.Vector vector(Node.Scalar scalar) {
    return (evaluation, time) -> List.of(new Element(LabelSet.NONE, scalar.at(evaluation, time)));
  }

  private static Node.Scalar now() {
    return (evaluation, time) -> Trends.seconds(time);
  }

  /** Unlike in Java, +Inf is larger than NaN in Prometheus. */
  private static double larger(double one, double other) {
    double infinity = Double.POSITIVE_INFINITY;
    return one == infinity || other == infinity ? infinity : Math.max(one, other);
  }

  private static double smaller(double one, double other) {
    return -larger(-one, -other);
  }

  /** Exact for powers of two. */
  private static double log2(double x) {
    int exponent = Math.getExponent(x);
    return Double.isFinite(x) && x == Math.scalb(1.0, exponent)
        ? exponent
        : Math.log(x) / Math.log(2);
  }

  /** This form of the logarithm is precise near 0, and does not square large numbers. */
  private static double asinh(double x) {
    double size = Math.abs(x);
    return Double.isInfinite(x)
        ? x
        : Math.copySign(Math.log1p(size + size * (size / (1 + Math.hypot(1, size)))), x);
  }
}
