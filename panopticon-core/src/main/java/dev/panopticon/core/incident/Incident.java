package dev.panopticon.core.incident;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * One fault together with the failures that it explains, from its first round until it is over. A
 * tracker keeps the incidents in its state, so they are saved and restored with it.
 *
 * @param id identifies it within its cluster, also after a restart
 * @param cause the {@linkplain Cause#id() id of its cause}. It can change in the first minutes, if
 *     a symptom was noticed before its cause
 * @param since the time of its first round
 * @param pagedAt when its {@link #severity()} last rose
 * @param summary a few sentences for people. Their wording may change in any release
 * @param failures those that last, and those that ended recently
 * @param alerts the firing alerts, at most one for each component. It is empty while maintenance
 *     mutes the incident, and once that is resolved
 * @param ended the alerts that have just ended, each with the time of its end as {@code since}
 * @param assignee the person who has acknowledged it, until it pages again
 * @param coverage what its latest acknowledgement covers, from the round after it was given
 */
public record Incident(
    String id,
    String cause,
    Instant since,
    Instant pagedAt,
    String summary,
    List<Failure> failures,
    List<Alert> alerts,
    List<Alert> ended,
    Optional<Assignee> assignee,
    Optional<Coverage> coverage) {

  /** Creates an incident without a coverage. The next round derives it from the assignee. */
  public Incident(
      String id,
      String cause,
      Instant since,
      Instant pagedAt,
      String summary,
      List<Failure> failures,
      List<Alert> alerts,
      List<Alert> ended,
      Optional<Assignee> assignee) {
    this(id, cause, since, pagedAt, summary, failures, alerts, ended, assignee, Optional.empty());
  }

  /** Creates an incident with unmodifiable copies of the lists. */
  public Incident {
    failures = List.copyOf(failures);
    alerts = List.copyOf(alerts);
    ended = List.copyOf(ended);
  }

  /**
   * The alert that notifies the team of one component about an incident.
   *
   * @param component the id of the component, or {@link RootCause#SOURCE}
   * @param severity the worst severity of its failures
   * @param labels the {@linkplain Cluster#labelsOf labels from the rules}, such as the team
   * @param group where it belongs at a pager. It changes only if the alert turns critical
   * @param since when it began, got worse or was reopened
   * @param reopened a time that changes whenever the team must be notified again at the same
   *     severity
   * @param reason why its team was last notified
   */
  public record Alert(
      String component,
      Rating severity,
      Map<String, String> labels,
      Grouping group,
      Instant since,
      Optional<Instant> reopened,
      Reason reason) {

    /** Creates the alert of a new failure. */
    public Alert(
        String component,
        Rating severity,
        Map<String, String> labels,
        Grouping group,
        Instant since,
        Optional<Instant> reopened) {
      this(component, severity, labels, group, since, reopened, Reason.NEW_FAILURE);
    }

    /** Creates an alert with an unmodifiable copy of the labels. */
    public Alert {
      labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }
  }

  /** The reasons for which an alert notifies its team. Later releases may add more. */
  public enum Reason {
    /** A component has begun to fail, or has a worse severity. */
    NEW_FAILURE,
    /** Another check, address, backend or machine fails. */
    FURTHER_FAILURE,
    /** A partial failure has become total. */
    TOTAL,
    /** A failure that came and went no longer pauses. */
    LASTING,
    /** An outage is back after its repair. */
    RELAPSE,
    /** It still fails at the end of its maintenance. */
    MAINTENANCE_ENDED,
    /** Its acknowledgement has run out, was taken back, or does not cover what fails now. */
    ACKNOWLEDGEMENT_ENDED
  }

  /**
   * The group of an alert, and why the alert is in it.
   *
   * @param name the incident at a pager. It equals {@code service}, except in a storm, when further
   *     outages of a team share one name for five minutes
   * @param nodes the lost nodes because of which the alert began; usually none
   * @param cause the cause of which the alert was a symptom when it began; otherwise empty
   * @param service the fault, such as {@code db}, {@code node/node3}, or {@code db/2} while {@code
   *     db} is taken
   * @param stormSince when the shared group began; empty outside a storm
   */
  public record Grouping(
      String name, List<String> nodes, String cause, String service, Optional<Instant> stormSince) {

    /** Creates a grouping with an unmodifiable copy of the nodes. */
    public Grouping {
      nodes = List.copyOf(nodes);
    }

    /** Creates a grouping outside a storm. */
    public Grouping(String name, List<String> nodes, String cause) {
      this(name, nodes, cause, name, Optional.empty());
    }

    /** Returns the same group for an alert that is in it for other reasons. */
    public Grouping withOrigin(List<String> lostNodes, String causeId) {
      return new Grouping(name, lostNodes, causeId, service, stormSince);
    }
  }

  /**
   * What an acknowledgement covers. If one component pages again, the others stay covered.
   *
   * @param person who has given it, and for how long
   * @param faults the stored form of the {@link dev.panopticon.core.watch.AcknowledgedFaults}
   */
  public record Coverage(Assignee person, String faults) {}

  /**
   * A person who has acknowledged an incident.
   *
   * @param name the name of the person
   * @param since the time of the last round before the acknowledgement
   * @param until when the incident pages again if it still lasts
   */
  public record Assignee(String name, Instant since, Instant until) {

    /** Creates an assignee, whose name must not be blank. */
    public Assignee {
      Objects.requireNonNull(until, "until");
      if (name.isBlank()) {
        throw new IllegalArgumentException("an acknowledgement must name its author, was blank");
      }
    }
  }

  /** Returns the worst severity of its alerts; healthy if it has none. */
  public Rating severity() {
    return alerts.stream().map(Alert::severity).reduce(Rating.HEALTHY, Rating::worst);
  }

  /** Returns whether a failure lasts, or an alert stays because its failure may return. */
  public boolean isOpen() {
    return !alerts.isEmpty() || failures.stream().anyMatch(Failure::lasts);
  }

  /** Returns a copy with another assignee, or without one. */
  public Incident withAssignee(Optional<Assignee> person) {
    return new Incident(
        id, cause, since, pagedAt, summary, failures, alerts, ended, person, coverage);
  }
}
