package dev.panopticon.samples.cli.release;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.prometheus.AlertDelivery;
import dev.panopticon.prometheus.Alertmanager;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.yaml.snakeyaml.Yaml;

/** Stands in for an Alertmanager, to read the labels of the alerts that a build sends. */
final class AlertReceiver {
  private final CountDownLatch allRoundsAccepted = new CountDownLatch(1);
  private final CompletableFuture<String> firstPost = new CompletableFuture<>();

  private AlertReceiver() {}

  /**
   * Returns the labels of the alerts that fire after the last round. A sender reads the stored
   * alerts before it writes its request, so that answer is delayed until it has all rounds.
   */
  static String firingAfter(List<Round> rounds) throws Exception {
    AlertReceiver receiver = new AlertReceiver();
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", receiver::answer);
    server.start();
    try (AlertDelivery alerts =
        Alertmanager.at(URI.create("http://127.0.0.1:" + server.getAddress().getPort())).start()) {
      rounds.forEach(alerts::accept);
      receiver.allRoundsAccepted.countDown();
      List<Map<String, Object>> sent = new Yaml().load(receiver.firstPost.get(2, TimeUnit.MINUTES));
      return sent.stream()
          .filter(alert ->
              Instant.parse(alert.get("endsAt").toString()).isAfter(Instant.now().plusSeconds(60)))
          .map(AlertReceiver::labels)
          .filter(labels -> !mayHaveEnded(labels.get("component"), rounds))
          .map(labels -> describe(labels, rounds))
          .sorted()
          .toList()
          .toString();
    } finally {
      server.stop(0);
    }
  }

  private static Map<String, String> labels(Map<String, Object> alert) {
    Map<String, String> labels = new TreeMap<>();
    ((Map<?, ?>) alert.get("labels"))
        .forEach((name, value) -> labels.put(name.toString(), value.toString()));
    return labels;
  }

  /** How long an alert outlasts its fault, or a warning its blame, is no promise. */
  private static boolean mayHaveEnded(String component, List<Round> rounds) {
    return rounds
        .get(rounds.size() - 1)
        .status()
        .component(component)
        .filter(one ->
            one.checks().stream().allMatch(check -> check.rating().isHealthy())
                || (one.role() != Role.ROOT_CAUSE
                    && one.rating() == Rating.WARNING
                    && hasBlameMoved(component, rounds)))
        .isPresent();
  }

  /** An alert keeps its group when its own blame moves, where the release moved it to another. */
  private static String describe(Map<String, String> labels, List<Round> rounds) {
    labels.remove("alert_storm"); // it is new, so no released route or silence matches it
    // The rounds of the two builds begin at different times.
    Instant start = rounds.getFirst().status().at().truncatedTo(ChronoUnit.MILLIS);
    labels.computeIfPresent(
        "reopened", (name, time) -> Duration.between(start, Instant.parse(time)).toString());
    if (hasBlameMoved(labels.get("component"), rounds)) {
      List.of("service", "namespace", "cause").forEach(labels::remove);
    }
    return labels.toString();
  }

  private static boolean hasBlameMoved(String component, List<Round> rounds) {
    return rounds.stream()
            .flatMap(round -> round.status().component(component).stream())
            .filter(one -> !one.rating().isHealthy())
            .map(one -> one.role() == Role.ROOT_CAUSE)
            .distinct()
            .count()
        > 1;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      allRoundsAccepted.await();
      boolean isPost = exchange.getRequestMethod().equals("POST");
      if (isPost) {
        firstPost.complete(
            new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
      }
      exchange.sendResponseHeaders(isPost ? 200 : 404, -1);
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }
}
