package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.promql.Queries;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/** The values that a query can return, computed from the kinds of its metrics. Both ends count. */
record ValueRange(double min, double max) {

  /** Stands for the present. Only its distance from other Unix times matters. */
  private static final double NOW = 2e9;

  private static final double LONG_AGO = 1e9;
  private static final ValueRange ANY = from(Double.NEGATIVE_INFINITY);
  private static final ValueRange SHARE = new ValueRange(0, 1);

  private static ValueRange from(double min) {
    return new ValueRange(min, Double.POSITIVE_INFINITY);
  }

  static ValueRange of(String query) {
    return QueryFacts.of(query).parsed().map(parsed -> of(parsed.root(), parsed)).orElse(ANY);
  }

  private static ValueRange of(PromqlExpression whole, ParsedQuery query) {
    PromqlExpression part = whole.bare();
    OptionalDouble constant = part.constant();
    if (constant.isPresent()) {
      return spanning(constant.getAsDouble());
    }
    if (part instanceof Selector selector) {
      return ofMetric(selector.name().orElse(""));
    }
    if (part instanceof Binary binary) {
      return binary.isBool() ? SHARE : combined(binary, query);
    }
    if (part instanceof Call call) {
      return ofCall(call, query);
    }
    return part instanceof Range range ? of(range.operand(), query) : ANY;
  }

  private static ValueRange ofMetric(String name) {
    double unit = name.matches(".*_(ms|milliseconds)") ? 1_000 : 1;
    return switch (MetricKind.of(name)) {
      // A name such as pool_connected may also be a count.
      case FLAG -> name.matches(".*_(healthy|ready|connected)") ? from(0) : SHARE;
      case DEADLINE -> from(LONG_AGO);
      case PAST_TIME -> new ValueRange(LONG_AGO * unit, NOW * unit);
      // Some exporters report an unknown lag as -1.
      case DISK, LEVEL, COUNTER -> name.matches(".*(_lag|celsius).*") ? ANY : from(0);
      case OTHER -> name.endsWith("_bytes") ? from(0) : ANY;
    };
  }

  private static ValueRange ofCall(Call call, ParsedQuery query) {
    ValueRange inner = call.operands().size() == 1 ? of(call.operands().get(0), query) : ANY;
    return switch (call.name().replace("_over_time", "")) {
      case "time" -> spanning(NOW);
      case "rate", "irate", "increase", "changes", "resets", "count", "abs" -> from(0);
      case "min", "max", "avg", "last", "vector" -> inner;
      case "sum" -> inner.min >= 0 ? from(inner.min) : ANY;
      default -> ANY;
    };
  }

  private static ValueRange combined(Binary binary, ParsedQuery query) {
    ValueRange left = of(binary.left(), query);
    ValueRange right = of(binary.right(), query);
    return switch (binary.operator()) {
      case "+" -> spanning(left.min + right.min, left.max + right.max);
      case "-" -> spanning(left.min - right.max, left.max - right.min);
      case "*" -> left.times(right);
      case "/" -> {
        if (isPart(binary.left(), binary.right(), query)) {
          yield SHARE;
        }
        if (isPart(binary.right(), binary.left(), query)) {
          yield from(1);
        }
        yield right.min >= 0 ? left.times(spanning(1 / right.max, 1 / right.min)) : ANY;
      }
      case "or" -> spanning(left.min, left.max, right.min, right.max);
      default -> ANY;
    };
  }

  /** Returns whether both sides compute the same, the first one of a part of the second. */
  private static boolean isPart(PromqlExpression part, PromqlExpression whole, ParsedQuery query) {
    if (part.selectors().size() != 1
        || whole.selectors().size() != 1
        || !Queries.withoutSelector(part, query).equals(Queries.withoutSelector(whole, query))) {
      return false;
    }
    Selector some = part.selectors().get(0);
    Selector all = whole.selectors().get(0);
    if (some.name().equals(all.name())) {
      return part.bare() instanceof Call call
          && call.name().startsWith("sum")
          && some.matchers().size() > all.matchers().size()
          && some.normalizedMatchers().containsAll(all.normalizedMatchers());
    }
    return some.name()
        .orElse("")
        .replaceFirst("(?i)(avail|available|free|used)_bytes$", "")
        .equals(all.name().orElse("").replaceFirst("(?i)(size|total|capacity)_bytes$", ""));
  }

  private ValueRange times(ValueRange other) {
    return spanning(
        DoubleStream.of(min * other.min, min * other.max, max * other.min, max * other.max)
            .map(product -> Double.isNaN(product) ? 0 : product) // zero times no bound
            .toArray());
  }

  private static ValueRange spanning(double... values) {
    return DoubleStream.of(values).anyMatch(Double::isNaN)
        ? ANY
        : new ValueRange(
            DoubleStream.of(values).min().orElseThrow(),
            DoubleStream.of(values).max().orElseThrow());
  }

  /** Returns whether some of these values lie in a band. */
  boolean meets(ExactBands.Band band) {
    // A Unix time of 0 means never.
    boolean isNever = min >= LONG_AGO && band.to() == 0;
    return isNever
        || band.contains(min)
        || band.contains(max)
        || (band.from() < max && band.to() > min);
  }

  /** Completes the sentence "the value is ...". */
  String words() {
    if (min >= LONG_AGO) {
      return "a Unix time, and not the distance from time()";
    }
    if (max <= 0) {
      return "never above 0";
    }
    return max >= LONG_AGO
        ? "never below " + SampleText.number(min)
        : "between %s and %s".formatted(SampleText.number(min), SampleText.number(max));
  }
}
