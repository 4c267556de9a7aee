package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.statuspage.pager.Shop.Fault;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The rule that the simulation asserts: an outage always reaches the receiver, as one firing alert
 * for each fault and severity, and is resolved only by evidence that it is over.
 *
 * <p>It compares the true faults with what Alertmanager and the pager have, and uses none of the
 * code that makes alerts. It allows these exceptions, which the documentation describes:
 *
 * <ul>
 *   <li>An alert of a component reports all its faults up to the alert's severity, even if the
 *       alert names a lost node. It also reports those of its dependents, but never by a guess.
 *   <li>The critical alert of a lost node reports the warnings on that node, which it inhibits.
 *   <li>An alert may go on while it is muted, or while a dependency affects its component.
 *   <li>An acknowledgement that was given while Prometheus was down may end early, if the pager is
 *       notified again.
 *   <li>A fault without a rule, or in maintenance, needs no alert.
 *   <li>If the page starts without the rule of a fault that has no alert, later alerts of the
 *       component are not about that fault, and may end.
 *   <li>The pager may get "resolved" for a fault that is acknowledged, or that moves to another
 *       receiver. Alertmanager must still have its alert.
 * </ul>
 */
final class PagerRule {
  /** The steps that a change may take to reach the pager while everything runs. */
  static final int MAX_DELAY_STEPS = 4;

  private final AlertmanagerModel alertmanager;
  private final boolean hasOneReceiver;
  private final Shop.Rules rules;
  private final OnCall onCall;
  private final Pager pager = new Pager();

  /** The number of steps in which an alert for each fault was needed and could be delivered. */
  private final Map<Fault, Integer> ages = new HashMap<>();

  /**
   * The faults that began or got worse after an acknowledgement, and still need a notification,
   * with the firing alerts that the pager has got since.
   */
  private final Map<Fault, List<Map<String, String>>> newSinceAcknowledged = new HashMap<>();

  /** The faults of which the pager has heard that an alert is resolved. */
  private final Set<Fault> heardResolved = new HashSet<>();

  /**
   * The components that have had two different faults at once since their alerts began. One may be
   * a symptom of another incident, so each may have an alert.
   */
  private final Set<String> withTwoFaults = new HashSet<>();

  /** The components that were acknowledged while Prometheus was down. */
  private final Set<String> acknowledgedInGap = new HashSet<>();

  /** The faults that had neither a rule nor an alert when the page started. */
  private final Set<Fault> forgotten = new HashSet<>();

  /** The faults that had no alert when the page stopped, until it gets samples again. */
  private Set<Fault> withoutAlertAtStop = Set.of();

  private boolean isInGap;
  private Set<Fault> inAlertmanager = Set.of();
  private Set<Fault> atPager = Set.of();
  private Set<Fault> hidden = Set.of();
  private Shop seen = Shop.HEALTHY;

  /** A breach of the rule. */
  static final class Violation extends RuntimeException {
    private static final long serialVersionUID = 1;

    Violation(String kind, Object detail) {
      super(kind + ": " + detail, null, false, false);
    }

    String kind() {
      return getMessage().split(":", 2)[0];
    }
  }

  PagerRule(AlertmanagerModel alertmanager, Routing routing, Shop.Rules rules, OnCall onCall) {
    this.rules = rules;
    this.alertmanager = alertmanager;
    this.hasOneReceiver = routing != Routing.KUBE_PROMETHEUS;
    this.onCall = onCall;
  }

  /**
   * Records the evidence that the page has got.
   *
   * @param isShown whether the rating in effect of a fault's check comes from samples
   */
  void see(Shop truth, Shop polled, Predicate<Fault> isRated, Predicate<Fault> isShown) {
    Shop shop = truth.only(isShown).with(seen.only(isShown.negate()).faults());
    ages.keySet().retainAll(shop.faults());
    heardResolved.retainAll(shop.faults());
    newSinceAcknowledged.keySet().retainAll(shop.faults());
    for (Fault fault : shop.faults()) {
      if (ages.putIfAbsent(fault, 0) == null && onCall.isBeyondAcknowledgement(fault, shop)) {
        newSinceAcknowledged.put(fault, new ArrayList<>());
      }
    }
    // An acknowledgement that ends before the maintenance of a node has never muted its faults.
    newSinceAcknowledged
        .keySet()
        .removeIf(
            fault ->
                onCall.hasAnnounced(fault.place()) && !onCall.hasAcknowledged(fault.component()));
    seen = shop;
    hidden = shop.only(isRated.negate()).faults();
    forgotten.retainAll(hidden);
    hidden.stream().filter(withoutAlertAtStop::contains).forEach(forgotten::add);
    withoutAlertAtStop = Set.of();
    isInGap = false;
    onCall.see(shop, polled, hidden);
  }

  /** Records a round without answers, in which the rules can change and hold times can run out. */
  void seeGap(Shop shown, Predicate<Fault> isRated) {
    seen = seen.with(shown.faults());
    isInGap = true;
    hidden = seen.only(isRated.negate()).faults();
  }

  /** Records that the person on call has acknowledged what the page last showed. */
  void acknowledged(String component, Shop polled, Instant until) {
    onCall.acknowledge(component, seen, polled, hidden, until);
    acknowledgedInGap.remove(component);
    if (isInGap) {
      acknowledgedInGap.add(component);
    }
  }

  void delivered() {
    ages.replaceAll((fault, age) -> onCall.isInMaintenance(fault) ? age : age + 1);
  }

  void pageStopped() {
    withoutAlertAtStop = seen.only(fault -> !hasAlert(alertmanager.firing(), fault)).faults();
  }

  void alertmanagerRestarted() {
    inAlertmanager = Set.of();
  }

  /** Checks what must hold at all times. */
  void checkStep(List<Notification> notifications) {
    for (Notification notification : notifications) {
      pager.receive(notification);
      heardResolved.addAll(
          seen.only(fault -> hasAlert(List.copyOf(notification.resolved()), fault)).faults());
      for (Map<String, String> alert : notification.firing()) {
        if (alert.containsKey("reopened") && acknowledgedInGap.remove(alert.get("component"))) {
          onCall.endAcknowledgement(alert.get("component"));
        }
      }
      newSinceAcknowledged.values().forEach(since -> since.addAll(notification.firing()));
    }
    newSinceAcknowledged.entrySet().removeIf(one -> isReported(one.getValue(), one.getKey()));
    List<Map<String, String>> firing = alertmanager.firing();
    inAlertmanager =
        requireStillAlerted(inAlertmanager, firing, 1, fault -> !onCall.isInMaintenance(fault));
    if (hasOneReceiver) { // otherwise a new severity moves the incident to another receiver
      // Alertmanager reports a group as resolved if all its remaining alerts are silenced.
      atPager =
          requireStillAlerted(
              atPager, pager.openAlerts(), MAX_DELAY_STEPS + 1, onCall.unexpected(seen)::contains);
    }
    noteSecondFaults(firing);
    Set<String> names = new HashSet<>();
    for (Map<String, String> alert : firing) {
      boolean isOfOtherFault =
          alert.containsKey("cause") && withTwoFaults.contains(alert.get("component"));
      if (!names.add(Notification.name(alert) + (isOfOtherFault ? " as a symptom" : ""))) {
        throw new Violation("two firing alerts", Notification.name(alert));
      }
      if (alert.get("severity").equals("unknown") != alert.get("component").equals("source")) {
        throw new Violation("false alarm", Notification.name(alert));
      }
    }
  }

  private void noteSecondFaults(List<Map<String, String>> firing) {
    withTwoFaults.retainAll(firing.stream().map(alert -> alert.get("component")).toList());
    Shop.COMPONENTS.stream()
        .filter(id -> seen.faultsOf(id).stream().map(Fault::check).distinct().count() > 1)
        .forEach(withTwoFaults::add);
  }

  /**
   * Returns the faults that have an alert.
   *
   * @param minAge a younger fault may match the alert of an earlier one, whose end is under way
   * @param isRequired whether a fault that had an alert must still have one
   */
  private Set<Fault> requireStillAlerted(
      Set<Fault> before,
      List<Map<String, String>> alerts,
      int minAge,
      Predicate<Fault> isRequired) {
    Set<Fault> now = new HashSet<>();
    ages.forEach(
        (fault, age) -> {
          if (age < minAge || forgotten.contains(fault)) {
            return;
          }
          if (hasAlert(alerts, fault)) {
            now.add(fault);
          } else if (before.contains(fault) && isRequired.test(fault)) {
            throw new Violation("resolved while it lasts", fault);
          }
        });
    return now;
  }

  /**
   * Checks what must hold once nothing has changed for {@link #MAX_DELAY_STEPS}.
   *
   * @param isRated whether the current rules can find a fault
   * @param isSlow whether a query times out
   */
  void checkSettled(Predicate<Fault> isRated, boolean isSlow) {
    List<Map<String, String>> audible = new ArrayList<>(alertmanager.firing());
    audible.removeIf(alertmanager::isMuted);
    for (Map<String, String> alert : audible) {
      if (alert.get("component").equals("source") ? !isSlow : !hasReason(alert)) {
        throw new Violation("false alarm", Notification.name(alert));
      }
    }
    audible.retainAll(pager.openAlerts());
    for (Fault fault : onCall.unexpected(seen)) {
      if (isRated.test(fault)
          && !isOfAcknowledgedNode(fault)
          && (!isReported(audible, fault) || newSinceAcknowledged.containsKey(fault))) {
        throw new Violation("not notified", fault);
      }
    }
  }

  /**
   * The critical alert of a lost node still inhibits the node's warnings once it is acknowledged.
   * That is right for those that the person saw then, unless the pager was told of their end.
   */
  private boolean isOfAcknowledgedNode(Fault fault) {
    List<Map<String, String>> acknowledged = new ArrayList<>(alertmanager.firing());
    acknowledged.removeIf(alert -> !onCall.knewOf(fault, alert.get("component")));
    return seen.severity(fault) == Rating.WARNING
        && !heardResolved.contains(fault)
        && isNodeCritical(acknowledged, fault);
  }

  /** Checks what must hold once queries have failed for {@link #MAX_DELAY_STEPS}. */
  void checkSettledWithoutSource() {
    if (pager.openAlerts().stream().noneMatch(alert -> alert.get("component").equals("source"))) {
      throw new Violation("not notified", "the source");
    }
  }

  /** An alert may stay open while a dependency still affects its component. */
  private boolean hasReason(Map<String, String> alert) {
    String component = alert.get("component");
    return seen.faultsOf(component).stream().anyMatch(fault -> isAbout(alert, fault))
        || seen.faults().stream()
            .map(Fault::component)
            .anyMatch(other -> !other.equals(component) && rules.isOrNeeds(component, other));
  }

  /** A fault needs no alert if that of a dependency is as severe. */
  private boolean isReported(List<Map<String, String>> alerts, Fault fault) {
    Rating severity = seen.severity(fault);
    return (severity == Rating.WARNING && isNodeCritical(alerts, fault))
        || alerts.stream()
            .filter(alert -> !severity.isWorseThan(severity(alert)))
            .map(alert -> alert.get("component"))
            .anyMatch(id -> rules.isOrNeeds(fault.component(), id));
  }

  private static boolean hasAlert(List<Map<String, String>> alerts, Fault fault) {
    return alerts.stream().anyMatch(alert -> isAbout(alert, fault));
  }

  /** A lost node is one fault, so its critical alert may inhibit its warnings. */
  private static boolean isNodeCritical(List<Map<String, String>> alerts, Fault fault) {
    return alerts.stream()
        .filter(alert -> severity(alert) == Rating.CRITICAL)
        .anyMatch(alert -> alert.getOrDefault("node", "").contains(fault.place()));
  }

  private static boolean isAbout(Map<String, String> alert, Fault fault) {
    return alert.get("component").equals(fault.component())
        && alert.getOrDefault("node", fault.place()).contains(fault.place());
  }

  private static Rating severity(Map<String, String> alert) {
    return Rating.valueOf(alert.get("severity").toUpperCase(Locale.ROOT));
  }
}
