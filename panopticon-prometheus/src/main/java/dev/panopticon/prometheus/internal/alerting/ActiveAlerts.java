package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.incident.SentLabels;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The firing alerts of one cluster, and those that were resolved recently. Thread-safe. */
public final class ActiveAlerts {
  /** The name of all alerts about faults, so that none changes its name while it is firing. */
  public static final String ALERT_NAME = "ClusterTrouble";

  /** How long a resolved alert is repeated if Alertmanager may not have reported it. */
  static final Duration KEEPS_RESOLVED = Duration.ofMinutes(15);

  private final AlertSettings settings;
  private final DeliveredIncidents incidents;
  private final Map<Alert.Name, Alert> firing = new LinkedHashMap<>();
  private final Map<Alert.Name, Resolved> resolved = new LinkedHashMap<>();
  private final RestoredAlerts restored = new RestoredAlerts();
  private final NewFindings findings = new NewFindings();

  /** The alerts that were silenced when they were last listed, and may have ended since. */
  private final Set<Alert.Name> silenced = new HashSet<>();

  /**
   * The alerts whose end could not be sent in time. After a crash, Alertmanager never reports it.
   */
  private final Set<Alert.Name> endedLate = new HashSet<>();

  /** The checks that each firing alert has had. It can outlast them all, as under a silence. */
  private final Map<Alert.Name, Set<String>> reported = new HashMap<>();

  private long changes;
  private long acceptedChanges;
  private boolean isSent;
  private @Nullable Round last;
  private Instant firstRoundAt = Instant.EPOCH;
  private Instant lastRoundAt = Instant.EPOCH;
  private Duration betweenRounds = Duration.ZERO;

  /** Creates it without alerts. */
  public ActiveAlerts(AlertSettings settings) {
    this.settings = settings;
    this.incidents = new DeliveredIncidents(settings);
  }

  /**
   * An alert that has ended.
   *
   * @param change the value of {@link Notice#changes} with which it ended
   */
  record Resolved(Alert alert, Instant at, long change) {}

  /** The alert that fires for as long as the rounds of a cluster keep arriving. */
  record Heartbeat(String cluster, Instant since) {}

  /**
   * The alerts that an Alertmanager should get.
   *
   * @param changes grows with the first round, and whenever an alert begins or ends, its cause gets
   *     a new reason, or a check of its component begins to fail or passes again
   */
  record Notice(
      long changes, List<Alert> firing, List<Resolved> resolved, Optional<Heartbeat> heartbeat) {
    Notice withFiring(List<Alert> others) {
      return new Notice(changes, others, resolved, heartbeat);
    }

    Notice withResolved(List<Resolved> others) {
      return new Notice(changes, firing, others, heartbeat);
    }

    Notice withoutHeartbeat() {
      return new Notice(changes, firing, resolved, Optional.empty());
    }
  }

  AlertSettings settings() {
    return settings;
  }

  /**
   * Updates the alerts from the latest round. Returns whether there are changes to send.
   *
   * @param acknowledged the acknowledgements that were in effect before the round
   */
  public synchronized boolean update(
      Round round, Collection<AcknowledgedFaults> acknowledged, Instant machineTime) {
    Instant now = machineTime.truncatedTo(ChronoUnit.MILLIS);
    long before = changes;
    if (last == null) {
      firstRoundAt = now;
      restored.addAllBefore(round);
      changes++;
    } else {
      betweenRounds = Duration.between(lastRoundAt, now);
      // Until then, the alerts that must be reopened may still be waiting to be adopted.
      if (isSent) {
        incidents.forgetAcknowledgements(last);
      }
    }
    last = round;
    lastRoundAt = now;
    // Alertmanager has not reported an end that it never got, or that was under any silence.
    resolved.forEach((name, end) -> {
      if ((isUnsent(end, now) || silenced.contains(name))
          && firing.keySet().stream().noneMatch(one -> one.component().equals(name.component()))) {
        incidents.endedUnreported(name.component(), end.at());
      }
    });
    endedLate.retainAll(resolved.keySet());
    resolved.values().stream()
        .filter(end -> isUnsent(end, now) || restored.contains(end.alert().name()))
        .forEach(end -> endedLate.add(end.alert().name()));
    if (isSent) {
      restored.removeAll(resolved.keySet());
    }
    incidents.setLateEnds(endedLate);
    incidents.update(round, acknowledged);
    evaluate(round, now);
    return changes != before;
  }

  private boolean isUnsent(Resolved end, Instant now) {
    return end.change() > acceptedChanges && !now.isBefore(end.at().plus(settings.resendEvery()));
  }

  private void evaluate(Round round, Instant now) {
    Map<Alert.Name, Alert> wanted = new LinkedHashMap<>();
    Set<Alert.Name> withheld = new HashSet<>();
    IncidentAlerts alerts = new IncidentAlerts(round, firing, lastRoundAt);
    for (Incident incident : incidents.all()) {
      for (Alert alert : alerts.of(incident)) {
        // Another replica may have resolved a restored alert, so it must be found or measured
        // first.
        if (!alert.seenAt().equals(Instant.EPOCH) || firing.containsKey(alert.name())) {
          wanted.put(alert.name(), notAfter(alert, now));
        } else {
          withheld.add(alert.name());
        }
      }
    }
    restored.removeAll(wanted.keySet());
    // The restored alerts that have ended are resolved below, as if this run had sent them.
    restored.all().stream()
        .filter(alert -> !withheld.contains(alert.name()) && !resolved.containsKey(alert.name()))
        .forEach(alert -> firing.put(alert.name(), alert));
    boolean hasNews = findings.note(wanted.keySet(), round.status());
    changes += wanted.keySet().equals(firing.keySet()) && !hasNews ? 0 : 1;
    for (Alert alert : firing.values()) {
      if (!wanted.containsKey(alert.name())) {
        Alert ended =
            ResolvedAlerts.of(alert, reported.getOrDefault(alert.name(), Set.of()), round.status());
        resolved.put(alert.name(), new Resolved(notAfter(ended, now), now, changes));
      }
    }
    resolved.keySet().removeAll(wanted.keySet());
    // By then, an Alertmanager that was never told has let the alert expire.
    Instant oldest = now.minus(KEEPS_RESOLVED).minus(settings.lifetime());
    resolved.values().removeIf(ended -> ended.at().isBefore(oldest));
    firing.clear();
    firing.putAll(wanted);
    reported.keySet().retainAll(firing.keySet());
    firing.forEach((name, alert) ->
        reported
            .computeIfAbsent(name, first -> new HashSet<>())
            .addAll(alert.evidence().checks().keySet()));
    silenced.removeIf(name -> !firing.containsKey(name) && !resolved.containsKey(name));
  }

  /** Returns whether the component of an alert, or its cause, is measured as failing. */
  synchronized boolean isFailing(Alert.Name name) {
    return checksOf(name).anyMatch(check -> !name.severity().isWorseThan(check.freshFault()));
  }

  /** Returns whether no query about the component of an alert, or its cause, got an answer. */
  synchronized boolean isUnseen(Alert.Name name) {
    List<CheckStatus> checks = checksOf(name).toList();
    return !checks.isEmpty() && checks.stream().noneMatch(check -> check.measured().isAnswered());
  }

  private Stream<CheckStatus> checksOf(Alert.Name name) {
    ClusterStatus status = Objects.requireNonNull(last).status();
    return Stream.of(name.component(), name.group().cause())
        .flatMap(id -> status.component(id).stream())
        .flatMap(component -> component.checks().stream());
  }

  /** Returns whether an alert was silenced when Alertmanager last listed it. */
  synchronized boolean wasSilenced(Alert.Name name) {
    return silenced.contains(name);
  }

  /**
   * Takes over the alerts that an earlier run of the host application left firing. They continue
   * under their labels, or are resolved, as the latest round requires.
   *
   * @param found the alerts that are firing in an Alertmanager, of any cluster
   */
  synchronized void adopt(List<Alert> found, Instant machineTime) {
    Round round = last;
    if (round == null) {
      return;
    }
    List<Alert> adopted =
        found.stream()
            .filter(alert -> alert.name().cluster().equals(round.status().cluster().id()))
            .filter(alert -> !isSent || !resolved.containsKey(alert.name()))
            .filter(alert -> !isSent || !firing.containsKey(alert.name()))
            .toList();
    if (!isSent) {
      firing.replaceAll((name, own) -> IncidentAlerts.withStartOfReplaced(own, adopted));
    }
    takeOver(adopted, found, round, machineTime);
  }

  /** Returns since when the tracker of this replica has had an alert about the source. */
  synchronized Optional<Instant> blindSince() {
    return blindSince(Objects.requireNonNull(last).state().incidents());
  }

  private static Optional<Instant> blindSince(List<Incident> tracked) {
    return tracked.stream()
        .flatMap(incident -> incident.alerts().stream())
        .filter(alert -> alert.component().equals(RootCause.SOURCE))
        .map(alert -> alert.since().truncatedTo(ChronoUnit.MILLIS))
        .findFirst();
  }

  /** Returns a state of the tracker with the labels under which its alerts are sent. */
  public synchronized TrackerState withSentLabels(TrackerState state) {
    SentLabels sent =
        new SentLabels(incidents.all(), last == null ? Instant.EPOCH : last.status().at());
    Instant at = state.at().orElse(Instant.EPOCH);
    return new TrackerState(
        state.cluster(),
        state.at(),
        state.subjects(),
        state.checks(),
        state.maintenance(),
        state.faults(),
        sent.applyTo(state.incidents(), at),
        state.undelivered());
  }

  /** Returns whether an earlier run of this replica was the only sender of a listed alert. */
  synchronized boolean wasOnlySender(Alert listed) {
    return listed.onlySender().isPresent()
        && listed.onlySender().equals(blindSince(incidents.restored()));
  }

  /**
   * Follows the alerts of other replicas. One for a fault that this replica would report under
   * other labels replaces its own. One whose sender has died or lost its source is taken over.
   *
   * @param found the alerts that are firing in an Alertmanager
   * @param muted those of them that are silenced
   */
  synchronized void follow(List<Alert> found, List<Alert> muted, Instant machineTime) {
    Round round = Objects.requireNonNull(last);
    Set<Alert.Name> listed = found.stream().map(Alert::name).collect(Collectors.toSet());
    Set<Alert.Name> stillSilenced = muted.stream().map(Alert::name).collect(Collectors.toSet());
    silenced.removeIf(name -> listed.contains(name) && !stillSilenced.contains(name));
    List<Alert> adopted = new ArrayList<>();
    for (Alert alert : found) {
      Alert.Name name = alert.name();
      // A later outage must not continue under the labels and the silence of one that is over.
      if (settings.isRecent(alert.seenAt(), machineTime) && !silenced.contains(name)) {
        resolved.computeIfPresent(
            name, (same, end) -> alert.seenAt().isAfter(end.at()) ? null : end);
      }
      if (firing.containsKey(name)
          || resolved.containsKey(name)
          || alert.seenAt().equals(Instant.EPOCH)
          || !name.cluster().equals(round.status().cluster().id())) {
        continue;
      }
      if (incidents.wouldRepeat(alert, isUnlisted(listed, round))
          || alert
              .seenAt()
              .plus(settings.confirmedWithin())
              .plus(betweenRounds)
              .isBefore(lastRoundAt)) {
        adopted.add(alert);
      }
    }
    silenced.addAll(stillSilenced);
    adopted.forEach(alert -> incidents.forgetIfOnlySeenLate(alert, round));
    takeOver(adopted, found, round, machineTime);
  }

  private void takeOver(List<Alert> adopted, List<Alert> found, Round round, Instant machineTime) {
    if (adopted.isEmpty()) {
      return;
    }
    Set<Alert.Name> listed = found.stream().map(Alert::name).collect(Collectors.toSet());
    incidents.takeOver(adopted, isUnlisted(listed, round), round);
    Set<Alert.Name> unsent = new HashSet<>(firing.keySet());
    unsent.removeAll(listed);
    adopted.forEach(alert -> firing.put(alert.name(), alert));
    restored.removeAll(firing.keySet());
    changes++;
    evaluate(round, machineTime.truncatedTo(ChronoUnit.MILLIS));
    resolved.keySet().removeAll(unsent);
  }

  private static Predicate<Incident.Alert> isUnlisted(Set<Alert.Name> listed, Round round) {
    return alert -> !listed.contains(Alert.Name.of(round.status().cluster().id(), alert));
  }

  /** Returns whether the saved state has an alert about which nothing is known yet. */
  synchronized boolean hasRestored() {
    return !restored.all().isEmpty();
  }

  /**
   * Records when an Alertmanager has started. If it lacks a later alert of the saved state, another
   * replica has resolved or replaced that.
   */
  synchronized void markStarted(Instant startedAt) {
    restored.removeSince(startedAt).forEach(resolved::remove);
  }

  /** Records that an Alertmanager may have the alerts, so that none may be dropped silently. */
  synchronized void markSent() {
    isSent = true;
  }

  /** Records that an Alertmanager has restarted since a request, and may not report later ends. */
  synchronized void markRestarted(Instant lastSentAt) {
    resolved.values().stream()
        .filter(end -> end.at().plus(GroupSummaries.UNREPORTED).isAfter(lastSentAt))
        .forEach(end -> endedLate.add(end.alert().name()));
  }

  /** Records that an Alertmanager has accepted a notice. */
  synchronized void markAccepted(Notice notice) {
    isSent = true;
    acceptedChanges = Math.max(acceptedChanges, notice.changes());
  }

  /** Returns the id of the cluster; empty before the first round. */
  synchronized Optional<String> cluster() {
    return Optional.ofNullable(last).map(round -> round.status().cluster().id());
  }

  /** Returns whether rounds have arrived, and the next one is long overdue. */
  synchronized boolean isAbandoned(Instant now) {
    Instant overdue =
        lastRoundAt.plus(settings.heartbeatLifetime()).plus(betweenRounds.multipliedBy(2));
    return last != null && !now.isBefore(overdue);
  }

  /**
   * Handles clocks that differ or were set back: Alertmanager rejects an alert that ends before it
   * starts.
   */
  private static Alert notAfter(Alert alert, Instant now) {
    Instant start = alert.startsAt().truncatedTo(ChronoUnit.MILLIS);
    return alert.startedAt(start.isAfter(now) ? now : start);
  }

  /**
   * Returns the alerts to send now.
   *
   * @param since the time since which the Alertmanager may have missed requests
   */
  synchronized Notice notice(Instant now, Instant since) {
    return new Notice(
        changes,
        firing.values().stream().map(alert -> notAfter(alert, now)).toList(),
        resolved.values().stream()
            .filter(ended -> !ended.at().plus(KEEPS_RESOLVED).isBefore(since))
            .toList(),
        heartbeat(now));
  }

  private Optional<Heartbeat> heartbeat(Instant now) {
    return cluster()
        .filter(id -> settings.withHeartbeat() && !isAbandoned(now))
        .map(id -> new Heartbeat(id, firstRoundAt.isAfter(now) ? now : firstRoundAt));
  }
}
