package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the faults that repeat what another component reports about the same Kubernetes workload.
 * The worst report is the cause, and among equals that of the component closest to the workload.
 */
final class SameWorkloads {
  private static final Pattern BY_NAME = Pattern.compile("[{,](deployment|statefulset|pod)=");

  /** Stands for anything that is no workload. A fault that includes it repeats nothing. */
  private static final Workload UNKNOWN = new Workload("", "", "");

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

  private final Snapshot snapshot;
  private final Map<Workload, Map<Component, Report>> reports = new HashMap<>();

  /** The workloads that each trouble is about, by its index. */
  private final Map<Integer, Set<Workload>> subjects = new HashMap<>();

  SameWorkloads(Snapshot snapshot) {
    this.snapshot = snapshot;
  }

  /** Notes the troubles that a component has with pods. */
  void add(Component component, List<CheckStatus> checks, List<Trouble> troubles) {
    Map<Workload, Closeness> own = new HashMap<>();
    checks.stream().flatMap(this::unanswered).forEach(one -> own.put(one, Closeness.SCRAPES));
    Closeness named =
        component.checks().stream().anyMatch(Check::isUp)
            ? Closeness.NAMES_AND_SCRAPES
            : Closeness.NAMES;
    checks.stream()
        .filter(SameWorkloads::isByName)
        .flatMap(this::failing)
        .forEach(one -> own.put(one, named));

    Map<Workload, List<Trouble>> found = new HashMap<>();
    for (Trouble trouble : troubles) {
      CheckStatus check = trouble.check();
      if (check != null && trouble.isOwn()) {
        boolean showsAbsence =
            !own.isEmpty() && (Signs.isLiveness(check.check()) || !Signs.provesFault(check));
        Set<Workload> about =
            showsAbsence ? own.keySet() : failing(check).collect(Collectors.toSet());
        subjects.put(trouble.index(), about.contains(UNKNOWN) ? Set.of() : about);
        about.forEach(one -> found.computeIfAbsent(one, key -> new ArrayList<>()).add(trouble));
      }
    }
    found.forEach(
        (workload, all) ->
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

  private static boolean isByName(CheckStatus check) {
    return stateQueries(check).anyMatch(query -> BY_NAME.matcher(query.text()).find());
  }

  /** Returns the main queries of a check if they read kube-state-metrics. */
  private static Stream<Query> stateQueries(CheckStatus check) {
    return queries(check)
        .filter(
            query ->
                check.check().voters().by().contains("namespace")
                    && query.text().contains("kube_"));
  }

  private static Stream<Query> queries(CheckStatus check) {
    return check.check().question().inputs().get(0).alternatives().stream();
  }

  /** Returns the workloads of the pods that do not answer scrapes. */
  private Stream<Workload> unanswered(CheckStatus check) {
    return samples(check.check().isUp() ? queries(check) : Stream.empty())
        .filter(up -> up.value() == 0)
        .map(up -> Workload.ofPod(up.labels()).orElse(UNKNOWN));
  }

  /** On the series of a workload, the label {@code pod} is that of kube-state-metrics itself. */
  private Stream<Workload> failing(CheckStatus check) {
    if (stateQueries(check).findAny().isEmpty()) {
      return Stream.empty();
    }
    List<String> by = check.check().voters().by();
    Set<List<String>> voters =
        check.voters().stream()
            .filter(VoterStatus::provesFault)
            .map(VoterStatus::identity)
            .collect(Collectors.toSet());
    return samples(stateQueries(check))
        .map(Sample::labels)
        .filter(labels -> voters.contains(by.stream().map(labels::value).toList()))
        .map(
            labels ->
                (by.contains("pod") ? Workload.ofPod(labels) : Workload.describedBy(labels))
                    .orElse(UNKNOWN));
  }

  private Stream<Sample> samples(Stream<Query> queries) {
    return queries
        .map(snapshot::answer)
        .flatMap(one -> one instanceof Answer.Samples all ? all.samples().stream() : Stream.of());
  }
}
