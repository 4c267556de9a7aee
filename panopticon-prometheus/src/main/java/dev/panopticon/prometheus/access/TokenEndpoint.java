package dev.panopticon.prometheus.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.internal.text.Text;
import java.io.ByteArrayOutputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Requests access tokens from an OAuth 2.0 server with client credentials (RFC 6749, 4.4). */
final class TokenEndpoint {
  /** Below the default deadline of a fetch, so that the right server is blamed. */
  private static final Duration TIMEOUT = Duration.ofSeconds(8);

  private static final int MAX_BYTES = 256 * 1024;
  private static final int MAX_QUOTED = 250;
  private static final JsonFactory JSON = new JsonFactory();
  private static final Pattern SECRET_PARAMETER =
      Pattern.compile("token|secret|assertion|password");

  private final URI url;
  private final String clientId;
  private final Secret clientSecret;
  private final Map<String, String> parameters;
  private final Access access;
  private final SecretRedactor secrets = new SecretRedactor();

  /** Servers take the client's credentials either in a header or in the form. */
  private volatile boolean prefersForm;

  /**
   * An access token.
   *
   * @param lifetime empty if the server does not say
   */
  record Grant(String token, Optional<Duration> lifetime) {
    /** Does not show the token. */
    @Override
    public String toString() {
      return "an access token";
    }
  }

  private record Reply(int status, Map<String, String> fields) {}

  /**
   * Creates an endpoint without contacting it.
   *
   * @param parameters the fields of the form, except for the client's credentials
   * @param access the TLS settings and the proxy for this endpoint
   */
  TokenEndpoint(
      URI url,
      String clientId,
      Secret clientSecret,
      Map<String, String> parameters,
      Access access) {
    this.url = url;
    this.clientId = clientId;
    this.clientSecret = clientSecret;
    this.parameters = parameters;
    this.access = access;
  }

  /** Requests a new token. Like Prometheus, it tries both ways to send the credentials. */
  Grant request() throws AccessException, InterruptedException {
    boolean isInForm = prefersForm;
    Reply reply = send(isInForm);
    if (reply.status() == 400 || reply.status() == 401 || reply.status() == 403) {
      isInForm = !isInForm;
      reply = send(isInForm);
    }
    Grant grant = grant(reply);
    prefersForm = isInForm;
    return grant;
  }

  private Reply send(boolean isInForm) throws AccessException, InterruptedException {
    String secret = clientSecret.read("client secret of oauth2");
    Credentials.Sent basic =
        new Credentials.Basic(QueryString.encoded(clientId), Secret.of(QueryString.encoded(secret)))
            .read();
    List<String> hidden = new ArrayList<>(basic.secrets());
    hidden.add(secret);
    StringJoiner form = new StringJoiner("&");
    parameters.forEach((name, value) -> {
      form.add(QueryString.pair(name, value));
      if (SECRET_PARAMETER.matcher(name).find()) {
        hidden.add(value);
      }
    });
    secrets.add(hidden);
    HttpRequest.Builder request =
        HttpRequest.newBuilder(url)
            .header("Accept", "application/json")
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header("User-Agent", "panopticon");
    if (isInForm) {
      form.add(QueryString.pair("client_id", clientId))
          .add(QueryString.pair("client_secret", secret));
    } else {
      request.header("Authorization", basic.header());
    }
    return send(request.POST(BodyPublishers.ofString(form.toString())).build());
  }

  private Reply send(HttpRequest request) throws AccessException, InterruptedException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    Object owner = new Object();
    CompletableFuture<HttpResponse<Void>> reply =
        access
            .client(owner)
            .sendAsync(
                request,
                BodyHandlers.ofByteArrayConsumer(part ->
                    part.ifPresent(bytes ->
                        body.write(bytes, 0, Math.min(bytes.length, MAX_BYTES - body.size())))));
    try {
      int status = reply.get(TIMEOUT.toNanos(), TimeUnit.NANOSECONDS).statusCode();
      return new Reply(status, fields(body.toString(UTF_8)));
    } catch (TimeoutException late) {
      throw failure("no answer within " + TIMEOUT.toSeconds() + " s");
    } catch (ExecutionException failed) {
      throw failure(
          access.failure(failed.getCause() == null ? failed : failed.getCause(), url, ""));
    } finally {
      reply.cancel(true);
      access.release(owner); // tokens are requested too rarely to keep a client
    }
  }

  /** Returns the strings and numbers of a JSON object, or nothing if the text is not one. */
  private static Map<String, String> fields(String json) {
    Map<String, String> fields = new HashMap<>();
    try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), json)) {
      if (parser.nextToken() != JsonToken.START_OBJECT) {
        return Map.of();
      }
      for (String name = parser.nextName(); name != null; name = parser.nextName()) {
        JsonToken value = parser.nextToken();
        if (value == JsonToken.VALUE_STRING || value.isNumeric()) {
          fields.put(name, parser.getString());
        }
        parser.skipChildren();
      }
      return fields;
    } catch (JacksonException notJson) {
      return Map.of();
    }
  }

  /** Quotes only the fields that describe an error, because any other may be a token. */
  private Grant grant(Reply reply) throws AccessException {
    Map<String, String> fields = reply.fields();
    String token = fields.getOrDefault("access_token", "");
    if (reply.status() / 100 != 2 || token.isBlank()) {
      String error =
          (fields.getOrDefault("error", "") + " " + fields.getOrDefault("error_description", ""))
              .strip();
      throw failure(
          "it answers HTTP %d%s"
              .formatted(
                  reply.status(),
                  error.isEmpty() ? " without an access_token: check token_url" : ": " + error));
    }
    // Azure's older endpoint writes the number as a string.
    Optional<Duration> lifetime =
        Optional.ofNullable(fields.get("expires_in"))
            .map(seconds -> seconds.replaceFirst("\\.[0-9]*$", ""))
            .filter(seconds -> seconds.matches("[1-9][0-9]{0,8}"))
            .map(seconds -> Duration.ofSeconds(Long.parseLong(seconds)));
    return new Grant(HeaderLine.checked("the token of oauth2", token), lifetime);
  }

  AccessException failure(String cause) {
    String line = Text.visible(secrets.hiddenIn(cause).replaceAll("\\s+", " "));
    return new AccessException(
        "no OAuth 2.0 token from %s: %s"
            .formatted(ServerAddress.hostAndPort(url), Text.abbreviate(line, MAX_QUOTED)));
  }
}
