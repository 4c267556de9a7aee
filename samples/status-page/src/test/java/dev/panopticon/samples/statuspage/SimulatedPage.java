package dev.panopticon.samples.statuspage;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.prometheus.Reconcilers;
import dev.panopticon.prometheus.internal.alerting.ActiveAlerts;
import dev.panopticon.prometheus.internal.alerting.AlertSender;
import dev.panopticon.prometheus.internal.alerting.AlertSettings;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.samples.statuspage.archive.AcknowledgementRepository.Acknowledgement;
import dev.panopticon.samples.statuspage.archive.Alerting;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.ArchiveException;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Period;
import dev.panopticon.samples.statuspage.archive.MaintenanceRepository.Window;
import dev.panopticon.samples.statuspage.archive.SimulatedDisk;
import dev.panopticon.samples.statuspage.live.MaintenancePlan;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The page's tracker, archive, relay and alerts, connected as {@link RunningCluster} connects them
 * but on one thread. Methods for operators return whether the page has accepted the change.
 *
 * <p>To save time, a round is only written when it is the last one before a stop or a full disk. A
 * restart finds the same state as if all had been written.
 */
public final class SimulatedPage {
  private static final String CLUSTER = "shop";
  private static final String OPERATOR = "ann";

  private final SimulatedDisk disk;
  private final AlertmanagerApi alertmanager;
  private final Clock clock;
  private final String marker;
  private Archive archive;
  private StatusTracker tracker;
  private ActiveAlerts alerts;
  private AlertRelay relay;
  private AlertSender sender;
  private Optional<Round> lastRound = Optional.empty();
  private Optional<Round> unsaved = Optional.empty();
  private boolean isRunning;

  public SimulatedPage(AlertmanagerApi alertmanager, Clock clock) {
    this(alertmanager, clock, SilenceMarker.WITHOUT_ID);
  }

  public SimulatedPage(AlertmanagerApi alertmanager, Clock clock, String marker) {
    this.disk = SimulatedDisk.empty(marker);
    this.marker = marker;
    this.alertmanager = alertmanager;
    this.clock = clock;
    setRunning(true);
  }

  public boolean isRunning() {
    return isRunning;
  }

  /** Starts the page, or kills it. */
  public void setRunning(boolean shouldRun) {
    if (shouldRun && !isRunning) {
      start();
    } else if (!shouldRun) {
      save();
      lastRound = Optional.empty();
    }
    isRunning = shouldRun;
  }

  private void start() {
    archive = disk.open(clock);
    tracker = StatusTracker.of(archive.remembered());
    alerts = new ActiveAlerts(AlertSettings.DEFAULT);
    sender = new AlertSender(alerts, alertmanager, clock, problem -> {});
    relay =
        new AlertRelay(
            CLUSTER,
            marker,
            archive.acknowledgements(),
            (round, acknowledged) -> alerts.update(round, acknowledged, clock.instant()),
            Reconcilers.of(alertmanager, CLUSTER, marker, clock),
            clock);
  }

  public void setWritable(boolean isWritable) {
    save();
    disk.setWritable(isWritable);
  }

  private void save() {
    unsaved.ifPresent(round -> succeeds(() -> save(round)));
    unsaved = Optional.empty();
  }

  private void save(Round round) {
    archive.accept(
        new Summary(round, "Prometheus"), Alerting.NONE, alerts.withSentLabels(round.state()));
  }

  /** Rates a snapshot, sends what is due, and returns what the page shows. */
  public ClusterStatus poll(Cluster rules, Snapshot snapshot) {
    MaintenancePlan plan = new MaintenancePlan(archive.maintenance().planned(clock.instant()));
    tracker.change(plan::applyTo);
    tracker.change(new TrackedAcknowledgements(archive.acknowledgements())::applyTo);
    lastRound = tracker.track(rules, snapshot, plan.nodes());
    unsaved = lastRound;
    relay.accept(lastRound.orElseThrow());
    try {
      sender.sendIfDue();
      relay.updateSilences();
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
    return lastRound.orElseThrow().status();
  }

  /** Returns the incidents that the page stores and shows. */
  public List<Incident> incidents() {
    return tracker.state().incidents();
  }

  /** Acknowledges a component that is shown as unhealthy, and returns those that this covers. */
  public List<String> acknowledge(String component, Instant until) {
    Optional<Round> shown =
        lastRound.filter(round ->
            round
                .status()
                .component(component)
                .filter(one -> !one.rating().isHealthy())
                .isPresent());
    if (shown.isEmpty()) {
      return List.of();
    }
    AcknowledgedFaults faults =
        AcknowledgedFaults.withEffects(shown.get(), List.of(component), shown.get().status().at());
    Acknowledgement added =
        new Acknowledgement(
            0, faults.components(), OPERATOR, "", clock.instant(), Optional.of(until), false);
    if (!succeeds(() -> archive.acknowledgements().add(added, faults, OPERATOR))) {
      return List.of();
    }
    try {
      relay.updateSilences(); // the page does not wait for the next round
    } catch (InterruptedException interrupted) {
      throw new AssertionError(interrupted);
    }
    return faults.components();
  }

  public boolean takeBackAcknowledgements() {
    return succeeds(() ->
        archive
            .acknowledgements()
            .all()
            .forEach(one -> archive.acknowledgements().end(one.id(), clock.instant(), OPERATOR)));
  }

  public boolean maintain(String name, boolean isNode, Instant until) {
    Window window =
        new Window(
            0,
            Optional.of(name).filter(any -> !isNode),
            Optional.of(name).filter(any -> isNode),
            new Period(clock.instant(), until),
            OPERATOR,
            "");
    return succeeds(() -> archive.maintenance().add(window, OPERATOR));
  }

  public boolean endMaintenance() {
    return succeeds(() ->
        archive
            .maintenance()
            .all()
            .forEach(one -> archive.maintenance().end(one.id(), clock.instant(), OPERATOR)));
  }

  private boolean succeeds(Runnable write) {
    try {
      if (isRunning) {
        write.run();
      }
      return isRunning;
    } catch (ArchiveException refused) {
      return false;
    }
  }
}
