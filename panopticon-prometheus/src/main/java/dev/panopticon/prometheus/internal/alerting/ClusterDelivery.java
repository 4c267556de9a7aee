package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.TrackerState;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The alerts of one cluster, with a sender for each Alertmanager. Thread-safe. */
public final class ClusterDelivery {
  private final ActiveAlerts alerts;
  private final Clock clock;
  private final List<AlertSender> senders = new ArrayList<>();
  private final List<SenderPool.Job> jobs = new ArrayList<>();

  /** An Alertmanager, and the threads that send to it. */
  public record Target(AlertmanagerApi api, SenderPool pool) {}

  /**
   * Prepares the senders. They start with the first round.
   *
   * @param problems receives one line for each failed request
   */
  public ClusterDelivery(
      AlertSettings settings, List<Target> targets, Clock clock, Consumer<String> problems) {
    this.alerts = new ActiveAlerts(settings);
    this.clock = clock;
    for (Target target : targets) {
      AlertSender sender = new AlertSender(alerts, target.api(), clock, problems);
      senders.add(sender);
      jobs.add(target.pool().add(sender));
    }
  }

  /** Updates the alerts, and has any changes sent. */
  public void accept(Round round, Collection<AcknowledgedFaults> acknowledged) {
    if (alerts.update(round, acknowledged, clock.instant())) {
      jobs.forEach(SenderPool.Job::wake);
    }
  }

  /** Returns a state of the tracker with the labels under which its alerts are sent. */
  public TrackerState withSentLabels(TrackerState state) {
    return alerts.withSentLabels(state);
  }

  /** Returns whether the rounds of the cluster have stopped arriving. */
  public boolean isAbandoned() {
    return alerts.isAbandoned(clock.instant());
  }

  /** Returns the problem with the target that has the given index, if there is one. */
  public Optional<String> problem(int target) {
    return jobs.get(target).problem();
  }

  /** Returns when the latest alert of each component was first accepted. */
  public Map<String, Instant> accepted() {
    return senders.stream()
        .flatMap(sender -> sender.accepted().entrySet().stream())
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, Map.Entry::getValue, BinaryOperator.maxBy(Instant::compareTo)));
  }

  /** Returns the number of requests that have failed. */
  public long failures() {
    return senders.stream().mapToLong(AlertSender::failures).sum();
  }

  /** Cancels the requests in progress, and sends nothing more. */
  public void end() {
    jobs.forEach(SenderPool.Job::end);
  }

  /** Waits a limited time for each sender to end. */
  public void awaitEnd(Duration atMost) throws InterruptedException {
    for (SenderPool.Job job : jobs) {
      job.awaitEnd(atMost);
    }
  }
}
