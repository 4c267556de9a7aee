package dev.panopticon.testing;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects what is logged under the name of a class, until it is closed. */
public final class Logged extends Handler implements AutoCloseable {
  private final BlockingQueue<LogRecord> records = new LinkedBlockingQueue<>();
  private final Logger logger;

  private Logged(Logger logger) {
    this.logger = logger;
  }

  /** Starts to collect. */
  public static Logged by(Class<?> type) {
    Logged logged = new Logged(Logger.getLogger(type.getName()));
    logged.logger.addHandler(logged);
    return logged;
  }

  /** Waits for the next record whose message has this text. */
  public LogRecord await(String text) throws InterruptedException {
    while (true) {
      LogRecord next = records.poll(1, TimeUnit.MINUTES);
      if (next == null) {
        throw new AssertionError("nothing was logged with: " + text);
      }
      if (next.getMessage().contains(text)) {
        return next;
      }
    }
  }

  @Override
  public void publish(LogRecord record) {
    records.add(record);
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    logger.removeHandler(this);
  }
}
