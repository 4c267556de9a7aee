package dev.panopticon.core.sample;

import dev.panopticon.core.internal.text.ExpositionException;
import dev.panopticon.core.internal.text.ExpositionReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The latest sample of each series, collected from one or several texts. */
final class SeriesTable {
  private final Map<Labels, Entry> series = new LinkedHashMap<>();

  /** A sample and its location in a file, for messages. */
  private record Entry(Sample sample, @Nullable Path file, int line) {
    String place() {
      return file == null ? "line " + line : file + ":" + line;
    }
  }

  /**
   * Reads a text.
   *
   * @throws SampleTextException if a line is not in the exposition format, or repeats a series
   *     without another timestamp
   */
  void read(String text) {
    try {
      ExpositionReader reader = ExpositionReader.ofFile(text);
      while (reader.next()) {
        Labels labels = Labels.of(reader.labels());
        add(new Sample(labels, reader.value(), reader.epochMillis()), null, reader.line());
      }
    } catch (ExpositionException bad) {
      throw new SampleTextException(bad.line(), VisibleText.of(bad.problem()));
    }
  }

  /**
   * Adds a sample.
   *
   * @param file where it comes from, for messages
   * @throws SampleTextException if it repeats a series without another timestamp
   */
  void add(Sample sample, @Nullable Path file, int line) {
    Entry entry = new Entry(sample, file, line);
    Entry earlier = series.putIfAbsent(sample.labels(), entry);
    if (earlier == null) {
      return;
    }
    if (!differInTime(earlier.sample(), sample)) {
      throw new SampleTextException(
          entry.line(),
          "the series %s is on %s already: remove one of them, or give them different timestamps"
              .formatted(sample.labels(), earlier.place()));
    }
    if (sample.epochMillis() > earlier.sample().epochMillis()) {
      series.put(sample.labels(), entry);
    }
  }

  private static boolean differInTime(Sample one, Sample other) {
    return one.epochMillis() != Sample.NO_TIME
        && other.epochMillis() != Sample.NO_TIME
        && one.epochMillis() != other.epochMillis();
  }

  /** Returns the samples in the order in which their series were met. */
  List<Sample> samples() {
    List<Sample> samples = new ArrayList<>(series.size());
    for (Entry entry : series.values()) {
      samples.add(entry.sample());
    }
    return samples;
  }
}
