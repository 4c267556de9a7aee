package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.PagingOptions.Acknowledged;
import dev.panopticon.core.internal.incident.TrackedRatings;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Tells the code for incidents what the state of a tracker holds after a round. */
final class RoundRatings implements TrackedRatings {

  private final Round round;
  private final TrackerState before;
  private final Set<String> components = new HashSet<>();
  private final Map<String, Instant> nodes = new HashMap<>();
  private final Map<String, AcknowledgedFaults> parsed = new HashMap<>();

  /** Takes the state before the round, or the round's own if that one is not known. */
  RoundRatings(Round round, TrackerState before) {
    this.round = round;
    this.before = before;
    Instant at = round.status().at();
    for (Maintenance window : round.state().maintenance()) {
      if (window.isActive(at)) {
        components.addAll(window.components());
        window.nodes().forEach(node -> add(node, window.from()));
      }
    }
    round.status().scenario().maintenance().stream()
        .filter(window -> window.isActive(at))
        .forEach(window -> add(window.node(), window.from()));
  }

  private void add(String node, Instant from) {
    ClusterStatus status = round.status();
    nodes.merge(
        status.nodeName(status.nodes().naming(List.of(node)).apply(node)),
        from,
        BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  /** A report of unknown no longer counts once the rating is known. */
  @Override
  public Rating reported(String component, String check) {
    return tracked(component, check)
        .filter(one -> one.told() != Rating.UNKNOWN || one.standing().rating() == Rating.UNKNOWN)
        .map(TrackerState.Tracked::told)
        .orElse(Rating.HEALTHY);
  }

  @Override
  public Instant since(String component, String check) {
    return tracked(component, check)
        .map(one ->
            one.inEffect().rating() == one.standing().rating() ? one.inEffect() : one.standing())
        .map(Standing::since)
        .orElse(round.status().at());
  }

  @Override
  public Rating inEffect(String component, String check) {
    return tracked(component, check).map(one -> one.inEffect().rating()).orElse(Rating.HEALTHY);
  }

  @Override
  public Incident.Coverage coverage(Incident incident, Incident.Assignee person) {
    List<String> ids =
        Stream.concat(
                incident.alerts().stream().map(Incident.Alert::component),
                incident.failures().stream()
                    .filter(Failure::lasts)
                    .map(one -> one.place().component()))
            .distinct()
            .toList();
    SeenStatus seen = new SeenStatus(round, before, person.since());
    return new Incident.Coverage(person, AcknowledgedFaults.of(seen, ids).toString());
  }

  @Override
  public Optional<Acknowledged> acknowledged(
      String component, Incident.Coverage coverage, Incident incident, List<Incident> all) {
    AcknowledgedFaults faults =
        parsed.computeIfAbsent(coverage.faults(), AcknowledgedFaults::parse);
    if (!faults.components().contains(component)) {
      return Optional.empty();
    }
    boolean hasEnded =
        !round.status().at().isBefore(coverage.person().until())
            || Stream.concat(
                    Stream.of(component),
                    round.status().component(component).stream()
                        .flatMap(one -> one.explainedBy().stream()))
                .anyMatch(id ->
                    faults.isExceeded(
                        id, round.status(), List.of(incident), checksElsewhere(id, incident, all)));
    return Optional.of(
        new Acknowledged(
            faults.at(), hasEnded ? Rating.HEALTHY : faults.severity(), /* hasSilence= */ false));
  }

  /** Without a silence, the other incidents of a component page by themselves. */
  private static List<String> checksElsewhere(
      String component, Incident incident, List<Incident> all) {
    return all.stream()
        .filter(one -> !one.id().equals(incident.id()))
        .flatMap(one -> one.failures().stream())
        .filter(one ->
            one.lasts()
                && one.notice() == Failure.Notice.ANNOUNCED
                && one.place().component().equals(component))
        .map(one -> one.place().check())
        .toList();
  }

  @Override
  public Optional<Acknowledged> noted(String component) {
    return tracked(component, "")
        .flatMap(one ->
            one.acknowledgement()
                .map(note ->
                    new Acknowledged(note.at(), one.standing().rating(), /* hasSilence= */ false)));
  }

  @Override
  public boolean isInMaintenance(String component) {
    return components.contains(component);
  }

  @Override
  public Map<String, Instant> nodesInMaintenance() {
    return nodes;
  }

  private Optional<TrackerState.Tracked> tracked(String component, String check) {
    Subject subject =
        check.isEmpty() ? Subject.component(component) : Subject.check(component, check);
    return Optional.ofNullable(round.state().subjects().get(subject));
  }
}
