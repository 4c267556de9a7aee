package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AcknowledgedFaultsTest {
  private static final Subject DB = Subject.component("db");
  private static final Cluster CLUSTER =
      Given.cluster(
          Component.builder("db")
              .check(Given.hosts("db", Voters.hosts(5)))
              .check(Given.check("db", "disk", Given.times(0, 0, 0, 0))));

  private final StatusTracker tracker = StatusTracker.create();
  private final List<NodeMaintenance> maintenance = new ArrayList<>();
  private int second;

  /** A state has the values of five nodes, with a dash for no sample, and the disk's rating. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the same,             01111 healthy,  01111 healthy,  covered,  true",
    "another instance,     01111 healthy,  00111 healthy,  exceeded, false",
    "a different instance, 01111 healthy,  10111 healthy,  exceeded, false",
    "a missing instance,   01111 healthy,  0-111 healthy,  exceeded, false",
    "it gets a name,       -1111 healthy,  01111 healthy,  covered,  true",
    "it loses its name,    01111 healthy,  -1111 healthy,  covered,  true",
    "fewer instances,      00111 healthy,  01111 healthy,  covered,  true",
    "another check,        01111 healthy,  01111 warning,  exceeded, false",
    "a milder check,       00011 healthy,  00011 warning,  exceeded, false",
    "worse,                11111 warning,  11111 critical, exceeded, false",
    "no usable sample,     11111 warning,  11111 unknown,  exceeded, false",
    "better,               11111 critical, 11111 warning,  covered,  false",
    "no answer,            11111 warning,  11111 failed,   covered,  false",
    "an empty source,      11111 warning,  ----- unknown,  covered,  false",
    "recovered,            01111 warning,  11111 healthy,  over,     false",
  })
  void laterStatus(String name, String seen, String later, String expected, boolean isKept) {
    Round first = round(seen);
    AcknowledgedFaults faults = AcknowledgedFaults.of(first, List.of("db"), first.status().at());
    tracker.change(state -> state.acknowledged(DB, "Ann", ""));

    ClusterStatus status = round(later).status();

    assertThat(
            faults.isExceededBy(status) ? "exceeded" : faults.isOver(status) ? "over" : "covered")
        .isEqualTo(expected);
    assertThat(tracker.state().subjects().get(DB).acknowledgement().isPresent())
        .as("the tracker keeps its own acknowledgement")
        .isEqualTo(isKept);
    assertThat(AcknowledgedFaults.parse(faults.toString())).isEqualTo(faults);
  }

  @ParameterizedTest
  @CsvSource({
    "01111 healthy, false",
    "00111 healthy, true",
    "01111 warning, true",
    "00011 healthy, true",
  })
  void seenEarlier_leavesOutWhatCameLater(String current, boolean isExceeded) {
    round("11111 healthy");
    Instant seenAt = round("01111 healthy").status().at();
    Round round = round(current);

    AcknowledgedFaults faults = AcknowledgedFaults.of(round, List.of("db"), seenAt);

    assertThat(faults.isExceededBy(round.status())).isEqualTo(isExceeded);
    assertThat(faults.severity()).isEqualTo(Rating.WARNING);
  }

  @ParameterizedTest
  @CsvSource({
    "01111, 01111, 01111, false",
    "01111, 01111, 10111, true",
    "00111, 10111, 01111, true",
  })
  void seenDuringAGap_coversOnlyAnInstanceThatCertainlyFailed(
      String first, String last, String after, boolean isExceeded) {
    round(first + " healthy");
    round(last + " healthy");
    Snapshot nothing =
        Given.snapshot(
            Given.at(++second),
            Map.of(
                Given.query("db", "c"),
                Given.answer("failed"),
                Given.query("db", "disk"),
                Given.answer("failed")));
    Round gap = tracker.track(CLUSTER, nothing).orElseThrow();

    AcknowledgedFaults faults = AcknowledgedFaults.of(gap, List.of("db"), gap.status().at());

    assertThat(faults.isExceededBy(round(after + " healthy").status())).isEqualTo(isExceeded);
  }

  @Test
  void faultThatMaintenanceExcuses_isNotOver() {
    Round first = round("01111 healthy");
    AcknowledgedFaults faults = AcknowledgedFaults.of(first, List.of("db"), first.status().at());
    maintenance.add(new NodeMaintenance("n0", Given.at(0), Given.at(900), ""));

    ClusterStatus excused = round("01111 healthy").status();

    assertThat(excused.rating()).isEqualTo(Rating.HEALTHY);
    assertThat(faults.isOver(excused)).isFalse();
    assertThat(faults.isOver(round("11111 healthy").status())).isTrue();
  }

  @Test
  void source_isOverWhenItAnswers() {
    Round gap = round("11111 failed");
    AcknowledgedFaults faults = AcknowledgedFaults.of(gap, List.of("source"), gap.status().at());

    assertThat(faults.severity()).isEqualTo(Rating.UNKNOWN);
    assertThat(faults.isOver(gap.status())).isFalse();
    assertThat(faults.isOver(round("11111 critical").status())).isTrue();
  }

  @Test
  void only_keepsWhatWasSeenOfSomeComponents() {
    String db = "2026-01-01T12:00:00Z db,critical,0 db/c,critical,1,n1";
    AcknowledgedFaults faults = AcknowledgedFaults.parse(db + " web,warning,0,db web/c,warning,1");

    assertThat(faults.only(List.of("db", "cache"))).hasToString(db);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> faults.only(List.of("cache")))
        .withMessage("must include one of the components [db, web], was [cache]");
  }

  @Test
  void parse_keepsAnyNameOfAnInstance() {
    String text = "2026-01-01T12:00:00Z db,warning,0 db/c,warning,2,,a%2C+b%0A";

    assertThat(AcknowledgedFaults.parse(text)).hasToString(text);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "noon db,warning,0", "2026-01-01T12:00:00Z db", "x db,bad,0"})
  void parse_otherText_isRefused(String text) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> AcknowledgedFaults.parse(text))
        .withMessageStartingWith("acknowledged faults must be like");
  }

  private Round round(String state) {
    Map<String, Integer> nodes = new HashMap<>();
    for (int i = 0; i < 5; i++) {
      if (state.charAt(i) != '-') {
        nodes.put("n" + i, state.charAt(i) - '0');
      }
    }
    Answer disk = Given.answer(state.substring(6));
    second++;
    return tracker
        .track(
            CLUSTER,
            Given.snapshot(
                Given.at(second),
                Map.of(
                    Given.query("db", "c"), Given.hosts(nodes), Given.query("db", "disk"), disk)),
            maintenance)
        .orElseThrow();
  }
}
