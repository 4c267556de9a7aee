package dev.panopticon.samples.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;

class ProgressBarTest {
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final InstantSource time = now::get;
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Shell shell =
      new Shell(
          ResultStream.to(OutputStream.nullOutputStream()),
          new PrintStream(err, true, UTF_8),
          Map.of(),
          false,
          time.withZone(ZoneOffset.UTC),
          Path.of(""));

  @Test
  void timeLeft_ignoresThePaceOfSkippedTime() {
    try (ProgressBar bar =
        ProgressBar.of(shell, "Replaying shop", Instant.EPOCH, Instant.ofEpochSecond(1_000))) {
      bar.skipTo(Instant.ofEpochSecond(900));
      now.set(Instant.ofEpochSecond(60));
      bar.reach(Instant.ofEpochSecond(910));
    }

    assertThat(err.toString(UTF_8).lines()).containsExactly("Replaying shop: 91 %, 9m left");
  }

  @Test
  void withoutATerminal_printsALineEveryMinute() {
    try (ProgressBar bar =
        ProgressBar.of(shell, "Replaying shop", Instant.EPOCH, Instant.ofEpochSecond(150))) {
      for (int second = 0; second <= 150; second++) {
        now.set(Instant.ofEpochSecond(second));
        bar.reach(time.instant());
      }
    }

    assertThat(err.toString(UTF_8).lines())
        .containsExactly("Replaying shop: 40 %, 2m left", "Replaying shop: 80 %, 30s left");
  }
}
