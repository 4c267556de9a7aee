package dev.panopticon.samples.benchmarks;

import static dev.panopticon.samples.benchmarks.Results.median;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Measures the run time of whole processes: the command line on recorded samples. */
final class ColdStart {
  static final String JAVA = Path.of(System.getProperty("java.home"), "bin/java").toString();

  static final Path JAR = Path.of("samples/cli/target/panopticon.jar");
  private static final Path LAUNCHER = Path.of("samples/cli/target/panopticon");
  private static final List<String> STATUS =
      List.of("status", "rules/swarm-cluster.yaml", "--samples", "samples/lab/leader-lost");
  private static final int CRITICAL = 2;

  private final int rounds;

  ColdStart(int rounds) {
    this.rounds = rounds;
  }

  /**
   * Median milliseconds of a process: an empty main method, {@code status} from the jar, and {@code
   * status} from the launcher with its class-data archive.
   */
  record Processes(double empty, double jar, double launcher) {}

  /** Returns whether the command line is built, and this is the root of the repository. */
  static boolean isBuilt() {
    return Files.isRegularFile(JAR);
  }

  /** Measures all three in turn. */
  Processes measure() throws IOException, InterruptedException {
    try (TempFolder temp = TempFolder.create()) {
      Path folder = temp.path();
      copy(EmptyMain.class, folder);
      double[][] millis = new double[3][rounds];
      for (int round = 0; round < rounds; round++) {
        millis[0][round] =
            run(List.of(JAVA, "-cp", folder.toString()), List.of(EmptyMain.class.getName()), 0);
        millis[1][round] = jar();
        millis[2][round] = launcher();
      }
      return new Processes(median(millis[0]), median(millis[1]), median(millis[2]));
    }
  }

  /** Returns the milliseconds of one {@code status} from the jar. */
  static double jar() throws IOException, InterruptedException {
    return run(List.of(JAVA, "-jar", JAR.toString()), STATUS, CRITICAL);
  }

  /** Returns the milliseconds of one {@code status} from the launcher. */
  static double launcher() throws IOException, InterruptedException {
    return run(List.of(LAUNCHER.toString()), STATUS, CRITICAL);
  }

  /** Copies a class file to an empty folder, as a large class path slows down the start. */
  private static void copy(Class<?> type, Path folder) throws IOException {
    String name = type.getName().replace('.', '/') + ".class";
    Path copy = folder.resolve(name);
    Files.createDirectories(copy.getParent());
    try (InputStream bytes = type.getClassLoader().getResourceAsStream(name)) {
      Files.write(copy, Objects.requireNonNull(bytes).readAllBytes());
    }
  }

  private static double run(List<String> program, List<String> arguments, int expectedCode)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(program);
    command.addAll(arguments);
    ProcessBuilder process = new ProcessBuilder(command);
    process.environment().put("JAVA_HOME", System.getProperty("java.home"));
    process.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD);
    long begin = System.nanoTime();
    int code = process.start().waitFor();
    double millis = (System.nanoTime() - begin) / 1e6;
    if (code != expectedCode) {
      throw new IllegalStateException("%s ended with %d".formatted(command, code));
    }
    return millis;
  }
}
