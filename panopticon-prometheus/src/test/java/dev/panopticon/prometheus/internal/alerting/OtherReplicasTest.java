package dev.panopticon.prometheus.internal.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.prometheus.internal.alerting.ActiveAlerts.Notice;
import dev.panopticon.prometheus.internal.alerting.ActiveAlerts.Resolved;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The alert of web ends after a minute, and that of its store, in the same group, after ten. */
class OtherReplicasTest {
  private static final Optional<Duration> GROUP_INTERVAL = Optional.of(Duration.ofMinutes(5));

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the end of web has been reported,                1, store",
    "it was delivered late and may still be waiting,  9, web store"
  })
  void filter_lastAlertEnds_repeatsOnlyTheEndsThatMayWait(
      String name, int deliveredAt, String expected) {
    OtherReplicas others = new OtherReplicas(AlertSettings.DEFAULT);
    Resolved web = new Resolved(alert("web"), minute(1), 1);
    Resolved store = new Resolved(alert("store"), minute(10), 2);
    others.accepted(
        new Notice(1, List.of(store.alert()), List.of(web), Optional.empty()), minute(deliveredAt));
    Notice last = new Notice(2, List.of(), List.of(web, store), Optional.empty());

    Notice sent = others.filter(last, any -> false, GROUP_INTERVAL, minute(10));

    assertThat(sent.resolved())
        .map(one -> one.alert().name().component())
        .containsExactly(expected.split(" ", -1));
  }

  private static Instant minute(int count) {
    return Instant.parse("2026-01-01T12:00:00Z").plus(Duration.ofMinutes(count));
  }

  private static Alert alert(String id) {
    Incident.Grouping group = new Incident.Grouping("store", List.of(), "");
    return new Alert(
        new Alert.Name("site", id, Rating.CRITICAL, group, Optional.empty(), Map.of()),
        minute(0),
        new AlertMessage(id + " is critical", "", "", "", ""));
  }
}
