package dev.panopticon.samples.gluster;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/** The {@code gluster} command. It has no time limit; an interrupt ends it. */
@FunctionalInterface
interface GlusterCommand {
  /** Returns the output of the command with these arguments and {@code --xml}. */
  String run(List<String> arguments) throws IOException, InterruptedException;

  /** Returns the command that runs this program. */
  static GlusterCommand at(String program) {
    return arguments -> {
      List<String> words = new ArrayList<>(List.of(program, "--mode=script"));
      words.addAll(arguments);
      words.add("--xml");
      Process process = new ProcessBuilder(words).start();
      try {
        process.getOutputStream().close();
        FutureTask<String> out = read(process.getInputStream());
        FutureTask<String> err = read(process.getErrorStream());
        process.waitFor(); // its exit code is 0 after many failures
        return out.get().isBlank() ? err.get() : out.get();
      } catch (ExecutionException unreadable) {
        throw new IOException("cannot read the output", unreadable);
      } finally {
        // `volume heal` does its work in a child process.
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.toHandle().destroyForcibly();
      }
    };
  }

  /** Reads on a thread of its own, because no interrupt ends the read of a pipe. */
  private static FutureTask<String> read(InputStream pipe) {
    FutureTask<String> text =
        new FutureTask<>(() -> {
          try (pipe) {
            return new String(pipe.readAllBytes(), StandardCharsets.UTF_8);
          }
        });
    Thread thread = new Thread(text, "gluster output");
    thread.setDaemon(true);
    thread.start();
    return text;
  }
}
