package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.promql.PromqlExpression;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/** The unit of a time, as far as the name of its metric and the arithmetic on it tell. */
enum TimeScale {
  NANOSECONDS(1e-9, "1e-9", "nanos|ns"),
  MICROSECONDS(1e-6, "1e-6", "micros|usec"),
  MILLISECONDS(1e-3, "1ms", "millis|msec|ms"),
  SECONDS(1, "1s", "secs"),
  MINUTES(60, "1m", "mins"),
  HOURS(3_600, "1h", "hrs"),
  DAYS(86_400, "1d", "day");

  private final double seconds;
  private final String one;
  private final String otherNames;

  TimeScale(double seconds, String one, String otherNames) {
    this.seconds = seconds;
    this.one = one;
    this.otherNames = otherNames;
  }

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Returns one unit as it is written in a condition. */
  String one() {
    return one;
  }

  /** Returns the unit that a word such as {@code hours} or {@code ms} names. */
  static Optional<TimeScale> named(String word) {
    return Stream.of(values())
        .filter(scale -> word.equals(scale.word()) || word.matches(scale.otherNames))
        .findFirst();
  }

  /** Returns the unit of a query's result; empty if that is not known to be a time. */
  static Optional<TimeScale> of(PromqlExpression query) {
    double seconds = seconds(query);
    return Stream.of(values())
        .filter(scale -> Math.abs(seconds / scale.seconds - 1) < 1e-6)
        .findFirst();
  }

  /** Returns the seconds that a result of 1 stands for, or NaN. */
  private static double seconds(PromqlExpression query) {
    PromqlExpression part = query.bare();
    if (part instanceof PromqlExpression.Selector selector) {
      String metric = selector.name().orElse("").replaceFirst("_(bucket|sum|max|total)$", "");
      return named(metric.replaceFirst(".*[_:.]", "")).map(one -> one.seconds).orElse(Double.NaN);
    }
    if (part instanceof PromqlExpression.Binary binary) {
      return combined(binary);
    }
    if (part instanceof PromqlExpression.Call call) {
      List<PromqlExpression> operands = call.operands();
      if (call.name().matches("time|timestamp")) {
        return 1;
      }
      return Measurement.keepsUnit(call.name()) && !operands.isEmpty()
          ? seconds(operands.get(operands.size() - 1))
          : Double.NaN;
    }
    return part instanceof PromqlExpression.Range range ? seconds(range.operand()) : Double.NaN;
  }

  private static double combined(PromqlExpression.Binary binary) {
    double left = seconds(binary.left());
    double right = seconds(binary.right());
    OptionalDouble first = binary.left().constant();
    OptionalDouble second = binary.right().constant();
    return switch (binary.operator()) {
      case "/" -> isCount(binary.right()) ? left : left * second.orElse(Double.NaN);
      case "*" ->
          first.isPresent() ? right / first.getAsDouble() : left / second.orElse(Double.NaN);
      case "+", "-", "or" -> Double.isNaN(left) ? right : left;
      default -> Double.NaN;
    };
  }

  /** A sum of times that is divided by their number is a mean, which has their unit. */
  private static boolean isCount(PromqlExpression divisor) {
    return divisor.all().stream()
        .anyMatch(part ->
            part instanceof PromqlExpression.Selector selector
                && selector.name().orElse("").endsWith("_count"));
  }
}
