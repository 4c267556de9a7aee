package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.CheckStatus.Evidence;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Known;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;

/** Remembers the votes of checks that can be idle, so that silence does not end a fault. */
final class LastVotes {
  /** After a longer time without a result, a fault may have come and gone silent unseen. */
  private static final Duration MAX_GAP = Duration.ofMinutes(2);

  private LastVotes() {}

  /** Returns a measured status with the votes that follow from the remembered ones. */
  static CheckStatus apply(CheckStatus raw, CheckMemory memory, Instant at, EndedOutage outage) {
    if (raw.check().idle().isEmpty()) {
      return raw;
    }
    Known known = memory.known().orElse(null);
    if (known != null && !raw.check().isStoredAs(known.rule())) {
      return raw; // the votes are those of other queries or limits
    }
    boolean hasGap =
        known == null
            || known.evidence() != Evidence.PROVED
            || Duration.between(known.at(), at).compareTo(MAX_GAP) > 0;
    return raw.after(voter -> {
      Rating last = memory.votes().getOrDefault(voter.voter(), Rating.HEALTHY);
      Rating kept = hasGap ? Rating.worst(last, voter.rating()) : last;
      return kept.isHealthy() || outage.clears(voter) ? Rating.HEALTHY : kept;
    });
  }

  /** Returns the votes to remember. A voter that is silent or missing keeps the one that it had. */
  static Map<String, Rating> of(CheckStatus status, Map<String, Rating> before) {
    if (status.check().idle().isEmpty()) {
      return Map.of();
    }
    boolean isComplete =
        status.votes().filter(votes -> votes.silent() == 0 && votes.usable() > 0).isPresent();
    Map<String, Rating> votes = new HashMap<>(isComplete ? Map.of() : before);
    for (VoterStatus voter : status.voters()) {
      if (voter.vote() == Vote.HEALTHY) {
        votes.remove(voter.voter());
      } else if (voter.vote() != Vote.SILENT) {
        votes.put(voter.voter(), voter.rating());
      }
    }
    return votes;
  }
}
