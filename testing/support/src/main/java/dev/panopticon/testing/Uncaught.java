package dev.panopticon.testing;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** Is the JVM's default handler for uncaught exceptions, until it is closed. */
public final class Uncaught implements AutoCloseable {
  private final List<Throwable> received = new CopyOnWriteArrayList<>();
  private final Thread.@Nullable UncaughtExceptionHandler previous =
      Thread.getDefaultUncaughtExceptionHandler();

  private Uncaught() {}

  /** Starts to collect. */
  public static Uncaught collect() {
    Uncaught uncaught = new Uncaught();
    Thread.setDefaultUncaughtExceptionHandler((thread, thrown) -> uncaught.received.add(thrown));
    return uncaught;
  }

  /** Waits until the handler has received this very object. */
  public void await(Throwable thrown) {
    Polling.await(() -> received.contains(thrown), () -> "the handler only got " + received);
  }

  /** Returns what the handler has received so far. */
  public List<Throwable> received() {
    return List.copyOf(received);
  }

  @Override
  public void close() {
    Thread.setDefaultUncaughtExceptionHandler(previous);
  }
}
