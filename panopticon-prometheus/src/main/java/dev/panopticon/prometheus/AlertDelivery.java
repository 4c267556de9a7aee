package dev.panopticon.prometheus;

import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.prometheus.internal.alerting.AlertSettings;
import dev.panopticon.prometheus.internal.alerting.ClusterDelivery;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/**
 * Sends a cluster's alerts to Alertmanagers until it is closed. Get one from {@link
 * Alertmanager#start}, and register it as a listener of the watch that polls the cluster, so that
 * it receives each {@link Round} (the result of one poll). Thread-safe.
 *
 * <p>The alerts reflect only the latest poll, so there is no queue that could overflow. Daemon
 * threads send each Alertmanager all firing alerts, and the resolved ones that it may not have
 * reported yet. They send them as soon as an alert starts or ends, and otherwise at the {@linkplain
 * Alertmanager#withResendEvery resend interval}.
 *
 * <p>For many clusters, start one delivery for each and close it when the cluster is removed. All
 * deliveries of an {@link Alertmanager} share its threads and connections. One delivery can also
 * take the rounds of several clusters, and keeps their alerts apart by the cluster's id. If one of
 * these clusters stops reporting while the others continue, its alerts are no longer sent once its
 * next round is 4 resend intervals overdue. These alerts then expire, as after {@link #close}.
 *
 * <p>A request fails if it is not accepted within 10 seconds, or if a limit makes Alertmanager drop
 * one of its alerts. The heartbeat stops while alerts are dropped. It is retried after 1 second,
 * and the delay doubles with each failure, up to the resend interval or 1 minute, whichever is
 * shorter. While requests are failing, new alerts wait for the next retry.
 */
public final class AlertDelivery implements Consumer<Round>, AutoCloseable {
  private static final Duration CLOSING = Duration.ofSeconds(2);

  private final AlertSettings settings;
  private final List<ClusterDelivery.Target> targets;
  private final Clock clock;
  private final Consumer<String> problemHandler;
  private final Runnable releaseClient;
  private final Map<String, ClusterDelivery> clusters = new LinkedHashMap<>();
  private Instant lastCleanUp = Instant.EPOCH;
  private long failuresOfAbandoned;
  private boolean isClosed;

  AlertDelivery(
      AlertSettings settings,
      List<ClusterDelivery.Target> targets,
      Clock clock,
      Consumer<String> problemHandler,
      Runnable releaseClient) {
    this.settings = settings;
    this.targets = List.copyOf(targets);
    this.clock = clock;
    this.problemHandler = problemHandler;
    this.releaseClient = releaseClient;
  }

  /**
   * Starts and resolves alerts to match the cluster's status in the given round, which is the
   * result of one poll. Background threads then send the alerts to the Alertmanagers, so this
   * method does not block. After {@link #close}, nothing more is sent.
   */
  @Override
  public void accept(Round round) {
    accept(round, List.of());
  }

  /**
   * Updates the alerts like {@link #accept(Round)}, and takes into account which faults people have
   * acknowledged. Use it if your application {@linkplain SilenceReconciler silences} the alerts of
   * such faults in Alertmanager.
   *
   * <p>After this call, remove each acknowledgement whose faults {@linkplain
   * AcknowledgedFaults#exceededIn have got worse} or {@linkplain AcknowledgedFaults#isOverIn are
   * over} in this round, and end its silence.
   *
   * <p>Acknowledged alerts are treated differently in two ways, so that people are still notified:
   *
   * <ul>
   *   <li>If the acknowledgement ends while a fault lasts, the alert is replaced by one with the
   *       additional label {@code reopened}. Ending the silence would not be enough, because
   *       Alertmanager does not repeat a notification when a silence ends.
   *   <li>The alert keeps its severity when the rating improves, and is resolved one poll after the
   *       recovery. This leaves time to end the silence first, because Alertmanager does not report
   *       that a silenced alert was resolved.
   * </ul>
   *
   * @param round the result of the latest poll
   * @param acknowledged the acknowledgements that were in effect before this poll, including those
   *     that you are about to remove
   */
  public void accept(Round round, Collection<AcknowledgedFaults> acknowledged) {
    deliveryOf(round.status().cluster().id()).ifPresent(one -> one.accept(round, acknowledged));
  }

  /**
   * Returns the state to save after a round, so that its alerts keep their labels after a restart.
   * It is the {@linkplain Round#state() state of that round}, with the groups and the values of
   * {@code reopened} that this delivery has chosen, and with the alerts that it has added for
   * failures which the tracker leaves to the alert of their cause.
   *
   * <p>Saving the round's own state is enough as long as Alertmanager keeps running, because the
   * next delivery reads the labels from there. Alertmanager forgets them when it restarts too.
   */
  public synchronized TrackerState stateToSave(Round round) {
    ClusterDelivery delivery = clusters.get(round.status().cluster().id());
    return delivery == null ? round.state() : delivery.withSentLabels(round.state());
  }

  private synchronized Optional<ClusterDelivery> deliveryOf(String cluster) {
    if (isClosed) {
      return Optional.empty();
    }
    ClusterDelivery delivery =
        clusters.computeIfAbsent(
            cluster, id -> new ClusterDelivery(settings, targets, clock, problemHandler));
    Instant now = clock.instant();
    if (Duration.between(lastCleanUp, now).abs().compareTo(settings.resendEvery()) >= 0) {
      lastCleanUp = now;
      for (ClusterDelivery other : List.copyOf(clusters.values())) {
        if (!other.equals(delivery) && other.isAbandoned()) {
          other.end();
          clusters.values().remove(other);
          failuresOfAbandoned += other.failures();
        }
      }
    }
    return Optional.of(delivery);
  }

  private synchronized List<ClusterDelivery> deliveries() {
    return List.copyOf(clusters.values());
  }

  /**
   * Returns one line for each Alertmanager whose last request failed, with its host, its port and
   * the cause. Alertmanagers are contacted even while no alert is firing, so an unreachable one is
   * listed then, too. An Alertmanager is also listed if it is too slow to accept the alerts of all
   * clusters within 30 seconds.
   */
  public List<String> problems() {
    List<ClusterDelivery> all = deliveries();
    return IntStream.range(0, targets.size())
        .mapToObj(target -> all.stream().flatMap(one -> one.problem(target).stream()).findFirst())
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Returns whether the last request to every Alertmanager failed, so that alerts are not
   * delivered.
   */
  public boolean isFailing() {
    return problems().size() == targets.size();
  }

  /**
   * Returns when an Alertmanager first accepted the latest alert of each component of a cluster.
   *
   * <p><b>Internal:</b> public for the status page.
   *
   * @hidden
   */
  public synchronized Map<String, Instant> accepted(String cluster) {
    ClusterDelivery delivery = clusters.get(cluster);
    return delivery == null ? Map.of() : delivery.accepted();
  }

  /** Returns the number of requests that have failed since the start, to all Alertmanagers. */
  public synchronized long failedRequests() {
    return failuresOfAbandoned
        + clusters.values().stream().mapToLong(ClusterDelivery::failures).sum();
  }

  /**
   * Stops sending alerts, and cancels any request in progress. Calling it again has no effect.
   *
   * <p>Firing alerts are not resolved. Alertmanager lets them expire after 60 times the {@linkplain
   * Alertmanager#withResendEvery resend interval}, counted from when they were last sent. A new
   * {@code AlertDelivery} for the same cluster, for example after a restart, can continue them
   * before that.
   *
   * <p>This method waits up to 2 seconds for each request to end. Deliveries can share threads and
   * connections, which end when the last of these deliveries is closed. A thread keeps running
   * after that only if it is still running the {@link Alertmanager#onProblem} handler.
   */
  @Override
  public void close() {
    synchronized (this) {
      isClosed = true;
    }
    List<ClusterDelivery> all = deliveries();
    all.forEach(ClusterDelivery::end);
    try {
      for (ClusterDelivery delivery : all) {
        delivery.awaitEnd(CLOSING);
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    } finally {
      releaseClient.run();
    }
  }
}
