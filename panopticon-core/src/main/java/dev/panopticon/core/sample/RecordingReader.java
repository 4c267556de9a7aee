package dev.panopticon.core.sample;

import dev.panopticon.core.internal.text.ExpositionException;
import dev.panopticon.core.internal.text.ExpositionFile;
import dev.panopticon.core.internal.text.ExpositionReader;
import dev.panopticon.core.internal.text.NotTextException;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipException;

/** Reads a file or folder of recorded scrapes. */
final class RecordingReader {
  private static final Pattern RECORDING = Pattern.compile("(?is)(.+)\\.prom(\\.gz)?");

  /**
   * Files that are skipped without a remark: hidden files, those that macOS adds to archives, and
   * notes.
   */
  private static final Pattern OTHER = Pattern.compile("(?is)\\..*|__MACOSX|.*\\.(md|ya?ml|sh)");

  private static final String TOO_DEEP = "the folder of a job holds files, INSTANCE.prom";

  /** The memory of a sample and of its part of a status, from measurements. */
  private static final int BYTES_OF_A_SAMPLE = 700;

  private static final int BYTES_OF_A_LABEL = 110;

  /** Two bytes outside of Latin-1, and as many again for the name of a voter. */
  private static final int BYTES_OF_A_CHARACTER = 4;

  private final Path path;
  private final WantedSeries wanted;
  private final SeriesTable flat = new SeriesTable();
  private final List<Sample> scraped = new ArrayList<>();

  /**
   * Job and instance. The hash code of a record would generate code at the first call, which is
   * slow.
   */
  private final Set<List<String>> targets = new HashSet<>();

  private final Map<Labels, String> unreadable = new LinkedHashMap<>();
  private final List<Labels> missing = new ArrayList<>();
  private final List<String> remarks = new ArrayList<>();

  /** One instance for all equal label names and values: each host occurs in hundreds of series. */
  private final Map<String, String> texts = new HashMap<>();

  private long newest = Sample.NO_TIME;
  private int kept;
  private long bytes;

  /** Thrown when the selected samples do not fit into memory. */
  private static final class TooManyException extends IOException {
    private static final long serialVersionUID = 1L;

    TooManyException(Path path, int count, long memory) {
      super(
          "%s: the rules ask for more than %d samples, too many for %d MiB of memory: raise -Xmx"
              .formatted(path, count, memory >> 20));
    }
  }

  /**
   * Creates a reader for a file or folder.
   *
   * @param wanted the series to keep
   */
  RecordingReader(Path path, WantedSeries wanted) {
    this.path = path;
    this.wanted = wanted;
  }

  /** Returns the samples that scrapes hold, and those of flat files. */
  List<Sample> samples() {
    List<Sample> samples = new ArrayList<>(flat.samples());
    samples.addAll(scraped);
    return samples;
  }

  /** Returns the latest time of all samples, kept or not; empty if none has a time. */
  Optional<Instant> newest() {
    return newest == Sample.NO_TIME ? Optional.empty() : Optional.of(Instant.ofEpochMilli(newest));
  }

  /** Returns why scrapes could not be parsed, by the {@code up} that says so. */
  Map<Labels, String> unreadable() {
    return unreadable;
  }

  /** Returns the labels of each target whose file gave no samples. */
  List<Labels> missing() {
    return missing;
  }

  /** Returns messages about files that were ignored or look wrong. */
  List<String> remarks() {
    return remarks;
  }

  RecordingReader read() throws IOException {
    if (!Files.isDirectory(path)) {
      readFlat(path);
      return this;
    }
    boolean found = false;
    for (Path entry : sorted(path)) {
      if (OTHER.matcher(fileName(entry)).matches()) {
        continue;
      }
      if (!Files.isDirectory(entry)) {
        if (instance(entry).isPresent()) {
          readFlat(entry);
          found = true;
        }
        continue;
      }
      for (Path scrape : sorted(entry)) {
        Optional<String> instance = instance(scrape);
        if (instance.isPresent()) {
          readScrape(new Target(fileName(entry), instance.get()), scrape);
          found = true;
        }
      }
    }
    if (!found) {
      throw new NoSuchFileException(path.toString(), null, nothingFound());
    }
    return this;
  }

  private String nothingFound() {
    String text = "the folder holds no .prom file, nor folders with them";
    return remarks.stream()
        .filter(remark -> !remark.endsWith(TOO_DEEP))
        .findFirst()
        .map(remark -> text + "; " + remark)
        .orElse(text);
  }

  /** Returns the name of a recording without its ending. Other files get a remark. */
  private Optional<String> instance(Path file) {
    String name = fileName(file);
    if (OTHER.matcher(name).matches()) {
      return Optional.empty();
    }
    if (!Files.isRegularFile(file)) {
      remarks.add(
          file
              + " is ignored: "
              + (Files.isDirectory(file) ? TOO_DEEP : "it is neither a file nor a link to one"));
      return Optional.empty();
    }
    Matcher recording = RECORDING.matcher(name);
    if (recording.matches()) {
      return Optional.of(recording.group(1));
    }
    remarks.add(file + " is ignored: the name of a recording must end in .prom or .prom.gz");
    return Optional.empty();
  }

  private void readFlat(Path file) throws IOException {
    boolean hasTarget = false;
    try (ExpositionFile recording = new ExpositionFile(file)) {
      while (recording.next()) {
        ExpositionReader sample = recording.sample();
        hasTarget |= !Collections.disjoint(sample.labels(), Target.LABELS);
        int line = sample.line();
        read(sample, UnaryOperator.identity()).ifPresent(read -> flat.add(read, file, line));
      }
    } catch (ExpositionException bad) {
      throw new SampleTextException(bad.line(), VisibleText.of(bad.problem())).in(file);
    } catch (SampleTextException bad) {
      throw bad.in(file);
    } catch (FileSystemException | TooManyException bad) {
      throw bad;
    } catch (IOException bad) {
      throw new IOException(cause(file, bad), bad);
    }
    if (!hasTarget) {
      remarks.add(
          file
              + ": no sample has a label job or instance; save what an exporter serves as"
              + " JOB/INSTANCE.prom, and name the folder of JOB");
    }
  }

  private void readScrape(Target target, Path file) throws IOException {
    if (!targets.add(List.of(target.job(), target.instance()))) {
      remarks.add(file + " is ignored: another file has the same job and instance");
      return;
    }
    Map<Labels, Sample> series = new LinkedHashMap<>();
    try (ExpositionFile recording = new ExpositionFile(file)) {
      List<String> repeated = new ArrayList<>();
      while (recording.next()) {
        int line = recording.sample().line();
        Optional<Sample> read = read(recording.sample(), target::labelled);
        if (read.isPresent() && isRepeated(read.get(), series) && repeated.isEmpty()) {
          repeated.add(
              "%s:%d: the series %s has another value already: the first counts"
                  .formatted(file, line, read.get().labels()));
        }
      }
      remarks.addAll(repeated);
      if (Files.size(file) == 0) {
        remarks.add(
            file + " is empty, which counts as up: write 'down' into it if its scrape failed");
      }
      scraped.addAll(series.values());
      scraped.add(target.up(1));
    } catch (ExpositionException bad) {
      addUnreadable(target, "%s:%d: %s".formatted(file, bad.line(), VisibleText.of(bad.problem())));
    } catch (NotTextException bad) {
      addUnreadable(target, cause(file, bad));
    } catch (TooManyException bad) {
      throw bad;
    } catch (IOException bad) {
      missing.add(target.labels());
      remarks.add(cause(file, bad));
    }
  }

  private void addUnreadable(Target target, String problem) {
    Sample up = target.up(0);
    scraped.add(up);
    missing.add(target.labels());
    unreadable.put(up.labels(), "the scrape is unreadable: " + problem);
  }

  /** Returns the sample that a reader is at, if it is wanted. */
  private Optional<Sample> read(ExpositionReader sample, UnaryOperator<Labels> labelled)
      throws TooManyException {
    newest = Math.max(newest, sample.epochMillis());
    List<String> own = sample.labels();
    if (!wanted.mayContain(own.get(1))) {
      return Optional.empty();
    }
    if (wanted.needsTypes() && sample.isCounter() && !own.contains(WantedSeries.TYPE)) {
      own = Stream.concat(own.stream(), Stream.of(WantedSeries.TYPE, "counter")).toList();
    }
    Labels labels = labelled.apply(Labels.of(own));
    if (!wanted.contains(labels)) {
      return Optional.empty();
    }
    count(own);
    List<String> shared = new ArrayList<>(own);
    shared.replaceAll(this::shared);
    Labels series = labelled.apply(Labels.of(shared));
    return Optional.of(new Sample(series, sample.value(), sample.epochMillis()));
  }

  private String shared(String label) {
    String known = texts.putIfAbsent(label, label);
    if (known != null) {
      return known;
    }
    bytes += (long) BYTES_OF_A_CHARACTER * label.length();
    return label;
  }

  /** Refuses samples before they exhaust the memory. */
  private void count(List<String> namesAndValues) throws TooManyException {
    bytes += BYTES_OF_A_SAMPLE + BYTES_OF_A_LABEL * (namesAndValues.size() / 2);
    long memory = Runtime.getRuntime().maxMemory();
    if (bytes > memory) {
      throw new TooManyException(path, kept, memory);
    }
    kept++;
  }

  /**
   * Adds a sample as Prometheus does: the latest sample of a series wins, and the first on a tie.
   *
   * @return whether the series already had a different value for the same time
   */
  private static boolean isRepeated(Sample sample, Map<Labels, Sample> series) {
    Sample earlier = series.putIfAbsent(sample.labels(), sample);
    if (earlier != null && sample.epochMillis() > earlier.epochMillis()) {
      series.put(sample.labels(), sample);
    }
    return earlier != null
        && sample.epochMillis() == earlier.epochMillis()
        && Double.compare(sample.value(), earlier.value()) != 0;
  }

  private static String cause(Path file, IOException bad) {
    if (bad instanceof NotTextException notText) {
      return "%s:%d: not UTF-8 text: save it as UTF-8".formatted(file, notText.line());
    }
    if (bad instanceof AccessDeniedException) {
      return file + ": permission denied";
    }
    if (bad instanceof NoSuchFileException) {
      return file + ": there is no such file";
    }
    return bad instanceof EOFException || bad instanceof ZipException
        ? file + ": its gzip is broken, or cut off"
        : file + ": " + bad.getMessage();
  }

  private static String fileName(Path path) {
    Path name = path.getFileName();
    String text = name == null ? "" : name.toString();
    return text.contains("\uFFFD") ? decoded(path.toUri().getPath()) : text;
  }

  /** Returns the name in UTF-8 that a locale such as C could not decode: a URI has its bytes. */
  private static String decoded(String path) {
    String file = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    return file.substring(file.lastIndexOf('/') + 1);
  }

  private static List<Path> sorted(Path folder) throws IOException {
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    }
  }
}
