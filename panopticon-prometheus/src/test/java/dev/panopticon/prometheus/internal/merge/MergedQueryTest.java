package dev.panopticon.prometheus.internal.merge;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** In the tables, % stands for a value. MergedQueriesIT compares the results on real servers. */
class MergedQueryTest {
  @ParameterizedTest
  @CsvSource(
      delimiterString = " -> ",
      quoteCharacter = '§',
      textBlock =
          """
          up{job="%"} -> up{job=~"a|b"}
          up{job=~"%", code="500"} > 0 -> up{job=~"a|b", code="500"} > 0
          up{job=~'(%|%)'} -> up{job=~"a|b"}
          {"my.metric", "k8s.name"="%"} -> {"my.metric", "k8s.name"=~"a|b"}
          sum(rate(m{job="%"}[5m] offset 1h)) / 1000 -> sum by (job) (rate(m{job=~"a|b"}[5m] offset 1h)) / 1000
          sum(m{job="%"}) by (instance) -> sum by (instance, job) (m{job=~"a|b"})
          sum by (job) (m{job="%"}) -> sum by (job) (m{job=~"a|b"})
          sum without (code) (m{job="%"}) -> sum without (code) (m{job=~"a|b"})
          topk(1, m{job="%"}) -> topk by (job) (1, m{job=~"a|b"})
          count(count_values("v", m{job="%"})) -> count by (job) (count_values by (job) ("v", m{job=~"a|b"}))
          histogram_quantile(0.9, sum by (le) (m{job="%"})) -> histogram_quantile(0.9, sum by (le, job) (m{job=~"a|b"}))
          count_over_time(sum(m{job="%"})[1d:1h] offset 1d) -> count_over_time(sum by (job) (m{job=~"a|b"})[1d:1h] offset 1d)
          sum(m{job="%"}) or 0 * sum(n{job="%"}) -> sum by (job) (m{job=~"a|b"}) or 0 * sum by (job) (n{job=~"a|b"})
          m{job="%"} > bool on (i) group_left n{job="%"} -> m{job=~"a|b"} > bool on (i, job) group_left () n{job=~"a|b"}
          m{job="%"} unless on (i) n -> m{job=~"a|b"} unless on (i) n
          m{job="%"} * on (i) group_left (x) n{job="node"} -> m{job=~"a|b"} * on (i) group_left (x) n{job="node"}
          (m{job="%"} * on (i) group_left topk by (i) (1, o)) and n{job="%"} -> (m{job=~"a|b"} * on (i) group_left () topk by (i) (1, o)) and n{job=~"a|b"}
          sum(m{job="%"}) / sum(n{job="%"} * on (i) group_left max by (i) (o)) -> sum by (job) (m{job=~"a|b"}) / sum by (job) (n{job=~"a|b"} * on (i) group_left () max by (i) (o))
          histogram_quantile(0.9, sum by (le) (m{job="%"})) / max(n{job="%"}) -> histogram_quantile(0.9, sum by (le, job) (m{job=~"a|b"})) / max by (job) (n{job=~"a|b"})
          m{job="%"} > scalar(n) -> m{job=~"a|b"} > scalar(n)
          label_replace(m{job="%"}, "x", "$1", "job", "(.*)") -> label_replace(m{job=~"a|b"}, "x", "$1", "job", "(.*)")
          sum(m{job="%",namespace="%"}) -> sum by (job, namespace) (m{job=~"a|b",namespace=~"a|b"})
          sum without (job) (timestamp(m{job="%"})) -> sum without (job) (label_replace(timestamp(m{job=~"a|b"}), "panopticon_key1", "$1", "job", "(.+)"))
          sum(m{job="%"}) / sum(n{app="%"}) -> sum by (panopticon_key1) (label_replace(m{job=~"a|b"}, "panopticon_key1", "$1", "job", "(.+)")) / sum by (panopticon_key1) (label_replace(n{app=~"a|b"}, "panopticon_key1", "$1", "app", "(.+)"))
          m{host=~"(%|)([.].+)?",host=~"[^.].*"} -> label_replace(m{host=~"(a|b)([.].+)?",host=~"[^.].*"}, "panopticon_key1", "$1", "host", "(?s)([^.]+).*")
          """)
  void of_queriesThatDifferInAValue_isOneQuery(String template, String expected) {
    assertThat(MergedQuery.of(queries(template, "b", "a")))
        .extracting(merged -> merged.query().text())
        .containsExactly(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "absent(m{job=\"%\"})",
        "absent_over_time(m{job=\"%\"}[5m])",
        "scalar(m{job=\"%\"})",
        "n > scalar(m{job=\"%\"})",
        "sum(m{job=\"%\"}) or vector(0)",
        "m{job=\"%\"} or n",
        "n unless m{job=\"%\"}",
        "n and on (i) m{job=\"%\"}",
        "m{job=\"%\"} / on (i) n",
        "m{job=\"%\"} / on (i) group_right n",
        "m{job=\"%\"} / sum(n{job=\"%\"})",
        "count_values('v', m{job=\"%\"}) / sum(n{job=\"%\"})",
        "label_replace(sum(m{job=\"%\"}), 'v', 'x', '', '') / sum(n{job=\"%\"})",
        "(sum(m{job=\"%\"}) * on () group_left (v) o) / sum(n{job=\"%\"})",
        "(m{job=\"%\"} or sum(m{job=\"%\"})) / sum(n{job=\"%\"})",
        "histogram_quantile(0.9, sum by (le) (m{job=\"%\"})) * sum by (i) (n{job=\"%\"})",
        "sum by (i) (sum by (v) (m{job=\"%\"})) * sum by (i) (n{job=\"%\"})",
        "sum without (job, i) (m{job=\"%\"}) * sum by (i) (n{job=\"%\"})",
        "m{job=\"%\"} * (n + on (i) group_right o)",
        "(m{job=\"%\"} * on (i) group_left topk by (i) (2, o)) and n{job=\"%\"}",
        "sum(m{job=\"%\"} * on (i) group_left o) and sum(n{job=\"%\"})",
        "sum(m{job=\"%\"}) / sum(n{job=\"%\"} * on (i) group_left max by (i, v) (o))",
        "m{job=\"%\"} unless (label_replace(n, 'i', '', '', '') + o)",
        "m{job=\"%\"} + fill (0) n{job=\"%\"}",
        "limitk(1, m{job=\"%\"})",
        "info(m{job=\"%\"})",
        "range_median(m{job=\"%\"})",
        "sum(m{job=\"%\"}, n)",
        "m{job=\"%\"}[5m]",
        "m{job=\"%\"} default 0",
        "m{job!=\"%\"}",
        "m{job=~\"%.*\"}",
        "m{job=~\"%.x\"}",
        "m{job=~\"%|other\"}",
        "m{job=~\"%|\"}",
        "m{job=~\"(?i)%\"}",
        "m{job=~\"(%)(.+)?\"}",
        "m{job=~\"(%)([.]?x)?\"}",
        "m{job=~\"(%)([.]x)?(y)?\"}",
        "m{job=~\"(%)([.]x|y)?\"}",
        "m{job=~\"(%[.]x)([.].+)?\"}",
        "m{job=~\"(%|)([.].+)?\",job!=\"\"}",
        "m{job=\"%\\xc3\\xa4\"}",
        "m{job=\"%\\n\"}",
        "{__name__=\"%\"}",
        "histogram_quantile(0.9, m{le=\"%\"})",
        "m_%"
      })
  void of_queriesWhoseMeaningCouldChange_areSentAsWritten(String template) {
    Set<Query> queries = queries(template, "a", "b");

    assertThat(MergedQuery.of(queries))
        .extracting(MergedQuery::query)
        .containsExactlyElementsOf(queries);
  }

  @Test
  void of_specialAndEmptyValues_areEscapedOrLeftOut() {
    assertThat(MergedQuery.of(queries("m{job=\"%\"}", "a.b", "", "c|d$", "e\\\\\\\"")))
        .extracting(MergedQuery::toString)
        .containsExactly("m{job=~\"a\\\\.b|c\\\\|d[$]|e\\\\\\\\\\\"\"}", "m{job=\"\"}");
  }

  @Test
  void of_timedQueries_stayPlainSelectorsAndApartFromOthers() {
    Set<Query> queries = queries("m{job=\"%\"}", "c");
    queries("m{job=\"%\"}", "a", "b").forEach(query -> queries.add(query.timed()));
    queries("m{host=~\"(%)([.].+)?\"}", "a", "b").forEach(query -> queries.add(query.timed()));

    assertThat(MergedQuery.of(queries))
        .extracting(MergedQuery::query)
        .hasSize(4)
        .contains(Query.of("m{job=\"c\"}"), Query.of("m{job=~\"a|b\"}").timed());
  }

  @ParameterizedTest
  @CsvSource({"1, 500, 1", "1, 501, 2", "1, 5000, 10", "400, 100, 4", "20000, 3, 3"})
  void of_manyOrLongValues_staysWithinBothBounds(int length, int count, int requests) {
    String[] values =
        IntStream.range(0, count).mapToObj(i -> "x".repeat(length) + i).toArray(String[]::new);
    Set<Query> queries = queries("sum(m{job=\"%\"})", values);

    List<MergedQuery> merged = MergedQuery.of(queries);

    assertThat(merged).hasSize(requests);
    assertThat(merged).flatMap(MergedQuery::members).containsExactlyInAnyOrderElementsOf(queries);
    assertThat(merged)
        .allMatch(one -> one.members().size() <= MergedQuery.MAX_MEMBERS)
        .allMatch(one ->
            !one.isMerged()
                || one.toString().getBytes(UTF_8).length <= StoreLimits.MAX_QUERY_BYTES);
  }

  @Test
  void of_veryLongSum_isSentAsWritten() {
    assertThat(MergedQuery.of(queries("m{job=\"%\"}" + " + 1".repeat(20_000), "a", "b")))
        .hasSize(2);
  }

  @Test
  void split_severalLabels_dropsAddedLabelsAndCombinationsThatNobodyAskedFor() {
    MergedQuery merged =
        MergedQuery.of(queries("sum by (ns) (m{job=\"%\",ns=\"%\"})", "a", "b")).get(0);
    Answer.Samples answer =
        new Answer.Samples(List.of(sample("a", "a", 1), sample("a", "b", 2)), List.of())
            .withHints(List.of("advice"));

    assertThat(merged.split(answer))
        .containsExactly(
            answer.with(List.of(Sample.of(Labels.none().with("ns", "a"), 1))), Answer.of());
  }

  private static Sample sample(String job, String namespace, double value) {
    return Sample.of(Labels.none().with("job", job).with("ns", namespace), value);
  }

  private static Set<Query> queries(String template, String... values) {
    return new LinkedHashSet<>(
        Stream.of(values).map(value -> Query.of(template.replace("%", value))).toList());
  }
}
