package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The root causes of a status and the faults that they explain, by component. Immutable. */
final class Diagnosis {
  /** The maximum number of causes that are remembered for one fault. */
  private static final int MAX_CAUSES = 10;

  private final Map<String, Fault> history;
  private final Resolved inEffect;

  /** The same as if all hold times that delay a worse rating had passed. */
  private final Resolved upcoming;

  private final Map<String, List<Trouble>> faults = new HashMap<>();
  private final Map<String, List<Trouble>> roots = new HashMap<>();

  /** For each root cause, the other components that have a fault that it explains. */
  private final Map<String, Set<String>> effects = new HashMap<>();

  Diagnosis(Map<String, Fault> history, CauseGraph inEffect, CauseGraph upcoming) {
    this.history = history;
    this.inEffect = new Resolved(inEffect);
    this.upcoming = upcoming == inEffect ? this.inEffect : new Resolved(upcoming);
    for (Trouble trouble : inEffect.troubles()) {
      if (trouble.isOwn()) {
        add(faults, trouble);
        for (Trouble root : this.inEffect.rootsOf(trouble)) {
          effects
              .computeIfAbsent(root.causeId(), id -> new HashSet<>())
              .add(trouble.component().id());
        }
      }
      // A fault that can no longer be seen is left to the source, unless it explains another one.
      boolean isReported =
          trouble.isOwn()
              || trouble.hasEnded()
              || (trouble.isUnseen() && inEffect.effectsOf(trouble).anyMatch(Trouble::isOwn));
      if (isReported && !inEffect.isExplained(trouble)) {
        add(roots, trouble);
      }
    }
    // A reported cause stays while its effects wait for their hold time, or it would be reported
    // twice.
    upcoming.roots().stream()
        .filter(root -> root.hasEnded() && Objects.requireNonNull(root.remembered()).wasInEffect())
        .filter(root -> upcoming.effectsOf(root).anyMatch(this::isUnreported))
        .toList()
        .forEach(root -> add(roots, root));
    effects.forEach((id, others) -> others.remove(id));
  }

  /** Returns whether a fault is worse than its component is blamed for. */
  private boolean isUnreported(Trouble fault) {
    return fault.rating().isWorseThan(blamedRating(fault.component().id()));
  }

  private static void add(Map<String, List<Trouble>> byComponent, Trouble trouble) {
    byComponent.computeIfAbsent(trouble.component().id(), id -> new ArrayList<>()).add(trouble);
  }

  /**
   * Returns the rating in effect, or the measured one if that is worse and only waits for a hold
   * time.
   */
  static Rating upcoming(CheckStatus check) {
    return Signs.isOwn(check.measured()) && Signs.isOwn(check)
        ? Rating.worst(check.rating(), check.measured().rating())
        : check.rating();
  }

  Role role(String component, Rating rating) {
    if (roots.containsKey(component)) {
      return Role.ROOT_CAUSE;
    }
    if (faults.containsKey(component)) {
      return Role.MASKED;
    }
    return rating.isHealthy() ? Role.FINE : Role.AFFECTED;
  }

  /** Returns the worst rating for which a component is to blame; healthy if it is no root cause. */
  Rating blamedRating(String component) {
    return worst(roots.getOrDefault(component, List.of()));
  }

  /**
   * Returns the worst rating of a component's current faults, whether or not they are explained.
   */
  Rating faultRating(String component) {
    return worst(faults.getOrDefault(component, List.of()));
  }

  /** Returns whether the worst fault for which a component is to blame has already ended. */
  boolean hasEnded(String component) {
    List<Trouble> worst = worstOf(roots.getOrDefault(component, List.of()));
    return !worst.isEmpty() && worst.stream().allMatch(Trouble::hasEnded);
  }

  /**
   * Returns the worst faults of a component; for a root cause, of those that it is to blame for.
   */
  List<Trouble> decidingFaults(String component) {
    List<Trouble> worst =
        worstOf(roots.getOrDefault(component, faults.getOrDefault(component, List.of())));
    return hasEnded(component) ? worst : worst.stream().filter(Trouble::isOpen).toList();
  }

  /** Returns the links from some root causes to the faults in effect that they explain. */
  Stream<CauseGraph.Link> linksFrom(Set<String> causes) {
    return inEffect.graph.linksFrom(
        inEffect.graph.roots().stream().filter(root -> causes.contains(root.causeId())).toList());
  }

  boolean isPassedOver(String component) {
    return inEffect.graph.isPassedOver(component);
  }

  Set<String> effects(String component) {
    return effects.getOrDefault(component, Set.of());
  }

  /**
   * Returns the ids of the root causes that explain faults of a component, in alphabetical order.
   */
  List<String> causes(String component, Predicate<Trouble> which) {
    return faults.getOrDefault(component, List.of()).stream()
        .filter(which)
        .flatMap(fault -> inEffect.rootsOf(fault).stream())
        .map(Trouble::causeId)
        .filter(id -> !id.equals(component))
        .distinct()
        .sorted()
        .toList();
  }

  /** Returns whether a component has a fault that only guesses explain. */
  boolean isGuess(String component) {
    return faults.getOrDefault(component, List.of()).stream()
        .anyMatch(fault ->
            inEffect.graph.isExplained(fault)
                && inEffect.rootsOf(fault).stream()
                    .allMatch(root -> inEffect.isGuess(root, fault)));
  }

  /** Returns whether a root cause explains a fault of another component only by a guess. */
  boolean isGuess(String cause, String component) {
    return !cause.equals(component)
        && faults.getOrDefault(component, List.of()).stream()
            .anyMatch(fault -> {
              List<Trouble> own =
                  inEffect.rootsOf(fault).stream()
                      .filter(root -> root.causeId().equals(cause))
                      .toList();
              return !own.isEmpty() && own.stream().allMatch(root -> inEffect.isGuess(root, fault));
            });
  }

  /** Returns whether a dependency in the rules explains a fault of a component. */
  boolean followsDependency(String component) {
    return faults.getOrDefault(component, List.of()).stream()
        .anyMatch(fault ->
            inEffect.graph.isExplainedBy(BlameRule.KNOWN_DEPENDENCY, fault)
                || inEffect.graph.isExplainedBy(BlameRule.UNSEEN_DEPENDENCY, fault)
                || (inEffect.graph.isExplainedBy(BlameRule.REPAIRED_CAUSE, fault)
                    && !fault.component().position().isEntrance()));
  }

  /** Returns the history with the causes that were found now. Unanswered checks keep theirs. */
  List<Fault> history() {
    Map<String, Fault> next = new LinkedHashMap<>(history);
    upcoming.remember(next, trouble -> true);
    if (upcoming != inEffect) {
      inEffect.remember(
          next,
          trouble -> trouble.check() != null && trouble.rating() == upcoming(trouble.check()));
    }
    return List.copyOf(next.values());
  }

  /**
   * Returns the faults that wait for a hold time although they explain a symptom that is in effect.
   */
  List<Fault> confirmed() {
    List<Trouble> explaining =
        upcoming.graph.troubles().stream()
            .filter(Diagnosis::isWaiting)
            .filter(cause ->
                upcoming
                    .graph
                    .effectsOf(cause)
                    .anyMatch(effect ->
                        isSymptomInEffect(effect)
                            && !isFurtherGuess(cause, effect)
                            && !isFurtherBackend(cause, effect)))
            .toList();
    // A fault whose own cause goes on waiting would take effect as a second cause.
    Stream<Trouble> due =
        explaining.stream()
            .filter(fault ->
                upcoming.rootsOf(fault).isEmpty()
                    || upcoming.rootsOf(fault).stream()
                        .anyMatch(root -> !isWaiting(root) || explaining.contains(root)));
    return Stream.of(due, confirmedAfterGap(), confirmedByCause())
        .flatMap(some -> some)
        .flatMap(trouble -> Stream.ofNullable(trouble.history()))
        .toList();
  }

  /**
   * After a gap, a check stays unknown for its hold time, although new samples show an outage. Only
   * a critical symptom confirms it, because a warning has not had to wait.
   */
  private Stream<Trouble> confirmedAfterGap() {
    return inEffect.graph.roots().stream()
        .filter(root -> root.isUnseen() && isMeasuredCritical(root))
        .filter(root ->
            inEffect
                .graph
                .effectsOf(root)
                .anyMatch(effect ->
                    effect.isCritical()
                        && isSymptomInEffect(effect)
                        && isMeasuredCritical(effect)));
  }

  /**
   * Failed requests that have put an outage into effect as a warning need not wait to become
   * critical. Otherwise the outage would fall back to a warning whenever its cause pauses.
   */
  private Stream<Trouble> confirmedByCause() {
    return upcoming.graph.troubles().stream()
        .filter(one -> isWaiting(one) && isSymptomInEffect(one))
        .filter(one -> one.countsFailures() && isMeasuredCritical(one))
        .filter(one ->
            upcoming.rootsOf(one).stream()
                .anyMatch(
                    root -> !root.isSymptom() && isMeasuredCritical(root) && !isWaiting(root)));
  }

  /** While one address or backend is down, each of the others keeps its own hold time. */
  private boolean isFurtherBackend(Trouble cause, Trouble symptom) {
    return (upcoming.graph.isExplainedBy(BlameRule.FAILING_BACKEND, symptom)
            || (cause.isSymptom()
                && cause.component().position().isBehind(symptom.component().id())))
        && isExplainedInEffect(symptom)
        && faults.getOrDefault(cause.component().id(), List.of()).stream()
            .noneMatch(Trouble::isSymptom);
  }

  private static boolean isMeasuredCritical(Trouble trouble) {
    CheckStatus check = trouble.check();
    return check != null && check.freshFault() == Rating.CRITICAL;
  }

  /**
   * A symptom that already has a measured cause in effect does not confirm a second, guessed one.
   * Otherwise any failed scrape would page during an outage.
   */
  private boolean isFurtherGuess(Trouble cause, Trouble symptom) {
    List<Trouble> roots = upcoming.rootsOf(symptom);
    return roots.contains(cause)
        && upcoming.isGuess(cause, symptom)
        && Stream.concat(
                isExplainedInEffect(symptom) ? roots.stream() : Stream.empty(),
                lostInstancesBehind(symptom))
            .anyMatch(other ->
                other.check() != null
                    && other.isCritical()
                    && !isWaiting(other)
                    && !other.component().equals(cause.component()));
  }

  /**
   * Returns the unexplained losses of instances of the service that is blamed for a symptom. They
   * are a cause too, although no rule links the faults of one component.
   */
  private Stream<Trouble> lostInstancesBehind(Trouble symptom) {
    String id = symptom.component().id();
    List<String> blamed = causes(id, one -> Objects.equals(one.check(), symptom.check()));
    return upcoming.graph.roots().stream()
        .filter(one -> one.isOwn() && !one.isSymptom())
        .filter(one -> one.means(Meaning.PODS) || one.showsOnlyAbsence())
        .filter(one -> one.causeId().equals(id) || blamed.contains(one.causeId()));
  }

  /** A symptom that only a waiting fault explains would itself be reported as a cause. */
  private boolean isExplainedInEffect(Trouble symptom) {
    return faults.getOrDefault(symptom.component().id(), List.of()).stream()
        .anyMatch(
            one -> Objects.equals(one.check(), symptom.check()) && inEffect.graph.isExplained(one));
  }

  /**
   * The loss of all instances counts as a symptom. A warning is in effect too while the same check
   * waits to become critical, but an earlier lack of samples is not.
   */
  private static boolean isSymptomInEffect(Trouble trouble) {
    CheckStatus check = trouble.check();
    return trouble.isOwn()
        && check != null
        && (trouble.isSymptom() || Signs.isAllDown(check))
        && (check.rating() == Rating.WARNING || check.rating() == trouble.rating());
  }

  private static boolean isWaiting(Trouble trouble) {
    return trouble.isOwn()
        && trouble.check() != null
        && trouble.rating() != trouble.check().rating();
  }

  private static Rating worst(List<Trouble> troubles) {
    return troubles.stream().map(Trouble::rating).reduce(Rating.HEALTHY, Rating::worst);
  }

  private static List<Trouble> worstOf(List<Trouble> troubles) {
    Rating worst = worst(troubles);
    return troubles.stream().filter(trouble -> trouble.rating() == worst).toList();
  }

  /** A graph of causes in which each fault has been followed to its roots. */
  private static final class Resolved {
    private final CauseGraph graph;
    private final Map<Integer, List<Trouble>> roots = new HashMap<>();
    private final Map<Integer, BitSet> sureEffects = new HashMap<>();

    Resolved(CauseGraph graph) {
      this.graph = graph;
      for (Trouble root : graph.roots()) {
        BitSet effects = graph.effects(root, true);
        effects.stream()
            .forEach(index -> roots.computeIfAbsent(index, key -> new ArrayList<>()).add(root));
        if (!effects.isEmpty()) {
          sureEffects.put(root.index(), graph.effects(root, false));
        }
      }
    }

    List<Trouble> rootsOf(Trouble fault) {
      return roots.getOrDefault(fault.index(), List.of());
    }

    boolean isGuess(Trouble root, Trouble fault) {
      return !Objects.requireNonNull(sureEffects.get(root.index())).get(fault.index());
    }

    void remember(Map<String, Fault> history, Predicate<Trouble> which) {
      for (Trouble trouble : graph.troubles()) {
        Fault fault = trouble.history();
        if (fault != null
            && trouble.isOwn()
            && which.test(trouble)
            && (trouble.check() == null || Signs.isOwn(trouble.check().measured()))) {
          List<Fault.Cause> causes =
              rootsOf(trouble).stream()
                  .flatMap(root -> cause(root, isGuess(root, trouble)).stream())
                  .limit(MAX_CAUSES)
                  .toList();
          history.put(
              Fault.key(fault.component(), fault.check()), fault.with(fault.isHarmless(), causes));
        }
      }
    }

    private static Optional<Fault.Cause> cause(Trouble root, boolean isGuess) {
      if (root.remembered() != null) {
        return Optional.of(root.remembered().with(isGuess, root.remembered().ended()));
      }
      return Optional.ofNullable(root.isOwn() ? root.history() : null)
          .map(fault -> fault.asCause(root.rating(), isGuess, !isWaiting(root)));
    }
  }
}
