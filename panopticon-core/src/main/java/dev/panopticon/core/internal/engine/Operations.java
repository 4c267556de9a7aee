package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.DoubleUnaryOperator;

/**
 * Compiles binary operations.
 *
 * <p>The tree of {@code a + b + c + ...} is as deep as the sum is long. So the operations down its
 * left side become a list of steps, which a loop applies to the first operand.
 */
final class Operations {
  private Operations() {}

  /** An operator with its right operand, for a scalar on the left and as the result. */
  private record ScalarStep(Operator operator, Node.Scalar right) {}

  /** An operator with its right operand, for a vector on the left. */
  @FunctionalInterface
  private interface VectorStep {
    List<Element> apply(List<Element> left, Evaluation evaluation, long time);
  }

  static Node compile(Binary whole) {
    Deque<Binary> operations = new ArrayDeque<>();
    PromqlExpression first = whole;
    while (first instanceof Binary binary) {
      operations.push(binary);
      first = binary.left();
    }
    Node left = Compiler.compile(first);
    if (left instanceof Node.Scalar scalar) {
      left = afterScalar(scalar, operations);
    }
    if (operations.isEmpty()) {
      return left;
    }
    if (left instanceof Node.Vector vector) {
      return afterVector(vector, operations);
    }
    throw wrongOperand(operations.getFirst(), left);
  }

  /** Takes the operations up to and including the first one with a vector. */
  private static Node afterScalar(Node.Scalar first, Deque<Binary> operations) {
    List<ScalarStep> steps = new ArrayList<>();
    Node.Scalar left =
        (evaluation, time) -> {
          double value = first.at(evaluation, time);
          for (ScalarStep step : steps) {
            value = step.operator().apply(value, step.right().at(evaluation, time));
          }
          return value;
        };
    while (!operations.isEmpty()) {
      Binary binary = operations.pop();
      Node right = rightOperand(binary);
      Operator operator = operatorWithScalar(binary);
      if (right instanceof Node.Vector vector) {
        boolean isBool = binary.isBool();
        return (Node.Vector)
            (evaluation, time) -> {
              double number = left.at(evaluation, time);
              return withScalar(
                  vector.at(evaluation, time),
                  value -> operator.apply(number, value),
                  operator.isComparison() && !isBool);
            };
      }
      if (operator.isComparison() && !binary.isBool()) {
        throw RefusalException.invalid(
            "a comparison of two scalars needs bool: write %s bool".formatted(binary.operator()));
      }
      steps.add(new ScalarStep(operator, (Node.Scalar) right));
    }
    return left;
  }

  private static Node.Vector afterVector(Node.Vector first, Deque<Binary> operations) {
    List<VectorStep> steps = new ArrayList<>();
    for (Binary binary : operations) {
      steps.add(vectorStep(binary));
    }
    return (evaluation, time) -> {
      List<Element> result = first.at(evaluation, time);
      for (VectorStep step : steps) {
        evaluation.countSamples(result.size());
        result = step.apply(result, evaluation, time);
      }
      return result;
    };
  }

  private static VectorStep vectorStep(Binary binary) {
    Node right = rightOperand(binary);
    if (right instanceof Node.Vector vector) {
      Join join = new Join(binary);
      return (left, evaluation, time) -> join.apply(left, vector.at(evaluation, time));
    }
    Operator operator = operatorWithScalar(binary);
    boolean isFilter = operator.isComparison() && !binary.isBool();
    return (left, evaluation, time) -> {
      double number = ((Node.Scalar) right).at(evaluation, time);
      return withScalar(left, value -> operator.apply(value, number), isFilter);
    };
  }

  /** A comparison without {@code bool} is a filter: it keeps or drops elements as they are. */
  private static List<Element> withScalar(
      List<Element> elements, DoubleUnaryOperator operation, boolean isFilter) {
    return isFilter
        ? elements.stream().filter(one -> operation.applyAsDouble(one.value()) != 0).toList()
        : Vectors.map(elements, operation);
  }

  /** Checks what holds for all operations, and returns a scalar or a vector. */
  private static Node rightOperand(Binary binary) {
    if (binary.hasFill()) {
      throw RefusalException.experimental("fill");
    }
    if (binary.isBool()
        && Operator.of(binary.operator()).filter(Operator::isComparison).isEmpty()) {
      throw RefusalException.invalid("bool can only follow a comparison");
    }
    Node right = Compiler.compile(binary.right());
    if (right instanceof Node.Scalar || right instanceof Node.Vector) {
      return right;
    }
    throw wrongOperand(binary, right);
  }

  private static Operator operatorWithScalar(Binary binary) {
    if (!binary.matching().isEmpty() && !binary.matching().get(0).labels().isEmpty()) {
      throw RefusalException.invalid("on and ignoring need an instant vector on both sides");
    }
    return Operator.of(binary.operator())
        .orElseThrow(() ->
            RefusalException.invalid(binary.operator() + " needs an instant vector on both sides"));
  }

  private static RefusalException wrongOperand(Binary binary, Node operand) {
    return RefusalException.invalid(
        "the operator %s cannot be applied to %s".formatted(binary.operator(), Type.of(operand)));
  }
}
