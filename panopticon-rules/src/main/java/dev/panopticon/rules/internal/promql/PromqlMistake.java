package dev.panopticon.rules.internal.promql;

import dev.panopticon.core.internal.promql.Precedence;
import dev.panopticon.core.internal.promql.PromqlLexer;
import dev.panopticon.core.internal.promql.PromqlLexer.Kind;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.promql.PromqlHint.QueryForms;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A mistake in a query that every server would reject. Only definite mistakes are found here. The
 * server reports the others when the rules are checked against it.
 *
 * @param message what is wrong
 * @param offset the index of the first wrong character
 * @param length the number of wrong characters
 * @param instead their replacement, or the empty string if the fix is not certain
 */
public record PromqlMistake(String message, int offset, int length, String instead) {
  private static final Map<String, String> PAIRS = Map.of("(", ")", "[", "]", "{", "}");

  private static final Set<String> KEYWORDS =
      Set.of("and", "or", "unless", "bool", "on", "ignoring", "by", "without", "offset");

  /** A query of a pack is read once for each component that uses the pack. */
  private record Found(Optional<PromqlMistake> mistake) {}

  /** Returns the first mistake in a query as it is written in a rule file, with its parameters. */
  public static Optional<PromqlMistake> in(String query) {
    QueryFacts facts = QueryFacts.of(query);
    String text = facts.text();
    return facts
        .derived(
            Found.class,
            () -> new Found(new Search(text).first().map(mistake -> mistake.withRepairOf(text))))
        .mistake();
  }

  static PromqlMistake spanning(Token first, Token last, String message, String instead) {
    return new PromqlMistake(message, first.start(), last.end() - first.start(), instead);
  }

  static PromqlMistake atToken(String message, Token token, String instead) {
    return spanning(token, token, message, instead);
  }

  /** Drops the suggested replacement if it would lead to another mistake in the same place. */
  private PromqlMistake withRepairOf(String query) {
    int end = offset + instead.length();
    boolean isRepair =
        instead.isEmpty()
            || new Search(query.substring(0, offset) + instead + query.substring(offset + length))
                .first()
                .filter(next -> next.offset() < end)
                .isEmpty();
    return isRepair ? this : new PromqlMistake(message, offset, length, "");
  }

  private static final class Search {
    private final String query;
    private final List<Token> tokens;
    private final Deque<Token> open = new ArrayDeque<>();

    private Search(String query) {
      this.query = query;
      this.tokens = new ArrayList<>(PromqlLexer.lenientTokens(query));
      if (!tokens.isEmpty() && tokens.get(tokens.size() - 1).kind() == Kind.UNCLOSED) {
        tokens.remove(tokens.size() - 1); // the loader reports this when it inserts parameters
      }
    }

    private Optional<PromqlMistake> first() {
      for (int i = 0; i < tokens.size(); i++) {
        Optional<PromqlMistake> found = at(i);
        if (found.isPresent()) {
          return found;
        }
      }
      return open.isEmpty()
          ? new PromqlHint(query, tokens).text().or(this::range)
          : Optional.of(unclosed(open.element(), tokens.get(tokens.size() - 1)));
    }

    private Optional<PromqlMistake> at(int index) {
      Token token = tokens.get(index);
      if (token.kind() == Kind.SYMBOL) {
        Optional<PromqlMistake> strange =
            new PromqlHint(query, tokens).at(index).or(() -> bracket(token));
        if (strange.isPresent()) {
          return strange;
        }
      }
      if (isIn("[")) {
        return DurationHint.at(tokens, index);
      }
      boolean isInBraces = isIn("{") && !token.is("{");
      return isInBraces
          ? matcher(index).or(() -> DottedNameHint.inBraces(query, tokens, index))
          : DottedNameHint.at(query, tokens, index)
              .or(() -> operator(index))
              .or(() -> new QueryForms(tokens).at(index));
    }

    private boolean isIn(String bracket) {
      Token innermost = open.peek();
      return innermost != null && innermost.is(bracket);
    }

    /** Returns an empty symbol before the first token and after the last. */
    private Token token(int index) {
      return index >= 0 && index < tokens.size()
          ? tokens.get(index)
          : new Token(Kind.SYMBOL, "", 0);
    }

    private Optional<PromqlMistake> bracket(Token token) {
      if (token.is("[") && isIn("{")) {
        return Optional.of(rangeInBraces(tokens.indexOf(token)));
      }
      if (PAIRS.containsKey(token.text())) {
        open.push(token);
        return Optional.empty();
      }
      if (!PAIRS.containsValue(token.text())) {
        return Optional.empty();
      }
      Token opened = open.poll();
      if (opened == null) {
        return Optional.of(
            atToken("'%s' closes nothing; remove it".formatted(token.text()), token, ""));
      }
      return token.is(PAIRS.getOrDefault(opened.text(), ""))
          ? Optional.empty()
          : Optional.of(unclosed(opened, tokens.get(tokens.indexOf(token) - 1)));
    }

    private PromqlMistake rangeInBraces(int index) {
      String message = "write the range after the braces, not inside them";
      boolean isAlone =
          tokens.get(index - 1).is("{") && token(index + 2).is("]") && token(index + 3).is("}");
      return isAlone
          ? spanning(
              tokens.get(index - 1),
              tokens.get(index + 3),
              message,
              "[" + tokens.get(index + 1).text() + "]")
          : atToken(message, tokens.get(index), "");
    }

    /** Reports an open bracket whose content ends at another kind of bracket, or with the query. */
    private PromqlMistake unclosed(Token opened, Token last) {
      String closing = PAIRS.getOrDefault(opened.text(), "");
      String message = "'%s' is not closed: add '%s'".formatted(opened.text(), closing);
      return open.size() > 1 || last.equals(opened)
          ? atToken(message, opened, "")
          : spanning(opened, last, message, query.substring(opened.start(), last.end()) + closing);
    }

    /** Returns the mistake of a token inside braces, where label matchers are expected. */
    private Optional<PromqlMistake> matcher(int index) {
      Token token = tokens.get(index);
      Token before = token(index - 1);
      Token next = token(index + 1);
      if (token.is("==")) {
        return Optional.of(atToken("match a label with a single '='", token, "="));
      }
      if (token.is(",") && before.is(",")) {
        return Optional.of(spanning(before, token, "one ',' too many; remove it", ","));
      }
      if (token.kind() == Kind.WORD && token.text().endsWith(":")) {
        String name = token.text().substring(0, token.text().length() - 1);
        return Optional.of(atToken("match a label with '=', not ':'", token, name + "="));
      }
      boolean isValue = before.isMatchOperator();
      if (isValue && (token.kind() == Kind.WORD || token.kind() == Kind.NUMBER)) {
        boolean isAlone = next.is(",") || next.is("}");
        return Optional.of(
            atToken(
                "put the value of a label in quotes",
                token,
                isAlone ? '"' + token.text() + '"' : ""));
      }
      boolean isBehindText = before.kind() == Kind.STRING;
      return isBehindText && token.kind() == Kind.WORD && !token.text().equals("or")
          ? Optional.of(
              atToken("add a ',' before '%s'".formatted(token.text()), token, ", " + token.text()))
          : Optional.empty();
    }

    private Optional<PromqlMistake> operator(int index) {
      Token token = tokens.get(index);
      Token before = token(index - 1);
      Token next = token(index + 1);
      if (token.is(",") && before.is(",")) {
        return Optional.of(spanning(before, token, "one ',' too many; remove it", ","));
      }
      if (token.is("=") && before.is("!=")) {
        return Optional.of(
            spanning(before, token, "'!==' is not an operator; did you mean '!='?", "!="));
      }
      if (token.is("=")) {
        return Optional.of(atToken("'=' is not a comparison; did you mean '=='?", token, "=="));
      }
      if (token.is(",") && open.isEmpty()) {
        if (isDigits(before, token) && isDigits(token, next)) {
          String number = before.text() + "." + next.text();
          return Optional.of(spanning(before, next, "write a decimal point, not a comma", number));
        }
        String message = "unexpected ',' outside of parentheses";
        boolean isTrailing = index > 0 && next.text().isEmpty();
        return Optional.of(
            isTrailing
                ? spanning(before, token, message, before.text())
                : atToken(message, token, ""));
      }
      boolean isLast = next.text().isEmpty() || next.is(")") || next.is(",");
      Precedence precedence = Precedence.of(token.text());
      boolean isOperator =
          token.kind() == Kind.SYMBOL
              ? precedence != Precedence.ATOM
              : precedence.isSetOperator() && endsOperand(before);
      return isLast && isOperator
          ? Optional.of(atToken("missing operand after '%s'".formatted(token.text()), token, ""))
          : Optional.empty();
    }

    /** Returns whether two tokens touch, one of which is a comma and the other digits alone. */
    private static boolean isDigits(Token first, Token second) {
      String digits = first.is(",") ? second.text() : first.text();
      return first.end() == second.start() && digits.matches("[0-9]+");
    }

    /** After another keyword, such a word is the name of a metric. */
    private static boolean endsOperand(Token token) {
      return token.kind() == Kind.SYMBOL
          ? PAIRS.containsValue(token.text())
          : !KEYWORDS.contains(token.text().toLowerCase(Locale.ROOT));
    }

    /** Returns the mistake of a query that returns a range. */
    private Optional<PromqlMistake> range() {
      int last = tokens.size() - 1;
      boolean isShifted = token(last - 1).text().equals("offset");
      int end = isShifted ? last - 2 : last;
      if (!token(end).is("]")) {
        return Optional.empty();
      }
      int begin = end;
      while (begin > 0 && !tokens.get(begin).is("[")) {
        begin--;
      }
      return Optional.of(
          spanning(
              tokens.get(begin),
              tokens.get(end),
              "the query returns a range, not an instant vector: put a function such as rate(...) or last_over_time(...) around it",
              ""));
    }
  }
}
