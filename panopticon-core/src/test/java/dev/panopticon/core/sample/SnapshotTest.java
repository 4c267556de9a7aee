package dev.panopticon.core.sample;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SnapshotTest {
  private static final Answer ONE = Answer.of(Sample.of(Labels.none(), 1));

  @ParameterizedTest
  @CsvSource({
    "vector(1), true",
    "2 * 3, true",
    "time(), true",
    "sum(up), false",
    "not PromQL, false"
  })
  void isEmpty_ignoresTheSamplesOfQueriesThatReadNoSeries(String query, boolean isEmpty) {
    Map<Query, Answer> answers = Map.of(Query.of(query), ONE, Query.of("pg_up"), Answer.of());

    assertThat(new Snapshot(Instant.EPOCH, answers).isEmpty()).isEqualTo(isEmpty);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          absent(up > 0)                      | 1 | true
          absent_over_time(up[5m]) * 2        | 2 | true
          sum(absent(up)) unless other        | 1 | true
          absent(up) or vector(0)             | 1 | true
          (count(up) or vector(0))            | 0 | true
          (count(up) or vector(0))            | 3 | false
          3 - (count(up) or vector(0))        | 3 | true
          vector(scalar(up))                  | NaN | true
          absent(up) and on () other          | 1 | false
          count(up) + (sum(x) or vector(0))   | 1 | false
          time() - timestamp(up)              | 1 | false
          up default 0                        | 0 | false
          """)
  void isEmpty_ignoresResultsThatNeedNoSeries(String query, double value, boolean isEmpty) {
    Map<Query, Answer> answers =
        Map.of(
            Query.of("up"),
            Answer.of(),
            Query.of(query),
            Answer.of(Sample.of(Labels.none(), value)));

    assertThat(new Snapshot(Instant.EPOCH, answers).isEmpty()).isEqualTo(isEmpty);
  }

  @Test
  void isEmpty_withOnlyAConstant_isFalse() {
    assertThat(new Snapshot(Instant.EPOCH, Map.of(Query.of("vector(1)"), ONE)).isEmpty()).isFalse();
  }
}
