package dev.panopticon.core.incident;

import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A check that fails at one place with one severity, as part of an {@link Incident}. If a warning
 * turns critical, that is a second failure, and the first one lasts too.
 *
 * @param place where it is
 * @param severity the rating that the check has there, or exceeds
 * @param since when samples first showed it, before any hold time
 * @param notice whether its team has been notified
 * @param state what the latest round shows of it
 * @param course what is remembered to tell whether it has got much worse, or is likely to return
 * @param history the outages that this place has had in the last hours
 */
public record Failure(
    Place place,
    Rating severity,
    Instant since,
    Notice notice,
    State state,
    Course course,
    History history) {

  /** Creates a failure without earlier outages. */
  public Failure(
      Place place, Rating severity, Instant since, Notice notice, State state, Course course) {
    this(place, severity, since, notice, state, course, History.NONE);
  }

  /**
   * The place of a failure.
   *
   * @param component the id of the component, or {@link RootCause#SOURCE}
   * @param check the id of the check; empty if the rating comes from dependencies or members
   * @param target the address, backend or machine, if each fails on its own; otherwise empty
   * @param nodes the lost nodes that explain it; usually none
   * @param family the id of the family that the component was discovered in; usually empty
   * @param isWorkload whether Kubernetes lists the component, so that it ends when it is deleted
   */
  public record Place(
      String component,
      String check,
      String target,
      List<String> nodes,
      String family,
      boolean isWorkload) {

    /** Creates a place with an unmodifiable copy of the nodes. */
    public Place {
      nodes = List.copyOf(nodes);
    }
  }

  /** Whether the team of a failure has been notified of it. */
  public enum Notice {
    /** Not yet, because it has not lasted long enough. */
    WAITING,
    /** No, because a person has planned maintenance for it. */
    MUTED,
    /** No, because the alert of its cause, or of a total outage of its component, reports it. */
    COVERED,
    /** Yes, by the alert of its component. This is final. */
    ANNOUNCED
  }

  /** The state of a failure in the latest round. */
  public enum State {
    /** The samples show it. */
    FAILING,
    /** The check keeps its rating without new samples, as it does while no requests arrive. */
    HELD,
    /** The samples have passed, but not yet for long enough, or the rest of its outage goes on. */
    PASSING,
    /** Its query fails, its samples are missing, or maintenance hides it. */
    UNSEEN,
    /** Its check is no longer in the rules, and may still be failing. */
    REMOVED,
    /** It has ended. This is final: if its check fails again, that is a new failure. */
    OVER
  }

  /**
   * The course of a failure so far.
   *
   * @param changedAt when it got its state. For one that is over, it is when its check recovered
   * @param returnedAt when it took effect, or last returned after passing
   * @param returns how often it has returned
   * @param longestPause the longest time for which it has passed in between
   * @param percent the share of requests or instances that failed when it paged, from 0 to 100
   * @param improvedAt when that share last became much smaller; the epoch if it never has
   * @param wasMuted whether it was in maintenance when samples last showed it
   * @param passed for how long it was measured to pass before {@code changedAt}, since it last
   *     failed. A gap does not add to this time
   * @param seenPercent the share of requests that failed when it was acknowledged, or else lately;
   *     0 if that is not known
   */
  public record Course(
      Instant changedAt,
      Instant returnedAt,
      int returns,
      Duration longestPause,
      int percent,
      Instant improvedAt,
      boolean wasMuted,
      Duration passed,
      int seenPercent) {

    /** Creates the course of a failure that had not begun to pass before it got its state. */
    public Course(
        Instant changedAt,
        Instant returnedAt,
        int returns,
        Duration longestPause,
        int percent,
        Instant improvedAt,
        boolean wasMuted) {
      this(
          changedAt,
          returnedAt,
          returns,
          longestPause,
          percent,
          improvedAt,
          wasMuted,
          Duration.ZERO,
          0);
    }
  }

  /**
   * The outages of one place that have ended. Each critical failure inherits them from the last.
   *
   * @param pages when they paged, the oldest first
   * @param briefOutages how many brief ones have followed each other
   * @param recurringSince when the second of the brief ones ended
   * @param longest the duration of the longest of the first three brief ones
   * @param percent the largest share that failed in the first of the brief ones, from 0 to 100
   */
  public record History(
      List<Instant> pages,
      int briefOutages,
      Optional<Instant> recurringSince,
      Duration longest,
      int percent) {

    /** The history of a place without outages. */
    public static final History NONE =
        new History(List.of(), 0, Optional.empty(), Duration.ZERO, 0);

    /** Creates a history with an unmodifiable copy of the times. */
    public History {
      pages = List.copyOf(pages);
    }
  }

  /** Returns whether nothing has shown yet that it is over. */
  public boolean lasts() {
    return state != State.OVER;
  }
}
