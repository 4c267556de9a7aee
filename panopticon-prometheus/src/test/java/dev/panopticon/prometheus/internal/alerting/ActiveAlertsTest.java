package dev.panopticon.prometheus.internal.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Reason;
import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Maintenance;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.prometheus.WatchedPair;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ActiveAlertsTest {
  private final WatchedPair pair = new WatchedPair();
  private final ActiveAlerts alerts = new ActiveAlerts(AlertSettings.DEFAULT);

  @Test
  void take_allHealthy_standsNothing() {
    take("healthy", "healthy");

    assertThat(take("healthy", "healthy")).isFalse();
    assertThat(standing()).isEmpty();
  }

  @Test
  void take_rootCause_isAnAlertAndWhatItTakesDownIsNot() {
    assertThat(take("critical", "healthy")).isTrue();

    assertThat(standing()).containsExactly("firing consul critical since 1");
    assertThat(take("critical", "healthy")).isFalse();
  }

  @Test
  void take_links_areThoseOfTheComponent() {
    take("critical", "healthy");
    assertThat(alerts.notice(pair.now(), pair.now()).firing().get(0).notes().links())
        .isEqualTo("logs: https://logs\nwiki: https://wiki");
  }

  @Test
  void take_runbook_isTheChecksElseItsComponents() {
    take("critical", "healthy");
    assertThat(alerts.notice(pair.now(), pair.now()).firing().get(0).notes().runbook())
        .isEqualTo("https://wiki/consul");

    take("healthy", "critical");
    assertThat(alerts.notice(pair.now(), pair.now()).firing().get(0).notes().runbook())
        .isEqualTo("https://wiki/application/up");
  }

  @Test
  void take_checkWithAFault_isToldFirst() {
    Condition none = Condition.of("value == 0", row -> row.value() == 0);
    Check slow =
        Check.builder(
                "slow",
                Question.of(Query.of("slow")),
                Voters.wholeCluster(),
                new Bands(
                    Optional.empty(), none, Optional.empty(), Rating.WARNING, Optional.empty()))
            .build();
    Check full =
        Check.builder(
                "full", Question.of(Query.of("full")), Voters.wholeCluster(), Bands.healthy(none))
            .fault("is full")
            .build();
    Cluster cluster =
        Cluster.of("lab", List.of(Component.builder("disk").check(slow).check(full).build()));
    Snapshot snapshot =
        RecordedSamples.of(SampleText.parse("slow 1\nfull 1\n"), WatchedPair.NOON)
            .fetch(cluster.queries());

    alerts.update(
        TrackerState.empty().step(cluster, snapshot).orElseThrow(), List.of(), WatchedPair.NOON);

    assertThat(alerts.notice(WatchedPair.NOON, WatchedPair.NOON).firing().get(0).notes())
        .usingRecursiveComparison()
        .ignoringFields("description")
        .isEqualTo(
            new AlertMessage(
                "disk is full.",
                "disk is full: 0 of 1 healthy, 1 needed (cluster: 1, needs value == 0)\nslow is warning: 0 of 1 healthy, 1 needed (cluster: 1, needs value == 0)",
                "",
                "",
                ""));
  }

  @Test
  void take_causeWithAReason_hasItsWordsAndItsFirstStep() {
    Condition none = Condition.equalTo(0);
    Reason memory =
        new Reason(
            "memory",
            Query.of("killed"),
            Set.of(),
            "it is OOMKilled",
            "First: `show {{ $labels.pod }}`.");
    Cluster cluster =
        Cluster.of(
            "lab",
            Component.builder("cart")
                .check(
                    Check.builder("pods", "missing", Voters.wholeCluster(), Bands.healthy(none))
                        .build())
                .reasons(List.of(memory))
                .build());
    RecordedSamples source =
        RecordedSamples.of(
            SampleText.parse("missing 1\nkilled{pod=\"cart-0\"} 1\n"), WatchedPair.NOON);
    Round round = TrackerState.empty().step(cluster, source.fetch(cluster.queries())).orElseThrow();

    alerts.update(
        new Round(
            round.status().withReasons(source), round.state(), round.transitions(), List.of()),
        List.of(),
        WatchedPair.NOON);

    AlertMessage notes = alerts.notice(WatchedPair.NOON, WatchedPair.NOON).firing().get(0).notes();
    assertThat(notes.summary()).endsWith("; it is OOMKilled.");
    assertThat(notes.explanation()).startsWith("it is OOMKilled\n");
    assertThat(notes.runbook()).isEqualTo("First: `show cart-0`.");
  }

  @Test
  void take_withAffected_isAnAlertForEach() {
    ActiveAlerts all =
        new ActiveAlerts(new AlertSettings(true, Optional.empty(), Duration.ofMinutes(1), false));
    all.update(pair.round("critical", "healthy"), List.of(), pair.now());

    assertThat(standing(all))
        .containsExactly("firing consul critical since 1", "firing application critical since 1");
    assertThat(all.notice(pair.now(), pair.now()).firing().get(1).notes())
        .usingRecursiveComparison()
        .ignoringFields("description")
        .isEqualTo(
            new AlertMessage(
                "application is critical: consul is critical (hard)",
                "consul is critical (hard)",
                "",
                "",
                ""));
  }

  @Test
  void take_severityChanges_resolvesTheOldAndFiresTheNew() {
    take("warning", "healthy");
    assertThat(take("critical", "healthy")).isTrue();

    assertThat(standing())
        .containsExactly("firing consul critical since 2", "resolved consul warning since 1 at 2");

    take("warning", "healthy");
    assertThat(standing())
        .containsExactly("firing consul warning since 2", "resolved consul critical since 2 at 3");
  }

  @Test
  void take_healthyAgain_keepsTheResolvedFor15Minutes() {
    take("critical", "healthy");
    assertThat(take("healthy", "healthy")).isTrue();
    assertThat(standing()).containsExactly("resolved consul critical since 1 at 2");

    pair.pass(ActiveAlerts.KEEPS_RESOLVED);
    assertThat(standing()).hasSize(1);
    pair.pass(Duration.ofMillis(1));
    assertThat(standing()).isEmpty();
  }

  @Test
  void take_deeperCauseComesToLight_joinsTheGroupOfItsSymptom() {
    take("healthy", "critical");
    take("critical", "critical");
    assertThat(standing())
        .containsExactly("firing consul critical since 2", "firing application critical since 1");

    take("healthy", "healthy");
    assertThat(standing())
        .containsExactly(
            "resolved consul critical since 2 at 3", "resolved application critical since 1 at 3");
  }

  @Test
  void take_sourceIsDead_isOneAlertAfterAGrace() {
    take("healthy", "failed");
    pair.pass(Duration.ofSeconds(28));
    take("failed", "failed");
    assertThat(standing()).isEmpty();
    take("failed", "failed");

    assertThat(standing()).containsExactly("firing source unknown since 31");
    assertThat(alerts.notice(pair.now(), pair.now()).firing().get(0).notes())
        .usingRecursiveComparison()
        .ignoringFields("description")
        .isEqualTo(
            new AlertMessage(
                "Metrics of lab cannot be read, so an outage could go unnoticed: mon:9090 is down.",
                "2 checks are not answered: mon:9090 is down",
                "",
                "",
                ""));
  }

  @Test
  void take_sourceDiesDuringATrouble_leavesItsAlertAsItIs() {
    take("critical", "healthy");
    take("failed", "failed");

    assertThat(standing()).containsExactly("firing consul critical since 1");
  }

  @Test
  void take_nothingIsUsable_isOneAlertForTheSource() {
    take("unknown", "unknown");
    pair.pass(Duration.ofSeconds(29));
    take("unknown", "unknown");

    assertThat(standing()).containsExactly("firing source unknown since 31");
  }

  @Test
  void take_ownTroubleBehindSilencedCause_isAnAlert() {
    pair.announce(
        Maintenance.ofComponent("consul", WatchedPair.NOON, WatchedPair.NOON.plusSeconds(3), ""));
    take("critical", "healthy");
    assertThat(standing()).isEmpty();
    take("critical", "critical");
    assertThat(standing()).containsExactly("firing application critical since 2");
  }

  @Test
  void take_ownTroubleBehindCauseThatIsToldMilder_isAnAlert() {
    take("warning", "healthy");
    pair.announce(
        Maintenance.ofComponent("consul", WatchedPair.NOON, WatchedPair.NOON.plusSeconds(9), ""));
    take("critical", "critical");
    assertThat(standing())
        .containsExactly("firing consul warning since 1", "firing application critical since 2");
  }

  @Test
  void take_clockSetBack_beginsNoLaterThanNow() {
    take("critical", "healthy");
    Instant before = pair.now().minusSeconds(60);
    assertThat(alerts.notice(before, before).firing().get(0).startsAt()).isEqualTo(before);

    alerts.update(pair.round("healthy", "healthy"), List.of(), before);
    ActiveAlerts.Resolved ended = alerts.notice(before, before).resolved().get(0);
    assertThat(ended.alert().startsAt()).isEqualTo(before);
    assertThat(ended.at()).isEqualTo(before);
  }

  @Test
  void take_silencedByMaintenance_isNoAlertUntilThatEnds() {
    pair.announce(
        Maintenance.ofComponent("consul", WatchedPair.NOON, WatchedPair.NOON.plusSeconds(3), ""));
    take("critical", "healthy");
    take("critical", "healthy");
    assertThat(standing()).isEmpty();

    take("critical", "healthy");
    assertThat(standing()).containsExactly("firing consul critical since 1");
  }

  @Test
  void take_worseDuringMaintenance_goesOnWithTheSeverityThatWasTold() {
    take("warning", "healthy");
    pair.announce(
        Maintenance.ofComponent("consul", WatchedPair.NOON, WatchedPair.NOON.plusSeconds(60), ""));
    take("critical", "healthy");

    assertThat(standing()).containsExactly("firing consul warning since 1");
    assertThat(alerts.notice(pair.now(), pair.now()).firing().get(0).notes().summary())
        .isEqualTo(
            "The check \"up\" of Consul fails (0, below the limit of 2). This affects application.");
  }

  @Test
  void take_deadSourceDuringMaintenanceOfAll_isNoAlert() {
    Instant end = WatchedPair.NOON.plusSeconds(60);
    pair.announce(Maintenance.ofComponent("consul", WatchedPair.NOON, end, ""));
    pair.announce(Maintenance.ofComponent("application", WatchedPair.NOON, end, ""));
    take("failed", "failed");
    pair.pass(Duration.ofSeconds(40));
    take("failed", "failed");

    assertThat(standing()).isEmpty();
  }

  @Test
  void take_clockOfTheSourceIsAhead_beginsNow() {
    alerts.update(pair.round("critical", "healthy"), List.of(), WatchedPair.NOON);
    assertThat(standing()).containsExactly("firing consul critical since 0");

    alerts.update(pair.round("healthy", "healthy"), List.of(), WatchedPair.NOON.minusSeconds(1));
    assertThat(standing()).containsExactly("resolved consul critical since -1 at -1");
  }

  @Test
  void take_restoredAlertThatIsOver_namesItsCheck() {
    pair.round("warning", "healthy");
    take("healthy", "healthy");

    assertThat(alerts.notice(pair.now(), pair.now()).resolved())
        .map(ended -> ended.alert().evidence().checksText())
        .containsExactly("up is healthy");
  }

  @Test
  void take_gapDuringAnOutage_isNothingToSend() {
    take("critical", "healthy");

    assertThat(take("failed", "failed")).isFalse();
  }

  private boolean take(String consul, String application) {
    return alerts.update(pair.round(consul, application), List.of(), pair.now());
  }

  private List<String> standing() {
    return standing(alerts);
  }

  private List<String> standing(ActiveAlerts read) {
    ActiveAlerts.Notice notice = read.notice(pair.now(), pair.now());
    return Stream.concat(
            notice.firing().stream().map(alert -> "firing " + text(alert)),
            notice.resolved().stream()
                .map(ended ->
                    "resolved %s at %d".formatted(text(ended.alert()), second(ended.at()))))
        .toList();
  }

  private static String text(Alert alert) {
    return "%s %s since %d"
        .formatted(
            alert.name().component(), alert.name().severity().word(), second(alert.startsAt()));
  }

  private static long second(Instant at) {
    return Duration.between(WatchedPair.NOON, at).toSeconds();
  }
}
