package dev.panopticon.samples.quickstart;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.rules.RuleFiles;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;

/** A service that rates its own requests, without Prometheus and without Spring. */
final class OwnService {
  final LongAdder served = new LongAdder();
  final LongAdder failed = new LongAdder();

  final Cluster cluster =
      RuleFiles.parse(
          "shop.yaml",
          """
          panopticon: 1
          cluster: shop
          components:
            api:
              jobs: api
              voters: 1
              checks:
                errors:
                  requests: requests_total{job="api"}
                  failed: { code: 5xx }
                  targets: up{job="api"}
                  healthy: 1%
                  warning: 5%
          """,
          Map.of());

  final SampleSource source =
      SampleSource.ofExposition(
          "api",
          "api1",
          () ->
              """
              requests_total{code="200"} %s
              requests_total{code="500"} %s
              """
                  .formatted(served, failed));

  static void addHealthEndpoint(HttpServer server, Watch watch) {
    server.createContext(
        "/health",
        exchange -> {
          ClusterStatus status = watch.status();
          boolean works = !status.rating().isWorseThan(Rating.WARNING);
          byte[] body = status.summary().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(works ? 200 : 503, body.length);
          try (OutputStream out = exchange.getResponseBody()) {
            out.write(body);
          }
        });
  }
}
