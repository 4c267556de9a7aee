package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.Text;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Splits a PromQL query into tokens. Spaces and comments are skipped. */
public final class PromqlLexer {
  /** The kind of a token. */
  public enum Kind {
    /** A name or a keyword. */
    WORD,
    /** A number. Outside of strict mode, also a duration or anything else that starts like one. */
    NUMBER,
    /** A duration such as {@code 1h30m}. Only in strict mode. */
    DURATION,
    /** A string, including its quotes. */
    STRING,
    /** An operator or a bracket. Outside of strict mode, also any unknown character. */
    SYMBOL,
    /** A rule-file parameter such as {@code ${NAME}}. Only in lenient mode. */
    PARAMETER,
    /** The rest of the query after an unclosed quote or parameter. Only in lenient mode. */
    UNCLOSED,
    /** The end of the query. */
    END
  }

  /** A token as it is written in the query, and the index of its first character. */
  public record Token(Kind kind, String text, int start) implements Span {

    /** Returns a string without its quotes and with its valid escapes decoded, or else the text. */
    public String value() {
      return kind == Kind.STRING ? unquote(text, start, /* isStrict= */ false) : text;
    }

    /** Returns whether this is the given operator or bracket. */
    public boolean is(String symbol) {
      return kind == Kind.SYMBOL && text.equals(symbol);
    }

    /** Returns whether this is the given keyword, ignoring case. */
    public boolean isWord(String word) {
      return kind == Kind.WORD && text.equalsIgnoreCase(word);
    }

    /** Returns whether this is one of the operators of a label matcher: {@code = != =~ !~}. */
    public boolean isMatchOperator() {
      return is("=") || is("!=") || is("=~") || is("!~");
    }

    @Override
    public int end() {
      return start + text.length();
    }

    @Override
    public String toString() {
      return kind == Kind.END ? "the end" : "'" + text + "'";
    }
  }

  enum Mode {
    /** Throws for anything that is not a token of PromQL. */
    STRICT,
    /** Never throws. See {@link PromqlLexer#lenientTokens}. */
    LENIENT,
    /**
     * For plain selectors. Any Unicode whitespace separates tokens. Comments are not recognized,
     * because callers wrap a plain selector in {@code timestamp(...)}.
     */
    SELECTOR
  }

  /** A class of its own, so that the patterns are compiled only when a number is parsed. */
  private static final class Literals {
    private static final String DIGITS = "[0-9]++(?:_[0-9]++)*+";

    static final Pattern NUMBER =
        Pattern.compile(
            "0[xX](?:_?+[0-9a-fA-F]++)++|(?:D(?:\\.(?:D)?+)?+|\\.D)(?:[eE][+-]?+D)?+"
                .replace("D", DIGITS));
    static final Pattern DURATION = Pattern.compile("(?:[0-9]++(?:ms|[smhdwy]))++");

    private Literals() {}
  }

  private static final String SYMBOLS = "+-*/%^<>=(){}[],:@";
  private static final Pattern HIGH_BYTES =
      Pattern.compile("(?:\\\\x[89a-fA-F]\\p{XDigit}|\\\\[23][0-7]{2})++");
  private static final String ESCAPES = "abfnrtv\\\"'";
  private static final String ESCAPED = "\007\b\f\n\r\t\013\\\"'";

  private final String query;

  /** The same text. Without the optimizing compiler, an array is much faster to read. */
  private final char[] chars;

  private final Mode mode;
  private int at;

  /** Whether the lexer is between square brackets, where a colon is not part of a name. */
  private boolean isInRange;

  PromqlLexer(String query, Mode mode) {
    this.query = query;
    this.chars = query.toCharArray();
    this.mode = mode;
  }

  /**
   * Returns the tokens of a query that may contain mistakes and {@code ${NAME}} parameters.
   *
   * <p>The step of a subquery is returned as one word, such as {@code :1m}. As in rule files, only
   * a line feed ends a comment. The list has no {@link Kind#END} token.
   */
  public static List<Token> lenientTokens(String query) {
    PromqlLexer lexer = new PromqlLexer(query, Mode.LENIENT);
    List<Token> tokens = new ArrayList<>();
    for (Token token = lexer.next(); token.kind() != Kind.END; token = lexer.next()) {
      tokens.add(token);
    }
    return tokens;
  }

  Token next() {
    skipSpaces();
    int start = at;
    if (at == chars.length) {
      return token(Kind.END, start);
    }
    char c = chars[at];
    if (isQuote(c)) {
      return string(c, start);
    }
    if (mode == Mode.LENIENT && query.startsWith("${", at)) {
      int close = query.indexOf('}', at);
      at = close < 0 ? chars.length : close + 1;
      return token(close < 0 ? Kind.UNCLOSED : Kind.PARAMETER, start);
    }
    if (isDigit(at) || (c == '.' && (mode == Mode.LENIENT || isDigit(at + 1)))) {
      return number(start);
    }
    at = Names.end(query, at, /* colons= */ !isInRange);
    return at > start ? word(start) : symbol(c, start);
  }

  /** A dot before a digit starts a number, as in {@code a or.5}. */
  private Token word(int start) {
    int end = Names.endOfDottedParts(query, at);
    if (mode != Mode.LENIENT && end > at && !isDigit(at + 1)) {
      throw new PromqlException(
          "a name with dots must be in quotes: write {\"%1$s\"} for a metric, or \"%1$s\" for a label"
              .formatted(query.substring(start, end)),
          start);
    }
    return token(Kind.WORD, start);
  }

  private Token token(Kind kind, int start) {
    return new Token(kind, query.substring(start, at), start);
  }

  private void skipSpaces() {
    boolean isComment = false;
    for (; at < chars.length; at++) {
      char c = chars[at];
      boolean endsLine = c == '\n' || (c == '\r' && mode == Mode.STRICT);
      isComment = (isComment || (c == '#' && mode != Mode.SELECTOR)) && !endsLine;
      boolean isSpace = mode == Mode.SELECTOR ? Character.isWhitespace(c) : isSpace(c);
      if (!isComment && !isSpace) {
        return;
      }
    }
  }

  private Token string(char quote, int start) {
    at++;
    while (at < chars.length && chars[at] != quote) {
      at += chars[at] == '\\' && quote != '`' ? 2 : 1;
    }
    boolean isClosed = at < chars.length;
    if (!isClosed && mode != Mode.LENIENT) {
      throw new PromqlException("a string has no closing quote", start);
    }
    at = isClosed ? at + 1 : chars.length;
    return token(isClosed ? Kind.STRING : Kind.UNCLOSED, start);
  }

  private Token number(int start) {
    boolean isHexadecimal = query.startsWith("0x", at) || query.startsWith("0X", at);
    while (at < chars.length && (Names.isPart(chars[at]) || chars[at] == '.')) {
      boolean isSignedExponent =
          !isHexadecimal
              && isDigit(at + 2)
              && "eE".indexOf(chars[at]) >= 0
              && "+-".indexOf(chars[at + 1]) >= 0;
      at += isSignedExponent ? 2 : 1;
    }
    Token number = token(Kind.NUMBER, start);
    if (mode != Mode.STRICT || Literals.NUMBER.matcher(number.text()).matches()) {
      return number;
    }
    if (Literals.DURATION.matcher(number.text()).matches()) {
      return token(Kind.DURATION, start);
    }
    throw new PromqlException(number + " is neither a number nor a duration such as 1h30m", start);
  }

  private Token symbol(char c, int start) {
    boolean isPair = at + 1 < chars.length && isPair(c, chars[at + 1]);
    at += isPair ? 2 : Character.charCount(query.codePointAt(at));
    Token symbol = token(Kind.SYMBOL, start);
    if (mode == Mode.STRICT) {
      if (!isPair && SYMBOLS.indexOf(c) < 0) {
        throw new PromqlException(meaningless(symbol), start);
      }
      isInRange = c == '[' || (isInRange && c != ']');
    }
    return symbol;
  }

  /** Returns whether two characters form one operator. */
  private boolean isPair(char first, char second) {
    return switch (first) {
      case '=', '!' -> second == '=' || second == '~';
      case '<', '>' -> second == '=' || second == '/';
      case '&', '|' -> second == first && mode == Mode.LENIENT;
      default -> false;
    };
  }

  private static String meaningless(Token symbol) {
    int character = symbol.text().codePointAt(0);
    if (Character.isSpaceChar(character)) {
      return "U+%04X looks like a space but is another character; write a space"
          .formatted(character);
    }
    return Text.isVisible(character)
        ? symbol + " has no meaning in PromQL"
        : "invisible character U+%04X; remove it".formatted(character);
  }

  private boolean isDigit(int index) {
    return index < chars.length && chars[index] >= '0' && chars[index] <= '9';
  }

  private static boolean isSpace(char c) {
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
  }

  private static boolean isQuote(char c) {
    return c == '"' || c == '\'' || c == '`';
  }

  /**
   * Returns the value of a string token. Strings in double or single quotes have Go's escapes, and
   * strings in backquotes have none. A word is returned unchanged.
   *
   * @param start the index of the token in its query, for error messages
   * @param isStrict whether to throw for an invalid escape, instead of keeping it as it is
   */
  static String unquote(String token, int start, boolean isStrict) {
    if (token.isEmpty() || !isQuote(token.charAt(0))) {
      return token;
    }
    if (token.indexOf('\\') < 0) {
      return token.substring(1, token.length() - 1);
    }
    StringBuilder value = new StringBuilder();
    int at = 1;
    while (at < token.length() - 1) {
      char c = token.charAt(at++);
      if (c != '\\' || token.charAt(0) == '`') {
        value.append(c);
        continue;
      }
      try {
        at = appendEscape(token, at, start, value);
      } catch (PromqlException invalid) {
        if (isStrict) {
          throw invalid;
        }
        value.append(c);
      }
    }
    return value.toString();
  }

  /** Decodes escapes of bytes as UTF-8. Invalid ones become the replacement character. */
  private static String decodeBytes(String escapes) {
    byte[] bytes = new byte[escapes.length() / 4];
    for (int i = 0; i < bytes.length; i++) {
      boolean isHex = escapes.charAt(4 * i + 1) == 'x';
      bytes[i] =
          (byte) Integer.parseInt(escapes, 4 * i + (isHex ? 2 : 1), 4 * i + 4, isHex ? 16 : 8);
    }
    return new String(bytes, StandardCharsets.UTF_8);
  }

  /** Decodes the escape that follows a backslash, and returns the index after it. */
  private static int appendEscape(String token, int at, int start, StringBuilder value) {
    char c = token.charAt(at);
    if (ESCAPES.indexOf(c) >= 0) {
      value.append(ESCAPED.charAt(ESCAPES.indexOf(c)));
      return at + 1;
    }
    var bytes = HIGH_BYTES.matcher(token).region(at - 1, token.length());
    if (bytes.lookingAt()) {
      value.append(decodeBytes(bytes.group()));
      return bytes.end();
    }
    int digits =
        switch (c) {
          case 'x' -> 2;
          case 'u' -> 4;
          case 'U' -> 8;
          case '0', '1', '2', '3', '4', '5', '6', '7' -> 3;
          default ->
              throw new PromqlException(
                  "'\\" + c + "' is not an escape in PromQL; a backslash is written '\\\\'",
                  start + at + 1);
        };
    boolean isOctal = digits == 3;
    int first = isOctal ? at : at + 1;
    try {
      // The leading 0 keeps a sign from being read as part of the number.
      value.appendCodePoint(
          Integer.parseInt("0" + token.substring(first, first + digits), isOctal ? 8 : 16));
      return first + digits;
    } catch (IndexOutOfBoundsException | IllegalArgumentException badCode) {
      throw new PromqlException(
          "an escape needs " + digits + " digits of a character code", start + first);
    }
  }
}
