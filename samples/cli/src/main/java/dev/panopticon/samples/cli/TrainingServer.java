package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A stand-in for Prometheus during {@link ArchiveTraining}. It listens on a free port of the
 * loopback interface, and answers every query with the same series, whose value is 0.
 */
final class TrainingServer implements AutoCloseable {
  private static final Pattern TIME = Pattern.compile("\\b(time|end)=([0-9.]+)");

  /** With the label {@code panopticon}, the server passes the test for merging queries. */
  private static final String ANSWER =
      """
      {"status":"success","data":{"resultType":"%s","result":[\
      {"metric":{"instance":"node1","job":"shop","panopticon":"merges"},%s}]}}\
      """;

  private final HttpServer server;

  TrainingServer() throws IOException {
    System.setProperty("sun.net.httpserver.nodelay", "true"); // or each answer waits 40 ms
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", TrainingServer::answer);
    server.start();
  }

  String url() {
    InetSocketAddress address = server.getAddress();
    String host = address.getAddress() instanceof Inet6Address ? "[::1]" : "127.0.0.1";
    return "http://" + host + ":" + address.getPort();
  }

  private static void answer(HttpExchange exchange) throws IOException {
    String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
    Matcher time = TIME.matcher(exchange.getRequestURI().getRawQuery() + "&" + form);
    boolean hasTime = time.find();
    String point = "[%s,\"0\"]".formatted(hasTime ? time.group(2) : "0");
    String answer =
        hasTime && time.group(1).equals("end")
            ? ANSWER.formatted("matrix", "\"values\":[" + point + "]")
            : ANSWER.formatted("vector", "\"value\":" + point);
    byte[] body = answer.getBytes(UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
