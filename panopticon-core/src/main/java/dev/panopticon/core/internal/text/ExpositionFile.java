package dev.panopticon.core.internal.text;

import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;

/**
 * Reads the samples of a saved file: UTF-8 or UTF-16 text, optionally compressed with gzip.
 *
 * <p>Only a few thousand lines are in memory at a time, so that the size of the file does not
 * matter.
 */
public final class ExpositionFile implements Closeable {
  private static final int BLOCK = 1 << 18;

  /** A label value may span lines, so a missing closing quote could otherwise exhaust memory. */
  private static final int MAX_BLOCK_LENGTH = 1 << 22;

  private static final int MAX_PIPE_BYTES = 64 << 20;

  private final boolean isOpenMetrics;
  private final InputStream bytes;
  private final TextDecoder text;
  private final StringBuilder unread = new StringBuilder();
  private ExpositionReader lines = ExpositionReader.ofFile("");

  /** A way to read the same bytes twice. */
  private interface Bytes {
    InputStream open() throws IOException;
  }

  /**
   * Opens a file.
   *
   * @throws NotTextException if it is neither UTF-8 nor UTF-16
   */
  public ExpositionFile(Path path) throws IOException {
    Bytes file = Files.isRegularFile(path) ? () -> Files.newInputStream(path) : pipe(path);
    this.isOpenMetrics = isOpenMetrics(file);
    this.bytes = unpacked(file);
    this.text = new TextDecoder(bytes);
  }

  private static Bytes pipe(Path path) throws IOException {
    try (InputStream pipe = Files.newInputStream(path)) {
      byte[] content = pipe.readNBytes(MAX_PIPE_BYTES + 1);
      if (content.length > MAX_PIPE_BYTES) {
        throw new IOException("larger than 64 MiB, and not a regular file: save it as one");
      }
      return () -> new ByteArrayInputStream(content);
    }
  }

  private static boolean isOpenMetrics(Bytes file) throws IOException {
    try (InputStream bytes = unpacked(file)) {
      TextDecoder text = new TextDecoder(bytes);
      String before = "";
      String last = text.next();
      for (String part = text.next(); !part.isEmpty(); part = text.next()) {
        before = last;
        last = part;
      }
      return ExpositionReader.isOpenMetrics(before + last);
    }
  }

  private static InputStream unpacked(Bytes file) throws IOException {
    InputStream bytes = new BufferedInputStream(file.open());
    bytes.mark(2);
    boolean isPacked = bytes.read() == 0x1F && bytes.read() == 0x8B;
    bytes.reset();
    return isPacked ? new GZIPInputStream(bytes, 1 << 13) : bytes;
  }

  /**
   * Advances to the next sample.
   *
   * @return whether there is one
   * @throws ExpositionException if its line or an earlier line is invalid
   */
  public boolean next() throws IOException {
    while (!lines.next()) {
      String block = nextLines();
      if (block.isEmpty()) {
        return false;
      }
      lines = ExpositionReader.ofLines(block, isOpenMetrics, lines.line());
    }
    return true;
  }

  /** Returns the reader that is at this sample. */
  public ExpositionReader sample() {
    return lines;
  }

  private String nextLines() throws IOException {
    int end = 0;
    for (int size = BLOCK; end == 0 && size <= MAX_BLOCK_LENGTH && isLongerThan(size); size *= 2) {
      end = endOfLines(unread);
    }
    if (end == 0 && unread.length() > MAX_BLOCK_LENGTH) {
      throw new ExpositionException(
          lines.line() + 1,
          "the line has more than %d characters: is a line feed or a '\"' missing?"
              .formatted(MAX_BLOCK_LENGTH));
    }
    String block = end == 0 ? unread.toString() : unread.substring(0, end);
    unread.delete(0, block.length());
    return block;
  }

  private boolean isLongerThan(int length) throws IOException {
    while (unread.length() <= length) {
      String part = text.next();
      if (part.isEmpty()) {
        return false;
      }
      unread.append(part);
    }
    return true;
  }

  /** Returns the end of the last complete line. A label value may contain line feeds. */
  private static int endOfLines(CharSequence text) {
    int end = 0;
    boolean isQuoted = false;
    boolean isComment = false;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c == '\n' && !isQuoted) {
        end = i + 1;
        isComment = false;
      } else if (c == '#' && !isQuoted) {
        isComment = true;
      } else if (c == '"' && !isComment) {
        isQuoted = !isQuoted;
      } else if (c == '\\' && isQuoted) {
        i++;
      }
    }
    return end;
  }

  @Override
  public void close() throws IOException {
    bytes.close();
  }
}
