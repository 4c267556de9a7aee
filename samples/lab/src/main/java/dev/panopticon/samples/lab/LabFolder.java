package dev.panopticon.samples.lab;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The folder of the lab, with the metrics of a healthy cluster and of each fault.
 *
 * <p>A fault consists of the differences between its folder and {@code healthy}. Several faults are
 * merged series by series.
 */
public final class LabFolder {
  private static final String HEALTHY = "healthy";
  private static final String EXPECTED = "expected.yaml";
  private static final String SCRAPE = ".prom";

  private final Path folder;

  private LabFolder(Path folder) {
    this.folder = folder;
  }

  /**
   * A fault that can be turned on.
   *
   * @param name the name of its folder
   * @param words a sentence about what is broken
   */
  public record Fault(String name, String words) {}

  /**
   * Returns the lab in a folder.
   *
   * @throws NotDirectoryException if it holds no {@code healthy} cluster; its message says so
   */
  public static LabFolder at(Path folder) throws NotDirectoryException {
    if (!Files.isDirectory(folder.resolve(HEALTHY))) {
      throw new NotDirectoryException(
          "'%s' is not a lab: it has no folder '%s' with metrics".formatted(folder, HEALTHY));
    }
    return new LabFolder(folder);
  }

  /** Returns the faults, by name. */
  public List<Fault> faults() throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries
          .filter(entry -> Files.exists(entry.resolve(EXPECTED)))
          .filter(entry -> !entry.endsWith(HEALTHY))
          .sorted()
          .map(entry -> new Fault(entry.getFileName().toString(), words(entry.resolve(EXPECTED))))
          .toList();
    }
  }

  /** Returns the comment at the start of an {@code expected.yaml}. */
  private static String words(Path expected) {
    try (Stream<String> lines = Files.lines(expected)) {
      return lines.findFirst().map(line -> line.replaceFirst("^# *", "")).orElse("");
    } catch (IOException unreadable) {
      return "";
    }
  }

  /**
   * Returns the metrics of all exporters with some faults, by {@code JOB/INSTANCE.prom}. Dead
   * exporters are missing.
   *
   * @param faults names of faults
   */
  public Map<String, String> scrapes(Collection<String> faults) throws IOException {
    Map<String, String> healthy = scrapes(HEALTHY);
    Map<String, Optional<String>> merged = new TreeMap<>();
    healthy.forEach((name, text) -> merged.put(name, Optional.of(text)));
    for (String fault : faults) {
      Map<String, String> broken = scrapes(fault);
      healthy.forEach((name, text) ->
          merged.computeIfPresent(
              name,
              (same, before) -> {
                Optional<String> now = Optional.ofNullable(broken.get(name));
                return before.flatMap(
                    earlier -> now.map(text2 -> ScrapeMerger.of(text, earlier, text2)));
              }));
    }
    Map<String, String> alive = new TreeMap<>();
    merged.forEach((name, text) -> text.ifPresent(scrape -> alive.put(name, scrape)));
    return alive;
  }

  private Map<String, String> scrapes(String name) throws IOException {
    Path root = folder.resolve(name);
    Map<String, String> scrapes = new TreeMap<>();
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.filter(one -> one.toString().endsWith(SCRAPE)).toList()) {
        scrapes.put(root.relativize(file).toString(), Files.readString(file));
      }
    }
    return scrapes;
  }
}
