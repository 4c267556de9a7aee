package dev.panopticon.samples.benchmarks;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A JVM that runs a program with the libraries of a checkout, one step at a time. */
final class CheckoutJvm implements AutoCloseable {
  private static final List<String> LIBRARIES =
      List.of("panopticon-core", "panopticon-rules", "panopticon-prometheus", "rules");
  private final Path checkout;
  private final Process process;
  private final BufferedReader results;

  CheckoutJvm(Path checkout, Class<?> program, String argument) throws IOException {
    this.checkout = checkout.toAbsolutePath();
    this.process =
        new ProcessBuilder(
                ColdStart.JAVA, "-cp", classPath(this.checkout), program.getName(), argument)
            .directory(this.checkout.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    this.results = process.inputReader(StandardCharsets.UTF_8);
  }

  /** The libraries of the checkout come first, so they hide those of this JVM. */
  private static String classPath(Path checkout) {
    List<String> entries = new ArrayList<>();
    for (String library : LIBRARIES) {
      Path classes = checkout.resolve(library).resolve("target/classes");
      if (!Files.isDirectory(classes)) {
        throw new IllegalArgumentException(classes + " is missing: build that checkout first");
      }
      entries.add(classes.toString());
    }
    for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
      entries.add(Path.of(entry).toAbsolutePath().toString());
    }
    return String.join(File.pathSeparator, entries);
  }

  /** Sends an empty line, and returns the line that the program prints. */
  String step() throws IOException {
    process.getOutputStream().write('\n');
    process.getOutputStream().flush();
    String line = results.readLine();
    if (line == null) {
      throw new IOException("the program failed with the libraries in " + checkout);
    }
    return line;
  }

  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    process.onExit().join();
  }
}
