package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.internal.plan.NoData;
import dev.panopticon.core.watch.Round;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/** The parts of a replay in which the server had samples. Not thread-safe. */
final class ObservedTime implements Consumer<Round> {
  /** After a start of the server, its alerts need some evaluations to fire again. */
  private static final Duration START = Duration.ofMinutes(5);

  /** The last step of each part, by its first. */
  private final NavigableMap<Instant, Instant> parts = new TreeMap<>();

  private Instant first = Instant.MAX;
  private Instant last = Instant.MIN;
  private boolean isObserving;

  @Override
  public void accept(Round round) {
    last = round.status().at();
    first = Collections.min(List.of(first, last));
    boolean hasData = !NoData.fills(round.status().scenario().snapshot());
    if (hasData) {
      parts.put(isObserving ? parts.lastKey() : last, last);
    }
    isObserving = hasData;
  }

  /** Returns the first step of the replay. */
  Instant first() {
    return first;
  }

  /** Returns whether the periods in which one alert fired leave out no time with samples. */
  boolean isFilledBy(List<TeamAlert> periods) {
    boolean isAnyFilled = false;
    for (var part : parts.entrySet()) {
      Instant from = part.getKey().equals(first) ? first : part.getKey().plus(START);
      Instant to = part.getValue().equals(last) ? last : part.getValue().minus(START);
      if (!from.isAfter(to)) {
        if (periods.stream().allMatch(one -> one.from().isAfter(from) || one.to().isBefore(to))) {
          return false;
        }
        isAnyFilled = true;
      }
    }
    return isAnyFilled;
  }
}
