package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the problems in a status that maintenance explains completely. */
final class MaintenanceFilter {
  private final ClusterStatus status;
  private final List<Maintenance> active;
  private final Map<Subject, CheckMemory> checks;
  private final Set<String> components = new HashSet<>();
  private final Predicate<String> isInWindow;

  /** The unhealthy subjects that no maintenance explains. */
  private final Set<Subject> unexplained = new HashSet<>();

  private final Set<String> members = new HashSet<>();

  private MaintenanceFilter(
      ClusterStatus status, List<Maintenance> active, Map<Subject, CheckMemory> checks) {
    this.status = status;
    this.active = active;
    this.checks = checks;
    Set<String> nodes = new HashSet<>();
    for (Maintenance window : active) {
      components.addAll(window.components());
      nodes.addAll(window.nodes());
    }
    this.isInWindow = nodes.isEmpty() ? address -> false : status.nodes().among(nodes);
  }

  /**
   * Returns the filter for a status.
   *
   * @param checks the state of the checks, already updated with this status
   * @param wasSilenced whether the problem of a check was silenced when it began; this decides if
   *     all of its voters are healthy again
   */
  static MaintenanceFilter of(
      ClusterStatus status,
      Collection<Maintenance> windows,
      Map<Subject, CheckMemory> checks,
      Predicate<Subject> wasSilenced) {
    List<Maintenance> active =
        windows.stream().filter(window -> window.isActive(status.at())).toList();
    MaintenanceFilter silence = new MaintenanceFilter(status, active, checks);
    if (!active.isEmpty()) {
      silence.explain(wasSilenced);
    }
    return silence;
  }

  /** Returns the maintenance that explains a problem; empty if the problem must be reported. */
  Optional<String> reason(Subject subject) {
    if (active.isEmpty() || unexplained.contains(subject)) {
      return Optional.empty();
    }
    List<Maintenance> own =
        active.stream().filter(w -> w.components().contains(subject.component())).toList();
    List<String> texts =
        (own.isEmpty() ? active : own).stream().map(Maintenance::toString).toList();
    return Optional.of(String.join("; ", texts));
  }

  private void explain(Predicate<Subject> wasSilenced) {
    Deque<String> open = new ArrayDeque<>();
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      component.component().group().ifPresent(group -> members.addAll(group.members()));
      for (CheckStatus check : component.checks()) {
        Subject subject = Subject.check(id, check.check().id());
        if (!check.rating().isHealthy()
            && !components.contains(id)
            && !isExplained(check, subject, wasSilenced)) {
          unexplained.add(subject);
          open.push(id);
        }
      }
    }
    spread(open);
    boolean isAnyTrouble = status.components().stream().anyMatch(c -> !c.rating().isHealthy());
    boolean reachesCluster =
        unexplained.stream().anyMatch(s -> s.isComponent() && !members.contains(s.component()));
    if (!isAnyTrouble || reachesCluster) {
      unexplained.add(Subject.cluster());
    }
  }

  /** Marks all components that are affected by an unexplained problem as unexplained. */
  private void spread(Deque<String> open) {
    Map<String, List<String>> dependents = dependents();
    while (!open.isEmpty()) {
      String id = open.pop();
      if (!components.contains(id) && unexplained.add(Subject.component(id))) {
        dependents.getOrDefault(id, List.of()).forEach(open::push);
      }
    }
  }

  private Map<String, List<String>> dependents() {
    Map<String, ComponentStatus> byId = new HashMap<>();
    status.components().forEach(component -> byId.put(component.component().id(), component));
    Map<String, List<String>> dependents = new HashMap<>();
    for (ComponentStatus component : status.components()) {
      List<String> causes = new ArrayList<>();
      for (Dependency dependency : component.component().dependencies()) {
        ComponentStatus other = byId.get(dependency.on());
        if (other != null && !dependency.impact().passes(other.rating()).isHealthy()) {
          causes.add(dependency.on());
        }
      }
      component.component().group().ifPresent(group -> causes.addAll(group.members()));
      if (!component.rating().isHealthy()) {
        causes.forEach(id ->
            dependents
                .computeIfAbsent(id, key -> new ArrayList<>())
                .add(component.component().id()));
      }
    }
    return dependents;
  }

  /** Returns whether only voters of nodes under maintenance are unhealthy. */
  private boolean isExplained(CheckStatus check, Subject subject, Predicate<Subject> wasSilenced) {
    if (check.votes().isEmpty()) {
      return false;
    }
    boolean isAnyTroubled = false;
    for (VoterStatus voter : check.voters()) {
      if (!voter.rating().isHealthy()) {
        isAnyTroubled = true;
        if (!isUnderMaintenance(check, voter.voter())) {
          return false;
        }
      }
    }
    int silentCount = check.votes().get().expected() - check.voters().size();
    return silentCount > 0
        ? isSilenceExplained(check, subject, silentCount)
        : isAnyTroubled || wasSilenced.test(subject);
  }

  /** Returns whether all silent voters are known by name and are under maintenance. */
  private boolean isSilenceExplained(CheckStatus check, Subject subject, int silentCount) {
    CheckMemory memory = checks.get(subject);
    Set<String> silent = new HashSet<>(memory == null ? List.of() : memory.voters());
    check.voters().forEach(voter -> silent.remove(voter.voter()));
    return silent.size() >= silentCount
        && silent.stream().allMatch(name -> isUnderMaintenance(check, name));
  }

  /** Returns whether a node under maintenance is among the label values of a voter's name. */
  private boolean isUnderMaintenance(CheckStatus check, String voter) {
    return switch (check.check().voters().by().size()) {
      case 0 -> false;
      case 1 -> isInWindow.test(voter);
      default -> Voters.identity(voter).stream().anyMatch(isInWindow);
    };
  }
}
