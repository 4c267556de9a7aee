package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SilenceMarkerTest {
  @TempDir Path first;
  @TempDir Path second;

  @Test
  void marker_survivesARestart_andMatchesNoSilenceOfAnotherPage() {
    String marker = SilenceMarker.of(first, "shop", false);

    assertThat(SilenceMarker.of(first, "shop", true)).isEqualTo(marker);
    assertThat(marker)
        .doesNotStartWith(SilenceMarker.of(second, "shop", false))
        .doesNotStartWith(SilenceMarker.WITHOUT_ID);
  }

  @Test
  void pageWithOlderSilences_orWithoutAWritableFolder_keepsTheReleasedMarker() {
    assertThat(SilenceMarker.of(first, "shop", true)).isEqualTo("Acknowledged on the status page");
    assertThat(SilenceMarker.of(first.resolve("missing"), "shop", false))
        .isEqualTo(SilenceMarker.WITHOUT_ID);
  }
}
