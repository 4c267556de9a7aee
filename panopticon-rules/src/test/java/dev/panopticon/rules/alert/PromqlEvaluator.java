package dev.panopticon.rules.alert;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import dev.panopticon.core.internal.promql.PromqlExpression.NumberLiteral;
import dev.panopticon.core.internal.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Signed;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A small and obvious evaluator of PromQL for one instant: selectors, arithmetic, comparisons, sets
 * and aggregations. A rate is the value of its series.
 */
final class PromqlEvaluator {
  private final String query;
  private final List<Sample> samples;

  private PromqlEvaluator(String query, List<Sample> samples) {
    this.query = query;
    this.samples = samples;
  }

  /** The result of an expression: one number without labels if it is a scalar. */
  private record Result(boolean isScalar, Map<Labels, Double> values) {
    static Result scalar(double number) {
      return new Result(true, Map.of(Labels.none(), number));
    }

    double number() {
      return values.values().iterator().next();
    }
  }

  /** Returns the samples that a server would answer with. */
  static List<Sample> answer(String query, List<Sample> samples) {
    PromqlEvaluator evaluator = new PromqlEvaluator(query, samples);
    List<Sample> answer = new ArrayList<>();
    evaluator
        .eval(ParsedQuery.parse(query).root())
        .values()
        .forEach((labels, value) -> answer.add(Sample.of(labels, value)));
    return answer;
  }

  private Result eval(PromqlExpression part) {
    if (part instanceof Selector selector) {
      return select(selector);
    }
    if (part instanceof Binary binary) {
      return binary(binary, eval(binary.left()), eval(binary.right()));
    }
    if (part instanceof Call call) {
      return call(call);
    }
    if (part instanceof NumberLiteral) {
      String text = query.substring(part.start(), part.end());
      return Result.scalar(SampleText.number(text).orElseThrow());
    }
    Result operand = eval(part.operands().get(0));
    if (part instanceof Signed signed && signed.sign().equals("-")) {
      Map<Labels, Double> values = new LinkedHashMap<>();
      operand.values().forEach((labels, value) -> put(nameless(labels), -value, values));
      return new Result(operand.isScalar(), values);
    }
    if (part instanceof Parentheses || part instanceof PromqlExpression.Range) {
      return operand;
    }
    throw new IllegalArgumentException("not known here: " + query);
  }

  private Result select(Selector selector) {
    Map<Labels, Double> values = new LinkedHashMap<>();
    List<Matcher> matchers =
        selector.braces().map(PromqlExpression.Braces::matchers).orElse(List.of());
    for (Sample sample : samples) {
      boolean isNamed = selector.metric().orElseThrow().equals(sample.labels().metric());
      if (isNamed && matchers.stream().allMatch(matcher -> matches(matcher, sample.labels()))) {
        put(sample.labels(), sample.value(), values);
      }
    }
    return new Result(false, values);
  }

  private static boolean matches(Matcher matcher, Labels labels) {
    String value = labels.value(matcher.label());
    String wanted = matcher.value();
    return switch (matcher.operator()) {
      case EQUAL -> value.equals(wanted);
      case NOT_EQUAL -> !value.equals(wanted);
      case MATCHES -> value.matches(wanted);
      default -> !value.matches(wanted);
    };
  }

  private Result call(Call call) {
    if (call.name().equals("time")) {
      return Result.scalar(1_000);
    }
    Result argument = eval(call.operands().get(call.operands().size() - 1));
    Map<Labels, Double> values = new LinkedHashMap<>();
    switch (call.name()) {
      case "vector" -> values.put(Labels.none(), argument.number());
      case "absent" -> {
        if (argument.values().isEmpty()) {
          values.put(Labels.none(), 1.0); // its labels are of no interest here
        }
      }
      case "scalar" -> {
        return Result.scalar(argument.values().size() == 1 ? argument.number() : Double.NaN);
      }
      case "abs" ->
          argument
              .values()
              .forEach((labels, value) -> put(nameless(labels), Math.abs(value), values));
      case "rate", "increase" ->
          argument.values().forEach((labels, value) -> put(nameless(labels), value, values));
      default -> {
        Map<Labels, List<Double>> groups = new LinkedHashMap<>();
        argument
            .values()
            .forEach((labels, value) ->
                groups.computeIfAbsent(group(call, labels), key -> new ArrayList<>()).add(value));
        groups.forEach((labels, group) -> values.put(labels, aggregate(call.name(), group)));
      }
    }
    return new Result(false, values);
  }

  private static Labels group(Call call, Labels labels) {
    Optional<Grouping> grouping = call.grouping();
    List<String> names = grouping.map(Grouping::labels).orElse(List.of());
    return grouping.isPresent() && grouping.get().keyword().equals("without")
        ? nameless(labels).without(names)
        : labels.only(names);
  }

  private static double aggregate(String name, List<Double> group) {
    double sum = group.stream().mapToDouble(value -> value).sum();
    return switch (name) {
      case "sum" -> sum;
      case "count" -> group.size();
      case "avg" -> sum / group.size();
      case "min" -> group.stream().filter(v -> !v.isNaN()).min(Double::compare).orElse(Double.NaN);
      case "max" -> group.stream().filter(v -> !v.isNaN()).max(Double::compare).orElse(Double.NaN);
      default -> throw new IllegalArgumentException("not known here: " + name);
    };
  }

  private static Labels nameless(Labels labels) {
    return labels.without(List.of(Labels.NAME));
  }

  private static void put(Labels labels, double value, Map<Labels, Double> values) {
    if (values.put(labels, value) != null) {
      throw new IllegalStateException("two samples have the labels " + labels);
    }
  }

  private static Labels key(Binary binary, Labels labels) {
    if (binary.matching().isEmpty()) {
      return nameless(labels);
    }
    Grouping matching = binary.matching().get(0);
    return matching.keyword().equals("on")
        ? labels.only(matching.labels())
        : nameless(labels).without(matching.labels());
  }

  private static Result binary(Binary binary, Result left, Result right) {
    if (QueryText.isOfSets(binary)) {
      return sets(binary, left.values(), right.values());
    }
    boolean isFilter = QueryText.isFilter(binary);
    Map<Labels, Double> values = new LinkedHashMap<>();
    if (left.isScalar() && right.isScalar()) {
      return Result.scalar(compute(left.number(), binary.operator(), right.number()));
    }
    if (left.isScalar() || right.isScalar()) {
      Result vector = left.isScalar() ? right : left;
      vector
          .values()
          .forEach((labels, value) -> {
            double one = left.isScalar() ? left.number() : value;
            double other = right.isScalar() ? right.number() : value;
            double result = compute(one, binary.operator(), other);
            if (!isFilter) {
              put(nameless(labels), result, values);
            } else if (result == 1) {
              put(labels, value, values);
            }
          });
      return new Result(false, values);
    }
    boolean isManyToOne = binary.matching().size() == 2;
    Map<Labels, Double> ones = new LinkedHashMap<>();
    right.values().forEach((labels, value) -> put(key(binary, labels), value, ones));
    left.values()
        .forEach((labels, value) -> {
          Double other = ones.get(key(binary, labels));
          if (other != null) {
            double result = compute(value, binary.operator(), other);
            boolean isWhole = isManyToOne || binary.matching().isEmpty();
            Labels many = isFilter ? labels : nameless(labels);
            Labels kept = isWhole ? many : key(binary, labels);
            if (!isFilter || result == 1) {
              put(kept, isFilter ? value : result, values);
            }
          }
        });
    return new Result(false, values);
  }

  private static Result sets(Binary binary, Map<Labels, Double> left, Map<Labels, Double> right) {
    List<Labels> others = right.keySet().stream().map(labels -> key(binary, labels)).toList();
    Map<Labels, Double> values = new LinkedHashMap<>();
    left.forEach((labels, value) -> {
      boolean isInBoth = others.contains(key(binary, labels));
      if (binary.operator().equals("or") || isInBoth == binary.operator().equals("and")) {
        values.put(labels, value);
      }
    });
    if (binary.operator().equals("or")) {
      List<Labels> mine = left.keySet().stream().map(labels -> key(binary, labels)).toList();
      right.forEach((labels, value) -> {
        if (!mine.contains(key(binary, labels))) {
          values.put(labels, value);
        }
      });
    }
    return new Result(false, values);
  }

  private static double compute(double one, String operator, double other) {
    return switch (operator) {
      case "+" -> one + other;
      case "-" -> one - other;
      case "*" -> one * other;
      case "/" -> one / other;
      case "^" -> Math.pow(one, other);
      case "==" -> one == other ? 1 : 0;
      case "!=" -> one != other ? 1 : 0;
      case "<" -> one < other ? 1 : 0;
      case "<=" -> one <= other ? 1 : 0;
      case ">" -> one > other ? 1 : 0;
      case ">=" -> one >= other ? 1 : 0;
      default -> throw new IllegalArgumentException("not known here: " + operator);
    };
  }
}
