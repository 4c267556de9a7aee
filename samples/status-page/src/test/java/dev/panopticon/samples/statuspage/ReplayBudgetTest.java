package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayBudgetTest {
  @ParameterizedTest(name = "{0} samples in {1} MB")
  @CsvSource({
    "5000, 512, true, 24",
    "24000, 512, false, 4",
    "24000, 2048, true, 24",
    "95000, 512, false, 1",
    "900000, 512, false, 1",
    "3000, 64, false, 24"
  })
  void oneDay(int samples, long megabytes, boolean usesRanges, int hours) {
    ReplayBudget budget = new ReplayBudget(samples, megabytes << 20);
    assertThat(budget.allowsRanges()).isEqualTo(usesRanges);
    assertThat(budget.length(Duration.ofDays(1))).hasHours(hours);
  }
}
