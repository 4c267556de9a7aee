package dev.panopticon.core.watch;

import static dev.panopticon.core.watch.Given.single;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an application does with a watch that has started. */
class RunningWatchTest extends WatchedSource {
  private static final Cluster WITHOUT_A =
      Given.cluster(Component.builder("b").check(Given.check("b", "c", Given.times(0, 0, 0, 0))));

  @Test
  void awaitFirstRound_returnsItsStatus() throws InterruptedException {
    answer.set(() -> single(0, "warning"));
    try (Watch watch = panopticon().start()) {
      assertThat(watch.awaitFirstRound(ChronoUnit.FOREVER.getDuration()).rating())
          .isEqualTo(Rating.WARNING);
    }
  }

  @Test
  void awaitFirstRound_timeRunsOutOrWatchIsClosed_isUnknown() throws InterruptedException {
    answer.set(() -> blocked(new Semaphore(0)));
    Watch watch = panopticon().start();
    assertThat(watch.awaitFirstRound(Duration.ofMillis(1)).rating()).isEqualTo(Rating.UNKNOWN);
    watch.close();

    assertThat(watch.awaitFirstRound(Duration.ofDays(1)).rating()).isEqualTo(Rating.UNKNOWN);
    assertThat(watch.lastRound()).isEmpty();
  }

  @Test
  void onTransition_addedLate_firstReceivesTheOpenProblems() {
    try (Watch watch = panopticon().start()) {
      clock.awaitRound();
      round(10, "critical");
      round(20, "critical");
      watch.onTransition(this::tell);
      round(30, "healthy");
    }
    assertThat(told)
        .containsExactly(
            "a/c critical",
            "a critical",
            "cluster critical",
            "a/c healthy",
            "a healthy",
            "cluster healthy");
  }

  @Test
  void onTransition_addedDuringMaintenance_receivesWhatTheOthersReceived() {
    try (Watch watch = panopticon().start()) {
      clock.awaitRound();
      round(10, "warning");
      Maintenance window = Maintenance.ofComponent("a", Given.at(15), Given.at(100), "");
      watch.tracker().change(state -> state.with(window));
      round(20, "critical");
      watch.onTransition(this::tell);
    }
    assertThat(told).containsExactly("a/c warning", "a warning", "cluster warning");
  }

  @Test
  void onTransition_closed_startsNoThread() {
    Watch watch = panopticon().start();
    clock.awaitRound();
    round(10, "critical");
    watch.close();
    watch.onTransition(this::tell);

    assertThat(told).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "a, CRITICAL, a",
    "a/c, CRITICAL, a/c",
    "cluster, CRITICAL, cluster",
    "a, WARNING, ''",
    "c, CRITICAL, ''"
  })
  void became_matchesOneSubjectAndRating(String id, Rating rating, String expected) {
    Round round = TrackerState.empty().step(CLUSTER, single(0, "critical")).orElseThrow();

    assertThat(round.transitions())
        .filteredOn(transition -> transition.became(id, rating))
        .extracting(transition -> transition.subject().toString())
        .isEqualTo(expected.isEmpty() ? List.of() : List.of(expected));
  }

  @Test
  void became_removedComponent_didNotBecomeUnknown() {
    TrackerState state =
        TrackerState.empty().step(CLUSTER, single(0, "critical")).orElseThrow().state();
    Round round =
        state
            .step(Given.cluster(Component.builder("b")), Given.snapshot(Given.at(1), Map.of()))
            .orElseThrow();

    assertThat(round.transitions().get(0).isRemoval()).isTrue();
    assertThat(round.transitions().get(0).became("a", Rating.UNKNOWN)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"typo, has no component 'typo'; it has a", "a/typo, has no check 'typo'; it has c"})
  void became_unknownId_isReportedOnceAndTheListenerContinues(String id, String message) {
    try (Watch watch = panopticon().start()) {
      watch.onTransition(tellIfCritical(id, "a"));
      clock.awaitRound();
      round(10, "critical");
      round(20, "healthy");
    }
    assertThat(told).containsExactly("a critical");
    assertThat(problems).singleElement().asString().endsWith(message);
  }

  @Test
  void became_idThatAReloadRemovedOrAdded_isNotReported() {
    AtomicReference<Cluster> rules = new AtomicReference<>(CLUSTER);
    try (Watch watch = panopticon(rules::get).start()) {
      clock.awaitRound();
      rules.set(WITHOUT_A);
      round(10, "healthy");
      round(20, "healthy");
      watch.onTransition(tellIfCritical("a", "a/c", "b", "b/c", "typo"));
    }
    assertThat(problems).singleElement().asString().endsWith("'typo'; it has b");
  }

  @Test
  void became_idThatOnlyTheSavedStateHas_isNotReported() {
    TrackerState saved =
        TrackerState.empty().step(CLUSTER, single(-10, "critical")).orElseThrow().state();
    try (Watch watch = panopticon(() -> WITHOUT_A).from(saved).start()) {
      clock.awaitRound();
      watch.onTransition(tellIfCritical("a", "a/c", "typo"));
    }
    assertThat(problems).singleElement().asString().endsWith("'typo'; it has b");
  }

  private Consumer<Transition> tellIfCritical(String... ids) {
    return transition -> {
      for (String id : ids) {
        if (transition.became(id, Rating.CRITICAL)) {
          tell(transition);
        }
      }
    };
  }

  @Test
  void ratingOf_byId_findsItOrSaysWhatExists() {
    ClusterStatus status = CLUSTER.evaluate(single(0, "warning"));

    assertThat(List.of("cluster", "a", "a/c"))
        .allMatch(id -> status.ratingOf(id) == Rating.WARNING);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> status.ratingOf("b"))
        .withMessage("cluster test has no component 'b'; it has a");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> status.ratingOf("a/d"))
        .withMessage("component a has no check 'd'; it has c");
  }
}
