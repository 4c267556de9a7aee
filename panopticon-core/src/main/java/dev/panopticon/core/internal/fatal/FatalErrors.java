package dev.panopticon.core.internal.fatal;

/**
 * Errors after which the JVM or the application may be broken for good. Hosts often end the process
 * in their handler for uncaught exceptions, so that it is restarted.
 */
public final class FatalErrors {
  /** A chain of causes can be circular. */
  private static final int MAX_CAUSES = 20;

  private FatalErrors() {}

  /**
   * Passes a {@link VirtualMachineError} or a {@link LinkageError} to the current thread's handler
   * for uncaught exceptions. The error can also be a cause, because Spring and futures wrap errors.
   * Never throws.
   *
   * @return whether there was such an error
   */
  public static boolean escalate(Throwable thrown) {
    Throwable cause = thrown;
    for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
      if (cause instanceof VirtualMachineError || cause instanceof LinkageError) {
        callHandler(cause);
        return true;
      }
      cause = cause.getCause();
    }
    return false;
  }

  private static void callHandler(Throwable error) {
    Thread thread = Thread.currentThread();
    try {
      thread.getUncaughtExceptionHandler().uncaughtException(thread, error);
    } catch (Throwable ignored) {
      // Ignored, as the JVM does: there is no other handler to report it to.
    }
  }
}
