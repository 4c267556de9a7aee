package dev.panopticon.rules.trial;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides which files a test may reference. They may lie above its folder, so only files with the
 * extension of rules or recordings are allowed. Otherwise the author of a test could have any file
 * opened, and see its lines in a message. A link counts as its target.
 */
final class ReferencedFiles {
  static final long MAX_BYTES = 1 << 26;

  private static final String RECORDING = ".prom";
  private static final int MAX_DEPTH = 2;

  private ReferencedFiles() {}

  /** Returns why a file is not allowed as a rule file. */
  static Optional<String> refusalAsRules(Path file) {
    try {
      String name = file.toRealPath().toString();
      return name.matches("(?is).*\\.ya?ml") || Files.isDirectory(file)
          ? Optional.empty()
          : Optional.of("must be a .yaml file");
    } catch (IOException missing) {
      return Optional.of("does not exist: paths are relative to the folder of this file");
    }
  }

  /**
   * Returns why a path is not allowed as a recording. A missing file is reported when it is opened.
   */
  static Optional<String> refusalAsRecording(Path path) {
    try (Stream<Path> below = Files.walk(path.toRealPath(), MAX_DEPTH)) {
      List<Path> files =
          below.filter(file -> Files.isDirectory(path) ? isRecording(file) : true).toList();
      long bytes = 0;
      for (Path file : files) {
        Path real = file.toRealPath();
        if (!isRecording(real) || !Files.isRegularFile(real)) {
          return Optional.of("must be a .prom file or a folder of .prom files");
        }
        bytes += Files.size(real);
      }
      return bytes > MAX_BYTES
          ? Optional.of("is larger than %d bytes".formatted(MAX_BYTES))
          : Optional.empty();
    } catch (IOException | UncheckedIOException missing) {
      return Optional.empty();
    }
  }

  private static boolean isRecording(Path file) {
    return file.toString().endsWith(RECORDING);
  }
}
