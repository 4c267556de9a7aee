package dev.panopticon.samples.statuspage;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.rules.Fleet;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.live.LiveClusters;
import dev.panopticon.samples.statuspage.metrics.Metrics;
import dev.panopticon.samples.statuspage.web.ClusterApi;
import dev.panopticon.samples.statuspage.web.EventStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The clusters of the page. Those of a fleet come and go while it runs. Thread-safe. */
final class RunningClusters implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(RunningClusters.class);

  private final Map<LiveCluster.Plan, Fleet> fleets = new LinkedHashMap<>();
  private final List<Entry> entries = new CopyOnWriteArrayList<>();
  private final ExecutorService replays = Executors.newSingleThreadExecutor();
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final RunningCluster.Shared shared;
  private final LastAlerts lastAlerts = new LastAlerts();
  private boolean isClosed;

  private record Entry(
      Fleet fleet, RuleWatch rules, RunningCluster running, boolean wasRetiredAtStart) {
    boolean isShown() {
      return !wasRetiredAtStart || !rules.cluster().isRetired();
    }
  }

  RunningClusters(List<LiveCluster.Plan> files, StatusPage.Settings settings, Metrics metrics) {
    files.forEach(file -> fleets.put(file, fleetOf(file, settings.data())));
    shared =
        new RunningCluster.Shared(
            settings, entries::size, metrics, EventStream.places(), replays, new LiveClusters());
  }

  private static Fleet fleetOf(LiveCluster.Plan file, Path data) {
    Path memory = data.resolve(file.rules().cluster().id() + ".clusters");
    return Fleet.of(file.rules(), file.feed().source(), memory);
  }

  /** Starts the clusters that exist now, and looks for further ones once in each interval. */
  void start() {
    shared
        .watches()
        .addTogether(() ->
            fleets.forEach((file, fleet) ->
                update(
                    file,
                    fleet,
                    failed -> {
                      throw failed;
                    })));
    fleets.forEach((file, fleet) -> {
      long nanos = file.interval().toNanos();
      var _ =
          timer.scheduleWithFixedDelay(
              () -> follow(file, fleet), nanos, nanos, TimeUnit.NANOSECONDS);
    });
  }

  private void follow(LiveCluster.Plan file, Fleet fleet) {
    Consumer<Throwable> log =
        failed ->
            LOG.warn(
                "{}: a cluster could not be added, and is tried again: {}",
                file.file(),
                failed.toString());
    try {
      update(file, fleet, log);
    } catch (RuntimeException | Error failed) {
      log.accept(failed);
    }
  }

  private void update(
      LiveCluster.Plan file, Fleet fleet, Consumer<? super RuntimeException> onFailure) {
    Set<String> taken =
        Stream.concat(
                fleets.keySet().stream().map(LiveCluster.Plan::rules).filter(one -> !one.isFleet()),
                entries.stream().filter(one -> !one.fleet().equals(fleet)).map(Entry::rules))
            .map(one -> one.cluster().id())
            .collect(Collectors.toSet());
    List<RuleWatch> current = fleet.clusters(taken);
    shared.watches().addTogether(() -> replace(file, fleet, current, onFailure));
  }

  /** Those that leave release their archives first, but are listed until the new ones are. */
  private synchronized void replace(
      LiveCluster.Plan file,
      Fleet fleet,
      List<RuleWatch> current,
      Consumer<? super RuntimeException> onFailure) {
    if (isClosed) {
      return;
    }
    List<Entry> gone =
        entries.stream()
            .filter(one -> one.fleet().equals(fleet) && !current.contains(one.rules()))
            .toList();
    for (Entry one : gone) {
      ClusterApi api = one.running().api();
      shared.metrics().hide(api.live());
      api.events().close();
      api.quickEvents().close();
      Cluster last = one.rules().cluster();
      if (last.isRetired()) {
        one.running()
            .retire(last)
            .ifPresent(alerts -> lastAlerts.add(last.id(), alerts, file.clock().instant()));
      } else {
        one.running().close();
      }
    }
    lastAlerts.closeDelivered(file.clock().instant());
    for (RuleWatch rules : current) {
      if (entries.stream().noneMatch(one -> one.rules().equals(rules))) {
        try {
          lastAlerts.close(rules.cluster().id());
          entries.add(
              new Entry(
                  fleet,
                  rules,
                  new RunningCluster(file.with(rules), shared),
                  rules.cluster().isRetired()));
        } catch (RuntimeException failed) {
          onFailure.accept(failed);
        }
      }
    }
    entries.removeAll(gone);
  }

  /** A cluster that was only started to end its alerts is not shown, unless there is no other. */
  List<ClusterApi> apis() {
    List<Entry> shown = entries.stream().filter(Entry::isShown).toList();
    return (shown.isEmpty() ? entries : shown).stream().map(one -> one.running().api()).toList();
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    timer.shutdownNow();
    try {
      shared.watches().close();
      entries.forEach(one -> one.running().close());
    } finally {
      replays.shutdownNow();
      lastAlerts.closeAll();
    }
  }
}
