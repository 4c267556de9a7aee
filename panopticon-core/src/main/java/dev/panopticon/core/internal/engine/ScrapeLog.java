package dev.panopticon.core.internal.engine;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** When a source has scraped, and so which times it has observed. */
final class ScrapeLog {
  /** The time of something that has not happened yet. */
  static final long NEVER = Long.MAX_VALUE;

  private final Series times = new Series(LabelSet.NONE);

  /** The time of the last successful scrape of each target, and of the one before it. */
  private Map<LabelSet, Successes> targets = new HashMap<>();

  /** The failed scrapes of each target that has had any. */
  private final Map<LabelSet, Series> failures = new HashMap<>();

  private long last = Long.MIN_VALUE;
  private long interval;
  private long unbrokenSince = NEVER;

  private record Successes(long last, long beforeLast) {}

  /**
   * Notes a scrape.
   *
   * @param areScraped whether each target gave its samples
   */
  void add(long now, Map<LabelSet, Boolean> areScraped) {
    boolean isAfterGap = last < now - Selection.LOOK_BACK_MILLIS;
    unbrokenSince = isAfterGap ? now : unbrokenSince;
    interval = isAfterGap ? 0 : now - last;
    last = now;
    times.add(now, 1);
    Map<LabelSet, Successes> next = new HashMap<>();
    areScraped.forEach((target, isScraped) -> {
      Successes known = targets.getOrDefault(target, new Successes(Long.MIN_VALUE, Long.MIN_VALUE));
      if (!isScraped) {
        failures.computeIfAbsent(target, Series::new).add(now, 1);
      }
      next.put(target, isScraped ? new Successes(now, known.last()) : known);
    });
    targets = next;
    failures.keySet().retainAll(next.keySet());
  }

  /** Returns the time of the last scrape, or {@link Long#MIN_VALUE}. */
  long last() {
    return last;
  }

  /** Returns the time between the last two scrapes, or 0 if there was a gap. */
  long interval() {
    return interval;
  }

  /** Returns the first scrape after the last gap that was longer than the look-back. */
  long unbrokenSince() {
    return unbrokenSince;
  }

  /** Returns the scrapes in {@code (start, end]}, or null if there are none. */
  @Nullable Window between(long start, long end) {
    return times.window(start, end);
  }

  /**
   * Returns the first of some scrapes from which on a target answered, for the target that came
   * last. A target that has not answered since is left out, because it is missing from the answer
   * anyway.
   */
  long firstAnswered(Window scrapes, Predicate<LabelSet> isWanted) {
    long first = scrapes.time(0);
    for (Series ofTarget : failures.values()) {
      Window failed = ofTarget.window(scrapes.start(), last);
      if (failed != null && failed.time(0) == scrapes.time(0) && isWanted.test(ofTarget.labels())) {
        Window all = Objects.requireNonNull(between(scrapes.start(), last));
        int count = 0;
        while (count < failed.size() && failed.time(count) == all.time(count)) {
          count++;
        }
        first = count < all.size() ? Math.max(first, all.time(count)) : first;
      }
    }
    return first;
  }

  /**
   * Returns whether a range was observed about as soon after its start as is usual.
   *
   * @param first the first of its scrapes that counts
   */
  static boolean reachesStart(Window scrapes, long first) {
    long unobserved = first - scrapes.start();
    long polled = scrapes.time(scrapes.size() - 1) - scrapes.time(0);
    return unobserved <= (scrapes.end() - scrapes.start()) / 10
        || (scrapes.size() > 1 && unobserved <= 2 * polled / (scrapes.size() - 1));
  }

  /** Returns whether the target of a series answered the last scrape. */
  boolean hasJustScraped(LabelSet series) {
    return targets.entrySet().stream()
        .anyMatch(target -> target.getValue().last() == last && series.includes(target.getKey()));
  }

  /** Returns the targets that were just scraped, but not twice after a time. */
  List<LabelSet> targetsWithOneScrapeAfter(long start) {
    List<LabelSet> found = new ArrayList<>();
    targets.forEach((target, successes) -> {
      if (successes.last() == last && successes.beforeLast() <= start) {
        found.add(target);
      }
    });
    return found;
  }

  /** Forgets the scrapes before a time, and counts the others. */
  int trim(long cutoff) {
    times.dropBefore(cutoff);
    failures.values().forEach(failed -> failed.dropBefore(cutoff));
    failures.values().removeIf(failed -> failed.size() == 0);
    return times.size() + failures.values().stream().mapToInt(Series::size).sum();
  }
}
