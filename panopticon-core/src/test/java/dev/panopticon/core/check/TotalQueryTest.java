package dev.panopticon.core.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TotalQueryTest {
  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hour()                              | true
          count(up)                           | true
          count(up == 1) / count(up)          | true
          count(up) or vector(0)              | true
          round(100 * sum(rate(x[5m])))       | true
          vector(scalar(up))                  | true
          up                                  | false
          ready * 1                           | false
          hour(x)                             | false
          sum by (instance) (ready)           | false
          sum(ready) without (job)            | false
          count(up) * on () group_right () up | false
          topk(1, up)                         | false
          count_values("x", up)               | false
          sum(                                | false
          """)
  void isTotal_query_isWhetherItsSampleHasNoLabels(String query, boolean isTotal) {
    assertThat(QueryFacts.of(query).isTotal()).isEqualTo(isTotal);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          count(ready)              | n1: one = 1, two = 3, meets two >= 2
          sum by (instance) (ready) | n1: silent: two is without the label instance
          """)
  void total_besideVoters_isTheNumberOfEach(String query, String voter) {
    Query ready = Query.of("ready");
    Query total = Query.of(query);
    Question question =
        Question.of(Question.Input.of("one", ready), Question.Input.of("two", total));
    Condition enough = Condition.of("two >= 2", row -> row.number(1) >= 2);
    Snapshot snapshot =
        new Snapshot(
            Given.NOON,
            Map.of(
                ready,
                Answer.of(Sample.of(Labels.of("ready", "instance", "n1:1"), 1)),
                total,
                Answer.of(Sample.of(Labels.none(), 3))));

    assertThat(
            Given.check(question, Voters.hosts(1), Bands.healthy(enough))
                .rate(snapshot, "instance")
                .voters())
        .extracting(VoterStatus::toString)
        .containsExactly(voter);
  }
}
