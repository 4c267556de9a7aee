package dev.panopticon.core.cluster;

import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.RecentChange;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Knows which faults follow a change of their own component, for {@link BlameRule#CHANGED_SERVICE}
 * and {@link Veto#OWN_CHANGE}.
 */
final class ChangedServices {
  private final Topology topology;
  private final Function<Fault, Optional<RecentChange>> ownChange;

  /** The symptoms of services that were restarted or changed just before. */
  private final List<Trouble> afterChanges;

  ChangedServices(
      Topology topology, List<Trouble> faults, Function<Fault, Optional<RecentChange>> ownChange) {
    this.topology = topology;
    this.ownChange = ownChange;
    this.afterChanges =
        faults.stream()
            .filter(one -> one.isSymptom() && one.component().isServiceOfStack())
            .filter(one -> changeBefore(one).isPresent())
            .toList();
  }

  /**
   * Returns the symptoms of another service, if it alone was changed among those of the stack that
   * began to fail with this one.
   */
  Stream<Trouble> ofOnlyChangedService(Trouble symptom) {
    Component own = symptom.component();
    List<Trouble> together =
        afterChanges.stream()
            .filter(one ->
                one.component().equals(own)
                    || (Position.overlap(one.stacks(), symptom.stacks())
                        && Timing.beganTogether(one, symptom)))
            .toList();
    return together.stream().map(Trouble::component).distinct().count() == 1
        ? together.stream()
            .filter(one -> !one.component().equals(own) && topology.couldCall(own, one.component()))
        : Stream.empty();
  }

  /**
   * Returns the restart or change of its own component that came just before a fault, unless it was
   * harmless.
   */
  Optional<RecentChange> changeBefore(Trouble fault) {
    return Optional.ofNullable(fault.history()).flatMap(ownChange);
  }

  /** Returns whether a component was deliberately changed just before this fault of it began. */
  boolean followsOwnRelease(Trouble fault) {
    return changeBefore(fault).filter(RecentChange::isDeliberate).isPresent();
  }
}
