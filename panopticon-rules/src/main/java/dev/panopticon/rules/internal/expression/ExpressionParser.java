package dev.panopticon.rules.internal.expression;

import dev.panopticon.rules.internal.expression.ExpressionNode.Binary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Call;
import dev.panopticon.rules.internal.expression.ExpressionNode.Extent;
import dev.panopticon.rules.internal.expression.ExpressionNode.Flag;
import dev.panopticon.rules.internal.expression.ExpressionNode.Label;
import dev.panopticon.rules.internal.expression.ExpressionNode.Literal;
import dev.panopticon.rules.internal.expression.ExpressionNode.Name;
import dev.panopticon.rules.internal.expression.ExpressionNode.Quoted;
import dev.panopticon.rules.internal.expression.ExpressionNode.Unary;
import dev.panopticon.rules.internal.expression.ExpressionNode.Unsupported;
import dev.panopticon.rules.problem.Code;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.commons.jexl3.JexlException;
import org.apache.commons.jexl3.JexlFeatures;
import org.apache.commons.jexl3.JexlInfo;
import org.apache.commons.jexl3.parser.ASTAddNode;
import org.apache.commons.jexl3.parser.ASTAndNode;
import org.apache.commons.jexl3.parser.ASTArguments;
import org.apache.commons.jexl3.parser.ASTArrayAccess;
import org.apache.commons.jexl3.parser.ASTDivNode;
import org.apache.commons.jexl3.parser.ASTEQNode;
import org.apache.commons.jexl3.parser.ASTFalseNode;
import org.apache.commons.jexl3.parser.ASTFunctionNode;
import org.apache.commons.jexl3.parser.ASTGENode;
import org.apache.commons.jexl3.parser.ASTGTNode;
import org.apache.commons.jexl3.parser.ASTIdentifier;
import org.apache.commons.jexl3.parser.ASTIdentifierAccess;
import org.apache.commons.jexl3.parser.ASTLENode;
import org.apache.commons.jexl3.parser.ASTLTNode;
import org.apache.commons.jexl3.parser.ASTModNode;
import org.apache.commons.jexl3.parser.ASTMulNode;
import org.apache.commons.jexl3.parser.ASTNENode;
import org.apache.commons.jexl3.parser.ASTNotNode;
import org.apache.commons.jexl3.parser.ASTNumberLiteral;
import org.apache.commons.jexl3.parser.ASTOrNode;
import org.apache.commons.jexl3.parser.ASTReference;
import org.apache.commons.jexl3.parser.ASTReferenceExpression;
import org.apache.commons.jexl3.parser.ASTStringLiteral;
import org.apache.commons.jexl3.parser.ASTSubNode;
import org.apache.commons.jexl3.parser.ASTTrueNode;
import org.apache.commons.jexl3.parser.ASTUnaryMinusNode;
import org.apache.commons.jexl3.parser.ASTUnaryPlusNode;
import org.apache.commons.jexl3.parser.JexlNode;
import org.apache.commons.jexl3.parser.Parser;
import org.apache.commons.jexl3.parser.TokenMgrException;

/**
 * Parses an expression with JEXL and converts the result to {@link ExpressionNode}s.
 *
 * <p>JEXL's {@code parser} package is outside its compatibility promise, so no other class may use
 * it. Not thread-safe. Reuse an instance: creating JEXL's parser takes longer than parsing.
 */
final class ExpressionParser {
  /** Allows no statements, which also spares JEXL the long lookahead that detects them. */
  private static final JexlFeatures FEATURES = new JexlFeatures().script(false);

  private static final JexlInfo START = new JexlInfo("expression", 1, 1);

  private static final Map<Class<? extends JexlNode>, String> OPERATORS =
      Map.ofEntries(
          Map.entry(ASTEQNode.class, "=="),
          Map.entry(ASTNENode.class, "!="),
          Map.entry(ASTLTNode.class, "<"),
          Map.entry(ASTLENode.class, "<="),
          Map.entry(ASTGTNode.class, ">"),
          Map.entry(ASTGENode.class, ">="),
          Map.entry(ASTAddNode.class, "+"),
          Map.entry(ASTSubNode.class, "-"),
          Map.entry(ASTMulNode.class, "*"),
          Map.entry(ASTDivNode.class, "/"),
          Map.entry(ASTModNode.class, "%"),
          Map.entry(ASTAndNode.class, "&&"),
          Map.entry(ASTOrNode.class, "||"),
          Map.entry(ASTNotNode.class, "!"),
          Map.entry(ASTUnaryMinusNode.class, "-"),
          Map.entry(ASTUnaryPlusNode.class, "+"));

  private final Parser parser = new Parser(";");

  /** Returns the syntax tree, or empty after reporting a syntax error. */
  Optional<SyntaxTree> parse(String text, ErrorListener errors) {
    List<Token> tokens = new Lexer(text, errors).read();
    if (tokens.isEmpty()) {
      return Optional.empty();
    }
    try {
      JexlNode root =
          parser.parse(START, FEATURES, withoutQuantities(text, tokens), null).jjtGetChild(0);
      Converter converter = new Converter(text, tokens);
      return Optional.of(
          new SyntaxTree(text, converter.convert(root), converter.parenthesized, tokens, errors));
    } catch (JexlException bad) {
      JexlInfo info = bad.getInfo() == null ? START : bad.getInfo();
      Token token = tokens.get(Token.indexAt(text, tokens, info.getLine(), info.getColumn()));
      SyntaxHint hint = SyntaxHint.of(tokens, token);
      errors.report(
          Code.EXPRESSION_SYNTAX, hint.offset(), hint.length(), hint.message(), hint.instead());
      return Optional.empty();
    } catch (TokenMgrException bad) {
      errors.report(
          Code.EXPRESSION_SYNTAX,
          0,
          text.length(),
          "invalid character, such as a line break inside quotes");
      return Optional.empty();
    }
  }

  /**
   * JEXL has neither durations nor percentages, so a number of the same width stands in for each.
   */
  private static String withoutQuantities(String text, List<Token> tokens) {
    StringBuilder plain = new StringBuilder(text);
    tokens.stream()
        .filter(token -> token.kind() == Token.Kind.QUANTITY)
        .forEach(token ->
            plain.replace(
                token.offset(), token.end(), "1" + " ".repeat(token.text().length() - 1)));
    return plain.toString();
  }

  /** Converts the JEXL nodes of one expression. */
  private static final class Converter {
    private final String text;
    private final List<Token> tokens;
    private final Set<ExpressionNode> parenthesized =
        Collections.newSetFromMap(new IdentityHashMap<>());

    Converter(String text, List<Token> tokens) {
      this.text = text;
      this.tokens = tokens;
    }

    ExpressionNode convert(JexlNode node) {
      if (node instanceof ASTReferenceExpression) {
        ExpressionNode inner = convert(node.jjtGetChild(0));
        parenthesized.add(inner);
        return inner;
      }
      if (node instanceof ASTNumberLiteral literal) {
        Token token = tokens.get(leaf(node, true));
        double number =
            token.kind() == Token.Kind.QUANTITY
                ? token.quantity()
                : literal.getLiteral().doubleValue();
        return new Literal(number, extent(node));
      }
      if (node instanceof ASTStringLiteral literal) {
        return new Quoted(literal.getLiteral(), extent(node));
      }
      if (node instanceof ASTTrueNode || node instanceof ASTFalseNode) {
        return new Flag(node instanceof ASTTrueNode, extent(node));
      }
      if (node instanceof ASTIdentifier name) {
        return new Name(name.getName(), extent(node));
      }
      if (node instanceof ASTReference) {
        return label(node);
      }
      if (node instanceof ASTFunctionNode
          && node.jjtGetChild(0) instanceof ASTIdentifier name
          && node.jjtGetChild(1) instanceof ASTArguments arguments) {
        return new Call(name.getName(), children(arguments), extent(node));
      }
      return operation(node);
    }

    private ExpressionNode label(JexlNode node) {
      if (node.jjtGetNumChildren() == 2
          && node.jjtGetChild(0) instanceof ASTIdentifier first
          && first.getName().equals(ExpressionNode.LABELS)) {
        JexlNode access = node.jjtGetChild(1);
        if (access instanceof ASTIdentifierAccess name) {
          return new Label(name.getName(), extent(node));
        }
        if (access instanceof ASTArrayAccess
            && access.jjtGetNumChildren() == 1
            && access.jjtGetChild(0) instanceof ASTStringLiteral name) {
          return new Label(name.getLiteral(), extent(node));
        }
      }
      return new Unsupported(/* isAccess= */ true, firstLeafExtent(node));
    }

    /** JEXL makes one node of {@code a && b && c}; it becomes binary nodes, nested to the left. */
    private ExpressionNode operation(JexlNode node) {
      String operator = OPERATORS.get(node.getClass());
      if (operator == null) {
        return new Unsupported(/* isAccess= */ false, firstLeafExtent(node));
      }
      Extent extent = extent(node);
      List<ExpressionNode> operands = children(node);
      ExpressionNode result = operands.get(0);
      if (operands.size() == 1) {
        return new Unary(operator, result, extent);
      }
      for (ExpressionNode operand : operands.subList(1, operands.size())) {
        result = new Binary(operator, result, operand, extent);
      }
      return result;
    }

    private List<ExpressionNode> children(JexlNode node) {
      List<ExpressionNode> children = new ArrayList<>();
      for (int i = 0; i < node.jjtGetNumChildren(); i++) {
        children.add(convert(node.jjtGetChild(i)));
      }
      return children;
    }

    private Extent firstLeafExtent(JexlNode node) {
      Token token = tokens.get(leaf(node, true));
      return new Extent(token.offset(), token.text().length());
    }

    /** Returns the range from the first leaf to the last, widened until its brackets balance. */
    private Extent extent(JexlNode node) {
      int first = leaf(node, true);
      int last = Math.max(first, leaf(node, false));
      int depth = 0;
      int least = 0;
      for (Token token : tokens.subList(first, last + 1)) {
        depth += token.is("(") || token.is("[") ? 1 : 0;
        depth -= token.is(")") || token.is("]") ? 1 : 0;
        least = Math.min(least, depth);
      }
      first = Math.max(0, first + least);
      last = Math.min(tokens.size() - 1, last + depth - least);
      Token end = tokens.get(last);
      int offset = tokens.get(first).offset();
      return new Extent(offset, end.end() - offset);
    }

    /**
     * Returns the token index of the first or last leaf. JEXL's positions are only usable for
     * leaves, and for the name after a dot it reports the following token.
     */
    private int leaf(JexlNode node, boolean isFirst) {
      JexlNode leaf = node;
      while (leaf.jjtGetNumChildren() > 0) {
        leaf = leaf.jjtGetChild(isFirst ? 0 : leaf.jjtGetNumChildren() - 1);
      }
      return Token.indexAt(text, tokens, leaf.getLine(), leaf.getColumn());
    }
  }
}
