package dev.panopticon.testing;

import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Collects what is logged under the name of a class, until it is closed. */
public final class Logged implements AutoCloseable {
  private final BlockingQueue<Entry> entries = new LinkedBlockingQueue<>();
  private final Handler handler = new Collector();
  private final Logger logger;

  /** One message, with its exception if it has one. */
  public record Entry(String message, Optional<Throwable> thrown) {}

  private Logged(Logger logger) {
    this.logger = logger;
  }

  /** Starts to collect. */
  public static Logged by(Class<?> type) {
    Logged logged = new Logged(Logger.getLogger(type.getName()));
    logged.logger.addHandler(logged.handler);
    return logged;
  }

  /** Waits for the next entry whose message has this text. */
  public Entry await(String text) throws InterruptedException {
    while (true) {
      Entry next = entries.poll(1, TimeUnit.MINUTES);
      if (next == null) {
        throw new AssertionError("nothing was logged with: " + text);
      }
      if (next.message().contains(text)) {
        return next;
      }
    }
  }

  @Override
  public void close() {
    logger.removeHandler(handler);
  }

  private final class Collector extends Handler {
    @Override
    public void publish(LogRecord logged) {
      entries.add(new Entry(logged.getMessage(), Optional.ofNullable(logged.getThrown())));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
  }
}
