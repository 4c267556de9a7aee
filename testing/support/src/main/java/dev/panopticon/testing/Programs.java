package dev.panopticon.testing;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds installed programs. If one is missing, the test is skipped, or fails under {@code CI=true}.
 */
public final class Programs {
  private Programs() {}

  /** Returns a program on the {@code PATH} whose Debian package has the same name. */
  public static Path require(String name) {
    return require(name, name);
  }

  /** Returns a program on the {@code PATH}. */
  public static Path require(String name, String debianPackage) {
    return onPath(name).orElseGet(() -> missing(name, debianPackage));
  }

  /** Returns a program on the {@code PATH} that Debian does not have. */
  public static Path requireOfConda(String name, String condaPackage) {
    return onPath(name)
        .orElseGet(
            () -> skipOrFail(name + " is not installed (conda-forge: " + condaPackage + ")"));
  }

  private static Optional<Path> onPath(String name) {
    return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
        .filter(folder -> !folder.isEmpty())
        .map(folder -> Path.of(folder, name))
        .filter(Files::isExecutable)
        .findFirst();
  }

  /** Returns an installed file that is not a program, such as a jar. */
  public static Path requireFile(Path file, String debianPackage) {
    return Files.exists(file) ? file : missing(file.toString(), debianPackage);
  }

  private static Path missing(String name, String debianPackage) {
    return skipOrFail(name + " is not installed (Debian: apt-get install " + debianPackage + ")");
  }

  static Path skipOrFail(String message) {
    return "true".equals(System.getenv("CI"))
        ? fail(message + "; it is required under CI=true")
        : abort(message + ": skipped");
  }
}
