package dev.panopticon.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InstantsTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "2026-09-21T12:00:00Z",
        "2026-09-21t12:00z",
        "2026-09-21 14:00:00+02:00",
        "2026-09-21T14:00:00+0200",
        "2026-09-21 14:00:00 +0200",
        "2026-09-21\u00a014:00 +02",
        "2026-09-21 06:30:00-0530",
        "2026-09-21 12:00 UTC",
        "2026-09-21 14:00 GMT+02:00",
        "2026-09-21 14:00:00.000 +0200 CEST",
        "2026-09-21T14:00:00,000000000+02:00",
        "2026-09-21T14:00+02:00[Europe/Berlin]"
      })
  void parse_timeWithAnOffset_isThatInstant(String text) {
    assertThat(Instants.parse(text)).contains(Instant.parse("2026-09-21T12:00:00Z"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "2026-09-21",
        "2026-09-21 14:00:00",
        "2026-09-21 14:00 CST",
        "2026-02-30 14:00 UTC",
        "2026-09-21 14:00 +25",
        "2026-09-21 14:00 +200",
        "21.09.2026 14:00 UTC"
      })
  void parse_ambiguousOrInvalidTime_isEmpty(String text) {
    assertThat(Instants.parse(text)).isEmpty();
  }
}
