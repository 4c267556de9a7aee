package dev.panopticon.rules.internal.expression;

import dev.panopticon.core.internal.text.Durations;
import java.math.BigDecimal;
import java.util.List;

/**
 * A token of an expression: a number, a quantity, a string, a word, or an operator or other
 * punctuation.
 *
 * @param kind the kind of token
 * @param text the token as it is written
 * @param offset the position of its first character, from 0
 */
record Token(Kind kind, String text, int offset) {
  enum Kind {
    NUMBER,
    /** A duration such as {@code 14d}, or a percentage. */
    QUANTITY,
    TEXT,
    WORD,
    SIGN
  }

  boolean is(String sign) {
    return kind == Kind.SIGN && text.equals(sign);
  }

  /**
   * Returns the index of the token that covers or follows a position, as JEXL reports it.
   *
   * @param text the expression
   * @param line from 1
   * @param column from 1
   */
  static int indexAt(String text, List<Token> tokens, int line, int column) {
    int offset = 0;
    for (int i = 1; i < line; i++) {
      offset = Math.max(offset, text.indexOf('\n', offset) + 1);
    }
    return indexAt(tokens, offset + column - 1);
  }

  /** Returns the index of the token that covers or follows an offset, or else of the last token. */
  static int indexAt(List<Token> tokens, int offset) {
    int index = 0;
    while (index < tokens.size() - 1 && tokens.get(index).end() <= offset) {
      index++;
    }
    return index;
  }

  /** Returns the seconds or the share that a quantity stands for. */
  double quantity() {
    return text.endsWith("%")
        ? new BigDecimal(text.substring(0, text.length() - 1)).movePointLeft(2).doubleValue()
        : Durations.parse(text).orElseThrow().toMillis() / 1000.0;
  }

  /** Returns the offset after its last character. */
  int end() {
    return offset + text.length();
  }
}
