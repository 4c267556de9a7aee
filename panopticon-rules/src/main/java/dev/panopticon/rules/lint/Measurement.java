package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Question;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import java.util.OptionalDouble;
import java.util.regex.Pattern;

/**
 * What a check measures, as far as its unit and the conventional names of metrics tell it.
 *
 * @param metric the name of the metric, or of a quotient's numerator; empty if that says nothing
 */
record Measurement(Scale scale, String metric) {

  /** Functions whose result has the unit of their last argument. */
  private static final Pattern KEEPING =
      Pattern.compile("(min|max|avg|quantile|last)(_over_time)?|sum|histogram_quantile|abs");

  private static final Pattern RATES = Pattern.compile("i?rate|increase");
  private static final Pattern WHOLE =
      Pattern.compile("(?i).*(size_bytes|total_bytes|capacity|max|limit|quota|requests_total).*");
  private static final Pattern SERIES_OF_HISTOGRAM = Pattern.compile("_(bucket|sum|max)$");
  private static final Measurement UNKNOWN = new Measurement(Scale.OTHER, "");

  /** The units that limits are often confused in. */
  enum Scale {
    /** A part of a whole, which cannot exceed 1. */
    SHARE,
    /** A quotient that may exceed 1 a little, such as the load of a core. */
    RATIO,
    PERCENT,
    SECONDS,
    SECONDS_AGO,
    SECONDS_LEFT,
    BYTES,
    OTHER
  }

  /** Returns what a number of a check is. */
  static Measurement of(LintedCheck check, String number) {
    String text = check.asQuery(number);
    Measurement found = QueryFacts.of(text).tree().map(whole -> read(whole)).orElse(UNKNOWN);
    if (!number.equals(Question.VALUE) || found.scale != Scale.OTHER) {
      return found;
    }
    return switch (check.map().text("unit")) {
      case "ratio" -> found.in(Scale.RATIO);
      case "percent" -> found.in(Scale.PERCENT);
      default -> found;
    };
  }

  /** Returns whether the result of a function has the unit of its last argument. */
  static boolean keepsUnit(String function) {
    return KEEPING.matcher(function).matches() || RATES.matcher(function).matches();
  }

  private Measurement in(Scale other) {
    return new Measurement(other, metric);
  }

  private static Measurement read(PromqlExpression whole) {
    PromqlExpression part = whole.bare();
    if (part instanceof PromqlExpression.Selector selector) {
      String name = selector.name().orElse("");
      return new Measurement(scale(name), name);
    }
    if (part instanceof PromqlExpression.Binary binary) {
      return combined(binary);
    }
    if (part instanceof PromqlExpression.Call call && !call.operands().isEmpty()) {
      Measurement inner = read(call.operands().get(call.operands().size() - 1));
      if (RATES.matcher(call.name()).matches()) {
        boolean isOfCore =
            inner.metric.equals("node_cpu_seconds_total") && call.name().endsWith("rate");
        return isOfCore ? inner.in(Scale.SHARE) : inner;
      }
      boolean addsShares = call.name().equals("sum") && inner.isQuotient();
      return KEEPING.matcher(call.name()).matches() && !addsShares ? inner : UNKNOWN;
    }
    return part instanceof PromqlExpression.Range range ? read(range.operand()) : UNKNOWN;
  }

  private boolean isQuotient() {
    return scale == Scale.SHARE || scale == Scale.RATIO;
  }

  private static Measurement combined(PromqlExpression.Binary binary) {
    Measurement left = read(binary.left());
    Measurement right = read(binary.right());
    PromqlExpression first = binary.left();
    PromqlExpression second = binary.right();
    return switch (binary.operator()) {
      case "/" -> left.dividedBy(right);
      case "or" -> left;
      case "*" ->
          is(100, first)
              ? right.in(Scale.PERCENT)
              : is(100, second) ? left.in(Scale.PERCENT) : UNKNOWN;
      case "-" -> {
        if (isNow(second)) {
          yield left.in(Scale.SECONDS_LEFT);
        }
        if (isNow(first)) {
          yield right.in(Scale.SECONDS_AGO);
        }
        boolean keepsScale = (is(1, first) && right.isQuotient()) || left.scale == right.scale;
        yield keepsScale ? UNKNOWN.in(right.scale) : UNKNOWN;
      }
      default -> UNKNOWN;
    };
  }

  private static boolean is(double number, PromqlExpression part) {
    return part.constant().equals(OptionalDouble.of(number));
  }

  private static boolean isNow(PromqlExpression part) {
    return part.bare() instanceof PromqlExpression.Call call && call.name().equals("time");
  }

  private Measurement dividedBy(Measurement whole) {
    if (scale == Scale.PERCENT || (metric.endsWith("_sum") && whole.metric.endsWith("_count"))) {
      return whole.metric.isEmpty() ? UNKNOWN : this;
    }
    boolean isPart =
        metric.equals(whole.metric)
            ? metric.matches(".*_(total|count)")
            : WHOLE.matcher(whole.metric).matches();
    boolean isKnown = scale != Scale.OTHER || !metric.isEmpty();
    return isPart && scale == whole.scale && isKnown ? in(Scale.SHARE) : UNKNOWN;
  }

  private static Scale scale(String metric) {
    return switch (lastWord(SERIES_OF_HISTOGRAM.matcher(metric).replaceFirst(""))) {
      case "ratio" -> Scale.RATIO;
      case "percent", "percentage" -> Scale.PERCENT;
      case "seconds" -> Scale.SECONDS;
      case "bytes" -> Scale.BYTES;
      default -> Scale.OTHER;
    };
  }

  private static String lastWord(String metric) {
    return metric.substring(Math.max(metric.lastIndexOf('_'), metric.lastIndexOf(':')) + 1);
  }
}
