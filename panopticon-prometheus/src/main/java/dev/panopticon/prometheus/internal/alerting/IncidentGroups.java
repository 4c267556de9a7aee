package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Maps the incidents of a round to groups of alerts. A group has the name of its cause, and is led
 * by the alert of that cause, unless the cause is in maintenance or waits for its hold time.
 */
final class IncidentGroups {
  private final Round round;
  private final Incidents incidents;
  private final AlertSeverities severities;
  private final Acknowledgements acknowledgements;
  private final Collection<Alert> before;
  private final Collection<Alert> after;
  private final ObserverAlerts observers;

  /** The causes whose alerts maintenance keeps back. */
  private final Set<String> planned;

  /**
   * Reads a round.
   *
   * @param before the alerts that fired before it
   * @param after the alerts that fire after it, of the components that are done; causes come first
   */
  IncidentGroups(
      Round round,
      Incidents incidents,
      AlertSeverities severities,
      Acknowledgements acknowledgements,
      Collection<Alert> before,
      Collection<Alert> after) {
    this.round = round;
    this.incidents = incidents;
    this.severities = severities;
    this.acknowledgements = acknowledgements;
    this.before = before;
    this.after = after;
    this.observers = new ObserverAlerts(round, incidents, acknowledgements, before);
    this.planned = Set.copyOf(planned(round));
  }

  ObserverAlerts observers() {
    return observers;
  }

  /** Returns the ids of the root causes that maintenance mutes. */
  static List<String> planned(Round round) {
    return round.status().causes().stream()
        .filter(round::isMuted)
        .map(Cause::explains)
        .flatMap(List::stream)
        .toList();
  }

  /**
   * Returns the group for the symptoms of a component; empty if they need one of their own.
   *
   * @param joined the group that they are in, which they keep while it has a critical cause
   */
  Optional<String> of(ComponentStatus component, Rating severity, Optional<Alert> joined) {
    String id = component.component().id();
    Optional<String> current = joined.map(alert -> alert.name().cause());
    List<String> causes = component.explainedBy();
    List<String> critical = joined.isPresent() ? causes : causesToShare(component);
    Stream<Alert.Name> ofCauses =
        leaders()
            .filter(
                leader ->
                    leader.severity() == Rating.CRITICAL
                        ? critical.contains(leader.component())
                            || current.equals(Optional.of(leader.fault()))
                        : causes.contains(leader.component())
                            && mayJoinMilder(leader, id, severity));
    Stream<String> led =
        Stream.concat(ofCauses, observers.pagesOfFellowSymptoms(component, leaders()))
            .sorted(Comparator.comparing(Alert.Name::severity).reversed())
            .map(Alert.Name::fault);
    Stream<String> unled =
        causes.stream()
            .filter(cause -> planned.contains(cause) || severities.isWaiting(cause))
            .map(cause -> ofLostNodes(cause).orElse(cause));
    Stream<String> shared =
        causes.stream()
            .flatMap(cause -> ofSameReason(cause, Optional.empty()).stream())
            .filter(group -> !group.equals(id));
    List<String> groups = Stream.concat(Stream.concat(led, shared), unled).toList();
    return current.filter(groups::contains).or(() -> groups.stream().findFirst());
  }

  /**
   * A known cause usually reports its symptoms itself. One that exceeds an acknowledgement still
   * has an alert, which belongs to the new cause.
   */
  private List<String> causesToShare(ComponentStatus component) {
    boolean isExceeded = acknowledgements.exceeded(component.component().id()).isPresent();
    return Stream.concat(
            severities.guessedCauses(component).stream(),
            component.explainedBy().stream()
                .filter(cause -> isExceeded && acknowledgements.at(cause).isEmpty()))
        .toList();
  }

  /** Returns the critical group of the lost nodes that explain a cause without an alert. */
  private Optional<String> ofLostNodes(String cause) {
    List<String> nodes =
        round.status().causes().stream()
            .flatMap(one -> one.byNode().stream())
            .filter(node -> node.explains().contains(cause))
            .flatMap(node -> node.nodes().stream())
            .toList();
    return leaders()
        .filter(
            one -> one.severity() == Rating.CRITICAL && !Collections.disjoint(one.nodes(), nodes))
        .map(Alert.Name::fault)
        .findFirst();
  }

  /**
   * A symptom may inhibit a milder cause. That must be one alert for the same team, or one of lost
   * nodes whose group is critical anyway.
   */
  private boolean mayJoinMilder(Alert.Name leader, String component, Rating severity) {
    return severity.isWorseThan(leader.severity())
        && (leader.nodes().isEmpty() ? isOfTeam(leader, component) : isOpen(leader.fault()));
  }

  /**
   * Returns the group that a root cause shares with others that have the same reason. The first
   * alert gives the group its name.
   */
  Optional<String> ofSameReason(String component, Optional<Alert> open) {
    return open.map(Stream::of)
        .orElseGet(() -> Stream.concat(before.stream(), after.stream()))
        .map(alert -> alert.name().fault())
        .filter(group -> !group.equals(component) && incidents.haveOneReason(component, group))
        .findFirst();
  }

  /** Returns whether the cause of a group has a critical alert, or is in maintenance. */
  boolean isOpen(String group) {
    return planned.contains(group) || criticalLeaders(group).findAny().isPresent();
  }

  /**
   * Returns whether an alert must stay although its checks may pass, because an incident is
   * resolved as a whole. Otherwise, the rest of its group would notify again.
   */
  boolean keeps(Alert.Name alert, ComponentStatus component) {
    String id = alert.component();
    if ((incidents.hasRecentlyLostSymptoms(component) && hasLastingLeader(alert))
        || (component.troubled().isEmpty() && isAboutToEnd(alert.fault()))) {
      return true;
    }
    if (!alert.cause().isEmpty()) {
      // After that, another team hears that its service works again.
      return hasLastingSibling(alert)
          || criticalLeaders(alert.cause())
              .anyMatch(leader -> isOfTeam(leader, id) || !component.troubled().isEmpty());
    }
    // Alertmanager would not notify of a fault that returns after its silence.
    return !acknowledgements.hasEnded(id)
        && (incidents.isUnproven(id)
            || (alert.severity() == Rating.CRITICAL && incidents.isPaused(id)));
  }

  /** Returns whether the cause of a group is repaired, and only waits for the last symptoms. */
  private boolean isAboutToEnd(String group) {
    return leaders()
        .filter(leader -> leader.fault().equals(group))
        .flatMap(leader -> round.status().component(leader.component()).stream())
        .anyMatch(ComponentStatus::isRecovering);
  }

  private boolean hasLastingLeader(Alert.Name alert) {
    return leaders()
        .filter(leader -> leader.fault().equals(alert.fault()))
        .anyMatch(leader -> !alert.severity().isWorseThan(leader.severity()));
  }

  /**
   * A cause that is slow or in maintenance has no critical alert, so its symptoms wait for each
   * other.
   */
  private boolean hasLastingSibling(Alert.Name alert) {
    return before.stream()
        .map(Alert::name)
        .filter(other -> other.cause().equals(alert.cause()) && !other.equals(alert))
        .filter(other -> isOfTeam(other, alert.component()))
        .flatMap(other -> round.status().component(other.component()).stream())
        .anyMatch(
            other -> other.own() == Rating.CRITICAL && other.explainedBy().contains(alert.cause()));
  }

  /** Returns whether an alert may leave its own group for the incident that has taken it in. */
  boolean isTakenIn(ComponentStatus component) {
    return incidents.hasTakenIn(component)
        && acknowledgements.at(component.component().id()).isEmpty();
  }

  /** Returns whether an alert has the labels of a component, and so the same receiver. */
  boolean isOfTeam(Alert.Name alert, String component) {
    return alert.hasLabelsOf(component, round.status().cluster());
  }

  private Stream<Alert.Name> criticalLeaders(String group) {
    return leaders().filter(one -> one.severity() == Rating.CRITICAL && one.fault().equals(group));
  }

  /** The newest comes first, because a new symptom is most likely due to it. */
  private Stream<Alert.Name> leaders() {
    return after.stream()
        .sorted(Comparator.comparing(Alert::startsAt).reversed())
        .map(Alert::name)
        .filter(name -> name.cause().isEmpty());
  }
}
