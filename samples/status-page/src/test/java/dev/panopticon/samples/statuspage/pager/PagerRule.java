package dev.panopticon.samples.statuspage.pager;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.statuspage.pager.Shop.Fault;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The eight promises, as the simulation asserts them. It compares the true faults with what
 * Alertmanager and the pager have, and uses none of the code that makes alerts.
 *
 * <ol>
 *   <li>Each failure reaches its team. Only the alert of a written dependency can stand in for it.
 *   <li>An outage that begins over five minutes after an incident has paged opens another.
 *   <li>A worse severity, a total failure and the end of flapping each page again.
 *   <li>Only a person mutes. When that ends, what still fails pages.
 *   <li>An alert stays in its group while its failure lasts or cannot be seen.
 *   <li>A restart changes nothing, which {@link RestartSimulationTest} checks by comparing two
 *       runs. {@link PairSimulationTest} has the second replica.
 *   <li>A team gets at most two incidents and one shared one in five minutes. A shared one takes no
 *       outage after that time ({@link StormRule}).
 *   <li>The restart of a service whose own requests all fail opens no incident and ends no
 *       acknowledgement. The acknowledged return of a failure that comes and goes does not page.
 * </ol>
 *
 * <p>No alert may fire without a reason. Two exceptions are Alertmanager's own: the critical alert
 * of a lost node can inhibit its warnings, and a group whose alerts are all silenced is resolved.
 */
final class PagerRule {
  /** The steps that a change may take to reach the pager while everything runs. */
  static final int MAX_DELAY_STEPS = 4;

  private static final int RESTART_STEPS = 10;

  private static final Duration SAME_FAULT = Duration.ofMinutes(5);

  /**
   * For this long after a repair, an alert may wait for a return or for the rest of its incident.
   */
  private static final Duration AFTERMATH = Duration.ofMinutes(8);

  private final InstantSource clock;
  private final Routing routing;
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

  /** The outages that need a new critical alert at the pager, with the promise that says so. */
  private final Map<Fault, String> owed = new HashMap<>();

  /** When each fault was first and last measured. One that returns within minutes is the same. */
  private final Map<Fault, Instant> firstSeen = new HashMap<>();

  private final Map<Fault, Instant> lastSeen = new HashMap<>();

  /** When each open incident of the pager became critical. */
  private final Map<Routing.Group, Instant> pagedAt = new HashMap<>();

  /** The groups whose alerts have named each fault. */
  private final Map<Fault, Set<String>> groups = new HashMap<>();

  /** The components that were acknowledged while Prometheus was down. */
  private final Set<String> acknowledgedInGap = new HashSet<>();

  /** The failure that a person has acknowledged as one that comes and goes, while it does so. */
  private Optional<Fault> recurring = Optional.empty();

  private final StormRule storms = new StormRule();

  private boolean isInGap;
  private boolean isRestarting;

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

  PagerRule(
      AlertmanagerModel alertmanager,
      Routing routing,
      Shop.Rules rules,
      OnCall onCall,
      InstantSource clock) {
    this.clock = clock;
    this.routing = routing;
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
    noteNews(shop, polled);
    groups.keySet().retainAll(shop.faults());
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
        .removeIf(fault ->
            onCall.hasAnnounced(fault.place()) && !onCall.hasAcknowledged(fault.component()));
    // Each target has its own hold time, which is one step.
    Set<Fault> waiting = shop.only(Fault::isOfTarget).without(seen.faults()).faults();
    seen = shop;
    hidden = shop.only(isRated.negate()).faults();

    isInGap = false;
    onCall.see(shop, polled, hidden, fault -> mayBeRestart(fault) || waiting.contains(fault));
  }

  private void noteNews(Shop shown, Shop polled) {
    Instant now = clock.instant();
    seen.faults().forEach(fault -> lastSeen.put(fault, now));
    recurring.ifPresent(fault -> lastSeen.put(fault, now)); // its returns are no later faults
    lastSeen.values().removeIf(time -> time.plus(AFTERMATH).isBefore(now));
    firstSeen.keySet().retainAll(lastSeen.keySet());
    Set<Fault> faults = shown.with(polled.faults()).faults();
    owed.keySet().retainAll(faults);
    for (Fault fault : faults) {
      lastSeen.put(fault, now);
      if (firstSeen.putIfAbsent(fault, now) != null) {
        continue;
      }
      if (fault.isOfTarget()) {
        owed.put(fault, "a further target does not page");
      } else if (fault.equals(Shop.TOTAL_ERRORS)
          && ages.getOrDefault(Shop.ERRORS, 0) > MAX_DELAY_STEPS) {
        owed.put(fault, "a total failure does not page");
      }
    }
  }

  void setRestarting(boolean isRestarting) {
    this.isRestarting = isRestarting;
  }

  void acknowledgedReturns(Fault fault) {
    recurring = Optional.of(fault);
  }

  void hasStoppedFlapping(Fault fault) {
    recurring = Optional.empty();
    owed.put(fault, "the end of flapping does not page");
  }

  /** Records that the acknowledgements are about to end that run out by a time. */
  void acknowledgementsEnd(Instant time) {
    onCall.expiring(time).stream()
        .flatMap(id -> seen.faultsOf(id).stream())
        .filter(fault -> seen.severity(fault) == Rating.CRITICAL)
        .forEach(fault -> owed.put(fault, "the end of an acknowledgement does not page"));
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

  /** Records a step without a delivery, after which alerts can arrive late and together. */
  void undelivered() {
    storms.interrupt();
  }

  void delivered() {
    ages.replaceAll((fault, age) -> onCall.isInMaintenance(fault) ? age : age + 1);
  }

  void alertmanagerRestarted(boolean isCrash) {
    if (isCrash) {
      pagedAt.clear(); // it has forgotten which incidents it must close
    }
    groups.clear();
    storms.interrupt();
  }

  /** Checks what must hold at all times. */
  void checkStep(List<Notification> notifications) {
    for (Notification notification : notifications) {
      notePages(notification);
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
    checkNothingIsResolvedEarly(firing);
    storms.check(firing, clock.instant());
    Set<String> names = new HashSet<>();
    for (Map<String, String> alert : firing) {
      if (!names.add(alert.get("service") + " " + Notification.name(alert))) {
        throw new Violation("two firing alerts", Notification.name(alert));
      }
      if (alert.get("severity").equals("unknown") != alert.get("component").equals("source")) {
        throw new Violation("false alarm", Notification.name(alert));
      }
    }
  }

  private void notePages(Notification notification) {
    List<Map<String, String>> pages =
        notification.firing().stream().filter(alert -> severity(alert) == Rating.CRITICAL).toList();
    for (Map<String, String> alert : pages) {
      if (!pager.openAlerts().contains(alert)
          && recurring.filter(fault -> isAbout(alert, fault)).isPresent()) {
        throw new Violation("an acknowledged return pages", recurring.get());
      }
      if (isRestarting && !pagedAt.containsKey(notification.group())) {
        throw new Violation("a restart opens an incident", Notification.name(alert));
      }
    }
    if (pages.isEmpty()) {
      pagedAt.remove(notification.group());
    } else {
      pagedAt.putIfAbsent(notification.group(), clock.instant());
    }
    pages.stream()
        .filter(alert -> !pager.openAlerts().contains(alert))
        .map(alert -> alert.get("component"))
        .forEach(id -> {
          owed.keySet().removeIf(fault -> rules.isOrNeeds(fault.component(), id));
          onCall.endAcknowledgement(id); // it covered only what had paged
        });
  }

  private void checkNothingIsResolvedEarly(List<Map<String, String>> firing) {
    Set<Fault> heard = new HashSet<>();
    ages.forEach((fault, age) -> {
      Set<String> own = groups.computeIfAbsent(fault, first -> new HashSet<>());
      boolean hadAlert = !own.isEmpty();
      own.removeIf(group ->
          firing.stream().noneMatch(one -> isAbout(one, fault) && group.equals(group(one))));
      // A young fault may match the alert of an earlier one, whose end is under way.
      boolean isHeard =
          age > MAX_DELAY_STEPS
              && hadAlert
              && hasOneReceiver
              && hasAlert(pager.openAlerts(), fault);
      if ((hadAlert && own.isEmpty() && !onCall.isInMaintenance(fault))
          || (hadAlert
              && !isHeard
              && atPager.contains(fault)
              && onCall.unexpected(seen).contains(fault))) {
        throw new Violation("resolved while it lasts", fault);
      }
      if (isHeard) {
        heard.add(fault);
      }
      firing.stream()
          .filter(alert -> age > 0 && names(alert, fault))
          .forEach(alert -> own.add(group(alert)));
    });
    atPager = heard;
  }

  private static String group(Map<String, String> alert) {
    return alert.getOrDefault("service", "");
  }

  /** Returns whether the annotations of a firing alert name a fault. */
  private boolean names(Map<String, String> alert, Fault fault) {
    String targets = alertmanager.annotation(alert, "targets");
    return isAbout(alert, fault)
        && alertmanager.annotation(alert, "checks").contains(fault.check() + " is ")
        && (!fault.isOfTarget() || targets.isEmpty() || targets.contains(fault.place()));
  }

  /** Checks promises 2 to 4 for an outage that nobody has muted. */
  private void checkPaged(Fault fault, List<Map<String, String>> audible) {
    boolean hasFailingDependency =
        seen.faults().stream()
            .map(Fault::component)
            .anyMatch(other ->
                !other.equals(fault.component()) && rules.isOrNeeds(fault.component(), other));
    if (owed.containsKey(fault)
        && (!hasFailingDependency
            || audible.stream()
                .anyMatch(alert -> names(alert, fault) && severity(alert) == Rating.CRITICAL))) {
      throw new Violation(owed.get(fault), fault);
    }
    Instant start =
        firstSeen.entrySet().stream()
            .filter(one ->
                fault.isOfTarget()
                    ? one.getKey().equals(fault)
                    : one.getKey().component().equals(fault.component())
                        && one.getKey().check().equals(fault.check()))
            .map(Map.Entry::getValue)
            .min(Comparator.naturalOrder())
            .orElse(Instant.EPOCH);
    if (!hasFailingDependency
        && audible.stream()
            .filter(alert -> alert.get("component").equals(fault.component()))
            .allMatch(alert ->
                pagedAt
                    .getOrDefault(routing.group(alert), Instant.EPOCH)
                    .plus(SAME_FAULT)
                    .isBefore(start))) {
      throw new Violation("a later fault opens no incident", fault);
    }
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
      if (recurring.equals(Optional.of(fault)) || mayBeRestart(fault)) {
        continue;
      }
      if (isRated.test(fault)
          && !isOfAcknowledgedNode(fault)
          && (!isReported(audible, fault) || newSinceAcknowledged.containsKey(fault))) {
        throw new Violation("not notified", fault);
      }
      if (isRated.test(fault) && seen.severity(fault) == Rating.CRITICAL) {
        checkPaged(fault, audible);
      }
    }
  }

  /** An instance of web may be down for five minutes after its total outage has paged. */
  private boolean mayBeRestart(Fault fault) {
    return fault.component().equals("web")
        && fault.check().equals("up")
        && seen.faults().contains(Shop.TOTAL_ERRORS)
        && alertmanager.firing().stream()
            .anyMatch(alert -> names(alert, Shop.TOTAL_ERRORS) && !alert.containsKey("cause"))
        && seen.faultsOf("web").stream()
            .filter(one -> one.check().equals("up"))
            .anyMatch(one -> ages.getOrDefault(one, 0) <= RESTART_STEPS + MAX_DELAY_STEPS);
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
    Set<Fault> recent =
        seen.with(severity(alert) == Rating.CRITICAL ? lastSeen.keySet() : Set.of()).faults();
    return recent.stream().anyMatch(fault -> isAbout(alert, fault))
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
