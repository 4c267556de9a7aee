package dev.panopticon.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.RemoteWrite.Message;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/** Reads all samples of a Prometheus by remote read, the only API that shows staleness markers. */
public final class RemoteRead {
  private static final int MATCHES_PATTERN = 2;

  private RemoteRead() {}

  /** A sample or a staleness marker. */
  public record Point(long epochMillis, double value, boolean isStale) {}

  /** Passes the labels and points of each series to an action. */
  public static void all(URI server, BiConsumer<Map<String, String>, List<Point>> action)
      throws IOException, InterruptedException {
    Message matcher = new Message().whole(1, MATCHES_PATTERN).text(2, "__name__").text(3, ".+");
    Message query = new Message().whole(1, 0).whole(2, Long.MAX_VALUE / 2).add(3, matcher);
    HttpResponse<byte[]> response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(server.resolve("/api/v1/read"))
                    .POST(
                        BodyPublishers.ofByteArray(
                            RemoteWrite.snappy(new Message().add(1, query).toBytes())))
                    .build(),
                BodyHandlers.ofByteArray());
    assertThat(response.statusCode()).isEqualTo(200);
    ByteBuffer results = unsnappy(ByteBuffer.wrap(response.body()).order(ByteOrder.LITTLE_ENDIAN));
    results.get(); // the tag of the only result
    for (ByteBuffer result = block(results); result.hasRemaining(); ) {
      result.get();
      series(block(result), action);
    }
  }

  private static void series(
      ByteBuffer series, BiConsumer<Map<String, String>, List<Point>> action) {
    Map<String, String> labels = new HashMap<>();
    List<Point> points = new ArrayList<>();
    while (series.hasRemaining()) {
      int field = series.get() >> 3;
      ByteBuffer content = block(series);
      if (field == 1) {
        labels.put(text(content), text(content));
      } else if (field == 2) {
        long bits = 0; // The value 0 is left out.
        if (content.get() >> 3 == 1) {
          bits = content.getLong();
          content.get();
        }
        boolean isStale = bits == Double.doubleToRawLongBits(RemoteWrite.STALE);
        points.add(new Point(varint(content), Double.longBitsToDouble(bits), isStale));
      }
    }
    action.accept(labels, points);
  }

  private static String text(ByteBuffer message) {
    message.get();
    return UTF_8.decode(block(message)).toString();
  }

  private static ByteBuffer block(ByteBuffer message) {
    int length = (int) varint(message);
    ByteBuffer block = message.slice(message.position(), length).order(ByteOrder.LITTLE_ENDIAN);
    message.position(message.position() + length);
    return block;
  }

  private static long varint(ByteBuffer bytes) {
    long value = 0;
    for (int shift = 0; ; shift += 7) {
      byte next = bytes.get();
      value |= (long) (next & 127) << shift;
      if (next >= 0) {
        return value;
      }
    }
  }

  /** Unpacks the Snappy format: the length, and then literals and copies of earlier bytes. */
  private static ByteBuffer unsnappy(ByteBuffer packed) {
    ByteBuffer plain = ByteBuffer.allocate((int) varint(packed));
    while (packed.hasRemaining()) {
      int tag = packed.get() & 255;
      int size = tag >> 2;
      switch (tag & 3) {
        case 0 -> {
          int length = 1 + (size < 60 ? size : unsigned(packed, size - 59));
          plain.put(packed.slice(packed.position(), length));
          packed.position(packed.position() + length);
        }
        case 1 -> copy(plain, (size >> 3 << 8) | unsigned(packed, 1), 4 + (size & 7));
        case 2 -> copy(plain, unsigned(packed, 2), size + 1);
        default -> copy(plain, unsigned(packed, 4), size + 1);
      }
    }
    return plain.flip();
  }

  private static int unsigned(ByteBuffer bytes, int count) {
    int value = 0;
    for (int i = 0; i < count; i++) {
      value |= (bytes.get() & 255) << (8 * i);
    }
    return value;
  }

  private static void copy(ByteBuffer plain, int distance, int length) {
    for (int i = 0; i < length; i++) {
      plain.put(plain.get(plain.position() - distance));
    }
  }
}
