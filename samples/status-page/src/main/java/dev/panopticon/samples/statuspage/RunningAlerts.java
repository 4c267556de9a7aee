package dev.panopticon.samples.statuspage;

import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.prometheus.AlertDelivery;
import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.prometheus.SilenceReconciler;
import dev.panopticon.samples.statuspage.archive.AcknowledgementRepository;
import dev.panopticon.samples.statuspage.archive.Alerting;
import dev.panopticon.samples.statuspage.live.AlertState;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link AlertRelay} of a cluster against its Alertmanagers. Thread-safe.
 *
 * <p>Silences are updated on a thread of their own, after each round, each change and each minute.
 * So acknowledging works while Alertmanager is down, and at any interval of the rounds.
 */
final class RunningAlerts implements Consumer<Round>, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RunningAlerts.class);
  private static final Duration CLOSING = Duration.ofSeconds(2);

  private static final Duration RENEW_EVERY = Duration.ofMinutes(1);

  private final String id;
  private final Clock clock;
  private final Runnable changed;
  private final AtomicReference<Optional<Instant>> problemSince =
      new AtomicReference<>(Optional.empty());
  private final Optional<AlertDelivery> delivery;
  private final AlertRelay relay;
  private volatile Instant lastRoundAt = Instant.EPOCH;

  /** One update may wait behind the running one; further ones would find nothing to do. */
  private final ExecutorService worker =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new ArrayBlockingQueue<>(1),
          new ThreadPoolExecutor.DiscardPolicy());

  /**
   * Starts the delivery. With verdicts it sends no alerts, as the exported rules do that.
   *
   * @param changed runs when the silences have changed
   */
  RunningAlerts(
      Alertmanager alertmanager,
      LiveCluster.Plan plan,
      Path data,
      AcknowledgementRepository acknowledgements,
      Runnable changed) {
    id = plan.rules().cluster().id();
    this.clock = plan.clock();
    this.changed = changed;
    Alertmanager logging =
        alertmanager.onProblem(cause -> LOG.warn("{}: alerts were not sent: {}", id, cause));
    delivery = plan.verdicts().isPresent() ? Optional.empty() : Optional.of(logging.start());
    String marker = SilenceMarker.of(data, id, acknowledgements.mayHaveSilences());
    relay =
        new AlertRelay(
            id,
            marker,
            acknowledgements,
            (round, faults) -> delivery.ifPresent(alerts -> alerts.accept(round, faults)),
            alertmanager.silences().reconciler(id, marker),
            clock);
    renewLater(plan.validity());
  }

  /** If the rounds have stopped, the silences run out, as those of a dead page do. */
  private void renewLater(Duration validity) {
    CompletableFuture.delayedExecutor(RENEW_EVERY.toMillis(), TimeUnit.MILLISECONDS, Runnable::run)
        .execute(() -> {
          if (!worker.isShutdown()) {
            if (clock.instant().isBefore(lastRoundAt.plus(validity))) {
              updateSilences();
            }
            renewLater(validity);
          }
        });
  }

  @Override
  public void accept(Round round) {
    relay.accept(round);
    lastRoundAt = clock.instant();
    updateSilences();
    delivery.ifPresent(alerts -> problemSince(alerts.problems()));
  }

  /** Creates and expires silences to match the acknowledgements, without waiting. */
  void updateSilences() {
    worker.execute(() -> {
      try {
        if (relay.updateSilences()) {
          changed.run();
        }
      } catch (InterruptedException closed) {
        Thread.currentThread().interrupt();
      }
    });
  }

  /** Returns the state of the delivery and of the silences. */
  AlertState state() {
    SilenceReconciler.Result silences = relay.silences();
    return new AlertState(delivery.map(this::state), silences.others(), silences.problems());
  }

  /** Returns the state from which the next process continues the alerts of a round. */
  TrackerState stateToSave(Round round) {
    return delivery.map(alerts -> alerts.stateToSave(round)).orElse(round.state());
  }

  /** Returns what became of the alerts, for the record of incidents. */
  Alerting alerting() {
    if (delivery.isEmpty()) {
      return Alerting.impossible("Exported rules send the alerts, so the page has no record.");
    }
    Map<String, String> silencers = new HashMap<>();
    for (SilenceReconciler.Other silence : relay.silences().others()) {
      silence.components().forEach(component -> silencers.put(component, silence.by()));
    }
    AlertDelivery alerts = delivery.get();
    String obstacle =
        alerts.isFailing()
            ? "The delivery failed: " + String.join("; ", alerts.problems()) + "."
            : "";
    return new Alerting(alerts.accepted(id), silencers, obstacle);
  }

  private AlertState.Delivery state(AlertDelivery alerts) {
    List<String> problems = alerts.problems();
    return new AlertState.Delivery(
        !problems.isEmpty() && alerts.isFailing(),
        String.join("; ", problems),
        problemSince(problems),
        alerts.failedRequests());
  }

  /** Notes whether there are problems now, and returns when they were first noted. */
  private Optional<Instant> problemSince(List<String> problems) {
    Optional<Instant> now = Optional.of(clock.instant());
    return problemSince.updateAndGet(
        before -> problems.isEmpty() ? Optional.empty() : before.or(() -> now));
  }

  @Override
  public void close() {
    delivery.ifPresent(AlertDelivery::close);
    worker.shutdown();
    try {
      if (!worker.awaitTermination(CLOSING.toMillis(), TimeUnit.MILLISECONDS)) {
        worker.shutdownNow();
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
