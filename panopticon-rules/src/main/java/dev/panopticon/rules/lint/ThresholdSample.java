package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Call;
import dev.panopticon.rules.internal.expression.ExpressionNode.Label;
import dev.panopticon.rules.internal.expression.ExpressionNode.Name;
import dev.panopticon.rules.internal.expression.ExpressionNode.Quoted;
import dev.panopticon.rules.internal.expression.ExpressionNode.Unary;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Conditions.Outcome;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Sample values for the conditions of a check: all thresholds, and numbers between and beyond them.
 *
 * <p>A calculation such as {@code used / total} varies like a number of its own. Comparisons depend
 * on nothing but the order of numbers and thresholds, and the sample has every order. So whatever
 * holds for the whole sample always holds.
 */
final class ThresholdSample {
  private static final int MAX_STEPS = 20_000;
  private static final Set<String> CALCULATIONS = Set.of("+", "-", "*", "/", "%");
  private static final Set<String> COMPARING = Set.of("oneOf", "min", "max");

  private final LintedCheck check;
  private final Map<String, Object> parameters = new HashMap<>();
  private final TreeSet<Double> thresholds = new TreeSet<>(Set.of(0.0));
  private final Set<Object> texts = new LinkedHashSet<>(Set.of(""));
  private final Map<String, ExpressionNode> compared = new LinkedHashMap<>();
  private final List<Map<String, Object>> rows;

  ThresholdSample(LintedCheck check) {
    this.check = check;
    List<ExpressionNode> all =
        ExpressionLint.CONDITIONS.stream().flatMap(key -> named(key).stream()).toList();
    compared.keySet().forEach(name -> texts.add("other " + name));
    boolean isFinite = thresholds.last() - thresholds.first() < Double.MAX_VALUE / 8;
    this.rows = isFinite ? rows(all.stream().flatMap(ExpressionNode::all).count()) : List.of();
  }

  /** Returns the outcome of each combination of values; none where there are too many. */
  List<Outcome> outcomes() {
    return rows.stream().map(conditions()::of).toList();
  }

  /** Returns whether a part of a condition holds for the whole sample. */
  boolean alwaysHolds(ExpressionNode part, Scalar text) {
    ExpressionNode named = named(part, text);
    return !rows.isEmpty() && rows.stream().allMatch(row -> named.truth(row) == Truth.HOLDS);
  }

  /** Returns the ratings along each number while the others keep their values. */
  Stream<ExactBands> bands() {
    Conditions conditions = conditions();
    return (isFree(conditions) ? compared.keySet() : Set.<String>of())
        .stream()
            .flatMap(name ->
                rows.stream()
                    .filter(row -> Double.valueOf(0).equals(row.get(name)))
                    .flatMap(row -> NumberLine.of(conditions, List.of(name), row).stream()))
            .map(NumberLine::bands);
  }

  /** Codes, rounded numbers, and several that are computed from one do not have all values. */
  private boolean isFree(Conditions conditions) {
    List<ExpressionNode> terms = new ArrayList<>(compared.values());
    check.term("value").ifPresent(terms::add);
    List<String> numbers =
        terms.stream().flatMap(ExpressionNode::names).filter(check.numbers()::contains).toList();
    terms.addAll(conditions.all());
    return numbers.size() == Set.copyOf(numbers).size()
        && terms.stream()
            .flatMap(ExpressionNode::all)
            .filter(part -> part.parts().stream().noneMatch(Quoted.class::isInstance))
            .noneMatch(part ->
                part instanceof Call || (part instanceof Binary b && b.sign().matches("%|[!=]=")));
  }

  private Conditions conditions() {
    return new Conditions(
        named("valid"),
        named("healthy").orElseThrow(),
        named("warning"),
        check.check().bands().otherwise());
  }

  private Optional<ExpressionNode> named(String key) {
    return check.scalar(key).flatMap(text -> check.term(text).map(term -> named(term, text)));
  }

  /** Returns a condition in which each calculation and each label is a name. */
  private ExpressionNode named(ExpressionNode term, Scalar text) {
    if (term.isConstant(check.numbers())) {
      addConstant(term);
      return term;
    }
    if (term instanceof Unary not && not.sign().equals("!")) {
      return new Unary("!", named(not.of(), text), not.extent());
    }
    if (term instanceof Binary binary && !CALCULATIONS.contains(binary.sign())) {
      ExpressionNode left = named(binary.left(), text);
      return new Binary(binary.sign(), left, named(binary.right(), text), binary.extent());
    }
    if (term instanceof Call call && COMPARING.contains(call.function())) {
      List<ExpressionNode> arguments =
          call.arguments().stream().map(part -> named(part, text)).toList();
      return new Call(call.function(), arguments, call.extent());
    }
    String name = term instanceof Label label ? label.path() : ExpressionLint.part(text, term);
    compared.putIfAbsent(name, term);
    return new Name(name, term.extent());
  }

  private void addConstant(ExpressionNode term) {
    term.names().forEach(name -> parameters.put(name, check.parameters().get(name)));
    parameters.values().stream().filter(String.class::isInstance).forEach(texts::add);
    term.all().filter(Quoted.class::isInstance).forEach(word -> texts.add(((Quoted) word).text()));
    double number = term.number(parameters);
    if (!Double.isNaN(number)) {
      thresholds.add(number == 0 ? 0.0 : number);
    }
  }

  private List<Map<String, Object>> rows(long steps) {
    List<Map<String, Object>> rows = List.of(parameters);
    for (Map.Entry<String, ExpressionNode> entry : compared.entrySet()) {
      Set<Object> values = entry.getValue() instanceof Label ? texts : numbers(entry.getValue());
      if (steps * rows.size() * values.size() > MAX_STEPS) {
        return List.of();
      }
      rows =
          rows.stream()
              .flatMap(row -> values.stream().map(value -> with(row, entry.getKey(), value)))
              .toList();
    }
    return rows;
  }

  private static Map<String, Object> with(Map<String, Object> row, String name, Object value) {
    Map<String, Object> more = new HashMap<>(row);
    more.put(name, value);
    return more;
  }

  /** Between two thresholds, each number can have a value of its own. */
  private Set<Object> numbers(ExpressionNode term) {
    List<Double> points = new ArrayList<>(thresholds);
    points.add(0, 2 * thresholds.first() - 1);
    points.add(2 * thresholds.last() + 1);
    Set<Object> numbers = new LinkedHashSet<>(thresholds);
    for (int i = 1; i < points.size(); i++) {
      double step = (points.get(i) - points.get(i - 1)) / (compared.size() + 1);
      for (int j = 1; j <= compared.size(); j++) {
        numbers.add(points.get(i - 1) + j * step);
      }
    }
    boolean isAbsolute = term instanceof Call call && call.function().equals("abs");
    numbers.removeIf(number -> isAbsolute && (double) number < 0);
    return numbers;
  }
}
