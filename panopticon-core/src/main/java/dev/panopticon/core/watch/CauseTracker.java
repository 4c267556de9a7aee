package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.evidence.Signs;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Follows the causes of one cluster from round to round. Use it with rounds from a {@link
 * StatusTracker} or a replay; a watch has {@link Panopticon#onCause} instead. Not thread-safe.
 *
 * <p>Like an alert, a cause does not end while its queries fail, and there are no events for it
 * while {@linkplain Round#isMuted maintenance mutes it}.
 */
public final class CauseTracker {
  private Map<String, Cause> open = Map.of();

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
    now.keySet().removeIf(id -> !isUnanswered(status, id) && !round.isComponentMuted(id));
    List<CauseEvent> events = new ArrayList<>();
    for (Cause cause : status.causes()) {
      Cause last = open.get(cause.id());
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
    return List.copyOf(events);
  }

  private static boolean hasChanged(Cause last, Cause now) {
    return last.rating() != now.rating()
        || last.isRecovering() != now.isRecovering()
        || !last.nodes().equals(now.nodes())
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
