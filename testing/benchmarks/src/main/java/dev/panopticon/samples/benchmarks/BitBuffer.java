package dev.panopticon.samples.benchmarks;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.zip.CRC32C;

/** Writes the primitive types of Prometheus's storage format. Only bits may start within a byte. */
final class BitBuffer {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private int pending;
  private int pendingBits;

  /** Appends the lowest bits of a value, starting with the highest of them. */
  BitBuffer bits(long value, int count) {
    for (int bit = count - 1; bit >= 0; bit--) {
      pending = (pending << 1) | (int) ((value >>> bit) & 1);
      if (++pendingBits == Byte.SIZE) {
        out.write(pending);
        pendingBits = 0;
      }
    }
    return this;
  }

  BitBuffer int32(int value) {
    return bits(value, Integer.SIZE);
  }

  /** Appends an integer of variable length. */
  BitBuffer unsigned(long value) {
    long rest = value;
    for (; rest > 0x7F; rest >>>= 7) {
      out.write((int) rest | 0x80);
    }
    out.write((int) rest);
    return this;
  }

  /** Appends an integer of variable length with its sign in the lowest bit. */
  BitBuffer signed(long value) {
    return unsigned((value << 1) ^ (value >> 63));
  }

  BitBuffer string(String text) {
    byte[] encoded = text.getBytes(UTF_8);
    unsigned(encoded.length);
    out.writeBytes(encoded);
    return this;
  }

  /** Appends another buffer, and then its checksum. */
  BitBuffer withChecksum(BitBuffer content) {
    byte[] bytes = content.bytes();
    CRC32C checksum = new CRC32C();
    checksum.update(bytes);
    out.writeBytes(bytes);
    return int32((int) checksum.getValue());
  }

  /** Appends zeros up to a multiple of this many bytes. */
  BitBuffer padTo(int multiple) {
    while (pendingBits > 0 || size() % multiple != 0) {
      bits(0, Byte.SIZE - pendingBits);
    }
    return this;
  }

  int size() {
    return out.size();
  }

  byte[] bytes() {
    return out.toByteArray();
  }
}
