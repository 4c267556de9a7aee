package dev.panopticon.rules.internal.expression;

import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Measure;
import dev.panopticon.core.check.Row;
import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.rules.internal.expression.Expression.Logical;
import dev.panopticon.rules.internal.expression.Expression.Numeric;
import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Unsupported;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Compiles the expressions of rule files, and reports their errors as problems.
 *
 * <p>Numbers are IEEE doubles. A division by zero, or any other result that is NaN, cannot be
 * computed, and a condition that depends on it is {@link Condition.Truth#UNDEFINED}. {@code &&} and
 * {@code ||} evaluate their right side only if the left side does not decide the result.
 *
 * <p>Not thread-safe. Use one instance while loading a set of files, because it keeps its parser.
 */
public final class ExpressionCompiler {
  private static final ErrorListener IGNORED = (code, offset, length, message, instead) -> {};

  /**
   * The syntax trees for as long as a parsed file has their text, because the lint and each member,
   * reload and cluster need them again. A text with a syntax error has none.
   */
  private static final WeakCache<String, Optional<SyntaxTree>> PARSED = new WeakCache<>();

  private final Problems problems;
  private @Nullable ExpressionParser parser;

  /** Creates a compiler that adds its errors to the given problems. */
  public ExpressionCompiler(Problems problems) {
    this.problems = problems;
  }

  /** Compiles a condition. If it is a chain of {@code &&}, the operands become its parts. */
  public Optional<Condition> condition(Scalar text, Scope scope) {
    return tree(text).flatMap(tree -> condition(tree, scope));
  }

  /** Reports the syntax errors of an expression, without checking its names or types. */
  public void syntax(Scalar text) {
    var _ = tree(text);
  }

  /** Returns whether a string can be parsed as the formula of a parameter. Reports no errors. */
  public boolean canRead(String text) {
    return tree(text, IGNORED).filter(ExpressionCompiler::hasNoQuantity).isPresent();
  }

  /**
   * Returns the syntax tree of a string, or empty if it has a syntax error. Reports no errors. The
   * tree may contain {@link Unsupported} nodes.
   */
  public Optional<ExpressionNode> parse(String text) {
    return tree(text, IGNORED).map(SyntaxTree::root);
  }

  /**
   * Returns the syntax tree of an expression, or empty if it has a syntax error or uses syntax that
   * the language does not have. Names and types are not checked.
   */
  public Optional<ExpressionNode> term(Scalar text) {
    return tree(text)
        .map(SyntaxTree::root)
        .filter(root -> root.all().noneMatch(Unsupported.class::isInstance));
  }

  /** Compiles a number that is computed from a row. */
  public Optional<Measure> measure(Scalar text, Scope scope) {
    return tree(text)
        .flatMap(tree -> numeric(tree, scope).map(number -> new Measure(tree.onOneLine(), number)));
  }

  /**
   * Computes a number from parameters alone.
   *
   * @return the number, or empty if an error was reported or a parameter is NaN, which marks a
   *     missing value that has already been reported
   */
  public Optional<Double> constant(Scalar text, Map<String, Object> parameters) {
    Scope scope = Scope.ofParameters(parameters);
    return tree(text)
        .filter(ExpressionCompiler::hasNoQuantity)
        .flatMap(tree ->
            numeric(tree, scope)
                .map(number -> Numeric.value(number, Row.of()))
                .filter(value -> isComputed(value, tree, parameters)));
  }

  /** A size or a parameter has a unit of its own, such as days. */
  private static boolean hasNoQuantity(SyntaxTree tree) {
    Optional<Token> quantity =
        tree.tokens().stream().filter(token -> token.kind() == Token.Kind.QUANTITY).findFirst();
    quantity.ifPresent(token ->
        tree.errors()
            .report(
                Code.EXPRESSION_SYNTAX,
                token.offset(),
                token.text().length(),
                "'%s' has a unit, but a plain number is expected here".formatted(token.text())));
    return quantity.isEmpty();
  }

  /** A parameter that is NaN has no value, which is reported where it is declared. */
  private static boolean isComputed(double value, SyntaxTree tree, Map<String, Object> parameters) {
    boolean isUnknown =
        tree.tokens().stream()
            .anyMatch(t -> Double.valueOf(Double.NaN).equals(parameters.get(t.text())));
    if (Double.isNaN(value) && !isUnknown) {
      tree.errors()
          .report(
              Code.VALUE,
              0,
              tree.text().length(),
              "the result is not a number: it divides by zero, or subtracts infinity from infinity");
    }
    return !Double.isNaN(value) && !isUnknown;
  }

  private Optional<Numeric> numeric(SyntaxTree tree, Scope scope) {
    Optional<Expression> compiled = new TreeCompiler(tree, scope).compile(tree.root());
    if (compiled.isPresent() && !(compiled.get() instanceof Numeric)) {
      tree.wrongType("a number", compiled.get());
    }
    return compiled.filter(Numeric.class::isInstance).map(Numeric.class::cast);
  }

  private Optional<Condition> condition(SyntaxTree tree, Scope scope) {
    TreeCompiler compiler = new TreeCompiler(tree, scope);
    Optional<Expression> compiled = compiler.compile(tree.root());
    if (compiled.isPresent() && !(compiled.get() instanceof Logical)) {
      tree.wrongType("a condition", compiled.get());
    }
    return compiled
        .filter(Logical.class::isInstance)
        .map(logical ->
            new Condition(
                tree.onOneLine(),
                where(compiler.used()),
                ((Logical) logical).test(),
                parts(tree, scope)));
  }

  private static String where(Map<String, String> parameters) {
    StringJoiner where = new StringJoiner(", ");
    parameters.forEach((name, value) -> where.add(name + " = " + value));
    return where.toString();
  }

  /**
   * Compiles each operand of {@code &&} separately. The whole condition has compiled without
   * errors.
   */
  private List<Condition> parts(SyntaxTree tree, Scope scope) {
    List<String> texts = tree.conjuncts();
    List<ExpressionNode> operands =
        tree.root() instanceof Binary and && and.sign().equals("&&")
            ? tree.operands(and)
            : List.of();
    if (texts.size() != operands.size()) {
      return List.of();
    }
    List<Condition> parts = new ArrayList<>();
    for (int i = 0; i < texts.size(); i++) {
      TreeCompiler compiler = new TreeCompiler(tree, scope);
      Optional<Expression> part = compiler.compile(operands.get(i));
      if (part.isEmpty() || !(part.get() instanceof Logical logical)) {
        return List.of();
      }
      parts.add(new Condition(texts.get(i), where(compiler.used()), logical.test(), List.of()));
    }
    return parts;
  }

  private static Notes notes(Place place, String text, int offset, int length, String instead) {
    int end = Math.min(text.length(), offset + length);
    return instead.isEmpty() || offset >= end
        ? Notes.none()
        : Notes.suggesting(Replacement.of(place, text.substring(offset, end), instead));
  }

  private Optional<SyntaxTree> tree(Scalar scalar) {
    String text = scalar.text();
    ErrorListener errors =
        (code, offset, length, message, instead) -> {
          Place place = scalar.place(offset, length);
          problems.add(code, place, message, notes(place, text, offset, length, instead));
        };
    return tree(text, errors);
  }

  private Optional<SyntaxTree> tree(String text, ErrorListener errors) {
    // The tree gets a copy, because the text itself would keep its entry in the cache alive.
    return PARSED
        .get(text, key -> parser().parse(new String(key), IGNORED))
        .map(tree -> tree.withErrors(errors))
        .or(() -> parser().parse(text, errors));
  }

  private ExpressionParser parser() {
    if (parser == null) {
      parser = new ExpressionParser();
    }
    return parser;
  }
}
