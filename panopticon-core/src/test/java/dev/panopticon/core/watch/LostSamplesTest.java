package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The machine a always has a good disk. Each letter is one minute of the machine b: its disk is
 * good (g) or full (f), the metric is missing (m), the target is down (d), or it is removed (r).
 */
class LostSamplesTest {
  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a failed scrape is no repair,             false, gfddfg, hcccch",
    "a repair during the gap shows at its end, false, gfddg,  hccch",
    "a series that may end is a repair,        false, gfmm,   hchh",
    "and so it is after a gap,                 false, gfdm,   hcch",
    "a lasting series that ends is not,        true,  gfmmg,  hccch",
    "a removed target takes its fault along,   true,  gfdrr,  hcchh",
    "a gap alone is no fault of the disk,      true,  gddmm,  hhhhh"
  })
  void rating_afterSamplesAreLost(String name, boolean isLasting, String minutes, String expected) {
    StringBuilder shown = new StringBuilder();

    play(cluster(isLasting), minutes)
        .forEach(status -> shown.append(status.ratingOf("hosts/disk").word().charAt(0)));

    assertThat(shown).hasToString(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a lasting series has ended,        true,  gmmmmmm,   true",
    "it may still return,               true,  gmmm,      false",
    "it has returned,                   true,  gmmmmmmg,  false",
    "it was never there,                true,  mmmmmmm,   false",
    "its target is down,                true,  gddddddd,  false",
    "its target has just come back,     true,  gddddddm,  false",
    "it has not come back with it,      true,  gdmmmmmm,  true",
    "its target is removed,             true,  grrrrrrr,  false",
    "it may end while others are there, false, gmmmmmm,   false"
  })
  void unmeasured_afterHealthySamplesAreLost(
      String name, boolean isLasting, String minutes, boolean isListed) {
    List<ClusterStatus> statuses = play(cluster(isLasting), minutes);

    assertThat(statuses.get(statuses.size() - 1).unmeasured())
        .isEqualTo(
            isListed ? "Not measured: hosts/disk (b) has lost samples that it used to have." : "");
  }

  /** Samples that are pushed or federated can arrive without the series {@code up}. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the target is known,                   true,  fmmg, ccch",
    "no target is known,                    false, fmmg, ccch",
    "a repair needs no known target either, false, fgg,  chh"
  })
  void rating_resultImprovesBecauseItsMetricIsDropped_stays(
      String name, boolean hasTarget, String minutes, String expected) {
    Query metric = Query.of("free_bytes{job=\"node\"}");
    Cluster cluster = cluster(disk(true).lastingMetrics(Map.of("free_bytes", metric)).build());
    StatusTracker tracker = StatusTracker.create();
    StringBuilder shown = new StringBuilder();

    for (int i = 0; i < minutes.length(); i++) {
      char state = minutes.charAt(i);
      List<Sample> samples = new ArrayList<>(List.of(sample("free", "b", state == 'f' ? 0 : 1)));
      if (state != 'm') {
        samples.add(sample("free_bytes", "b", 1));
      }
      if (hasTarget) {
        samples.add(sample("up", "b", 1));
      }
      Snapshot snapshot =
          RecordedSamples.of(samples, START.plusSeconds(60L * i)).fetch(cluster.queries());
      ClusterStatus status = tracker.track(cluster, snapshot).orElseThrow().status();
      shown.append(status.ratingOf("hosts/disk").word().charAt(0));
    }

    assertThat(shown).hasToString(expected);
  }

  @Test
  void rating_faultThatWasStillWaiting_doesNotTakeEffectInAGap() {
    Check slow = disk(true).holdTimes(Given.times(120, 0, 0, 0)).build();

    assertThat(play(cluster(slow), "gfdddd"))
        .allMatch(one -> one.ratingOf("hosts/disk").isHealthy());
  }

  @Test
  void lookBack_singleStatus_findsWhatHasEndedWithinTheDay() {
    Cluster cluster = cluster(true);
    Instant now = START.plus(Duration.ofHours(3));
    LookBack.Past past =
        (queries, from, to, step) ->
            Stream.iterate(from, at -> !at.isAfter(to), at -> at.plus(step))
                .map(at -> snapshot(cluster, at.isBefore(START) ? 'g' : 'm', at));

    ClusterStatus status =
        LookBack.of(
            cluster.evaluate(snapshot(cluster, 'm', now)),
            /* appliesHoldTimes= */ true,
            past,
            () -> false);

    assertThat(status.unmeasured()).contains("hosts/disk (b)");
  }

  private static List<ClusterStatus> play(Cluster cluster, String minutes) {
    StatusTracker tracker = StatusTracker.create();
    List<ClusterStatus> statuses = new ArrayList<>();
    for (int i = 0; i < minutes.length(); i++) {
      Snapshot snapshot = snapshot(cluster, minutes.charAt(i), START.plusSeconds(60L * i));
      statuses.add(tracker.track(cluster, snapshot).orElseThrow().status());
    }
    return statuses;
  }

  private static Snapshot snapshot(Cluster cluster, char state, Instant at) {
    List<Sample> samples = new ArrayList<>(List.of(sample("up", "a", 1), sample("free", "a", 1)));
    if (state != 'r') {
      samples.add(sample("up", "b", state == 'd' ? 0 : 1));
    }
    if (state == 'g' || state == 'f') {
      samples.add(sample("free", "b", state == 'g' ? 1 : 0));
    }
    return RecordedSamples.of(samples, at).fetch(cluster.queries());
  }

  private static Sample sample(String metric, String host, double value) {
    return Sample.of(Labels.of(metric, "job", "node", "instance", host + ":9100"), value);
  }

  private static Check.Builder disk(boolean isLasting) {
    Voters optional =
        new Voters(List.of("host"), 0, List.of(), Optional.empty(), /* mayBeMore= */ true);
    return Check.builder("disk", "free{job=\"node\"}", optional, Bands.healthy(Condition.above(0)))
        .combine(Combination.worst())
        .lastingQueries(isLasting ? List.of(Question.VALUE) : List.of());
  }

  private static Cluster cluster(boolean isLasting) {
    return cluster(disk(isLasting).build());
  }

  private static Cluster cluster(Check disk) {
    Check up =
        Check.of("up", "up{job=~\"node\"}", Voters.hosts(1).withMore(), Condition.equalTo(1));
    return Cluster.of("site", Component.builder("hosts").check(up).check(disk).build());
  }
}
