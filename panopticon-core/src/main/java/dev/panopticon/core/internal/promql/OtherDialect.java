package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlLexer.Kind;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import dev.panopticon.core.internal.text.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the {@linkplain QueryFacts facts} of a query that is not PromQL, from its tokens. */
record OtherDialect(String text, List<Token> tokens) {

  OtherDialect(String text) {
    this(text, PromqlLexer.lenientTokens(text));
  }

  Optional<Selector> leadingSelector() {
    return PromqlParser.leadingSelector(text);
  }

  /** VictoriaMetrics also allows {@code or} between the matchers of a selector. */
  String selectedMetric() {
    List<Token> visible = tokens.stream().filter(token -> !token.text().isBlank()).toList();
    int last = visible.size() - 1;
    if (last < 2
        || visible.stream().filter(token -> token.is("}")).count() > 1
        || !visible.get(last).is("}")) {
      return last == 0 && visible.get(0).kind() == Kind.WORD ? visible.get(0).text() : "";
    }
    Token first = visible.get(0);
    Token second = visible.get(1);
    if (first.is("{")) {
      return second.kind() == Kind.STRING && !visible.get(2).isMatchOperator()
          ? second.value()
          : "";
    }
    return first.kind() == Kind.WORD && second.is("{") ? first.text() : "";
  }

  List<String> words() {
    return tokens.stream().filter(one -> one.kind() == Kind.WORD).map(Token::text).toList();
  }

  boolean hasAny(String... names) {
    return tokens.stream()
        .anyMatch(token -> Stream.of(names).anyMatch(token.text()::equalsIgnoreCase));
  }

  List<Matcher> matchers() {
    List<Matcher> matchers = new ArrayList<>();
    for (int i = 2; i < tokens.size(); i++) {
      if (tokens.get(i).kind() == Kind.STRING && tokens.get(i - 1).isMatchOperator()) {
        matchers.add(Matcher.of(tokens.get(i - 2), tokens.get(i - 1), tokens.get(i)));
      }
    }
    return matchers;
  }

  List<Duration> ranges() {
    List<Duration> ranges = new ArrayList<>();
    int start = -1;
    for (Token token : tokens) {
      if (token.is("[")) {
        start = token.end();
      } else if (start >= 0 && (token.is("]") || token.text().startsWith(":"))) {
        ParsedQuery.tryParse(text.substring(start, token.start()))
            .flatMap(length -> PromqlParser.length(length.root()).value())
            .filter(QueryFacts::isPositive)
            .ifPresent(ranges::add);
        start = -1;
      }
    }
    return List.copyOf(ranges);
  }

  List<Duration> offsets() {
    List<Duration> offsets = new ArrayList<>();
    for (int i = 1; i < tokens.size(); i++) {
      if (tokens.get(i - 1).isWord("offset")) {
        Durations.parse(tokens.get(i).text()).ifPresent(offsets::add);
      }
    }
    return offsets;
  }

  Optional<Excuse> excuse() {
    OtherDialect rest = afterUp();
    List<Token> next = rest.tokens;
    if (next.size() < 3 || !next.get(0).isWord("unless") || !rest.isEnclosedAfterFirst()) {
      return Optional.empty();
    }
    List<Token> down = new OtherDialect(rest.text.substring(next.get(1).end())).afterUp().tokens;
    return Optional.of(
        new Excuse(
            QueryFacts.of(text.substring(0, text.length() - rest.text.length())),
            down.size() > 2
                && down.get(0).is("==")
                && down.get(1).text().equals("0")
                && Precedence.of(down.get(2).text()) == Precedence.AND));
  }

  /** Returns the rest of the query after a leading selector of {@code up}, or an empty query. */
  private OtherDialect afterUp() {
    return new OtherDialect(
        leadingSelector()
            .filter(up -> up.isOf("up"))
            .map(up -> text.substring(up.end()))
            .orElse(""));
  }

  private boolean isEnclosedAfterFirst() {
    int depth = 0;
    for (int i = 1; i < tokens.size(); i++) {
      if (tokens.get(i).is("(")) {
        depth++;
      } else if (tokens.get(i).is(")")) {
        depth--;
      }
      if (depth == 0) {
        return i == tokens.size() - 1;
      }
    }
    return false;
  }
}
