package dev.panopticon.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DurationsTest {

  @ParameterizedTest
  @CsvSource({
    "0, PT0S",
    "0s, PT0S",
    "500ms, PT0.5S",
    "007s, PT7S",
    "90m, PT90M",
    "1m30s, PT90S",
    "1m5ms, PT60.005S",
    "1d, P1D",
    "1w, P7D",
    "1y, P365D",
    "1y2w3d4h5m6s7ms, P382DT4H5M6.007S",
    "2739726y1w2d, P999999999D",
    "999999999d999999999h999999999m999999999s999999999ms, P999999999DT999999999H999999999M1000999998.999S"
  })
  void parse_prometheusNotation_isAccepted(String text, Duration expected) {
    assertThat(Durations.parse(text)).contains(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "00",
        "10",
        "s",
        "1m30",
        "1s1m",
        "1m1m",
        "1w1y",
        "-1s",
        "+1s",
        "1.5s",
        "1  s",
        " 1s",
        "1s ",
        "1S",
        "1sec",
        "1us",
        "PT1S",
        "\u0661s",
        "1000000000s",
        "99999999999999999999d",
        "999999999y",
        "999999999w",
        "2739726y1w3d"
      })
  void parse_anythingElse_isEmpty(String text) {
    assertThat(Durations.parse(text)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PT0S, 0s, 0, 0s",
    "PT0.0009S, 0s, 0, 0s",
    "PT1.5S, 1s500ms, 1s500ms, 1500ms",
    "PT90M, 1h30m, 1h30m, 5400s",
    "P14D, 14d, 14d, 1209600s",
    "PT-90S, -1m30s, PT-1M-30S, -90s",
    "P1000000000D, 1000000000d, PT24000000000H, 86400000000000s"
  })
  void print_eachForm(Duration duration, String message, String setting, String seconds) {
    assertThat(Durations.print(duration)).isEqualTo(message);
    assertThat(Durations.printSetting(duration)).isEqualTo(setting);
    assertThat(Durations.printSeconds(duration)).isEqualTo(seconds);
  }

  @Test
  void print_extremes_doNotOverflow() {
    assertThat(Durations.print(Duration.ofSeconds(Long.MAX_VALUE)))
        .isEqualTo("106751991167300d15h30m7s");
    assertThat(Durations.print(Duration.ofSeconds(Long.MIN_VALUE))).startsWith("PT-");
  }
}
