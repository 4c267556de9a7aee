package dev.panopticon.samples.cli.output;

import dev.panopticon.core.internal.text.Durations;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.jspecify.annotations.Nullable;

/**
 * A progress bar on standard error; if that is not a terminal, a line every minute. Both show the
 * time that is left.
 */
public final class ProgressBar implements AutoCloseable {
  private static final int WIDTH = 40;
  private static final Duration LINE_INTERVAL = Duration.ofMinutes(1);

  /** The pace of a shorter time says too little. */
  private static final Duration MIN_MEASURED = Duration.ofSeconds(5);

  private final @Nullable PrintStream terminal;
  private final Instant from;
  private final Instant to;
  private final Shell shell;
  private final String task;
  private Instant nextLine;
  private String shown = "";

  /** The pace is measured since this instant of the period was reached. */
  private Instant paceFrom;

  private Instant paceSince;

  private ProgressBar(Shell shell, String task, Instant from, Instant to) {
    this.terminal = shell.showsProgress() ? shell.err() : null;
    this.shell = shell;
    this.task = task;
    this.nextLine = shell.clock().instant().plus(LINE_INTERVAL);
    this.from = from;
    this.to = to;
    this.paceFrom = from;
    this.paceSince = shell.clock().instant();
  }

  /** Returns a progress bar for a period of time. */
  public static ProgressBar of(Shell shell, String task, Instant from, Instant to) {
    return new ProgressBar(shell, task, from, to);
  }

  /** Shows that an instant is reached. */
  public void reach(Instant at) {
    Instant now = shell.clock().instant();
    if (terminal == null) {
      if (!now.isBefore(nextLine)) {
        nextLine = now.plus(LINE_INTERVAL);
        shell.err().println(task + ": " + percent(at) + " %" + timeLeft(at, now));
      }
      return;
    }
    int percent = percent(at);
    String timeLeft = timeLeft(at, now);
    if (!shown.equals(percent + timeLeft)) {
      shown = percent + timeLeft;
      int done = percent * WIDTH / 100;
      terminal.print(
          "%s[%s%s] %d %% %s%s"
              .formatted(
                  ProgressLine.CLEAR,
                  "#".repeat(done),
                  " ".repeat(WIDTH - done),
                  percent,
                  at.truncatedTo(ChronoUnit.SECONDS),
                  timeLeft));
      terminal.flush();
    }
  }

  /** Shows that an instant is reached without work, which says nothing about the pace to come. */
  public void skipTo(Instant at) {
    paceFrom = at;
    paceSince = shell.clock().instant();
    reach(at);
  }

  /** Returns the estimate after a comma, rounded up to ten seconds or minutes, if there is one. */
  private String timeLeft(Instant at, Instant now) {
    Duration measured = Duration.between(paceSince, now);
    long done = Duration.between(paceFrom, at).toMillis();
    if (measured.compareTo(MIN_MEASURED) < 0 || done <= 0 || !at.isBefore(to)) {
      return "";
    }
    double seconds = measured.toMillis() / 1e3 * Duration.between(at, to).toMillis() / done;
    long unit = seconds > 60 ? 60 : 10;
    return ", "
        + Durations.print(Duration.ofSeconds((long) Math.ceil(seconds / unit) * unit))
        + " left";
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
