package dev.panopticon.samples.drills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Watch;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Plays a table of events on a {@link Shop}, and judges every round of a watch. */
final class GameDay {
  private static final Duration ROUND = Duration.ofMillis(500);

  /** How long an expected status must last, on the clock of the watch. */
  private static final Duration STEADY = Duration.ofSeconds(15);

  private static final String ROW = "%-16s  %-8s  %-12s  %-8s  %-11s  %5s%n";

  /** An event, what really happens to requests after it, and what the watch must then report. */
  private record Step(
      String event, String requests, String service, Rating rating, List<String> causes) {
    static Step parse(String line) {
      List<String> cells = Stream.of(line.split("\\|", -1)).map(String::strip).toList();
      return new Step(
          cells.get(0),
          cells.get(1),
          cells.get(2),
          Rating.valueOf(cells.get(3).toUpperCase(Locale.ROOT)),
          cells.get(4).isEmpty() ? List.of() : List.of(cells.get(4).split(", ", -1)));
    }

    boolean isMetBy(ClusterStatus status) {
      return status.rating() == rating
          && status.service().word().equals(service)
          && causesOf(status).equals(causes);
    }

    /** Returns whether a status lies on the way from the previous step to this one. */
    boolean allows(ClusterStatus status, Step previous) {
      Rating actual = status.rating();
      boolean isBetween =
          Integer.signum(actual.compareTo(rating))
                  * Integer.signum(actual.compareTo(previous.rating))
              <= 0;
      return isBetween
          && causesOf(status).stream()
              .allMatch(cause -> causes.contains(cause) || previous.causes.contains(cause));
    }
  }

  private final Shop shop;
  private final Duration timeout;
  private final BlockingQueue<ClusterStatus> rounds = new LinkedBlockingQueue<>();
  private final StringBuilder report = new StringBuilder();
  private Step previous;
  private Step current;

  private GameDay(Shop shop, Duration timeout, Step first) {
    this.shop = shop;
    this.timeout = timeout;
    this.previous = first;
    this.current = first;
  }

  /**
   * Plays all events of a table, then prints them with their times.
   *
   * @param timeout the real time after which a status that has not appeared fails the test
   */
  static void run(Shop shop, Cluster cluster, SampleSource source, Duration timeout, String table)
      throws IOException, InterruptedException {
    List<Step> steps = table.lines().skip(1).map(Step::parse).toList();
    GameDay day = new GameDay(shop, timeout, steps.get(0));
    day.report.append(
        ROW.formatted("event", "requests", "service", "rating", "root causes", "after"));
    Watch watch =
        Panopticon.of(cluster, source)
            .every(ROUND)
            .onRound(round -> day.rounds.add(round.status()))
            .start();
    try (watch) {
      for (Step step : steps) {
        day.play(step);
      }
    } finally {
      System.out.print(day.report + "\n");
    }
  }

  private void play(Step step) throws IOException, InterruptedException {
    Instant start = await("a round", status -> rounds.isEmpty()).at();
    previous = current;
    current = step;
    cause(step.event(), start);
    if (!step.requests().equals(previous.requests())) {
      var unused = shop.takeOutcome(); // These requests were sent before the event was complete.
    }
    Instant met = await("the expected status", step::isMetBy).at();
    // From here on, any other rating or root cause is wrong.
    previous = step;
    await(
        "the end of all hold times",
        status -> {
          assertThat(causesOf(status)).as(() -> describe(status)).isEqualTo(step.causes());
          return !status.at().isBefore(met.plus(STEADY))
              && step.isMetBy(status)
              && isSettled(status);
        });
    assertThat(shop.takeOutcome()).as("the requests of %s", step).isEqualTo(step.requests());
    report.append(
        ROW.formatted(
            step.event(),
            step.requests(),
            step.service(),
            step.rating().word(),
            String.join(", ", step.causes()),
            Duration.between(start, met).toSeconds() + " s"));
  }

  private void cause(String event, Instant start) throws IOException, InterruptedException {
    switch (event) {
      case "nothing" -> {}
      case "a minute passes" ->
          await("time to pass", status -> status.at().isAfter(start.plusSeconds(60)));
      case "two minutes pass" ->
          await("time to pass", status -> status.at().isAfter(start.plusSeconds(120)));
      case "rolling restart" -> restartInTurn();
      case "users leave" -> shop.sendRequests(false);
      case "users return" -> shop.sendRequests(true);
      case "exporter dies" -> shop.exporter().kill();
      case "exporter is back" -> shop.exporter().start();
      case "Redis dies" -> shop.killRedis();
      case "Redis is back" -> shop.startRedis();
      case "bad release" -> shop.release(true);
      case "rollback" -> shop.release(false);
      default -> throw new IllegalArgumentException("unknown event: " + event);
    }
  }

  /** Keeps each instance down until the watch has measured that. */
  private void restartInTurn() throws IOException, InterruptedException {
    for (int index = 0; index < Shop.INSTANCES; index++) {
      shop.stopInstance(index);
      await("a failed scrape", status -> !allInstancesAreUp(status));
      shop.startInstance(index, false);
      await("a successful scrape", GameDay::allInstancesAreUp);
    }
  }

  /** Returns the next status that meets a condition, and fails on a wrong one before it. */
  private ClusterStatus await(String what, Predicate<ClusterStatus> condition)
      throws InterruptedException {
    long start = System.nanoTime();
    while (true) {
      ClusterStatus status = rounds.poll(timeout.toSeconds(), TimeUnit.SECONDS);
      if (status == null) {
        throw new AssertionError("the watch has stopped during " + current);
      }
      if (!current.allows(status, previous)) {
        fail("wrong status while waiting for %s%n%s", what, describe(status));
      }
      if (condition.test(status)) {
        return status;
      }
      if (System.nanoTime() - start > timeout.toNanos()) {
        fail("timeout while waiting for %s%n%s", what, describe(status));
      }
    }
  }

  private String describe(ClusterStatus status) {
    return "expected: %s%nactual: %s, %s, root causes %s%n%s"
        .formatted(
            current, status.service().word(), status.rating(), causesOf(status), status.explain());
  }

  /** Returns whether no hold time is running whose end could make the cluster's rating worse. */
  private static boolean isSettled(ClusterStatus status) {
    return status.rating() == Rating.CRITICAL
        || status.components().stream()
            .flatMap(component -> component.checks().stream())
            .filter(check -> !check.isBlind())
            .map(check -> check.measured().rating())
            .noneMatch(measured ->
                status.rating().isHealthy() ? !measured.isHealthy() : measured == Rating.CRITICAL);
  }

  private static boolean allInstancesAreUp(ClusterStatus status) {
    return status.component("shop").orElseThrow().checks().stream()
        .filter(check -> check.check().id().equals("up"))
        .allMatch(check -> check.measured().rating().isHealthy());
  }

  private static List<String> causesOf(ClusterStatus status) {
    return status.rootCauses().stream().map(RootCause::id).toList();
  }
}
