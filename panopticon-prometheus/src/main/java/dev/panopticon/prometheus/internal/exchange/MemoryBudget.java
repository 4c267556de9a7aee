package dev.panopticon.prometheus.internal.exchange;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory that all responses of one fetch may take together. It keeps servers from exhausting
 * the memory of the host application. Thread-safe.
 */
public final class MemoryBudget {
  /** Parsed data with many short strings needs up to six times the size of its response. */
  private static final int PART_OF_THE_MEMORY = 8;

  private final long bytes;
  private final AtomicLong left;

  /** The bytes that were taken through this object, and not through another part. */
  private final AtomicLong own = new AtomicLong();

  /** Begins with so many bytes. */
  public MemoryBudget(long bytes) {
    this(bytes, new AtomicLong(bytes));
  }

  private MemoryBudget(long bytes, AtomicLong left) {
    this.bytes = bytes;
    this.left = left;
  }

  /**
   * Returns a view of this budget for responses that may be {@linkplain #giveAllBack discarded}.
   */
  public MemoryBudget part() {
    return new MemoryBudget(bytes, left);
  }

  /** Stops counting all bytes that were taken through this object. */
  public void giveAllBack() {
    left.addAndGet(own.getAndSet(0));
  }

  /** Returns an eighth of the memory that this process may ever have. */
  public static MemoryBudget ofThisProcess() {
    return new MemoryBudget(Runtime.getRuntime().maxMemory() / PART_OF_THE_MEMORY);
  }

  /**
   * Thrown when the responses are too large together. The message says what to do, and can follow
   * the name of a server.
   */
  public static final class SpentException extends IOException {
    private static final long serialVersionUID = 1L;

    private SpentException(long bytes) {
      super(
          "all answers together are larger than %d MiB, an eighth of the %d MiB of this process: query less, or raise -Xmx"
              .formatted(bytes >> 20, (bytes * PART_OF_THE_MEMORY) >> 20));
    }
  }

  /**
   * Returns a body whose bytes count from now on, for what is read from it is kept. Reading throws
   * {@link SpentException} if the budget is exceeded.
   */
  public InputStream limit(InputStream body) {
    return new Counted(body);
  }

  /** Counts bytes that stay in memory after their body is closed. */
  public void take(long count) throws SpentException {
    own.addAndGet(count);
    if (left.addAndGet(-count) < 0) {
      throw new SpentException(bytes);
    }
  }

  private final class Counted extends FilterInputStream {

    private Counted(InputStream body) {
      super(body);
    }

    @Override
    public int read() throws IOException {
      int next = super.read();
      take(next < 0 ? 0 : 1);
      return next;
    }

    @Override
    public int read(byte[] into, int from, int most) throws IOException {
      int count = super.read(into, from, most);
      take(Math.max(0, count));
      return count;
    }
  }
}
