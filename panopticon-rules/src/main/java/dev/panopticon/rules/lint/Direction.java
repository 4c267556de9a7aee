package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import java.util.List;
import java.util.regex.Pattern;

/** Which way a value moves in a fault, as far as the names in its query tell it. */
enum Direction {
  RISES,
  FALLS,
  UNKNOWN;

  private static final Pattern BAD =
      Pattern.compile(
          "(?i)(^|_)(errors?|failed|failures|timeouts|dropped|lag|latency|duration|used|usage|backlog|pending|(?<!connections_)waiting|restarts|age|load1?5?|queue_(length|size|depth))(_|$)");
  private static final Pattern GOOD = Pattern.compile("(?i)(_|mem)(free|avail|available)(_|$)");
  private static final Pattern NEUTRAL = Pattern.compile("_count$|time(?!outs)|max|limit|budget");
  private static final Pattern KEEPING =
      Pattern.compile(
          "(min|max|avg|sum|quantile|last)(_over_time)?|histogram_quantile|i?rate|increase");
  private static final String STATUS = "\\w*(code|status|result|outcome)";
  private static final Pattern OF_FAILURES =
      Pattern.compile("(?i)" + STATUS + "(=~?.(5[^1-3]*|error|fail\\w*)|![=~].(2..|ok|success)).");
  private static final Pattern OF_SUCCESSES =
      Pattern.compile("(?i)" + STATUS + "(=~?.(2..|ok|success)|!~.5..).|mode=.idle.");

  static Direction of(String query) {
    return QueryFacts.of(query).tree().map(Direction::of).orElse(UNKNOWN);
  }

  static Direction of(PromqlExpression whole) {
    PromqlExpression part = whole.bare();
    if (part instanceof Selector selector) {
      return ofSeries(selector);
    }
    if (part instanceof Binary binary) {
      return combined(binary);
    }
    boolean keeps =
        part instanceof Range
            || (part instanceof Call call && KEEPING.matcher(call.name()).matches());
    return keeps && !part.operands().isEmpty()
        ? of(part.operands().get(part.operands().size() - 1))
        : UNKNOWN;
  }

  private static Direction ofSeries(Selector selector) {
    String name = selector.name().orElse("");
    MetricKind kind = MetricKind.of(name);
    List<String> matchers = selector.normalizedMatchers();
    if (name.matches(".*_(total|count)")) {
      if (matchers.stream().anyMatch(OF_FAILURES.asMatchPredicate())) {
        return RISES;
      }
      if (matchers.stream().anyMatch(OF_SUCCESSES.asMatchPredicate())) {
        return FALLS;
      }
    }
    if (kind == MetricKind.DEADLINE || (kind == MetricKind.PAST_TIME && name.contains("success"))) {
      return FALLS;
    }
    // A single bucket counts the quick requests.
    if (NEUTRAL.matcher(name).find() || matchers.stream().anyMatch(one -> one.startsWith("le="))) {
      return UNKNOWN;
    }
    return GOOD.matcher(name).find() ? FALLS : BAD.matcher(name).find() ? RISES : UNKNOWN;
  }

  private static Direction combined(Binary binary) {
    Direction left = of(binary.left());
    Direction right = of(binary.right());
    return switch (binary.operator()) {
      case "*" -> isNumber(binary.left()) ? right : isNumber(binary.right()) ? left : UNKNOWN;

      case "-", "/" -> left == right ? UNKNOWN : left == UNKNOWN ? right.opposite() : left;
      case "or" -> left;
      default -> UNKNOWN;
    };
  }

  private static boolean isNumber(PromqlExpression part) {
    return part instanceof PromqlExpression.NumberLiteral;
  }

  private Direction opposite() {
    return this == RISES ? FALLS : this == FALLS ? RISES : UNKNOWN;
  }
}
