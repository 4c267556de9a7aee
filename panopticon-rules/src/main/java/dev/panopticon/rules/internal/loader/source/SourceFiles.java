package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Opens the files of a cluster: those that its {@link ClusterFolder} allows, and packs on the class
 * path.
 */
public final class SourceFiles {
  /** Where the root file is. The files that it names are looked for in the same place. */
  private enum Origin {
    DISK,
    CLASS_PATH,
    PACKS,
    TEXT
  }

  private final ClusterFolder folder;
  private final Origin origin;
  private final Problems problems;
  private final SizeBudget budget;
  private final FileParser parser;
  private final DiskFiles disk;
  private final ClassPathFiles classPath;
  private final Map<String, List<String>> patterns = new HashMap<>();

  /** Returns the files of this root file; those that cannot be opened are reported. */
  public SourceFiles(Path root, Problems problems) {
    this(RootedPath.of(root), Origin.DISK, problems);
  }

  private SourceFiles(RootedPath root, Origin origin, Problems problems) {
    this.folder = ClusterFolder.of(root);
    this.origin = origin;
    this.problems = problems;
    this.budget = new SizeBudget(problems);
    this.parser = new FileParser(problems);
    this.disk = new DiskFiles(folder, parser, problems);
    this.classPath = new ClassPathFiles(parser, problems);
  }

  /**
   * Returns the files of a root file on the class path: includes are relative to it.
   *
   * @param location {@code classpath:rules/cluster.yaml}
   */
  public static SourceFiles onClassPath(String location, Problems problems) {
    RootedPath file = new RootedPath(resource(location), RootedPath.of(written(location)).root());
    String name = location.substring(ClassPathFiles.CLASSPATH.length());
    boolean isPack = Packs.has(name) && !ClassPath.has(name);
    return new SourceFiles(file, isPack ? Origin.PACKS : Origin.CLASS_PATH, problems);
  }

  /** Returns the files of rules that are given as a string. They can only include packs. */
  public static SourceFiles ofText(Problems problems) {
    return new SourceFiles(RootedPath.of(Path.of("")), Origin.TEXT, problems);
  }

  /** Returns the limit for the size of all files. */
  public SizeBudget budget() {
    return budget;
  }

  /**
   * Returns every {@code *.yaml} and {@code *.yml} in a folder and below it, by path; nothing that
   * is hidden. A folder that cannot be read is reported.
   */
  public static List<Path> filesBelow(Path folder, Problems problems) {
    RootedPath rooted = RootedPath.of(folder);
    return FolderListing.filesBelow(rooted.path(), problems).stream()
        .map(rooted::shareRootWith)
        .toList();
  }

  /** Returns whether a location is on the class path, and not a path: {@code classpath:NAME}. */
  public static boolean isOnClassPath(String location) {
    return location.startsWith(ClassPathFiles.CLASSPATH);
  }

  /** Returns the path of a location below the root of the class path. */
  public static Path resource(String location) {
    return written(location).normalize();
  }

  private static Path written(String location) {
    return Path.of(location.substring(ClassPathFiles.CLASSPATH.length()).replaceFirst("^/+", ""));
  }

  /** Resolves a relative name against the folder of the file that contains it. */
  public static String beside(String file, String name) {
    if (isOnClassPath(name) || name.startsWith("/") || name.contains("://")) {
      return name;
    }
    char separator = isOnClassPath(file) ? ':' : '/';
    return file.substring(0, file.lastIndexOf(separator) + 1) + name;
  }

  /** Opens the root file, which is on the class path. */
  public Optional<Mapping> open(String location) {
    Path file = resource(location);
    Place place = Place.whole(Source.of(ClassPathFiles.OWN + ClassPathFiles.name(file), ""));
    return counted(
        origin == Origin.PACKS
            ? classPath.rootPack(location)
            : classPath.resource(file, place, location),
        place);
  }

  /** Opens the root file. */
  public Optional<Mapping> open(Path root) {
    Path file = RootedPath.of(root).path();
    Place place = Place.whole(Source.of(file.toString(), ""));
    return counted(disk.read(file, place, file.toString()), place);
  }

  /** Opens a text of any size as the root file. */
  public Optional<Mapping> openText(String name, String text) {
    return counted(parser.parse(text, name), Place.whole(Source.of(name, "")));
  }

  /** Opens a text as the root file, within the limit on the size of a file. */
  public Optional<Mapping> openLimitedText(String name, String text) {
    Place place = Place.whole(Source.of(name, ""));
    return counted(parser.parse(text.getBytes(StandardCharsets.UTF_8), name, place), place);
  }

  /** Returns whether a file that could be included by this relative name does not exist. */
  public boolean lacks(String name) {
    if (isOnClassPath(name) || origin == Origin.PACKS) {
      return false;
    }
    Path file = folder.path().resolve(name).normalize();
    if (origin == Origin.DISK) {
      disk.reread(file, /* isRoot= */ false); // so that a watch notices when it appears
      return Files.notExists(file);
    }
    return origin == Origin.TEXT || !ClassPath.has(ClassPathFiles.name(file));
  }

  /** Opens an included file. */
  public Optional<Mapping> include(String name, Place place) {
    return counted(find(name, place), place);
  }

  private Optional<Mapping> counted(Optional<Mapping> file, Place place) {
    file.ifPresent(keys -> budget.add(keys, place));
    return file;
  }

  private Optional<Mapping> find(String name, Place place) {
    if (isOnClassPath(name)) {
      return classPath.pack(name, place);
    }
    try {
      if (!isAllowed(name, name, place)) {
        return Optional.empty();
      }
      Path file = folder.path().resolve(name).normalize();
      if (origin == Origin.PACKS) {
        return classPath.pack(ClassPathFiles.CLASSPATH + ClassPathFiles.name(file), place);
      }
      if (origin == Origin.CLASS_PATH) {
        problems.included(ClassPathFiles.OWN + ClassPathFiles.name(file), place);
        return classPath.resource(file, place, "'" + name + "'");
      }
      problems.included(file.toString(), place);
      return disk.read(file, place, "'" + name + "'");
    } catch (InvalidPathException | IOException bad) {
      problems.add(Code.FILE, place, "cannot open '%s': %s".formatted(name, FileParser.cause(bad)));
      return Optional.empty();
    }
  }

  /** Returns whether a file or folder may be read, and reports it as {@code written} if not. */
  private boolean isAllowed(String name, String written, Place place) throws IOException {
    if (origin == Origin.TEXT) {
      problems.add(
          Code.FILE,
          place,
          "rules from a string can only name shipped packs, like classpath:NAME.yaml; was '%s'"
              .formatted(written));
      return false;
    }
    Path file = folder.path().resolve(name).normalize();
    boolean isOutside =
        Path.of(name).isAbsolute()
            || name.contains("://")
            || (origin == Origin.DISK ? disk.isOutside(file) : !folder.allowsResource(file));
    if (isOutside) {
      problems.add(Code.FILE, place, folder.refusal(written));
    }
    return !isOutside;
  }

  /** Returns whether the name of an include is a pattern. */
  public static boolean isPattern(String name) {
    return !isOnClassPath(name) && FilePattern.isPattern(name);
  }

  /** Returns the sorted names of the files that match a pattern, or empty after an error. */
  public Optional<List<String>> match(String pattern, Place place) {
    try {
      if (!isAllowed(FilePattern.fixedPart(pattern), pattern, place)) {
        return Optional.empty();
      }
      if (origin == Origin.DISK) {
        return Optional.of(rememberedMatch(pattern));
      }
      problems.add(
          Code.FILE,
          place,
          "the class path cannot be searched for '%s'; name each file".formatted(pattern));
    } catch (InvalidPathException | IOException bad) {
      problems.add(
          Code.FILE, place, "cannot search for '%s': %s".formatted(pattern, FileParser.cause(bad)));
    }
    return Optional.empty();
  }

  private List<String> rememberedMatch(String pattern) throws IOException {
    try {
      List<String> names = FilePattern.match(folder, pattern);
      patterns.putIfAbsent(pattern, names);
      return names;
    } finally {
      patterns.putIfAbsent(pattern, List.of("the search failed"));
    }
  }

  /** Returns what was seen of the file system so far. Packs are not part of it. */
  public SeenFiles seen() {
    return new SeenFiles(disk.seen(), patterns);
  }

  /** Returns the present state of the files and patterns that were looked for before. */
  SeenFiles reread(Path root, SeenFiles before) {
    before
        .files()
        .keySet()
        .forEach(file -> disk.reread(file, file.equals(RootedPath.of(root).path())));
    for (String pattern : before.patterns().keySet()) {
      try {
        var _ = rememberedMatch(pattern);
      } catch (InvalidPathException | IOException remembered) {
        // The failure is part of what was seen.
      }
    }
    return seen();
  }
}
