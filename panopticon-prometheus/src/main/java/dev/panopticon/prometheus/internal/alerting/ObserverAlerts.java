package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * The rules for the symptoms of proxies and probes. These only observe the outage of a service,
 * often minutes later, and must not repeat its page.
 *
 * @param before the alerts that fired before the round
 */
record ObserverAlerts(
    Round round, Incidents incidents, Acknowledgements acknowledgements, Collection<Alert> before) {
  /**
   * Returns whether the late alert of a proxy or probe would only repeat the page that its team has
   * got for this incident. Without labels, it is not known that both go to one receiver. A proxy
   * needs none either if a service behind it has paged, as when that is the cause itself. A service
   * always has its alert, because it may be routed by its name.
   */
  boolean wouldRepeat(Alert.Name symptom, ComponentStatus component, Instant now) {
    String id = symptom.component();
    if (!onlyObserves(component)
        || symptom.cause().isEmpty()
        || acknowledgements.exceeded(id).isPresent()) {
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
        .filter(
            page ->
                (!page.custom().isEmpty() && page.hasLabelsOf(id, round.status().cluster()))
                    || isBehind(page, id))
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

  /**
   * A cause that is only a warning leaves the page to its symptoms. A proxy or probe that shows the
   * same outage belongs with them.
   */
  Stream<Alert.Name> pagesOfFellowSymptoms(ComponentStatus component, Stream<Alert.Name> leaders) {
    String id = component.component().id();
    List<String> mild =
        leaders
            .filter(leader -> leader.severity() == Rating.WARNING && onlyObserves(component))
            .map(Alert.Name::component)
            .filter(component.explainedBy()::contains)
            .toList();
    return before.stream()
        .map(Alert::name)
        .filter(
            page ->
                page.severity() == Rating.CRITICAL
                    && !page.component().equals(id)
                    && !page.fault().equals(id))
        .filter(page -> page.hasLabelsOf(id, round.status().cluster()) || isBehind(page, id))
        .filter(
            page ->
                round
                    .status()
                    .component(page.component())
                    .filter(other -> !Collections.disjoint(other.explainedBy(), mild))
                    .isPresent());
  }

  private static boolean onlyObserves(ComponentStatus component) {
    Kind kind = component.component().position().kind();
    return kind == Kind.PROXY || kind == Kind.PROBE;
  }
}
