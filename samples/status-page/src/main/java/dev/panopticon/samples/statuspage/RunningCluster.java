package dev.panopticon.samples.statuspage;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.watch.Round;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.MaintenanceFile;
import dev.panopticon.samples.statuspage.archive.Alerting;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.ArchiveException;
import dev.panopticon.samples.statuspage.live.AlertState;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.live.LiveClusters;
import dev.panopticon.samples.statuspage.live.MaintenancePlan;
import dev.panopticon.samples.statuspage.metrics.Metrics;
import dev.panopticon.samples.statuspage.web.ClusterApi;
import dev.panopticon.samples.statuspage.web.EventStream;
import dev.panopticon.samples.statuspage.web.OperatorApi;
import dev.panopticon.samples.statuspage.web.StatusApi;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.IntSupplier;

/** One cluster of the page: its watch, connected to its archive, its alerts and its API. */
final class RunningCluster implements AutoCloseable {
  /** With more clusters, the buffers of their archives would take most of the heap. */
  private static final int MAX_BUFFERED = 10;

  private final IntSupplier clusters;
  private final Archive archive;
  private final Clock clock;
  private final Optional<MaintenanceFile> maintenanceFile;
  private final PastReplay replay;
  private final Optional<RunningAlerts> alerts;
  private final EventStream events;
  private final EventStream quickEvents;

  /** The first round may be over before the constructor is. */
  private final CompletableFuture<ClusterApi> api = new CompletableFuture<>();

  /**
   * The parts that all clusters of a page share.
   *
   * @param clusters their number
   * @param places the places for readers of events
   * @param replays runs one replay at a time
   * @param watches runs the rounds
   */
  record Shared(
      StatusPage.Settings settings,
      IntSupplier clusters,
      Metrics metrics,
      Semaphore places,
      Executor replays,
      LiveClusters watches) {}

  RunningCluster(LiveCluster.Plan plan, Shared shared) {
    String id = plan.rules().cluster().id();
    clock = plan.clock();
    maintenanceFile = shared.settings().maintenance();
    archive = open(plan, shared.settings().data());
    clusters = shared.clusters();
    saveMemory();
    replay = new PastReplay(archive, shared.settings().replay(), shared.replays(), clusters);
    events = new EventStream(() -> api().reading().status().print(), shared.places());
    quickEvents = new EventStream(() -> api().reading().quickStatus().print(), shared.places());
    alerts =
        shared
            .settings()
            .alertmanager()
            .map(forCluster ->
                new RunningAlerts(
                    forCluster.apply(id),
                    plan,
                    shared.settings().data(),
                    archive.acknowledgements(),
                    this::publish));
    List<Consumer<Round>> listeners =
        List.of(this::alert, this::save, round -> publish(), shared.metrics());
    LiveCluster live =
        LiveCluster.start(
            plan,
            shared.watches(),
            archive.remembered(),
            this::maintenance,
            new TrackedAcknowledgements(archive.acknowledgements())::applyTo,
            listeners);
    StatusApi reading =
        new StatusApi(live, archive, shared.clusters(), this::alertState, this::problems);
    api.complete(
        new ClusterApi(
            live, reading, new OperatorApi(live, archive, this::changed), events, quickEvents));
    shared.metrics().show(live, () -> events.readers() + quickEvents.readers(), this::alertState);
  }

  private static Archive open(LiveCluster.Plan plan, Path data) {
    try {
      return Archive.open(data, plan.rules().cluster().id(), plan.validity(), plan.clock());
    } catch (ArchiveException bad) {
      throw CommandException.usage(
          "--data: " + bad.getMessage(),
          "Stop the program that uses it, make it writable, or use another --data DIR.");
    }
  }

  ClusterApi api() {
    return api.join();
  }

  private MaintenancePlan maintenance() {
    maintenanceFile.ifPresent(file -> archive.maintenance().replaceFromFile(file.get()));
    return new MaintenancePlan(archive.maintenance().planned(clock.instant()));
  }

  private AlertState alertState() {
    return alerts.map(RunningAlerts::state).orElse(AlertState.NONE);
  }

  private List<String> problems() {
    return maintenanceFile.flatMap(MaintenanceFile::problem).stream().toList();
  }

  /** Runs on another thread than {@link #save}, so that alerts never wait for the database. */
  private void alert(Round round) {
    alerts.ifPresentOrElse(
        running -> running.accept(round),
        () -> archive.acknowledgements().review(round, clock.instant()));
  }

  private void save(Round round) {
    LiveCluster live = api().live();
    archive.accept(
        live.summary(round),
        alerts.map(RunningAlerts::alerting).orElse(Alerting.NONE),
        alerts.map(running -> running.stateToSave(round)).orElse(round.state()));
    saveMemory();
    if (!round.status().cluster().isRetired()) {
      replay.afterRound(live);
    }
    if (!round.transitions().isEmpty()) {
      publish(); // again, with the incident that was just saved
    }
  }

  private void saveMemory() {
    if (clusters.getAsInt() > MAX_BUFFERED) {
      archive.saveMemory();
    }
  }

  private void publish() {
    quickEvents.publish();
    events.publish();
  }

  private void changed() {
    alerts.ifPresent(RunningAlerts::updateSilences);
    publish();
  }

  /** Closes the cluster with a last round that ends its incidents. The caller closes its alerts. */
  Optional<RunningAlerts> retire(Cluster retired) {
    api().live().retire(retired);
    archive.close();
    return alerts;
  }

  @Override
  public void close() {
    api().live().close();
    alerts.ifPresent(RunningAlerts::close);
    archive.close();
  }
}
