package dev.panopticon.core.internal.promql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Quotes, spaces, comments, parentheses and the notation of a duration change no fact. */
class QuerySpellingTest {

  @Property(tries = 5_000)
  void spelling_changesNothingThatIsKnown(@ForAll long meaning, @ForAll long spelling) {
    String plain = new Writer(new Random(meaning), null).query();
    String other = new Writer(new Random(meaning), new Random(spelling)).query();

    assertThat(QueryFacts.of(plain).form()).as(plain).isNotEqualTo(QueryFacts.Form.NOT_PROMQL);
    assertThat(known(QueryFacts.of(other)))
        .as("%s%n%s", plain, other)
        .isEqualTo(known(QueryFacts.of(plain)));
  }

  private static List<Object> known(QueryFacts facts) {
    return List.of(
        facts.form(),
        facts.metrics(),
        facts.selectedMetric(),
        facts.startsWith("up"),
        facts.jobs(),
        facts.jobMatchers(),
        facts.fixedLabels(),
        facts.selectors().stream().map(QuerySpellingTest::labels).toList(),
        facts.ranges(),
        facts.longest(),
        Stream.of(0, 4, 89).map(age -> facts.endsBefore(Duration.ofMinutes(age))).toList(),
        facts.isUp(),
        facts.isTotal(),
        facts.uses("sum", "unless"),
        Stream.of(0, 1, 300).map(facts.valuesWithoutSeries()::test).toList(),
        facts.excuse().map(one -> List.of(one.isOnlyForDown(), known(one.targets()))));
  }

  private static List<String> labels(Selector selector) {
    return selector.labelMatchers().stream().map(Matcher::normalized).toList();
  }

  /**
   * Writes a random query.
   *
   * @param meaning chooses what the query says
   * @param spelling chooses how it is written; null for the usual way
   */
  private record Writer(Random meaning, Random spelling) {

    String query() {
      return switch (meaning.nextInt(5)) {
        case 0 -> enclosed(words(enclosed(selector("up")), "unless", "(", vector(2), ")"));
        case 1 -> enclosed(words(enclosed(selector("up")), "unless", "(", down(), ")"));
        default -> words(vector(3), "");
      };
    }

    private String down() {
      String isDown = words(enclosed(selector("up")), "==", enclosed(spelt("0", "0.0", "0x0")));
      return words(enclosed(isDown), pick("and", "unless", "or"), "(", vector(1), ")");
    }

    private String vector(int depth) {
      String metric = pick("up", "up", "kube_pod_info", "http_requests_total");
      return enclosed(
          switch (meaning.nextInt(depth == 0 ? 4 : 9)) {
            case 0, 1 -> selector(metric);
            case 2 -> words("rate", "(", selector(metric), "[", duration(), "]", offset(), ")");
            case 3 -> words("vector", "(", enclosed(spelt("300", "3e2", "5m", "0x12c")), ")");
            case 4 -> aggregation(vector(depth - 1));
            case 5 -> words("absent", "(", vector(depth - 1), ")");
            case 6 ->
                words("max_over_time((", vector(depth - 1), ")[", duration(), ":]", offset(), ")");
            default ->
                words(
                    "(",
                    vector(depth - 1),
                    ")",
                    pick("+", ">", "and", "or", "unless"),
                    "(",
                    vector(depth - 1),
                    ")");
          });
    }

    private String aggregation(String operand) {
      String name = pick("sum", "group", "count");
      String by =
          meaning.nextBoolean() ? words("by", "(", label(pick("instance", "job")), ")") : "";
      return spelt(words(name, by, "(", operand, ")"), words(name, "(", operand, ")", by));
    }

    private String selector(String metric) {
      List<String> matchers = new ArrayList<>();
      for (int i = meaning.nextInt(3); i > 0; i--) {
        matchers.add(
            words(
                label(pick("job", "cluster")),
                pick("=", "=", "!=", "=~", "!~"),
                string(pick("east", "a b", "x[2d] # y", "a\\.b", "it's", ""))));
      }
      String list = String.join(",", matchers);
      return spelt(
          words(metric, "{", list, "}"),
          list.isEmpty() ? metric : words(metric, "{", list, ",", "}"),
          words("{", string(metric), ",", list, "}"),
          words("{", label("__name__"), "=", string(metric), ",", list, "}"));
    }

    private String offset() {
      return meaning.nextBoolean() ? words("offset", duration()) : "";
    }

    private String duration() {
      return meaning.nextBoolean()
          ? spelt("5m", "300s", "300", "4m60s", "300000ms", "(2m + 3m)")
          : spelt("1h30m", "90m", "5400", "5.4e3", "(45m * 2)");
    }

    private String label(String name) {
      return spelt(name, string(name));
    }

    private String string(String value) {
      String escaped = value.replace("\\", "\\\\");
      return spelt(
          '"' + escaped + '"',
          "'" + escaped.replace("'", "\\'") + "'",
          '`' + value + '`',
          '"' + escaped.replace("e", "\\x65").replace("u", "\\165") + '"');
    }

    private String enclosed(String expression) {
      return spelt(expression, expression, words("(", expression, ")"));
    }

    private String words(String... words) {
      StringBuilder text = new StringBuilder();
      for (String word : words) {
        text.append(spelt(" ", " ", "  ", "\n", "\t", " # down{job=\"b\"}[7d] offset 1w\n"));
        text.append(word);
      }
      return text.toString();
    }

    private String pick(String... meanings) {
      return meanings[meaning.nextInt(meanings.length)];
    }

    private String spelt(String... spellings) {
      return spellings[spelling == null ? 0 : spelling.nextInt(spellings.length)];
    }
  }
}
