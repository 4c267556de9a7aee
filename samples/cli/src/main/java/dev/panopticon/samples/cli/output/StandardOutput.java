package dev.panopticon.samples.cli.output;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Finds out whether standard output is a pipe, and whether the pipe still has a reader. */
final class StandardOutput {
  private static final Path DESCRIPTOR = Path.of("/dev/fd/1");

  /** The file type in {@code st_mode}, as in POSIX. */
  private static final int TYPE = 0170000;

  private static final int PIPE = 0010000;
  private static final int SOCKET = 0140000;

  /** An impossible process id: on Linux, the largest one is smaller. */
  private static final int NO_PROCESS = 4_194_304;

  /** The exit code of a process that {@code SIGPIPE} ended. */
  private static final int BROKEN_PIPE = 128 + 13;

  private StandardOutput() {}

  /**
   * Returns whether it is a pipe or a socket, where a write only fails once the reader has gone.
   * The error message is no help, as it is localized.
   */
  static boolean isPipe() {
    int type = type();
    return type == PIPE || type == SOCKET;
  }

  /**
   * Returns whether the pipe has no reader any more. Java cannot find out without writing. GNU
   * {@code tail} can: it checks the pipe before it exits, because the process that it waits for
   * does not exist. Without GNU {@code tail}, the next write fails instead.
   */
  static boolean hasNoReader() {
    List<String> command = List.of("tail", "-f", "/dev/null", "--pid=" + NO_PROCESS);
    try {
      return new ProcessBuilder(command)
              .redirectOutput(Redirect.INHERIT)
              .redirectError(Redirect.DISCARD)
              .start()
              .waitFor()
          == BROKEN_PIPE;
    } catch (IOException noSuchProgram) {
      return false;
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Returns 0 if the type is unknown; then write errors are reported as lost results. */
  private static int type() {
    try {
      return Files.getAttribute(DESCRIPTOR, "unix:mode") instanceof Integer mode ? mode & TYPE : 0;
    } catch (IOException | UnsupportedOperationException notTold) {
      return 0;
    }
  }
}
