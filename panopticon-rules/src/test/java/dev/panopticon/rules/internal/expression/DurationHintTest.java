package dev.panopticon.rules.internal.expression;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DurationHintTest {
  @ParameterizedTest
  @CsvSource({
    "90, 1m30s",
    "5 minutes, 5m",
    "2 weeks, 2w",
    "1 Year, 1y",
    "1.5h, 1h30m",
    "0.5w, 3d12h",
    "00:05:00, 5m",
    "PT5M, 5m",
    "0.5ms,",
    "soon,"
  })
  void nearest_otherNotation_isTranslated(String text, String suggestion) {
    assertThat(DurationHint.nearest(text)).isEqualTo(Optional.ofNullable(suggestion));
  }

  @ParameterizedTest
  @CsvSource({
    "1234567890w, ', which is too long: write at most 9 digits for each unit'",
    "999999999y, ', which is too long: the maximum is 999999999d'",
    "1s1m, ''",
    "1w, ''",
    "soon, ''"
  })
  void tooLong_onlyForValidUnits_namesTheLimit(String text, String ending) {
    assertThat(DurationHint.tooLong(text)).isEqualTo(ending);
  }
}
