package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;

/** The aggregation operators, such as {@code sum by (job) (...)}. */
final class Aggregations {
  private static final Grouping ONE_GROUP = new Grouping("by", List.of());
  private static final Set<String> EXPERIMENTAL = Set.of("limitk", "limit_ratio");

  private static final Map<String, BiFunction<Arguments, Grouping, Node>> DEFINITIONS =
      Map.ofEntries(
          Map.entry("sum", statistic(Statistics::sum)),
          Map.entry("avg", statistic(Statistics::mean)),
          Map.entry("min", statistic(Statistics::min)),
          Map.entry("max", statistic(Statistics::max)),
          Map.entry("count", statistic(Values::size)),
          Map.entry("group", statistic(values -> 1)),
          Map.entry("stddev", statistic(Statistics::standardDeviation)),
          Map.entry("stdvar", statistic(Statistics::variance)),
          Map.entry("quantile", Aggregations::quantile),
          Map.entry("topk", first(/* isDescending= */ true)),
          Map.entry("bottomk", first(/* isDescending= */ false)),
          Map.entry("count_values", Aggregations::countValues));

  private Aggregations() {}

  /** Returns whether this is an aggregation. Unlike a function, it may be written in any case. */
  static boolean has(String name) {
    String lowerCase = name.toLowerCase(Locale.ROOT);
    return DEFINITIONS.containsKey(lowerCase) || EXPERIMENTAL.contains(lowerCase);
  }

  static Node compile(Call call) {
    var definition = DEFINITIONS.get(call.name().toLowerCase(Locale.ROOT));
    if (definition == null) {
      throw RefusalException.experimental(call.name());
    }
    Grouping grouping = call.grouping().orElse(ONE_GROUP);
    return Arguments.apply(call, arguments -> definition.apply(arguments, grouping));
  }

  private static BiFunction<Arguments, Grouping, Node> statistic(
      ToDoubleFunction<Values> statistic) {
    return (arguments, grouping) -> {
      Node.Vector vector = arguments.vector(0);
      UnaryOperator<LabelSet> key = Vectors.key(grouping);
      return (Node.Vector)
          (evaluation, time) -> reduce(vector.at(evaluation, time), key, statistic);
    };
  }

  private static Node.Vector quantile(Arguments arguments, Grouping grouping) {
    Node.Scalar quantile = arguments.scalar(0);
    Node.Vector vector = arguments.vector(1);
    UnaryOperator<LabelSet> key = Vectors.key(grouping);
    return (evaluation, time) -> {
      double rank = quantile.at(evaluation, time);
      return reduce(vector.at(evaluation, time), key, values -> Statistics.quantile(rank, values));
    };
  }

  /** Keeps the first elements of each group in the order of their values, with all labels. */
  private static BiFunction<Arguments, Grouping, Node> first(boolean isDescending) {
    return (arguments, grouping) -> {
      Node.Scalar count = arguments.scalar(0);
      Node.Vector vector = arguments.vector(1);
      UnaryOperator<LabelSet> key = Vectors.key(grouping);
      return (Node.Vector)
          (evaluation, time) -> {
            int limit = limit(count.at(evaluation, time));
            List<Element> kept = new ArrayList<>();
            for (List<Element> group : Vectors.group(vector.at(evaluation, time), key).values()) {
              kept.addAll(
                  Vectors.sorted(group, isDescending).subList(0, Math.min(limit, group.size())));
            }
            return kept;
          };
    };
  }

  private static int limit(double count) {
    if (Double.isNaN(count) || count >= 0x1p63) {
      throw RefusalException.failed("topk and bottomk cannot keep %s series".formatted(count));
    }
    return (int) Math.max(count, 0);
  }

  private static Node.Vector countValues(Arguments arguments, Grouping grouping) {
    String label = arguments.label(0);
    Node.Vector vector = arguments.vector(1);
    List<String> names = new ArrayList<>(grouping.labels());
    if (grouping.keyword().equals("by")) {
      names.add(label);
    }
    UnaryOperator<LabelSet> key = Vectors.key(new Grouping(grouping.keyword(), names));
    return (evaluation, time) -> {
      List<Element> labelled = new ArrayList<>();
      for (Element element : vector.at(evaluation, time)) {
        labelled.add(new Element(element.labels().with(label, decimal(element.value())), 1));
      }
      return reduce(labelled, key, Values::size);
    };
  }

  /** Prints a number without an exponent, as Prometheus does in a label. */
  private static String decimal(double value) {
    if (Double.isNaN(value)) {
      return "NaN";
    }
    boolean isNegative = Math.copySign(1, value) < 0;
    if (Double.isInfinite(value)) {
      return isNegative ? "-Inf" : "+Inf";
    }
    return (isNegative ? "-" : "")
        + BigDecimal.valueOf(Math.abs(value)).stripTrailingZeros().toPlainString();
  }

  private static List<Element> reduce(
      List<Element> elements, UnaryOperator<LabelSet> key, ToDoubleFunction<Values> statistic) {
    List<Element> results = new ArrayList<>();
    Vectors.group(elements, key)
        .forEach((labels, group) ->
            results.add(new Element(labels, statistic.applyAsDouble(Values.of(group)))));
    return results;
  }
}
