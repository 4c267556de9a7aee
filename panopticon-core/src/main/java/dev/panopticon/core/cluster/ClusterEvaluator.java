package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;

/** Combines the ratings of checks to the status of each component and of the cluster. */
final class ClusterEvaluator {
  private final Change.Scenario scenario;
  private final Cluster cluster;
  private final Map<String, List<CheckStatus>> checks;
  private final Map<String, Fault> history;
  private final Map<String, RecentChange> changes;
  private final Findings findings;
  private final boolean isHypothetical;
  private final Supplier<Nodes> nodes;
  private final RatingTable ratings;
  private final Supplier<Diagnosis> diagnosis;

  /** What was looked up about root causes, by their ids. It only changes their descriptions. */
  private record Findings(Map<String, String> failingHosts, Map<String, FoundReason> reasons) {}

  /**
   * Computes the ratings. Roles and root causes are only computed when they are read.
   *
   * @param history the faults by {@link Fault#key}; empty if their starts are not known
   * @param changes what changed before the faults of a component, by its id
   * @param isHypothetical whether what-if changes were applied, so that traffic proves nothing
   */
  ClusterEvaluator(
      Change.Scenario scenario,
      Map<String, List<CheckStatus>> checks,
      Map<String, Fault> history,
      Map<String, RecentChange> changes,
      boolean isHypothetical,
      Supplier<Nodes> nodes) {
    this(
        scenario,
        checks,
        history,
        changes,
        new Findings(Map.of(), Map.of()),
        isHypothetical,
        nodes);
  }

  private ClusterEvaluator(
      Change.Scenario scenario,
      Map<String, List<CheckStatus>> checks,
      Map<String, Fault> history,
      Map<String, RecentChange> changes,
      Findings findings,
      boolean isHypothetical,
      Supplier<Nodes> nodes) {
    this.findings = findings;
    this.nodes = nodes;
    this.isHypothetical = isHypothetical;
    this.scenario = scenario;
    this.cluster = scenario.cluster();
    this.checks = checks;
    this.history = history;
    this.changes = changes;
    this.ratings = ratings(CheckStatus::rating);
    this.diagnosis = new Memoized<>(this::diagnose);
  }

  /** Findings change neither ratings nor blame, so the copy shares both. */
  private ClusterEvaluator(ClusterEvaluator same, Findings findings) {
    this.findings = findings;
    this.nodes = same.nodes;
    this.isHypothetical = same.isHypothetical;
    this.scenario = same.scenario;
    this.cluster = same.cluster;
    this.checks = same.checks;
    this.history = same.history;
    this.changes = same.changes;
    this.ratings = same.ratings;
    this.diagnosis = same.diagnosis;
  }

  ClusterEvaluator withHistory(List<Fault> faults) {
    Map<String, Fault> byKey = new LinkedHashMap<>();
    faults.forEach(fault -> byKey.put(Fault.key(fault.component(), fault.check()), fault));
    return new ClusterEvaluator(scenario, checks, byKey, changes, findings, isHypothetical, nodes);
  }

  ClusterEvaluator withChanges(Map<String, RecentChange> found) {
    return new ClusterEvaluator(scenario, checks, history, found, findings, isHypothetical, nodes);
  }

  ClusterEvaluator withFailingHosts(Map<String, String> found) {
    return new ClusterEvaluator(this, new Findings(found, findings.reasons()));
  }

  ClusterEvaluator withReasons(Map<String, FoundReason> found) {
    return new ClusterEvaluator(this, new Findings(findings.failingHosts(), found));
  }

  Optional<FoundReason> reason(String component) {
    return Optional.ofNullable(findings.reasons().get(component));
  }

  Optional<String> failingHost(String component) {
    return Optional.ofNullable(findings.failingHosts().get(component));
  }

  /** Returns what changed before a fault of a component that has this start. */
  Optional<RecentChange> change(String component, Instant start) {
    return Optional.ofNullable(changes.get(component))
        .filter(change -> change.fits(start, cluster.together()));
  }

  /**
   * Returns the change of its own component that came just before a fault, unless it was harmless.
   */
  private Optional<RecentChange> ownChange(Fault fault) {
    return change(fault.component(), fault.since())
        .filter(change -> !change.isHarmless() && change.component().equals(fault.component()));
  }

  ClusterEvaluator withChecks(BiFunction<Component, CheckStatus, CheckStatus> replacement) {
    Map<String, List<CheckStatus>> replaced = new LinkedHashMap<>();
    for (Component component : cluster.components()) {
      replaced.put(
          component.id(),
          checks(component).stream().map(check -> replacement.apply(component, check)).toList());
    }
    return new ClusterEvaluator(
        scenario, replaced, history, changes, findings, isHypothetical, nodes);
  }

  private RatingTable ratings(Function<CheckStatus, Rating> rating) {
    Map<String, Rating> own = new HashMap<>();
    Map<String, Rating> blind = new HashMap<>();
    for (Component component : cluster.order()) {
      Rating worst = Rating.HEALTHY;
      Rating proved = Rating.HEALTHY;
      for (CheckStatus check : checks(component)) {
        Rating one = rating.apply(check);
        worst = Rating.worst(worst, one);
        proved =
            one == Rating.UNKNOWN && Blindness.isBlind(component, check)
                ? proved
                : Rating.worst(proved, one);
      }
      if (component.group().isEmpty()) {
        own.put(component.id(), worst);
      }
      if (proved != worst) {
        blind.put(component.id(), proved);
      }
    }
    own.putAll(scenario.given());
    return new RatingTable(
        cluster,
        own,
        blind,
        component ->
            isHypothetical ? ServiceState.NOT_MEASURED : Symptoms.ofComponent(checks(component)));
  }

  Diagnosis diagnosis() {
    return diagnosis.get();
  }

  private Diagnosis diagnose() {
    CauseGraph inEffect = causeGraph(CheckStatus::rating, ratings);
    boolean isAnyWaiting =
        !history.isEmpty()
            && checks.values().stream()
                .flatMap(List::stream)
                .anyMatch(check -> Diagnosis.upcoming(check) != check.rating());
    CauseGraph upcoming =
        isAnyWaiting ? causeGraph(Diagnosis::upcoming, ratings(Diagnosis::upcoming)) : inEffect;
    return new Diagnosis(history, inEffect, upcoming);
  }

  private CauseGraph causeGraph(Function<CheckStatus, Rating> rating, RatingTable table) {
    return new CauseGraph(
        new Troubles(scenario, nodes, checks, history, this::ownChange, rating, table));
  }

  ClusterStatus combine() {
    List<ComponentStatus> components = new ArrayList<>();
    for (Component component : cluster.components()) {
      components.add(
          new ComponentStatus(
              component,
              ratings.of(component.id()),
              ratings.own(component.id()),
              checks(component),
              this));
    }
    Rating rating = ratings.ofCluster();
    Rating known = isProved() ? rating : Rating.worst(rating, Rating.UNKNOWN);
    return new ClusterStatus(this, known, components);
  }

  Nodes nodes() {
    return nodes.get();
  }

  boolean isHypothetical() {
    return isHypothetical;
  }

  Change.Scenario scenario() {
    return scenario;
  }

  /** Returns the reasons for the rating of a component. */
  List<String> because(Component component) {
    List<String> because = new ArrayList<>(ownReasons(component));
    for (Dependency dependency : component.dependencies()) {
      if (!ratings.passed(component, dependency).isHealthy()) {
        because.add(
            ClusterExplanation.ComponentReasons.ofDependency(
                dependency, ratings.of(dependency.on())));
      }
    }
    return because;
  }

  private List<String> ownReasons(Component component) {
    Rating given = scenario.given().get(component.id());
    if (given != null) {
      return ClusterExplanation.ComponentReasons.ofGiven(given);
    }
    return component
        .group()
        .map(group -> ClusterExplanation.ComponentReasons.ofGroup(group, ratings, component.id()))
        .orElseGet(
            () -> ClusterExplanation.ComponentReasons.ofChecks(component, checks(component)));
  }

  /** Returns whether any sample was usable, or any rating was assumed. */
  boolean isProved() {
    return !scenario.given().isEmpty()
        || checks.values().stream()
            .flatMap(List::stream)
            .anyMatch(status -> status.evidence() == CheckStatus.Evidence.PROVED);
  }

  private List<CheckStatus> checks(Component component) {
    return checks.getOrDefault(component.id(), List.of());
  }
}
