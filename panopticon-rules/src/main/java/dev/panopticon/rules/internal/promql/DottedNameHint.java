package dev.panopticon.rules.internal.promql;

import dev.panopticon.core.internal.promql.PromqlLexer.Kind;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.internal.promql.PromqlHint.QueryForms;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a name with dots that lacks its quotes, such as {@code queue.size}. */
final class DottedNameHint {
  private DottedNameHint() {}

  /** Returns the mistake in the name that starts with the token at this index, if any. */
  static Optional<PromqlMistake> at(String query, List<Token> tokens, int index) {
    Token first = tokens.get(index);
    int end = Names.endOfDottedParts(query, first.end());
    if (first.kind() != Kind.WORD
        || end == first.end()
        || (QueryForms.isKeyword(first) && Character.isDigit(query.charAt(first.end() + 1)))) {
      return Optional.empty();
    }
    String quoted = Names.quoted(query.substring(first.start(), end));
    if (isInLabelList(tokens, index)) {
      return Optional.of(mistake(first, end, quoted, quoted));
    }
    String selector = "{" + quoted + "}";
    if (query.startsWith("{}", end)) {
      return Optional.of(mistake(first, end + 2, selector, selector));
    }
    return Optional.of(
        query.startsWith("{", end)
            ? mistake(first, end + 1, "{" + quoted + ", ...}", "{" + quoted + ", ")
            : mistake(first, end, selector, selector));
  }

  /**
   * Returns the mistake in a metric name in braces, such as <code>{queue.size}</code>. The label of
   * a matcher is left alone, because VictoriaMetrics accepts it without quotes.
   */
  static Optional<PromqlMistake> inBraces(String query, List<Token> tokens, int index) {
    Token first = tokens.get(index);
    Token before = tokens.get(index - 1);
    int end = Names.endOfDottedParts(query, first.end());
    boolean isAlone =
        (before.is("{") || before.is(","))
            && tokens.stream()
                .filter(token -> token.start() >= end)
                .limit(1)
                .anyMatch(next -> next.is("}") || next.is(","));
    if (first.kind() != Kind.WORD || end == first.end() || !isAlone) {
      return Optional.empty();
    }
    String quoted = Names.quoted(query.substring(first.start(), end));
    return Optional.of(mistake(first, end, quoted, quoted));
  }

  private static PromqlMistake mistake(Token first, int end, String shown, String instead) {
    return new PromqlMistake(
        "a name with dots must be in quotes: write " + shown,
        first.start(),
        end - first.start(),
        instead);
  }

  private static boolean isInLabelList(List<Token> tokens, int index) {
    int at = index;
    while (at > 0 && !tokens.get(at).is("(") && !tokens.get(at).is(")")) {
      at--;
    }
    return at > 0
        && tokens.get(at).is("(")
        && Stream.of("by", "without", "on", "ignoring", "group_left", "group_right")
            .anyMatch(tokens.get(at - 1)::isWord);
  }
}
