package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.internal.incident.Incidents;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Builds the alerts that are firing after each round. Not thread-safe. */
final class AlertRules {
  private final AlertSettings settings;
  private final Acknowledgements acknowledgements;
  private final RemovedRules removed = new RemovedRules();
  private Map<String, Instant> partlyDownSince = Map.of();
  private Optional<Instant> sourceFailsSince = Optional.empty();
  private Optional<Instant> lastUnanswered = Optional.empty();

  AlertRules(AlertSettings settings, Acknowledgements acknowledgements) {
    this.settings = settings;
    this.acknowledgements = acknowledgements;
  }

  /**
   * Returns the alerts that are firing after a round.
   *
   * @param firing those that were firing before it
   */
  List<Alert> next(Round round, Collection<Alert> firing, Duration betweenRounds, Instant now) {
    ClusterStatus status = round.status();
    Incidents incidents = Incidents.of(round.state().faults());
    SourceState source = new SourceState(status);
    removed.update(round, source, now);
    NodeFaults nodes =
        new NodeFaults(round, source, partlyDownSince, settings.nodeGrace(betweenRounds), now);
    partlyDownSince = nodes.partlyDownSince();
    AlertSeverities severities =
        new AlertSeverities(
            round,
            source,
            acknowledgements,
            firing,
            settings.withAffected(),
            isWarmingUp(source, now));
    List<Alert> ungrouped = new ArrayList<>();
    List<Alert> alerts = new ArrayList<>();
    AlertTexts texts = new AlertTexts(round);
    ComponentAlerts.Context context =
        new ComponentAlerts.Context(
            round,
            incidents,
            new IncidentGroups(round, incidents, severities, acknowledgements, firing, alerts),
            source,
            nodes,
            severities,
            acknowledgements,
            texts,
            ungrouped,
            alerts,
            now);
    // The critical alerts about the same nodes are lowered together, which takes a trial.
    if (firing.stream()
        .anyMatch(one -> one.severity() == Rating.CRITICAL && !one.name().nodes().isEmpty())) {
      addAlerts(context, firing);
      ungrouped.addAll(alerts);
      alerts.clear();
    }
    addAlerts(context, firing);
    return alerts;
  }

  private void addAlerts(ComponentAlerts.Context context, Collection<Alert> firing) {
    ClusterStatus status = context.round().status();
    Collection<Alert> alerts = context.after();
    Instant now = context.now();
    SourceState source = context.source();
    Map<String, List<Alert>> open = new LinkedHashMap<>();
    for (Alert alert : firing) {
      // Left without checks, it would be taken for the alert of a dependency that cannot be seen.
      if (source.cause().isPresent() && isDisabled(alert, status.cluster())) {
        continue;
      }
      open.computeIfAbsent(alert.name().component(), id -> new ArrayList<>())
          .add(alert.with(removed.correct(alert.name(), alert.evidence(), status.cluster(), now)));
    }
    source(context, take(open, RootCause.SOURCE)).ifPresent(alerts::add);
    // Causes come first, because other alerts may join their groups. That includes those that have
    // recovered, whose alerts may stay. The components that have joined a group come after them.
    Set<String> joined =
        firing.stream()
            .map(Alert::name)
            .filter(name -> !name.cause().isEmpty())
            .map(Alert.Name::component)
            .collect(Collectors.toSet());
    List<ComponentStatus> components = new ArrayList<>(status.components());
    components.sort(
        Comparator.comparing(
                (ComponentStatus one) ->
                    one.role() != Role.ROOT_CAUSE
                        && (!one.rating().isHealthy() || joined.contains(one.component().id())))
            .thenComparing(one -> joined.contains(one.component().id()))
            .thenComparing(context.incidents()::hasRecentlyLostSymptoms));
    for (ComponentStatus component : components) {
      String id = component.component().id();
      List<Alert> own = take(open, id);
      if (!own.isEmpty() || !component.rating().isHealthy()) {
        alerts.addAll(ComponentAlerts.next(context, component, own));
      }
      if (own.isEmpty() && component.troubled().isEmpty() && !source.affects(component)) {
        acknowledgements.forget(id);
      }
    }
    open.values().stream()
        .flatMap(List::stream)
        .forEach(alert -> removed(alert, status.cluster(), now).ifPresent(alerts::add));
  }

  /** Returns whether all checks of an alert are disabled, and no silence would hide its end. */
  private boolean isDisabled(Alert alert, Cluster rules) {
    String id = alert.name().component();
    Collection<String> checks = alert.evidence().checks().keySet();
    return !checks.isEmpty()
        && checks.stream().allMatch(check -> rules.isDisabled(id + "/" + check))
        && !acknowledgements.holds(id, alert.severity());
  }

  /**
   * Returns whether the source has just come back without any sample. Prometheus does that after a
   * restart without its data, which must not look like an outage of every component.
   */
  private boolean isWarmingUp(SourceState source, Instant now) {
    if (source.isUnanswered()) {
      lastUnanswered = Optional.of(now);
      return false;
    }
    lastUnanswered =
        lastUnanswered.filter(
            last ->
                source.isEmpty()
                    && !last.isAfter(now)
                    && now.isBefore(last.plus(settings.sourceWarmUp())));
    return lastUnanswered.isPresent();
  }

  private static List<Alert> take(Map<String, List<Alert>> open, String id) {
    List<Alert> alerts = open.remove(id);
    return alerts == null ? List.of() : alerts;
  }

  private Optional<Alert> source(ComponentAlerts.Context context, List<Alert> open) {
    Optional<RootCause> cause = context.source().cause();
    Optional<Alert> firing = open.stream().findFirst();
    Instant now = context.now();
    Instant since = sourceFailsSince.filter(start -> !start.isAfter(now)).orElse(now);
    sourceFailsSince = cause.map(failing -> since);
    if (cause.isEmpty()) {
      return firing.filter(alert -> acknowledgements.holds(RootCause.SOURCE, alert.severity()));
    }
    Alert.Notes notes = context.texts().source(cause.get());
    if (firing.isPresent()) {
      // While only hold times keep it open, the reasons would be about those.
      return context.source().isFailingNow() ? Optional.of(firing.get().with(notes)) : firing;
    }
    boolean isDue =
        context.source().isFailingNow() && !now.isBefore(since.plus(settings.sourceGrace()));
    // It starts now, because Alertmanager skips group_wait for an alert that is already old.
    Cluster cluster = context.round().status().cluster();
    Alert.Name name = new Alert.Name(cluster.id(), RootCause.SOURCE, Rating.UNKNOWN);
    return isDue && isSourceReported(context.round(), context.source())
        ? Optional.of(new Alert(name.begun(Rating.UNKNOWN, Optional.empty(), cluster), now, notes))
        : Optional.empty();
  }

  /** Returns false if maintenance silences all checks that the source leaves unanswered. */
  private static boolean isSourceReported(Round round, SourceState source) {
    for (ComponentStatus component : round.status().components()) {
      for (CheckStatus check : component.checks()) {
        Subject subject = Subject.check(component.component().id(), check.check().id());
        Tracked tracked = round.state().subjects().get(subject);
        boolean isOfSource = source.isEmpty() || !(check.isAnswered() || check.isRejected());
        if (isOfSource && tracked != null && !tracked.told().isHealthy()) {
          return true;
        }
      }
    }
    return round.status().cluster().queries().isEmpty();
  }

  /** Keeps the alert of a failing component that is no longer in the rules, for a limited time. */
  private static Optional<Alert> removed(Alert alert, Cluster cluster, Instant now) {
    AlertEvidence evidence = alert.evidence().removed(now);
    Instant end = evidence.removedSince().orElse(now).plus(AlertEvidence.OUTLIVES_COMPONENT);
    return now.isBefore(end) && !evidence.checks().isEmpty()
        ? Optional.of(
            alert
                .with(evidence)
                .with(AlertTexts.removed(alert.notes(), alert.name().component(), cluster)))
        : Optional.empty();
  }
}
