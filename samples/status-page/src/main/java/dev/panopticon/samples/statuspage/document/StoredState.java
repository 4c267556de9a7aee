package dev.panopticon.samples.statuspage.document;

import dev.panopticon.prometheus.SilenceReconciler;
import dev.panopticon.samples.statuspage.archive.AcknowledgementRepository.Acknowledgement;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.ArchiveException;
import dev.panopticon.samples.statuspage.archive.IncidentRepository;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Window;
import dev.panopticon.samples.statuspage.archive.RemovalRepository.Removal;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.live.AlertState;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The part of the current status that comes from the archive and from Alertmanager.
 *
 * @param acknowledgements the acknowledgements that cover the current faults
 * @param windows all maintenance windows, also past and future ones
 * @param incidents the open incidents
 * @param lostSince since when each lost node is gone
 * @param now the current time
 * @param remarks problems of the page, such as an archive that cannot be read
 * @param notices those of the remarks that belong at the top of the page
 * @param alerts the state of alerts and silences
 */
public record StoredState(
    List<Acknowledgement> acknowledgements,
    List<Window> windows,
    List<IncidentRepository.Incident> incidents,
    Map<String, Instant> lostSince,
    Instant now,
    List<String> remarks,
    List<String> notices,
    AlertState alerts) {

  /** Copies the collections. */
  public StoredState {
    acknowledgements = List.copyOf(acknowledgements);
    windows = List.copyOf(windows);
    lostSince = Map.copyOf(lostSince);
    remarks = List.copyOf(remarks);
    notices = List.copyOf(notices);
  }

  /** Reads it. If the history cannot be read, there is only one more remark. */
  public static StoredState read(
      Archive archive, LiveCluster live, AlertState alerts, List<String> problems) {
    Instant now = live.now();
    List<String> remarks = new ArrayList<>();
    alerts.deliveryProblem().ifPresent(remarks::add);
    alerts.silenceProblems().forEach(cause -> remarks.add("silences are not up to date: " + cause));
    List<String> notices = new ArrayList<>(problems);
    archive.damage().ifPresent(notices::add);
    if (!archive.problem().isEmpty()) {
      notices.add("the history is not saved: " + archive.problem());
    }
    List<IncidentRepository.Incident> incidents = List.of();
    Map<String, Instant> lostSince = Map.of();
    try {
      Archive.Present present = archive.present();
      incidents = present.incidents();
      lostSince = present.lostSince();
      present.removals().stream()
          .filter(one -> !one.rating().isHealthy() && !one.isIn(live.status().cluster()))
          .map(Removal::sentence)
          .distinct()
          .forEach(notices::add);
    } catch (ArchiveException bad) {
      remarks.add("the history cannot be read: " + bad.getMessage());
    }
    remarks.addAll(0, notices);
    return new StoredState(
        archive.acknowledgements().covering(live.summary().round(), now),
        archive.maintenance().all(),
        incidents,
        lostSince,
        now,
        remarks,
        notices,
        alerts);
  }

  /** Returns the id of the incident that the headline of a summary is about. */
  Optional<String> incident(Summary summary) {
    return IncidentRepository.ofFirst(summary.causes(), incidents)
        .map(IncidentRepository.Incident::id);
  }

  /** Returns the properties {@code delivery}, {@code silences} and {@code notices}. */
  JsonObject alerting() {
    return JsonObject.of("delivery", alerts.delivery().map(StoredState::delivery))
        .with("silences", alerts.silences().stream().map(StoredState::silence).toList())
        .with("notices", notices);
  }

  private static JsonObject delivery(AlertState.Delivery delivery) {
    return JsonObject.of("failing", delivery.isFailing())
        .with("since", delivery.since())
        .with("problem", delivery.problem());
  }

  private static JsonObject silence(SilenceReconciler.Other silence) {
    return JsonObject.of("id", silence.id())
        .with("by", silence.by())
        .with("comment", silence.comment())
        .with("until", silence.until())
        .with("matchers", silence.matchers())
        .with("components", silence.components());
  }

  /** Returns the latest acknowledgement that covers all these components. */
  Optional<JsonObject> acknowledgement(List<String> components) {
    return acknowledgements.stream()
        .filter(one -> one.components().containsAll(components))
        .reduce((earlier, later) -> later)
        .map(IncidentDocument::acknowledgement);
  }

  /** Returns the current maintenance window of a component, if any. */
  Optional<JsonObject> maintenance(String component) {
    return active(Window::component, component);
  }

  /** Returns a current maintenance window of these nodes, if each of them has one. */
  Optional<JsonObject> maintenanceOfNodes(List<String> nodes) {
    return nodes.stream().allMatch(node -> active(Window::node, node).isPresent())
        ? active(Window::node, nodes.get(0))
        : Optional.empty();
  }

  private Optional<JsonObject> active(Function<Window, Optional<String>> subject, String name) {
    return windows.stream()
        .filter(window -> subject.apply(window).filter(name::equals).isPresent())
        .filter(window -> window.period().contains(now))
        .findFirst()
        .map(window -> IncidentDocument.maintenance(window, now));
  }
}
