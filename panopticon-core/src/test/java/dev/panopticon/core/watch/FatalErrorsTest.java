package dev.panopticon.core.watch;

import static dev.panopticon.core.watch.Given.single;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.testing.Logged;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Uncaught;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Which problems of a watch reach the host's handler for uncaught exceptions. */
class FatalErrorsTest {
  private final OutOfMemoryError error = new OutOfMemoryError("made up");
  private final Uncaught uncaught = Uncaught.collect();

  @AfterEach
  void restoreTheHandler() {
    uncaught.close();
  }

  @ParameterizedTest
  @CsvSource({
    "round, false", "transition, false", "cause, false", "incident, false", "source, false",
    "round, true", "transition, true", "cause, true", "incident, true", "source, true"
  })
  void outOfMemory_withoutOnProblem_reachesTheHandler(String place, boolean isPooled) {
    AtomicLong seconds = new AtomicLong();
    SampleSource source =
        queries -> {
          if (place.equals("source")) {
            throw error;
          }
          return single(seconds.addAndGet(60), "critical");
        };
    Consumer<Object> listener =
        event -> {
          throw error;
        };
    Panopticon panopticon =
        Panopticon.of(WatchedSource.CLUSTER, source).every(Duration.ofMillis(5));
    switch (place) {
      case "round" -> panopticon.onRound(listener);
      case "transition" -> panopticon.onTransition(listener);
      case "cause" -> panopticon.onCause(listener);
      case "incident" -> panopticon.onIncident(listener);
      default -> {}
    }

    try (WatchPool pool = WatchPool.create();
        Watch watch = isPooled ? panopticon.start(pool) : panopticon.start()) {
      uncaught.await(error);
      long polled = watch.status().at().toEpochMilli();
      Polling.await(
          () -> watch.status().at().toEpochMilli() != polled, () -> "the watch has stopped");
    }
    assertThat(uncaught.received()).containsOnly(error);
  }

  static Stream<Error> fatal() {
    return Stream.of(
        new OutOfMemoryError(),
        new StackOverflowError(),
        new InternalError(),
        new NoClassDefFoundError());
  }

  @ParameterizedTest
  @MethodSource("fatal")
  void report_fatalError_reachesTheHandler_alsoAsACause(Error fatal) {
    ProblemHandler problems = new ProblemHandler(Optional.empty());

    problems.report(fatal);
    problems.report(new IllegalStateException(new CompletionException(fatal)));

    assertThat(uncaught.received()).containsExactly(fatal, fatal);
  }

  static Stream<Throwable> ordinary() {
    Exception circular = new IllegalStateException("ordinary");
    circular.initCause(new IllegalStateException(circular));
    return Stream.of(
        new IllegalStateException("ordinary"), new AssertionError("ordinary"), circular);
  }

  @ParameterizedTest
  @MethodSource("ordinary")
  void report_ordinaryProblem_isOnlyLogged(Throwable problem) throws InterruptedException {
    try (Logged logged = Logged.by(Watch.class)) {
      new ProblemHandler(Optional.empty()).report(problem);

      assertThat(logged.await("ordinary").thrown()).containsSame(problem);
    }
    assertThat(uncaught.received()).isEmpty();
  }

  @Test
  void report_withOnProblem_leavesTheErrorToIt() {
    List<Throwable> handled = new ArrayList<>();

    new ProblemHandler(Optional.of(handled::add)).report(error);

    assertThat(handled).containsExactly(error);
    assertThat(uncaught.received()).isEmpty();
  }

  @Test
  void report_onProblemThrowsAFatalError_itReachesTheHandler() {
    Consumer<Throwable> broken =
        problem -> {
          throw error;
        };
    ProblemHandler problems = new ProblemHandler(Optional.of(broken));

    problems.report(new IllegalStateException("ordinary"));
    problems.report(error);

    assertThat(uncaught.received()).containsExactly(error, error);
  }
}
