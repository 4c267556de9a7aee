package dev.panopticon.core.cluster;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Links each fault of a status to the troubles that explain it, by the first {@link BlameRule} that
 * finds any.
 */
final class CauseGraph {
  private final List<Trouble> troubles;

  /** For each trouble, the faults that it explains directly. */
  private final List<BitSet> explains = new ArrayList<>();

  /** The same without guesses. */
  private final List<BitSet> surelyExplains = new ArrayList<>();

  private final BitSet explained = new BitSet();

  /** The rule that explains each fault, by the index of the fault. */
  private final Map<Integer, BlameRule> rules = new HashMap<>();

  /** The components with a silent exporter on which a critical symptom may depend. */
  private final Set<String> passedOver = new HashSet<>();

  /** A trouble that directly explains a fault, and the rule that says so. */
  record Link(Trouble cause, Trouble fault, BlameRule rule, boolean isGuess) {}

  CauseGraph(Troubles all) {
    troubles = all.list();
    List<Trouble> faults = all.faults();
    boolean isAnySilent = faults.stream().anyMatch(all::isSilentExporter);
    addNewTroubles();
    for (Trouble fault : faults) {
      List<Trouble> causes = explain(fault, all);
      if (isAnySilent && fault.isSymptom() && isKnownOutage(fault, causes, all)) {
        notePassedOver(fault, all);
      }
    }
    breakCycles();
  }

  /** Links a fault to its direct causes, and returns them. */
  private List<Trouble> explain(Trouble fault, Troubles all) {
    for (BlameRule rule : BlameRule.values()) {
      List<Trouble> causes = rule.causes(fault, all);
      if (!causes.isEmpty()) {
        addNewTroubles(); // a cause that has ended only becomes a trouble when it explains a fault
        explained.set(fault.index());
        rules.put(fault.index(), rule);
        for (Trouble cause : causes) {
          explains.get(cause.index()).set(fault.index());
          surelyExplains.get(cause.index()).set(fault.index(), !rule.isGuess(cause, fault, all));
        }
        return causes;
      }
    }
    return List.of();
  }

  /**
   * A symptom that can no longer be seen clears no exporter, unless a measured outage explains it.
   */
  private static boolean isKnownOutage(Trouble symptom, List<Trouble> causes, Troubles all) {
    return symptom.isCritical()
        && (symptom.isOwn()
            || causes.stream()
                .anyMatch(one -> one.isOwn() && one.isCritical() && !all.isSilentExporter(one)));
  }

  private void addNewTroubles() {
    while (explains.size() < troubles.size()) {
      explains.add(new BitSet());
      surelyExplains.add(new BitSet());
    }
  }

  /**
   * Notes the silent exporters that fit a symptom in time and place. One that only loses to a
   * change keeps its rating.
   */
  private void notePassedOver(Trouble symptom, Troubles all) {
    Set<Veto> waived = EnumSet.of(Veto.UNSEEN, Veto.HARMLESS, Veto.OWN_CHANGE, Veto.DOWN);
    List<Trouble> fitting = BlameRule.GUESSED_DEPENDENCY.causes(symptom, all, waived);
    if (!all.changes().followsOwnRelease(symptom)
        || all.isDownAlone(symptom)
        || !fitting.stream().allMatch(all::isSilentExporter)
        || !BlameRule.KNOWN_DEPENDENCY.causes(symptom, all, waived).isEmpty()) {
      fitting.stream()
          .filter(all::isSilentExporter)
          .forEach(one -> passedOver.add(one.component().id()));
    }
  }

  /**
   * Returns the links that lead from some root causes to all that they explain, directly or through
   * other faults.
   */
  Stream<Link> linksFrom(List<Trouble> roots) {
    BitSet start = new BitSet();
    roots.forEach(root -> start.set(root.index()));
    return Stream.concat(roots.stream(), closure(start, explains).stream().mapToObj(troubles::get))
        .flatMap(cause ->
            explains.get(cause.index()).stream()
                .mapToObj(fault ->
                    new Link(
                        cause,
                        troubles.get(fault),
                        Objects.requireNonNull(rules.get(fault)),
                        !surelyExplains.get(cause.index()).get(fault))));
  }

  /** Returns the current troubles in the order of the rule files, followed by the ended causes. */
  List<Trouble> troubles() {
    return troubles;
  }

  /** Returns the troubles that nothing explains. */
  List<Trouble> roots() {
    return troubles.stream().filter(trouble -> !isExplained(trouble)).toList();
  }

  boolean isExplainedBy(BlameRule rule, Trouble fault) {
    return rules.get(fault.index()) == rule;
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

  /** Returns whether a component has a silent exporter that was a candidate for an outage. */
  boolean isPassedOver(String component) {
    return passedOver.contains(component);
  }

  /**
   * Faults can explain each other in a circle of guesses and certain edges, which would leave them
   * without a root cause. Those among them that only a guess explains become root causes. A
   * component that is certain to suffer from another one is spared, if that is enough.
   */
  private void breakCycles() {
    BitSet certain = new BitSet();
    surelyExplains.forEach(certain::or);
    Set<String> victims = new HashSet<>();
    certain.stream().forEach(index -> victims.add(troubles.get(index).component().id()));
    dropCausesOfStranded(fault -> !victims.contains(fault.component().id()));
    dropCausesOfStranded(fault -> !certain.get(fault.index()));
  }

  /** Makes root causes of some of the faults that no root cause leads to. */
  private void dropCausesOfStranded(Predicate<Trouble> which) {
    BitSet roots = new BitSet();
    roots.set(0, troubles.size());
    roots.andNot(explained);
    BitSet stranded = (BitSet) explained.clone();
    stranded.andNot(closure(roots, explains));
    BitSet dropped = new BitSet();
    stranded.stream().filter(index -> which.test(troubles.get(index))).forEach(dropped::set);
    if (!dropped.isEmpty()) {
      explained.andNot(dropped);
      explains.forEach(faults -> faults.andNot(dropped));
    }
  }
}
