package dev.panopticon.prometheus.internal.alerting;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.access.AccessException;
import dev.panopticon.prometheus.internal.exchange.FailureMessages;
import dev.panopticon.prometheus.internal.exchange.Server;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Sends requests to version 2 of the API of one Alertmanager. Thread-safe. */
public final class AlertmanagerClient implements AlertmanagerApi {
  /** Only the beginning of most replies is of interest: an id, or what is wrong. */
  private static final int MAX_KEPT = 64 << 10;

  private static final int MAX_LIST_BYTES = 16 << 20;

  private final Access access;
  private final String api;
  private final String name;
  private final FailureMessages messages;
  private final Duration deadline;
  private final Optional<Object> owner;

  /** Creates a client that holds the HTTP client of the access only during each request. */
  public AlertmanagerClient(Access access, Server server, Duration deadline) {
    this(access, server, deadline, Optional.empty());
  }

  /** Creates a client whose owner, if there is one, will {@link Access#release} the HTTP client. */
  public AlertmanagerClient(
      Access access, Server server, Duration deadline, Optional<Object> owner) {
    this.owner = owner;
    this.access = access;
    this.name = server.name();
    this.api = server.base() + "/api/v2/";
    this.messages = new FailureMessages(server, access);
    this.deadline = deadline;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String rejects(String what, Reply reply) {
    return messages.rejects(what, reply.status(), reply.text());
  }

  @Override
  public Reply send(String method, String path, byte[] body)
      throws IOException, InterruptedException {
    ByteArrayOutputStream start = new ByteArrayOutputStream();
    HttpResponse<Void> answer = exchange(request(method, path, body), start);
    if (access.shouldRepeat(answer)) {
      start.reset();
      answer = exchange(request(method, path, body), start);
    }
    return reply(answer, start.toString(UTF_8));
  }

  private HttpRequest.Builder request(String method, String path, byte[] body) {
    return HttpRequest.newBuilder(URI.create(api + path))
        .header("Content-Type", "application/json")
        .header("User-Agent", "panopticon")
        .method(method, BodyPublishers.ofByteArray(body));
  }

  /** Authorizes and sends a request, and writes the beginning of the reply to {@code start}. */
  private HttpResponse<Void> exchange(HttpRequest.Builder request, ByteArrayOutputStream start)
      throws IOException, InterruptedException {
    Object holder = owner.orElseGet(Object::new);
    try {
      HttpClient client = access.client(holder);
      access.authorize(request);
      return exchange(client, request.build(), start);
    } catch (AccessException unusable) {
      throw new IOException(messages.cannotAsk(unusable));
    } finally {
      if (owner.isEmpty()) {
        access.release(holder);
      }
    }
  }

  private HttpResponse<Void> exchange(
      HttpClient client, HttpRequest request, ByteArrayOutputStream start)
      throws IOException, InterruptedException {
    int max = request.method().equals("GET") ? MAX_LIST_BYTES : MAX_KEPT;
    CompletableFuture<HttpResponse<Void>> reply =
        client.sendAsync(
            request,
            BodyHandlers.ofByteArrayConsumer(
                part -> part.ifPresent(bytes -> keep(bytes, start, max))));
    try {
      return reply.get(deadline.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException late) {
      throw new IOException(messages.deadline(deadline));
    } catch (ExecutionException failed) {
      throw new IOException(
          messages.network(failed.getCause() == null ? failed : failed.getCause()));
    } finally {
      reply.cancel(true);
    }
  }

  private static void keep(byte[] part, ByteArrayOutputStream start, int max) {
    start.write(part, 0, Math.min(part.length, max - start.size()));
  }

  /** An Alertmanager answers an accepted request with JSON or an empty body. */
  private Reply reply(HttpResponse<Void> answer, String text) throws IOException {
    Reply reply = new Reply(answer.statusCode(), text);
    Optional<String> location = answer.headers().firstValue("Location");
    if (reply.status() / 100 == 3 && location.isPresent()) {
      throw new IOException(messages.redirected(reply.status(), location.get()));
    }
    boolean isJson =
        answer.headers().firstValue("Content-Type").orElse("").startsWith("application/json");
    if (reply.isSuccess() && !text.isBlank() && !isJson) {
      throw new IOException(messages.noAlertmanager(reply.status(), text));
    }
    return reply;
  }
}
