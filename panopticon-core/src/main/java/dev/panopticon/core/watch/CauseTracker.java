package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Signs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Follows the causes of one cluster from round to round. Use it with rounds from a {@link
 * StatusTracker} or a replay; a watch has {@link Panopticon#onCause} instead. Not thread-safe.
 *
 * <p>Like an alert, a cause does not end while its fault lasts or its queries fail, and there are
 * no events for it while {@linkplain Round#isMuted maintenance mutes it}.
 */
public final class CauseTracker {
  private Map<String, Cause> open = Map.of();

  /** The checks for which each open cause has been blamed, and which have not recovered since. */
  private final Map<String, Set<Subject>> faults = new HashMap<>();

  private CauseTracker() {}

  /** Returns a tracker for which all causes of its first round are new. */
  public static CauseTracker create() {
    return new CauseTracker();
  }

  /**
   * Returns the events of the next round: new and changed causes, the worst first, and then those
   * that have ended.
   */
  public List<CauseEvent> track(Round round) {
    ClusterStatus status = round.status();
    Map<String, Cause> now = new LinkedHashMap<>(open);
    faults.values().forEach(checks -> checks.removeIf(check -> !isFailing(round, check)));
    now.values()
        .removeIf(last ->
            !lasts(last, status)
                && !isUnanswered(status, last.id())
                && !round.isComponentMuted(last.id()));
    List<CauseEvent> events = new ArrayList<>();
    for (Cause cause : status.causes()) {
      Cause last = open.get(cause.id());
      noteFaults(cause, status);
      if (!round.isMuted(cause)) {
        now.put(cause.id(), cause);
        if (last == null) {
          events.add(new CauseEvent(CauseEvent.Kind.BEGAN, cause, status));
        } else if (hasChanged(last, cause)) {
          events.add(new CauseEvent(CauseEvent.Kind.CHANGED, cause, status));
        }
      } else if (last != null) {
        now.put(cause.id(), last);
      }
    }
    open.values().stream()
        .filter(last -> !now.containsKey(last.id()))
        .forEach(last -> events.add(new CauseEvent(CauseEvent.Kind.ENDED, last, status)));
    open = now;
    faults.keySet().retainAll(now.keySet());
    return List.copyOf(events);
  }

  private void noteFaults(Cause cause, ClusterStatus status) {
    Set<Subject> checks = faults.computeIfAbsent(cause.id(), id -> new HashSet<>());
    for (String id : cause.components()) {
      ComponentStatus component = status.component(id).orElseThrow();
      component.troubled().stream()
          .filter(check -> component.explainedBy(check).isEmpty())
          .forEach(check -> checks.add(Subject.check(id, check.check().id())));
    }
  }

  /** A component that still fails after its node is back is a cause of its own. */
  private boolean lasts(Cause cause, ClusterStatus status) {
    return !faults.getOrDefault(cause.id(), Set.of()).isEmpty()
        && !(cause.isNodes() && cause.nodes().stream().allMatch(status.nodes()::isBack));
  }

  private static boolean isFailing(Round round, Subject check) {
    TrackerState.Tracked tracked = round.state().subjects().get(check);
    return tracked != null && !tracked.standing().rating().isHealthy();
  }

  private static boolean hasChanged(Cause last, Cause now) {
    return last.rating() != now.rating()
        || last.isRecovering() != now.isRecovering()
        || !last.nodes().equals(now.nodes())
        || (last.reason().isEmpty() && !now.reason().isEmpty())
        || (last.change().isEmpty() && !now.change().isEmpty());
  }

  private static boolean isUnanswered(ClusterStatus status, String id) {
    return id.equals(Cause.NODES)
        ? status.causes().stream().anyMatch(Cause::isSource)
        : !status.component(id).stream()
            .flatMap(one -> one.checks().stream())
            .allMatch(Signs::isOwn);
  }
}
