package dev.panopticon.core.internal.incident;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Given;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.core.watch.Timeline.Incident;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A round is written as four signs, two minutes apart: {@code up} of the third instance of host, db
 * and cache, and the disk of a backup server. 0 is a fault, and x a failed query.
 */
class IncidentsTest {
  private static final Duration STEP = Duration.ofMinutes(2);
  private static final List<String> JOBS = List.of("host", "db", "cache");
  private static final Query DISK = Query.of("disk");
  private static final Bands ONE =
      Bands.healthy(Condition.of("value == 1", row -> row.value() == 1));
  private static final Cluster CLUSTER =
      Given.cluster(
          component("host"),
          component("db"),
          component("cache"),
          Component.builder("backup")
              .check(
                  Check.builder(
                          "disk",
                          Question.of(DISK),
                          Voters.wholeCluster(),
                          ONE.withOtherwise(Rating.WARNING))
                      .build()));

  private static Component.Builder component(String job) {
    return Component.builder(job)
        .check(Check.builder("up", Question.of(up(job)), Voters.hosts(3), ONE).build());
  }

  private static Query up(String job) {
    return Query.of("up{job=\"" + job + "\"}");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          faults inside a warning     | 1110 1010 1110 1100 1110 | backup 0-4..., db 1-2, cache 3-4
          one fault twice             | 1110 1010 1110 1010 1111 | backup 0-4, db 1-2, db 3-4
          a node is lost at once      | 1110 0000 0000 1110      | backup 0-3..., lost_nodes 1-3
          its targets fail in turn    | 1111 1011 0011 0001 1111 | lost_nodes 1-4
          they return in turn         | 1110 0000 1000 1100 1110 | backup 0-4..., lost_nodes 1-4
          an old fault on a lost node | 1011 1011 1011 0001 1011 1111 | db 0-5, lost_nodes 3-4
          a gap hides a fault         | 1011 xxxx 1011 1111      | db 0-3, source 1-2
          a gap hides a lost node     | 0001 xxxx 0001 1111      | lost_nodes 0-3, source 1-2
          a fault ends in a gap       | 1010 xxxx 1110           | db 0-2, backup 0-2..., source 1-2
          """)
  void incidents_ofTheCluster_areTheLivesOfItsCauses(String name, String rounds, String expected) {
    Timeline timeline = timeline(rounds);

    List<String> found = new ArrayList<>();
    for (Incident one : timeline.incidents(Subject.cluster())) {
      found.add(
          "%s %d-%d%s"
              .formatted(
                  timeline.causes().get(found.size()),
                  round(one.from()),
                  round(one.to()),
                  one.isOver() ? "" : "..."));
    }
    assertThat(found).containsExactlyInAnyOrder(expected.split(", ", -1));
  }

  @Test
  void incidents_thatOverlap_haveTheirOwnRatings_andTheirTimeCountsOnce() {
    Timeline timeline = timeline("1110 xxxx 1110 1111");

    assertThat(timeline.incidents(Subject.cluster()))
        .extracting(Incident::worst)
        .containsExactly(Rating.WARNING, Rating.UNKNOWN);
    assertThat(timeline.time(Subject.cluster(), Rating.WARNING)).isEqualTo(STEP.multipliedBy(2));
    assertThat(timeline.time(Subject.cluster(), Rating.UNKNOWN)).isEqualTo(STEP);
  }

  private static long round(Instant at) {
    return Duration.between(Given.NOON, at).dividedBy(STEP);
  }

  private static Timeline timeline(String text) {
    String[] rounds = text.split(" ", -1);
    return Timeline.of(
        CLUSTER, IntStream.range(0, rounds.length).mapToObj(i -> snapshot(i, rounds[i])), STEP);
  }

  private static Snapshot snapshot(int round, String signs) {
    Map<Query, Answer> answers = new HashMap<>();
    for (int place = 0; place < JOBS.size(); place++) {
      List<Sample> samples = new ArrayList<>();
      for (int node = 1; node <= 3; node++) {
        Labels target =
            Labels.of("up", "job", JOBS.get(place), "instance", "n" + node + ":" + place);
        samples.add(Sample.of(target, node == 3 ? signs.charAt(place) - '0' : 1));
      }
      answers.put(up(JOBS.get(place)), Answer.of(samples));
    }
    answers.put(DISK, Answer.of(Sample.of(Labels.of("disk"), signs.charAt(3) - '0')));
    answers.replaceAll((query, answer) -> signs.contains("x") ? Answer.failed("refused") : answer);
    return new Snapshot(Given.NOON.plus(STEP.multipliedBy(round)), answers);
  }
}
