package dev.panopticon.samples.benchmarks;

import static dev.panopticon.samples.benchmarks.Results.number;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Compares this checkout with a built checkout of an earlier commit. Each {@link Workload} runs in
 * two JVMs that take turns, so that other load on the machine affects both alike.
 */
public final class CommitComparison {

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
    try (CheckoutJvm earlierJvm = new CheckoutJvm(earlier, Workload.class, workload.name());
        CheckoutJvm currentJvm = new CheckoutJvm(current, Workload.class, workload.name())) {
      for (int round = 0; round < rounds; round++) {
        before = Math.min(before, Double.parseDouble(earlierJvm.step()));
        now = Math.min(now, Double.parseDouble(currentJvm.step()));
      }
    }
    return "| %s | %s ms | %s ms | %s |"
        .formatted(workload.title(), number(before), number(now), number(now / before));
  }
}
