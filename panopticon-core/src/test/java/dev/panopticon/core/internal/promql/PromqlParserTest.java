package dev.panopticon.core.internal.promql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.internal.promql.PromqlExpression.Binary;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Parentheses;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import dev.panopticon.core.internal.promql.PromqlExpression.Signed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class PromqlParserTest {
  private static final Path VALID =
      Path.of("..", "panopticon-rules", "src", "test", "resources", "promql", "valid.txt");

  static List<String> valid() throws IOException {
    return Files.readAllLines(VALID);
  }

  /** Puts brackets around each part, which shows what belongs together. */
  private static String shape(PromqlExpression part, String query) {
    List<String> operands = part.operands().stream().map(one -> shape(one, query)).toList();
    if (part instanceof Binary binary) {
      return "<%s %s %s>".formatted(operands.get(0), binary.operator(), operands.get(1));
    }
    if (part instanceof Call call) {
      return call.name() + operands.stream().collect(Collectors.joining(", ", "<", ">"));
    }
    if (part instanceof Signed signed) {
      return "<" + signed.sign() + operands.get(0) + ">";
    }
    if (part instanceof Parentheses) {
      return "(" + operands.get(0) + ")";
    }
    if (part instanceof Range || part instanceof Shifted) {
      int end = part.operands().get(0).end();
      return "<" + operands.get(0) + query.substring(end, part.end()) + ">";
    }
    return query.substring(part.start(), part.end());
  }

  @ParameterizedTest
  @MethodSource("valid")
  void parse_queryThatAServerTakes_coversAllOfItsText(String query) {
    PromqlExpression whole = PromqlParser.parse(query);

    assertThat(query.substring(whole.start(), whole.end()))
        .isEqualTo(query.replaceFirst(" # a comment.*", ""));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "a + b * c                            | <a + <b * c>>",
        "a - b - c                            | <<a - b> - c>",
        "a ^ b ^ c                            | <a ^ <b ^ c>>",
        "-a ^ b                               | <-<a ^ b>>",
        "-a * b                               | <<-a> * b>",
        "a ^ -b * c                           | <<a ^ <-b>> * c>",
        "a or b and c unless d                | <a or <<b and c> unless d>>",
        "a == b + c                           | <a == <b + c>>",
        "a AND b > c                          | <a and <b > c>>",
        "(a + b) * c                          | <(<a + b>) * c>",
        "a % b atan2 c                        | <<a % b> atan2 c>",
        "a + b offset 5m                      | <a + <b offset 5m>>",
        "rate(x[5m] @ end() offset -1h) / 2   | <rate<<<<x[5m]> @ end()> offset -1h>> / 2>",
        "max_over_time((up == 1)[1h:1m])      | max_over_time<<(<up == 1>)[1h:1m]>>",
        "a * on (i) group_left (n) sum by (i) (b) | <a * sum<b>>",
        "a * on (i) group_left b              | <a * b>",
        "sum(by) by (job)                     | sum<by>",
        "up unless and                        | <up unless and>",
        "a / 1_000 + 0x_f_f * 1_0.2_5e1_0     | <<a / 1_000> + <0x_f_f * 1_0.2_5e1_0>>",
        "rate(a[5m * 2]) / 2                  | <rate<<a[5m * 2]>> / 2>",
        "a[(1h + 5m) / 2:max_of(step(), 5s)]  | <a[(1h + 5m) / 2:max_of(step(), 5s)]>",
        "a offset 5m * 2                      | <<a offset 5m> * 2>",
        "a offset -(5m * 2) + b               | <<a offset -(5m * 2)> + b>",
        "a offset range() @ 100s              | <<a offset range()> @ 100s>",
        "increase(a[5m] anchored) + b smoothed | <increase<<<a[5m]> anchored>> + <b smoothed>>",
        "a </ 2 + 3 >/ 1                      | <<a </ <2 + 3>> >/ 1>",
        "a + fill (0) b                       | <a + b>",
        "a > on (i) group_left fill_left(-1) fill_right(Inf) b | <a > b>",
        "a + fill - smoothed                  | <<a + fill> - smoothed>",
        "a or.5                               | <a or .5>",
        "1e-3 + 0x1e-3 + .5 + Inf             | <<<<1e-3 + 0x1e> - 3> + .5> + Inf>",
      })
  void parse_operators_bindAsOnAServer(String query, String shape) {
    assertThat(shape(PromqlParser.parse(query), query)).isEqualTo(shape);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "sum(up             | 6  | expected ',' or ')', found the end",
        "up)                | 2  | expected an operator or the end, found ')'",
        "up down            | 3  | expected an operator or the end, found 'down'",
        "up +               | 4  | expected a metric, a function or a number, found the end",
        "a and on           | 8  | expected '(', found the end",
        "on + a             | 0  | expected a metric, a function or a number, found 'on'",
        "up{job=a}          | 7  | expected a quoted string, found 'a'",
        "up{job}            | 6  | expected one of = != =~ !~, found '}'",
        "up{a=\"b\" or c=\"d\"} | 9 | expected ',' or '}', found 'or'",
        "up{a=\"b}            | 5  | a string has no closing quote",
        "rate(up[5min])     | 8  | '5min' is neither a number nor a duration such as 1h30m",
        "rate(up[])         | 8  | expected a duration such as 5m, found ']'",
        "up @ now           | 5  | expected a time in seconds, start() or end(), found 'now'",
        "up && down         | 3  | '&' has no meaning in PromQL",
        "a / 1__000         | 4  | '1__000' is neither a number nor a duration such as 1h30m",
        "a / 1_             | 4  | '1_' is neither a number nor a duration such as 1h30m",
        "a[5m * b]          | 7  | expected a duration such as 5m, found 'b'",
        "a[5m > 2]          | 5  | expected ']', found '>'",
        "a + fill(b) c      | 9  | expected a number, found 'b'",
        "a{b.c.d='e'}       | 2  | a name with dots must be in quotes: write {\"b.c.d\"} for a metric, or \"b.c.d\" for a label",
        "sum by (1) (up)    | 8  | expected a label, found '1'",
      })
  void parse_anythingElse_refusedWithItsPlace(String query, int offset, String message) {
    assertThatThrownBy(() -> PromqlParser.parse(query))
        .isInstanceOfSatisfying(
            PromqlException.class, wrong -> assertThat(wrong.offset()).isEqualTo(offset))
        .hasMessage(message);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"(", "-", "sum(", "a[(", "a offset min_of(", "a ^ ", "a or b and c == d + e * "})
  void parse_deepQuery_refused(String opening) {
    assertThatThrownBy(() -> PromqlParser.parse(opening.repeat(100_000)))
        .isInstanceOf(PromqlException.class);
    assertThatThrownBy(() -> PromqlParser.parse("(".repeat(300) + "up" + ")".repeat(300)))
        .hasMessage("the query is nested more than 250 levels deep");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1                      | true  | false",
        "-(time() - pi()) * 5m  | true  | false",
        "scalar(up) > bool 1    | true  | false",
        "max_of(step(), 5)      | true  | false",
        "up                     | false | true",
        "1 + (2 * -up)          | false | true",
        "up offset 5m           | false | true",
        "vector(1)              | false | true",
        "hour()                 | false | true",
        "up[5m]                 | false | false",
        "up[5m] offset 1h       | false | false",
        "`up`                   | false | false",
      })
  void resultType_followsFromTheOperands(String query, boolean isScalar, boolean isVector) {
    assertThat(PromqlParser.parse(query).isScalar()).isEqualTo(isScalar);
    assertThat(PromqlParser.parse(query).isVector()).isEqualTo(isVector);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '#',
      value = {"up{a='b'} | up", "{a='b', 'a.b'} | a.b", "{__name__=`c`} | c", "{__name__=~'c'} |"})
  void name_anyNotation_isFound(String query, String name) {
    assertThat(PromqlParser.parseSelector(query).name().orElse(null)).isEqualTo(name);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "1_000 - 1 | 999",
        "0x1_0 / 010 | 2",
        "09 | 9",
        "-2 ^ 2 | -4",
        "1h / (2 * 5m) | 6",
        "min_of(3, 2) | 2",
        "time() |",
        "1 + a |",
        "1 > bool 0 |"
      })
  void constant_arithmeticOnLiterals_isComputed(String query, Double value) {
    assertThat(PromqlParser.parse(query).constant().stream().boxed().findAny().orElse(null))
        .isEqualTo(value);
  }

  @Test
  void rangeDurations_computedRanges_haveTheirWholeLength() {
    assertThat(
            QueryFacts.of("a[5m * 2] + b[90] + c[1h + 1h:5m] + d[step()] + e[${x}] + f[1d:]")
                .ranges())
        .extracting(Duration::toSeconds)
        .containsExactly(600L, 90L, 7_200L, 86_400L);
  }

  @Test
  void parse_longSum_isNotDeep() {
    PromqlExpression sum = PromqlParser.parse("a" + " + a".repeat(100_000));

    assertThat(sum.all()).hasSize(200_001);
    assertThat(sum.isScalar()).isFalse();
  }
}
