package dev.panopticon.samples.drills;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.samples.lab.Await;
import dev.panopticon.testing.TestSize;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Injects the faults of a table into a system, and compares each rating with the actual state. */
final class Drill {
  /**
   * The time after which the rating must be right, in addition to hold times, if scrapes are on
   * time.
   */
  static final Duration TWO_SCRAPES = Duration.ofSeconds(2);

  /** The extra time on slow machines, in which the rating may be too bad, but never too good. */
  static final Duration LATE = Duration.ofSeconds(Long.getLong("drills.late", 180));

  static final Duration ROUND = Duration.ofMillis(250);

  /**
   * How long a quick run lets a busy machine stall the system or its scrapes. Other runs are
   * strict.
   */
  private static final Duration PATIENCE = TestSize.isQuick() ? LATE : Duration.ZERO;

  private static final Query OLDEST_SCRAPE = Query.of("min(timestamp(up))");
  private static final String ROW = "%-26s  %-6s  %-8s  %6s  %s%n";

  private final TestedSystem system;
  private final SampleSource source;
  private final AtomicLong rounds = new AtomicLong();
  private final StringBuilder report = new StringBuilder();
  private volatile DrillStep current;
  private volatile long metAt;

  private Drill(TestedSystem system, SampleSource source, DrillStep first) {
    this.system = system;
    this.source = source;
    this.current = first;
  }

  /** Runs all steps of a table, then prints them with their times. */
  static void run(TestedSystem system, Cluster cluster, SampleSource source, String table) {
    List<DrillStep> steps = DrillStep.table(table);
    Drill drill = new Drill(system, source, steps.get(0));
    drill.report.append(cluster.about().title()).append('\n');
    drill.report.append(ROW.formatted("faults", "served", "verdict", "after", "healthy votes"));
    try (Watch watch =
        Panopticon.of(cluster, source)
            .every(ROUND)
            .onRound(round -> drill.observe(round.status()))
            .start()) {
      steps.forEach(step -> drill.take(step, watch));
    } finally {
      System.out.print(drill.report + "\n");
    }
  }

  private void observe(ClusterStatus status) {
    if (metAt == 0 && current.isMetBy(status)) {
      metAt = System.nanoTime();
    }
    rounds.incrementAndGet();
  }

  private void take(DrillStep step, Watch watch) {
    step.faults().forEach(system::inject);
    // Starts the clock after the faults, as some are slow, such as filling a disk.
    long after = System.nanoTime();
    current = step;
    metAt = 0;
    await(step, watch);
    ActualState actual = probe(step);
    ClusterStatus probed = watch.status();
    requireNotTooGood(step, actual, probed, probed.rating());
    ClusterStatus status = statusMeeting(step, watch);
    assertThat(actual.isServed())
        .as("served%n%s", describe(system, step, actual, status))
        .isEqualTo(step.isServed());
    assertThat(step.isMetBy(status))
        .as("still so%n%s", describe(system, step, actual, status))
        .isTrue();
    report.append(
        ROW.formatted(
            step.faults().isEmpty() ? "nothing" : String.join(", ", step.faults()),
            step.isServed() ? "yes" : "no",
            step.verdict().word(),
            step.faults().isEmpty() ? "" : "%.1f s".formatted((metAt - after) / 1e9),
            step.checks().stream().map(Object::toString).collect(Collectors.joining(", "))));
  }

  /**
   * Waits for the expected rating, and fails if the rating is too good after the deadline.
   *
   * <p>A hold time begins with the round that measures the fault. So the measured rating must be
   * right after two scrapes, and the one in effect after the hold time and a round more.
   */
  private void await(DrillStep step, Watch watch) {
    Duration held = step.held(watch.status());
    Instant injected = Instant.now();
    boolean isMet = Await.until(TWO_SCRAPES, () -> metAt != 0) || awaitScrapesAfter(injected);
    if (!isMet && !held.isZero()) {
      ActualState actual = probe(step);
      ClusterStatus status = watch.status();
      requireNotTooGood(step, actual, status, measured(status));
      isMet = Await.until(held, () -> metAt != 0) || awaitWholeRound();
    }
    long latest = System.nanoTime() + LATE.toNanos();
    while (!isMet) {
      ActualState actual = probe(step);
      ClusterStatus status = watch.status();
      requireNotTooGood(step, actual, status, status.rating());
      if (System.nanoTime() > latest) {
        fail("the expected rating did not appear%n%s", describe(system, step, actual, status));
      }
      isMet = Await.until(Duration.ofSeconds(1), () -> metAt != 0);
    }
  }

  /**
   * Waits until the watch has seen a second scrape of every target, which a busy machine may delay.
   * Returns whether the step is met.
   */
  private boolean awaitScrapesAfter(Instant injected) {
    double due = injected.plus(TWO_SCRAPES.dividedBy(2)).toEpochMilli() / 1000.0;
    Await.until(PATIENCE, () -> metAt != 0 || !hasScrapeBefore(due));
    return awaitWholeRound();
  }

  private boolean hasScrapeBefore(double epochSeconds) {
    return source.fetch(List.of(OLDEST_SCRAPE)).answer(OLDEST_SCRAPE)
            instanceof Answer.Samples found
        && found.samples().stream().anyMatch(oldest -> oldest.value() < epochSeconds);
  }

  /** Waits for the end of a round that has not started yet. Returns whether the step is met. */
  private boolean awaitWholeRound() {
    long enough = rounds.get() + 2;
    Await.until(LATE, () -> metAt != 0 || rounds.get() >= enough);
    return metAt != 0;
  }

  /** Probes again while the system is worse off than the table says, as when a client times out. */
  private ActualState probe(DrillStep step) {
    return retry(
        system::probe,
        actual ->
            (actual.isServed() || !step.isServed())
                && (actual.isWhole() || !step.verdict().isHealthy()));
  }

  /** A scrape that times out makes the rating worse for a moment, which is waited out. */
  private static ClusterStatus statusMeeting(DrillStep step, Watch watch) {
    return retry(watch::status, step::isMetBy);
  }

  /** Returns the first result that is as wanted, or the last one when the patience has run out. */
  private static <T> T retry(Supplier<T> attempt, Predicate<T> isWanted) {
    AtomicReference<T> last = new AtomicReference<>();
    Await.until(
        PATIENCE,
        () -> {
          last.set(attempt.get());
          return isWanted.test(last.get());
        });
    return last.get();
  }

  private void requireNotTooGood(
      DrillStep step, ActualState actual, ClusterStatus status, Rating rating) {
    if (actual.isBelow(rating)) {
      fail(
          "the rating is better than the actual state%n%s", describe(system, step, actual, status));
    }
  }

  /** Returns the worst rating that a check has measured, though it may not be in effect yet. */
  static Rating measured(ClusterStatus status) {
    return status.components().stream()
        .flatMap(component -> component.checks().stream())
        .map(check -> check.measured().rating())
        .reduce(Rating.HEALTHY, Rating::worst);
  }

  static String describe(
      TestedSystem system, Object step, ActualState actual, ClusterStatus status) {
    StringBuilder told = new StringBuilder();
    told.append(step).append('\n').append(system.members()).append('\n');
    told.append("the system: ").append(actual).append('\n').append(status.explain());
    for (Member member : system.members()) {
      told.append("\nthe log of ").append(member).append('\n').append(member.logTail());
    }
    return told.toString();
  }
}
