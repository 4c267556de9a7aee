package dev.panopticon.core.internal.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.incident.Incident.Grouping;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The state can be saved before the delivery has seen its round. Times are in seconds. */
class SentLabelsTest {
  private static final Instant DELIVERED = Instant.ofEpochSecond(80);
  private static final Instant NOW = Instant.ofEpochSecond(100);

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # name                            | tracker: paged, reopened | delivery: the same | saved
          only the delivery has reopened it | 10 |    | 60 | 30 | 30
          both have, with different labels  | 60 | 60 | 60 | 30 | 30
          it has chosen not to do so again  | 70 | 70 | 60 | 30 | 30
          the delivery has yet to reopen it | 90 | 90 | 10 |    | 90
          the same, for the second time     | 90 | 90 | 60 | 30 | 90
          """)
  void savedAlert_hasTheSentLabels_butLosesNoPage(
      String name, long paged, Long reopened, long sent, Long sentReopened, long expected) {
    SentLabels labels =
        new SentLabels(List.of(outage("disk", "db/2", sent, sentReopened)), DELIVERED);
    List<Incident> tracked = List.of(outage("disk", "db", paged, reopened));

    Alert saved = labels.applyTo(tracked, NOW).getFirst().alerts().getFirst();

    assertThat(saved.group().service()).isEqualTo("db/2");
    assertThat(saved.reopened()).contains(Instant.ofEpochSecond(expected));
  }

  @Test
  void outageThatTheDeliveryHasNotSeen_keepsItsOwnLabels() {
    List<Incident> unsent = List.of(outage("up", "db", 90, null));

    assertThat(
            new SentLabels(List.of(outage("disk", "db/2", 10, 30L)), DELIVERED)
                .applyTo(unsent, NOW))
        .isEqualTo(unsent);
  }

  @Test
  void alertOfACoveredFailure_isSaved() {
    List<Incident> sent = List.of(outage("disk", "db/2", 10, 30L));

    assertThat(new SentLabels(sent, DELIVERED).applyTo(List.of(withoutAlert(Notice.COVERED)), NOW))
        .isEqualTo(sent);
  }

  @ParameterizedTest
  @EnumSource(names = {"WAITING", "MUTED"})
  void failureThatHasYetToPage_getsNoAlert(Notice notice) {
    List<Incident> tracked = List.of(withoutAlert(notice));

    assertThat(
            new SentLabels(List.of(outage("disk", "db/2", 10, 30L)), DELIVERED)
                .applyTo(tracked, NOW))
        .isEqualTo(tracked);
  }

  @Test
  void alertWhoseFailuresAreInTwoIncidents_isSavedOnce() {
    TrackedIncident sent = new TrackedIncident(outage("disk", "db", 10, null), NOW);
    Incident other = outage("up", "db", 10, null);
    new TrackedFailure(other.failures().getFirst(), NOW).moveTo(sent);
    List<Incident> tracked = List.of(withoutAlert(Notice.COVERED), other);

    assertThat(new SentLabels(List.of(sent.toIncident()), DELIVERED).applyTo(tracked, NOW))
        .isEqualTo(tracked);
  }

  private static Incident withoutAlert(Notice notice) {
    TrackedIncident incident = new TrackedIncident(outage("disk", "db", 10, null), NOW);
    incident.alerts.clear();
    incident.failures.forEach(one -> one.notice = notice);
    return incident.toIncident();
  }

  private static Incident outage(String check, String group, long paged, Long reopened) {
    Instant since = Instant.ofEpochSecond(paged);
    Place place = new Place("db", check, "", List.of(), "", /* isWorkload= */ false);
    TrackedFailure failure = TrackedFailure.open(place, Rating.CRITICAL, since, since);
    failure.notice = Notice.ANNOUNCED;
    TrackedIncident incident = TrackedIncident.open("db", since, new ArrayList<>());
    failure.moveTo(incident);
    incident.put(
        new Alert(
            "db",
            Rating.CRITICAL,
            Map.of(),
            new Grouping(group, List.of(), ""),
            since,
            Optional.ofNullable(reopened).map(Instant::ofEpochSecond)));
    return incident.toIncident();
  }
}
