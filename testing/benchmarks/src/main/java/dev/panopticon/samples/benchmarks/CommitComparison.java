package dev.panopticon.samples.benchmarks;

import static dev.panopticon.samples.benchmarks.Results.number;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares this checkout with a built checkout of an earlier commit. Each {@link Workload} runs in
 * two JVMs that take turns, so that other load on the machine affects both alike.
 */
public final class CommitComparison {
  private static final List<String> LIBRARIES =
      List.of("panopticon-core", "panopticon-rules", "panopticon-prometheus", "rules");

  private CommitComparison() {}

  /**
   * Prints a table. Run it from the root of the repository.
   *
   * @param args the folder of the earlier checkout, and optionally the names of some workloads
   */
  public static void main(String[] args) throws IOException {
    if (args.length == 0) {
      throw new IllegalArgumentException("give the folder of a built checkout to compare with");
    }
    List<Workload> named = Stream.of(args).skip(1).map(Workload::valueOf).toList();
    run(Path.of(args[0]), named.isEmpty() ? List.of(Workload.values()) : named, System.out);
  }

  private static void run(Path earlier, List<Workload> workloads, PrintStream out)
      throws IOException {
    out.println("| what | earlier | now | ratio |\n|---|---|---|---|");
    for (Workload workload : workloads) {
      out.println(row(workload, earlier, Path.of(""), workload.rounds()));
    }
  }

  /** Returns a row of the table with the shortest rounds, as other load only ever adds time. */
  static String row(Workload workload, Path earlier, Path current, int rounds) throws IOException {
    double before = Double.MAX_VALUE;
    double now = Double.MAX_VALUE;
    try (Worker earlierWorker = new Worker(workload, earlier);
        Worker currentWorker = new Worker(workload, current)) {
      for (int round = 0; round < rounds; round++) {
        before = Math.min(before, earlierWorker.measure());
        now = Math.min(now, currentWorker.measure());
      }
    }
    return "| %s | %s ms | %s ms | %s |"
        .formatted(workload.title(), number(before), number(now), number(now / before));
  }

  /** A JVM that runs a workload with the libraries of a checkout. */
  private static final class Worker implements AutoCloseable {
    private final Path checkout;
    private final Process process;
    private final BufferedReader results;

    Worker(Workload workload, Path checkout) throws IOException {
      this.checkout = checkout.toAbsolutePath();
      this.process =
          new ProcessBuilder(
                  ColdStart.JAVA,
                  "-cp",
                  classPath(this.checkout),
                  Workload.class.getName(),
                  workload.name())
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

    /** Runs one round, and returns its milliseconds. */
    double measure() throws IOException {
      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
      String line = results.readLine();
      if (line == null) {
        throw new IOException("the workload failed with the libraries in " + checkout);
      }
      return Double.parseDouble(line);
    }

    @Override
    public void close() throws IOException {
      process.getOutputStream().close();
      process.onExit().join();
    }
  }
}
