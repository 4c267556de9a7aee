package dev.panopticon.prometheus.internal.exchange;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class GzipBodyTest {
  private static final String TEXT = "m{a=\"b\"} 1\n".repeat(2_000);

  /** A body that arrives in pieces: what follows is never there yet. */
  private static final class Arriving extends ByteArrayInputStream {
    private final int most;

    Arriving(byte[] bytes, int most) {
      super(bytes);
      this.most = most;
    }

    @Override
    public synchronized int read(byte[] out, int from, int length) {
      return super.read(out, from, Math.min(length, most));
    }

    @Override
    public synchronized int available() {
      return 0;
    }
  }

  private static String read(byte[] packed, int most) throws IOException {
    try (InputStream body = new GzipBody(new Arriving(packed, most))) {
      return new String(body.readAllBytes(), ISO_8859_1);
    }
  }

  private static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(ISO_8859_1));
    }
    return bytes.toByteArray();
  }

  private static byte[] joined(byte[]... parts) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    for (byte[] part : parts) {
      all.writeBytes(part);
    }
    return all.toByteArray();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 7, 30, 1_000_000})
  void allMembers_areRead_howeverTheyArrive(int most) throws IOException {
    byte[] members = joined(gzip(TEXT), gzip(""), gzip("m 2\n"), gzip(TEXT));

    assertThat(read(members, most)).isEqualTo(TEXT + "m 2\n" + TEXT);
  }

  @Test
  void bodyThatIsCut_isRefused_unlessAMemberEndsThere() throws IOException {
    byte[] first = gzip("m 1\n");
    byte[] both = joined(first, gzip("m 2\n"));
    for (int length = 0; length < both.length; length++) {
      byte[] cut = Arrays.copyOf(both, length);
      if (length == first.length) {
        assertThat(read(cut, 5)).isEqualTo("m 1\n");
      } else {
        assertThatThrownBy(() -> read(cut, 5))
            .as("%d bytes", length)
            .isInstanceOf(EOFException.class);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"\0", "\n", "garbage", "\37", "\37\213", "a text that is longer than a head"})
  void whateverFollows_isRefused(String more) throws IOException {
    byte[] packed = joined(gzip("m 1\n"), more.getBytes(ISO_8859_1));

    assertThatThrownBy(() -> read(packed, 1_000)).isInstanceOf(IOException.class);
    assertThatThrownBy(() -> read(packed, 1)).isInstanceOf(IOException.class);
  }

  /** The head has an extra field, a name, a comment and a checksum of itself. */
  @ParameterizedTest
  @CsvSource({"0, true", "1, false"})
  void headWithAllThatItMayHave_isPassedOver_ifItsChecksumIsRight(int wrong, boolean isRight)
      throws IOException {
    String head = "\37\213\10\36\0\0\0\0\0\3" + "\3\0abc" + "name\0" + "comment\0";
    CRC32 crc = new CRC32();
    crc.update(head.getBytes(ISO_8859_1));
    long sum = crc.getValue() + wrong;
    byte[] checksum = {(byte) sum, (byte) (sum >> 8)};
    byte[] plain = gzip("m 1\n");
    byte[] packed =
        joined(head.getBytes(ISO_8859_1), checksum, Arrays.copyOfRange(plain, 10, plain.length));

    if (isRight) {
      assertThat(read(packed, 4)).isEqualTo("m 1\n");
    } else {
      assertThatThrownBy(() -> read(packed, 4)).isInstanceOf(ZipException.class);
    }
  }

  @Test
  void checksumOrLengthThatIsWrong_isNoticed() throws IOException {
    byte[] packed = gzip("m 1\n");
    for (int at = packed.length - 8; at < packed.length; at++) {
      byte[] flipped = packed.clone();
      flipped[at] ^= 1;
      assertThatThrownBy(() -> read(flipped, 9)).isInstanceOf(ZipException.class);
    }
  }
}
