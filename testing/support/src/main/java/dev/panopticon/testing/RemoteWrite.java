package dev.panopticon.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/** A request of the remote write protocol 1.0, the only way to backfill native histograms. */
public final class RemoteWrite {
  /** The duration of a fast observation in a native histogram. */
  public static final double FAST_SECONDS = 1.0 / 1024;

  /** The duration of a slow observation. */
  public static final double SLOW_SECONDS = 64;

  /** The value of a staleness marker, which is a special NaN. */
  public static final double STALE = Double.longBitsToDouble(0x7ff0000000000002L);

  private final Message request = new Message();
  private final Instant end;
  private final int stepSeconds;

  /** Creates a request whose samples are dated by their age, in seconds before an instant. */
  public RemoteWrite(Instant end) {
    this(end, Duration.ofSeconds(15));
  }

  /** Creates a request with this time between the samples of a series. */
  public RemoteWrite(Instant end, Duration step) {
    this.end = end;
    this.stepSeconds = (int) step.toSeconds();
  }

  /** Adds a series with samples from one age to a lower one. */
  public void add(
      String name, Map<String, String> labels, int from, int to, IntToDoubleFunction value) {
    Message series = series(name, labels);
    ages(from, to)
        .forEach(age ->
            series.add(2, new Message().real(1, value.applyAsDouble(age)).whole(2, at(age))));
    request.add(1, series);
  }

  /** Adds a series with samples at these milliseconds since the epoch. */
  public void add(String name, Map<String, String> labels, SortedMap<Long, Double> samples) {
    Message series = series(name, labels);
    samples.forEach((time, value) -> series.add(2, new Message().real(1, value).whole(2, time)));
    request.add(1, series);
  }

  /** Adds a native histogram that gets one fast and one slow observation in each second. */
  public void addNative(String name, Map<String, String> labels, int from) {
    Message series = series(name, labels);
    ages(from, 0)
        .forEach(age -> {
          long each = (long) from - age;
          Message histogram =
              new Message()
                  .whole(1, 2 * each)
                  .real(3, each * (FAST_SECONDS + SLOW_SECONDS))
                  .whole(6, 0)
                  .add(11, new Message().signed(1, -10).whole(2, 1))
                  .add(11, new Message().signed(1, 15).whole(2, 1))
                  .signed(12, each)
                  .signed(12, 0) // the difference from the bucket before
                  .whole(15, at(age));
          series.add(4, histogram);
        });
    request.add(1, series);
  }

  /** Sends the request to a Prometheus or VictoriaMetrics that accepts remote write. */
  public void sendTo(URI server) throws IOException, InterruptedException {
    HttpResponse<String> response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(server.resolve("/api/v1/write"))
                    .header("Content-Type", "application/x-protobuf")
                    .header("Content-Encoding", "snappy")
                    .POST(BodyPublishers.ofByteArray(snappy(request.bytes.toByteArray())))
                    .build(),
                BodyHandlers.ofString());
    assertThat(response.statusCode()).as(response.body()).isEqualTo(204);
  }

  private IntStream ages(int from, int to) {
    return IntStream.iterate(from, age -> age >= to, age -> age - stepSeconds);
  }

  /** No sample lies on the edge of a window, where the engines differ by design. */
  private long at(int age) {
    return end.minusSeconds(age + 1L).toEpochMilli();
  }

  private static Message series(String name, Map<String, String> labels) {
    Map<String, String> sorted = new TreeMap<>(labels);
    sorted.put("__name__", name);
    Message series = new Message();
    sorted.forEach((key, value) -> series.add(1, new Message().text(1, key).text(2, value)));
    return series;
  }

  /** Returns the Snappy format without compression: the length, and one literal. */
  static byte[] snappy(byte[] plain) {
    Message block = new Message();
    block.varint(plain.length);
    block.bytes.write(63 << 2);
    block.bytes.writeBytes(
        ByteBuffer.allocate(4).order(ByteOrder.LITTLE_ENDIAN).putInt(plain.length - 1).array());
    block.bytes.writeBytes(plain);
    return block.bytes.toByteArray();
  }

  /** A message of Protocol Buffers. */
  static final class Message {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    byte[] toBytes() {
      return bytes.toByteArray();
    }

    Message whole(int field, long value) {
      varint(field * 8L);
      varint(value);
      return this;
    }

    Message signed(int field, long value) {
      return whole(field, (value << 1) ^ (value >> 63));
    }

    Message real(int field, double value) {
      varint(field * 8L + 1);
      bytes.writeBytes(
          ByteBuffer.allocate(8).order(ByteOrder.LITTLE_ENDIAN).putDouble(value).array());
      return this;
    }

    Message text(int field, String value) {
      return block(field, value.getBytes(UTF_8));
    }

    Message add(int field, Message value) {
      return block(field, value.bytes.toByteArray());
    }

    private Message block(int field, byte[] value) {
      varint(field * 8L + 2);
      varint(value.length);
      bytes.writeBytes(value);
      return this;
    }

    private void varint(long value) {
      long rest = value;
      for (; rest > 127; rest >>>= 7) {
        bytes.write((int) (rest & 127) | 128);
      }
      bytes.write((int) rest);
    }
  }
}
