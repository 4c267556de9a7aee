package dev.panopticon.samples.statuspage;

import static dev.panopticon.samples.statuspage.archive.ReplayedPast.STEP;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.internal.query.EmptyTime;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reads the past of a cluster without crowding out its polls. It sends one request at a time, rests
 * between its reads, and skips the time of which the server has no samples. Not thread-safe.
 */
final class PastReader {
  /** The first instant reads a day of traffic, with one request at a time. */
  private static final Duration DEADLINE = Duration.ofMinutes(5);

  /** A single instant costs the server as much as a poll. */
  private static final int INSTANTS_PER_INTERVAL = 5;

  /** The cost of a range varies, so the server rests this many times as long as it has taken. */
  private static final int REST_AFTER_RANGE = 3;

  private final PrometheusSource server;
  private final Cluster rules;
  private final Duration interval;
  private final EmptyTime emptyTime;
  private long nextReadNanos;

  /**
   * Prepares a replay.
   *
   * @param interval the time between two polls of any cluster of the page
   * @param firstReadNanos the earliest time for a request, by {@link System#nanoTime}
   */
  PastReader(PrometheusSource server, Cluster rules, Duration interval, long firstReadNanos) {
    this.server = server.withMaxInFlight(1).withDeadline(DEADLINE).withHistoryDeadline(DEADLINE);
    this.rules = rules;
    this.interval = interval;
    this.nextReadNanos = firstReadNanos;
    this.emptyTime = new EmptyTime(rules.queries(), STEP, this::ask);
  }

  private Answer ask(Query query, Instant at) {
    return server
        .history(Set.of(query), at, at, STEP)
        .findFirst()
        .map(snapshot -> snapshot.answer(query))
        .orElseGet(() -> Answer.failed("no server answers"));
  }

  /**
   * Passes on the snapshots that have samples, from the start to just before the end.
   *
   * @param usesRanges whether to read an hour at once, or one instant at a time
   * @throws IOException if the server fails now, which says nothing about the past
   */
  void read(Instant start, Instant end, boolean usesRanges, Consumer<Snapshot> rate)
      throws IOException, InterruptedException {
    Function<Instant, Snapshot> instants = server.pastRounds(rules.plan());
    Instant last = end.minus(STEP);
    rest();
    Instant at = emptyTime.coversDayUntil(start) ? nextWithSamples(start, last) : start;
    while (!at.isAfter(last)) {
      rest();
      List<Snapshot> read = usesRanges ? readRange(at, last) : readInstant(instants, at);
      boolean hasSamples = false;
      for (Snapshot snapshot : read) {
        hasSamples = hasSamples(snapshot);
        if (hasSamples) {
          rate.accept(snapshot);
        }
      }
      Instant reached = at.plus(STEP.multipliedBy(read.size() - 1L));
      at = hasSamples ? reached.plus(STEP) : nextWithSamples(reached, last);
    }
  }

  private Instant nextWithSamples(Instant at, Instant last) {
    long empty = emptyTime.stepsAfter(at, Duration.between(at, last).dividedBy(STEP));
    return at.plus(STEP.multipliedBy(empty + 1));
  }

  private List<Snapshot> readRange(Instant from, Instant last) {
    Instant to = Collections.min(List.of(from.plus(ReplayBudget.PART).minus(STEP), last));
    long began = System.nanoTime();
    List<Snapshot> part = server.range(from, to, STEP).snapshots(rules.queries()).toList();
    long ended = System.nanoTime();
    nextReadNanos = ended + Math.max(interval.toNanos(), REST_AFTER_RANGE * (ended - began));
    return part;
  }

  private List<Snapshot> readInstant(Function<Instant, Snapshot> instants, Instant at) {
    nextReadNanos = System.nanoTime() + interval.toNanos() / INSTANTS_PER_INTERVAL;
    return List.of(instants.apply(at));
  }

  private void rest() throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(nextReadNanos - System.nanoTime());
  }

  /**
   * Returns whether the server has anything of an instant. If not, it may have been down itself,
   * and the time stays unseen.
   *
   * @throws IOException if it fails now, which says nothing about the past
   */
  private static boolean hasSamples(Snapshot snapshot) throws IOException {
    boolean hasSamples = false;
    for (Answer answer : snapshot.answers().values()) {
      if (answer instanceof Answer.Failed failed
          && failed.trouble() != Answer.Trouble.NO_DATA
          && !failed.isWrongQuery()) {
        throw new IOException(failed.cause());
      }
      // The results of absent() and vector() are there without any stored series, and have no name.
      hasSamples |=
          answer instanceof Answer.Samples all
              && all.samples().stream()
                  .anyMatch(sample ->
                      !sample.labels().metric().isEmpty()
                          || !sample.labels().value("instance").isEmpty());
    }
    return hasSamples;
  }
}
