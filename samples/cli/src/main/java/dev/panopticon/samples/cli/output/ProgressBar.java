package dev.panopticon.samples.cli.output;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/** A progress bar on standard error; if that is not a terminal, a line every minute. */
public final class ProgressBar implements AutoCloseable {
  private static final int WIDTH = 40;
  private static final Duration LINE_INTERVAL = Duration.ofMinutes(1);

  private final @Nullable PrintStream terminal;
  private final Instant from;
  private final Instant to;
  private final Shell shell;
  private final String task;
  private Instant nextLine;
  private int shown = -1;

  private ProgressBar(Shell shell, String task, Instant from, Instant to) {
    this.terminal = shell.showsProgress() ? shell.err() : null;
    this.shell = shell;
    this.task = task;
    this.nextLine = shell.clock().instant().plus(LINE_INTERVAL);
    this.from = from;
    this.to = to;
  }

  /** Returns a progress bar for a period of time. */
  public static ProgressBar of(Shell shell, String task, Instant from, Instant to) {
    return new ProgressBar(shell, task, from, to);
  }

  /** Shows that an instant is reached. */
  public void reach(Instant at) {
    int percent = percent(at);
    if (terminal == null && !shell.clock().instant().isBefore(nextLine)) {
      nextLine = shell.clock().instant().plus(LINE_INTERVAL);
      shell.err().println(task + ": " + percent + " %");
    }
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
