package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Lists the YAML files below a folder. */
final class FolderListing {
  private FolderListing() {}

  /**
   * Returns every {@code *.yaml} and {@code *.yml} in a folder and below it, by path; nothing that
   * is hidden. A folder that cannot be read is reported.
   */
  static List<Path> filesBelow(Path folder, Problems problems) {
    try (Stream<Path> below = Files.walk(walked(folder))) {
      Path root = walked(folder);
      return below
          .map(file -> folder.resolve(root.relativize(file)))
          .filter(file -> file.toString().matches("(?is).*\\.ya?ml"))
          .filter(file -> isShown(folder.relativize(file)) && Files.isRegularFile(file))
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException bad) {
      problems.add(
          Code.FILE,
          Place.whole(Source.of(folder.toString(), "")),
          "cannot read the folder: " + bad.getMessage());
      return List.of();
    }
  }

  /** A walk follows no link, not even the one that it begins with. */
  private static Path walked(Path folder) throws IOException {
    return Files.isSymbolicLink(folder) ? folder.toRealPath() : folder;
  }

  private static boolean isShown(Path below) {
    return StreamSupport.stream(below.spliterator(), false)
        .noneMatch(name -> name.toString().startsWith("."));
  }
}
