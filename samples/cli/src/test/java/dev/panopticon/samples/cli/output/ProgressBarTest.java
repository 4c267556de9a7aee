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
  @Test
  void withoutATerminal_printsALineEveryMinute() {
    AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    InstantSource time = now::get;
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Shell shell =
        new Shell(
            ResultStream.to(OutputStream.nullOutputStream()),
            new PrintStream(err, true, UTF_8),
            Map.of(),
            false,
            time.withZone(ZoneOffset.UTC),
            Path.of(""));

    try (ProgressBar bar =
        ProgressBar.of(shell, "Replaying shop", Instant.EPOCH, Instant.ofEpochSecond(150))) {
      for (int second = 0; second <= 150; second++) {
        now.set(Instant.ofEpochSecond(second));
        bar.reach(time.instant());
      }
    }

    assertThat(err.toString(UTF_8).lines())
        .containsExactly("Replaying shop: 40 %", "Replaying shop: 80 %");
  }
}
