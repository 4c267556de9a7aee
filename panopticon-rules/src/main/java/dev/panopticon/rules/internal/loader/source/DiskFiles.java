package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Suggestion;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads rule files from the file system, and remembers what it saw so that changes are noticed. */
final class DiskFiles {
  private static final int MAX_NAMES = 1_000;

  private final ClusterFolder folder;
  private final FileParser parser;
  private final Problems problems;

  /** The content of each file that was looked for, or the reason why there is none. */
  private final Map<Path, String> seen = new LinkedHashMap<>();

  DiskFiles(ClusterFolder folder, FileParser parser, Problems problems) {
    this.folder = folder;
    this.parser = parser;
    this.problems = problems;
  }

  Map<Path, String> seen() {
    return seen;
  }

  /** Reads a file again, only to remember its content. */
  void reread(Path file, boolean isRoot) {
    try {
      if (isRoot || !isOutside(file)) {
        bytes(file);
      }
    } catch (IOException unreadable) {
      seen.putIfAbsent(file, nothing(unreadable));
    }
  }

  boolean isOutside(Path file) throws IOException {
    boolean isOutside = true;
    try {
      isOutside = !folder.allows(file);
    } finally {
      if (isOutside) {
        seen.putIfAbsent(file, "outside");
      }
    }
    return isOutside;
  }

  Optional<Mapping> read(Path file, Place place, String called) {
    return parser.once(file.toString(), () -> readFile(file, place, called));
  }

  private Optional<Mapping> readFile(Path file, Place place, String called) {
    try {
      byte[] content = bytes(file);
      if (isCalled(file)) {
        return parser.parse(content, file.toString(), place);
      }
      problems.add(
          Code.FILE, place, called + " is not a rule file: its name must end with .yaml or .yml");
    } catch (NoSuchFileException missing) {
      Optional<String> near = near(called, file).or(() -> Packs.meantBy(called));
      if (called.contains(" - ")) {
        refuseBareItem(place, called.replace("'", "").split(" ", 2)[0]);
        return Optional.empty();
      }
      problems.add(
          Code.FILE,
          place,
          "there is no file "
              + file
              + near.map(name -> "; did you mean '" + name + "'?")
                  .orElse(called.contains(" ") ? "; begin each item of a list with '- '" : ""),
          Notes.suggesting(
              near.flatMap(name -> Replacement.of(place, called.replace("'", ""), name))));
    } catch (IOException bad) {
      problems.add(
          Code.FILE,
          place,
          Files.isDirectory(file)
              ? called + " is a folder, not a file"
              : isDevice(file)
                  ? called + " is a device or a pipe, not a file"
                  : "%s cannot be read: %s".formatted(called, FileParser.cause(bad)));
    }
    return Optional.empty();
  }

  /** YAML appends the items of a list to a string above them that lacks its own '- '. */
  private void refuseBareItem(Place place, String first) {
    problems.add(
        Code.FILE,
        place.withLength(first.length()),
        "missing '- ' before the first file of the list",
        Notes.suggesting(Replacement.of(place, first, "- " + first)));
  }

  /**
   * Returns whether the name of a file, or of the target of a link, has the right ending: messages
   * must not quote lines of other files.
   */
  private static boolean isCalled(Path file) throws IOException {
    return file.toRealPath().toString().matches("(?is).*\\.ya?ml");
  }

  private static InputStream stream(Path file) throws IOException {
    if (isDevice(file)) {
      throw new FileSystemException(file.toString(), null, "it is a device or a pipe");
    }
    return Files.newInputStream(file);
  }

  /** Devices may never end, and pipes wait for a writer. */
  private static boolean isDevice(Path file) {
    return Files.exists(file) && !Files.isRegularFile(file) && !Files.isDirectory(file);
  }

  /** Reads a file, at most one byte more than is allowed, and remembers the first result. */
  private byte[] bytes(Path file) throws IOException {
    try (InputStream stream = stream(file)) {
      byte[] bytes = stream.readNBytes(FileParser.MAX_BYTES + 1);
      seen.putIfAbsent(file, "bytes: " + new String(bytes, StandardCharsets.ISO_8859_1));
      return bytes;
    } catch (IOException unreadable) {
      seen.putIfAbsent(file, nothing(unreadable));
      throw unreadable;
    }
  }

  private static String nothing(IOException why) {
    return "nothing: " + why.getClass().getSimpleName();
  }

  /** Returns the name of a file in the same folder that is nearly the same. */
  private Optional<String> near(String called, Path file) {
    String name = called.replace("'", "");
    Path parent = file.getParent() == null ? Path.of("") : file.getParent();
    if (name.contains("\\")) {
      return Optional.of(name.replace('\\', '/')).filter(this::isFileInside);
    }
    if (!called.startsWith("'") || !parent.equals(folder.path().normalize())) {
      return Optional.empty();
    }
    try (Stream<Path> files = Files.list(parent)) {
      List<String> names =
          files
              .limit(MAX_NAMES)
              .map(path -> path.getFileName().toString())
              .filter(other -> other.matches("(?is).*\\.ya?ml"))
              .sorted()
              .toList();
      return names.stream()
          .filter(other -> other.startsWith(name + "."))
          .findFirst()
          .or(() -> Suggestion.nearest(name, sameDigits(name, names)));
    } catch (IOException | UncheckedIOException unreadable) {
      return Optional.empty();
    }
  }

  private boolean isFileInside(String name) {
    try {
      Path file = folder.path().resolve(name);
      return folder.allows(file) && Files.isRegularFile(file);
    } catch (IOException unreadable) {
      return false;
    }
  }

  /** A missing {@code node1.yaml} is not meant by {@code node2.yaml}. */
  private static List<String> sameDigits(String name, List<String> names) {
    String digits = digits(name);
    return names.stream().filter(other -> digits(other).equals(digits)).toList();
  }

  private static String digits(String name) {
    return name.replaceAll("[^0-9]", "");
  }
}
