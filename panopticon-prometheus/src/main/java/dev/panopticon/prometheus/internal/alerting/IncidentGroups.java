package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import java.time.Instant;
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
    this.planned = Set.copyOf(planned(round));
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
    Stream<String> led =
        leaders()
            .filter(
                leader ->
                    leader.severity() == Rating.CRITICAL
                        ? critical.contains(leader.component())
                            || current.equals(Optional.of(leader.fault()))
                        : causes.contains(leader.component())
                            && mayJoinMilder(leader, id, severity))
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

  /**
   * Returns whether the late alert of a proxy or probe would only repeat the page that its team has
   * got for this incident. Without labels, it is not known that both go to one receiver. A proxy
   * needs none either if a service behind it has paged, as when that is the cause itself. A service
   * always has its alert, because it may be routed by its name.
   */
  boolean wouldRepeat(Alert.Name symptom, ComponentStatus component, Instant now) {
    String id = symptom.component();
    Kind kind = component.component().position().kind();
    boolean onlyObserves = kind == Kind.PROXY || kind == Kind.PROBE;
    if (!onlyObserves || symptom.cause().isEmpty() || acknowledgements.exceeded(id).isPresent()) {
      return false;
    }
    Instant hit = incidents.firstHit(component).orElse(now);
    Instant earliest = hit.minus(round.status().cluster().together());
    return before.stream()
        .filter(
            page ->
                page.severity() == Rating.CRITICAL && page.name().fault().equals(symptom.cause()))
        .filter(
            page ->
                page.hasNotified(now) && (page.startsAt().isAfter(earliest) || hasSymptom(page)))
        .map(Alert::name)
        .filter(page -> (!page.custom().isEmpty() && isOfTeam(page, id)) || isBehind(page, id))
        .anyMatch(page -> acknowledgements.at(page.component()).filter(hit::isAfter).isEmpty());
  }

  /** Returns whether a page already says that users are hurt, so that this is no news later on. */
  private boolean hasSymptom(Alert page) {
    return round.status().component(page.name().component()).stream()
        .flatMap(one -> one.troubled().stream())
        .filter(page.evidence()::has)
        .anyMatch(check -> check.rating() == Rating.CRITICAL && check.check().isSymptom());
  }

  private boolean isBehind(Alert.Name page, String proxy) {
    return round.status().cluster().component(page.component()).stream()
        .flatMap(service -> service.position().proxies().stream())
        .anyMatch(one -> one.id().equals(proxy));
  }

  /** Returns whether an alert may leave its own group for the incident that has taken it in. */
  boolean isTakenIn(ComponentStatus component) {
    return incidents.hasTakenIn(component)
        && acknowledgements.at(component.component().id()).isEmpty();
  }

  /** Returns whether an alert has the labels of a component, and so the same receiver. */
  boolean isOfTeam(Alert.Name alert, String component) {
    return alert.custom().equals(round.status().cluster().labelsOf(component));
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
