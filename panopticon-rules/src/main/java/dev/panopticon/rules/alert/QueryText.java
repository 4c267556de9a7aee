package dev.panopticon.rules.alert;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.ParsedQuery.Edit;
import dev.panopticon.core.internal.promql.Precedence;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlLexer;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The query of an alert, with the operations that its translation needs.
 *
 * @param root the whole query, without parentheses around it
 */
record QueryText(ParsedQuery query, PromqlExpression root) {

  /**
   * Parses a query.
   *
   * @throws dev.panopticon.core.internal.promql.PromqlException if it is not PromQL
   */
  static QueryText of(String query) {
    ParsedQuery parsed = ParsedQuery.parse(query);
    return new QueryText(parsed, parsed.root().bare());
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
    return ParsedQuery.parse(query).root() instanceof Binary binary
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

  String text() {
    return query.text();
  }

  /** Returns the text of the whole query, without parentheses around it. */
  String whole() {
    return of(root);
  }

  /** Returns the text of a part. */
  String of(PromqlExpression part) {
    return query.text(part);
  }

  /** Returns the text between the operands: the operator, {@code bool} and the matching. */
  String between(Binary binary) {
    return query.between(binary.left(), binary.right());
  }

  /** Returns the text of a part with other operands. */
  String with(PromqlExpression part, List<String> operands) {
    return query.with(
        part,
        IntStream.range(0, operands.size())
            .mapToObj(i -> Edit.replace(part.operands().get(i), operands.get(i)))
            .toList());
  }
}
