package dev.panopticon.prometheus.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EmptyTimeTest {
  private static final Duration STEP = Duration.ofSeconds(15);
  private static final long WEEK = Duration.ofDays(7).dividedBy(STEP);
  private static final Pattern RANGE = Pattern.compile("last_over_time\\((.+?)\\[(\\d+)s]");
  private static final List<Query> QUERIES =
      Stream.concat(
              IntStream.range(0, 120).mapToObj(i -> "rate(m" + i + "[5m])"),
              Stream.of("up{job=\"a\"}", "rate(seconds_count[5m])"))
          .map(Query::of)
          .toList();

  private final List<Query> sent = new ArrayList<>();

  /** Returns a server that has one sample, for this selector. */
  private BiFunction<Query, Instant, Answer> server(String selector, long second) {
    return (query, at) -> {
      sent.add(query);
      long end = at.getEpochSecond();
      return RANGE
              .matcher(query.text())
              .results()
              .filter(range -> range.group(1).equals(selector))
              .anyMatch(range -> second <= end && second > end - Long.parseLong(range.group(2)))
          ? Answer.of(Sample.of(Labels.none(), 1))
          : Answer.of();
    };
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          up{job="a"}                        | 1      | 0
          up{job="a"}                        | 15     | 0
          up{job="a"}                        | 16     | 1
          up{job="a"}                        | 86400  | 5759
          up{job="a"}                        | 86401  | 5760
          m119                               | 500000 | 33333
          target_info{job="a"}               | 100    | 6
          {__name__="seconds",quantile=""}   | 100    | 6
          up{job="other"}                    | 100    | 40320
          """)
  void emptySteps_endBeforeTheFirstSample(String selector, long second, long steps) {
    EmptyTime time = new EmptyTime(QUERIES, STEP, server(selector, second));

    assertThat(time.stepsAfter(Instant.EPOCH, WEEK)).isEqualTo(steps);
    assertThat(sent).hasSizeLessThan(50);
  }

  @ParameterizedTest
  @CsvSource({"0, false", "-86399, false", "-86400, true", "1, true"})
  void dayBefore_isOnlyEmptyWithoutAnySample(long second, boolean isEmpty) {
    assertThat(new EmptyTime(QUERIES, STEP, server("m77", second)).coversDayUntil(Instant.EPOCH))
        .isEqualTo(isEmpty);
  }

  @Test
  void missingOrPartialAnswer_isNoEvidence() {
    for (Answer doubt :
        List.of(
            Answer.failed("timed out"),
            Answer.rejected("too many samples"),
            new Answer.Samples(List.of(), List.of(), /* isPartial= */ true))) {
      EmptyTime time =
          new EmptyTime(
              QUERIES, STEP, (query, at) -> query.text().contains("m77") ? doubt : Answer.of());

      assertThat(time.coversDayUntil(Instant.EPOCH)).isFalse();
      assertThat(time.stepsAfter(Instant.EPOCH, WEEK)).isZero();
    }
  }

  @Test
  void queryInAnotherDialect_mayReadAnything() {
    List<Query> queries = List.of(Query.of("up"), Query.of("WITH (a = b) a default 0"));
    EmptyTime time = new EmptyTime(queries, STEP, (query, at) -> Answer.of());

    assertThat(time.coversDayUntil(Instant.EPOCH)).isFalse();
    assertThat(time.stepsAfter(Instant.EPOCH, WEEK)).isZero();
  }
}
