package dev.panopticon.prometheus.internal.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AlertmanagerStatusTest {
  private static final String CONFIG =
      """
      route:
        routes:
        - matchers:
          - alertname=\\"ClusterTrouble\\"
          routes:
          - receiver: payments
            %s
          %s
        - receiver: others
          group_interval: 1h
        group_interval: 10m
      """;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          continue: false     | group_interval: 1m30s | PT90S
          group_interval: 5m  | group_interval: 1m    | PT5M
          group_interval: 30s | group_interval: 1m    | PT1M
          group_interval: 30s | continue: false       |
          continue: false     | group_interval: soon  |
          """)
  void groupInterval_isTheLongestOfOurRoute(String child, String own, Duration expected) {
    String config = CONFIG.formatted(child, own).replace("\n", "\\n");

    assertThat(AlertmanagerStatus.parse("{\"config\":{\"original\":\"" + config + "\"}}"))
        .isEqualTo(new AlertmanagerStatus(Optional.empty(), Optional.ofNullable(expected)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "404 page not found", "[]", "{\"config\":3}"})
  void otherAnswer_statesNothing(String answer) {
    assertThat(AlertmanagerStatus.parse(answer)).isEqualTo(AlertmanagerStatus.UNKNOWN);
  }
}
