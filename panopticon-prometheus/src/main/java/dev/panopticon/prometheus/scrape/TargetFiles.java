package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.text.Text;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * One or several files that list targets. A file that breaks keeps its last valid list; one that is
 * deleted takes its targets along, as in Prometheus. Thread-safe.
 */
final class TargetFiles {
  private static final int MAX_BYTES = 16 << 20;

  private final Path pattern;
  private final Function<TargetGroup, List<ScrapeTarget>> targets;
  private final Map<Path, Known> known = new LinkedHashMap<>();

  /**
   * The content of a file when it was last read. If that was invalid, the targets are from an
   * earlier version.
   */
  private record Known(ByteBuffer text, List<ScrapeTarget> targets, Optional<String> problem) {}

  private static final Known NOTHING =
      new Known(ByteBuffer.allocate(0), List.of(), Optional.empty());

  /**
   * A problem with a target file.
   *
   * @param isUnlisted whether its targets are unknown, because there is no earlier valid version
   *     either
   */
  record Problem(String text, boolean isUnlisted) {
    Problem ofJob(String job) {
      return new Problem("job " + job + ": " + text, isUnlisted);
    }
  }

  /**
   * Creates the list without reading any file.
   *
   * @param targets throws IllegalArgumentException if a group is invalid
   */
  TargetFiles(Path pattern, Function<TargetGroup, List<ScrapeTarget>> targets) {
    this.pattern = pattern;
    this.targets = targets;
  }

  /** Returns the targets, and reports the problems with the files. */
  synchronized List<ScrapeTarget> read(Consumer<Problem> problems) {
    List<Path> files = files(problems);
    known.keySet().retainAll(files);
    List<ScrapeTarget> all = new ArrayList<>();
    for (Path file : files) {
      Known now = read(file, known.getOrDefault(file, NOTHING));
      known.put(file, now);
      now.problem()
          .ifPresent(problem ->
              problems.accept(new Problem("target file " + problem, now.targets().isEmpty())));
      all.addAll(now.targets());
    }
    return all;
  }

  private List<Path> files(Consumer<Problem> problems) {
    Path name = pattern.getFileName();
    if (name == null || !name.toString().contains("*")) {
      return List.of(pattern);
    }
    Path folder = pattern.toAbsolutePath().getParent();
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, name.toString())) {
      found.forEach(files::add);
    } catch (IOException unreadable) {
      problems.accept(
          new Problem(
              "target files %s: the folder cannot be read".formatted(pattern), known.isEmpty()));
      return List.copyOf(known.keySet());
    }
    if (files.isEmpty()) {
      problems.accept(new Problem("target files %s: there is none".formatted(pattern), true));
    }
    files.sort(null);
    return files;
  }

  private Known read(Path file, Known before) {
    try {
      byte[] text = content(file);
      boolean isSame = text.length > 0 && ByteBuffer.wrap(text).equals(before.text());
      return isSame ? before : parsed(file, text, before);
    } catch (NoSuchFileException deleted) {
      return new Known(NOTHING.text(), List.of(), Optional.of(file + ": there is no such file"));
    } catch (IOException unreadable) {
      // Whatever comes next is to be read, also if it is the same as before.
      return new Known(
          NOTHING.text(), before.targets(), Optional.of(stays(cause(file, unreadable), before)));
    }
  }

  private static byte[] content(Path file) throws IOException {
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new IOException("it is not a regular file");
    }
    if (Files.size(file) > MAX_BYTES) {
      throw new IOException("it is larger than 16 MiB");
    }
    return Files.readAllBytes(file);
  }

  private Known parsed(Path file, byte[] text, Known before) {
    try {
      List<ScrapeTarget> read = new ArrayList<>();
      TargetFileParser.read(file, text, group -> read.addAll(targets.apply(group)));
      return new Known(ByteBuffer.wrap(text), List.copyOf(read), Optional.empty());
    } catch (BadScrapeException bad) {
      return new Known(
          ByteBuffer.wrap(text), before.targets(), Optional.of(stays(bad.problem(), before)));
    }
  }

  private static String stays(String problem, Known before) {
    return before.targets().isEmpty()
        ? problem
        : problem
            + "; the last valid list stays in use, "
            + Text.count(before.targets().size(), "target");
  }

  private static String cause(Path file, IOException unreadable) {
    return unreadable instanceof AccessDeniedException
        ? file + ": permission denied"
        : file + ": it cannot be read: " + unreadable.getMessage();
  }
}
