package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState.Tracked;
import dev.panopticon.prometheus.internal.alerting.AlertState.Action;
import dev.panopticon.prometheus.internal.alerting.AlertState.Event;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Finds the {@linkplain AlertState state} and the event of each alert of one component in a round.
 *
 * <p>The component has at most one alert for each loss of nodes, and one for all its other faults.
 * That one is divided while the component has both a fault of its own and symptoms of another
 * incident. New faults go to the alert that {@link #nodesOfNewFaults} names.
 */
final class ComponentAlerts {
  /** Alerts that were found in Alertmanager may be two for one fault. The worse one stays. */
  private static final Comparator<Alert> WORST =
      Comparator.comparing(Alert::severity).thenComparing(alert -> alert.name().reopened());

  private final Context context;
  private final ComponentStatus component;
  private final String id;
  private final List<CheckStatus> failing;

  /** The failing checks whose fault was measured in this round. */
  private final List<CheckStatus> fresh;

  private final List<String> explaining;
  private final List<String> missed;
  private final List<Finding> findings = new ArrayList<>();

  /**
   * The state of one round, which all components share.
   *
   * @param ungrouped the alerts that would fire if each were lowered regardless of its group
   * @param after the alerts that fire after the round, of the components that are done
   */
  record Context(
      Round round,
      Incidents incidents,
      IncidentGroups groups,
      SourceState source,
      NodeFaults nodes,
      AlertSeverities severities,
      Acknowledgements acknowledgements,
      AlertTexts texts,
      Collection<Alert> ungrouped,
      Collection<Alert> after,
      Instant now) {}

  /**
   * The result of a round for one alert.
   *
   * @param name the labels that the round calls for; a healthy severity calls for no alert
   */
  private record Finding(
      Optional<Alert> open, AlertState state, Alert.Name name, AlertEvidence evidence) {
    Rating before() {
      return open.map(Alert::severity).orElse(Rating.HEALTHY);
    }

    /** Returns the severity with which the alert fires after the round. */
    Rating after() {
      return switch (state.on(change())) {
        case NONE, END -> Rating.HEALTHY;
        case FIRE -> name.severity();
        case RELABEL, UPDATE, KEEP -> before();
      };
    }

    boolean hasJoined() {
      return !name.cause().isEmpty();
    }

    boolean moves() {
      return open.filter(alert -> !alert.name().cause().equals(name.cause())).isPresent();
    }

    Event change() {
      if (name.severity().isHealthy()) {
        return Event.OVER;
      }
      if (name.severity() == before()) {
        return Event.SAME;
      }
      return name.severity().isWorseThan(before()) ? Event.WORSE : Event.BETTER;
    }
  }

  /** The failing checks that an alert is about. */
  private enum Part {
    /** Those of some lost nodes. It cannot begin or get worse. */
    OLD_NODES,
    /** Those that another incident explains. */
    SYMPTOMS,
    /** All that no other alert of the component reports. */
    REST
  }

  private ComponentAlerts(Context context, ComponentStatus component, boolean hasAlerts) {
    this.context = context;
    this.component = component;
    this.id = component.component().id();
    this.failing = component.troubled().stream().filter(context.source()::showsFault).toList();
    this.fresh = failing.stream().filter(check -> !check.freshFault().isHealthy()).toList();
    this.missed = context.nodes().missedBy(component);
    boolean beginsWithNodes =
        !hasAlerts
            && component.own() == Rating.WARNING
            && context.incidents().onlyReportsLostNodes(id);
    this.explaining = context.nodes().explaining(component, beginsWithNodes);
  }

  /** Returns the alerts that fire after the round, given those that fired before it. */
  static List<Alert> next(Context context, ComponentStatus component, List<Alert> open) {
    ComponentAlerts alerts = new ComponentAlerts(context, component, !open.isEmpty());
    return alerts.takenInByNodes(open).orElseGet(() -> alerts.next(open));
  }

  /** Moves an alert that began before its node was known to be lost, unless that would lower it. */
  private Optional<List<Alert>> takenInByNodes(List<Alert> open) {
    if (open.size() != 1 || explaining.isEmpty() || !context.groups().isTakenIn(component)) {
      return Optional.empty();
    }
    Alert own = open.get(0);
    if (!own.name().nodes().isEmpty()
        || !own.evidence().unseen(component, context.source()).isHealthy()) {
      return Optional.empty();
    }
    return new ComponentAlerts(context, component, true)
        .next(List.of()).stream()
            .filter(moved -> !own.severity().isWorseThan(moved.severity()))
            .map(moved -> List.of(moved.startedAt(own.startsAt())))
            .findFirst();
  }

  private List<Alert> next(List<Alert> open) {
    Optional<Alert> joined = open.stream().filter(Alert::hasJoined).max(WORST);
    boolean isDivided = isInTwoIncidents(joined, open);
    if (isDivided) {
      findings.add(find(List.of(), joined, Part.SYMPTOMS));
    }
    Map<List<String>, Alert> byNodes = new LinkedHashMap<>();
    for (Alert alert : open) {
      if (!isDivided || !alert.hasJoined()) {
        byNodes.merge(alert.name().nodes(), alert, BinaryOperator.maxBy(WORST));
      }
    }
    List<String> nodes = nodesOfNewFaults(byNodes.keySet());
    Optional<Alert> receiving = Optional.ofNullable(byNodes.remove(nodes));
    byNodes.forEach((lost, alert) -> findings.add(find(lost, Optional.of(alert), Part.OLD_NODES)));
    Finding last = find(nodes, receiving, Part.REST);
    if (nodes.isEmpty() && receiving.isPresent() && last.after().isHealthy()) {
      // The component's own alert ends, and hands the faults of lost nodes over without a gap.
      findings.clear();
      List<Alert> rest = new ArrayList<>(byNodes.values());
      joined.filter(alert -> isDivided).ifPresent(rest::add);
      return next(rest);
    }
    findings.add(last);
    return findings.stream()
        .flatMap(finding -> apply(finding).stream())
        .sorted(Comparator.comparing(Alert::startsAt))
        .toList();
  }

  /**
   * Returns whether the component has a fault of its own besides its symptoms of another incident.
   * Whichever comes second gets an alert of its own, and leaves the first one alone.
   */
  private boolean isInTwoIncidents(Optional<Alert> joined, List<Alert> open) {
    Optional<Alert> own =
        open.stream().filter(one -> one.name().nodes().isEmpty() && !one.hasJoined()).max(WORST);
    if (joined.isPresent()) {
      return own.isPresent()
          || (context.groups().isOpen(joined.get().name().cause())
              && context.groups().ofSameReason(id, joined).isEmpty()
              && fresh.stream()
                  .anyMatch(check -> !isSymptom(check) && !joined.get().evidence().has(check)));
    }
    return own.isPresent()
        && failing.stream().anyMatch(check -> !isSymptom(check))
        && fresh.stream()
            .filter(check -> isSymptom(check) && !own.get().evidence().has(check))
            .map(check -> context.severities().of(component, check))
            .anyMatch(
                severity ->
                    severity.isWorseThan(own.get().severity())
                        && context.groups().of(component, severity, joined).isPresent());
  }

  private boolean isSymptom(CheckStatus check) {
    return !component.explainedBy(check).isEmpty();
  }

  /**
   * Returns the nodes of the alert that gets new faults; none for the component's own alert. While
   * that fires it gets them all, because its group would be reported as resolved if it moved.
   */
  private List<String> nodesOfNewFaults(Collection<List<String>> open) {
    if (explaining.isEmpty() || open.contains(List.of())) {
      return List.of();
    }
    List<String> newlyLost = new ArrayList<>(explaining);
    open.forEach(newlyLost::removeAll);
    return open.stream()
        .filter(nodes -> newlyLost.isEmpty() && !Collections.disjoint(nodes, explaining))
        .reduce((earlier, later) -> later)
        .orElse(newlyLost);
  }

  private Finding find(List<String> nodes, Optional<Alert> open, Part part) {
    AlertEvidence last = open.map(Alert::evidence).orElse(AlertEvidence.NONE);
    Optional<String> group =
        part == Part.SYMPTOMS
            ? context.groups().of(component, component.own(), open)
            : Optional.empty();
    List<CheckStatus> checks =
        failing.stream()
            .filter(check -> nodes.isEmpty() ? !isReported(check) : isOf(nodes, last, check))
            .filter(check -> part != Part.SYMPTOMS || (group.isPresent() && isSymptom(check)))
            .toList();
    AlertEvidence evidence =
        (nodes.isEmpty() ? last : withoutRecovered(last, nodes))
            .next(component, context.source(), checks, !nodes.isEmpty(), context.now());

    Rating before = open.map(Alert::severity).orElse(Rating.HEALTHY);
    Rating inherited = context.severities().inherited(component);
    if (part == Part.SYMPTOMS
        || (nodes.isEmpty()
            ? !inherited.isWorseThan(worst())
            : Collections.disjoint(nodes, missed))) {
      inherited = Rating.HEALTHY;
    }
    Rating shown = inherited;
    Rating due = context.severities().freshInherited(component, inherited);
    boolean isFresh =
        !due.isHealthy() || checks.stream().anyMatch(check -> !check.freshFault().isHealthy());
    for (CheckStatus check : checks) {
      shown = Rating.worst(shown, check.rating());
      if (open.isEmpty() || !isReported(check)) {
        due = Rating.worst(due, context.severities().of(component, check));
      }
    }
    // An alert without checks of its own is about a dependency, a member or an aftermath.
    Rating unseen =
        last.checks().isEmpty() && context.severities().hidesInherited(component)
            ? before
            : evidence.unseen(component, context.source());
    Rating severity =
        Rating.worst(
            part == Part.OLD_NODES ? Rating.HEALTHY : due,
            Rating.best(before, Rating.worst(shown, unseen)));

    String cluster = context.round().status().cluster().id();
    String cause = "";
    if (part == Part.SYMPTOMS) {
      cause =
          group
              .filter(any -> open.isEmpty() || isMeasured(severity))
              .or(() -> open.map(alert -> alert.name().cause()))
              .orElse("");
    } else if (nodes.isEmpty() && findings.stream().noneMatch(Finding::hasJoined)) {
      cause = causeToJoin(open, severity);
    }
    Alert.Name name =
        open.map(Alert::name)
            .orElseGet(() -> new Alert.Name(cluster, id, severity))
            .with(severity, nodes, cause);
    if (context.groups().observers().wouldRepeat(name, component, context.now())) {
      // It neither begins in that group, nor moves there, nor gets worse there.
      String joined = open.map(alert -> alert.name().cause()).orElse("");
      name =
          name.with(
              joined.equals(cause) ? Rating.best(before, severity) : Rating.HEALTHY, nodes, joined);
    }
    boolean isUnseen = !before.isWorseThan(unseen) && before.isWorseThan(shown);
    AlertState state = state(open, name, isUnseen);
    boolean isHeld = state == AlertState.FIRING && !isFresh && isBrief(evidence);
    return new Finding(open, isHeld ? AlertState.HELD : state, name, evidence);
  }

  /**
   * A check that hovers, is in maintenance or was removed would keep an alert too severe for hours.
   */
  private boolean isBrief(AlertEvidence evidence) {
    return evidence.removedSince().isEmpty()
        && component.checks().stream()
            .filter(evidence::has)
            .allMatch(check -> check.check().hover().isZero() && check.maintenance().isEmpty());
  }

  /** The maintenance of another node does not hide that these nodes are back. */
  private AlertEvidence withoutRecovered(AlertEvidence evidence, List<String> nodes) {
    AlertEvidence rest = evidence;
    for (CheckStatus check : component.checks()) {
      if (rest.has(check)
          && !context.source().hides(check)
          && check.rating().isHealthy()
          && context.nodes().passOn(check, nodes)) {
        rest = rest.without(check.check().id());
      }
    }
    return rest;
  }

  /** Returns whether a failing check belongs to the alert about some nodes, which may be back. */
  private boolean isOf(List<String> nodes, AlertEvidence last, CheckStatus check) {
    if (!Collections.disjoint(nodes, explaining) || context.nodes().failsOn(check, nodes)) {
      return true;
    }
    boolean mayMissThem =
        (missed.isEmpty() || !Collections.disjoint(nodes, missed))
            && (check.check().countsNodes().isPresent() || !context.nodes().passOn(check, nodes));
    return last.has(check)
        && (mayMissThem || check.rating().isWorseThan(check.measured().rating()));
  }

  /** Returns whether an alert about lost nodes reports a check at its rating. */
  private boolean isReported(CheckStatus check) {
    return findings.stream()
        .anyMatch(one -> one.evidence().has(check) && !check.rating().isWorseThan(one.after()));
  }

  private Rating worst() {
    return findings.stream().map(Finding::after).reduce(Rating.HEALTHY, Rating::worst);
  }

  /**
   * Returns the group of a cause, or an empty string. An alert shares it for as long as the
   * component is not to blame for any fault itself. It only moves while its fault is measured.
   */
  private String causeToJoin(Optional<Alert> open, Rating severity) {
    Optional<String> shared = context.groups().ofSameReason(id, open);
    if (shared.isPresent()) {
      return shared.get();
    }
    if (open.isPresent()) {
      String joined = open.get().name().cause();
      // A critical cause may inhibit a warning that joins it, which would then seem resolved.
      boolean isKnownWarning = severity != Rating.CRITICAL && open.get().hasNotified(context.now());
      // To leave a group in which the cause has never fired would only repeat the notification.
      boolean stays =
          joined.isEmpty()
              ? isKnownWarning || !context.groups().isTakenIn(component)
              : context.severities().isWaiting(joined);
      if (stays || !isMeasured(severity)) {
        return joined;
      }
    }
    boolean isInGap =
        open.filter(Alert::hasJoined).isPresent() && context.source().cause().isPresent();
    return isInGap || fresh.stream().allMatch(this::isSymptom)
        ? context.groups().of(component, severity, open).orElse("")
        : "";
  }

  /** Returns whether the samples of this round show a fault that is at least this severe. */
  private boolean isMeasured(Rating severity) {
    return fresh.stream().anyMatch(check -> !severity.isWorseThan(check.freshFault()));
  }

  private AlertState state(Optional<Alert> open, Alert.Name name, boolean isUnseen) {
    if (open.isEmpty()) {
      return isPending(name) ? AlertState.PENDING : AlertState.INACTIVE;
    }
    Rating before = open.get().severity();
    if (isUnseen) {
      return AlertState.UNSEEN;
    } else if (context.acknowledgements().holds(id, before)) {
      return AlertState.ACKNOWLEDGED;
    } else if (context.severities().isRecovering(component, before)) {
      return AlertState.RECOVERING;
    } else if (context.groups().keeps(open.get().name(), component)) {
      return AlertState.ATTACHED;
    }
    return before == Rating.CRITICAL && isWithCritical(name)
        ? AlertState.GROUPED
        : AlertState.FIRING;
  }

  private boolean isPending(Alert.Name name) {
    if (name.nodes().isEmpty()) {
      // An alert that begins before its node is known to be lost would stay in a group of its own.
      return name.severity() == Rating.WARNING
          && context.acknowledgements().exceeded(id).isEmpty()
          && (context.nodes().isChanging(component) || context.source().delaysOutage(component));
    }
    if (name.severity() == Rating.WARNING && isReportedByNodes(name)) {
      return true;
    }
    if (findings.stream()
        .anyMatch(
            one -> one.name().fault().equals(name.fault()) && one.after() == Rating.CRITICAL)) {
      return true; // its symptoms have an alert in that group already
    }
    // A further node that changes no severity waits for hold times and for maintenance to end.
    return !name.severity().isWorseThan(worst())
        && (isInMaintenance()
            || component.checks().stream()
                .anyMatch(check -> check.measured().rating().isWorseThan(component.own())));
  }

  /** Returns whether a team already has a critical alert for these nodes, which explain all. */
  private boolean isReportedByNodes(Alert.Name name) {
    Acknowledgements acknowledgements = context.acknowledgements();
    return acknowledgements.exceeded(id).isEmpty()
        && !context.nodes().explaining(component, false).isEmpty()
        && criticalOfNodes(name)
            .filter(other -> context.groups().isOfTeam(other, id))
            .map(other -> acknowledgements.at(other.component()))
            .anyMatch(at -> at.isEmpty() || at.equals(acknowledgements.at(id)));
  }

  private boolean isWithCritical(Alert.Name name) {
    return !name.cause().isEmpty() || criticalOfNodes(name).findAny().isPresent();
  }

  private Stream<Alert.Name> criticalOfNodes(Alert.Name name) {
    return context.ungrouped().stream()
        .map(Alert::name)
        .filter(other -> other.severity() == Rating.CRITICAL && !other.component().equals(id))
        .filter(other -> !name.nodes().isEmpty() && other.nodes().equals(name.nodes()));
  }

  private boolean isInMaintenance() {
    return Acknowledgements.isInMaintenance(id, context.round());
  }

  /** Looks up the transition of an alert, and returns the alert that fires after it. */
  private Optional<Alert> apply(Finding finding) {
    Optional<Instant> exceeded = context.acknowledgements().exceeded(id);
    Optional<Instant> newFault =
        exceeded.filter(at -> mustReport(finding, at)).or(() -> laterFault(finding));
    Event event = finding.change();
    if (event == Event.WORSE) {
      newFault = exceeded;
    } else if (newFault.isPresent()) {
      event = Event.NEW_FAULT;
    } else if (!finding.after().isHealthy() && finding.moves()) {
      event = Event.OTHER_CAUSE;
    }
    Alert.Name name =
        finding.name().begun(finding.after(), newFault, context.round().status().cluster());
    Action action = finding.state().on(event);
    return switch (action) {
      case NONE, END -> Optional.empty();
      case FIRE, RELABEL -> Optional.of(alert(finding, name, start(finding, event), action));
      case UPDATE, KEEP ->
          finding.open().map(open -> alert(finding, open.name(), open.startsAt(), action));
    };
  }

  /**
   * Returns whether an alert must be reopened for a fault that exceeds an acknowledgement. This is
   * the worst alert, unless another begins anyway or has reported the fault already.
   */
  private boolean mustReport(Finding finding, Instant acknowledged) {
    List<Finding> firing = findings.stream().filter(one -> !one.after().isHealthy()).toList();
    return firing.stream()
            .noneMatch(
                one ->
                    one.change() == Event.WORSE
                        || one.name().reopened().equals(acknowledged.toString()))
        && firing.stream()
            .filter(one -> !one.hasJoined() || firing.stream().allMatch(Finding::hasJoined))
            .reduce((one, other) -> one.after().isWorseThan(other.after()) ? one : other)
            .equals(Optional.of(finding));
  }

  /**
   * Returns the start of a fault that an old alert of the same severity, such as one for a full
   * disk, must not swallow. Checks that start to fail close together are one fault.
   */
  private Optional<Instant> laterFault(Finding finding) {
    if (finding.name().severity() == Rating.UNKNOWN
        || finding.change() != Event.SAME
        || !finding.name().nodes().isEmpty()
        || isInMaintenance()) {
      return Optional.empty();
    }
    Round round = context.round();
    Instant began = finding.open().orElseThrow().startsAt();
    Instant limit =
        context
            .incidents()
            .returnedAt(id)
            .filter(began::isBefore)
            .orElse(began)
            .plus(round.status().cluster().together());
    return round.state().faults().stream()
        .filter(fault -> fault.component().equals(id) && !fault.isFirstSeen())
        .filter(fault -> finding.evidence().checks().containsKey(fault.check()))
        .filter(fault -> fresh.stream().anyMatch(check -> check.check().id().equals(fault.check())))
        .filter(
            fault -> fault.since().isAfter(limit) && hasTurned(fault, finding.name().severity()))
        .map(Fault::since)
        .max(Comparator.naturalOrder())
        .filter(start -> !finding.name().reopened().equals(start.toString()));
  }

  /**
   * Returns false for a check that had this rating before, and has only reached another instance.
   */
  private boolean hasTurned(Fault fault, Rating severity) {
    Tracked check = context.round().state().subjects().get(Subject.check(id, fault.check()));
    return check != null
        && check.standing().rating() == severity
        && !check.standing().since().isBefore(fault.since())
        && fault.causes().isEmpty();
  }

  /**
   * Alertmanager skips group_wait for an old alert. So one that may share its notification starts
   * now, and one that moves keeps its start, to arrive before its old group is resolved.
   */
  private Instant start(Finding finding, Event event) {
    if (finding.moves() && laterFault(finding).isEmpty()) {
      return finding.open().orElseThrow().startsAt();
    }
    boolean isAlone = finding.name().fault().equals(id) && !context.severities().isGuessed(id);
    return isAlone && findings.size() == 1 && event != Event.NEW_FAULT
        ? context.texts().start(component, finding.after())
        : context.now();
  }

  private Alert alert(Finding finding, Alert.Name name, Instant start, Action action) {
    AlertTexts texts = context.texts();
    Rating severity = name.severity();
    boolean isHeld =
        action == Action.KEEP
            || (finding.evidence().unseen(component, context.source()) == severity
                && failing.stream().noneMatch(check -> check.rating() == severity));
    List<String> gone =
        name.nodes().isEmpty()
            ? explaining
            : name.nodes().stream().filter(missed::contains).toList();
    Alert.Notes notes =
        finding
            .open()
            .filter(open -> isHeld)
            .map(open -> texts.held(open.notes(), component, finding.evidence()))
            .orElseGet(() -> texts.notes(component, severity, gone, start));
    return new Alert(name, start, notes, finding.evidence());
  }
}
