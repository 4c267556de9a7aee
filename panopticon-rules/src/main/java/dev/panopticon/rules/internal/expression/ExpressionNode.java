package dev.panopticon.rules.internal.expression;

import dev.panopticon.core.check.Condition.Truth;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A node in the syntax tree of an expression. The compiler and the lint read these nodes. A node
 * can also be evaluated directly, which is slower than running the compiled form.
 */
public sealed interface ExpressionNode {
  /** The time of the snapshot, unless a query or a parameter has this name. */
  String NOW = "now";

  /** The name before the dot in {@code labels.job}. */
  String LABELS = "labels";

  /** The comparison operators that test for less or greater. */
  Set<String> ORDERINGS = Set.of("<", "<=", ">", ">=");

  /**
   * The position of a node in the text of its expression.
   *
   * @param offset from 0
   * @param length how many characters
   */
  record Extent(int offset, int length) {}

  /** A number such as {@code 0.5}. */
  record Literal(double number, Extent extent) implements ExpressionNode {}

  /** A string in quotes. */
  record Quoted(String text, Extent extent) implements ExpressionNode {}

  /** {@code true} or {@code false}. */
  record Flag(boolean holds, Extent extent) implements ExpressionNode {}

  /** The name of a parameter, a query or a split value. */
  record Name(String name, Extent extent) implements ExpressionNode {}

  /** A label of the sample. */
  record Label(String name, Extent extent) implements ExpressionNode {
    /** Returns {@code labels.NAME}. No other name has a dot, so this is a unique key. */
    public String path() {
      return "labels." + name;
    }
  }

  /** An operator with one operand: {@code + - !}. */
  record Unary(String sign, ExpressionNode of, Extent extent) implements ExpressionNode {
    @Override
    public List<ExpressionNode> parts() {
      return List.of(of);
    }
  }

  /** An operator with two operands. */
  record Binary(String sign, ExpressionNode left, ExpressionNode right, Extent extent)
      implements ExpressionNode {
    @Override
    public List<ExpressionNode> parts() {
      return List.of(left, right);
    }

    /** Returns whether the operator is a comparison. */
    public boolean isComparison() {
      return isOrdering() || sign.equals("==") || sign.equals("!=");
    }

    /** Returns whether the operator tests for less or greater. */
    public boolean isOrdering() {
      return ORDERINGS.contains(sign);
    }
  }

  /** A function call. */
  record Call(String function, List<ExpressionNode> arguments, Extent extent)
      implements ExpressionNode {
    /** Copies the arguments. */
    public Call {
      arguments = List.copyOf(arguments);
    }

    /**
     * Returns whether this calls {@code oneOf}, which compares its first argument with the others.
     */
    public boolean isOneOf() {
      return function.equals(BuiltInFunction.ONE_OF.functionName());
    }

    @Override
    public List<ExpressionNode> parts() {
      return arguments;
    }
  }

  /**
   * Syntax that JEXL parses but the language does not have, such as {@code [1, 2]}.
   *
   * @param isAccess whether it is a use of {@code .} or {@code []} that does not read a label
   * @param extent the position of its first name or literal
   */
  record Unsupported(boolean isAccess, Extent extent) implements ExpressionNode {}

  /** Returns the position of this node in the text of the expression. */
  Extent extent();

  /** Returns the operands or arguments of this node. */
  default List<ExpressionNode> parts() {
    return List.of();
  }

  /** Returns this node and all its descendants, parents first. */
  default Stream<ExpressionNode> all() {
    List<ExpressionNode> nodes = new ArrayList<>();
    addTo(nodes);
    return nodes.stream();
  }

  private void addTo(List<ExpressionNode> nodes) {
    nodes.add(this);
    for (ExpressionNode part : parts()) {
      part.addTo(nodes);
    }
  }

  /** Returns the names in this node and its descendants. */
  default Stream<String> names() {
    return all().filter(Name.class::isInstance).map(term -> ((Name) term).name());
  }

  /**
   * Returns whether this node depends only on parameters, and not on one of the given numbers, a
   * label or the time.
   */
  default boolean isConstant(List<String> numbers) {
    if (this instanceof Name name) {
      return !numbers.contains(name.name()) && !name.name().equals(NOW);
    }
    for (ExpressionNode part : parts()) {
      if (!part.isConstant(numbers)) {
        return false;
      }
    }
    return !(this instanceof Label);
  }

  /**
   * Evaluates this node as a number. Returns NaN if it is not a number or cannot be computed.
   *
   * @param values the values of parameters and other names, each a Double or a String
   */
  default double number(Map<String, ?> values) {
    return new ExpressionNodeEvaluator(values).number(this);
  }

  /**
   * Evaluates this node as a condition.
   *
   * @param values the values of parameters and other names, each a Double or a String; the key of a
   *     label is its {@link Label#path()}
   * @throws IllegalArgumentException if this node is not a condition, or a label has no value
   */
  default Truth truth(Map<String, ?> values) {
    return new ExpressionNodeEvaluator(values).truth(this);
  }
}
