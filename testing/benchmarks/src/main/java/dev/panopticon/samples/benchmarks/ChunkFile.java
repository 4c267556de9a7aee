package dev.panopticon.samples.benchmarks;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * The samples of a {@link StorageBlock}, in Prometheus's XOR encoding. Series with the same array
 * of values share their chunks, which the server still decodes for each of them.
 */
final class ChunkFile {
  static final int STEP_MILLIS = 15_000;
  static final int SAMPLES_PER_CHUNK = 120;

  private static final int MAGIC = 0x85BD40DD;
  private static final int VERSION = 1;
  private static final int XOR_ENCODING = 1;

  private final BitBuffer file = new BitBuffer().int32(MAGIC).bits(VERSION, 8).padTo(8);
  private final IdentityHashMap<double[], List<Chunk>> written = new IdentityHashMap<>();
  private final long startMillis;

  /** The times of a chunk's first and last sample, and its position in the file. */
  record Chunk(long firstMillis, long lastMillis, long offset) {}

  ChunkFile(long startMillis) {
    this.startMillis = startMillis;
  }

  /** Returns the chunks of the values in a range of indexes, which must fill whole chunks. */
  List<Chunk> add(double[] values, int from, int to) {
    return written.computeIfAbsent(values, first -> write(values, from, to));
  }

  private List<Chunk> write(double[] values, int from, int to) {
    List<Chunk> chunks = new ArrayList<>();
    for (int first = from; first < to; first += SAMPLES_PER_CHUNK) {
      chunks.add(new Chunk(millis(first), millis(first + SAMPLES_PER_CHUNK - 1), file.size()));
      BitBuffer chunk = encode(values, first);
      file.unsigned(chunk.size() - 1L).withChecksum(chunk); // the encoding's byte does not count
    }
    return chunks;
  }

  private BitBuffer encode(double[] values, int first) {
    BitBuffer chunk = new BitBuffer().bits(XOR_ENCODING, 8).bits(SAMPLES_PER_CHUNK, 16);
    chunk.signed(millis(first)).bits(Double.doubleToLongBits(values[first]), 64);
    int leading = Long.SIZE;
    int trailing = 0;
    for (int i = first + 1; i < first + SAMPLES_PER_CHUNK; i++) {
      if (i == first + 1) {
        chunk.unsigned(STEP_MILLIS);
      } else {
        chunk.bits(0, 1); // the same step as before
      }
      long change = Double.doubleToLongBits(values[i]) ^ Double.doubleToLongBits(values[i - 1]);
      if (change == 0) {
        chunk.bits(0, 1);
        continue;
      }
      if (Long.numberOfLeadingZeros(change) >= leading
          && Long.numberOfTrailingZeros(change) >= trailing) {
        chunk.bits(0b10, 2); // the changed bits lie within those of the last change
      } else {
        leading = Math.min(31, Long.numberOfLeadingZeros(change));
        trailing = Long.numberOfTrailingZeros(change);
        chunk.bits(0b11, 2).bits(leading, 5).bits(64L - leading - trailing, 6);
      }
      chunk.bits(change >>> trailing, Long.SIZE - leading - trailing);
    }
    return chunk.padTo(1);
  }

  /** Returns the time of the value at an index. */
  long millis(int index) {
    return startMillis + (long) index * STEP_MILLIS;
  }

  byte[] bytes() {
    return file.bytes();
  }
}
