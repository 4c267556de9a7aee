package dev.panopticon.prometheus.internal.exchange;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.util.zip.CRC32;
import java.util.zip.Inflater;
import java.util.zip.InflaterInputStream;
import java.util.zip.ZipException;

/**
 * The decompressed stream of a gzip body (RFC 1952), with all its members, to the end of the body.
 *
 * <p>Java's own {@link java.util.zip.GZIPInputStream} mistakes data that has not arrived yet for
 * the end, and ignores trailing garbage. This class throws an {@link EOFException} if the body is
 * truncated within a member, and a {@link ZipException} if it is damaged or followed by garbage.
 */
public final class GzipBody extends InflaterInputStream {
  private static final int BUFFER_BYTES = 8 * 1024;

  private static final int HAS_CHECKSUM = 2;
  private static final int HAS_EXTRA = 4;
  private static final int HAS_NAME = 8;
  private static final int HAS_COMMENT = 16;

  private final PushbackInputStream packed;
  private final CRC32 checksum = new CRC32();
  private boolean isAtEnd;

  /** Reads the head of the first member. */
  public GzipBody(InputStream packed) throws IOException {
    this(new PushbackInputStream(packed, BUFFER_BYTES));
  }

  private GzipBody(PushbackInputStream packed) throws IOException {
    super(packed, new Inflater(true), BUFFER_BYTES);
    this.packed = packed;
    readHead();
  }

  @Override
  public int read(byte[] out, int from, int length) throws IOException {
    while (!isAtEnd) {
      int count = super.read(out, from, length);
      if (count >= 0) {
        checksum.update(out, from, count);
        return count;
      }
      endMember();
    }
    return -1;
  }

  private void endMember() throws IOException {
    int unread = inf.getRemaining();
    packed.unread(buf, len - unread, unread);
    long expected = checksum.getValue();
    long size = inf.getBytesWritten() & 0xffff_ffffL;
    check(number(4) == expected && number(4) == size, "its checksum is wrong");
    int next = packed.read();
    if (next < 0) {
      isAtEnd = true;
    } else {
      packed.unread(next);
      inf.reset();
      readHead();
    }
  }

  private void readHead() throws IOException {
    checksum.reset();
    check(number(2) == 0x8b1f && number(1) == 8, "Not in GZIP format");
    int flags = (int) number(1);
    skip(6); // a time and a system
    if ((flags & HAS_EXTRA) != 0) {
      skip((int) number(2));
    }
    if ((flags & HAS_NAME) != 0) {
      skipText();
    }
    if ((flags & HAS_COMMENT) != 0) {
      skipText();
    }
    long expected = checksum.getValue() & 0xffff;
    check(
        (flags & HAS_CHECKSUM) == 0 || number(2) == expected, "the checksum of its head is wrong");
    checksum.reset();
  }

  private static void check(boolean isRight, String problem) throws ZipException {
    if (!isRight) {
      throw new ZipException(problem);
    }
  }

  private void skipText() throws IOException {
    while (next() != 0) {}
  }

  private void skip(int count) throws IOException {
    for (int i = 0; i < count; i++) {
      next();
    }
  }

  /** Reads a number whose lowest byte comes first. */
  private long number(int bytes) throws IOException {
    long number = 0;
    for (int i = 0; i < bytes; i++) {
      number |= (long) next() << (8 * i);
    }
    return number;
  }

  private int next() throws IOException {
    int next = packed.read();
    if (next < 0) {
      throw new EOFException("it ends within a member");
    }
    checksum.update(next);
    return next;
  }

  @Override
  public void close() throws IOException {
    inf.end();
    super.close();
  }
}
