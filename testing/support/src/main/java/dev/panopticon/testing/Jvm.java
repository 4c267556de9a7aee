package dev.panopticon.testing;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Builds commands that start another JVM of the JDK that runs the tests. */
public final class Jvm {
  /** These JVMs live for seconds, and the optimizing compiler would cost more than it saves. */
  private static final List<String> SHORT_RUN =
      List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC");

  private Jvm() {}

  /** Returns the {@code java} command with these arguments, in a list that may be added to. */
  public static List<String> command(String... arguments) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(SHORT_RUN);
    command.addAll(List.of(arguments));
    return command;
  }

  /** Returns a builder for {@code java} with these arguments. Errors go to standard output. */
  public static ProcessBuilder process(String... arguments) {
    return new ProcessBuilder(command(arguments)).redirectErrorStream(true);
  }
}
