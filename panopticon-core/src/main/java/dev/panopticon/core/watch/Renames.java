package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes components that have a new id, so that their incidents continue. A component was
 * renamed if it left the rules just as one with the same checks, queries and thresholds came.
 *
 * <p>A running tracker remembers the old checks while the incident lasts, because Alertmanager may
 * still have an alert with the old id.
 *
 * @param newIds the present id for each former one
 */
record Renames(Map<String, String> newIds) {

  /** Compares the checks that a state remembers with the rules. */
  static Renames of(TrackerState state, Cluster rules) {
    Map<String, Map<String, CheckMemory>> missing = new LinkedHashMap<>();
    state
        .checks()
        .forEach((subject, memory) -> {
          if (rules.component(subject.component()).isEmpty()) {
            missing
                .computeIfAbsent(subject.component(), _ -> new HashMap<>())
                .put(subject.check(), memory);
          }
        });
    Map<String, String> earlier = new LinkedHashMap<>();
    Map<String, String> latest = new LinkedHashMap<>();
    missing.forEach((old, checks) -> {
      boolean hasJustLeft = isTracked(old, state);
      List<String> successors =
          rules.components().stream()
              .filter(one -> !(hasJustLeft && isTracked(one.id(), state)))
              .filter(one -> hasSameChecks(one, checks))
              .map(Component::id)
              .toList();
      if (successors.size() == 1) {
        (hasJustLeft ? latest : earlier).put(old, successors.getFirst());
      }
    });
    // If two components leave and one comes, nothing shows which of them it is.
    List<String> successors = List.copyOf(latest.values());
    latest.values().removeIf(id -> Collections.frequency(successors, id) > 1);
    latest.putAll(earlier);
    return new Renames(latest);
  }

  private static boolean isTracked(String component, TrackerState state) {
    return state.subjects().containsKey(Subject.component(component));
  }

  private static boolean hasSameChecks(Component component, Map<String, CheckMemory> remembered) {
    return component.checks().size() == remembered.size()
        && remembered.values().stream().anyMatch(memory -> memory.known().isPresent())
        && component.checks().stream().allMatch(one -> isSame(one, remembered.get(one.id())));
  }

  private static boolean isSame(Check check, @Nullable CheckMemory memory) {
    return memory != null && memory.known().map(last -> check.isStoredAs(last.rule())).orElse(true);
  }

  /** Returns the renames of the components that have a lasting failure. */
  Renames during(List<Incident> incidents) {
    Map<String, String> open = new LinkedHashMap<>(newIds);
    open.entrySet()
        .removeIf(ids ->
            incidents.stream()
                .flatMap(incident -> incident.failures().stream())
                .filter(Failure::lasts)
                .map(failure -> failure.place().component())
                .noneMatch(id -> id.equals(ids.getKey()) || id.equals(ids.getValue())));
    return new Renames(open);
  }

  /** Returns whether a subject has the former id of a component. */
  boolean isFormer(Subject subject) {
    return newIds.containsKey(subject.component());
  }

  /** Returns the subject under which a state has tracked a check. */
  Subject inState(Subject check, TrackerState state) {
    return newIds.entrySet().stream()
        .filter(ids -> ids.getValue().equals(check.component()) && isTracked(ids.getKey(), state))
        .findFirst()
        .map(ids -> Subject.check(ids.getKey(), check.check()))
        .orElse(check);
  }

  /** Returns the incidents with the new ids. Each alert keeps its group and its other labels. */
  List<Incident> applyTo(List<Incident> incidents) {
    return newIds.isEmpty() ? incidents : incidents.stream().map(this::renamed).toList();
  }

  private Incident renamed(Incident incident) {
    // An alert that was found in Alertmanager under the old id may repeat one with the new id.
    List<Incident.Alert> alerts =
        incident.alerts().stream()
            .filter(one -> !newIds.containsKey(one.component()) || !isRepeated(one, incident))
            .map(this::renamed)
            .toList();
    List<Failure> failures =
        incident.failures().stream()
            .filter(
                one -> !newIds.containsKey(one.place().component()) || !isRepeated(one, incident))
            .map(this::renamed)
            .toList();
    Optional<Incident.Coverage> coverage =
        incident
            .coverage()
            .map(one ->
                new Incident.Coverage(
                    one.person(),
                    AcknowledgedFaults.parse(one.faults()).renamed(this::newId).toString()));
    return new Incident(
        incident.id(),
        newId(incident.cause()),
        incident.since(),
        incident.pagedAt(),
        incident.summary(),
        failures,
        alerts,
        incident.ended(),
        incident.assignee(),
        coverage);
  }

  private Incident.Alert renamed(Incident.Alert alert) {
    return new Incident.Alert(
        newId(alert.component()),
        alert.severity(),
        alert.labels(),
        alert.group(),
        alert.since(),
        alert.reopened(),
        alert.reason());
  }

  private Failure renamed(Failure failure) {
    Failure.Place place = failure.place();
    return new Failure(
        new Failure.Place(
            newId(place.component()),
            place.check(),
            place.target(),
            place.nodes(),
            place.family(),
            place.isWorkload()),
        failure.severity(),
        failure.since(),
        failure.notice(),
        failure.state(),
        failure.course(),
        failure.history());
  }

  private boolean isRepeated(Incident.Alert old, Incident incident) {
    return incident.alerts().stream()
        .anyMatch(one -> one.component().equals(newId(old.component())));
  }

  private boolean isRepeated(Failure old, Incident incident) {
    Failure.Place place = renamed(old).place();
    return incident.failures().stream()
        .anyMatch(
            one -> one.lasts() && one.severity() == old.severity() && one.place().equals(place));
  }

  private String newId(String id) {
    return newIds.getOrDefault(id, id);
  }
}
