package dev.panopticon.samples.statuspage;

import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.MaintenanceFile;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.metrics.Metrics;
import dev.panopticon.samples.statuspage.web.ApiRoutes;
import dev.panopticon.samples.statuspage.web.WebServer;
import dev.panopticon.samples.statuspage.web.WebServerConfig;
import io.javalin.util.JavalinException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;

/** The running status page: watched clusters and a web server. */
final class StatusPage implements AutoCloseable {
  private final RunningClusters clusters;
  private final WebServer web;
  private final AtomicBoolean isClosed = new AtomicBoolean();

  /**
   * The settings that all clusters share.
   *
   * @param data the folder of the archives
   * @param replay how much of the past is replayed for a new archive; whole hours
   * @param alertmanager returns the Alertmanager for the id of a cluster
   * @param maintenance the file with the planned maintenance of nodes
   * @param hasCompactMetrics whether the metrics leave out votes, and ratings that a check does not
   *     have
   */
  record Settings(
      Path data,
      Duration replay,
      Optional<Function<String, Alertmanager>> alertmanager,
      Optional<MaintenanceFile> maintenance,
      boolean hasCompactMetrics) {}

  private StatusPage(List<LiveCluster.Plan> plans, Settings settings, WebServerConfig door) {
    Metrics metrics =
        new Metrics(
            plans.size() > 1 || plans.stream().anyMatch(one -> one.rules().isFleet()),
            settings.hasCompactMetrics());
    clusters = new RunningClusters(plans, settings, metrics);
    try {
      clusters.start();
      web =
          WebServer.start(
              door, new ApiRoutes(clusters::apis, settings.alertmanager().isPresent()), metrics);
    } catch (RuntimeException failed) {
      clusters.close();
      throw failed instanceof JavalinException ? taken(door) : failed;
    }
  }

  /** Starts to watch the clusters and to serve the page. */
  static StatusPage start(List<LiveCluster.Plan> plans, Settings settings, WebServerConfig door) {
    requireFree(door);
    return new StatusPage(plans, settings, door);
  }

  /** Fails early if the port is taken, before the archive is opened. */
  private static void requireFree(WebServerConfig door) {
    try (ServerSocket socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(door.host(), door.port()));
    } catch (IOException taken) {
      throw taken(door);
    }
  }

  private static CommandException taken(WebServerConfig door) {
    return CommandException.usage(
        "cannot listen on %s:%d: the port is in use, or the address does not belong to this machine"
            .formatted(door.host(), door.port()),
        "Use another --port, or another --host of this machine.");
  }

  /** Returns the address of the page. */
  URI address() {
    return web.address();
  }

  @Override
  public void close() {
    if (!isClosed.getAndSet(true)) {
      web.close();
      clusters.close();
    }
  }

  List<String> ids() {
    return clusters.apis().stream().map(one -> one.live().status().cluster().id()).toList();
  }
}
