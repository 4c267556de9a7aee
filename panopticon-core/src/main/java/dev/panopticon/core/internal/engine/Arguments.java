package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The compiled arguments of a call. A definition asks for each by its type, which checks it. */
final class Arguments {
  private final String name;
  private final List<PromqlExpression> written;
  private final List<Node> nodes = new ArrayList<>();

  /** The number of arguments that the definition has asked for. */
  private int used;

  private Arguments(Call call) {
    this.name = call.name();
    this.written = call.operands();
    for (PromqlExpression operand : written) {
      nodes.add(Compiler.compile(operand));
    }
  }

  /** Compiles a call by its definition, which must use all arguments. */
  static Node apply(Call call, Function<Arguments, Node> definition) {
    Arguments arguments = new Arguments(call);
    Node node = definition.apply(arguments);
    if (arguments.used < arguments.size()) {
      throw RefusalException.invalid(
          "%s has too many arguments: it takes %d".formatted(call.name(), arguments.used));
    }
    return node;
  }

  int size() {
    return nodes.size();
  }

  Node.Scalar scalar(int index) {
    return (Node.Scalar) get(index, Type.SCALAR);
  }

  Node.Vector vector(int index) {
    return (Node.Vector) get(index, Type.VECTOR);
  }

  Node.Matrix range(int index) {
    return (Node.Matrix) get(index, Type.RANGE);
  }

  String string(int index) {
    return ((Node.Literal) get(index, Type.STRING)).value();
  }

  /** Returns a string that names a label. */
  String label(int index) {
    String label = string(index);
    // The lexer decodes bytes that are not UTF-8 as the replacement character.
    if (label.isEmpty() || label.indexOf('\ufffd') >= 0) {
      throw RefusalException.invalid(
          "argument %d of %s is not a valid label name".formatted(index + 1, name));
    }
    return label;
  }

  /** Returns the selector, if an argument is nothing but a selector or a range of one. */
  Optional<Selector> selector(int index) {
    return Selection.of(written.get(index).bare()).selector();
  }

  private Node get(int index, Type type) {
    if (index >= nodes.size()) {
      throw RefusalException.invalid("%s needs %s as argument %d".formatted(name, type, index + 1));
    }
    Node node = nodes.get(index);
    if (Type.of(node) != type) {
      throw RefusalException.invalid(
          "%s needs %s as argument %d, but has %s".formatted(name, type, index + 1, Type.of(node)));
    }
    used = Math.max(used, index + 1);
    return node;
  }
}
