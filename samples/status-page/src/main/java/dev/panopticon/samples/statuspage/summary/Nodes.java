package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The nodes of a cluster, each with its zone and its state in each component. Immutable. */
public final class Nodes {
  private static final Set<String> LABELS = Set.of("host", "instance", "node");

  private final Map<String, Map<String, Cell>> byComponent = new HashMap<>();
  private final Map<String, Rating> ratings = new TreeMap<>();
  private final Map<String, String> zones = new HashMap<>();

  /**
   * The state of a node in one component.
   *
   * @param rating its worst vote, at most as bad as the check of that vote
   * @param isSilent whether it gave no answer
   */
  public record Cell(Rating rating, boolean isSilent) {
    Cell with(Cell other) {
      return new Cell(Rating.worst(rating, other.rating), isSilent && other.isSilent);
    }
  }

  /** Collects the nodes of a round. */
  public Nodes(Summary summary) {
    ClusterStatus status = summary.status();

    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      Map<String, Cell> cells = new TreeMap<>();
      component.checks().forEach(check -> add(summary.round(), id, check, cells));
      cells.keySet().removeIf(name -> !status.isNode(name));
      summary.lost().stream()
          .filter(lost -> lost.components().contains(id))
          .forEach(lost ->
              cells.put(
                  lost.node(), new Cell(Rating.worst(component.own(), Rating.WARNING), true)));
      // The others only report the loss, and have no fault of their own.
      boolean isExplained = summary.lost().stream().anyMatch(lost -> lost.explains().contains(id));
      cells.forEach((node, cell) ->
          ratings.merge(
              node,
              isExplained && !cell.isSilent() ? Rating.HEALTHY : cell.rating(),
              Rating::worst));
      byComponent.put(id, cells);
    }
    for (Answer answer : status.scenario().snapshot().answers().values()) {
      if (answer instanceof Answer.Samples all) {
        all.samples().forEach(sample -> addZone(sample.labels(), status));
      }
    }
  }

  private static void add(
      Round round, String component, CheckStatus check, Map<String, Cell> cells) {
    if (!isByNode(check)) {
      return;
    }
    for (VoterStatus voter : check.voters()) {
      boolean isSilent = voter.vote() == Vote.SILENT;
      // A standby may vote against a healthy check, but a target that is down is never healthy.
      Rating most =
          check.check().isUp() ? Rating.worst(check.rating(), Rating.WARNING) : check.rating();
      cells.merge(
          round.status().nodeOf(voter),
          new Cell(Rating.best(voter.rating(), most), isSilent),
          Cell::with);
    }
    if (!check.rating().isHealthy()) {
      Cell cell = new Cell(Rating.best(Rating.UNKNOWN, check.rating()), true);
      missingVoters(round, component, check)
          .forEach(name -> cells.merge(round.status().nodeName(name), cell, Cell::with));
    }
  }

  /** Returns the voters of a check that reported earlier and are missing now. */
  public static Set<String> missingVoters(Round round, String component, CheckStatus check) {
    TrackerState.CheckMemory memory =
        round.state().checks().get(Subject.check(component, check.check().id()));
    Set<String> missing = new LinkedHashSet<>(memory == null ? List.of() : memory.voters());
    check.voters().forEach(voter -> missing.remove(voter.voter()));
    return missing;
  }

  private static boolean isByNode(CheckStatus check) {
    List<String> by = check.check().voters().by();
    return by.size() == 1 && LABELS.contains(by.get(0));
  }

  private void addZone(Labels labels, ClusterStatus status) {
    String address = labels.value(status.cluster().hostLabel());
    if (!labels.value("rack").isEmpty()) {
      zones.put(status.nodeName(address), "Rack " + labels.value("rack"));
    } else if (!labels.value("zone").isEmpty() && labels.metric().equals("up")) {
      // Other metrics have zones of DNS or of memory.
      zones.putIfAbsent(status.nodeName(address), "Zone " + labels.value("zone"));
    }
  }

  /** Returns the nodes with a healthy vote in any check, sorted. */
  public static Set<String> answering(ClusterStatus status) {
    return status.components().stream()
        .flatMap(component -> component.checks().stream())
        .filter(Nodes::isByNode)
        .flatMap(check -> check.voters().stream())
        .filter(voter -> voter.vote() == Vote.HEALTHY)
        .map(status::nodeOf)
        .filter(status::isNode)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the worst rating of each node, by name. */
  public Map<String, Rating> ratings() {
    return Collections.unmodifiableMap(ratings);
  }

  /** Returns the nodes that a component runs on, by name. */
  public Map<String, Cell> of(String component) {
    return Collections.unmodifiableMap(byComponent.getOrDefault(component, Map.of()));
  }

  /** Returns the rack or zone of a node; empty if no label names one. */
  public String zone(String node) {
    return zones.getOrDefault(node, "");
  }
}
