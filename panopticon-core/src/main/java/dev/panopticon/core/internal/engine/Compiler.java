package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.NumberLiteral;
import dev.panopticon.core.internal.promql.PromqlExpression.Signed;

/** Checks the types of a parsed query, and turns it into nodes. */
final class Compiler {
  private Compiler() {}

  /**
   * Compiles an expression.
   *
   * @throws RefusalException if it is invalid or not supported
   */
  static Node compile(PromqlExpression written) {
    PromqlExpression expression = written.bare();
    if (expression instanceof NumberLiteral number) {
      double value = number.value();
      return (Node.Scalar) (evaluation, time) -> value;
    }
    if (expression instanceof PromqlExpression.Text text) {
      return new Node.Literal(text.value());
    }
    if (expression instanceof Signed signed) {
      return signed(signed);
    }
    if (expression instanceof Binary binary) {
      return Operations.compile(binary);
    }
    if (expression instanceof Call call) {
      return Aggregations.has(call.name()) ? Aggregations.compile(call) : Functions.compile(call);
    }
    return Selection.of(expression).compile();
  }

  private static Node signed(Signed signed) {
    Node operand = compile(signed.operand());
    boolean isNegated = signed.sign().equals("-");
    if (operand instanceof Node.Scalar scalar) {
      return isNegated ? (Node.Scalar) (evaluation, time) -> -scalar.at(evaluation, time) : scalar;
    }
    if (operand instanceof Node.Vector vector) {
      return isNegated ? Vectors.map(vector, value -> -value) : vector;
    }
    throw RefusalException.invalid("a sign cannot come before " + Type.of(operand));
  }
}
