package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.statuspage.pager.Shop.Fault;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What the person on call has acknowledged and announced, and therefore which faults must reach the
 * pager. It knows nothing of alerts or silences.
 */
final class OnCall {
  private final Map<String, Acknowledgement> acknowledgements = new HashMap<>();
  private final List<Window> windows = new ArrayList<>();
  private final Shop.Rules rules;

  OnCall(Shop.Rules rules) {
    this.rules = rules;
  }

  /**
   * The faults that the person knew of, with their severities.
   *
   * @param all the faults of all components at that time
   * @param hidden those that the page no longer showed, because their rules were gone
   */
  private record Acknowledgement(
      Map<Fault, Rating> seen, Set<Fault> all, Set<Fault> hidden, Instant until) {
    boolean covers(Fault fault, Shop shop) {
      return seen.containsKey(fault) && !shop.severity(fault).isWorseThan(seen.get(fault));
    }
  }

  private record Window(String componentOrNode, Instant until) {}

  /**
   * Acknowledges a component, which includes the faults of its dependents. The faults of a node in
   * maintenance are not acknowledged, and are news once it ends.
   */
  void acknowledge(String component, Shop shop, Shop polled, Set<Fault> hidden, Instant until) {
    Map<Fault, Rating> seen = new HashMap<>();
    shop.faults().stream()
        .filter(fault -> rules.isOrNeeds(fault.component(), component))
        .filter(fault -> !hasAnnounced(fault.place()))
        .forEach(fault -> seen.put(fault, shop.severity(fault)));
    Rating shown = shop.faults().stream().map(shop::severity).reduce(Rating.HEALTHY, Rating::worst);
    for (Fault waiting : polled.faultsOf(component)) {
      if (!hasAnnounced(waiting.place())) {
        seen.merge(waiting, Rating.best(shown, polled.severity(waiting)), Rating::worst);
      }
    }
    acknowledgements.put(component, new Acknowledgement(seen, shop.faults(), hidden, until));
  }

  /** Returns the components whose acknowledgement runs out by a time. */
  List<String> expiring(Instant time) {
    return acknowledgements.keySet().stream()
        .filter(id -> !acknowledgements.get(id).until().isAfter(time))
        .toList();
  }

  void endAcknowledgement(String component) {
    acknowledgements.remove(component);
  }

  void takeBackAcknowledgements() {
    acknowledgements.clear();
  }

  void announce(String componentOrNode, Instant until) {
    windows.add(new Window(componentOrNode, until));
  }

  void endMaintenance() {
    windows.clear();
  }

  /** Ends what has run out, and returns whether there was any. */
  boolean expire(Instant now) {
    boolean isWindowOver = windows.removeIf(window -> !window.until().isAfter(now));
    return acknowledgements.values().removeIf(one -> !one.until().isAfter(now)) || isWindowOver;
  }

  /**
   * Ends the acknowledgements of components that are healthy, or have a new or worse fault. A fault
   * whose rule returns is new, because the person could not see it.
   *
   * @param isNoNews whether a fault leaves an acknowledgement in place, although it is new
   */
  void see(Shop shop, Shop polled, Set<Fault> hidden, Predicate<Fault> isNoNews) {
    acknowledgements
        .entrySet()
        .removeIf(entry -> {
          List<Fault> faults = shop.faultsOf(entry.getKey());
          Set<Fault> unseen = entry.getValue().hidden();
          return (unseen.containsAll(faults) && polled.faultsOf(entry.getKey()).isEmpty())
              || faults.stream().anyMatch(one -> unseen.contains(one) && !hidden.contains(one))
              || !faults.stream()
                  .filter(isNoNews.negate())
                  .allMatch(
                      fault -> isInMaintenance(fault) || entry.getValue().covers(fault, shop));
        });
  }

  boolean hasAcknowledged(String component) {
    return acknowledgements.containsKey(component);
  }

  /** Returns whether a component has an acknowledgement from a time at which a fault existed. */
  boolean knewOf(Fault fault, String component) {
    return hasAcknowledged(component) && acknowledgements.get(component).all().contains(fault);
  }

  /** Returns whether the component of a fault has an acknowledgement that does not cover it. */
  boolean isBeyondAcknowledgement(Fault fault, Shop shop) {
    return hasAcknowledged(fault.component())
        && !acknowledgements.get(fault.component()).covers(fault, shop);
  }

  /** Returns the faults that are neither acknowledged nor expected. */
  Set<Fault> unexpected(Shop shop) {
    Set<Fault> faults = new HashSet<>(shop.faults());
    faults.removeIf(this::isInMaintenance);
    faults.removeIf(
        fault -> acknowledgements.values().stream().anyMatch(one -> one.covers(fault, shop)));
    return faults;
  }

  boolean isInMaintenance(Fault fault) {
    return hasAnnounced(fault.component()) || hasAnnounced(fault.place());
  }

  boolean hasAnnounced(String componentOrNode) {
    return windows.stream().map(Window::componentOrNode).anyMatch(componentOrNode::equals);
  }
}
