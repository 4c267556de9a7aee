package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Asks for the reasons of causes, and keeps the answers for a few rounds. Not thread-safe. */
final class ReasonAnswers {
  private static final Duration REFRESH = Duration.ofSeconds(30);

  /**
   * The first notification is sent within this time, so a new cause is asked about in each round.
   */
  private static final Duration FIRST_NOTICE = Duration.ofMinutes(1);

  /** While the server does not answer, the last answer stands in for this long. */
  private static final Duration MAX_AGE = Duration.ofMinutes(2);

  private final Map<Query, Kept> kept = new HashMap<>();
  private final Map<Seen, Instant> firstSeen = new HashMap<>();

  private record Seen(String cause, Rating rating) {}

  private record Kept(Instant at, Answer answer) {
    boolean isYoungerThan(Duration age, Instant now) {
      return !now.isBefore(at) && now.isBefore(at.plus(age));
    }
  }

  /** Returns the status with the reasons of its causes. */
  ClusterStatus addTo(ClusterStatus status, ChangeFinder.Past past, BooleanSupplier isLate) {
    Instant now = status.at();
    kept.values().removeIf(one -> !one.isYoungerThan(MAX_AGE, now));
    List<Seen> causes =
        status.rootCauses().stream().map(one -> new Seen(one.id(), one.rating())).toList();
    firstSeen.keySet().retainAll(causes);
    causes.forEach(cause -> firstSeen.putIfAbsent(cause, now));
    Duration refresh =
        firstSeen.values().stream().anyMatch(now.minus(FIRST_NOTICE)::isBefore)
            ? Duration.ZERO
            : REFRESH;
    return status.withReasons(queries -> fetch(queries, now, refresh, past, isLate));
  }

  private Snapshot fetch(
      Collection<Query> queries,
      Instant now,
      Duration refresh,
      ChangeFinder.Past past,
      BooleanSupplier isLate) {
    Set<Query> due = new LinkedHashSet<>(queries);
    kept.forEach((query, one) -> {
      if (one.isYoungerThan(refresh, now)) {
        due.remove(query);
      }
    });
    if (!due.isEmpty() && !isLate.getAsBoolean()) {
      for (Snapshot read : ChangeFinder.snapshots(past, due, now, now, REFRESH)) {
        due.stream()
            .filter(query -> read.answer(query) instanceof Answer.Samples)
            .forEach(query -> kept.put(query, new Kept(now, read.answer(query))));
      }
    }
    Map<Query, Answer> answers = new HashMap<>();
    kept.forEach((query, one) -> answers.put(query, one.answer()));
    return new Snapshot(now, answers);
  }
}
