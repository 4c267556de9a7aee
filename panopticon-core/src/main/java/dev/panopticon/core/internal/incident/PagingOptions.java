package dev.panopticon.core.internal.incident;

import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;

/**
 * What a host can tell its delivery of alerts, but not its tracker.
 *
 * @param withAffected whether a component has an alert even if that of its cause reports it
 * @param grace how long a failing source, or a warning on a node, waits at most
 * @param acknowledged the latest acknowledgement of each component, even if it has ended
 * @param unclosed the groups whose end did not reach Alertmanager in time
 */
public record PagingOptions(
    boolean withAffected,
    Duration grace,
    Map<String, Acknowledged> acknowledged,
    Set<String> unclosed) {

  /** The options of a tracker. */
  public static final PagingOptions DEFAULT =
      new PagingOptions(false, Times.SOURCE_GRACE, Map.of(), Set.of());

  /** Limits the grace, and copies the collections. */
  public PagingOptions {
    grace = Times.min(grace, Times.SOURCE_GRACE);
    acknowledged = Map.copyOf(acknowledged);
    unclosed = Set.copyOf(unclosed);
  }

  /**
   * The acknowledgement of a component, to which all public forms are converted.
   *
   * @param at the time of the status that the person saw
   * @param covers the worst severity that it covers; healthy once it has ended
   * @param hasSilence whether Alertmanager mutes the alert, and so would not report its changes
   */
  public record Acknowledged(Instant at, Rating covers, boolean hasSilence) {

    /** Returns one whose silence has ended. */
    public static Acknowledged ended(Instant at) {
      return new Acknowledged(at, Rating.HEALTHY, /* hasSilence= */ true);
    }

    /** Returns whether it no longer covers anything. */
    public boolean hasEnded() {
      return covers.isHealthy();
    }
  }
}
