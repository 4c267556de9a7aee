package dev.panopticon.rules.internal.expression;

import dev.panopticon.core.check.Condition.Limit;
import dev.panopticon.core.check.Condition.Test;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Row;
import dev.panopticon.core.internal.series.CompiledFormula;
import dev.panopticon.rules.internal.expression.Expression.Numeric.Column;
import dev.panopticon.rules.internal.expression.Expression.Numeric.Constant;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** A compiled expression: a number, a string or a condition. Immutable and thread-safe. */
public sealed interface Expression {
  /** Returns its type, for messages. */
  String type();

  /** A number that is computed from a row. NaN means that it cannot be computed. */
  sealed interface Numeric extends Expression, ToDoubleFunction<Row>, CompiledFormula {
    /** A number that is the same for every row. */
    record Constant(double number) implements Numeric {}

    /** A number of the row. */
    record Column(int index) implements Numeric {}

    /** The time of the snapshot, in seconds since 1970. */
    record Now() implements Numeric {}

    /**
     * The result of an operation on two numbers.
     *
     * @param folded the operands that cannot be computed with if they were folded first, if any
     */
    record Computed(
        Operation operation, Numeric left, Numeric right, Optional<FoldedOperands> folded)
        implements Numeric {
      private double value(Row row) {
        if (row.hasFolds() && folded.isPresent() && folded.get().areFoldedFirst(row)) {
          return Double.NaN;
        }
        return operation.apply(Numeric.value(left, row), Numeric.value(right, row));
      }
    }

    /** Returns the result of an operation, as a constant if both operands are constants. */
    static Numeric of(Operation operation, Numeric left, Numeric right) {
      return left instanceof Constant one && right instanceof Constant other
          ? new Constant(operation.apply(one.number(), other.number()))
          : new Computed(operation, left, right, FoldedOperands.of(operation, left, right));
    }

    /**
     * Returns the number for a row, or NaN if it cannot be computed. Testing for each kind is
     * faster than a virtual method.
     */
    static double value(Numeric numeric, Row row) {
      if (numeric instanceof Constant constant) {
        return constant.number();
      }
      if (numeric instanceof Column column) {
        return row.number(column.index());
      }
      return numeric instanceof Computed computed ? computed.value(row) : row.now();
    }

    @Override
    default double applyAsDouble(Row row) {
      return value(this, row);
    }

    @Override
    default List<Double> constants() {
      if (this instanceof Computed computed) {
        return Stream.concat(
                computed.left().constants().stream(), computed.right().constants().stream())
            .toList();
      }
      return this instanceof Constant constant ? List.of(constant.number()) : List.of();
    }

    /** Returns whether this is a time, or the difference of two: {@code now - 3600}. */
    private boolean isTime() {
      return this instanceof Now
          || (this instanceof Computed computed
              && (computed.operation() == Operation.ADD
                  || computed.operation() == Operation.SUBTRACT)
              && (computed.left().isTime() || computed.right().isTime()));
    }

    /**
     * Returns this number for use with another operand. If only the other is a time, the result is
     * NaN whenever this number is too large to be in seconds.
     */
    default Numeric beside(Numeric other) {
      return other.isTime() && !isTime() ? of(Operation.SECONDS, this, this) : this;
    }

    @Override
    default String type() {
      return "a number";
    }
  }

  /** A string. */
  sealed interface Text extends Expression {
    /** A string that is the same for every row. */
    record Literal(String text) implements Text {
      @Override
      public String of(Row row) {
        return text;
      }
    }

    /** A label of the row. */
    record Label(String name) implements Text {
      @Override
      public String of(Row row) {
        return row.label(name);
      }
    }

    /** Returns the string for a row. */
    String of(Row row);

    @Override
    default String type() {
      return "a string";
    }
  }

  /** A condition. */
  record Logical(Test test) implements Expression {
    @Override
    public String type() {
      return "a condition";
    }
  }

  /** Compares two numbers. The result is undefined if one of them cannot be computed. */
  static Test comparison(String sign, Numeric one, Numeric other) {
    Numeric left = one.beside(other);
    Numeric right = other.beside(one);
    boolean isNegated = sign.equals("!=");
    Truth less = Truth.of(sign.startsWith("<") || isNegated);
    Truth equal = Truth.of(sign.endsWith("=") && !isNegated);
    Truth greater = Truth.of(sign.startsWith(">") || isNegated);
    if (left instanceof Column number && right instanceof Constant limit) {
      return new Limit(number.index(), limit.number(), less, equal, greater);
    }
    if (left instanceof Constant limit && right instanceof Column number) {
      return new Limit(number.index(), limit.number(), greater, equal, less);
    }
    return new CompiledTest.Comparison(left, right, less, equal, greater);
  }

  /**
   * Returns whether the first argument equals one of the others; all are numbers, or all strings.
   */
  static Test oneOf(List<Expression> arguments) {
    List<Test> equalities =
        arguments.subList(1, arguments.size()).stream()
            .map(candidate -> equality(arguments.get(0), candidate))
            .toList();
    return new CompiledTest.Chain(equalities, Truth.FAILS);
  }

  private static Test equality(Expression one, Expression other) {
    if (one instanceof Numeric left && other instanceof Numeric right) {
      return comparison("==", left, right);
    }
    if (one instanceof Text left && other instanceof Text right) {
      return new CompiledTest.SameText(left, right);
    }
    throw new IllegalArgumentException("both must be numbers or strings, was " + one.type());
  }
}
