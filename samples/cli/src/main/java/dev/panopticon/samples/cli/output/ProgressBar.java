package dev.panopticon.samples.cli.output;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** A progress bar on standard error; invisible unless that is a terminal. */
public final class ProgressBar implements AutoCloseable {
  private static final int WIDTH = 40;

  private final @Nullable PrintStream terminal;
  private final Instant from;
  private final Instant to;
  private int shown = -1;

  private ProgressBar(@Nullable PrintStream terminal, Instant from, Instant to) {
    this.terminal = terminal;
    this.from = from;
    this.to = to;
  }

  /** Returns a progress bar for a period of time. */
  public static ProgressBar of(Shell shell, Instant from, Instant to) {
    return new ProgressBar(shell.showsProgress() ? shell.err() : null, from, to);
  }

  /** Shows that an instant is reached. */
  public void reach(Instant at) {
    int percent = percent(at);
    if (terminal != null && percent != shown) {
      shown = percent;
      int done = percent * WIDTH / 100;
      terminal.print(
          "%s[%s%s] %d %% %s"
              .formatted(
                  ProgressLine.CLEAR,
                  "#".repeat(done),
                  " ".repeat(WIDTH - done),
                  percent,
                  at.truncatedTo(ChronoUnit.SECONDS)));
      terminal.flush();
    }
  }

  private int percent(Instant at) {
    long whole = Duration.between(from, to).toMillis();
    return whole == 0 ? 100 : (int) (Duration.between(from, at).toMillis() * 100.0 / whole);
  }

  /** Removes the bar. */
  @Override
  public void close() {
    if (terminal != null) {
      terminal.print(ProgressLine.CLEAR);
      terminal.flush();
    }
  }
}
