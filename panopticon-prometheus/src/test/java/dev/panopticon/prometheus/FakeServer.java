package dev.panopticon.prometheus;

import dev.panopticon.testing.Polling;
import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.zip.GZIPOutputStream;

/** A server on the loopback that writes, byte for byte, what a test says: one reply each time. */
public final class FakeServer implements AutoCloseable {
  /** One request as it came. */
  public record Request(String method, String target, List<String> headers, String form) {
    String path() {
      return target.split("\\?", 2)[0];
    }

    public Map<String, String> parameters() {
      String text = method.equals("POST") ? form : target.substring(target.indexOf('?') + 1);
      Map<String, String> parameters = new LinkedHashMap<>();
      for (String parameter : text.split("&", -1)) {
        String[] parts = parameter.split("=", 2);
        parameters.put(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
      }
      return parameters;
    }

    String query() {
      return parameters().get("query");
    }

    /** Returns the seconds that an answer is asked for. */
    String time() {
      return parameters().get("time");
    }
  }

  /** Returns the bytes of a whole reply. */
  public interface Replies {
    byte[] reply(Request request) throws IOException, InterruptedException;
  }

  /** Writes a reply itself. */
  public interface Writer {
    void write(Request request, OutputStream out) throws IOException, InterruptedException;
  }

  private final ServerSocket socket;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Request> requests = Collections.synchronizedList(new ArrayList<>());
  private final List<Socket> connections = Collections.synchronizedList(new ArrayList<>());
  private final AtomicInteger peak;
  private final Writer writer;
  private final AtomicInteger freshnessProbes = new AtomicInteger();
  private volatile UnaryOperator<String> newestSample = time -> number(time, time);

  private FakeServer(AtomicInteger peak, Writer writer) throws IOException {
    this.peak = peak;
    this.writer = writer;
    socket = new ServerSocket(0, 100, InetAddress.getLoopbackAddress());
    threads.execute(this::accept);
  }

  public static FakeServer replying(Replies replies) throws IOException {
    AtomicInteger inFlight = new AtomicInteger();
    AtomicInteger peak = new AtomicInteger();
    return new FakeServer(
        peak,
        (request, out) -> {
          peak.accumulateAndGet(inFlight.incrementAndGet(), Math::max);
          byte[] reply = replies.reply(request);
          inFlight.decrementAndGet();
          out.write(reply);
        });
  }

  public static FakeServer writing(Writer writer) throws IOException {
    return new FakeServer(new AtomicInteger(), writer);
  }

  public static byte[] json(String body) {
    return reply("200 OK", "application/json", body);
  }

  public static byte[] reply(String status, String contentType, String body) {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    return raw(
        "HTTP/1.1 %s\r\nContent-Type: %s\r\nContent-Length: %d\r\nConnection: close\r\n\r\n%s"
            .formatted(status, contentType, bytes.length, body));
  }

  public static byte[] gzip(byte[] bytes) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(packed)) {
      out.write(bytes);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return packed.toByteArray();
  }

  public static byte[] raw(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  public static String vector(String elements) {
    return "{\"status\":\"success\",\"data\":{\"resultType\":\"vector\",\"result\":["
        + elements
        + "]}}";
  }

  /** Returns an answer for second 1, which is what {@link #source} asks for. */
  public static String number(String value) {
    return number("1", value);
  }

  public static String number(String time, String value) {
    return vector("{\"metric\":{},\"value\":[" + time + ",\"" + value + "\"]}");
  }

  /** Returns a source by whose clock it is second 1, as it is in the bodies of these tests. */
  public static PrometheusSource source(URI first, URI... others) {
    return PrometheusSource.at(first, others)
        .withDeadline(Polling.PATIENCE)
        .withClock(Clock.fixed(Instant.ofEpochSecond(1), ZoneOffset.UTC));
  }

  /** Makes this a server whose newest sample has this age, or that has none if it is negative. */
  FakeServer withSampleAge(int seconds) {
    newestSample =
        time ->
            seconds < 0
                ? vector("")
                : number(time, String.valueOf(Double.parseDouble(time) - seconds));
    return this;
  }

  /** Returns how often it was asked for its newest sample. These are not among the requests. */
  int freshnessProbes() {
    return freshnessProbes.get();
  }

  public URI base() {
    return URI.create("http://" + address());
  }

  public String address() {
    return "127.0.0.1:" + socket.getLocalPort();
  }

  public List<Request> requests() {
    return List.copyOf(requests);
  }

  /** Returns how many requests it worked on at once, at most; only for replies. */
  public int peak() {
    return peak.get();
  }

  private void accept() {
    while (!socket.isClosed()) {
      try {
        Socket connection = socket.accept();
        connections.add(connection);
        threads.execute(() -> serve(connection));
      } catch (IOException | RejectedExecutionException closed) {
        return;
      }
    }
  }

  private void serve(Socket connection) {
    try (connection) {
      Request request = read(new BufferedInputStream(connection.getInputStream()));
      Optional<byte[]> toTheSourceItself = toTheSourceItself(request);
      if (toTheSourceItself.isPresent()) {
        connection.getOutputStream().write(toTheSourceItself.get());
        return;
      }
      requests.add(request);
      writer.write(request, connection.getOutputStream());
    } catch (IOException clientLeft) {
      connections.remove(connection);
    } catch (InterruptedException ended) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns the reply to what a source asks on its own: there are no replicas, and empty answers
   * stay empty.
   */
  private Optional<byte[]> toTheSourceItself(Request request) {
    if (!request.path().startsWith("/api/v1/query")) {
      return Optional.empty();
    }
    String query = String.valueOf(request.parameters().get("query"));
    if (query.equals("max(timestamp(up))")) {
      freshnessProbes.incrementAndGet();
      return Optional.of(json(newestSample.apply(request.time())));
    }
    if (query.equals("group by (job) (up)") || query.startsWith("max by (prometheus_replica")) {
      String type = request.path().endsWith("range") ? "matrix" : "vector";
      return Optional.of(json(vector("").replace("vector", type)));
    }
    return query.startsWith("count(last_over_time(")
        ? Optional.of(reply("400 Bad Request", "text/plain", "not known"))
        : Optional.empty();
  }

  private static Request read(InputStream in) throws IOException {
    String[] start = line(in).split(" ");
    List<String> headers = new ArrayList<>();
    int length = 0;
    for (String line = line(in); !line.isEmpty(); line = line(in)) {
      headers.add(line);
      if (line.startsWith("Content-Length: ")) {
        length = Integer.parseInt(line.substring("Content-Length: ".length()));
      }
    }
    String form = new String(in.readNBytes(length), StandardCharsets.UTF_8);
    return new Request(start[0], start[1], headers, form);
  }

  private static String line(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int c = in.read(); c != '\n'; c = in.read()) {
      if (c < 0) {
        throw new IOException("the client left");
      }
      line.append((char) c);
    }
    return line.toString().strip();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    try {
      socket.close();
      for (Socket connection : connections.toArray(Socket[]::new)) {
        connection.close();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
