package dev.panopticon.samples.quickstart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.AlertDelivery;
import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.prometheus.SilenceReconciler;
import dev.panopticon.prometheus.Silences.Silence;
import dev.panopticon.rules.RuleFiles;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The code that the docs show for acknowledging a fault, with a stand-in for an Alertmanager. */
class AcknowledgingTest {
  private final Map<AcknowledgedFaults, Silence> acknowledged = new HashMap<>();

  @Test
  void lostLeader_isSilenced() throws Exception {
    Cluster cluster = RuleFiles.load(Path.of("../../rules/swarm-cluster.yaml"));
    Instant now = Instant.parse("2026-01-01T12:00:00Z");
    Instant until = now.plusSeconds(3600);
    RecordedSamples lab = RecordedSamples.read(Path.of("../lab/leader-lost"), now);
    Round round = StatusTracker.create().track(cluster, lab.fetch(cluster.queries())).orElseThrow();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/api/v2/",
        exchange -> {
          String reply = exchange.getRequestMethod().equals("GET") ? "[]" : "{\"silenceID\":\"1\"}";
          exchange.getResponseHeaders().add("Content-Type", "application/json");
          exchange.sendResponseHeaders(200, reply.length());
          exchange.getResponseBody().write(reply.getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    Alertmanager alertmanager =
        Alertmanager.at(URI.create("http://127.0.0.1:" + server.getAddress().getPort()));
    String id = cluster.id();
    try (AlertDelivery alerts = alertmanager.onProblem(problem -> {}).start()) {
      SilenceReconciler silences = alertmanager.silences().reconciler(id, "Acknowledged");

      AcknowledgedFaults seen =
          AcknowledgedFaults.of(round, List.of("consul"), round.status().at());
      Silence silence =
          new Silence(id, seen.components(), now, until, "Ann", "Acknowledged", seen.severity());
      acknowledged.put(seen, silence);

      alerts.accept(round, acknowledged.keySet());
      acknowledged
          .keySet()
          .removeIf(one -> !one.exceededIn(round).isEmpty() || one.isOverIn(round));
      SilenceReconciler.Result result = silences.reconcile(acknowledged.values());

      assertThat(result.active()).isEqualTo(Map.of(silence, "1"));
    } finally {
      server.stop(0);
    }
  }
}
