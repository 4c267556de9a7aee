package dev.panopticon.rules.live;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.Packs;
import dev.panopticon.rules.internal.probe.DeadSelectors;
import dev.panopticon.rules.internal.probe.DeadSelectors.Dead;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.suppress.Findings;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the checks for which {@code absent} or a fallback query hides that a metric is missing. */
final class UnmeasuredChecks {
  private final DeadSelectors dead;

  /** The request checks of the components whose first such check measures nothing. */
  private final Set<Check> ofUnmeasuredRequests =
      Collections.newSetFromMap(new IdentityHashMap<>());

  UnmeasuredChecks(LoadedCluster loaded, SampleSource source, Snapshot snapshot) {
    Set<String> labels = new HashSet<>();
    loaded
        .written()
        .values()
        .forEach(query -> query.where().forEach(one -> labels.add(one.label())));
    Map<Boolean, List<Check>> checks =
        loaded.components().stream()
            .flatMap(component -> component.checks().stream())
            .filter(check -> mayHideIt(check.check(), snapshot))
            .collect(
                Collectors.partitioningBy(
                    UnmeasuredChecks::isOfPack,
                    Collectors.mapping(LoadedCheck::check, Collectors.toList())));
    dead = new DeadSelectors(snapshot, labels::contains);
    dead.ask(source, checks.getOrDefault(false, List.of()), checks.getOrDefault(true, List.of()));
    for (LoadedComponent component : loaded.components()) {
      List<Check> symptoms =
          component.checks().stream()
              .filter(LoadedCheck::isRequestCheck)
              .map(LoadedCheck::check)
              .filter(Check::isSymptom)
              .toList();
      if (!symptoms.isEmpty()
          && dead.blinding(symptoms.get(0)).stream().anyMatch(UnmeasuredChecks::isNamed)) {
        ofUnmeasuredRequests.addAll(symptoms);
      }
    }
  }

  /**
   * Adds the selectors of a check that can match nothing. A pack suits many programs, so its check
   * may wait for a metric, unless that leaves the requests of its component unmeasured.
   */
  void addTo(MissingSamples missing, LoadedCheck check, Findings findings) {
    if (isOfPack(check) && !ofUnmeasuredRequests.contains(check.check())) {
      return;
    }
    for (Dead one : isOfPack(check) ? dead.blinding(check.check()) : dead.in(check.check())) {
      QueryLocation.of(check).stream()
          .filter(
              at ->
                  isNamed(one) && at.input().equals(one.input()) && at.query().equals(one.query()))
          .findFirst()
          .ifPresent(location -> missing.addDead(location, one.selector(), findings));
    }
  }

  /**
   * A metric that a pack was never told is no mistake, and each status says what is not measured.
   */
  private static boolean isNamed(Dead metric) {
    return !metric.selector().startsWith("unnamed_");
  }

  /** Returns whether a check may be rated although one of its selectors matches nothing. */
  private static boolean mayHideIt(Check check, Snapshot snapshot) {
    return check.voters().expected() == 0
        || check.question().inputs().get(0).alternatives().stream()
            .anyMatch(query -> !Answers.samples(snapshot.answer(query)).isEmpty());
  }

  static boolean isOfPack(LoadedCheck check) {
    // A counter from a parameter stands in the user's file, but its key is still in the pack.
    return check.isRequestCheck()
        ? Stream.of("requests", "durations", "steady", "targets", "retried", "unless")
            .filter(check.map()::has)
            .map(check.map()::keyPlace)
            .allMatch(Packs::contain)
        : QueryLocation.of(check).stream().allMatch(query -> Packs.contain(query.place()));
  }
}
