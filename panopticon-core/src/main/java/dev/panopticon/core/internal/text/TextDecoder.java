package dev.panopticon.core.internal.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/**
 * Decodes a text file that a user wrote: UTF-8 or UTF-16, with or without a byte-order mark.
 *
 * <p>Windows, PowerShell and spreadsheets write such files. Code pages such as Windows-1252 are
 * rejected, because they cannot be detected reliably.
 */
public final class TextDecoder {
  private static final String BYTE_ORDER_MARK = "\uFEFF";
  private static final int PART = 1 << 13;

  private final InputStream file;
  private final ByteBuffer bytes = ByteBuffer.allocate(PART);
  private final CharBuffer characters = CharBuffer.allocate(PART);
  private final CharsetDecoder decoder;
  private boolean isFirst = true;
  private boolean isAtEnd;
  private int line = 1;

  /**
   * Begins to decode a file.
   *
   * @param file is read in small parts, and not closed
   */
  public TextDecoder(InputStream file) throws IOException {
    this.file = file;
    byte[] begin = file.readNBytes(2);
    this.decoder = charset(begin).newDecoder();
    bytes.put(begin).flip();
  }

  /** Every supported format starts with ASCII, so a zero byte reveals UTF-16 without a mark. */
  private static Charset charset(byte[] begin) {
    if (begin.length < 2) {
      return StandardCharsets.UTF_8;
    }
    int both = (begin[0] & 0xFF) << 8 | (begin[1] & 0xFF);
    if (both == 0xFFFE || (begin[0] != 0 && begin[1] == 0)) {
      return StandardCharsets.UTF_16LE;
    }
    return both == 0xFEFF || (begin[0] == 0 && begin[1] != 0)
        ? StandardCharsets.UTF_16BE
        : StandardCharsets.UTF_8;
  }

  /**
   * Returns the whole text of a file, without its byte-order mark.
   *
   * @throws NotTextException if it is neither UTF-8 nor UTF-16
   */
  public static String decode(byte[] file) throws NotTextException {
    try {
      TextDecoder decoder = new TextDecoder(new ByteArrayInputStream(file));
      StringBuilder text = new StringBuilder(file.length);
      for (String part = decoder.next(); !part.isEmpty(); part = decoder.next()) {
        text.append(part);
      }
      return text.toString();
    } catch (NotTextException bad) {
      throw bad;
    } catch (IOException impossible) {
      throw new IllegalStateException("an array can be read", impossible);
    }
  }

  /**
   * Returns the next part of the text, a few thousand characters, or an empty string at the end.
   *
   * @throws NotTextException if the file is neither UTF-8 nor UTF-16
   */
  public String next() throws IOException {
    characters.clear();
    CoderResult result = decoder.decode(bytes, characters, isAtEnd);
    while (result.isUnderflow() && !isAtEnd) {
      readMore();
      result = decoder.decode(bytes, characters, isAtEnd);
    }
    String part = characters.flip().toString();
    for (int at = part.indexOf('\n'); at >= 0; at = part.indexOf('\n', at + 1)) {
      line++;
    }
    if (result.isError()) {
      throw new NotTextException(line);
    }
    boolean hasMark = isFirst && part.startsWith(BYTE_ORDER_MARK);
    isFirst = false;
    return hasMark ? part.substring(1) : part;
  }

  private void readMore() throws IOException {
    bytes.compact();
    int count = file.read(bytes.array(), bytes.position(), bytes.remaining());
    isAtEnd = count < 0;
    bytes.position(bytes.position() + Math.max(count, 0)).flip();
  }
}
