package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Decides for each fault of a status which other troubles explain it. */
final class CauseGraph {
  private final Cluster cluster;
  private final Instant at;
  private final Snapshot snapshot;
  private final Supplier<Nodes> nodes;
  private final Map<String, List<CheckStatus>> checks;
  private final Predicate<Fault> followsOwnChange;
  private final List<Trouble> troubles = new ArrayList<>();
  private final Map<Integer, List<Trouble>> byComponent = new HashMap<>();
  private final Map<Fault.Cause, Trouble> endedCauses = new HashMap<>();
  private final FaultPlaces places;

  private final GuessedCalls calls;

  /**
   * The components that have a trouble, and those among them that have more than symptoms or lost
   * traffic.
   */
  private final BitSet troubled = new BitSet();

  private final BitSet beyondSymptoms = new BitSet();
  private final BitSet beyondTraffic = new BitSet();

  /** For each trouble, the faults that it explains directly. */
  private final List<BitSet> explains = new ArrayList<>();

  /** The same without guesses. */
  private final List<BitSet> surelyExplains = new ArrayList<>();

  private final BitSet explained = new BitSet();

  /** The faults of sound services that their proxy cannot reach. They explain nothing. */
  private final BitSet unreached = new BitSet();

  /** The faults that only repeat others, with those. They explain nothing either. */
  private final Map<Integer, List<Trouble>> repeated = new HashMap<>();

  /** The components with a silent exporter on which a critical symptom may depend. */
  private final Set<String> passedOver = new HashSet<>();

  private final Map<String, Boolean> isSilentExporter = new HashMap<>();
  private final DependencyGraph.Search search;

  /** The results of searches for the component whose faults are being explained. */
  private final Map<List<Object>, Map<Integer, Rating>> searches = new HashMap<>();

  /**
   * Finds all explanations.
   *
   * @param followsOwnChange returns whether its component was changed just before a fault
   * @param rating returns the rating of a check: the one in effect, or the one that is about to be
   * @param ratings the ratings of the components that follow from that
   */
  CauseGraph(
      Change.Scenario scenario,
      Supplier<Nodes> nodes,
      Map<String, List<CheckStatus>> checks,
      Map<String, Fault> history,
      Predicate<Fault> followsOwnChange,
      Function<CheckStatus, Rating> rating,
      RatingTable ratings) {
    this.cluster = scenario.cluster();
    this.snapshot = scenario.snapshot();
    this.at = snapshot.at();
    this.checks = checks;
    this.nodes = nodes;
    this.places = new FaultPlaces(cluster, nodes, checks);
    this.followsOwnChange = followsOwnChange;
    this.calls = cluster.graph().guessedCalls();
    SameWorkloads workloads = new SameWorkloads(snapshot);
    for (Component component : cluster.components()) {
      List<Trouble> own = new ArrayList<>();
      Rating given = scenario.given().getOrDefault(component.id(), Rating.HEALTHY);
      if (!given.isHealthy()) {
        own.add(add(component, given, null, null, null));
      }
      for (CheckStatus check : checks(component.id())) {
        Fault known = history.get(Fault.key(component.id(), check.check().id()));
        if (!rating.apply(check).isHealthy()) {
          own.add(add(component, rating.apply(check), check, known, null));
        }
        if (known != null && !Signs.isOwn(check)) { // an unanswered check keeps its place
          own.add(
              add(
                  component,
                  known.rating(),
                  check,
                  known,
                  known.asCause(known.rating(), false, true)));
        }
      }
      if (!own.isEmpty()) {
        troubled.set(index(component));
        beyondSymptoms.set(index(component), !own.stream().allMatch(Trouble::isSymptom));
        beyondTraffic.set(index(component), !own.stream().allMatch(JointFailures::isLostTraffic));
        byComponent.put(index(component), own);
        workloads.add(component, checks(component.id()), own);
        UnreachedServices.effects(own, checks(component.id()), snapshot)
            .forEach(one -> unreached.set(one.index()));
      }
    }
    search =
        cluster.graph()
        .new Search(
            id -> scenario.given().containsKey(id) ? Rating.HEALTHY : ratings.own(id), troubled);
    List<Trouble> faults = troubles.stream().filter(Trouble::isOpen).toList();
    faults.forEach(fault -> repeated.put(fault.index(), workloads.repeatedBy(fault)));
    for (int i = 0; i < faults.size(); i++) {
      if (i > 0 && faults.get(i - 1).component() != faults.get(i).component()) {
        searches.clear();
      }
      explain(faults.get(i));
    }
    breakCycles();
  }

  /** Returns the current troubles in the order of the rule files, followed by the ended causes. */
  List<Trouble> troubles() {
    return troubles;
  }

  /** Returns the troubles that nothing explains. */
  List<Trouble> roots() {
    return troubles.stream().filter(trouble -> !isExplained(trouble)).toList();
  }

  boolean isExplained(Trouble trouble) {
    return explained.get(trouble.index());
  }

  /**
   * Returns the indexes of the faults that a trouble explains, directly or through other faults.
   */
  BitSet effects(Trouble trouble, boolean withGuesses) {
    BitSet start = new BitSet();
    start.set(trouble.index());
    return closure(start, withGuesses ? explains : surelyExplains);
  }

  Stream<Trouble> effectsOf(Trouble trouble) {
    return effects(trouble, true).stream().mapToObj(troubles::get);
  }

  private static BitSet closure(BitSet start, List<BitSet> edges) {
    BitSet reached = new BitSet();
    for (BitSet open = start; !open.isEmpty(); ) {
      BitSet next = new BitSet();
      for (int i = open.nextSetBit(0); i >= 0; i = open.nextSetBit(i + 1)) {
        next.or(edges.get(i));
      }
      next.andNot(reached);
      reached.or(next);
      open = next;
    }
    return reached;
  }

  private Trouble add(
      Component component,
      Rating rating,
      @Nullable CheckStatus check,
      @Nullable Fault history,
      Fault.@Nullable Cause remembered) {
    List<String> stacks =
        check == null
            ? component.stacks()
            : new FaultStacks(snapshot, nodes, cluster.hostLabel())
                .of(component, check, checks(component.id()));
    Trouble trouble =
        new Trouble(troubles.size(), component, stacks, rating, check, history, remembered);
    troubles.add(trouble);
    explains.add(new BitSet());
    surelyExplains.add(new BitSet());
    return trouble;
  }

  /** Returns whether a component has a silent exporter that was a candidate for an outage. */
  boolean isPassedOver(String component) {
    return passedOver.contains(component);
  }

  /** Links a fault to the best kind of explanation that there is for it. */
  private void explain(Trouble fault) {
    linkAll(repeated.getOrDefault(fault.index(), List.of()), fault, false);
    List<Trouble> certain = candidates(fault, DependencyGraph.Edges.RATINGS);
    List<Trouble> guesses = List.of();
    boolean isChanged = fault.history() != null && followsOwnChange.test(fault.history());
    if (fault.isSymptom()) {
      candidates(fault, DependencyGraph.Edges.CERTAIN).stream()
          .filter(Trouble::isOpen)
          .forEach(certain::add);
      guesses = candidates(fault, DependencyGraph.Edges.POSSIBLE);
      guesses.removeIf(
          guess ->
              !guess.isOpen()
                  || !comesFirst(guess, fault)
                  || guess.isApartFrom(fault)
                  || isStrangerTo(fault.component(), guess.component())
                  || isOnlyDueToStrangers(guess, fault.component()));
      // An exporter that only loses to a change keeps its rating.
      if (!isChanged || isDown(fault) || !certain.isEmpty() || !measured(guesses).isEmpty()) {
        guesses.stream()
            .filter(one -> fault.rating() == Rating.CRITICAL && isSilentExporter(one))
            .forEach(one -> passedOver.add(one.component().id()));
      }
      certain.removeIf(Trouble::isHarmless);
      guesses.removeIf(Trouble::isHarmless);
    }
    linkAll(measured(certain), fault, false);
    if (!fault.isSymptom()) {
      linkAll(certain, fault, false);
    }
    if (!isChanged && !isExplained(fault)) {
      linkAll(failedTogether(fault), fault, true);
    }
    if (unreached.get(fault.index())) {
      linkAll(ofProxies(fault, Trouble::isSymptom), fault, false);
    } else if (JointFailures.isLostTraffic(fault)) {
      linkAll(ofCallers(fault), fault, true);
    }
    if (fault.check() != null && JointFailures.ratesTraffic(fault.check())) {
      linkAll(measured(ofProxies(fault, Trouble::isAllDown)), fault, true);
    }
    boolean mayGuess = fault.isSymptom() && !isDown(fault) && !isChanged;
    if (mayGuess) {
      linkAll(measured(guesses), fault, true);
    }
    if (mayGuess && !isExplained(fault)) {
      linkAll(ofCallees(fault), fault, true);
    }
    if (!isExplained(fault)) {
      linkEndedCauses(fault, !isChanged);
    }
    linkAll(certain, fault, false);
    if (mayGuess) {
      linkAll(guesses, fault, true);
    }
  }

  /**
   * Returns the guesses for a fault that no rating passes on, but that began with the failure of
   * something that an instance needs in order to run: its machine, or a store that it waits for.
   */
  private List<Trouble> failedTogether(Trouble fault) {
    List<Trouble> found = new ArrayList<>();
    List<Dependency> edges = new ArrayList<>(fault.component().dependencies());
    ofComponents(onlyCalledBy(index(fault.component())))
        .map(one -> one.component().id())
        .distinct()
        .forEach(callee -> edges.add(new Dependency(callee, Impact.maybe())));
    for (Dependency edge : edges) {
      List<Trouble> needed = byComponent.getOrDefault(cluster.graph().index(edge.on()), List.of());
      for (Trouble cause : measured(needed)) {
        if (cause.rating() == Rating.CRITICAL
            && !cluster.graph().areOnCycle(fault.component().id(), edge.on())
            && JointFailures.mayExplain(cause, edge.impact(), fault, ownTroubles(fault))
            && !cause.isApartFrom(fault)
            && fits(cause, fault)) {
          found.add(cause);
        }
      }
    }
    return found;
  }

  /**
   * Returns the services that a component is guessed to call, and that are not guessed to call it.
   */
  private BitSet onlyCalledBy(int caller) {
    BitSet callees = calls.callees(caller);
    callees.andNot(calls.callers(caller));
    return callees;
  }

  /** Returns the measured troubles of some components. */
  private Stream<Trouble> ofComponents(BitSet components) {
    return components.stream()
        .filter(troubled::get)
        .boxed()
        .flatMap(index -> measured(byComponent.getOrDefault(index, List.of())).stream());
  }

  /** If two services may call each other, the symptoms of one do not explain those of the other. */
  private List<Trouble> ofCallees(Trouble symptom) {
    BitSet inner = onlyCalledBy(index(symptom.component()));
    BitSet callees = calls.callees(index(symptom.component()));
    callees.and(beyondSymptoms);
    callees.or(inner);
    return ofComponents(callees)
        .filter(one -> !one.isSymptom() || inner.get(index(one.component())))
        .filter(one -> !one.isHarmless() && !symptom.rating().isWorseThan(one.rating()))
        .filter(one -> fits(one, symptom) && !one.isApartFrom(symptom))
        .toList();
  }

  private List<Trouble> ofProxies(Trouble fault, Predicate<Trouble> kind) {
    return fault.component().position().proxies().stream()
        .flatMap(proxy -> cluster.component(proxy.id()).stream())
        .flatMap(proxy -> byComponent.getOrDefault(index(proxy), List.of()).stream())
        .filter(one -> one.isOpen() && kind.test(one) && !fault.rating().isWorseThan(one.rating()))
        .toList();
  }

  /** Returns the critical faults that may keep requests from reaching a component. */
  private List<Trouble> ofCallers(Trouble lost) {
    String id = lost.component().id();
    int index = index(lost.component());
    BitSet idlePeers = calls.callees(index);
    idlePeers.andNot(beyondTraffic);
    BitSet callers = calls.callers(index);
    callers.andNot(idlePeers);
    cluster.graph().dependents(index, DependencyGraph::isPossible).forEach(callers::set);
    return ofComponents(callers)
        .filter(one -> one.rating() == Rating.CRITICAL && !one.isHarmless())
        .filter(
            one ->
                !JointFailures.isLostTraffic(one)
                    || !(cluster.graph().areOnCycle(id, one.component().id())
                        || calls.mayCall(lost.component(), one.component())))
        .filter(one -> Timing.fits(one, lost, cluster.together()))
        .toList();
  }

  private List<Trouble> ownTroubles(Trouble fault) {
    return byComponent.getOrDefault(index(fault.component()), List.of());
  }

  /** Links troubles to a fault, unless it has a better explanation already. */
  private void linkAll(List<Trouble> causes, Trouble fault, boolean isGuess) {
    if (!isExplained(fault)) {
      causes.forEach(cause -> link(cause, fault, isGuess));
    }
  }

  private List<Trouble> measured(List<Trouble> candidates) {
    return candidates.stream().filter(one -> one.isOpen() && !isSilentExporter(one)).toList();
  }

  private boolean isSilentExporter(Trouble trouble) {
    return isSilentExporter.computeIfAbsent(
        trouble.component().id(),
        id ->
            Signs.hasOnlySilentExporters(checks(id))
                && !HangingExporters.hasAny(trouble.component(), snapshot)
                && !Blindness.hasLostExporter(checks(id), nodes.get()));
  }

  /**
   * A service that is down fails whatever its dependencies do, so there is no need to guess, unless
   * it went down together with one of them.
   */
  private boolean isDown(Trouble symptom) {
    return ownTroubles(symptom).stream()
        .anyMatch(
            own ->
                own.check() != null
                    && own.isOwn()
                    && !own.isSymptom()
                    && own.check().check().isUp()
                    && !symptom.rating().isWorseThan(own.rating())
                    && failedTogether(own).isEmpty());
  }

  /** Returns the troubles along these edges that are bad enough, and fit in time and place. */
  private List<Trouble> candidates(Trouble fault, DependencyGraph.Edges edges) {
    List<Trouble> found = new ArrayList<>();
    searches
        .computeIfAbsent(
            List.of(fault.component().id(), fault.rating(), edges),
            key -> search.from(index(fault.component()), fault.rating(), edges))
        .forEach(
            (component, sufficient) -> {
              for (Trouble trouble : byComponent.getOrDefault(component, List.of())) {
                if (!sufficient.isWorseThan(trouble.rating()) && fits(trouble, fault)) {
                  found.add(trouble);
                }
              }
            });
    return found;
  }

  private void link(Trouble trouble, Trouble fault, boolean isGuess) {
    explained.set(fault.index());
    explains.get(trouble.index()).set(fault.index());
    if (!isGuess) {
      surelyExplains.get(trouble.index()).set(fault.index());
    }
  }

  private boolean fits(Trouble trouble, Trouble fault) {
    CheckStatus cause = trouble.check();
    CheckStatus effect = fault.check();
    if (cause == null || effect == null) {
      return true;
    }
    boolean isBlind =
        trouble.rating() == Rating.UNKNOWN && Blindness.isBlind(trouble.component(), cause);
    boolean isEffect =
        unreached.get(trouble.index())
            || !repeated.getOrDefault(trouble.index(), List.of()).isEmpty()
            || (JointFailures.isLostTraffic(trouble) && fault.rating() == Rating.CRITICAL);
    if (isBlind || isEffect || !Timing.fits(trouble, fault, cluster.together())) {
      return false;
    }
    if (!trouble.component().representsMachines()) {
      // A dependency that only warns still works, so it cannot have stopped an instance.
      return trouble.rating() != Rating.WARNING
          || fault.rating() != Rating.WARNING
          || !Signs.isLiveness(effect.check());
    }
    return places.match(trouble, cause, fault, effect);
  }

  /**
   * A shared proxy leads to all stacks, but a probe of one stack does not pass through the others.
   */
  private static boolean isStrangerTo(Component probe, Component other) {
    return probe.position().depth() < 0
        && !probe.stacks().isEmpty()
        && !other.stacks().isEmpty()
        && !probe.sharesStackWith(other)
        && probe.dependencies().stream().noneMatch(edge -> edge.on().equals(other.id()));
  }

  /**
   * Returns whether a shared proxy only passes on the errors of other stacks than that of a probe.
   */
  private boolean isOnlyDueToStrangers(Trouble proxy, Component probe) {
    if (!proxy.isSymptom() || proxy.component().position().depth() != 0) {
      return false;
    }
    List<Trouble> behind = measured(candidates(proxy, DependencyGraph.Edges.CERTAIN));
    return !behind.isEmpty()
        && behind.stream().allMatch(one -> isStrangerTo(probe, one.component()));
  }

  /** On a cycle, a guess never points at a symptom, or against a certain dependency. */
  private boolean comesFirst(Trouble trouble, Trouble symptom) {
    return !cluster.graph().areOnCycle(trouble.component().id(), symptom.component().id())
        || (!trouble.isSymptom()
            && !search
                .from(index(trouble.component()), Rating.WARNING, DependencyGraph.Edges.CERTAIN)
                .containsKey(index(symptom.component())));
  }

  /**
   * Lets the causes that have ended explain a fault for as long as its queries may still see them.
   */
  private void linkEndedCauses(Trouble fault, boolean mayGuess) {
    Fault history = fault.history();
    CheckStatus check = fault.check();
    if (history == null || check == null || !Signs.isOwn(check.measured())) {
      return;
    }
    for (Fault.Cause cause : history.causes()) {
      Instant end = cause.ended().orElse(at);
      if (hasEnded(cause)
          && (mayGuess || !cause.isGuess())
          && (check.measured().rating().isHealthy()
              || at.isBefore(end.plus(Timing.aftermath(check, cluster.together()))))) {
        Trouble ended =
            endedCauses.computeIfAbsent(
                cause.with(false, Optional.of(end)),
                key ->
                    add(
                        cluster.component(key.component()).orElseThrow(),
                        key.rating(),
                        null,
                        null,
                        key));
        link(ended, fault, cause.isGuess());
      }
    }
  }

  private boolean hasEnded(Fault.Cause cause) {
    for (CheckStatus check : checks(cause.component())) {
      if (check.check().id().equals(cause.check())) {
        return check.isAnswered()
            && (cause.ended().isPresent() || cause.rating().isWorseThan(Diagnosis.upcoming(check)));
      }
    }
    return false;
  }

  /**
   * Faults can explain each other in a circle of guesses and certain edges, which would leave them
   * without a root cause. Those among them that only a guess explains become root causes.
   */
  private void breakCycles() {
    BitSet roots = new BitSet();
    roots.set(0, troubles.size());
    roots.andNot(explained);
    BitSet stranded = (BitSet) explained.clone();
    stranded.andNot(closure(roots, explains));
    if (!stranded.isEmpty()) {
      surelyExplains.forEach(stranded::andNot);
      explained.andNot(stranded);
      explains.forEach(faults -> faults.andNot(stranded));
    }
  }

  private int index(Component component) {
    return cluster.graph().index(component.id());
  }

  private List<CheckStatus> checks(String component) {
    return checks.getOrDefault(component, List.of());
  }
}
