package dev.panopticon.rules.internal.expression;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Creates copies of an expression with one small mistake each, for mutation tests. */
public final class ExpressionMutants {
  private static final BigDecimal TENTH = new BigDecimal("0.1");

  private ExpressionMutants() {}

  /**
   * An expression with one change.
   *
   * @param text the whole changed expression
   * @param offset where the change begins
   * @param before the original token
   * @param after the token that replaces it
   */
  public record Mutant(String text, int offset, String before, String after) {}

  /**
   * Returns each expression that has one number shifted (whole numbers by 1 and others by 10 %,
   * both up and down) one comparison changed, or one {@code &&} and {@code ||} swapped. The list is
   * empty if the text is not an expression.
   */
  public static List<Mutant> of(String text) {
    List<Mutant> mutants = new ArrayList<>();
    for (Token token : new Lexer(text, (code, offset, length, message, instead) -> {}).read()) {
      instead(token).forEach(after -> mutants.add(mutant(text, token, after)));
    }
    return mutants;
  }

  private static Mutant mutant(String text, Token token, String after) {
    int end = token.end();
    String changed = text.substring(0, token.offset()) + after + text.substring(end);
    return new Mutant(changed, token.offset(), token.text(), after);
  }

  private static List<String> instead(Token token) {
    return switch (token.kind()) {
      case NUMBER -> shifted(token.text());
      case QUANTITY ->
          token.text().endsWith("%")
              ? shifted(token.text().replace("%", "")).stream().map(one -> one + "%").toList()
              : shifted(String.valueOf(token.quantity()));
      case SIGN -> confused(token.text());
      case TEXT, WORD -> List.of();
    };
  }

  private static List<String> shifted(String number) {
    BigDecimal exact = new BigDecimal(number);
    BigDecimal step =
        number.chars().allMatch(Character::isDigit) ? BigDecimal.ONE : exact.multiply(TENTH);
    return step.signum() == 0
        ? List.of()
        : Stream.of(exact.subtract(step), exact.add(step))
            .map(shifted -> shifted.stripTrailingZeros().toPlainString())
            .toList();
  }

  private static List<String> confused(String operator) {
    return switch (operator) {
      case "<" -> List.of("<=");
      case "<=" -> List.of("<");
      case ">" -> List.of(">=");
      case ">=" -> List.of(">");
      case "==" -> List.of("!=");
      case "!=" -> List.of("==");
      case "&&" -> List.of("||");
      case "||" -> List.of("&&");
      default -> List.of();
    };
  }
}
