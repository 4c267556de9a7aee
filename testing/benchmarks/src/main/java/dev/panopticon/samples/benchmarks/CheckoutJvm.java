package dev.panopticon.samples.benchmarks;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A JVM that runs a program with the libraries of a checkout, one step at a time. */
final class CheckoutJvm implements AutoCloseable {
  private static final List<String> LIBRARIES =
      List.of("panopticon-core", "panopticon-rules", "panopticon-prometheus", "rules");
  private final Path origin;
  private final Process process;
  private final BufferedReader results;

  CheckoutJvm(Path checkout, Class<?> program, String argument) throws IOException {
    this(
        checkout.toAbsolutePath(),
        checkout.toAbsolutePath(),
        List.of(
            "-cp", classPath(libraries(checkout.toAbsolutePath())), program.getName(), argument));
  }

  private CheckoutJvm(Path origin, Path folder, List<String> arguments) throws IOException {
    this.origin = origin;
    this.process =
        new ProcessBuilder(Stream.concat(Stream.of(ColdStart.JAVA), arguments.stream()).toList())
            .directory(folder.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    this.results = process.inputReader(StandardCharsets.UTF_8);
  }

  /** Starts one with the libraries in a jar of the command, and the compiler of its launcher. */
  static CheckoutJvm ofJar(Path jar, Class<?> program, List<String> arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"));
    all.addAll(List.of("-cp", classPath(List.of(jar.toAbsolutePath().toString()))));
    all.add(program.getName());
    all.addAll(arguments);
    return new CheckoutJvm(jar, Path.of("").toAbsolutePath(), all);
  }

  private static List<String> libraries(Path checkout) {
    List<String> entries = new ArrayList<>();
    for (String library : LIBRARIES) {
      Path classes = checkout.resolve(library).resolve("target/classes");
      if (!Files.isDirectory(classes)) {
        throw new IllegalArgumentException(classes + " is missing: build that checkout first");
      }
      entries.add(classes.toString());
    }
    return entries;
  }

  /** The libraries come first, so they hide those of this JVM. */
  private static String classPath(List<String> libraries) {
    List<String> entries = new ArrayList<>(libraries);
    for (String entry : System.getProperty("java.class.path", "").split(File.pathSeparator, -1)) {
      entries.add(Path.of(entry).toAbsolutePath().toString());
    }
    return String.join(File.pathSeparator, entries);
  }

  /** Sends a character with the next step. */
  void send(char command) throws IOException {
    process.getOutputStream().write(command);
  }

  /** Sends an empty line, and returns the line that the program prints. */
  String step() throws IOException {
    process.getOutputStream().write('\n');
    process.getOutputStream().flush();
    String line = results.readLine();
    if (line == null) {
      throw new IOException("the program failed with the libraries in " + origin);
    }
    return line;
  }

  Duration processorTime() {
    return process.info().totalCpuDuration().orElseThrow();
  }

  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    process.onExit().join();
  }
}
