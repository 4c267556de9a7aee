package dev.panopticon.core.watch;

import dev.panopticon.core.internal.fatal.FatalErrors;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reports exceptions of the source, the rules and the listeners. Reporting itself never fails. */
final class ProblemHandler {
  private static final System.Logger LOG = System.getLogger(Watch.class.getName());

  private final Optional<Consumer<? super Throwable>> handler;

  ProblemHandler(Optional<Consumer<? super Throwable>> handler) {
    this.handler = handler;
  }

  void report(Throwable problem) {
    if (handler.isEmpty()) {
      unhandled(problem);
      return;
    }
    try {
      handler.get().accept(problem);
    } catch (Throwable worse) {
      if (!FatalErrors.escalate(worse)) {
        if (!worse.equals(problem)) { // a handler may throw the problem again
          problem.addSuppressed(worse);
        }
        unhandled(problem);
      }
    }
  }

  /** Reports each event that a listener did not get. */
  void reportLost(String why, List<?> lost) {
    lost.forEach(what -> report(new IllegalStateException(why + ", not delivered: " + what)));
  }

  /** Passes a fatal error to the handler for uncaught exceptions, and logs anything else. */
  static void unhandled(Throwable problem) {
    if (FatalErrors.escalate(problem)) {
      return;
    }
    try {
      LOG.log(Level.WARNING, "A watch goes on after a problem: " + problem, problem);
    } catch (Throwable ignored) {
      // Even logging can fail, as it does while the memory is full.
    }
  }
}
