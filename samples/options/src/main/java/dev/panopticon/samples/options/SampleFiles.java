package dev.panopticon.samples.options;

import static java.nio.file.FileVisitOption.FOLLOW_LINKS;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleTextException;
import dev.panopticon.core.sample.Snapshot;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Clock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recorded samples that are read from their files again for each fetch, as these may change. */
public final class SampleFiles implements SampleSource {
  private static final int MAX_LISTED = 3;
  private static final Pattern RECORDING = Pattern.compile("(?is)[^.].*\\.prom(\\.gz)?");

  private final Path path;
  private final Clock clock;
  private final boolean usesFileTimes;
  private final List<String> replicaLabels;

  private SampleFiles(Path path, Clock clock, boolean usesFileTimes, List<String> replicaLabels) {
    this.path = path;
    this.clock = clock;
    this.usesFileTimes = usesFileTimes;
    this.replicaLabels = List.copyOf(replicaLabels);
  }

  /**
   * Returns a source for a single fetch, which throws {@link CommandException} if a file cannot be
   * read. If no sample has a timestamp, all get the time at which the newest file was written: its
   * writer may have stopped long ago.
   *
   * @param option the option that names the path, for messages
   * @throws CommandException if there is no such file or folder
   */
  public static SampleSource once(
      String option, Path path, Clock clock, List<String> replicaLabels) {
    SampleFiles files = new SampleFiles(path, clock, true, replicaLabels);
    if (files.isMissing()) {
      files.readOrFail(option, List.of());
    }
    return queries -> files.readOrFail(option, queries).fetch(queries);
  }

  /**
   * Returns a source whose samples without timestamps are current.
   *
   * @param option the option that names the path, for messages
   * @throws CommandException if it cannot be read now
   */
  public static SampleFiles live(String option, Path path, Clock clock) {
    SampleFiles files = new SampleFiles(path, clock, false, List.of());
    files.readOrFail(option, List.of());
    return files;
  }

  /**
   * Returns a source whose samples without timestamps are as old as the newest file.
   *
   * @param option the option that names the path, for messages
   * @throws CommandException if it cannot be read now
   */
  public static SampleFiles liveWithFileTimes(String option, Path path, Clock clock) {
    SampleFiles files = new SampleFiles(path, clock, true, List.of());
    files.readOrFail(option, List.of());
    return files;
  }

  /** Returns this source with more labels that tell which of several servers stored a series. */
  public SampleFiles withReplicaLabels(List<String> labels) {
    return new SampleFiles(path, clock, usesFileTimes, labels);
  }

  /** Returns failed answers while the files cannot be read. */
  @Override
  public Snapshot fetch(Collection<Query> queries) {
    try {
      return read(queries).fetch(queries);
    } catch (IOException | SampleTextException unreadable) {
      Map<Query, Answer> answers = new LinkedHashMap<>();
      String cause = cause(unreadable);
      queries.forEach(query -> answers.put(query, Answer.failed(cause)));
      return new Snapshot(now(), answers);
    }
  }

  private RecordedSamples readOrFail(String option, Collection<Query> queries) {
    try {
      return read(queries);
    } catch (NoSuchFileException | FileNotFoundException bad) {
      throw CommandException.usage(option + ": " + cause(bad), whatToGive());
    } catch (SampleTextException bad) {
      throw CommandException.usage(
          option + ": " + cause(bad), "Correct the line, or record the file again.");
    } catch (IOException bad) {
      throw CommandException.usage(option + ": " + cause(bad));
    }
  }

  private RecordedSamples read(Collection<Query> queries) throws IOException {
    if (isMissing()) {
      throw new FileNotFoundException("file or folder '%s' does not exist".formatted(path));
    }
    return RecordedSamples.read(path, queries, usesFileTimes ? written() : now())
        .withReplicaLabels(replicaLabels);
  }

  private boolean isMissing() {
    return path.toString().isEmpty() || Files.notExists(path);
  }

  private static String cause(Exception bad) {
    return bad instanceof AccessDeniedException denied
        ? denied.getFile() + ": permission denied"
        : String.valueOf(bad.getMessage());
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  /** Returns the current time if files cannot be listed; then reading them fails as well. */
  private Instant written() {
    try (Stream<Path> files = Files.find(path, 2, this::isRecording, FOLLOW_LINKS)) {
      OptionalLong newest = files.mapToLong(SampleFiles::modified).max();
      return newest.isPresent() ? Instant.ofEpochMilli(newest.getAsLong()) : now();
    } catch (IOException | UncheckedIOException unreadable) {
      return now();
    }
  }

  private static long modified(Path file) {
    try {
      return Files.getLastModifiedTime(file).toMillis();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private boolean isRecording(Path file, BasicFileAttributes attributes) {
    return attributes.isRegularFile()
        && (file.equals(path) || RECORDING.matcher(file.getFileName().toString()).matches());
  }

  private String whatToGive() {
    List<Path> recordings = subfoldersWithSamples();
    return recordings.isEmpty()
        ? "Use a folder with JOB/INSTANCE.prom files, a folder with *.prom files, or one such file."
        : "Use one of its subfolders: " + list(recordings);
  }

  private List<Path> subfoldersWithSamples() {
    try (Stream<Path> files = Files.find(path, 3, (file, is) -> isScrape(file), FOLLOW_LINKS)) {
      return files
          .map(file -> path.resolve(path.relativize(file).getName(0)))
          .distinct()
          .sorted()
          .toList();
    } catch (IOException | UncheckedIOException unreadable) {
      return List.of();
    }
  }

  private boolean isScrape(Path file) {
    return file.getNameCount() == path.getNameCount() + 3 && file.toString().endsWith(".prom");
  }

  private static String list(List<Path> folders) {
    return Text.list(folders, MAX_LISTED, ", ", " or ");
  }
}
