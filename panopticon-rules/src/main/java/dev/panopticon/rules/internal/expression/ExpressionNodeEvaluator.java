package dev.panopticon.rules.internal.expression;

import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Row;
import dev.panopticon.rules.internal.expression.Expression.Numeric;
import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Call;
import dev.panopticon.rules.internal.expression.ExpressionNode.Flag;
import dev.panopticon.rules.internal.expression.ExpressionNode.Label;
import dev.panopticon.rules.internal.expression.ExpressionNode.Literal;
import dev.panopticon.rules.internal.expression.ExpressionNode.Name;
import dev.panopticon.rules.internal.expression.ExpressionNode.Quoted;
import dev.panopticon.rules.internal.expression.ExpressionNode.Unary;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Evaluates nodes of an expression for given values of its names. */
record ExpressionNodeEvaluator(Map<String, ?> values) {
  private static final Row NO_NUMBERS = Row.of();

  double number(ExpressionNode term) {
    if (term instanceof Literal literal) {
      return literal.number();
    }
    if (term instanceof Name name) {
      if (values.get(name.name()) instanceof Duration time) {
        return time.toMillis() / 1000.0;
      }
      return values.get(name.name()) instanceof Double number ? number : Double.NaN;
    }
    if (term instanceof Unary unary) {
      double number = number(unary.of());
      return switch (unary.sign()) {
        case "-" -> -number;
        case "+" -> number;
        default -> Double.NaN;
      };
    }
    if (term instanceof Binary binary) {
      return arithmetic(binary);
    }
    return term instanceof Call call && !call.isOneOf() ? call(call) : Double.NaN;
  }

  private double arithmetic(Binary binary) {
    double left = number(binary.left());
    double right = number(binary.right());
    return Operation.ofOperator(binary.sign())
        .map(operation -> operation.apply(left, right))
        .orElse(Double.NaN);
  }

  private double call(Call call) {
    List<Numeric> arguments =
        call.arguments().stream().map(this::number).map(ExpressionNodeEvaluator::constant).toList();
    return BuiltInFunction.named(call.function())
        .filter(function -> function.accepts(arguments.size()))
        .map(function -> Numeric.value(function.apply(arguments), NO_NUMBERS))
        .orElse(Double.NaN);
  }

  private static Numeric constant(double number) {
    return new Numeric.Constant(number);
  }

  Truth truth(ExpressionNode term) {
    if (term instanceof Flag flag) {
      return Truth.of(flag.holds());
    }
    if (term instanceof Unary unary && unary.sign().equals("!")) {
      return new CompiledTest.Not(row -> truth(unary.of())).of(NO_NUMBERS);
    }
    if (term instanceof Call call && call.isOneOf()) {
      return oneOf(call.arguments());
    }
    if (term instanceof Binary binary && binary.isComparison()) {
      return compared(binary.sign(), binary.left(), binary.right());
    }
    if (term instanceof Binary binary
        && (binary.sign().equals("&&") || binary.sign().equals("||"))) {
      Truth left = truth(binary.left());
      return left == Truth.of(binary.sign().equals("&&")) ? truth(binary.right()) : left;
    }
    throw new IllegalArgumentException("must be a condition, was " + term);
  }

  private Truth oneOf(List<ExpressionNode> arguments) {
    Truth truth = Truth.FAILS;
    for (int i = 1; i < arguments.size() && truth == Truth.FAILS; i++) {
      truth = compared("==", arguments.get(0), arguments.get(i));
    }
    return truth;
  }

  private Truth compared(String sign, ExpressionNode left, ExpressionNode right) {
    Optional<String> text = text(left);
    if (text.isPresent()) {
      return Truth.of(text.equals(text(right)) == sign.equals("=="));
    }
    double one = number(left);
    double other = number(right);
    return Expression.comparison(sign, constant(one), constant(other)).of(NO_NUMBERS);
  }

  private String text(Label label) {
    if (values.get(label.path()) instanceof String text) {
      return text;
    }
    throw new IllegalArgumentException("must depend on no label, was " + label.path());
  }

  private Optional<String> text(ExpressionNode term) {
    if (term instanceof Label label) {
      return Optional.of(text(label));
    }
    if (term instanceof Quoted quoted) {
      return Optional.of(quoted.text());
    }
    return term instanceof Name name && values.get(name.name()) instanceof String text
        ? Optional.of(text)
        : Optional.empty();
  }
}
