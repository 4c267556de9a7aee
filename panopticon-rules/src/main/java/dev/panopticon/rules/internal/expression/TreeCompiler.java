package dev.panopticon.rules.internal.expression;

import static dev.panopticon.core.internal.text.Text.abbreviate;

import dev.panopticon.core.check.Condition.Test;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.expression.Expression.Logical;
import dev.panopticon.rules.internal.expression.Expression.Numeric;
import dev.panopticon.rules.internal.expression.Expression.Text;
import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Call;
import dev.panopticon.rules.internal.expression.ExpressionNode.Flag;
import dev.panopticon.rules.internal.expression.ExpressionNode.Label;
import dev.panopticon.rules.internal.expression.ExpressionNode.Literal;
import dev.panopticon.rules.internal.expression.ExpressionNode.Name;
import dev.panopticon.rules.internal.expression.ExpressionNode.Quoted;
import dev.panopticon.rules.internal.expression.ExpressionNode.Unary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Unsupported;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Suggestion;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Checks the names and types in a syntax tree and compiles it to an {@link Expression}. */
final class TreeCompiler {
  /** Limits a string parameter in the text of a condition, which explanations repeat often. */
  private static final int MAX_SHOWN_LENGTH = 100;

  private final SyntaxTree tree;
  private final Scope scope;
  private final Map<String, String> used = new TreeMap<>();

  TreeCompiler(SyntaxTree tree, Scope scope) {
    this.tree = tree;
    this.scope = scope;
  }

  /** Returns the parameters that the compiled nodes use, with their values as text. */
  Map<String, String> used() {
    return used;
  }

  /** Returns the compiled node, or empty after reporting its errors. */
  Optional<Expression> compile(ExpressionNode node) {
    if (node instanceof Literal literal) {
      return Optional.of(new Numeric.Constant(literal.number()));
    }
    if (node instanceof Quoted quoted) {
      return Optional.of(new Text.Literal(quoted.text()));
    }
    if (node instanceof Flag flag) {
      return Optional.of(new Logical(new CompiledTest.Fixed(Truth.of(flag.holds()))));
    }
    if (node instanceof Name name) {
      return identifier(name);
    }
    if (node instanceof Label label) {
      return label(label);
    }
    if (node instanceof Call call) {
      return call(call);
    }
    if (node instanceof Unary unary) {
      return unary(unary);
    }
    if (node instanceof Binary binary) {
      return binary(binary);
    }
    report(
        Code.EXPRESSION_FEATURE,
        node,
        ((Unsupported) node).isAccess()
            ? "only labels have a '.' or '[': write labels.NAME or labels[\"NAME\"]"
            : "this is not part of the language");
    return Optional.empty();
  }

  private Optional<Expression> unary(Unary node) {
    if (node.sign().equals("!")) {
      return condition(node.of(), "!").map(test -> new Logical(new CompiledTest.Not(test)));
    }
    Numeric factor = new Numeric.Constant(node.sign().equals("-") ? -1 : 1);
    return number(node.of(), node.sign()).map(n -> Numeric.of(Operation.MULTIPLY, factor, n));
  }

  private Optional<Expression> binary(Binary node) {
    if (node.isComparison()) {
      return comparison(node);
    }
    Optional<Operation> operation = Operation.ofOperator(node.sign());
    return operation.isPresent() ? arithmetic(node, operation.get()) : logical(node);
  }

  private Optional<Expression> logical(Binary node) {
    List<ExpressionNode> operands = tree.operands(node);
    List<Test> parts = new ArrayList<>();
    for (ExpressionNode operand : operands) {
      condition(operand, node.sign()).ifPresent(parts::add);
    }
    if (parts.size() < operands.size()) {
      return Optional.empty();
    }
    return Optional.of(
        new Logical(new CompiledTest.Chain(parts, Truth.of(node.sign().equals("&&")))));
  }

  private boolean hasBareOperands(Binary node) {
    return tree.isBare(node.left()) && tree.isBare(node.right());
  }

  private Optional<Expression> comparison(Binary node) {
    String sign = node.sign();
    Optional<NameHint> hint = hasBareOperands(node) ? NameHint.in(node, scope) : Optional.empty();
    if (hint.isPresent()) {
      NameHint name = hint.get();
      report(Code.EXPRESSION_NAME, name.node(), name.message(), name.instead());
      return Optional.empty();
    }
    Expression left = compile(node.left()).orElse(null);
    Expression right = compile(node.right()).orElse(null);
    if (left == null || right == null) {
      return Optional.empty();
    }
    if (left instanceof Numeric one && right instanceof Numeric other) {
      return Optional.of(new Logical(Expression.comparison(sign, one, other)));
    }
    boolean isEquality = sign.equals("==") || sign.equals("!=");
    if (isEquality && left instanceof Text one && right instanceof Text other) {
      Test same = new CompiledTest.SameText(one, other);
      return Optional.of(new Logical(sign.equals("==") ? same : new CompiledTest.Not(same)));
    }
    boolean isLeft = !quotedNumber(node.left()).isEmpty();
    ExpressionNode wrong = isLeft ? node.left() : node.right();
    report(
        Code.EXPRESSION_TYPE,
        wrong,
        "'%s' cannot compare %s with %s%s"
            .formatted(
                sign,
                left.type(),
                right.type(),
                decimalComma(node.left()) + decimalComma(node.right())),
        quotedNumber(wrong));
    return Optional.empty();
  }

  /** Returns a suffix for a message if a parameter is a string because it has a decimal comma. */
  private String decimalComma(ExpressionNode node) {
    return node instanceof Name name
            && tree.isBare(node)
            && scope.parameters().get(name.name()) instanceof String text
            && text.strip().matches("-?[0-9]+,[0-9]+")
        ? "; '%s' is %s: write %s".formatted(name.name(), text, text.replace(',', '.'))
        : "";
  }

  /** Returns the number in a string such as {@code "1"}, or an empty string for any other node. */
  private String quotedNumber(ExpressionNode node) {
    return node instanceof Quoted quoted
            && tree.isBare(node)
            && quoted.text().matches("[0-9]+(\\.[0-9]+)?")
        ? quoted.text()
        : "";
  }

  private Optional<Expression> arithmetic(Binary node, Operation operation) {
    String sign = node.sign();
    Optional<String> joined =
        sign.equals("-") && hasBareOperands(node) ? NameHint.joined(node, scope) : Optional.empty();
    if (joined.isPresent()) {
      int begin = tree.firstToken(node.left()).offset();
      int end = tree.firstToken(node.right()).end();
      String message = "'-' subtracts; did you mean '" + joined.get() + "'?";
      tree.errors().report(Code.EXPRESSION_NAME, begin, end - begin, message, joined.get());
      return Optional.empty();
    }
    Numeric left = number(node.left(), sign).orElse(null);
    Numeric right = number(node.right(), sign).orElse(null);
    if (left == null || right == null) {
      return Optional.empty();
    }
    boolean isSum = sign.equals("-") || sign.equals("+");
    Numeric one = isSum ? left.beside(right) : left;
    Numeric other = isSum ? right.beside(left) : right;
    return Optional.of(Numeric.of(operation, one, other));
  }

  private Optional<Expression> identifier(Name node) {
    String name = node.name();
    int column = scope.numbers().indexOf(name);
    if (column >= 0) {
      return Optional.of(new Numeric.Column(column));
    }
    Object parameter = scope.parameters().get(name);
    if (parameter instanceof Double number) {
      used.put(name, SampleText.number(number));
      return Optional.of(new Numeric.Constant(number));
    }
    if (parameter instanceof Duration time) {
      used.put(name, Durations.print(time));
      return Optional.of(new Numeric.Constant(time.toMillis() / 1000.0));
    }
    if (parameter instanceof String text) {
      used.put(name, '"' + abbreviate(text, MAX_SHOWN_LENGTH) + '"');
      return Optional.of(new Text.Literal(text));
    }
    if (parameter == null && name.equals(ExpressionNode.NOW) && scope.hasLabels()) {
      return Optional.of(new Numeric.Now());
    }
    boolean isUnknown =
        parameter == null && !name.equals(ExpressionNode.LABELS) && !BuiltInFunction.exists(name);
    report(
        parameter == null ? Code.EXPRESSION_NAME : Code.EXPRESSION_TYPE,
        node,
        why(name),
        isUnknown ? Suggestion.nearest(name, scope.names()).orElse("") : "");
    return Optional.empty();
  }

  private String why(String name) {
    if (name.equals(ExpressionNode.LABELS)) {
      return "a label is written labels.NAME or labels[\"NAME\"]";
    }
    if (BuiltInFunction.exists(name)) {
      return "'%1$s' is a function: write %1$s(...)".formatted(name);
    }
    if (name.equals(ExpressionNode.NOW) && !scope.parameters().containsKey(name)) {
      return "'now' is the time of the samples; only a check's conditions and its 'value' know it";
    }
    return scope.parameters().containsKey(name)
        ? "the parameter '%s' is a list; expressions use only numbers, durations and strings"
            .formatted(name)
        : "unknown name '%s'%s".formatted(name, Suggestion.of(name, scope.names()));
  }

  private Optional<Expression> label(Label node) {
    String label = node.name();
    if (!scope.hasLabels() || !scope.labels().map(known -> known.contains(label)).orElse(true)) {
      report(
          Code.EXPRESSION_NAME,
          node,
          scope.hasLabels()
              ? "folded or split samples have no single value of the label '%s'; add it to by or join-on"
                  .formatted(label)
              : "labels cannot be used here");
      return Optional.empty();
    }
    return Optional.of(new Text.Label(label));
  }

  private Optional<Expression> call(Call node) {
    String name = node.function();
    BuiltInFunction function = BuiltInFunction.named(name).orElse(null);
    if (function == null) {
      report(
          Code.EXPRESSION_NAME,
          node,
          BuiltInFunction.unknownMessage(name),
          BuiltInFunction.suggestion(name));
      return Optional.empty();
    }
    List<ExpressionNode> arguments = node.arguments();
    if (!function.accepts(arguments.size())) {
      report(
          Code.EXPRESSION_TYPE,
          node,
          "%s takes %s, found %d".formatted(name, function.expectedArguments(), arguments.size()));
      return Optional.empty();
    }
    return node.isOneOf() ? oneOf(arguments) : function(function, arguments);
  }

  private Optional<Expression> function(BuiltInFunction function, List<ExpressionNode> arguments) {
    List<Numeric> numbers = new ArrayList<>();
    for (ExpressionNode argument : arguments) {
      number(argument, function.functionName()).ifPresent(numbers::add);
    }
    return numbers.size() < arguments.size()
        ? Optional.empty()
        : Optional.of(function.apply(numbers));
  }

  private Optional<Expression> oneOf(List<ExpressionNode> arguments) {
    List<Expression> all = new ArrayList<>();
    for (ExpressionNode argument : arguments) {
      compile(argument).ifPresent(all::add);
    }
    if (all.size() < arguments.size()) {
      return Optional.empty();
    }
    for (Expression candidate : all) {
      if (candidate instanceof Logical || !candidate.type().equals(all.get(0).type())) {
        report(
            Code.EXPRESSION_TYPE,
            arguments.get(0),
            "oneOf takes only numbers or only strings, found %s and %s"
                .formatted(all.get(0).type(), candidate.type()));
        return Optional.empty();
      }
    }
    return Optional.of(new Logical(Expression.oneOf(all)));
  }

  private Optional<Numeric> number(ExpressionNode node, String wantedBy) {
    Optional<Expression> compiled = compile(node);
    if (compiled.isPresent() && !(compiled.get() instanceof Numeric)) {
      wrongType(node, wantedBy, "a number", compiled.get());
    }
    return compiled.filter(Numeric.class::isInstance).map(Numeric.class::cast);
  }

  private Optional<Test> condition(ExpressionNode node, String wantedBy) {
    Optional<Expression> compiled = compile(node);
    if (compiled.isPresent() && !(compiled.get() instanceof Logical)) {
      wrongType(node, wantedBy, "a condition", compiled.get());
    }
    return compiled.filter(Logical.class::isInstance).map(e -> ((Logical) e).test());
  }

  private void wrongType(ExpressionNode node, String wantedBy, String wanted, Expression found) {
    report(
        Code.EXPRESSION_TYPE,
        node,
        "'%s' takes %s, found %s%s".formatted(wantedBy, wanted, found.type(), decimalComma(node)));
  }

  private void report(Code code, ExpressionNode node, String message) {
    report(code, node, message, "");
  }

  private void report(Code code, ExpressionNode node, String message, String instead) {
    Token token = tree.firstToken(node);
    tree.errors().report(code, token.offset(), token.text().length(), message, instead);
  }
}
