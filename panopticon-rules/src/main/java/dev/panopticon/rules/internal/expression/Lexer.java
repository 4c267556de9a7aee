package dev.panopticon.rules.internal.expression;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.internal.expression.Token.Kind;
import dev.panopticon.rules.problem.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits an expression into tokens and rejects what the language does not have, before JEXL parses
 * it. JEXL accepts far more, and reads some of it differently than the author meant.
 */
final class Lexer {
  private static final int MAX_LENGTH = 4_000;
  private static final int MAX_TOKENS = 500;
  private static final int MAX_DEPTH = 50;

  /** The characters that JEXL skips. It throws an exception for other Unicode spaces. */
  private static final String WHITESPACE = " \t\n\r\f";

  /** Matches a number, a word or punctuation, with one group for each kind of token. */
  private static final Pattern TOKEN =
      Pattern.compile(
          "((?:[0-9]+(?:\\.[0-9]+)?|\\.[0-9]+)(?:[eE][+-]?[0-9]+)?)"
              + "|([A-Za-z_][A-Za-z0-9_]*)"
              + "|(&&|\\|\\||[=!<>]=|[-+*/%<>!().,\\[\\]])");

  private static final Pattern DURATION = Pattern.compile("[0-9][0-9a-z]*+(?<=[a-z])(?![\\w.])");

  /** Before another operand, the sign computes a remainder. A plus or a minus begins none. */
  private static final Pattern PERCENTAGE =
      Pattern.compile("(0|[1-9][0-9]{0,8})(\\.[0-9]{1,9})?%(?=\\s*($|[-+)&|<>=*/,]|!=))");

  /** The rest of {@code 100 % - loss}, which may be meant as a percentage or as a remainder. */
  private static final Pattern DETACHED_PERCENT = Pattern.compile("\\s+%(?=\\s*[-+]\\s)");

  private static final Kind[] KINDS = {Kind.NUMBER, Kind.WORD, Kind.SIGN};

  /** Pairs that JEXL reads as one token: shifts, comments, increments and arrows. */
  private static final Set<String> UNSUPPORTED_PAIRS =
      Set.of("<<", ">>", "//", "/*", "--", "++", "->", "<>");

  /** Typographic characters, as word processors insert them, and the operators they mean. */
  private static final Map<Character, String> TYPOGRAPHIC =
      Map.of('≥', ">=", '≤', "<=", '≠', "!=", '×', "*", '÷', "/", '−', "-", '–', "-");

  private static final Pattern TYPOGRAPHIC_TEXT = Pattern.compile("[“”„‟]([^“”„‟\"\\\\]*)[“”„‟]");

  /** JEXL's reserved words. */
  private static final Set<String> RESERVED =
      Set.of(
          ("size empty eq ne lt le gt ge mod div and or not new let var const if else for foreach"
                  + " while do break continue return function null NaN switch case default try catch"
                  + " finally throw instanceof in import")
              .split(" "));

  private final String text;
  private final ErrorListener errors;
  private final List<Token> tokens = new ArrayList<>();
  private final Matcher matcher;
  private int at;

  Lexer(String text, ErrorListener errors) {
    this.text = text;
    this.errors = errors;
    this.matcher = TOKEN.matcher(text);
  }

  /** Returns the tokens, or an empty list after reporting an error. */
  List<Token> read() {
    if (text.isBlank()) {
      return refuse(Code.EXPRESSION_SYNTAX, 1, "the expression is empty");
    }
    if (text.length() > MAX_LENGTH) {
      return refuse(
          Code.LIMIT,
          1,
          "an expression has at most %d characters, this one has %d"
              .formatted(MAX_LENGTH, text.length()));
    }
    while (at < text.length()) {
      if (WHITESPACE.indexOf(text.charAt(at)) >= 0) {
        at++;
      } else if (!readString() && !readQuantity() && !readToken()) {
        return refuseCharacter();
      }
    }
    return hasNoDottedLabel() && hasKnownSyntax() && areWellFormed() ? tokens : List.of();
  }

  private boolean readQuantity() {
    if (at > 0 && (Character.isDigit(text.charAt(at - 1)) || text.charAt(at - 1) == '.')) {
      return false;
    }
    Matcher found = PERCENTAGE.matcher(text).region(at, text.length());
    if (!found.lookingAt()
        && !(found.usePattern(DURATION).lookingAt()
            && Durations.parse(found.group()).isPresent())) {
      return false;
    }
    tokens.add(new Token(Kind.QUANTITY, found.group(), at));
    at = found.end();
    return true;
  }

  private boolean readToken() {
    if (!matcher.region(at, text.length()).lookingAt()) {
      return false;
    }
    int group = 1;
    while (matcher.start(group) < 0) {
      group++;
    }
    tokens.add(new Token(KINDS[group - 1], matcher.group(), at));
    at = matcher.end();
    return true;
  }

  /** Reads a quoted string. A regular expression would overflow the stack on many escapes. */
  private boolean readString() {
    char quote = text.charAt(at);
    if (quote != '"' && quote != '\'') {
      return false;
    }
    int end = at + 1;
    while (end < text.length() && text.charAt(end) != quote && text.charAt(end) != '\n') {
      boolean isEscape = text.charAt(end) == '\\';
      if (isEscape && !text.startsWith("\\", end + 1) && text.indexOf(quote, end) != end + 1) {
        return false;
      }
      end += isEscape ? 2 : 1;
    }
    if (end >= text.length() || text.charAt(end) != quote) {
      return false;
    }
    tokens.add(new Token(Kind.TEXT, text.substring(at, end + 1), at));
    at = end + 1;
    return true;
  }

  private List<Token> refuseCharacter() {
    char c = text.charAt(at);
    if (c == '=') {
      return refuseEquals(text.substring(at));
    }
    Optional<SyntaxHint> number =
        tokens.isEmpty()
            ? Optional.empty()
            : ForeignSyntaxHint.groupedNumber(text, tokens.get(tokens.size() - 1));
    if (number.isPresent()) {
      number.ifPresent(this::report);
      return List.of();
    }
    if (c == '"' || c == '\'') {
      boolean isOpen = text.indexOf(c, at + 1) < 0 && text.indexOf('\\', at) < 0;
      String rest = text.substring(at).stripTrailing();
      return refuse(
          Code.EXPRESSION_SYNTAX,
          isOpen ? rest.length() : 1,
          "missing closing quote, or an escape other than \\\\ and \\" + c,
          isOpen ? rest + c : "");
    }
    return ForeignSyntaxHint.templateParameter(text, at)
        .map(hint -> refuse(Code.EXPRESSION_FEATURE, hint.length(), hint.message(), hint.instead()))
        .orElseGet(() -> refuseUnknown(c));
  }

  private List<Token> refuseUnknown(char c) {
    Matcher quoted = TYPOGRAPHIC_TEXT.matcher(text).region(at, text.length());
    if (quoted.lookingAt()) {
      return refuse(
          Code.EXPRESSION_SYNTAX,
          quoted.group().length(),
          "'%s' is not a valid quote; write text in \"\"".formatted(c),
          '"' + quoted.group(1) + '"');
    }
    if (Character.isSpaceChar(c)) {
      return refuse(
          Code.EXPRESSION_SYNTAX,
          1,
          "U+%04X looks like a space but is another character; write a space".formatted((int) c),
          " ");
    }
    String meant =
        switch (c) {
          case '&' -> "&&";
          case '|' -> "||";
          default -> TYPOGRAPHIC.getOrDefault(c, "");
        };
    return refuse(
        Code.EXPRESSION_FEATURE,
        1,
        "'%s' is not part of the language%s"
            .formatted(
                Character.toString(text.codePointAt(at)),
                switch (c) {
                  case '?', ':' -> "; write the condition of each rating in its own key";
                  case ';' -> "; remove it";
                  case '#' -> "; put a space before a comment";
                  default -> didYouMean(meant);
                }),
        meant);
  }

  private List<Token> refuseEquals(String rest) {
    Token before = tokens.isEmpty() ? null : tokens.get(tokens.size() - 1);
    if (before != null && before.is("==") && before.offset() + 2 == at) {
      errors.report(
          Code.EXPRESSION_SYNTAX,
          before.offset(),
          3,
          "'===' is not an operator" + didYouMean("=="),
          /* instead= */ "==");
      return List.of();
    }
    if (rest.startsWith("=<") || rest.startsWith("=>")) {
      String meant = rest.charAt(1) + "=";
      return refuse(
          Code.EXPRESSION_SYNTAX,
          2,
          "'%s' is not an operator%s".formatted(rest.substring(0, 2), didYouMean(meant)),
          meant);
    }
    return rest.startsWith("=~")
        ? refuse(
            Code.EXPRESSION_FEATURE,
            2,
            "'=~' is not part of the language; compare with == or oneOf(x, a, b)")
        : refuse(
            Code.EXPRESSION_SYNTAX,
            1,
            "'=' is not a comparison" + didYouMean("=="),
            /* instead= */ "==");
  }

  private static String didYouMean(String meant) {
    return meant.isEmpty() ? "" : "; did you mean '" + meant + "'?";
  }

  /** Reports {@code labels.k8s.pod.name}, which JEXL would read as properties of properties. */
  private boolean hasNoDottedLabel() {
    for (Token token : tokens) {
      int start = token.end();
      int end =
          token.text().equals(ExpressionNode.LABELS) ? Names.endOfDottedParts(text, start) : start;
      if (text.lastIndexOf('.', end - 1) > start && !text.startsWith("(", end)) {
        String meant = "labels[\"%s\"]".formatted(text.substring(start + 1, end));
        errors.report(
            Code.EXPRESSION_FEATURE,
            token.offset(),
            end - token.offset(),
            "a label with dots in its name is written " + meant,
            meant);
        return false;
      }
    }
    return true;
  }

  private boolean hasKnownSyntax() {
    Optional<SyntaxHint> hint =
        ForeignSyntaxHint.wordOperator(tokens)
            .or(() -> SyntaxHint.decimalComma(tokens))
            .or(() -> ForeignSyntaxHint.functionWithoutParentheses(tokens))
            .or(this::groupedNumber);
    hint.ifPresent(this::report);
    return hint.isEmpty();
  }

  private Optional<SyntaxHint> groupedNumber() {
    return tokens.stream()
        .filter(token -> token.kind() == Kind.NUMBER)
        .flatMap(token -> ForeignSyntaxHint.groupedNumber(text, token).stream())
        .findFirst();
  }

  private void report(SyntaxHint hint) {
    errors.report(
        Code.EXPRESSION_SYNTAX, hint.offset(), hint.length(), hint.message(), hint.instead());
  }

  private boolean areWellFormed() {
    if (tokens.size() > MAX_TOKENS) {
      errors.report(
          Code.LIMIT,
          tokens.get(MAX_TOKENS).offset(),
          1,
          "an expression has at most " + MAX_TOKENS + " words and signs");
      return false;
    }
    int depth = 0;
    int brackets = 0;
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      depth += token.is("(") ? 1 : 0;
      depth -= token.is(")") ? 1 : 0;
      brackets += token.is("[") ? 1 : 0;
      brackets -= token.is("]") ? 1 : 0;
      if (brackets > 1) { // for which JEXL takes exponential time
        errors.report(
            Code.EXPRESSION_FEATURE,
            token.offset(),
            1,
            "nested brackets are not supported; a label is labels[\"NAME\"]");
        return false;
      }
      if (depth > MAX_DEPTH) {
        errors.report(
            Code.LIMIT,
            token.offset(),
            1,
            "parentheses are nested more than " + MAX_DEPTH + " deep");
        return false;
      }
      boolean isLabel = i > 0 && tokens.get(i - 1).is(".");
      if (!isWellFormed(token, i + 1 < tokens.size() ? tokens.get(i + 1) : token, isLabel)) {
        return false;
      }
    }
    return true;
  }

  private boolean isWellFormed(Token token, Token next, boolean isLabel) {
    boolean touches = token.end() == next.offset();
    if (token.kind() == Kind.NUMBER) {
      return isNumber(token, next, touches);
    }
    if (token.kind() == Kind.WORD && RESERVED.contains(token.text())) {
      boolean isPart = isLabel || (token.text().equals("null") && tokens.size() > 1);
      String sign = isPart ? "" : sign(token.text());
      errors.report(
          Code.RESERVED_WORD,
          token.offset(),
          token.text().length(),
          isLabel
              ? "'%1$s' is a reserved word in expressions; write labels[\"%1$s\"]"
                  .formatted(token.text())
              : "'%s' is a reserved word in expressions; %s"
                  .formatted(
                      token.text(),
                      sign.isEmpty() ? "rename the parameter or query" : "write " + sign),
          sign);
      return false;
    }
    if (touches && UNSUPPORTED_PAIRS.contains(token.text() + next.text())) {
      errors.report(
          Code.EXPRESSION_FEATURE,
          token.offset(),
          2,
          "'%s%s' is not part of the language%s"
              .formatted(token.text(), next.text(), insteadOf(token.text() + next.text())),
          token.is("<") && next.is(">") ? "!=" : "");
      return false;
    }
    return true;
  }

  private static String insteadOf(String pair) {
    return switch (pair) {
      case "<>" -> "; did you mean '!='?";
      case "//", "/*" -> "; a comment starts with # after the expression";
      default -> "";
    };
  }

  private boolean isNumber(Token token, Token next, boolean touches) {
    Matcher percent = DETACHED_PERCENT.matcher(text).region(token.end(), text.length());
    if (token.text().equals("100") && percent.lookingAt()) {
      errors.report(
          Code.EXPRESSION_SYNTAX,
          token.offset(),
          percent.end() - token.offset(),
          "write %s%% for a percentage, or put the divisor of a remainder in parentheses"
              .formatted(token.text()),
          token.text() + "%");
      return false;
    }
    boolean suffixed =
        touches && (next.kind() == Kind.WORD || next.kind() == Kind.NUMBER || next.is("."));
    boolean octal =
        token.text().length() > 1
            && token.text().charAt(0) == '0'
            && Character.isDigit(token.text().charAt(1));
    if (suffixed || octal || Double.isInfinite(Double.parseDouble(token.text()))) {
      String whole = token.text() + (suffixed ? next.text() : "");
      Optional<String> duration =
          whole.matches(".*[a-z]") ? DurationHint.nearest(whole) : Optional.empty();
      if (duration.isPresent()) {
        errors.report(
            Code.EXPRESSION_SYNTAX,
            token.offset(),
            whole.length(),
            "invalid duration '%s'; write %s".formatted(whole, duration.get()),
            duration.get());
        return false;
      }
      errors.report(
          Code.EXPRESSION_SYNTAX,
          token.offset(),
          whole.length(),
          "invalid number '%s'; write a decimal number like 15, 0.15 or 1e6".formatted(whole),
          suffixed ? ForeignSyntaxHint.withoutUnit(token.text(), next.text()) : "");
      return false;
    }
    return true;
  }

  /**
   * Returns the symbol to write instead of a reserved word, or an empty string if there is none.
   */
  private static String sign(String word) {
    return switch (word) {
      case "null" -> "~";
      case "and" -> "&&";
      case "or" -> "||";
      case "not" -> "!";
      case "eq" -> "==";
      case "ne" -> "!=";
      case "lt" -> "<";
      case "le" -> "<=";
      case "gt" -> ">";
      case "ge" -> ">=";
      case "mod" -> "%";
      case "div" -> "/";
      default -> "";
    };
  }

  private List<Token> refuse(Code code, int length, String message) {
    return refuse(code, length, message, "");
  }

  private List<Token> refuse(Code code, int length, String message, String instead) {
    errors.report(code, at, length, message, instead);
    return List.of();
  }

  /** Returns the words that may not name a parameter or query. */
  static Set<String> reserved() {
    Set<String> words = new TreeSet<>(RESERVED);
    words.addAll(List.of("true", "false"));
    return words;
  }
}
