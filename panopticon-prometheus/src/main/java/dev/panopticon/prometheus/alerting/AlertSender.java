package dev.panopticon.prometheus.alerting;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/**
 * Sends the alerts of one cluster to one Alertmanager, and decides when they are due again. Only
 * one thread at a time may send.
 */
public final class AlertSender {
  static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(1);

  private static final int TOO_MANY_REQUESTS = 429;
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

  private final ActiveAlerts alerts;
  private final AlertmanagerApi api;
  private final Clock clock;
  private final Duration resendEvery;
  private final Consumer<String> problems;
  private final AtomicLong failures = new AtomicLong();
  private volatile Optional<String> problem = Optional.empty();
  private Optional<Instant> failingSince = Optional.empty();
  private volatile Map<String, Instant> accepted = Map.of();
  private Set<Alert.Name> firing = Set.of();
  private boolean hasAdopted;
  private long sentChanges;
  private Instant due = Instant.EPOCH;
  private Optional<Duration> retry = Optional.empty();

  /** Creates a sender that passes one line for each failed request to {@code problems}. */
  public AlertSender(
      ActiveAlerts alerts, AlertmanagerApi api, Clock clock, Consumer<String> problems) {
    this.alerts = alerts;
    this.api = api;
    this.clock = clock;
    this.resendEvery = alerts.settings().resendEvery();
    this.problems = problems;
  }

  /**
   * Sends the alerts if they have changed or are due again. Returns the time until they are next
   * due.
   */
  public Duration sendIfDue() throws InterruptedException {
    if (alerts.cluster().isEmpty()) {
      return resendEvery;
    }
    Instant now = clock.instant();
    boolean isNews = retry.isEmpty() && alerts.notice(now, now).changes() != sentChanges;
    if (isNews || isDue(now)) {
      Optional<String> failure = send();
      failingSince = failure.map(failed -> failingSince.orElse(now));
      retry = failure.map(failed -> nextRetry());
      due = clock.instant().plus(retry.orElse(resendEvery));
      failure.ifPresent(failed -> failures.incrementAndGet());
      problem = failure;
      failure.ifPresent(problems);
    }
    return Duration.between(clock.instant(), due);
  }

  /** Returns why the last request failed; empty if it was accepted, or none was sent yet. */
  public Optional<String> problem() {
    return problem;
  }

  /** Returns when the latest alert of each component was first accepted. */
  Map<String, Instant> accepted() {
    return accepted;
  }

  /** A component is remembered for as long as its resolved alert is sent. */
  private void noteAccepted(ActiveAlerts.Notice notice) {
    Map<String, Instant> next = new HashMap<>(accepted);
    Set<String> components = new HashSet<>();
    notice.resolved().forEach(ended -> components.add(ended.alert().name().component()));
    Set<Alert.Name> names = new HashSet<>();
    for (Alert alert : notice.firing()) {
      names.add(alert.name());
      components.add(alert.name().component());
      if (!firing.contains(alert.name())) {
        next.put(alert.name().component(), clock.instant());
      }
    }
    next.keySet().retainAll(components);
    firing = names;
    accepted = Map.copyOf(next);
  }

  /** Returns the number of requests that have failed. */
  public long failures() {
    return failures.get();
  }

  /** If the due time is too far away, the clock was set back. */
  private boolean isDue(Instant now) {
    return !now.isBefore(due) || now.plus(resendEvery).isBefore(due);
  }

  /**
   * Returns the problem, or empty if the alerts were accepted. An empty list is sent too, so that a
   * broken connection is noticed before it is needed. Even a JVM error, such as running out of
   * memory, is reported and retried.
   */
  private Optional<String> send() throws InterruptedException {
    try {
      if (hasAdopted || adopt()) {
        hasAdopted = true;
        alerts.markSent();
      }
      Instant now = clock.instant();
      ActiveAlerts.Notice notice = alerts.notice(now, failingSince.orElse(now), sentChanges);
      Optional<String> failure =
          new AlertPost(api).send(AlertJson.of(notice, alerts.settings(), now));
      if (failure.isEmpty()) {
        alerts.markSent();
        sentChanges = notice.changes();
        noteAccepted(notice);
      }
      return failure;
    } catch (RuntimeException | Error broken) {
      return Optional.of("the alerts could not be sent: " + broken);
    }
  }

  /**
   * Takes over the alerts of an earlier run. Returns false if it is worth trying again. A failure
   * must not keep alerts from being sent, because a proxy may allow nothing else.
   */
  private boolean adopt() throws InterruptedException {
    String path =
        "alerts?"
            + filter("alertname", ActiveAlerts.ALERT_NAME)
            + "&"
            + filter("cluster", alerts.cluster().orElseThrow());
    try {
      AlertmanagerApi.Reply reply = api.send("GET", path, new byte[0]);
      if (reply.isSuccess()) {
        alerts.adopt(AlertJson.read(reply.text()), clock.instant());
      }
      return reply.status() / 100 != 5 && reply.status() != TOO_MANY_REQUESTS;
    } catch (IOException failed) {
      return false;
    }
  }

  /** The value is an id, which needs no escapes within quotes. */
  private static String filter(String label, String value) {
    return "filter=" + URLEncoder.encode(label + "=\"" + value + "\"", StandardCharsets.UTF_8);
  }

  private Duration nextRetry() {
    Duration next = retry.map(before -> before.multipliedBy(2)).orElse(FIRST_RETRY_DELAY);
    Duration most = shorter(MAX_RETRY_DELAY, resendEvery);
    return shorter(next, most);
  }

  private static Duration shorter(Duration one, Duration other) {
    return one.compareTo(other) < 0 ? one : other;
  }
}
