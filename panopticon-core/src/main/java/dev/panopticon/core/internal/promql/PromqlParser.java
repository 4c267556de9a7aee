package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Braces;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Grouping;
import dev.panopticon.core.internal.promql.PromqlExpression.Length;
import dev.panopticon.core.internal.promql.PromqlExpression.Modifier;
import dev.panopticon.core.internal.promql.PromqlExpression.NumberLiteral;
import dev.panopticon.core.internal.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import dev.panopticon.core.internal.promql.PromqlExpression.Signed;
import dev.panopticon.core.internal.promql.PromqlExpression.Text;
import dev.panopticon.core.internal.promql.PromqlLexer.Kind;
import dev.panopticon.core.internal.promql.PromqlLexer.Mode;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Parses PromQL by recursive descent, in linear time and to a limited depth.
 *
 * <p>It checks only the grammar, not functions or types: {@code rate(up)} parses, although a server
 * rejects it.
 */
public final class PromqlParser {
  static final int MAX_DEPTH = 250;

  /** Prometheus counts durations in nanoseconds, in 64 bits. */
  private static final double MAX_SECONDS = Long.MAX_VALUE / 1e9;

  /** The keywords that cannot be used as a metric name outside of braces. */
  private static final Set<String> RESERVED =
      Set.of("atan2", "bool", "on", "ignoring", "group_left", "group_right");

  private static final Set<String> MODIFIERS = Set.of("offset", "anchored", "smoothed");
  private static final Set<String> FILLS = Set.of("fill", "fill_left", "fill_right");

  /** The functions that may be part of a duration. Early versions of Prometheus 3 omit "_of". */
  private static final Set<String> DURATION_FUNCTIONS =
      Set.of("step", "range", "min_of", "max_of", "min", "max");

  private final PromqlLexer lexer;
  private Token token;

  /** The token after the current one, if it has been read already. */
  private @Nullable Token following;

  /** The end of the previous token. */
  private int end;

  private int depth;

  private PromqlParser(String query, Mode mode) {
    this.lexer = new PromqlLexer(query, mode);
    this.token = lexer.next();
  }

  /**
   * Parses a query.
   *
   * @throws PromqlException if it is not PromQL, or too deep
   */
  static PromqlExpression parse(String query) {
    PromqlParser parser = new PromqlParser(query, Mode.STRICT);
    PromqlExpression whole = parser.expression();
    if (parser.token.kind() != Kind.END) {
      throw parser.unexpected("an operator or the end");
    }
    return whole;
  }

  /** Returns the selector that a query begins with. The rest may be in any dialect. */
  static Optional<Selector> leadingSelector(String query) {
    try {
      PromqlParser parser = new PromqlParser(query, Mode.STRICT);
      Token first = parser.token;
      if (first.kind() != Kind.WORD && !first.is("{")) {
        return Optional.empty();
      }
      Optional<String> metric =
          first.is("{") ? Optional.empty() : Optional.of(parser.take().text());
      return parser.token.is("(")
          ? Optional.empty()
          : Optional.of(parser.selector(first.start(), metric));
    } catch (PromqlException otherDialect) {
      return Optional.empty();
    }
  }

  /**
   * Parses a query that must be a plain selector: a metric name, matchers in braces, or both. Since
   * nothing else can follow, keywords such as {@code on} and {@code inf} are metric names here.
   *
   * @throws PromqlException if the query is anything else
   */
  public static Selector parseSelector(String query) {
    PromqlParser parser = new PromqlParser(query, Mode.SELECTOR);
    Token first = parser.token;
    if (first.kind() != Kind.WORD && !first.is("{")) {
      throw new PromqlException("expected a metric name", first.start());
    }
    Optional<String> metric = first.is("{") ? Optional.empty() : Optional.of(parser.take().text());
    Selector selector = parser.selector(first.start(), metric);
    if (parser.token.kind() != Kind.END) {
      throw new PromqlException(
          "only a name and labels in braces make a plain selector", parser.token.start());
    }
    return selector;
  }

  private PromqlExpression expression() {
    return binary(Precedence.OR, /* isInclusive= */ true);
  }

  /** Reads operands joined by operators that bind more tightly than the limit, or as tightly. */
  private PromqlExpression binary(Precedence limit, boolean isInclusive) {
    descend();
    PromqlExpression left = signed();
    while (true) {
      Precedence next = Precedence.of(token.text());
      if (next == Precedence.ATOM
          || !(next.isTighterThan(limit) || (isInclusive && next == limit))) {
        depth--;
        return left;
      }
      String operator = take().text().toLowerCase(Locale.ROOT);
      boolean isBool = skipWord("bool");
      List<Grouping> matching = matching();
      boolean hasFill = skipFills();
      PromqlExpression right = binary(next, /* isInclusive= */ next == Precedence.POWER);
      left = new Binary(left, operator, isBool, matching, hasFill, right);
    }
  }

  private void descend() {
    if (++depth > MAX_DEPTH) {
      throw new PromqlException(
          "the query is nested more than %d levels deep".formatted(MAX_DEPTH), token.start());
    }
  }

  /** Skips {@code fill (0)} and its variants. Without parentheses, these words are metric names. */
  private boolean skipFills() {
    int before = end;
    while (isOneOf(FILLS) && peek().is("(")) {
      take();
      take();
      skipSign();
      if (!isNumber() && !token.isWord("inf") && !token.isWord("nan")) {
        throw unexpected("a number");
      }
      take();
      expect(")");
    }
    return end > before;
  }

  private List<Grouping> matching() {
    List<Grouping> matching = new ArrayList<>();
    if (token.isWord("on") || token.isWord("ignoring")) {
      matching.add(grouping());
      if (token.isWord("group_left") || token.isWord("group_right")) {
        String keyword = take().text().toLowerCase(Locale.ROOT);
        matching.add(new Grouping(keyword, token.is("(") ? labels() : List.of()));
      }
    }
    return matching;
  }

  private Grouping grouping() {
    return new Grouping(take().text().toLowerCase(Locale.ROOT), labels());
  }

  private List<String> labels() {
    List<String> labels = new ArrayList<>();
    expect("(");
    while (!token.is(")")) {
      if (token.kind() != Kind.WORD && token.kind() != Kind.STRING) {
        throw unexpected("a label");
      }
      Token label = take();
      labels.add(PromqlLexer.unquote(label.text(), label.start(), /* isStrict= */ true));
      separator(")");
    }
    expect(")");
    return labels;
  }

  private PromqlExpression signed() {
    if (!token.is("-") && !token.is("+")) {
      return shifted(primary());
    }
    Token sign = take();
    PromqlExpression operand = binary(Precedence.POWER, /* isInclusive= */ true);
    return new Signed(sign.start(), operand.end(), sign.text(), operand);
  }

  /** Reads what may follow an operand: ranges, and modifiers such as {@code offset}. */
  private PromqlExpression shifted(PromqlExpression operand) {
    PromqlExpression whole = operand;
    int parts = 0;
    while (token.is("[") || token.is("@") || isOneOf(MODIFIERS)) {
      if (++parts > MAX_DEPTH) {
        throw unexpected("an operator or the end");
      }
      if (token.is("[")) {
        whole = range(whole);
      } else {
        Modifier modifier = modifier();
        whole = new Shifted(whole.start(), end, whole, modifier);
      }
    }
    return whole;
  }

  private Modifier modifier() {
    Token keyword = take();
    if (keyword.is("@")) {
      return instant();
    }
    // In "a offset 5m + 1", the sum is not part of the duration.
    return keyword.isWord("offset")
        ? new Modifier.Offset(length(durationOperand()))
        : keyword(keyword);
  }

  private static Modifier keyword(Token word) {
    return Modifier.Keyword.valueOf(word.text().toUpperCase(Locale.ROOT));
  }

  private Range range(PromqlExpression operand) {
    expect("[");
    Length length = length(duration(Precedence.COMPARISON));
    boolean isSubquery = token.is(":");
    Optional<Length> step = Optional.empty();
    if (isSubquery) {
      take();
      if (!token.is("]")) {
        step = Optional.of(length(duration(Precedence.COMPARISON)));
      }
    }
    expect("]");
    return new Range(operand.start(), end, operand, length, isSubquery, step);
  }

  static Length length(PromqlExpression written) {
    OptionalDouble seconds = written.constant();
    return new Length(
        seconds.isPresent() && Math.abs(seconds.getAsDouble()) < MAX_SECONDS
            ? Optional.of(Duration.ofMillis(Math.round(seconds.getAsDouble() * 1000)))
            : Optional.empty(),
        seconds.isPresent());
  }

  /** Reads a duration such as {@code 5m * 2}, up to an operator that is no tighter than a limit. */
  private PromqlExpression duration(Precedence limit) {
    descend();
    PromqlExpression left = token.is("-") || token.is("+") ? signedPower() : unsignedDuration();
    while (token.kind() == Kind.SYMBOL
        && Precedence.of(token.text()) != Precedence.ATOM
        && Precedence.of(token.text()).isTighterThan(limit)) {
      String operator = take().text();
      PromqlExpression right =
          duration(operator.equals("^") ? Precedence.PRODUCT : Precedence.of(operator));
      left = new Binary(left, operator, false, List.of(), false, right);
    }
    depth--;
    return left;
  }

  /** As in a query, {@code -2 ^ 2} is -4. */
  private PromqlExpression signedPower() {
    Token sign = take();
    PromqlExpression operand = duration(Precedence.PRODUCT);
    return new Signed(sign.start(), operand.end(), sign.text(), operand);
  }

  private PromqlExpression durationOperand() {
    int start = token.start();
    boolean isNegative = false;
    while (token.is("-") || token.is("+")) {
      isNegative ^= take().is("-");
    }
    PromqlExpression operand = unsignedDuration();
    return isNegative ? new Signed(start, end, "-", operand) : operand;
  }

  private PromqlExpression unsignedDuration() {
    Token first = token;
    if (isNumber()) {
      return number(take());
    }
    if (first.is("(")) {
      take();
      PromqlExpression inner = duration(Precedence.COMPARISON);
      expect(")");
      return new Parentheses(first.start(), end, inner);
    }
    if (!isOneOf(DURATION_FUNCTIONS)) {
      throw unexpected("a duration such as 5m");
    }
    String name = take().text().toLowerCase(Locale.ROOT);
    List<PromqlExpression> arguments = new ArrayList<>();
    expect("(");
    if (!name.equals("step") && !name.equals("range")) {
      arguments.add(duration(Precedence.COMPARISON));
      expect(",");
      arguments.add(duration(Precedence.COMPARISON));
    }
    expect(")");
    return new Call(first.start(), end, name, Optional.empty(), arguments);
  }

  private Modifier instant() {
    if (token.isWord("start") || token.isWord("end")) {
      Modifier bound = keyword(take());
      expect("(");
      expect(")");
      return bound;
    }
    int sign = token.is("-") ? -1 : 1;
    skipSign();
    if (!isNumber()) {
      throw unexpected("a time in seconds, start() or end()");
    }
    return new Modifier.At(sign * number(take()).value());
  }

  private void skipSign() {
    if (token.is("-") || token.is("+")) {
      take();
    }
  }

  private static NumberLiteral number(Token literal) {
    return new NumberLiteral(literal.start(), literal.end(), Constants.literal(literal.text()));
  }

  private PromqlExpression primary() {
    Token first = token;
    return switch (first.kind()) {
      case NUMBER, DURATION -> number(take());
      case STRING -> new Text(first.start(), first.end(), take().value());
      case WORD -> named();
      case SYMBOL, PARAMETER, UNCLOSED, END -> {
        if (first.is("{")) {
          yield selector(first.start(), Optional.empty());
        }
        if (!first.is("(")) {
          throw unexpected("a metric, a function or a number");
        }
        take();
        PromqlExpression inner = expression();
        expect(")");
        yield new Parentheses(first.start(), end, inner);
      }
    };
  }

  /** Reads {@code Inf}, {@code NaN}, a metric, a function or an aggregation. */
  private PromqlExpression named() {
    if (isOneOf(RESERVED)) {
      throw unexpected("a metric, a function or a number");
    }
    Token name = take();
    if (name.isWord("inf") || name.isWord("nan")) {
      return number(name);
    }
    boolean isGrouped = isGrouping();
    if (!isGrouped && !token.is("(")) {
      return selector(name.start(), Optional.of(name.text()));
    }
    Optional<Grouping> grouping = isGrouped ? Optional.of(grouping()) : Optional.empty();
    List<PromqlExpression> arguments = arguments();
    if (!isGrouped && isGrouping()) {
      grouping = Optional.of(grouping());
    }
    return new Call(name.start(), end, name.text(), grouping, arguments);
  }

  private boolean isGrouping() {
    return token.isWord("by") || token.isWord("without");
  }

  private List<PromqlExpression> arguments() {
    List<PromqlExpression> arguments = new ArrayList<>();
    expect("(");
    while (!token.is(")")) {
      arguments.add(expression());
      separator(")");
    }
    expect(")");
    return arguments;
  }

  private Selector selector(int start, Optional<String> metric) {
    Optional<Braces> braces = token.is("{") ? Optional.of(braces()) : Optional.empty();
    return new Selector(start, end, metric, braces);
  }

  private Braces braces() {
    int start = token.start();
    List<Matcher> matchers = new ArrayList<>();
    expect("{");
    while (!token.is("}")) {
      matchers.add(matcher());
      separator("}");
    }
    expect("}");
    return new Braces(start, matchers);
  }

  private Matcher matcher() {
    if (token.kind() != Kind.WORD && token.kind() != Kind.STRING) {
      throw unexpected("a label");
    }
    Token label = take();
    if (label.kind() == Kind.STRING && (token.is(",") || token.is("}"))) {
      return Matcher.ofQuotedName(label);
    }
    if (!token.isMatchOperator()) {
      throw unexpected("one of = != =~ !~");
    }
    Token operator = take();
    if (token.kind() != Kind.STRING) {
      throw unexpected("a quoted string");
    }
    return Matcher.of(label, operator, take());
  }

  private Token take() {
    Token taken = token;
    end = taken.end();
    token = peek();
    following = null;
    return taken;
  }

  private Token peek() {
    if (following == null) {
      following = lexer.next();
    }
    return following;
  }

  private boolean isOneOf(Set<String> keywords) {
    return token.kind() == Kind.WORD && keywords.contains(token.text().toLowerCase(Locale.ROOT));
  }

  /** A duration and its number of seconds are interchangeable. */
  private boolean isNumber() {
    return token.kind() == Kind.NUMBER || token.kind() == Kind.DURATION;
  }

  private boolean skipWord(String word) {
    boolean isNext = token.isWord(word);
    if (isNext) {
      take();
    }
    return isNext;
  }

  /** Skips a comma, which may also follow the last item. */
  private void separator(String closing) {
    if (token.is(",")) {
      take();
    } else if (!token.is(closing)) {
      throw unexpected("',' or '" + closing + "'");
    }
  }

  private void expect(String symbol) {
    if (!token.is(symbol)) {
      throw unexpected("'" + symbol + "'");
    }
    take();
  }

  private PromqlException unexpected(String expected) {
    return new PromqlException("expected %s, found %s".formatted(expected, token), token.start());
  }
}
