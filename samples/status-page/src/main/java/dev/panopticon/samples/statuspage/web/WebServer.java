package dev.panopticon.samples.statuspage.web;

import dev.panopticon.samples.statuspage.archive.ArchiveException;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.metrics.Metrics;
import io.javalin.Javalin;
import io.javalin.compression.CompressionStrategy;
import io.javalin.config.JavalinConfig;
import io.javalin.config.RoutesConfig;
import io.javalin.http.Context;
import io.javalin.http.Handler;
import io.javalin.http.HttpResponseException;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.eclipse.jetty.http.HttpURI;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.SecureRequestCustomizer;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves the page and its API until it is closed. */
public final class WebServer implements AutoCloseable {
  static final String METRICS = "/metrics";
  private static final Logger LOG = LoggerFactory.getLogger(WebServer.class);
  private static final long MAX_BODY_BYTES = 16 * 1024;
  private static final Duration MAX_HEADER_TIME = Duration.ofSeconds(30);
  private static final int THREADS = EventStream.MAX_READERS + 50;

  private final WebServerConfig door;
  private final Javalin javalin;
  private final ApiRoutes api;

  private WebServer(WebServerConfig door, Javalin javalin, ApiRoutes api) {
    this.door = door;
    this.javalin = javalin;
    this.api = api;
  }

  /** Starts the server. */
  public static WebServer start(WebServerConfig door, ApiRoutes api, Metrics metrics) {
    Javalin javalin = create(door, api, metrics).start();
    return new WebServer(door, javalin, api);
  }

  /** Returns a server that is not started yet. */
  static Javalin create(WebServerConfig door, ApiRoutes api, Metrics metrics) {
    RequestGuard guard = new RequestGuard(door, metrics::countFailedLogin);
    return Javalin.create(config -> {
      listen(config, door);
      api.addTo(config.routes, guard);
      read(config.routes, METRICS, ctx -> metrics(ctx, metrics));
      route(config, guard, door.prefix());
      refuse(config);
    });
  }

  private static void listen(JavalinConfig config, WebServerConfig door) {
    config.startup.showJavalinBanner = false;
    config.startup.showOldJavalinVersionWarning = false;
    config.startup.startupWatcherEnabled = false;
    config.http.maxRequestSize = MAX_BODY_BYTES;
    config.http.compressionStrategy = CompressionStrategy.NONE;
    config.http.prefer405over404 = true;
    config.jetty.threadPool = new QueuedThreadPool(THREADS);
    config.jetty.modifyServer(server -> server.setErrorHandler(new JsonErrorHandler()));
    config.jetty.addConnector((server, http) -> {
      HttpConfiguration ours = new HttpConfiguration(http);
      ours.setSendServerVersion(false);
      if (!door.prefix().isEmpty()) {
        ours.addCustomizer((request, headers) -> withoutPrefix(request, door.prefix()));
      }
      ServerConnector connector = new ServerConnector(server, connections(ours, door));
      connector.setHost(door.host());
      connector.setPort(door.port());
      return connector;
    });
  }

  /** Some proxies remove the prefix themselves, and probes never have it. */
  private static Request withoutPrefix(Request request, String prefix) {
    HttpURI uri = request.getHttpURI();
    String path = String.valueOf(uri.getPath());
    if (!(path + "/").startsWith(prefix + "/")) {
      return request;
    }
    String rest = path.equals(prefix) ? "/" : path.substring(prefix.length());
    return Request.serveAs(request, HttpURI.build(uri).path(rest).asImmutable());
  }

  private static ConnectionFactory[] connections(HttpConfiguration http, WebServerConfig door) {
    HttpConnectionFactory plain = new PunctualConnection.Factory(http, MAX_HEADER_TIME);
    if (door.tls().isEmpty()) {
      return new ConnectionFactory[] {plain};
    }
    // The guard checks host names itself, with or without TLS.
    http.addCustomizer(new SecureRequestCustomizer(false));
    SslContextFactory.Server tls = door.tls().get().connections();
    return new ConnectionFactory[] {new SslConnectionFactory(tls, plain.getProtocol()), plain};
  }

  private static void route(JavalinConfig config, RequestGuard guard, String prefix) {
    config.routes.before(guard::harden);
    config.routes.before(guard::check);

    read(config.routes, "/", ctx -> file(ctx, prefix));
    read(config.routes, "/<path>", ctx -> file(ctx, prefix));
  }

  /** Adds a route for GET and HEAD. */
  static void read(RoutesConfig routes, String path, Handler handler) {
    routes.get(path, handler);
    routes.head(path, handler);
  }

  private static void refuse(JavalinConfig config) {
    config.routes.exception(
        RequestException.class, (refused, ctx) -> error(ctx, refused.code(), refused.getMessage()));
    config.routes.exception(
        HttpResponseException.class,
        (refused, ctx) -> error(ctx, refused.getStatus(), words(refused)));
    config.routes.exception(ArchiveException.class, WebServer::unreadable);
    config.routes.exception(Exception.class, WebServer::failed);
  }

  private static void metrics(Context ctx, Metrics metrics) {
    Metrics.Page page = metrics.page(ctx.header("Accept"));
    ctx.contentType(page.type()).result(page.text());
  }

  private static void file(Context ctx, String prefix) {
    if (OperatorApi.isPath(ctx.path())) {
      throw new RequestException(405, "method not allowed");
    }
    StaticFiles.File file =
        Optional.of(ctx.path())
            .filter(path -> !path.startsWith("/api/"))
            .flatMap(StaticFiles::find)
            .orElseThrow(() -> new RequestException(404, "not found"));
    ctx.contentType(file.type()).result(file.open(prefix));
  }

  static void json(Context ctx, JsonObject document) {
    ctx.contentType("application/json; charset=utf-8").result(document.print());
  }

  private static void error(Context ctx, int code, @Nullable String message) {
    ctx.status(code);
    json(ctx, JsonObject.of("error", message));
  }

  private static String words(HttpResponseException refused) {
    return switch (refused.getStatus()) {
      case 404 -> "not found";
      case 405 -> "method not allowed";
      case 413 -> "the body can have at most %d bytes".formatted(MAX_BODY_BYTES);
      default -> "invalid request";
    };
  }

  private static void unreadable(ArchiveException bad, Context ctx) {
    LOG.warn("{} {}: {}", ctx.method(), ctx.path(), bad.getMessage());
    error(ctx, 503, "the archive cannot be read or written: see the status page's log");
  }

  private static void failed(Exception broken, Context ctx) {
    Optional<RequestException> fault = ClientFailure.faultOfTheClient(broken);
    if (fault.isPresent()) {
      error(ctx, fault.get().code(), fault.get().getMessage());
      return;
    }
    LOG.error("{} {} failed", ctx.method(), ctx.path(), broken);
    error(ctx, 500, "internal error: see the status page's log");
  }

  /** Returns its address. */
  public URI address() {
    String name = door.host().equals("127.0.0.1") ? "localhost" : door.bracketed();
    String scheme = door.tls().isPresent() ? "https" : "http";
    return URI.create("%s://%s:%d/".formatted(scheme, name, javalin.port()));
  }

  @Override
  public void close() {
    api.close();
    javalin.stop();
  }
}
