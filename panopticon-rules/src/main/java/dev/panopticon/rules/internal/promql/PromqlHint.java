package dev.panopticon.rules.internal.promql;

import static dev.panopticon.rules.internal.promql.PromqlMistake.atToken;
import static dev.panopticon.rules.internal.promql.PromqlMistake.spanning;

import dev.panopticon.core.internal.promql.PromqlLexer.Kind;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Finds operators, quotes and other characters in a query that PromQL does not have. */
record PromqlHint(String query, List<Token> tokens) {
  /** Operators from other languages and word processors, mapped to their PromQL spelling. */
  private static final Map<String, String> FOREIGN =
      Map.of(
          "&&", "and", "||", "or", "≥", ">=", "≤", "<=", "≠", "!=", "×", "*", "÷", "/", "−", "-",
          "–", "-", "—", "-");

  private static final String SMART_QUOTES = "“”„‟‘’‚‛«»";

  /** Returns the mistake in the symbol at this index, if there is one. */
  Optional<PromqlMistake> at(int index) {
    return strange(tokens.get(index)).or(() -> surplus(index));
  }

  private Optional<PromqlMistake> strange(Token token) {
    if (Character.isSpaceChar(token.text().charAt(0))) {
      return Optional.of(
          atToken(
              "U+%04X looks like a space but is another character; write a space"
                  .formatted((int) token.text().charAt(0)),
              token,
              " "));
    }
    if (SMART_QUOTES.contains(token.text())) {
      return Optional.of(smartQuote(token));
    }
    String meant = FOREIGN.getOrDefault(token.text(), "");
    return meant.isEmpty()
        ? Optional.empty()
        : Optional.of(
            atToken("PromQL has no '%s'; write '%s'".formatted(token.text(), meant), token, meant));
  }

  /** Returns the mistake of a character that can just be removed. */
  private Optional<PromqlMistake> surplus(int index) {
    Token token = tokens.get(index);
    boolean isUnseen = Character.getType(token.text().codePointAt(0)) == Character.FORMAT;
    if (!isUnseen && !token.is(";")) {
      return Optional.empty();
    }
    String message =
        isUnseen
            ? "invisible character U+%04X; remove it".formatted(token.text().codePointAt(0))
            : "PromQL has no ';'; remove it";
    boolean isBehind = index > 0 && tokens.get(index - 1).end() == token.start();
    return Optional.of(
        isBehind
            ? spanning(tokens.get(index - 1), token, message, tokens.get(index - 1).text())
            : atToken(message, token, ""));
  }

  /** Returns the mistake of a query that is in quotes as a whole. */
  Optional<PromqlMistake> text() {
    boolean isText = tokens.size() == 1 && tokens.get(0).kind() == Kind.STRING;
    if (!isText) {
      return Optional.empty();
    }
    String text = tokens.get(0).text();
    String inner = text.substring(1, text.length() - 1);
    return Optional.of(
        atToken(
            "the whole query is in quotes; remove them",
            tokens.get(0),
            inner.indexOf('\\') < 0 ? inner : ""));
  }

  /** Suggests straight quotes for the whole string, if a matching typographic quote follows. */
  private PromqlMistake smartQuote(Token quote) {
    int end = quote.end();
    while (end < query.length() && "\n\"\\".indexOf(query.charAt(end)) < 0) {
      if (SMART_QUOTES.indexOf(query.charAt(end++)) >= 0) {
        String text = query.substring(quote.end(), end - 1);
        return new PromqlMistake(
            notAQuote(quote), quote.start(), end - quote.start(), '"' + text + '"');
      }
    }
    return atToken(notAQuote(quote), quote, "");
  }

  private static String notAQuote(Token quote) {
    return "'%s' is not a quote in PromQL; write \"".formatted(quote.text());
  }

  /** Finds words of a query that cannot follow each other. */
  record QueryForms(List<Token> tokens) {
    /** Words that are not metric names when they appear between two operands. */
    private static final Set<String> KEYWORDS =
        Set.of(
            "and",
            "or",
            "unless",
            "atan2",
            "bool",
            "on",
            "ignoring",
            "group_left",
            "group_right",
            "by",
            "without",
            "offset",
            "fill",
            "fill_left",
            "fill_right",
            "smoothed",
            "anchored",
            // extensions of other servers, such as VictoriaMetrics
            "default",
            "if",
            "ifnot",
            "limit",
            "keep_metric_names",
            "prefix",
            "xor");

    private static final Set<String> BEFORE_LABELS = Set.of("by", "without", "on", "ignoring");
    private static final Set<String> OVER_RANGES =
        Set.of(
            "rate",
            "irate",
            "increase",
            "delta",
            "idelta",
            "deriv",
            "resets",
            "changes",
            "predict_linear",
            "double_exponential_smoothing",
            "holt_winters");
    private static final String OVER_TIME = "_over_time";

    private Token token(int index) {
      return index >= 0 && index < tokens.size()
          ? tokens.get(index)
          : new Token(Kind.SYMBOL, "", 0);
    }

    /** Returns the mistake of a token outside of braces and brackets. */
    Optional<PromqlMistake> at(int index) {
      Token token = tokens.get(index);
      if (isWord(token)) {
        return word(index);
      }
      boolean isNumber = token.kind() == Kind.NUMBER || token.kind() == Kind.STRING;
      if (isNumber && isOperand(token(index - 1))) {
        return besideEachOther(token(index - 1), token);
      }
      boolean isEmpty = token.is("{") && token(index + 1).is("}");
      return isEmpty && token(index - 1).kind() == Kind.SYMBOL
          ? Optional.of(
              spanning(
                  token,
                  token(index + 1),
                  "'{}' selects every series, which servers reject: name a metric or a label",
                  ""))
          : Optional.empty();
    }

    private Optional<PromqlMistake> word(int index) {
      Token token = tokens.get(index);
      Token next = token(index + 1);
      String word = token.text().toLowerCase(Locale.ROOT);
      boolean isBehind = isOperand(token(index - 1)) || token(index - 1).is(")");
      if (BEFORE_LABELS.contains(word) && isWord(next) && !isKeyword(next)) {
        return labels(token, next, index);
      }
      if (word.equals("offset") && isBehind && (next.text().isEmpty() || next.is(")"))) {
        return Optional.of(
            atToken("missing duration after 'offset': write how long ago, like 5m", token, ""));
      }
      if (!isKeyword(token) && isOperand(token(index - 1))) {
        return besideEachOther(token(index - 1), token);
      }
      boolean isCall = next.is("(") && (OVER_RANGES.contains(word) || word.endsWith(OVER_TIME));
      return isCall && !mayBeOfRange(index + 1)
          ? Optional.of(
              atToken(
                  "'%s' needs a range of time: write how long, like m[5m]".formatted(token.text()),
                  token,
                  ""))
          : Optional.empty();
    }

    /** Suggests parentheses only for a single label, because the end of a list is not certain. */
    private Optional<PromqlMistake> labels(Token word, Token label, int index) {
      boolean isWhole = token(index + 2).is("(") || token(index + 2).text().isEmpty();
      boolean isBehindOne = isOperand(token(index - 1)) || token(index - 1).kind() == Kind.SYMBOL;
      return isBehindOne && !token(index - 1).text().isEmpty()
          ? Optional.of(
              atToken(
                  "put the labels of '%s' in parentheses".formatted(word.text()),
                  label,
                  isWhole ? "(" + label.text() + ")" : ""))
          : Optional.empty();
    }

    private static Optional<PromqlMistake> besideEachOther(Token before, Token token) {
      return Optional.of(
          atToken(
              "missing operator between '%s' and '%s'; add it, or remove one of them"
                  .formatted(before.text(), token.text()),
              token,
              ""));
    }

    /** Returns whether the arguments contain a range, or a parameter that may expand to one. */
    private boolean mayBeOfRange(int parenthesis) {
      int depth = 0;
      for (int i = parenthesis; i < tokens.size(); i++) {
        Token token = tokens.get(i);
        depth += token.is("(") ? 1 : token.is(")") ? -1 : 0;
        if (token.is("[") || token.kind() == Kind.PARAMETER) {
          return true;
        }
        if (depth == 0) {
          return false;
        }
      }
      return true;
    }

    private static boolean isWord(Token token) {
      return token.kind() == Kind.WORD;
    }

    static boolean isKeyword(Token token) {
      return isWord(token) && KEYWORDS.contains(token.text().toLowerCase(Locale.ROOT));
    }

    /** Returns whether this token is certainly the end of an operand. */
    private static boolean isOperand(Token token) {
      return (isWord(token) && !isKeyword(token))
          || token.kind() == Kind.NUMBER
          || token.kind() == Kind.STRING
          || token.is("]")
          || token.is("}");
    }
  }
}
