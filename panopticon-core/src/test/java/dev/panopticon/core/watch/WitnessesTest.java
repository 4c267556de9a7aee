package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Check.ExporterSignal;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The rules about instances that are down, their peers, and the machines that they run on. */
class WitnessesTest {
  private static final Bands ONE = Bands.healthy(Condition.equalTo(1));

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the last member sees the others, 100, 1--, unknown",
    "it misses them, 100, 0--, critical",
    "it says nothing, 100, ---, critical",
    "their targets have vanished, 1--, 1--, critical",
    "no member is left to ask, 000, 1--, critical"
  })
  void deadExporters_areUnknownIfPeersSeeTheMembers(
      String situation, String up, String peers, String expected) {
    Component store =
        Component.builder("store")
            .check(check("up", "up", 3).exporter(ExporterSignal.SCRAPE).build())
            .check(check("peers", "peers", 3).witness().build())
            .build();

    ClusterStatus status = evaluate(List.of(store), Map.of("up", up, "peers", peers));

    assertThat(status.rating().word()).isEqualTo(expected);
    assertThat(status.whatIf(same -> same).rating()).isEqualTo(Rating.CRITICAL);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "one of two is down, 10, 1-, warning",
    "its target has vanished, 1-, 1-, warning",
    "it is up but has no sample, 11, 1-, unknown",
    "the other one has no sample, 10, -1, unknown",
    "the other one has a fault, 10, 0-, critical"
  })
  void instanceThatIsDown_votesOnce(String situation, String up, String disk, String expected) {
    Component app =
        Component.builder("app")
            .check(check("up", "up", 2).combine(Combination.ladder(Rung.all(), Rung.any())).build())
            .check(check("disk", "disk", 2).combine(Combination.worst()).build())
            .build();

    assertThat(evaluate(List.of(app), Map.of("up", up, "disk", disk)).rating().word())
        .isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "under the service, 011, host critical",
    "under its database, 101, host critical",
    "under neither, 110, 'app critical, host critical'"
  })
  void fullDisk_explainsASymptomIfAnythingOnItsPathRunsThere(
      String where, String disks, String expected) {
    Component host =
        Component.builder("host")
            .machines()
            .check(check("disk", "disk", 3).combine(Combination.worst()).build())
            .build();
    Component db =
        Component.builder("db")
            .check(check("ready", "ready", 1).build())
            .dependsOn("host", Impact.maybe())
            .build();
    Component app =
        Component.builder("app")
            .check(check("errors", "served", 1).symptom().build())
            .dependsOn("db", Impact.maybe())
            .build();

    ClusterStatus status =
        evaluate(List.of(host, db, app), Map.of("disk", disks, "ready", "-1", "served", "0"));

    assertThat(BlameScene.causes(status)).isEqualTo(expected);
  }

  @Test
  void repairedCause_raisesNoSecondAlarmWhenAHoldTimeRunsOut() {
    Check late =
        Check.builder(
                "refused",
                "rate(refused[5m])",
                Voters.hosts(2),
                Bands.healthy(Condition.equalTo(3)))
            .holdTimes(Given.times(360, 0, 0, 0))
            .build();
    Component db =
        Component.builder("db")
            .extend(BlameScene.cluster("db").components().get(0))
            .check(late)
            .build();
    String outage =
        "15 > 180 db/up critical, db/refused critical > %d db/up healthy > 15 db/refused healthy";

    assertThat(new BlameScene(Cluster.of("test", db)).play(outage.formatted(300)))
        .isEqualTo("15 db critical > 195 none");
    assertThat(new BlameScene(Cluster.of("test", db)).play(outage.formatted(330)))
        .isEqualTo("15 db critical > 195 none > 495 db critical > 525 none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          store: etcd hard; etcd | store/disk critical | ''
          app: etcd hard; etcd   | etcd/disk warning   | app serves its requests
          store; etcd            | store/disk critical | etcd serves its requests
          """)
  void users_areOnlyThoseOfWhatNothingElseDependsOn(String cluster, String votes, String users) {
    ClusterStatus status = new BlameScene(BlameScene.cluster(cluster)).set(votes).evaluate();

    assertThat(StatusSummary.of(status).users()).isEqualTo(users);
  }

  @Test
  void service_withoutAnyInstance_isNotDescribedByItsEarlierErrors() {
    Component app =
        Component.builder("app")
            .check(check("up", "up", 1).build())
            .check(check("errors", "served", 1).symptom().fault("answers with errors").build())
            .build();
    ClusterStatus measured = evaluate(List.of(app), Map.of("up", "0", "served", "0"));
    ClusterStatus waiting =
        measured.withChecks((component, check) ->
            check.check().isUp() ? check.held(Rating.HEALTHY, check.evidence(), "waits") : check);

    for (ClusterStatus status : List.of(measured, waiting)) {
      assertThat(status.summary())
          .contains("users are affected: no answer from app", ". No answer from app")
          .doesNotContain("errors");
    }
  }

  private static Check.Builder check(String id, String query, int voters) {
    return Check.builder(id, query, Voters.hosts(voters), ONE);
  }

  /** Each metric has a digit for each host, or a dash for no sample. */
  private static ClusterStatus evaluate(List<Component> components, Map<String, String> metrics) {
    Map<Query, Answer> answers = new HashMap<>();
    metrics.forEach((metric, values) -> {
      List<Sample> samples = new ArrayList<>();
      for (int i = 0; i < values.length(); i++) {
        if (values.charAt(i) != '-') {
          samples.add(Sample.of(Labels.of(metric, "instance", "n" + i), values.charAt(i) - '0'));
        }
      }
      answers.put(Query.of(metric), Answer.of(samples.toArray(Sample[]::new)));
    });
    return Cluster.of("test", components).evaluate(new Snapshot(Given.NOON, answers));
  }
}
