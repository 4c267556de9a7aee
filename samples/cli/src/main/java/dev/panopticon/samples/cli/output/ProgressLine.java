package dev.panopticon.samples.cli.output;

import java.io.PrintStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A line on standard error that names slow work and counts its seconds. It appears after one
 * second, only in a terminal, and is gone when the work is done.
 */
public final class ProgressLine {
  static final String CLEAR = "\r\u001b[K";

  private final PrintStream terminal;
  private final CountDownLatch done = new CountDownLatch(1);
  private boolean isShown;

  private ProgressLine(PrintStream terminal) {
    this.terminal = terminal;
  }

  /** Returns the result of work that prints nothing itself. */
  public static <T> T during(Shell shell, String text, Supplier<T> work) {
    return during(shell, () -> text, work);
  }

  /** Returns the result of work whose text changes; another thread reads the text. */
  public static <T> T during(Shell shell, Supplier<String> text, Supplier<T> work) {
    ProgressLine line = new ProgressLine(shell.err());
    Thread counter = new Thread(() -> line.count(shell, text), "panopticon-progress");
    counter.setDaemon(true);
    counter.start();
    try {
      return work.get();
    } finally {
      line.remove();
    }
  }

  private void count(Shell shell, Supplier<String> text) {
    try {
      for (int seconds = 1; !done.await(1, TimeUnit.SECONDS); seconds++) {
        if (seconds == 1
            && !shell.showsProgress()) { // starts a process, which quick work is spared
          return;
        }
        show("%s ... %d s".formatted(text.get(), seconds));
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized void show(String text) {
    if (done.getCount() > 0) {
      isShown = true;
      terminal.print(CLEAR + text);
      terminal.flush();
    }
  }

  private synchronized void remove() {
    done.countDown();
    if (isShown) {
      terminal.print(CLEAR);
      terminal.flush();
    }
  }
}
