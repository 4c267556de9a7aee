package dev.panopticon.prometheus.internal.exchange;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse.BodySubscriber;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * An HTTP request that any thread can cancel. One thread sends it and reads the response; giving up
 * wakes that thread.
 *
 * <p>A request to an IP address is sent on the calling thread, because handing it to another thread
 * takes as long as a nearby server needs to answer. A request to a host name is sent
 * asynchronously, because a DNS lookup cannot be interrupted.
 */
public final class CancellableRequest implements AutoCloseable {
  /** Of IPv4, or of IPv6 in brackets. */
  private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|\\[.*");

  private final HttpClient client;
  private final HttpRequest request;
  private final CompletableFuture<Void> end = new CompletableFuture<>();
  private final Body body = new Body();
  private Optional<Thread> sender = Optional.empty();
  private boolean isGivenUp;

  /** Returns a request that is not sent yet. */
  public CancellableRequest(HttpClient client, HttpRequest request) {
    this.client = client;
    this.request = request;
  }

  /** Gives up after this time, body included. */
  public void limit(Duration limit) {
    var _ =
        end.completeOnTimeout(null, limit.toNanos(), TimeUnit.NANOSECONDS).thenRun(this::giveUp);
  }

  /**
   * Sends the request, and waits for status and headers; the body arrives while it is read.
   *
   * @throws CancellationException if it is given up, or the thread is interrupted; an interrupt
   *     stays set, unless this was given up as well
   * @throws CompletionException if it fails, with the failure as its cause
   */
  public HttpResponse<InputStream> reply() {
    begin();
    try {
      return isToAddress() ? client.send(request, body) : handedOver();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw cancelled();
    } catch (IOException | IllegalArgumentException | SecurityException e) {
      // The client throws a copy, of a type that may tell less.
      throw new CompletionException(Objects.requireNonNullElse(e.getCause(), e));
    } finally {
      end();
    }
  }

  private boolean isToAddress() {
    String host = request.uri().getHost();
    return ADDRESS.matcher(host).matches();
  }

  private HttpResponse<InputStream> handedOver() throws InterruptedException {
    CompletableFuture<HttpResponse<InputStream>> reply = client.sendAsync(request, body);
    try {
      return reply.get();
    } catch (ExecutionException e) {
      throw new CompletionException(e.getCause());
    } finally {
      reply.cancel(true);
    }
  }

  private synchronized void begin() {
    if (isGivenUp) {
      throw cancelled();
    }
    sender = Optional.of(Thread.currentThread());
  }

  /** An interrupt that gave this up is not meant for what the thread does next. */
  private synchronized void end() {
    sender = Optional.empty();
    if (isGivenUp) {
      var _ = Thread.interrupted();
    }
  }

  private static CancellationException cancelled() {
    return new CancellationException("given up");
  }

  /** Returns whether it was given up; so is everything that is closed. */
  public synchronized boolean isGivenUp() {
    return isGivenUp;
  }

  /** Ends it, from any thread: what the sender waits for fails now. */
  public void giveUp() {
    interrupt();
    body.giveUp();
  }

  private synchronized void interrupt() {
    isGivenUp = true;
    sender.ifPresent(Thread::interrupt);
  }

  /** Gives the connection up, unless the body was read to its end. */
  @Override
  public void close() {
    end.complete(null);
    giveUp();
  }

  /**
   * The body of the response, which may arrive after the request was given up.
   *
   * <p>It must not refer to the request: the JDK keeps this handler with the idle connection, and
   * never closes a client that its own connections refer to.
   */
  private static final class Body implements BodyHandler<InputStream> {
    private Optional<InputStream> received = Optional.empty();
    private boolean isGivenUp;

    @Override
    public BodySubscriber<InputStream> apply(HttpResponse.ResponseInfo head) {
      BodySubscriber<InputStream> subscriber = BodyHandlers.ofInputStream().apply(head);
      InputStream in = subscriber.getBody().toCompletableFuture().join(); // there from the start
      if (!isKept(in)) {
        close(in);
      }
      return subscriber;
    }

    private synchronized boolean isKept(InputStream in) {
      received = Optional.of(in);
      return !isGivenUp;
    }

    void giveUp() {
      abandoned().ifPresent(Body::close);
    }

    private synchronized Optional<InputStream> abandoned() {
      isGivenUp = true;
      return received;
    }

    private static void close(InputStream in) {
      try {
        in.close();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
