package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lets a fault that comes and goes take effect. Its wait for {@code for} only ends after {@code
 * recover-for} without it. A fault of another instance starts a new wait, so that a rolling restart
 * does not add up.
 *
 * @param standing since when each rating has been waiting
 * @param failing the voters that have failed during the wait
 * @param interrupted for ratings that wait, since when the measured one has been better
 */
record Waits(
    Map<Rating, Instant> standing, List<String> failing, Map<Rating, Instant> interrupted) {

  /** Returns the waits that a new measurement may continue. */
  static Map<Rating, Instant> resumed(CheckMemory before, CheckStatus raw) {
    if (before.interrupted().isEmpty() || isSameFault(before, raw)) {
      return before.standing();
    }
    Map<Rating, Instant> uninterrupted = new HashMap<>(before.standing());
    uninterrupted.keySet().removeAll(before.interrupted().keySet());
    return uninterrupted;
  }

  private static boolean isSameFault(CheckMemory before, CheckStatus raw) {
    int expected = raw.votes().map(Votes::expected).orElse(0);
    return expected <= 1
        || (expected == raw.voters().size()
            && Set.copyOf(before.failing()).containsAll(failing(raw)));
  }

  /**
   * Returns the waits after a measurement.
   *
   * @param worst the worse of the measured rating and the one that was in effect
   * @param current the waits of the ratings up to the measured one
   */
  static Waits next(
      CheckMemory before, CheckStatus raw, Rating worst, Map<Rating, Instant> current, Instant at) {
    Duration recoverFor = raw.check().holdTimes().better();
    if (recoverFor.isZero()) {
      return new Waits(current, List.of(), Map.of());
    }
    Map<Rating, Instant> standing = new HashMap<>(current);
    Map<Rating, Instant> interrupted = new HashMap<>();
    before
        .standing()
        .forEach((rating, start) -> {
          Instant since = before.interrupted().getOrDefault(rating, at);
          if (rating.isWorseThan(worst) && Duration.between(since, at).compareTo(recoverFor) < 0) {
            standing.put(rating, start);
            interrupted.put(rating, since);
          }
        });
    Set<String> failing = new TreeSet<>();
    if (standing.keySet().stream().anyMatch(rating -> !worst.isWorseThan(rating))) {
      failing.addAll(before.failing());
      failing.addAll(failing(raw));
    }
    return new Waits(standing, List.copyOf(failing), interrupted);
  }

  static List<String> failing(CheckStatus raw) {
    return raw.voters().stream()
        .filter(voter -> voter.vote() != Vote.HEALTHY)
        .map(VoterStatus::voter)
        .toList();
  }
}
