package dev.panopticon.rules.alert;

import static dev.panopticon.rules.internal.promql.Queries.bare;

import dev.panopticon.core.internal.promql.Constants;
import dev.panopticon.core.internal.promql.Precedence;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlLexer;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import dev.panopticon.core.internal.promql.PromqlParser;
import java.util.List;
import java.util.OptionalDouble;

/**
 * A PromQL query with the text of its parts.
 *
 * @param text the query
 * @param root the whole query, without parentheses around it
 */
record QueryText(String text, PromqlExpression root) {

  /**
   * Parses a query.
   *
   * @throws dev.panopticon.core.internal.promql.PromqlException if it is not PromQL
   */
  static QueryText of(String query) {
    return new QueryText(query, bare(PromqlParser.parse(query)));
  }

  /** Returns a query on one line, without comments and without spaces just inside brackets. */
  static String oneLine(String query) {
    StringBuilder line = new StringBuilder();
    int end = 0;
    boolean isAfterOpening = true;
    for (Token token : PromqlLexer.lenientTokens(query)) {
      if (token.text().isBlank()) {
        continue; // whitespace that PromQL does not know, such as a form feed
      }
      boolean isClosing = token.is(")") || token.is("]") || token.is("}");
      line.append(token.start() > end && !isAfterOpening && !isClosing ? " " : "");
      line.append(token.text());
      end = token.end();
      isAfterOpening = token.is("(") || token.is("[") || token.is("{");
    }
    return line.toString().strip();
  }

  /** Returns a query as an operand: in parentheses, if it binds less tightly than the operator. */
  static String asOperandOf(String operator, String query) {
    return PromqlParser.parse(query) instanceof Binary binary
            && Precedence.of(operator).isTighterThan(Precedence.of(binary.operator()))
        ? "(" + query + ")"
        : query;
  }

  /**
   * Returns whether this is a comparison without {@code bool}, which drops samples that fail it.
   */
  static boolean isFilter(PromqlExpression expression) {
    return expression instanceof Binary binary && isComparison(binary) && !binary.isBool();
  }

  static boolean isComparison(Binary binary) {
    return Precedence.of(binary.operator()) == Precedence.COMPARISON
        && !binary.operator().endsWith("/"); // "</" and ">/" trim histograms
  }

  /** Returns whether the operator is {@code and}, {@code or} or {@code unless}. */
  static boolean isOfSets(Binary binary) {
    return Precedence.of(binary.operator()).isSetOperator();
  }

  /** Returns the text of the whole query, without parentheses around it. */
  String whole() {
    return of(root);
  }

  /** Returns the text of a part. */
  String of(PromqlExpression part) {
    return text.substring(part.start(), part.end());
  }

  /** Returns the text between the operands: the operator, {@code bool} and the matching. */
  String between(Binary binary) {
    return text.substring(binary.left().end(), binary.right().start());
  }

  /** Returns the text of a part with other operands. */
  String with(PromqlExpression part, List<String> operands) {
    StringBuilder changed = new StringBuilder();
    int at = part.start();
    for (int i = 0; i < operands.size(); i++) {
      PromqlExpression operand = part.operands().get(i);
      changed.append(text, at, operand.start()).append(operands.get(i));
      at = operand.end();
    }
    return changed.append(text, at, part.end()).toString();
  }

  /** Returns the value of a part, or empty if it is not arithmetic on literal numbers. */
  OptionalDouble constant(PromqlExpression part) {
    return Constants.value(part, text);
  }
}
