package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import java.util.Objects;

/**
 * The news that a cause has begun, changed or ended. A watch passes it to the listeners of {@link
 * Panopticon#onCause}.
 *
 * @param kind what has happened
 * @param cause the cause; if it has ended, as it was last seen
 * @param status the status of the cluster in which this happened
 */
public record CauseEvent(Kind kind, Cause cause, ClusterStatus status) {
  /** What has happened to a cause. */
  public enum Kind {
    /** It is new, or is no longer muted by maintenance. */
    BEGAN,
    /**
     * It has another rating or other lost nodes, has begun or ceased to recover, or a change before
     * it was found. A new measured value alone is no event.
     */
    CHANGED,
    /**
     * Its fault is over, or was removed from the rules. A cause that another one explains later
     * does not end before that.
     */
    ENDED
  }

  /** Creates an event. */
  public CauseEvent {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(cause, "cause");
    Objects.requireNonNull(status, "status");
  }
}
