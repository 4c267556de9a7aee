package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import dev.panopticon.core.internal.text.Names;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A matcher in a selector. A quoted metric name, as in <code>{"my.metric"}</code>, is a matcher on
 * {@code __name__}.
 *
 * @param label the label name, without quotes and with escapes decoded
 * @param value the value, without quotes and with escapes decoded
 * @param writtenLabel the label as it is written; empty for a quoted metric name
 * @param writtenValue the value as it is written, with its quotes
 */
public record Matcher(
    int start,
    int end,
    String label,
    Operator operator,
    String value,
    String writtenLabel,
    String writtenValue)
    implements Span {

  static final String NAME = "__name__";
  static final String JOB = "job";

  /** The comparison between the value of a label and that of the matcher. */
  public enum Operator {
    EQUAL("="),
    NOT_EQUAL("!="),
    MATCHES("=~"),
    NOT_MATCHES("!~");

    private final String symbol;

    Operator(String symbol) {
      this.symbol = symbol;
    }

    private static Operator of(Token token) {
      return switch (token.text()) {
        case "=" -> EQUAL;
        case "!=" -> NOT_EQUAL;
        case "=~" -> MATCHES;
        default -> NOT_MATCHES;
      };
    }

    /** Returns it as PromQL. */
    @Override
    public String toString() {
      return symbol;
    }
  }

  static Matcher of(Token label, Token operator, Token value) {
    return new Matcher(
        label.start(),
        value.end(),
        label.value(),
        Operator.of(operator),
        value.value(),
        label.text(),
        value.text());
  }

  static Matcher ofQuotedName(Token name) {
    return new Matcher(
        name.start(), name.end(), NAME, Operator.EQUAL, name.value(), "", name.text());
  }

  /** Returns matchers as PromQL, separated by commas. */
  public static String join(List<Matcher> matchers) {
    return matchers.stream().map(Matcher::text).collect(Collectors.joining(","));
  }

  /** Returns whether this is a quoted metric name, as in <code>{"my.metric"}</code>. */
  public boolean isQuotedName() {
    return writtenLabel.isEmpty();
  }

  /** Returns whether its operator is {@code !=} or {@code !~}. */
  public boolean isNegated() {
    return operator == Operator.NOT_EQUAL || operator == Operator.NOT_MATCHES;
  }

  /** Returns whether its value is a regular expression. */
  public boolean isPattern() {
    return operator == Operator.MATCHES || operator == Operator.NOT_MATCHES;
  }

  /** Returns whether its operator is {@code =}. */
  public boolean isEquality() {
    return operator == Operator.EQUAL;
  }

  /** Returns whether it requires values of this label, with {@code =} or {@code =~}. */
  public boolean selectsBy(String name) {
    return !isNegated() && label.equals(name);
  }

  /** Returns whether it requires one value of this label, with {@code =}. */
  public boolean fixes(String name) {
    return isEquality() && label.equals(name);
  }

  /** Returns whether another matcher has the same label, operator and value, in any spelling. */
  public boolean meansSame(Matcher other) {
    return operator == other.operator && label.equals(other.label) && value.equals(other.value);
  }

  /** Returns the matcher in the spelling that this project writes, such as {@code job="a"}. */
  public String normalized() {
    return Names.label(label) + operator + Names.quoted(value);
  }

  /** Returns the matcher as it is written, without spaces. */
  public String text() {
    return isQuotedName() ? writtenValue : writtenLabel + operator + writtenValue;
  }

  /** Returns the index of the opening quote of the value. */
  public int valueStart() {
    return end - writtenValue.length();
  }

  /**
   * Rejects the escapes that Prometheus rejects. In the label and the value, they stand for
   * themselves, as they do in VictoriaMetrics.
   *
   * @throws PromqlException if an escape is invalid
   */
  public void requireValidEscapes() {
    PromqlLexer.unquote(writtenLabel, start, /* isStrict= */ true);
    PromqlLexer.unquote(writtenValue, valueStart(), /* isStrict= */ true);
  }
}
