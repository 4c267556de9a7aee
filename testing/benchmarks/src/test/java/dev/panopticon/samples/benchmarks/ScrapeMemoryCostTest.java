package dev.panopticon.samples.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class ScrapeMemoryCostTest {
  @Test
  void service_isRatedFromTheRememberedScrapes() throws Exception {
    assertThat(
            ScrapeMemoryCost.measure(
                    ScrapeMemoryCost.SERVICE, Duration.ofMinutes(20), Duration.ofMinutes(20))
                .rating())
        .isEqualTo(Rating.HEALTHY);
  }
}
