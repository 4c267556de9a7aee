package dev.panopticon.core.watch;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports exceptions of the source, the rules and the listeners. Reporting itself never fails. */
final class ProblemHandler {
  private final Optional<Consumer<? super Throwable>> handler;

  ProblemHandler(Optional<Consumer<? super Throwable>> handler) {
    this.handler = handler;
  }

  void report(Throwable problem) {
    if (handler.isEmpty()) {
      uncaught(problem);
      return;
    }
    try {
      handler.get().accept(problem);
    } catch (Throwable worse) {
      problem.addSuppressed(worse);
      uncaught(problem);
    }
  }

  /** Reports each event that a listener did not get. */
  void reportLost(String why, List<?> lost) {
    lost.forEach(what -> report(new IllegalStateException(why + ", not delivered: " + what)));
  }

  static void uncaught(Throwable problem) {
    Thread thread = Thread.currentThread();
    try {
      thread.getUncaughtExceptionHandler().uncaughtException(thread, problem);
    } catch (Throwable ignored) {
      // Ignored, as the JVM does: there is no other handler to report it to.
    }
  }
}
