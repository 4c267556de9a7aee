package dev.panopticon.samples.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.yaml.snakeyaml.Yaml;

/**
 * Slack, PagerDuty, Opsgenie and a mail server on loopback. Each refuses a message that lacks a
 * required field or exceeds a limit.
 */
final class MockReceivers implements AutoCloseable {
  /** An accepted message. A pager keeps one incident for each key. */
  record Message(String service, String key, String title, String text) {}

  static final String CLOSED = "(closed)";

  final List<Message> accepted = new CopyOnWriteArrayList<>();
  final List<String> refused = new CopyOnWriteArrayList<>();
  private final HttpServer http;
  private final ServerSocket smtp;

  MockReceivers() throws IOException {
    InetAddress loopback = InetAddress.getLoopbackAddress();
    smtp = new ServerSocket(0, 10, loopback);
    http = HttpServer.create(new InetSocketAddress(loopback, 0), 0);
    http.createContext("/", this::answer);
    http.start();
    Thread mail = new Thread(this::receiveMail);
    mail.setDaemon(true);
    mail.start();
  }

  /** Returns a configuration in which all addresses are those of the mocks. */
  String redirect(String config) {
    return config
        .replaceAll("https://[^/\\s]+", "http://127.0.0.1:" + http.getAddress().getPort())
        .replaceAll("smarthost: .*", "smarthost: 127.0.0.1:" + smtp.getLocalPort())
        .replace("require_tls: true", "require_tls: false");
  }

  List<Message> of(String service) {
    return accepted.stream().filter(one -> one.service().equals(service)).toList();
  }

  private void answer(HttpExchange exchange) throws IOException {
    byte[] bytes = exchange.getRequestBody().readAllBytes();
    String path = exchange.getRequestURI().getPath();
    int status = 200;
    try {
      assertThat(bytes.length).isLessThan(512_000);
      Map<?, ?> body = new Yaml().load(new String(bytes, UTF_8));
      if (path.startsWith("/services/")) {
        accepted.add(slack(body));
      } else if (path.equals("/v2/enqueue")) {
        accepted.add(pagerDuty(body));
      } else if (path.startsWith("/v2/alerts")) {
        assertThat(exchange.getRequestHeaders().getFirst("Authorization")).startsWith("GenieKey ");
        accepted.add(opsgenie(path, body));
      } else {
        accepted.add(new Message(path, "", "", ""));
      }
    } catch (AssertionError | RuntimeException invalid) {
      refused.add(path + ": " + invalid);
      status = 400;
    }
    exchange.sendResponseHeaders(status, 2);
    exchange.getResponseBody().write("ok".getBytes(UTF_8));
    exchange.close();
  }

  private static Message slack(Map<?, ?> body) {
    Map<?, ?> part = (Map<?, ?>) ((List<?>) field(body, "attachments")).get(0);
    assertThat(field(part, "color")).isIn("good", "warning", "danger");
    Message message =
        new Message("slack", "", text(part, "title", 1024), text(part, "text", 40_000));
    assertThat(message.title() + message.text() + text(part, "fallback", 40_000))
        .doesNotContainPattern("[<>]|&(?!amp;|lt;|gt;)");
    return message;
  }

  private static Message pagerDuty(Map<?, ?> body) {
    assertThat(text(body, "routing_key", 32)).hasSize(32);
    assertThat(field(body, "event_action")).isIn("trigger", "resolve");
    Map<?, ?> payload = (Map<?, ?>) field(body, "payload");
    assertThat(field(payload, "severity")).isIn("critical", "error", "warning", "info");
    assertThat(field(payload, "source")).isNotEqualTo("");
    return new Message(
        "pagerduty",
        text(body, "dedup_key", 255),
        field(body, "event_action").equals("resolve") ? CLOSED : text(payload, "summary", 1024),
        text((Map<?, ?>) field(payload, "custom_details"), "firing", 512_000));
  }

  private static Message opsgenie(String path, Map<?, ?> body) {
    assertThat(field(body, "source").toString()).hasSizeBetween(1, 100);
    if (path.endsWith("/close")) {
      return new Message("opsgenie", path.split("/", -1)[3], CLOSED, "");
    }
    assertThat(text(body, "priority", 2)).matches("P[1-5]");
    assertThat(field(body, "details").toString()).hasSizeLessThan(8000);
    return new Message(
        "opsgenie",
        text(body, "alias", 512),
        text(body, "message", 130),
        text(body, "description", 15_000));
  }

  private static Object field(Map<?, ?> object, String name) {
    return Objects.requireNonNull(object.get(name), name);
  }

  private static String text(Map<?, ?> object, String name, int maxLength) {
    String text = (String) field(object, name);
    assertThat(text).as(name).isNotBlank().hasSizeLessThanOrEqualTo(maxLength);
    return text;
  }

  private void receiveMail() {
    while (!smtp.isClosed()) {
      try (Socket client = smtp.accept()) {
        BufferedReader in =
            new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        PrintStream out = new PrintStream(client.getOutputStream(), true, UTF_8);
        out.print("220 mock\r\n");
        for (String line = in.readLine(); line != null; line = in.readLine()) {
          if (line.equals("DATA")) {
            out.print("354 go on\r\n");
            mail(in.lines().takeWhile(one -> !one.equals(".")).toList());
          }
          out.print(line.equals("QUIT") ? "221 bye\r\n" : "250 ok\r\n");
        }
      } catch (IOException closed) {
        // Either the test is over, or Alertmanager will try again.
      }
    }
  }

  private void mail(List<String> lines) {
    lines.stream().filter(line -> line.length() > 998).forEach(refused::add);
    String subject =
        lines.stream().filter(line -> line.startsWith("Subject: ")).collect(Collectors.joining());
    // Quoted-printable differs from the encoding of URLs only in its special characters.
    String encoded =
        String.join("\n", lines)
            .replace("=\n", "")
            .replace("%", "%25")
            .replace("+", "%2B")
            .replaceAll("=([0-9A-F]{2})", "%$1");
    accepted.add(new Message("mail", "", subject, URLDecoder.decode(encoded, UTF_8)));
  }

  @Override
  public void close() throws IOException {
    http.stop(0);
    smtp.close();
  }
}
