package dev.panopticon.core.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SeriesNotationTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "7",
        "1x3 2",
        "0+10x3 _x2 stale _ 30-10x3",
        "1 2",
        "0.1 0.2 0.30000000000000004",
        "NaNx2 Inf -Infx1",
        "1.0E-7 1.0E300x1"
      })
  void print_givesTheShortestTextOfTheSamePoints(String text) {
    assertThat(SeriesNotation.print(SeriesNotation.points(text))).isEqualTo(text);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1 2.5 -Inf NaN | 1.0 2.5 -Infinity NaN
          1+2x3          | 1.0 3.0 5.0 7.0
          -1-1e+1x2      | -1.0 -11.0 -21.0
          4x2            | 4.0 4.0 4.0
          _ _x2 stale    | MISSING MISSING MISSING STALE
          """)
  void points_areExpanded(String text, String expected) {
    assertThat(SeriesNotation.points(text))
        .map(point ->
            point instanceof SeriesNotation.Point.Value one ? "" + one.value() : "" + point)
        .containsExactly(expected.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1+2          | is not a value
          _+1x2        | is not a value
          1e999        | is not a value
          {{count:1}}  | native histograms need a Prometheus
          1x999999999  | at most 100000 values
          """)
  void wrongPoints_areRejected(String text, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SeriesNotation.points(text))
        .withMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"up{job!='a'}", "up{a='1',a='2'}", "sum(up)", "up{"})
  void wrongLabels_areRejected(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> SeriesNotation.labels(text))
        .withMessageContaining("is not a series");
  }
}
