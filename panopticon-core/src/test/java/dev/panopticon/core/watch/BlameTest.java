package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One row for each rule about root causes. {@link BlameScene} describes the notation. */
class BlameTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a soft edge explains a symptom       | app: db soft; db                       | app/errors critical, db/disk critical                     | db critical
          but no other check                   | app: db soft; db                       | app/disk critical, db/disk critical                       | db critical, app critical
          a guess explains a symptom           | app: db maybe; db                      | app/errors critical, db/disk critical                     | db critical
          none explains nothing                | app: db none; db                       | app/errors critical, db/disk critical                     | app critical, db critical
          milder trouble explains nothing      | app: db hard; db                       | app/errors critical, db/disk warning                      | app critical, db warning
          through a healthy component          | lb: app soft; app: db maybe; db        | lb/errors critical, db/disk critical                      | db critical
          only the unexplained rating counts   | app: db soft; db                       | app/errors critical, app/disk warning, db/disk critical   | db critical
          and is a root cause by itself        | app: db maybe; db                      | app/errors critical, app/disk warning, db/disk critical   | db critical, app warning
          no guess for a service that is down  | lb: app soft; db; app: db maybe        | lb/errors critical, app/errors critical, app/up critical, db/up critical | app critical, db critical
          a failed query explains no symptom   | app: db maybe; db                      | app/errors warning, db/disk failed                        | source unknown, app warning
          the same machine                     | app: host warn; host                   | app/up@n1 warning, host/disk@n1 warning                   | host warning
          another machine                      | app: host warn; host                   | app/up@n2 warning, host/disk@n1 warning                   | host warning, app warning
          a machine that is missing            | app: host hard; host                   | app/up@n2 critical, host/disk@n2 silent                   | host critical
          another machine that is missing      | app: host hard; host                   | app/up@n1 critical, host/disk@n2 silent                   | host critical, app critical
          a reporting instance is not it       | app: host hard; host                   | app/up@n2 silent, app/disk@n1 warning, host/disk@n2 critical | host critical
          a silent instance is found by up     | app: host hard; host                   | app/up@n2 warning, app/disk@n2 silent, host/disk@n1 critical | host critical, app critical
          cycle: the certain edge decides      | a: b hard; b: a maybe                  | a/errors critical, b/errors critical                      | b critical
          cycle: a fault before a symptom      | a: b maybe; b: a maybe                 | a/errors critical, b/errors critical, b/disk critical     | b critical
          cycle: symptoms tie without a time   | a: b maybe; b: a maybe                 | a/errors critical, b/errors critical                      | a critical, b critical
          cycle: a circle of explanations      | a: b hard; b: c maybe; c: d hard; d: a maybe | a/disk critical, b/errors critical, c/disk critical, d/errors critical | b critical, d critical
          cycle: a known victim stays one      | a: b hard; b: c maybe; c: d hard; d: a maybe; e: f hard, a maybe; f | a/disk critical, b/errors critical, c/disk critical, d/errors critical, e/errors critical, e/disk warning, f/disk warning | b critical, d critical, f warning
          more explained faults come first     | x: one hard; y: one hard; one; app: two soft; two | one/up critical, two/up critical, app/errors critical | two critical, one critical
          a proven fault before a silent exporter | store1; store2; app: store1 maybe, store2 maybe | store1/up critical, store2/login critical, app/errors critical | store2 critical, store1 unknown
          only among causes of others  | store; db | store/up critical, db/disk critical | store critical, db critical
          a dead service before a silent exporter | store; db; app: store maybe, db maybe | store/up critical, db/up critical, app/errors critical | db critical, store unknown
          so is a service that is down         | store; app: store maybe                | store/up critical, app/up critical, app/errors critical   | app critical, store unknown
          unless it needs the store            | store; app: store hard                 | store/up critical, app/up critical, app/errors critical   | store critical
          also if the store is known to be needed | store; db; app: store hard, db maybe | store/up critical, db/up critical, app/errors critical  | db critical, store unknown
          a guess never beats a known fault    | store; db; app: store soft, db maybe   | store/login critical, db/up critical, app/errors critical | store critical, db critical
          a warning stops no instance          | app: db hard; db                       | app/up@n1 warning, db/disk warning                        | db warning, app warning
          but explains other warnings          | app: db hard; db                       | app/disk@n1 warning, db/disk warning                      | db warning
          """)
  void evaluate_findsRootCauses(String name, String components, String votes, String expected) {
    assertThat(BlameScene.causes(scene(components).set(votes).evaluate())).isEqualTo(expected);
    assertThat(BlameScene.causes(renamedUp(components).set(votes).evaluate())).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an ended cause of nothing new   | app for 60: db hard; db | 15 > 195 app/up warning > 15 db/disk critical, app/disk warning > 30 db/disk healthy | 75 app warning > 210 db critical, app warning > 225 app warning
          all instances wait for a store | app: db maybe; db | 15 > 30 db/up critical > 60 app/up critical, app/errors silent, app/disk silent | 15 db critical
          and confirm its fault          | app for 30: db maybe; db for 300 | 15 > 60 db/up critical, app/up critical | 45 db critical
          and return after the repair    | app for 0 recover-for 30: db maybe; db | 15 > 60 db/up critical, app/up critical > 60 db/up healthy, app/up healthy | 15 db critical > 75 db critical recovering > 105 none
          or are to blame if they do not | app: db maybe; db | 15 > 60 db/up critical, app/up critical > 60 db/up healthy | 15 db critical > 75 app critical
          they may fail requests first   | app: db maybe; db | 15 > 300 db/up critical, app/errors critical > 60 app/up critical | 15 db critical
          one instance has crashed       | app: db maybe; db | 15 > 60 db/up critical, app/up@n1 critical | 15 app critical, db critical
          a later crash is their own     | app: db maybe; db | 15 > 150 db/up critical > 15 app/up critical | 15 db critical > 165 app critical, db critical
          and so is an earlier one       | app: db maybe; db | 15 > 90 app/up critical > 15 db/up critical | 15 app critical > 105 app critical, db critical
          nobody waits for an exporter   | app: store maybe; store | 15 > 15 store/up critical, app/up critical, app/errors idle | 15 app critical, store critical
          a full disk stops a store      | store: host maybe; host | 15 > 60 host/disk@n1 critical, store/login@n1 critical | 15 host critical
          but not on another machine     | store: host maybe; host | 15 > 60 host/disk@n2 critical, store/login@n1 critical | 15 store critical, host critical
          a cause ten minutes before     | app: db hard; db  | 15 > 600 db/disk critical > 15 app/disk critical | 15 db critical
          an older one is separate       | app: db hard; db  | 15 > 615 db/disk critical > 15 app/disk critical | 15 db critical > 630 app critical, db critical
          a cause two minutes after      | app: db hard; db  | 15 > 120 app/disk critical > 15 db/disk critical | 15 app critical > 135 db critical
          a later one is separate        | app: db hard; db  | 15 > 135 app/disk critical > 15 db/disk critical | 15 app critical > 150 db critical, app critical
          there from the beginning       | app: db hard; db  | 900 db/disk critical > 15 app/disk critical | 0 db critical > 900 app critical, db critical
          another instance is a new fault | app: db hard; db | 900 db/disk critical, app/up@n1 critical > 15 app/up@n2 critical | 0 db critical > 900 app critical, db critical
          a flickering instance is not   | app: db hard; db  | 900 db/disk critical, app/up critical > 15 app/up@n2 healthy > 15 app/up@n2 critical | 0 db critical
          a cause that spreads remains   | app: db hard; db  | 15 > 900 db/up@n1 critical, app/errors critical > 900 db/up@n2 critical | 15 db critical
          a gap starts no fault          | app: db hard; db  | 900 db/disk critical > 60 source failed > 15 source ok, app/disk critical | 0 db critical > 900 source unknown > 960 app critical, db critical
          nor separates two              | app: db hard; db  | 900 db/disk critical, app/disk critical > 60 source failed > 15 source ok | 0 db critical > 900 source unknown > 960 db critical
          the new fault comes first      | web: old hard, pay hard; old; pay | 900 old/disk critical > 15 pay/errors critical, web/errors critical | 0 old critical > 900 pay critical, old critical
          an unknown start counts as old | old; pay | 60 old/disk critical > 15 pay/disk critical | 0 old critical > 60 pay critical, old critical
          but the worst comes before it  | old; pay          | 900 old/disk critical > 15 pay/errors warning | 0 old critical > 900 old critical, pay warning
          a slow query moves no blame    | app: db hard; db  | 15 > 60 db/up critical, app/errors critical > 900 db/up failed > 15 db/up critical | 15 db critical > 75 source unknown, db critical > 975 db critical
          nor of a symptom that follows  | app: db maybe; db | 15 > 60 db/up critical, app/errors idle > 30 db/up failed > 15 app/errors critical | 15 db critical > 75 source unknown > 105 source unknown, db critical
          but an old one explains none   | app: db hard; db  | 15 > 60 db/disk critical > 900 db/disk failed > 15 app/errors critical | 15 db critical > 75 source unknown > 975 source unknown, app critical
          cycle: symptoms always tie     | a: b maybe; b: a maybe | 15 > 60 b/errors critical > 15 a/errors critical | 15 b critical > 75 a critical, b critical
          aftermath                      | app: db maybe; db | 15 > 60 db/up critical, app/errors critical > 120 db/up healthy > 15 app/errors healthy | 15 db critical > 75 db critical recovering > 195 none
          it ends after the range        | app: db maybe; db | 15 > 60 db/up critical, app/errors critical > 330 db/up healthy | 15 db critical > 75 db critical recovering > 375 app critical
          or with an instance that stays down | app for 30: db hard; db | 15 > 60 db/up critical, app/up@n1 critical, app/errors@n1 silent > 120 db/up healthy | 15 db critical > 75 db critical recovering > 105 app critical
          not if the others failed requests | app for 30: db hard; db | 15 > 60 db/up critical, app/up@n1 critical, app/errors@n1 silent, app/errors@n2 critical > 120 db/up healthy > 15 app/errors@n2 healthy | 15 db critical > 75 db critical recovering > 105 app critical, db critical recovering > 195 app critical
          nor if it is back without a rate | app for 30: db hard; db | 15 > 60 db/up critical, app/up@n1 critical, app/errors@n1 silent > 120 db/up healthy, app/up healthy > 15 app/errors healthy | 15 db critical > 75 db critical recovering > 195 none
          nor if the silence is worse    | app for 30: db hard; db | 15 > 60 db/up critical, app/up@n1 warning, app/errors silent > 120 db/up healthy > 15 app/errors healthy | 15 db critical > 75 db critical recovering > 105 db critical recovering, app warning > 195 app warning
          or if the fault gets worse     | app: db maybe; db | 15 > 60 db/up critical, app/errors warning > 60 db/up healthy > 15 app/errors critical | 15 db critical > 75 db critical recovering > 135 app critical
          but not just after the repair  | app: db maybe; db | 15 > 60 db/up critical, app/errors warning > 30 db/up healthy > 15 app/errors critical | 15 db critical > 75 db critical recovering
          requests that waited fail late | app for 15: db maybe; db | 15 > 60 db/up critical, app/errors idle > 45 db/up healthy, app/errors critical > 15 app/errors healthy | 15 db critical > 75 none
          or a round later               | app for 15: db maybe; db | 15 > 60 db/up critical, app/errors idle > 15 db/up healthy > 45 app/errors critical > 15 app/errors healthy | 15 db critical > 75 none
          if they go on, it is an outage | app for 15: db maybe; db | 15 > 60 db/up critical, app/errors idle > 15 db/up healthy > 60 app/errors critical | 15 db critical > 75 none > 135 app critical
          another repair is no excuse | app for 15; db | 15 > 60 db/up critical > 45 db/up healthy, app/errors critical | 15 db critical > 75 none > 90 app critical
          a returning member has no rate | db | 15 > 60 db/up@n1 critical > 30 db/up healthy, db/errors@n1 silent > 15 db/errors healthy | 15 db critical > 75 none
          but must get one in its range  | db | 15 > 60 db/up@n1 critical > 330 db/up healthy, db/errors@n1 silent | 15 db critical > 75 none > 375 db critical
          or if it returns               | app: db maybe; db | 15 > 60 db/up critical, app/errors critical > 30 db/up healthy > 15 app/errors healthy > 15 app/errors critical | 15 db critical > 75 db critical recovering > 105 none > 120 app critical
          it reaches through a chain     | lb: app hard; app: db hard; db | 15 > 60 db/up critical, app/errors critical, lb/errors critical > 30 db/up healthy > 30 app/errors healthy > 15 lb/errors healthy | 15 db critical > 75 db critical recovering > 135 none
          a partial repair               | app: db maybe; db | 15 > 60 db/up critical, app/errors critical > 30 db/up warning > 15 app/errors healthy | 15 db critical > 105 db warning
          an effect that is still held   | app for 120: db maybe; db | 15 > 60 db/up critical, app/errors critical > 120 db/up healthy > 15 app/errors healthy | 15 db critical > 75 db critical recovering > 195 none
          a blip is no root cause        | app for 120: db maybe; db for 60 | 15 > 30 db/up critical, app/errors critical > 30 db/up healthy > 15 app/errors healthy | ''
          a symptom confirms its cause   | app for 30: db maybe; db for 300 | 15 > 60 db/up critical, app/errors critical | 45 db critical
          unless it has one of its own   | app: db maybe; db for 300 | 15 > 180 app/up critical > 15 app/errors critical, db/disk critical | 15 app critical
          which the other one outlasts   | app: db maybe; db for 60 | 15 > 180 app/up critical > 90 app/errors critical, db/disk critical | 15 app critical > 255 app critical, db critical
          also a warning that gets worse | app for 30: db maybe; db for 300 | 15 > 45 app/errors warning > 30 db/up critical, app/errors critical | 45 app warning > 60 db critical
          other checks do not            | app for 30: db hard; db for 300 | 15 > 60 db/up critical, app/disk critical | 45 app critical
          nor for a later outage         | app: store maybe; store | 15 > 150 store/up critical > 15 app/errors critical | 15 store unknown > 165 app critical, store unknown
          a minute is enough for that    | app: store maybe; store | 15 > 75 store/up critical > 15 app/errors critical | 15 store unknown > 90 app critical, store unknown
          also with hold times           | app for 15: store maybe; store for 60 | 15 > 150 store/up critical > 90 app/errors critical | 75 store unknown > 180 app critical, store unknown
          but not if both start together | app: store maybe; store | 15 > 150 store/up critical, app/errors critical | 15 store critical
          a dead cache is harmless, too  | cache; app: cache maybe | 15 > 150 cache/up critical > 15 app/errors critical | 15 cache critical > 165 app critical, cache critical
          unless no traffic proved that  | cache; app: cache maybe | 15 > 150 cache/up critical, app/errors idle > 15 app/errors critical | 15 cache critical
          or it died just before         | cache; app: cache maybe | 15 > 60 cache/up critical > 15 app/errors critical | 15 cache critical
          or another instance dies       | cache; app: cache maybe | 15 > 150 cache/up@n1 critical > 15 cache/up@n2 critical, app/errors critical | 15 cache critical
          a repair proves nothing        | db for 0 recover-for 60; app for 0 recover-for 30: db maybe | 15 > 150 db/up critical, app/errors critical > 75 db/up healthy, app/errors healthy | 15 db critical > 225 none
          a full disk may hurt later     | cache; app: cache maybe | 15 > 150 cache/disk critical > 15 app/errors critical | 15 cache critical
          a dead exporter takes no blame | app: store hard; store | 15 > 60 store/up critical > 15 app/disk warning | 15 store unknown > 75 store unknown, app warning
          a blip elsewhere is not new    | app: host warn; host | 900 host/disk@n1 warning > 30 host/disk@n2 warning > 30 host/disk@n2 healthy > 15 app/up@n1 warning | 0 host warning > 960 host warning, app warning
          the new machine does explain   | app: host warn; host | 900 host/disk@n1 warning > 30 host/disk@n2 warning > 15 app/up@n2 warning | 0 host warning
          and so does a recent one       | app: host warn; host | 15 > 30 host/disk@n1 warning > 30 host/disk@n2 warning > 15 app/up@n1 warning | 15 host warning
          """)
  void watch_findsRootCauses(String name, String components, String steps, String expected) {
    assertThat(scene(components).play(steps)).isEqualTo(expected);
    assertThat(renamedUp(components).play(steps)).isEqualTo(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          only the exporter is dead     | app: store hard; store  | store/up critical, store/disk silent, store/primary undercount | unknown  | warning
          a guess is enough             | app: store maybe; store | store/up critical                           | unknown  | healthy
          a soft edge is not            | app: store soft; store  | store/up critical                           | critical | warning
          no traffic                    | app: store hard; store  | store/up critical, app/errors idle          | critical | critical
          some traffic                  | app: store hard; store  | store/up critical, app/errors@n1 idle       | unknown  | warning
          requests fail                 | app: store hard; store  | store/up critical, app/errors@n1 warning    | critical | critical
          they fail further up          | app: store hard; store; lb: app soft | store/up critical, lb/errors warning | critical | critical
          they cannot be read           | app: store hard; store  | store/up critical, app/errors failed        | critical | critical
          damage is proved              | app: store hard; store  | store/up@n1 critical, store/primary@n2 critical | critical | critical
          damage cannot be ruled out    | app: store hard; store  | store/up critical, store/disk failed        | critical | critical
          an undercount with all there  | app: store hard; store  | store/primary undercount                    | critical | critical
          no login, hard                | app: store hard; store  | store/login critical, store/disk silent     | unknown  | warning
          no login, a guess             | app: store maybe; store | store/login critical, store/disk silent     | critical | healthy
          the machine is lost           | app: store warn; store  | store/up@n1 critical, app/up@n1 critical    | critical | critical
          its targets have vanished     | app: store maybe; store | store/up@n1 silent, app/up@n1 silent        | critical | critical
          through another store         | app: store-pool hard, store warn; store-pool: store hard; store | store/up critical | unknown | warning
          """)
  void evaluate_deadExporter_isUnknownOnlyWithProof(
      String name, String components, String votes, String store, String app) {
    for (BlameScene scene : List.of(scene(components), renamedUp(components))) {
      ClusterStatus status = scene.set(votes).evaluate();

      assertThat(status.component("store").orElseThrow().rating().word()).isEqualTo(store);
      assertThat(status.component("app").orElseThrow().rating().word()).isEqualTo(app);
      assertThat(status.rating().isHealthy()).isFalse();
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          it was the cause       | ''                    | store critical | source unknown, store critical
          and so was another one | store-two/up critical | store critical, store-two critical | source unknown, store critical, store-two critical
          another cause lasts    | db/up critical        | db critical, store unknown | source unknown, db critical, store unknown
          """)
  void watch_symptomThatCanNoLongerBeRead_doesNotClearADeadExporter(
      String name, String other, String before, String after) {
    BlameScene scene = scene("app: store maybe, store-two maybe, db maybe; store; store-two; db");
    scene.step(BlameScene.INTERVAL);
    scene.set("store/up critical, app/errors critical").set(other);

    assertThat(BlameScene.causes(scene.step(BlameScene.INTERVAL))).isEqualTo(before);
    assertThat(BlameScene.causes(scene.set("app/errors failed").step(BlameScene.INTERVAL)))
        .isEqualTo(after);
  }

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          app: db maybe; db | app/errors wrong, db/errors wrong                  | app unknown, db unknown
          app: db hard; db  | app/disk wrong, db/disk wrong                      | db unknown, app unknown
          app: db maybe; db | app/errors wrong, db/up critical                   | db critical, app unknown
          app: db hard; db  | app/disk wrong, db/up critical                     | db critical, app unknown
          app: db maybe; db | app/errors warning, db/disk wrong                  | app warning, db unknown
          app: db soft; db  | app/errors warning, db/disk wrong                  | app warning, db unknown
          app: db hard; db  | app/errors warning, db/disk wrong                  | app warning, db unknown
          app: db hard; db  | app/disk warning, db/disk wrong                    | app warning, db unknown
          app: db hard; db  | db/disk wrong                                      | db unknown
          app: db hard; db  | app/errors critical, db/disk wrong, db/up critical | db critical
          """)
  void evaluate_wrongQuery_isNeitherCauseNorEffect(
      String components, String votes, String expected) {
    assertThat(BlameScene.causes(scene(components).set(votes).evaluate())).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"60, 15 cache critical", "75, '15 cache critical > 90 app critical, cache critical'"})
  void watch_deadCache_isHarmlessAfterAMinute(int seconds, String expected) {
    // The last round before the errors is 15 seconds before the end of the step.
    String steps = "15 > %d cache/up critical > 15 app/errors critical".formatted(seconds);

    assertThat(scene("cache; app: cache maybe").play(steps)).isEqualTo(expected);
  }

  @Test
  void watch_checkThatIsOnlyNamedLikeAJob_isNoDeadInstance() {
    Check version =
        Check.builder("up-to-date", "version", Voters.hosts(2), Bands.healthy(Condition.equalTo(3)))
            .build();
    Component app = BlameScene.cluster("cache; app: cache maybe").component("app").orElseThrow();
    Cluster cluster = Cluster.of("test", Component.builder("cache").check(version).build(), app);

    assertThat(
            new BlameScene(cluster)
                .play("15 > 150 cache/up-to-date critical > 15 app/errors critical"))
        .isEqualTo("15 cache critical");
  }

  @Test
  void evaluate_ownMetrics_areNeverBlind() {
    assertThat(scene("app: etcd hard; etcd").set("etcd/up critical").evaluate().rating())
        .isEqualTo(Rating.CRITICAL);
  }

  @Test
  void blindness_isExplainedOnceAndIgnoredByWhatIf() {
    ClusterStatus status =
        scene("app: store hard; store")
            .set("store/up@n2 critical, store/disk@n2 silent")
            .evaluate();

    assertThat(status.rootCauses().get(0).reasons())
        .containsExactly(
            "cannot see store: its exporter on n2 does not answer, and app serves its requests");
    assertThat(status.whatIf().rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(status.whatIf(scenario -> scenario).rating()).isEqualTo(Rating.CRITICAL);
    assertThat(status.whatIf(scenario -> scenario).whatIf().rating()).isEqualTo(Rating.CRITICAL);
  }

  @ParameterizedTest(name = "{0} with {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          app: cache soft; cache                  | cache/up critical                  | warning
          app: cache maybe; cache                 | cache/up critical                  | warning
          app: cache maybe; cache                 | cache/up critical, app/errors idle | critical
          app: cache maybe; cache                 | cache/up critical, app/errors warning | critical
          app: cache maybe; cache                 | cache/errors critical              | critical
          app: cache warn; cache                  | cache/up critical                  | critical
          app: cache maybe; cache: app hard       | cache/up critical                  | critical
          app: cache none; cache                  | cache/up critical                  | critical
          app: cache soft; job: cache soft; cache | cache/up critical, job/errors idle | critical
          """)
  void evaluate_unneededComponent_isAWarningForTheCluster(
      String components, String votes, String expected) {
    ClusterStatus status =
        new BlameScene(BlameScene.cluster(components).withUnneededDowngraded())
            .set(votes)
            .evaluate();

    assertThat(status.rating().word()).isEqualTo(expected);
    assertThat(status.component("cache").orElseThrow().rating()).isEqualTo(Rating.CRITICAL);
    assertThat(status.whatIf(scenario -> scenario).rating()).isEqualTo(Rating.CRITICAL);
    assertThat(scene(components).set(votes).evaluate().rating()).isEqualTo(Rating.CRITICAL);
  }

  @ParameterizedTest(name = "with [{0}]")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ''                              | working      | working
          app/errors idle                 | not-measured | working
          app/errors idle, lb/errors idle | not-measured | not-measured
          app/errors@n1 warning           | degraded     | degraded
          app/errors@n1 critical          | failing      | failing
          app/errors silent               | failing      | failing
          app/errors failed               | not-measured | not-measured
          app/disk critical               | working      | working
          """)
  void service_followsTheSymptoms(String votes, String app, String cluster) {
    ClusterStatus status = scene("lb; app").set(votes).evaluate();

    assertThat(status.component("app").orElseThrow().service().word()).isEqualTo(app);
    assertThat(status.service().word()).isEqualTo(cluster);
  }

  @Test
  void service_behindABrokenProxy_isNotMeasured() {
    ClusterStatus status =
        scene("lb: app soft; app").set("lb/up critical, lb/errors idle").evaluate();

    assertThat(status.service()).isEqualTo(ServiceState.NOT_MEASURED);
  }

  @Test
  void explainedBy_ofACheck_leavesOutTheCausesOfOthers() {
    ComponentStatus app =
        scene("app: cache warn, db maybe; cache; db")
            .set("app/disk warning, cache/disk warning, app/errors critical, db/up critical")
            .evaluate()
            .component("app")
            .orElseThrow();

    assertThat(app.explainedBy()).containsExactly("cache", "db");
    assertThat(app.troubled())
        .map(app::explainedBy)
        .containsExactly(List.of("db"), List.of("cache"));
  }

  @Test
  void explain_namesStartAndWhatFailsTogether() {
    BlameScene scene = scene("app: db maybe; db");
    scene.play("30 > 60 db/disk critical");
    ClusterStatus status = scene.set("app/errors critical").step(BlameScene.INTERVAL);

    assertThat(status.component("db").orElseThrow().since()).contains(Given.at(30));
    assertThat(status.explain().lines().filter(line -> !line.startsWith(" ")))
        .containsExactly(
            "critical: test",
            "root cause: db is critical, failing with app (since 2026-01-01T12:00:30Z)",
            "masked: app is critical, failing with db");
  }

  @Test
  void step_stateWithoutFaults_takesStartsFromItsRatings() {
    Cluster cluster = BlameScene.cluster("app: db hard; db");
    BlameScene scene = new BlameScene(cluster).set("db/disk critical");
    TrackerState first = TrackerState.empty().step(cluster, scene.snapshot()).orElseThrow().state();
    TrackerState old =
        new TrackerState(
            first.cluster(), first.at(), first.subjects(), first.checks(), first.maintenance());

    Snapshot later =
        new Snapshot(Given.at(3600), scene.set("app/disk critical").snapshot().answers());

    assertThat(BlameScene.causes(old.step(cluster, later).orElseThrow().status()))
        .isEqualTo("app critical, db critical");
  }

  @Test
  void peerCount_onSurvivingMachines_hasNoPlace() {
    Check peers =
        Check.builder("peers", "peers", Voters.hosts(2), Bands.healthy(Condition.equalTo(3)))
            .combine(Combination.worst())
            .countsNodes(Question.VALUE)
            .build();
    Component app = Component.builder("app").check(peers).dependsOn("host", Impact.hard()).build();
    Cluster cluster = Cluster.of("test", app, BlameScene.cluster("host").components().get(0));

    ClusterStatus status =
        new BlameScene(cluster).set("host/up@n1 critical, app/peers@n2 critical").evaluate();

    assertThat(BlameScene.causes(status)).isEqualTo("host critical");
  }

  @Test
  void service_ofSilentSymptomBehindAnExporter_isNotMeasured() {
    Cluster parts = BlameScene.cluster("store; app");
    Cluster cluster =
        Cluster.of(
            "test",
            Component.builder("store")
                .extend(parts.components().get(0))
                .check(parts.components().get(1).checks().get(1))
                .build());

    assertThat(new BlameScene(cluster).set("store/errors silent").evaluate().service())
        .isEqualTo(ServiceState.NOT_MEASURED);
    assertThat(new BlameScene(cluster).set("store/errors critical").evaluate().service())
        .isEqualTo(ServiceState.FAILING);
  }

  @Test
  void extend_keepsTheFirstUpAndRenamesOtherChecks() {
    Cluster parts = BlameScene.cluster("base: db hard; trends: db soft, base hard; db");

    Component joined =
        Component.builder("base")
            .extend(parts.components().get(0))
            .extend(parts.components().get(1))
            .build();

    assertThat(joined.checks())
        .map(Check::id)
        .containsExactly("up", "errors", "disk", "trends-errors", "trends-disk");
    assertThat(joined.checks().get(3).isSymptom()).isTrue();
    assertThat(joined.dependencies()).containsExactly(new Dependency("db", Impact.hard()));
  }

  @ParameterizedTest(name = "{0} requests, latency {1}")
  @CsvSource({
    "0, NaN, HEALTHY, true",
    "0, 9, HEALTHY, true",
    "5, NaN, SILENT, false",
    "5, 9, CRITICAL, false",
    "5, 0.1, HEALTHY, false",
    "NaN, 0.1, SILENT, false",
    "-1, 0.1, SILENT, false"
  })
  void idle_comesAfterValidAndBeforeNaN(
      double requests, double latency, Vote vote, boolean isIdle) {
    Question question =
        Question.of(
            Question.Input.of("requests", Query.of("a")),
            Question.Input.of("latency", Query.of("b")));
    Bands bands =
        Bands.healthy(Condition.of("latency < 1", row -> row.number(1) < 1))
            .withValid(Condition.of("requests >= 0", row -> row.number(0) >= 0));
    Check check =
        Check.builder("latency", question, Voters.wholeCluster(), bands)
            .idle(Condition.of("requests < 0.01", row -> row.number(0) < 0.01))
            .build();
    Snapshot snapshot =
        new Snapshot(
            Given.NOON,
            Map.of(
                Query.of("a"),
                Answer.of(Sample.of(Labels.none(), requests)),
                Query.of("b"),
                Answer.of(Sample.of(Labels.none(), latency))));

    VoterStatus voter = check.rate(snapshot, "instance").voters().get(0);

    assertThat(voter.vote()).isEqualTo(vote);
    assertThat(voter.isIdle()).isEqualTo(isIdle);
  }

  private static BlameScene renamedUp(String components) {
    return new BlameScene(BlameScene.withRenamedUp(components));
  }

  private static BlameScene scene(String components) {
    return new BlameScene(BlameScene.cluster(components));
  }
}
