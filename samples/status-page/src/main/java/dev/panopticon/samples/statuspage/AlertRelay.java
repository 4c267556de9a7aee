package dev.panopticon.samples.statuspage;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import dev.panopticon.prometheus.SilenceReconciler;
import dev.panopticon.prometheus.Silences.Silence;
import dev.panopticon.samples.statuspage.archive.AcknowledgementRepository;
import dev.panopticon.samples.statuspage.archive.AcknowledgementRepository.Acknowledgement;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Passes the rounds of a cluster on as alerts, and its acknowledgements as silences. It only uses
 * what is in memory, so it works while the history cannot be written. Thread-safe.
 */
final class AlertRelay {

  private static final Logger LOG = LoggerFactory.getLogger(AlertRelay.class);

  /** After this time without samples, a silence could hide a new outage from another replica. */
  private static final Duration MAX_UNSEEN = Duration.ofMinutes(5);

  /** Within this time, Alertmanager has reported an outage that began anew during a gap. */
  private static final Duration REPORTED_WITHIN = MAX_UNSEEN.multipliedBy(2);

  private final String cluster;
  private final String marker;
  private final AcknowledgementRepository acknowledgements;
  private final BiConsumer<Round, List<AcknowledgedFaults>> delivery;
  private final SilenceReconciler reconciler;
  private final Clock clock;

  /**
   * The acknowledgements whose outage may have ended unseen, with the last time at which a new one
   * could not have been reported.
   */
  private final Map<Long, Instant> doubted = new HashMap<>();

  private volatile Map<String, Instant> unseenSince = Map.of();
  private volatile Instant lastRoundAt = Instant.EPOCH;
  private volatile Optional<Cluster> rules = Optional.empty();
  private volatile SilenceReconciler.Result silences =
      new SilenceReconciler.Result(Map.of(), List.of(), List.of());

  /**
   * Creates the relay.
   *
   * @param marker the {@link SilenceMarker} that the reconciler has too
   * @param delivery sends the alerts of a round, given what was acknowledged before it
   */
  AlertRelay(
      String cluster,
      String marker,
      AcknowledgementRepository acknowledgements,
      BiConsumer<Round, List<AcknowledgedFaults>> delivery,
      SilenceReconciler reconciler,
      Clock clock) {
    this.cluster = cluster;
    this.marker = marker;
    this.acknowledgements = acknowledgements;
    this.delivery = delivery;
    this.reconciler = reconciler;
    this.clock = clock;
  }

  /** Ends the acknowledgements that no longer apply and hands over the alerts, without waiting. */
  void accept(Round round) {
    delivery.accept(round, acknowledgements.review(round, clock.instant()));
    Map<String, Instant> unseen = new HashMap<>();
    for (ComponentStatus component : round.status().components()) {
      String id = component.component().id();
      if (!component.troubled().isEmpty()
          && component.troubled().stream()
              .noneMatch(check -> check.measured().isAnswered() || check.measured().isRejected())) {
        unseen.put(id, unseenSince.getOrDefault(id, clock.instant()));
      }
    }
    unseenSince = unseen;
    lastRoundAt = clock.instant();
    rules = Optional.of(round.status().cluster());
  }

  /**
   * Makes the silences in Alertmanager match the acknowledgements, and returns whether the page has
   * anything new to show. Before the first round it is not known which acknowledgements still
   * apply.
   */
  synchronized boolean updateSilences() throws InterruptedException {
    if (rules.isEmpty()) {
      return false;
    }
    updateDoubts();
    Map<Long, Silence> wanted = wanted(clock.instant());
    SilenceReconciler.Result before = silences;
    SilenceReconciler.Result result =
        reconciler.reconcile(Set.copyOf(wanted.values()), rules.orElseThrow());
    acknowledgements.markSilenced(
        wanted.keySet().stream()
            .filter(id -> result.active().containsKey(wanted.get(id)))
            .collect(Collectors.toSet()),
        clock.instant());
    result.problems().stream()
        .filter(problem -> !before.problems().contains(problem))
        .forEach(problem -> LOG.warn("{}: silences are not up to date: {}", cluster, problem));
    silences = result;
    return !result.equals(before);
  }

  private void updateDoubts() {
    if (!silences.problems().isEmpty()) {
      doubted.replaceAll((id, at) -> lastRoundAt);
    }
    acknowledgements.all().stream()
        .filter(one ->
            doubted.containsKey(one.id())
                ? one.components().stream().anyMatch(unseenSince::containsKey)
                : isUnseen(one, lastRoundAt))
        .forEach(one -> doubted.put(one.id(), lastRoundAt));
    doubted.values().removeIf(at -> at.plus(REPORTED_WITHIN).isBefore(lastRoundAt));
  }

  private Map<Long, Silence> wanted(Instant now) {
    Map<Long, Silence> wanted = new LinkedHashMap<>();
    acknowledgements
        .faults()
        .forEach((one, faults) -> {
          boolean isSuspended =
              doubted.containsKey(one.id()) && one.at().plus(MAX_UNSEEN).isBefore(now);
          if (one.until().isPresent() && !one.isExpired(now) && !isSuspended) {
            wanted.put(one.id(), silence(one, faults));
          }
        });
    return wanted;
  }

  private boolean isUnseen(Acknowledgement one, Instant now) {
    return !one.components().contains(RootCause.SOURCE)
        && one.components().stream()
            .anyMatch(id -> unseenSince.getOrDefault(id, now).plus(MAX_UNSEEN).isBefore(now));
  }

  private Silence silence(Acknowledgement one, AcknowledgedFaults faults) {
    return new Silence(
        cluster,
        one.components(),
        one.at(),
        one.until().orElseThrow(),
        one.by(),
        marker + (one.comment().isEmpty() ? "" : ": " + one.comment()),
        faults.severity());
  }

  /** Returns the silences that the last update found in Alertmanager. */
  SilenceReconciler.Result silences() {
    return silences;
  }
}
