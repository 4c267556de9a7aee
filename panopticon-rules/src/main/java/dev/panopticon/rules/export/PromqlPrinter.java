package dev.panopticon.rules.export;

import dev.panopticon.core.internal.promql.Precedence;

/**
 * The text of an expression, on one line or wrapped. A part that is too long for a line is broken
 * before its outermost operators, and the parts of its operands are indented further.
 */
final class PromqlPrinter {
  /** Nested functions repeat their operands, so a short condition can have an endless text. */
  private static final int MAX_CHARACTERS = 1_000_000;

  private static final int WIDTH = 180;
  private static final int SHORT = 70;

  private final StringBuilder text = new StringBuilder();

  /** The length at which it stops, if the text is only measured. */
  private final int enough;

  private final boolean hasLines;

  /** Whether the part that is being printed is too long for a line. */
  private boolean wraps;

  private int depth;

  private PromqlPrinter(boolean wraps, int enough) {
    this.hasLines = wraps;
    this.wraps = wraps;
    this.enough = enough;
  }

  static String oneLine(Promql expression) {
    return new PromqlPrinter(false, Integer.MAX_VALUE).print(expression);
  }

  static String wrapped(Promql expression) {
    return new PromqlPrinter(true, Integer.MAX_VALUE).print(expression);
  }

  /** Refuses an expression that is too long, before anything takes the time to compare it. */
  static void requireNotEndless(Promql expression) {
    var _ = oneLine(expression);
  }

  /** Returns the length on one line, or a little more than the maximum if it is too long. */
  static int length(Promql expression) {
    return new PromqlPrinter(false, MAX_CHARACTERS / 2).print(expression).length();
  }

  private static boolean fits(Promql expression) {
    return new PromqlPrinter(false, WIDTH).print(expression).length() <= WIDTH;
  }

  private String print(Promql expression) {
    nested(expression, false);
    return text.toString();
  }

  void append(String part) {
    if (text.append(part).length() > MAX_CHARACTERS) {
      throw new NotExportableException(
          "its rule has more than a million characters; compute more of it in the query");
    }
  }

  void nested(Promql part, boolean needsParentheses) {
    if (text.length() > enough) {
      return;
    }
    boolean wrapped = wraps;
    wraps = wrapped && !fits(part);
    int indent = part.precedence().isSetOperator() ? 1 : 0;
    depth += indent;
    append(needsParentheses ? "(" : "");
    part.print(this);
    append(needsParentheses ? ")" : "");
    depth -= indent;
    wraps = wrapped;
  }

  /** Prints alternatives that start on their own lines. */
  void block(Promql alternatives) {
    boolean wrapped = wraps;
    wraps = hasLines;
    depth++;
    alternatives(alternatives);
    depth--;
    wraps = wrapped;
  }

  private void alternatives(Promql all) {
    if (all instanceof Promql.Binary union && union.precedence() == Precedence.OR) {
      alternatives(union.left());
      append(hasLines ? newLine() : " ");
      append(union.operator() + " ");
      nested(union.right(), union.right().precedence() == Precedence.OR);
    } else {
      breakLine();
      nested(all, all.precedence() == Precedence.OR);
    }
  }

  /** Starts a new line, unless the text is to be on one. */
  void breakLine() {
    append(hasLines ? newLine() : "");
  }

  private String newLine() {
    return "\n" + " ".repeat(Math.max(0, depth - 1));
  }

  /** Returns whether an operator has only queries on both sides, which are read as one. */
  private static boolean joinsQueries(Promql.Binary binary) {
    return binary.left() instanceof Promql.Leaf && binary.right() instanceof Promql.Leaf;
  }

  /** Returns whether the right operand is short, and so is the line so far. */
  private boolean isShortEnd(Promql.Binary binary) {
    int line = text.length() - text.lastIndexOf("\n");
    int operand = new PromqlPrinter(false, WIDTH).print(binary.right()).length();
    return operand <= SHORT && line + operand <= WIDTH;
  }

  /** Appends the space or line break before an operator. */
  void separate(Promql.Binary binary) {
    boolean breaks =
        wraps
            && ((binary.precedence().isSetOperator()
                    && !joinsQueries(binary)
                    && !isShortEnd(binary))
                || (!fits(binary.left()) && !fits(binary.right())));
    append(breaks ? newLine() : " ");
  }
}
