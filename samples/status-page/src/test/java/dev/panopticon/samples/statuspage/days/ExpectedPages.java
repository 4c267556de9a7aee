package dev.panopticon.samples.statuspage.days;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.watch.Round;
import dev.panopticon.samples.statuspage.pager.RecordedPager;
import java.time.Instant;
import java.util.List;
import org.assertj.core.api.SoftAssertions;

/** What the pager must get for some recorded events. */
final class ExpectedPages {
  private ExpectedPages() {}

  static void deadNodeIsOneIncident(List<Round> rounds, SoftAssertions softly) {
    RecordedPager pager = deliver(rounds, "00:01:00", "00:12:45");

    softly
        .assertThat(pager.received())
        .containsExactly("node/node-3 critical", "node/node-3 warning", "node/node-3 resolved");
    softly.assertThat(pager.summaries().get(0)).startsWith("node-3 is gone.");
    softly.assertThat(pager.summaries()).endsWith("It is over: node-3 is back.");
  }

  static void lostSwarmNodesAreOneIncidentEach(
      RecordedLane lane, List<Round> rounds, SoftAssertions softly) {
    softly
        .assertThat(lane.events())
        .filteredOn(event -> event.name().endsWith("power"))
        .hasSize(3)
        .map(event ->
            rounds.stream()
                .flatMap(round -> round.state().incidents().stream())
                .filter(one -> !one.alerts().isEmpty())
                .filter(one ->
                    one.since().getEpochSecond() >= event.start()
                        && one.since().getEpochSecond() < event.until())
                .map(Incident::id)
                .distinct()
                .toList())
        .allMatch(ids -> ids.size() == 1 && ids.get(0).endsWith(Cause.NODES));
  }

  /** The second notification adds a service, whose alert may be routed by its name. */
  static void frozenStoreIsOneIncident(List<Round> rounds, SoftAssertions softly) {
    softly
        .assertThat(deliver(rounds, "23:27:30", "23:34:30").received())
        .containsExactly("postgres critical", "postgres critical", "postgres resolved");
  }

  static void longFaultIsNotRepeatedForASecondOne(List<Round> rounds, SoftAssertions softly) {
    softly
        .assertThat(deliver(rounds, "22:52:00", "23:36:00").received())
        .containsExactly(
            "billing-api critical",
            "billing-api critical", // most of its requests fail now
            "postgres critical",
            "postgres resolved",
            "billing-api resolved");
  }

  static void flappingStoreAndOutageInAGapAreOneIncidentEach(
      List<Round> rounds, SoftAssertions softly) {
    RecordedPager pager = deliver(rounds, "23:35:00", "00:10:00");

    softly
        .assertThat(pager.received())
        .containsExactly(
            "redis critical",
            "redis critical", // the probe
            "source unknown",
            "search-api critical",
            "redis resolved", // the gap began shortly before the probe had passed for long enough
            "search-api critical", // the probe
            "source resolved",
            "search-api resolved");
    softly.assertThat(pager.summaries().get(3)).startsWith("No answer from search-api");
  }

  private static RecordedPager deliver(List<Round> rounds, String from, String to) {
    return new RecordedPager(
        rounds.stream()
            .filter(one ->
                !one.status().at().isBefore(time(from)) && !one.status().at().isAfter(time(to)))
            .toList());
  }

  /** Both days were recorded around the same midnight. */
  private static Instant time(String ofDay) {
    return Instant.parse((ofDay.startsWith("00") ? "2026-12-31T" : "2026-12-30T") + ofDay + "Z");
  }
}
