package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.internal.fatal.FatalErrors;
import dev.panopticon.core.internal.text.Text;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Sends the alerts of one cluster to one Alertmanager, and decides when they are due again. Only
 * one thread at a time may send.
 */
public final class AlertSender {
  static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(1);

  private static final String DROPS =
      "%s accepted the request, but dropped %d of %s: raise its limit, such as --alerts.per-alertname-limit";
  private static final int TOO_MANY_REQUESTS = 429;
  private static final Duration MAX_RETRY_DELAY = Duration.ofMinutes(1);

  private final ActiveAlerts alerts;
  private final AlertmanagerApi api;
  private final OtherReplicas others;
  private final GroupSummaries summaries = new GroupSummaries();
  private final Clock clock;
  private final Duration resendEvery;
  private final Consumer<String> problems;
  private final AtomicLong failures = new AtomicLong();
  private volatile Optional<String> problem = Optional.empty();
  private Optional<Instant> failingSince = Optional.empty();
  private volatile Map<String, Instant> accepted = Map.of();
  private Set<Alert.Name> firing = Set.of();
  private boolean hasAdopted;

  /** Whether the last request was accepted, but some of its alerts were not stored. */
  private boolean isDropping;

  /** The labels of the alerts that Alertmanager had before this request, if they could be read. */
  private Optional<List<Map<String, String>>> stored = Optional.empty();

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
    boolean isNews =
        (retry.isEmpty() || isDropping) && alerts.notice(now, now).changes() != sentChanges;
    if (isNews || isDue(now)) {
      Optional<String> failure = send();
      failingSince = failure.map(failed -> failingSince.orElse(now));
      retry = failure.map(failed -> nextRetry());
      due = clock.instant().plus(retry.orElse(resendEvery));
      if (others.blindUntil().isAfter(clock.instant()) && others.blindUntil().isBefore(due)) {
        due = others.blindUntil();
      }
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
    boolean wasDropping = isDropping;
    isDropping = false;
    try {
      if (readAlerts()) {
        hasAdopted = true;
        alerts.markSent();
      }
      Instant now = clock.instant();
      ActiveAlerts.Notice notice = alerts.notice(now, failingSince.orElse(now));
      ActiveAlerts.Notice sent = toSend(wasDropping ? notice.withoutHeartbeat() : notice, now);
      AlertmanagerApi.Reply reply =
          api.send("POST", "alerts", AlertJson.of(sent, alerts.settings(), now));
      if (!reply.isSuccess()) {
        return Optional.of(api.rejects("the alerts", reply));
      }
      alerts.markAccepted(notice);
      sentChanges = notice.changes();
      sentAt = now;
      List<Alert> dropped = dropped(sent.firing());
      others.accepted(without(dropped, sent), now);
      noteAccepted(without(dropped, notice));
      isDropping = !dropped.isEmpty();
      return isDropping
          ? Optional.of(
              DROPS.formatted(
                  api.name(), dropped.size(), Text.count(sent.firing().size(), "alert", "alerts")))
          : Optional.empty();
    } catch (IOException failed) {
      return Optional.of(String.valueOf(failed.getMessage()));
    } catch (RuntimeException | Error broken) {
      FatalErrors.escalate(broken);
      return Optional.of("the alerts could not be sent: " + broken);
    }
  }

  /**
   * A resolved alert that is repeated waits in its group, and would enter the notification of the
   * next outage. So that needs a reason: Alertmanager may have lost it, or a silence hid it. The
   * latter can wait for the end of a gap, in which another replica may see that next outage.
   */
  private ActiveAlerts.Notice toSend(ActiveAlerts.Notice notice, Instant now)
      throws InterruptedException {
    AlertmanagerStatus status =
        notice.resolved().isEmpty() || stored.isEmpty() ? AlertmanagerStatus.UNKNOWN : status();
    Optional<Instant> startedAt = status.startedAt();
    boolean mayBeLost = !hasKeptAlerts(startedAt, now);
    if (!sentAt.equals(Instant.EPOCH) && startedAt.filter(at -> !sentAt.isAfter(at)).isPresent()) {
      alerts.markRestarted(sentAt);
    }
    ActiveAlerts.Notice due =
        others.filter(
            notice,
            name ->
                (mayBeLost || (alerts.wasSilenced(name) && !alerts.isUnseen(name)))
                    && !alerts.isFailing(name),
            status.groupInterval(),
            now);
    // The worst come first, in case that Alertmanager has a limit.
    ActiveAlerts.Notice shared = summaries.shared(due, now);
    return shared.withFiring(
        shared.firing().stream()
            .map(alert -> others.withOnlySender(alert, alerts.blindSince(), now))
            .sorted(Comparator.comparing(Alert::severity).reversed())
            .toList());
  }

  /** Alertmanager answers 200 even if a limit makes it drop alerts, so new ones are read back. */
  private List<Alert> dropped(List<Alert> sent) throws InterruptedException {
    List<Alert> added = missing(sent);
    if (added.isEmpty()) {
      return added;
    }
    try {
      stored = parse(list()).map(AlertJson::labels);
      return missing(added);
    } catch (IOException unknown) {
      return List.of(); // the next request finds them missing, and looks again
    }
  }

  /** A proxy may have added labels. */
  private List<Alert> missing(List<Alert> sent) {
    return sent.stream()
        .filter(alert -> {
          Set<Map.Entry<String, String>> own = alert.name().labels().entrySet();
          return stored.isPresent()
              && stored.get().stream().noneMatch(labels -> labels.entrySet().containsAll(own));
        })
        .toList();
  }

  private static ActiveAlerts.Notice without(List<Alert> dropped, ActiveAlerts.Notice notice) {
    Set<Alert.Name> names = dropped.stream().map(Alert::name).collect(Collectors.toSet());
    return notice.withFiring(
        notice.firing().stream().filter(alert -> !names.contains(alert.name())).toList());
  }

  private AlertmanagerApi.Reply list() throws IOException, InterruptedException {
    return api.send("GET", listPath(alerts.cluster().orElseThrow()), new byte[0]);
  }

  private static Optional<List<JsonValue>> parse(AlertmanagerApi.Reply reply) {
    return reply.isSuccess() ? JsonValue.array(reply.text()) : Optional.empty();
  }

  /**
   * Reads the alerts of an earlier run and of other replicas. Returns false if it is worth trying
   * again. A failure must not keep alerts from being sent, because a proxy may allow nothing else.
   */
  private boolean readAlerts() throws InterruptedException {
    stored = Optional.empty();
    try {
      AlertmanagerApi.Reply reply = list();
      Optional<List<JsonValue>> listed = parse(reply);
      stored = listed.map(AlertJson::labels);
      if (listed.isPresent()) {
        compare(listed.get());
      }
      return reply.status() / 100 != 5 && reply.status() != TOO_MANY_REQUESTS;
    } catch (IOException failed) {
      return false;
    }
  }

  private void compare(List<JsonValue> listed) throws InterruptedException {
    Instant now = clock.instant();
    List<Alert> found = AlertJson.read(listed);
    if (!hasAdopted) {
      alerts.adopt(found, now);
      if (alerts.hasRestored()) {
        alerts.markStarted(status().startedAt().orElse(Instant.EPOCH));
      }
      found.stream().filter(alerts::wasOnlySender).forEach(others::acceptedEarlier);
    }
    List<JsonValue> silenced =
        listed.stream()
            .filter(one -> !one.get("status").get("silencedBy").items().isEmpty())
            .toList();
    alerts.follow(found, AlertJson.read(silenced), now);
    List<Alert.Name> gone = others.read(found);
    if (!gone.isEmpty() && hasKeptAlerts(status().startedAt(), now)) {
      others.haveEnded(gone, now);
    }
  }

  /** Returns false if the alerts may have expired, or been lost in a restart of Alertmanager. */
  private boolean hasKeptAlerts(Optional<Instant> startedAt, Instant now) {
    return now.isBefore(sentAt.plus(alerts.settings().lifetime()))
        && startedAt.filter(sentAt::isAfter).isPresent();
  }

  private AlertmanagerStatus status() throws InterruptedException {
    try {
      return AlertmanagerStatus.parse(api.send("GET", "status", new byte[0]).text());
    } catch (IOException unknown) {
      return AlertmanagerStatus.UNKNOWN;
    }
  }

  /** Returns whether an Alertmanager has an alert for a later fault of one of these components. */
  public static boolean isReopened(
      AlertmanagerApi api, String cluster, List<String> components, Instant since)
      throws InterruptedException {
    try {
      return AlertJson.read(api.send("GET", listPath(cluster), new byte[0]).text()).stream()
          .map(Alert::name)
          .filter(name -> components.contains(name.component()))
          .anyMatch(name -> name.reopened().filter(since.plusMillis(1)::isBefore).isPresent());
    } catch (IOException unknown) {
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
