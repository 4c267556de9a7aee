package dev.panopticon.prometheus.alerting;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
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
  private final OtherReplicas others;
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
  private Instant sentAt = Instant.EPOCH;
  private Instant due = Instant.EPOCH;
  private Optional<Duration> retry = Optional.empty();

  /** Creates a sender that passes one line for each failed request to {@code problems}. */
  public AlertSender(
      ActiveAlerts alerts, AlertmanagerApi api, Clock clock, Consumer<String> problems) {
    this.alerts = alerts;
    this.api = api;
    this.others = new OtherReplicas(alerts.settings());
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
      if (readAlerts()) {
        hasAdopted = true;
        alerts.markSent();
      }
      Instant now = clock.instant();
      ActiveAlerts.Notice notice = alerts.notice(now, failingSince.orElse(now));
      ActiveAlerts.Notice sent = others.filter(notice, now);
      AlertmanagerApi.Reply reply =
          api.send("POST", "alerts", AlertJson.of(sent, alerts.settings(), now));
      if (!reply.isSuccess()) {
        return Optional.of(api.rejects("the alerts", reply));
      }
      alerts.markSent();
      sentChanges = notice.changes();
      sentAt = now;
      others.accepted(sent);
      noteAccepted(notice);
      return Optional.empty();
    } catch (IOException failed) {
      return Optional.of(String.valueOf(failed.getMessage()));
    } catch (RuntimeException | Error broken) {
      return Optional.of("the alerts could not be sent: " + broken);
    }
  }

  /**
   * Reads the alerts of an earlier run and of other replicas. Returns false if it is worth trying
   * again. A failure must not keep alerts from being sent, because a proxy may allow nothing else.
   */
  private boolean readAlerts() throws InterruptedException {
    String path = listPath(alerts.cluster().orElseThrow());
    try {
      AlertmanagerApi.Reply reply = api.send("GET", path, new byte[0]);
      Optional<List<JsonValue>> listed = JsonValue.array(reply.text());
      if (reply.isSuccess() && listed.isPresent()) {
        compare(listed.get());
      }
      return reply.status() / 100 != 5 && reply.status() != TOO_MANY_REQUESTS;
    } catch (IOException failed) {
      return false;
    }
  }

  private void compare(List<JsonValue> listed) throws IOException, InterruptedException {
    Instant now = clock.instant();
    List<Alert> found = AlertJson.read(listed);
    if (!hasAdopted) {
      alerts.adopt(found, now);
    }
    List<JsonValue> silenced =
        listed.stream()
            .filter(one -> !one.get("status").get("silencedBy").items().isEmpty())
            .toList();
    alerts.follow(found, AlertJson.read(silenced), now);
    List<Alert.Name> gone = others.read(found);
    if (!gone.isEmpty() && hasKeptAlerts(now)) {
      others.haveEnded(gone, now);
    }
  }

  /** Returns false if the alerts may have expired, or been lost in a restart of Alertmanager. */
  private boolean hasKeptAlerts(Instant now) throws IOException, InterruptedException {
    String status = api.send("GET", "status", new byte[0]).text();
    return now.isBefore(sentAt.plus(alerts.settings().lifetime()))
        && JsonValue.array("[" + status + "]").orElse(List.of()).stream()
            .flatMap(one -> one.get("uptime").instant().stream())
            .anyMatch(sentAt::isAfter);
  }

  /** Returns whether an Alertmanager has an alert for a later fault of one of these components. */
  public static boolean isReopened(
      AlertmanagerApi api, String cluster, List<String> components, Instant since)
      throws InterruptedException {
    try {
      return AlertJson.read(api.send("GET", listPath(cluster), new byte[0]).text()).stream()
          .map(Alert::name)
          .filter(name -> components.contains(name.component()) && !name.reopened().isEmpty())
          .anyMatch(name -> Instant.parse(name.reopened()).isAfter(since));
    } catch (IOException | DateTimeParseException unknown) {
      return false;
    }
  }

  private static String listPath(String cluster) {
    return "alerts?"
        + filter("alertname", ActiveAlerts.ALERT_NAME)
        + "&"
        + filter("cluster", cluster);
  }

  /** The value is an id, which needs no escapes within quotes. */
  private static String filter(String label, String value) {
    return "filter=" + URLEncoder.encode(label + "=\"" + value + "\"", StandardCharsets.UTF_8);
  }

  private Duration nextRetry() {
    Duration next = retry.map(before -> before.multipliedBy(2)).orElse(FIRST_RETRY_DELAY);
    return Collections.min(List.of(next, MAX_RETRY_DELAY, resendEvery));
  }
}
