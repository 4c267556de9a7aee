package dev.panopticon.samples.benchmarks;

import dev.panopticon.samples.benchmarks.ChunkFile.Chunk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Writes a block of Prometheus's storage, with version 2 of its index. A day of 200 services has
 * 600 million samples, which is too much text to import with promtool for each run.
 */
final class StorageBlock {
  private static final int MAGIC = 0xBAAAD700;
  private static final int VERSION = 2;

  /** The id of a series is its position in the index, divided by this. */
  private static final int SERIES_ALIGNMENT = 16;

  private static final Label OF_ALL_SERIES = new Label("", "");
  private static final String META =
      """
      {"version":1,"ulid":"%1$s","minTime":%2$d,"maxTime":%3$d,\
      "compaction":{"level":1,"sources":["%1$s"]}}
      """;

  private final BitBuffer index = new BitBuffer().int32(MAGIC).bits(VERSION, 8);
  private final Map<String, Integer> symbols = new HashMap<>();
  private final Map<Label, List<Integer>> postings = new HashMap<>();

  /** A label in the order of the index. */
  record Label(String name, String value) implements Comparable<Label> {
    @Override
    public int compareTo(Label other) {
      return name.equals(other.name) ? value.compareTo(other.value) : name.compareTo(other.name);
    }
  }

  /** A series with a value for each scrape. */
  static final class Series {
    private static final Comparator<Series> ORDER =
        (one, other) -> Arrays.compare(one.labels, other.labels);

    private final Label[] labels;
    private final double[] values;

    Series(Stream<Label> labels, double[] values) {
      this.labels = labels.sorted().toArray(Label[]::new);
      this.values = values;
    }
  }

  private StorageBlock() {}

  /**
   * Writes the values in a range of indexes as a block in a server's data folder.
   *
   * @param startMillis the time of the values at index 0
   */
  static void write(Path data, List<Series> series, long startMillis, int from, int to)
      throws IOException {
    StorageBlock block = new StorageBlock();
    ChunkFile chunks = new ChunkFile(startMillis);
    int symbolsAt = block.addSymbols(series);
    int seriesAt = block.index.size();
    series.stream()
        .sorted(Series.ORDER)
        .forEachOrdered(one -> block.addSeries(one.labels, chunks.add(one.values, from, to)));
    block.finish(symbolsAt, seriesAt);

    String id = "%026d".formatted(to);
    Path folder = data.resolve(id);
    Files.write(
        Files.createDirectories(folder.resolve("chunks")).resolve("000001"), chunks.bytes());
    Files.write(folder.resolve("index"), block.index.bytes());
    Files.writeString(
        folder.resolve("meta.json"), META.formatted(id, chunks.millis(from), chunks.millis(to)));
  }

  private int addSymbols(List<Series> series) {
    symbols.put("", 0);
    for (Series one : series) {
      for (Label label : one.labels) {
        symbols.put(label.name(), 0);
        symbols.put(label.value(), 0);
      }
    }
    BitBuffer table = new BitBuffer().int32(symbols.size());
    int number = 0;
    for (String symbol : new TreeSet<>(symbols.keySet())) {
      symbols.put(symbol, number++);
      table.string(symbol);
    }
    return addSection(table);
  }

  private void addSeries(Label[] labels, List<Chunk> chunks) {
    Integer id = index.padTo(SERIES_ALIGNMENT).size() / SERIES_ALIGNMENT;
    postings.computeIfAbsent(OF_ALL_SERIES, first -> new ArrayList<>()).add(id);
    BitBuffer entry = new BitBuffer().unsigned(labels.length);
    for (Label label : labels) {
      postings.computeIfAbsent(label, first -> new ArrayList<>()).add(id);
      entry.unsigned(symbol(label.name())).unsigned(symbol(label.value()));
    }
    Chunk previous = chunks.get(0);
    long spanMillis = previous.lastMillis() - previous.firstMillis();
    entry.unsigned(chunks.size());
    entry.signed(previous.firstMillis()).unsigned(spanMillis).unsigned(previous.offset());
    for (Chunk chunk : chunks.subList(1, chunks.size())) {
      entry.unsigned(chunk.firstMillis() - previous.lastMillis()).unsigned(spanMillis);
      entry.signed(chunk.offset() - previous.offset());
      previous = chunk;
    }
    index.unsigned(entry.size()).withChecksum(entry);
  }

  private int symbol(String text) {
    return Objects.requireNonNull(symbols.get(text));
  }

  /** Adds the series of each label, and the table of contents. */
  private void finish(int symbolsAt, int seriesAt) {
    int postingsAt = index.padTo(Integer.BYTES).size();
    BitBuffer offsets = new BitBuffer().int32(postings.size());
    new TreeMap<>(postings)
        .forEach((label, ids) -> {
          BitBuffer list = new BitBuffer().int32(ids.size());
          ids.forEach(list::int32);
          offsets.unsigned(2).string(label.name()).string(label.value());
          offsets.unsigned(addSection(list));
        });
    int offsetsAt = addSection(offsets);
    BitBuffer contents = new BitBuffer();
    // The two sections of label indexes are not read, so they are empty.
    for (int at : List.of(symbolsAt, seriesAt, postingsAt, offsetsAt, postingsAt, offsetsAt)) {
      contents.bits(at, Long.SIZE);
    }
    index.withChecksum(contents);
  }

  /** Returns the position of the new section. */
  private int addSection(BitBuffer content) {
    int position = index.size();
    index.int32(content.size()).withChecksum(content);
    return position;
  }
}
