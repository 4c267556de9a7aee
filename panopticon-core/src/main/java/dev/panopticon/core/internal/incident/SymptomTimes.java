package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The times at which an incident first and last gave each component a symptom. */
final class SymptomTimes {
  private final Map<String, Instant> firstCritical = new HashMap<>();

  /** Has only the symptoms that may well return. */
  private final Map<String, Instant> last = new HashMap<>();

  /** Takes over the times of the previous round. */
  void continueFrom(SymptomTimes before, Instant at) {
    firstCritical.putAll(before.firstCritical);
    last.putAll(before.last);
    last.values().removeIf(time -> !at.isBefore(time.plus(Episodes.MAX_PAUSE)));
  }

  /**
   * Notes the critical faults that a cause explains. Those that wait for their hold time count too,
   * as they do in an acknowledgement.
   *
   * @param isFirstRound whether the incident has just begun, or was resumed after a restart. Faults
   *     from before are then no news, and get the start of their cause
   */
  void noteCritical(Cause cause, ClusterStatus status, boolean isFirstRound) {
    List<String> roots = cause.roots().stream().map(RootCause::id).toList();
    for (Fault fault : status.faults()) {
      boolean isOld = isFirstRound && fault.since().isBefore(status.at());
      for (Fault.Cause known : fault.causes()) {
        if (fault.rating() == Rating.CRITICAL && roots.contains(known.component())) {
          firstCritical.putIfAbsent(fault.component(), isOld ? known.since() : status.at());
        }
      }
    }
  }

  void noteFailing(String component, CheckStatus check, Instant at) {
    if (check.check().isSymptom()) {
      last.put(component, at);
    }
  }

  Optional<Instant> firstCritical(String component) {
    return Optional.ofNullable(firstCritical.get(component));
  }

  boolean isRecent(String component) {
    return last.containsKey(component);
  }
}
