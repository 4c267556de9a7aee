package dev.panopticon.rules.internal.expression;

import dev.panopticon.rules.internal.expression.Token.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An explanation of a syntax error in an expression.
 *
 * @param message what is wrong
 * @param offset where it is
 * @param length how many characters it has
 * @param instead the replacement for these characters, or an empty string if there is no certain
 *     fix
 */
record SyntaxHint(String message, int offset, int length, String instead) {
  private static final Set<String> COMPARISONS = Set.of("<", "<=", ">", ">=", "==", "!=");
  private static final Map<String, String> SHOUTED = Map.of("AND", "&&", "OR", "||", "NOT", "!");

  /** Returns the hint for a syntax error that the parser found at the given token. */
  static SyntaxHint of(List<Token> tokens, Token at) {
    int index = tokens.indexOf(at);
    int opened = count(tokens, "(");
    int closed = count(tokens, ")");
    boolean isLast = index == tokens.size() - 1;
    if (opened != closed) {
      boolean isAtEnd = isLast && opened == closed + 1 && at.kind() != Kind.SIGN;
      return opened > closed
          ? at("missing ')'", at, isAtEnd ? at.text() + ")" : "")
          : at("')' closes nothing; remove it", at, "");
    }
    if (COMPARISONS.contains(at.text()) && isChained(tokens, index)) {
      return chained(tokens, index);
    }
    if (COMPARISONS.contains(at.text()) && index == 0) {
      return at("the left side of the comparison is missing", at, "value " + at.text());
    }
    return isLast && at.kind() == Kind.SIGN
        ? at("unexpected end of the expression after '" + at.text() + "'", at, "")
        : middle(tokens, index);
  }

  static SyntaxHint spanning(Token first, Token last, String message, String instead) {
    return new SyntaxHint(message, first.offset(), last.end() - first.offset(), instead);
  }

  static SyntaxHint at(String message, Token token, String instead) {
    return new SyntaxHint(message, token.offset(), token.text().length(), instead);
  }

  private static SyntaxHint chained(List<Token> tokens, int index) {
    String sign = tokens.get(index).text();
    boolean isAlone = index > 1 && COMPARISONS.contains(tokens.get(index - 2).text());
    return at(
        "comparisons cannot be chained; join them with &&",
        tokens.get(index),
        isAlone ? "&& %s %s".formatted(tokens.get(index - 1).text(), sign) : "");
  }

  /** Returns the hint for a comma between two numbers that does not separate arguments. */
  static Optional<SyntaxHint> decimalComma(List<Token> tokens) {
    Deque<Call> open = new ArrayDeque<>();
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.get(i).is("(") || tokens.get(i).is("[")) {
        open.push(Call.at(tokens, i));
      } else if (tokens.get(i).is(")") || tokens.get(i).is("]")) {
        open.poll();
      } else if (open.isEmpty() || open.element().hasDecimalComma(tokens, i)) {
        Optional<SyntaxHint> comma = decimalComma(tokens, i);
        if (comma.isPresent()) {
          return comma;
        }
      }
    }
    return Optional.empty();
  }

  /**
   * The arguments of a function, as they are written.
   *
   * @param function the function, or empty if the parentheses are not those of a call
   * @param arguments how many there are
   * @param isSpaced whether a space follows one of their commas
   */
  private record Call(Optional<BuiltInFunction> function, int arguments, boolean isSpaced) {
    static Call at(List<Token> tokens, int opening) {
      String name = opening == 0 ? "" : tokens.get(opening - 1).text();
      int depth = 1;
      int commas = 0;
      boolean isSpaced = false;
      for (int i = opening + 1; i < tokens.size() && depth > 0; i++) {
        Token token = tokens.get(i);
        depth += token.is("(") || token.is("[") ? 1 : 0;
        depth -= token.is(")") || token.is("]") ? 1 : 0;
        if (depth == 1 && token.is(",")) {
          commas++;
          isSpaced |= i + 1 < tokens.size() && !touches(token, tokens.get(i + 1));
        }
      }
      return new Call(BuiltInFunction.named(name), commas + 1, isSpaced);
    }

    /**
     * Returns whether a comma within digits, as in {@code max(0,5, limit)}, belongs to a number.
     * That is assumed if the call is valid with one argument less, and if it has too many
     * arguments, has spaces after its other commas, or has only a literal on each side of this one.
     * The candidates in {@code oneOf(value, 1,2)} are usually whole numbers, so they are left
     * alone.
     */
    boolean hasDecimalComma(List<Token> tokens, int index) {
      boolean isWithinDigits =
          tokens.get(index).is(",")
              && index + 1 < tokens.size()
              && touches(tokens.get(index - 1), tokens.get(index))
              && touches(tokens.get(index), tokens.get(index + 1));
      if (!isWithinDigits || function.isEmpty() || function.get() == BuiltInFunction.ONE_OF) {
        return false;
      }
      boolean canBeOneLess = function.get().accepts(arguments - 1);
      boolean areNumbersAlone =
          isSeparator(tokens.get(index - 2))
              && index + 2 < tokens.size()
              && isSeparator(tokens.get(index + 2));
      return canBeOneLess && (areNumbersAlone || isSpaced || !function.get().accepts(arguments));
    }

    private static boolean isSeparator(Token token) {
      return token.is("(") || token.is(",") || token.is(")");
    }
  }

  private static Optional<SyntaxHint> decimalComma(List<Token> tokens, int index) {
    if (index < 1 || index + 1 >= tokens.size() || !tokens.get(index).is(",")) {
      return Optional.empty();
    }
    Token before = tokens.get(index - 1);
    Token after = tokens.get(index + 1);
    boolean isNumber = before.kind() == Kind.NUMBER && after.kind() == Kind.NUMBER;
    String meant = after.text().length() == 3 ? "" : before.text() + "." + after.text();
    return isNumber && !before.text().contains(".")
        ? Optional.of(spanning(before, after, "write a decimal point, not a comma", meant))
        : Optional.empty();
  }

  private static SyntaxHint middle(List<Token> tokens, int index) {
    Token token = tokens.get(index);
    Token before = tokens.get(Math.max(0, index - 1));
    if (SHOUTED.containsKey(token.text())) {
      String sign = SHOUTED.getOrDefault(token.text(), "");
      return at("'%s' is not an operator; write %s".formatted(token.text(), sign), token, sign);
    }
    if (token.is(",") && count(tokens, "(") == 0) {
      return at("',' does not join conditions; write && if both must hold", token, " &&");
    }
    return isOperand(before) && isOperand(token)
        ? at(
            "missing operator, such as && or >=, between '%s' and '%s'"
                .formatted(before.text(), token.text()),
            token,
            "")
        : at("unexpected '" + token.text() + "'", token, "");
  }

  private static boolean isOperand(Token token) {
    return token.kind() != Kind.SIGN;
  }

  private static boolean touches(Token token, Token next) {
    return token.end() == next.offset();
  }

  private static boolean isChained(List<Token> tokens, int index) {
    for (int i = index - 1; i >= 0; i--) {
      Token token = tokens.get(i);
      if (COMPARISONS.contains(token.text())) {
        return true;
      }
      if (token.is("&&") || token.is("||") || token.is("(")) {
        return false;
      }
    }
    return false;
  }

  private static int count(List<Token> tokens, String sign) {
    return (int) tokens.stream().filter(token -> token.is(sign)).count();
  }
}
