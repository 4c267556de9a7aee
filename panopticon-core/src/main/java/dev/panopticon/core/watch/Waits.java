package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Lets a fault that comes and goes take effect. Its wait for {@code for} only ends after {@code
 * recover-for} without it. A fault of another instance starts a new wait, so that a rolling restart
 * does not add up.
 *
 * @param standing since when each rating has been waiting
 * @param failing the voters that have failed during the wait
 * @param interrupted since when the measured rating has been better than one that waits
 */
record Waits(Map<Rating, Instant> standing, List<String> failing, Optional<Instant> interrupted) {

  /** Returns the waits that a new measurement may continue. */
  static Map<Rating, Instant> resumed(CheckMemory before, CheckStatus raw) {
    if (before.interrupted().isEmpty() || isSameFault(before, raw)) {
      return before.standing();
    }
    Map<Rating, Instant> uninterrupted = new HashMap<>(before.standing());
    uninterrupted.keySet().removeIf(rating -> rating.isWorseThan(before.measured()));
    return uninterrupted;
  }

  private static boolean isSameFault(CheckMemory before, CheckStatus raw) {
    boolean areAllNamed =
        raw.votes().filter(votes -> votes.expected() == raw.voters().size()).isPresent();
    return areAllNamed && Set.copyOf(before.failing()).containsAll(failing(raw));
  }

  /**
   * Returns the waits after a measurement.
   *
   * @param worst the worse of the measured rating and the one in effect
   * @param current the waits of the ratings between those two
   */
  static Waits next(
      CheckMemory before, CheckStatus raw, Rating worst, Map<Rating, Instant> current, Instant at) {
    Duration recoverFor = raw.check().holdTimes().better();
    if (recoverFor.isZero()) {
      return new Waits(current, List.of(), Optional.empty());
    }
    Instant since = before.interrupted().orElse(at);
    Map<Rating, Instant> standing = new HashMap<>();
    if (!before.failing().isEmpty() && at.isBefore(since.plus(recoverFor))) {
      standing.putAll(before.standing());
      standing.keySet().removeIf(rating -> !rating.isWorseThan(worst));
    }
    boolean isInterrupted = !standing.isEmpty();
    standing.putAll(current);
    Set<String> failing = new TreeSet<>();
    if (isInterrupted || (raw.rating() == worst && !current.isEmpty())) {
      failing.addAll(before.failing());
      failing.addAll(failing(raw));
    }
    return new Waits(
        standing, List.copyOf(failing), isInterrupted ? Optional.of(since) : Optional.empty());
  }

  private static List<String> failing(CheckStatus raw) {
    return raw.voters().stream()
        .filter(voter -> voter.vote() != Vote.HEALTHY)
        .map(VoterStatus::voter)
        .toList();
  }
}
