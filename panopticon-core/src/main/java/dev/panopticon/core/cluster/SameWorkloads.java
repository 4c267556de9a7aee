package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the faults that repeat what another component reports about the same Kubernetes workload.
 * The worst report is the cause, and among equals that of the component closest to the workload.
 */
final class SameWorkloads {

  /** The ways in which a component knows of a workload, the most distant first. */
  private enum Closeness {
    RATES_ALL,
    SCRAPES,
    NAMES,
    NAMES_AND_SCRAPES
  }

  /**
   * The troubles of one component with one workload.
   *
   * @param isOnly whether the component reports no other workload
   */
  private record Report(List<Trouble> troubles, Closeness closeness, boolean isOnly) {
    Rating rating() {
      return troubles.stream().map(Trouble::rating).reduce(Rating.HEALTHY, Rating::worst);
    }

    boolean outranks(Report other) {
      return closeness.compareTo(other.closeness) > 0
          ? !other.isSurelyWorseThan(this)
          : isSurelyWorseThan(other);
    }

    /** The rating of a report on several workloads may be due to another one. */
    private boolean isSurelyWorseThan(Report other) {
      return isOnly && rating().isWorseThan(other.rating());
    }
  }

  private final CheckedWorkloads workloads;
  private final Map<Workload, Map<Component, Report>> reports = new HashMap<>();

  /** The workloads that each trouble is about, by its index. */
  private final Map<Integer, Set<Workload>> subjects = new HashMap<>();

  SameWorkloads(Snapshot snapshot) {
    this.workloads = new CheckedWorkloads(snapshot);
  }

  /** Notes the troubles that a component has with pods. */
  void add(Component component, List<CheckStatus> checks, List<Trouble> troubles) {
    Map<Workload, Closeness> own = new HashMap<>();
    checks.stream().flatMap(workloads::unanswered).forEach(one -> own.put(one, Closeness.SCRAPES));
    Closeness named =
        component.checks().stream().anyMatch(Check::isUp)
            ? Closeness.NAMES_AND_SCRAPES
            : Closeness.NAMES;
    checks.stream()
        .filter(CheckedWorkloads::isByName)
        .flatMap(workloads::failing)
        .forEach(one -> own.put(one, named));

    if (own.isEmpty()) {
      checks.stream().flatMap(workloads::vanished).forEach(one -> own.put(one, Closeness.SCRAPES));
    }
    Map<Workload, List<Trouble>> found = new HashMap<>();
    for (Trouble trouble : troubles) {
      CheckStatus check = trouble.check();
      if (check != null && trouble.isOwn()) {
        boolean showsAbsence =
            !own.isEmpty() && (Signs.isLiveness(check.check()) || !Signs.provesFault(check));
        Set<Workload> about =
            showsAbsence ? own.keySet() : workloads.failing(check).collect(Collectors.toSet());
        subjects.put(trouble.index(), about.contains(CheckedWorkloads.UNKNOWN) ? Set.of() : about);
        about.forEach(one -> found.computeIfAbsent(one, key -> new ArrayList<>()).add(trouble));
      }
    }
    found.forEach((workload, all) ->
        reports
            .computeIfAbsent(workload, key -> new HashMap<>())
            .put(
                component,
                new Report(
                    all, own.getOrDefault(workload, Closeness.RATES_ALL), found.size() == 1)));
  }

  /** Returns the troubles that a fault repeats; none if it says more about any workload. */
  List<Trouble> repeatedBy(Trouble fault) {
    List<Trouble> found = new ArrayList<>();
    for (Workload workload : subjects.getOrDefault(fault.index(), Set.of())) {
      Map<Component, Report> all = reports.getOrDefault(workload, Map.of());
      Report own = Objects.requireNonNull(all.get(fault.component()));
      List<Trouble> better =
          all.values().stream()
              .filter(one -> one.outranks(own))
              .flatMap(one -> one.troubles().stream())
              .toList();
      if (!found.addAll(better)) {
        return List.of();
      }
    }
    found.removeIf(one -> fault.rating().isWorseThan(one.rating()));
    return found;
  }
}
