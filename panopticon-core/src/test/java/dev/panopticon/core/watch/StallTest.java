package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A service answers 100 requests a minute. Their duration changes at minute 0. */
class StallTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final Cluster SHOP =
      Given.cluster(
          Component.builder("web")
              .check(
                  RequestCheck.builder("latency", Voters.wholeCluster())
                      .counter("served_total")
                      .secondsCounter("spent_total")
                      .window(Duration.ofMinutes(1))
                      .otherwise(Rating.WARNING)
                      .criticalFrom(10)
                      .latency(1)
                      .build()));

  private int lookups;

  @ParameterizedTest(name = "from {0} s to {1} s")
  @CsvSource({"0.1, 30, CRITICAL", "0.1, 3, WARNING", "30, 30, WARNING"})
  void suddenStall_pagesWithoutAPast(double before, double after, Rating expected) {
    StatusTracker tracker = StatusTracker.create();
    List<IncidentEvent> events = new ArrayList<>();
    for (int minute = -10; minute < 15; minute++) {
      events.addAll(
          tracker.track(SHOP, snapshot(minute, before, after)).orElseThrow().incidentEvents());
    }

    assertThat(events).extracting(IncidentEvent::kind).containsExactly(IncidentEvent.Kind.OPENED);
    assertThat(events.get(0).alerts().get(0).severity()).isEqualTo(expected);
  }

  @ParameterizedTest(name = "from {0} s to {1} s, {2} minutes ago")
  @CsvSource({
    "0.1, 30, 3, CRITICAL",
    "0.1, 30, 40, CRITICAL",
    "0.1, 30, 600, CRITICAL",
    "0.1, 3, 12, WARNING",
    "30, 30, 12, WARNING"
  })
  void lookBack_ratesAStallAsAWatchDoes(double before, double after, int now, Rating expected) {
    ClusterStatus present = SHOP.evaluate(snapshot(now, before, after));
    LookBack.Past past = source(minute -> minute < 0 ? before : after)::history;

    for (boolean appliesHoldTimes : List.of(false, true)) {
      assertThat(LookBack.of(present, appliesHoldTimes, past, () -> false).rating())
          .isEqualTo(expected);
    }
  }

  static Stream<Arguments> courses() {
    return Stream.of(
        course(
            "it stalled five hours before the start",
            minute -> minute < -300 ? 0.1 : 30,
            Rating.CRITICAL),
        course("it gets slower for half an hour", minute -> Math.max(0.1, minute), Rating.CRITICAL),
        course("it is always slow", minute -> 30, Rating.WARNING),
        course(
            "it is slow for eight hours a day",
            minute -> Math.floorMod(minute + 60, 1440) < 480 ? 30 : 0.1,
            Rating.WARNING),
        course("it was never quick", minute -> minute < -30 ? 5 : 30, Rating.WARNING));
  }

  private static Arguments course(String name, IntToDoubleFunction seconds, Rating expected) {
    return Arguments.of(name, seconds, expected);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("courses")
  void watchThatSawNoJump_comparesWithTheLastDay(
      String name, IntToDoubleFunction seconds, Rating expected) {
    StatusTracker tracker = StatusTracker.create();
    List<Rating> paged = new ArrayList<>();
    for (int minute = 0; minute < 30; minute++) {
      Round round = tracker.track(SHOP, snapshot(minute, seconds)).orElseThrow();
      tracker
          .lookUpChanges(round, source(seconds), () -> false)
          .incidentEvents()
          .forEach(event -> paged.add(event.incident().severity()));
    }

    assertThat(paged).isSorted().endsWith(expected);
    assertThat(lookups).isEqualTo(1);
  }

  @Test
  void pageThatIsTakenOver_staysCriticalWithoutAPast() {
    StatusTracker first = StatusTracker.create();
    for (int minute = -10; minute < 10; minute++) {
      assertThat(first.track(SHOP, snapshot(minute, 0.1, 30))).isPresent();
    }
    StatusTracker second =
        StatusTracker.of(TrackerState.empty().withIncidents(first.state().incidents()));
    for (int minute = 10; minute < 30; minute++) {
      assertThat(second.track(SHOP, snapshot(minute, 0.1, 30))).isPresent();
    }

    assertThat(second.state().incidents())
        .extracting(Incident::severity)
        .containsExactly(Rating.CRITICAL);
  }

  private SampleSource source(IntToDoubleFunction seconds) {
    return new SampleSource() {
      @Override
      public Snapshot fetch(Collection<Query> queries) {
        throw new AssertionError("only the past is read");
      }

      @Override
      public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
        lookups++;
        return Stream.iterate(from, at -> !at.isAfter(to), at -> at.plus(step))
            .filter(at -> at.getEpochSecond() % 60 == 0)
            .map(at -> snapshot((int) Duration.between(START, at).toMinutes(), seconds));
      }
    };
  }

  private static Snapshot snapshot(int minute, double before, double after) {
    return snapshot(minute, one -> one < 0 ? before : after);
  }

  private static Snapshot snapshot(int minute, IntToDoubleFunction seconds) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : SHOP.queries()) {
      int window = query.text().contains("[5m]") ? 5 : 1;
      double sum = IntStream.rangeClosed(minute - window + 1, minute).mapToDouble(seconds).sum();
      double value = 100 * (query.text().contains("spent_total") ? sum : window);
      answers.put(query, Answer.of(List.of(Sample.of(Labels.of(Map.of()), value))));
    }
    return new Snapshot(START.plusSeconds(60L * minute), answers);
  }
}
