package dev.panopticon.samples.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A server on loopback with the authentication and the limits that a vendor documents. A real
 * Prometheus computes the answers. It handles one request at a time.
 */
final class ManagedService implements AutoCloseable {
  static final String SECRET = "the-secret/of+the~client";

  /** Each token expires after this many queries, whatever its lifetime says. */
  private static final int QUERIES_OF_A_TOKEN = 40;

  private static final Pattern NAME_PATTERN = Pattern.compile("__name__\\s*(=~|!~|!=)");
  private static final Pattern SIGNATURE =
      Pattern.compile(
          "AWS4-HMAC-SHA256 Credential=AKIDEXAMPLE/(\\d{8}/eu-west-1/aps/aws4_request), SignedHeaders=(\\S*host\\S*), Signature=(\\w+)");

  enum Vendor {
    GOOGLE,
    AMAZON,
    AZURE,
    OPENSHIFT
  }

  private record Reply(int status, String json) {}

  private final Vendor vendor;
  private final URI prometheus;
  private final HttpServer server;
  private final HttpClient client = HttpClient.newHttpClient();
  private int token;
  private int queriesLeft;

  ManagedService(Vendor vendor, URI prometheus) throws IOException {
    this.vendor = vendor;
    this.prometheus = prometheus;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.start();
  }

  String address() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Reply reply = reply(exchange, new String(exchange.getRequestBody().readAllBytes(), UTF_8));
      byte[] body = reply.json().getBytes(UTF_8);
      exchange.getResponseHeaders().set("Content-Type", "application/json");
      exchange.getResponseHeaders().set("Connection", "close");
      exchange.sendResponseHeaders(reply.status(), body.length);
      exchange.getResponseBody().write(body);
    } catch (GeneralSecurityException | InterruptedException unexpected) {
      throw new IOException(unexpected);
    }
  }

  private Reply reply(HttpExchange exchange, String body)
      throws IOException, InterruptedException, GeneralSecurityException {
    String path = exchange.getRequestURI().getPath();
    String inUrl = Optional.ofNullable(exchange.getRequestURI().getRawQuery()).orElse("");
    Map<String, String> parameters = parameters(inUrl + "&" + body);
    if (path.endsWith("/token")) {
      return grant(parameters);
    }
    String authorization = header(exchange, "Authorization");
    Optional<Reply> refusal =
        switch (vendor) {
          case GOOGLE -> unknownParameter(parameters).or(() -> namePattern(parameters));
          case AMAZON -> unless(isSigned(exchange, inUrl, body), 403);
          case AZURE ->
              unless(authorization.equals("Bearer token-" + token) && queriesLeft-- > 0, 401)
                  .or(() -> namePattern(parameters));
          case OPENSHIFT ->
              unless(authorization.equals("Bearer " + SECRET), 401)
                  .or(() -> unless("shop".equals(parameters(inUrl).get("namespace")), 400));
        };
    if (refusal.isPresent()) {
      return refusal.get();
    }
    HttpResponse<String> answer =
        client.send(
            HttpRequest.newBuilder(prometheus.resolve(path.substring(path.indexOf("/api/"))))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString(inUrl + "&" + body))
                .build(),
            HttpResponse.BodyHandlers.ofString());
    return new Reply(answer.statusCode(), answer.body());
  }

  private static Optional<Reply> unless(boolean isAllowed, int status) {
    return isAllowed
        ? Optional.empty()
        : Optional.of(new Reply(status, "{\"message\": \"refused\"}"));
  }

  private Reply grant(Map<String, String> form) {
    boolean isRight =
        SECRET.equals(form.get("client_secret"))
            && "client_credentials".equals(form.get("grant_type"))
            && "https://prometheus.monitor.azure.com/.default".equals(form.get("scope"));
    if (!isRight) {
      return new Reply(
          401,
          "{\"error\": \"invalid_client\", \"error_description\": \"not %s\"}"
              .formatted(form.get("client_secret")));
    }
    queriesLeft = QUERIES_OF_A_TOKEN;
    return new Reply(
        200,
        "{\"token_type\": \"Bearer\", \"expires_in\": 3599, \"access_token\": \"token-%d\"}"
            .formatted(++token));
  }

  private static Optional<Reply> unknownParameter(Map<String, String> parameters) {
    Set<String> known = Set.of("query", "time", "timeout", "start", "end", "step");
    String error =
        """
        {"error": {"code": 400, "status": "INVALID_ARGUMENT", "message": \
        "Invalid JSON payload received. Unknown name \\"%s\\": Cannot bind query parameter."}}\
        """;
    return parameters.keySet().stream()
        .filter(name -> !known.contains(name))
        .findFirst()
        .map(name -> new Reply(400, error.formatted(name)));
  }

  private static Optional<Reply> namePattern(Map<String, String> parameters) {
    String error =
        """
        {"status": "error", "errorType": "bad_data", "error": \
        "invalid parameter \\"query\\": =~ is an unsupported matchtype for the __name__ label"}\
        """;
    return NAME_PATTERN.matcher(parameters.get("query")).find()
        ? Optional.of(new Reply(400, error))
        : Optional.empty();
  }

  /** Computes the signature from the request as it arrived. */
  private static boolean isSigned(HttpExchange exchange, String inUrl, String body)
      throws GeneralSecurityException {
    Matcher sent = SIGNATURE.matcher(header(exchange, "Authorization"));
    if (!sent.matches()) {
      return false;
    }
    List<String> pairs = new ArrayList<>();
    parameters(inUrl).forEach((name, value) -> pairs.add(name + "=" + escaped(value)));
    List<String> lines =
        new ArrayList<>(
            List.of(
                exchange.getRequestMethod(),
                exchange.getRequestURI().getRawPath(),
                String.join("&", pairs)));
    for (String name : sent.group(2).split(";", -1)) {
      lines.add(name + ":" + header(exchange, name));
    }
    lines.addAll(List.of("", sent.group(2), hash(body)));
    List<String> steps = new ArrayList<>(List.of(sent.group(1).split("/", -1)));
    steps.add(
        String.join(
            "\n",
            "AWS4-HMAC-SHA256",
            header(exchange, "X-Amz-Date"),
            sent.group(1),
            hash(String.join("\n", lines))));
    byte[] key = ("AWS4" + SECRET).getBytes(UTF_8);
    for (String step : steps) {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(new SecretKeySpec(key, "HmacSHA256"));
      key = mac.doFinal(step.getBytes(UTF_8));
    }
    return HexFormat.of().formatHex(key).equals(sent.group(3));
  }

  private static String escaped(String text) {
    return URLEncoder.encode(text, UTF_8)
        .replace("+", "%20")
        .replace("*", "%2A")
        .replace("%7E", "~");
  }

  private static String hash(String text) throws GeneralSecurityException {
    return HexFormat.of()
        .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8)));
  }

  private static String header(HttpExchange exchange, String name) {
    return Optional.ofNullable(exchange.getRequestHeaders().getFirst(name)).orElse("");
  }

  private static Map<String, String> parameters(String form) {
    Map<String, String> parameters = new TreeMap<>();
    for (String pair : form.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2) {
        parameters.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
      }
    }
    return parameters;
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
