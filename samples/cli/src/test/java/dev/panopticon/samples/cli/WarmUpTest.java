package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class WarmUpTest {
  /** The thread reports no error, so broken rules would only show as a slower start. */
  @Test
  void rate_itsRules_explainsAFault() {
    assertThat(WarmUp.rate()).contains("warm-up: CRITICAL", "store", "100 %");
  }
}
