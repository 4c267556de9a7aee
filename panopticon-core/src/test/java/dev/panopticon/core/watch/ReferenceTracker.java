package dev.panopticon.core.watch;

import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * One check over time, slow and obvious: it keeps all that was ever measured, and looks back.
 *
 * <p>Ratings are those of {@link Given#answer}: unknown stands for an answer without a usable
 * sample.
 */
final class ReferenceTracker {
  private final HoldTimes times;
  private final List<Instant> at = new ArrayList<>();
  private final List<String> raw = new ArrayList<>();
  private final List<Rating> measured = new ArrayList<>();
  private final List<Rating> inEffect = new ArrayList<>();

  private final boolean isOfRequests;

  ReferenceTracker(HoldTimes times, boolean isOfRequests) {
    this.isOfRequests = isOfRequests;
    this.times = times;
  }

  /** Returns the rating in effect after one more answer. */
  Rating next(Instant now, String answer) {
    at.add(now);
    raw.add(answer);
    measured.add(measure(now, answer));
    Rating next = inEffect.isEmpty() ? last(measured) : hold(now);
    if (!inEffect.isEmpty() && !answer.equals("failed") && isMostlyCritical()) {
      next = Rating.CRITICAL;
    }
    inEffect.add(next);
    return next;
  }

  /** Returns whether a failed query at this time would find an earlier answer that is too old. */
  boolean hasOutdatedAnswer(Instant now) {
    return lastAnswered() >= 0 && age(lastAnswered(), now).compareTo(times.unknownGrace()) >= 0;
  }

  Rating lastMeasured() {
    return last(measured);
  }

  /** Returns for how long a rating has waited to take effect; zero if it does not wait. */
  Duration waited(Rating rating, Instant now) {
    int start =
        rating.isWorseThan(last(inEffect))
            ? startOfFault(rating)
            : rating == last(inEffect) ? -1 : startOfRecovery(rating);
    return start < 0 ? Duration.ZERO : age(start, now);
  }

  private Rating measure(Instant now, String answer) {
    if (!answer.equals("failed")) {
      return rating(answer);
    }
    return isStoodInFor(now) ? rating(raw.get(lastAnswered())) : Rating.UNKNOWN;
  }

  private boolean isStoodInFor(Instant now) {
    int known = lastAnswered();
    return last(raw).equals("failed")
        && known >= 0
        && age(known, now).compareTo(times.unknownGrace()) < 0;
  }

  private int lastAnswered() {
    int i = raw.size() - 1;
    while (i >= 0 && raw.get(i).equals("failed")) {
      i--;
    }
    return i;
  }

  /** Returns whether a fault that has returned twice is in effect, from the sums of its times. */
  private boolean isMostlyCritical() {
    long hold = times.worse().toMillis();
    long lead = 0;
    List<Integer> ends = new ArrayList<>();
    int failures = 0;
    boolean failed = false;
    for (int i = 1; i < raw.size(); i++) {
      lead = Math.min(2 * hold, lead + age(i - 1, at.get(i)).toMillis() * (failed ? 1 : -1));
      if (!failed && (lead <= 0 || age(last(ends), at.get(i)).toMillis() >= 2 * hold)) {
        lead = 0;
        failures = 0;
        ends.clear();
      }
      boolean fails = raw.get(i).equals("critical");
      if (fails && !failed) {
        failures++;
      } else if (failed && !fails) {
        ends.add(i);
      }
      failed = fails;
    }
    return isOfRequests
        && hold > 0
        && times.better().isZero()
        && failures >= 3
        && age(ends.get(failures - 3), last(at)).toMillis() < 10 * hold
        && (last(inEffect) == Rating.CRITICAL
            || ((failed || last(inEffect) == Rating.UNKNOWN) && lead >= hold));
  }

  private Rating hold(Instant now) {
    Rating before = last(inEffect);
    List<Rating> worstFirst = new ArrayList<>(List.of(Rating.values()));
    java.util.Collections.reverse(worstFirst);
    for (Rating rating : worstFirst) {
      if (rating.isWorseThan(before) && hasRecurred(rating, now)) {
        return rating;
      }
    }
    for (Rating rating : Rating.values()) {
      if (before.isWorseThan(rating) && !isStoodInFor(now) && hasRecovered(rating, now)) {
        return rating;
      }
    }
    return before;
  }

  /**
   * Returns whether this rating or a worse one is measured now, and began long enough ago. Only a
   * break of {@code recover-for} makes it begin again.
   */
  private boolean hasRecurred(Rating rating, Instant now) {
    return !rating.isWorseThan(last(measured))
        && age(startOfFault(rating), now).compareTo(times.worse()) >= 0;
  }

  private int startOfFault(Rating rating) {
    int start = -1;
    int pause = -1;
    for (int i = 0; i < measured.size(); i++) {
      if (!rating.isWorseThan(measured.get(i))) {
        start = start < 0 ? i : start;
        pause = -1;
      } else {
        pause = pause < 0 ? i : pause;
        start = age(pause, at.get(i)).compareTo(times.better()) >= 0 ? -1 : start;
      }
    }
    return start;
  }

  /** Returns whether this rating or a better one was measured without a break for long enough. */
  private boolean hasRecovered(Rating rating, Instant now) {
    int first = startOfRecovery(rating);
    return first >= 0 && age(first, now).compareTo(times.better()) >= 0;
  }

  private int startOfRecovery(Rating rating) {
    int first = measured.size();
    while (first > 0 && !measured.get(first - 1).isWorseThan(rating)) {
      first--;
    }
    return first < measured.size() ? first : -1;
  }

  private Duration age(int i, Instant now) {
    return Duration.between(at.get(i), now);
  }

  static Rating rating(String answer) {
    return Rating.valueOf(answer.toUpperCase(java.util.Locale.ROOT));
  }

  private static <T> T last(List<T> list) {
    return list.get(list.size() - 1);
  }
}
