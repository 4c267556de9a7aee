package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.prometheus.AlertDelivery;
import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An incident, from the library through a real Alertmanager to its receivers. */
class NotificationsIT {
  private static final Duration GROUP_INTERVAL = Duration.ofMillis(300);
  private static final Cluster RULES = Shop.Rules.PLAIN.whole();
  private static final Shop NODE_LOST = Shop.HEALTHY.with(Shop.lost("node3"));
  private static final Shop QUORUM_LOST = NODE_LOST.with(List.of(new Shop.Fault("db", "node2")));

  /** The snapshots of an incident, and what the docs call them. */
  private static final List<Stage> INCIDENT =
      List.of(
          Stage.of("node3 is lost", NODE_LOST),
          Stage.of("db fails on node2 too", QUORUM_LOST),
          new Stage("Prometheus stops", at -> Shop.noAnswers(RULES.queries(), at)),
          Stage.of("Prometheus is back", QUORUM_LOST),
          Stage.of("db is repaired on node2", NODE_LOST),
          Stage.of("node3 is back", Shop.HEALTHY));

  @TempDir Path folder;
  private final StatusTracker tracker = StatusTracker.create();

  private record Stage(String name, Function<Instant, Snapshot> snapshot) {
    static Stage of(String name, Shop shop) {
      return new Stage(name, at -> shop.snapshot(RULES.queries(), at));
    }
  }

  @Test
  void stockConfigurationOfKubePrometheus_notifiesEachFaultOnce() throws Exception {
    try (RealAlertmanager server =
        new RealAlertmanager(Generation.CURRENT, Routing.KUBE_PROMETHEUS, GROUP_INTERVAL, folder)) {
      play(
          server,
          Alertmanager.at(server.uri()),
          """
          default FIRING: cache warning on node3, db warning on node3, web warning on node3
          critical FIRING: db critical
          default FIRING: source unknown
          default RESOLVED: source unknown (resolved)
          critical RESOLVED: db critical (resolved)
          default RESOLVED: cache warning on node3 (resolved), db warning on node3 (resolved), web warning on node3 (resolved)
          """
              .lines()
              .toList());
    }
  }

  @Test
  void documentedConfiguration_sendsTheDocumentedNotifications() throws Exception {
    List<String> page = Files.readAllLines(Path.of("../../docs/operate/alerting.md"));
    List<String> documented = new ArrayList<>();
    for (Stage stage : INCIDENT) {
      String row =
          page.stream()
              .filter(line -> line.startsWith("| " + stage.name() + " |"))
              .findFirst()
              .orElseThrow();
      documented.add("pager " + row.split("`", -1)[3]);
    }
    try (RealAlertmanager server =
        new RealAlertmanager(Generation.STABLE, Routing.DOCUMENTED, GROUP_INTERVAL, folder)) {
      play(server, Alertmanager.at(server.uri()).withHeartbeat(), documented);

      assertThat(server.received()).anyMatch(NotificationsIT::isHeartbeat);
    }
  }

  @ParameterizedTest
  @EnumSource
  void outagesThatEndDuringReboots_areResolvedInTheirGroups(Generation generation)
      throws Exception {
    Stage full = Stage.of("the disk is full", Shop.HEALTHY.withDisk("full"));
    Stage emptied = Stage.of("it was emptied", Shop.HEALTHY);
    String page = "pager FIRING: db critical";
    String end = "pager RESOLVED: db critical (resolved)";
    try (RealAlertmanager server =
        new RealAlertmanager(generation, Routing.DOCUMENTED, GROUP_INTERVAL, folder)) {
      Alertmanager settings = Alertmanager.at(server.uri()).withResendEvery(Duration.ofSeconds(1));
      try (AlertDelivery alerts = settings.start()) {
        pollUntil(server, full, alerts, List.of(page));
        reboot(server, alerts, full);
      }
      try (AlertDelivery alerts = settings.start()) {
        pollUntil(server, emptied, alerts, List.of(page, end));
        server.awaitGroupInterval();
        pollUntil(server, full, alerts, List.of(page, end, page));
        reboot(server, alerts, full);
      }
      try (AlertDelivery alerts = settings.start()) {
        pollUntil(server, emptied, alerts, List.of(page, end, page, end));
      }

      assertThat(server.received())
          .map(one -> one.group().labels().get("service"))
          .containsExactly("shop/db", "shop/db", "shop/db/2", "shop/db/2");
    }
  }

  /** Saves the state of a last round, ends the delivery, and restarts Alertmanager. */
  private void reboot(RealAlertmanager server, AlertDelivery alerts, Stage stage) throws Exception {
    server.awaitGroupInterval();
    Round last = tracker.track(RULES, stage.snapshot().apply(Instant.now())).orElseThrow();
    alerts.accept(last);
    TrackerState saved = alerts.stateToSave(last);
    alerts.close();
    server.restart(/* isCrash= */ false);
    tracker.change(any -> saved);
  }

  @Test
  void symptomOfAGuess_isInOneNotificationWithItsCause_unlessItHasAnotherRoute() throws Exception {
    assertThat(notificationsOfAGuess(Map.of()))
        .containsExactly("pager FIRING: cache critical, web critical");
    assertThat(notificationsOfAGuess(Map.of("team", "payments")))
        .containsExactlyInAnyOrder("pager FIRING: cache critical", "payments FIRING: web critical");
  }

  /** Returns what the documented routes send if the cache is out, and web has these labels. */
  private List<String> notificationsOfAGuess(Map<String, String> labels) throws Exception {
    Cluster draft = Shop.Rules.DRAFT.whole();
    Cluster rules =
        Cluster.of(
            draft.id(),
            draft.components().stream()
                .map(one ->
                    one.id().equals("web")
                        ? Component.builder("web").extend(one).labels(labels).build()
                        : one)
                .toList());
    Shop shop =
        Shop.HEALTHY
            .with(List.of(new Shop.Fault("cache", "node1"), new Shop.Fault("cache", "node2")))
            .withEffects();
    // The faults are older than group_wait, as they are after a hold time.
    Snapshot snapshot = shop.snapshot(rules.queries(), Instant.now().minusSeconds(60));
    Path own = Files.createTempDirectory(folder, "guess");
    try (RealAlertmanager server =
            new RealAlertmanager(
                Generation.STABLE, Routing.DOCUMENTED, Duration.ofSeconds(3), own);
        AlertDelivery alerts = Alertmanager.at(server.uri()).start()) {
      StatusTracker.create().track(rules, snapshot).ifPresent(alerts);
      Polling.await(() -> !server.received().isEmpty(), () -> "the outage must be notified");
      server.awaitGroupInterval();
      return server.received().stream().map(Notification::toString).toList();
    }
  }

  /** Plays the incident, and expects one notification for each of its stages. */
  private void play(RealAlertmanager server, Alertmanager settings, List<String> expected)
      throws Exception {
    try (AlertDelivery alerts = settings.withResendEvery(Duration.ofSeconds(1)).start()) {
      poll(Stage.of("all is well", Shop.HEALTHY), alerts);
      for (int i = 0; i < INCIDENT.size(); i++) {
        pollUntil(server, INCIDENT.get(i), alerts, expected.subList(0, i + 1));
      }
      server.awaitGroupInterval();
      assertThat(lines(server.received())).isEqualTo(expected);
    }
  }

  private void pollUntil(
      RealAlertmanager server, Stage stage, AlertDelivery alerts, List<String> expected) {
    Polling.await()
        .untilAsserted(() -> {
          poll(stage, alerts);
          assertThat(lines(server.received())).as(stage.name()).isEqualTo(expected);
        });
  }

  private void poll(Stage stage, AlertDelivery alerts) {
    tracker.track(RULES, stage.snapshot().apply(Instant.now())).ifPresent(alerts);
  }

  /**
   * Alertmanager takes the alerts of a request one by one, so on a busy machine it can send a part
   * of them first. Such a part is merged with the notification that completes it.
   */
  private static List<String> lines(List<Notification> received) {
    List<Notification> merged = new ArrayList<>();
    for (Notification next : received) {
      int last = merged.size() - 1;
      if (isHeartbeat(next)) {
        continue;
      }
      if (last >= 0 && isPartOf(merged.get(last), next)) {
        Set<Map<String, String>> resolved = new HashSet<>(merged.remove(last).resolved());
        resolved.addAll(next.resolved());
        merged.add(new Notification(next.group(), next.firing(), resolved));
      } else {
        merged.add(next);
      }
    }
    return merged.stream().map(Notification::toString).toList();
  }

  private static boolean isPartOf(Notification first, Notification next) {
    return first.group().equals(next.group())
        && !first.isResolved()
        && first.resolved().isEmpty() == next.resolved().isEmpty();
  }

  private static boolean isHeartbeat(Notification notification) {
    return notification.group().receiver().equals("dead-mans-switch");
  }
}
