package dev.panopticon.core.internal.incident;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.incident.Failure.Notice;
import dev.panopticon.core.incident.Failure.Place;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.incident.Incident.Grouping;
import dev.panopticon.core.rating.Rating;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Promise 6: an alert that an earlier run or another replica has sent. It becomes part of the
 * incidents, which then continue or resolve it like their own.
 *
 * @param checks its failing checks; empty if it does not name them
 * @param targets the failing targets of each check, if it names them
 * @param seenAt when its sender last measured the fault; the epoch if that is not known
 */
public record FoundAlert(
    Alert alert, Map<String, Rating> checks, Map<String, List<String>> targets, Instant seenAt) {

  /** Returns whether an alert of an incident reports the same failure, or is in the same group. */
  public boolean matches(Incident incident, Alert own) {
    return own.component().equals(alert.component())
        && (own.group().service().equals(alert.group().service())
            || incident.failures().stream().anyMatch(one -> one.lasts() && reports(one.place())));
  }

  /** Returns whether this alert reports a failure at a place. */
  public boolean reports(Place place) {
    List<String> nodes = alert.group().nodes();
    return place.component().equals(alert.component())
        && ((checks.isEmpty() && nodes.isEmpty())
            || checks.containsKey(place.check())
            || (NodeOwners.isOfOwner(place) && !nodes.isEmpty()))
        && hasTargetOf(place)
        && (nodes.isEmpty()
            || place.nodes().isEmpty()
            || !Collections.disjoint(nodes, place.nodes()));
  }

  private boolean hasTargetOf(Place place) {
    return targets.getOrDefault(place.check(), List.of(place.target())).contains(place.target());
  }

  /**
   * A warning lasts when its check turns critical, even if that happens on another node. An alert
   * that waits for its end names no check, but still stands for what is left of its outage.
   */
  private boolean reportsWorse(TrackedFailure failure) {
    Rating reported =
        checks.isEmpty() && !failure.since.isAfter(alert.since())
            ? alert.severity()
            : checks.getOrDefault(failure.place.check(), Rating.HEALTHY);
    return reported.isWorseThan(failure.severity) && hasTargetOf(failure.place);
  }

  /**
   * Returns the incidents with this alert. The next step finds out whether its failures last.
   *
   * @param isReplaceable whether an alert may give way to this one, because nobody has got it
   */
  public List<Incident> addTo(List<Incident> before, Predicate<Alert> isReplaceable, Instant at) {
    List<TrackedIncident> all = new ArrayList<>();
    before.forEach(one -> all.add(new TrackedIncident(one, at)));
    String group = alert.group().service();
    TrackedIncident home =
        all.stream()
            .filter(one ->
                one.alerts.values().stream()
                    .anyMatch(own -> own.group().service().equals(group) && !group.isEmpty()))
            .findFirst()
            .or(() ->
                all.stream()
                    .filter(one ->
                        hasReplaceable(one, isReplaceable)
                            && one.alerts.values().stream().allMatch(isReplaceable))
                    .findFirst())
            .orElseGet(() -> TrackedIncident.open(cause(), Times.min(alert.since(), at), all));
    Alert known = home.alerts.get(alert.component());
    boolean isKnown = known != null;
    // If the incidents have this very alert, they began any other of its component as news.
    boolean isOwn = known == null ? hasJustEnded(home) : !isReplaceable.test(known);
    for (TrackedIncident incident : all) {
      boolean isReplaced =
          incident.equals(home) || (!isOwn && hasReplaceable(incident, isReplaceable));
      for (TrackedFailure failure : List.copyOf(incident.failures)) {
        if (failure.component().equals(alert.component())
            && !isNextOutageOfTarget(failure, home)
            && !(isOwn && isMutedIn(home, failure))
            && (isReplaced || lacksAlert(failure, isKnown) || hasEndedSince(failure))) {
          assign(failure, home);
        }
      }
      if (isReplaced && !incident.equals(home)) {
        incident.alerts.remove(alert.component());
      }
    }
    addUnseenFailures(home, isKnown, at);
    replaceAlert(home, isReplaceable);
    return all.stream().map(TrackedIncident::toIncident).toList();
  }

  /**
   * Returns saved incidents with the repair that this alert shows by naming no check. They lack it
   * if the last rounds before a restart could not be saved.
   */
  public List<Incident> addRepairTo(List<Incident> saved, Instant at) {
    List<TrackedIncident> all = saved.stream().map(one -> new TrackedIncident(one, at)).toList();
    all.stream()
        .filter(one -> checks.isEmpty() && alert.equals(one.alerts.get(alert.component())))
        .flatMap(one -> one.announced(alert.component()).stream())
        .filter(one -> one.isFailing() && !one.place.check().isEmpty())
        .filter(one -> !NodeOwners.isOfOwner(one.place))
        .filter(one -> one.changedAt.toEpochMilli() <= seenAt.toEpochMilli() && seenAt.isBefore(at))
        .forEach(one -> {
          one.passed = Duration.between(seenAt, at);
          one.changedAt = at;
        });
    return all.stream().map(TrackedIncident::toIncident).toList();
  }

  private boolean hasJustEnded(TrackedIncident home) {
    return home.ended.stream().anyMatch(one -> one.component().equals(alert.component()));
  }

  private boolean hasReplaceable(TrackedIncident incident, Predicate<Alert> isReplaceable) {
    Alert own = incident.alerts.get(alert.component());
    return own != null && isReplaceable.test(own) && matches(incident.toIncident(), own);
  }

  /** If the incidents already have this alert, a failure that another one covers stays there. */
  private static boolean lacksAlert(TrackedFailure failure, boolean isKnown) {
    return !failure.isAnnounced() && !(isKnown && failure.notice == Notice.COVERED);
  }

  /** An alert also names the failures that have begun during a maintenance, and have not paged. */
  private static boolean isMutedIn(TrackedIncident home, TrackedFailure failure) {
    return failure.notice == Notice.MUTED && failure.lasts() && home.equals(failure.incident);
  }

  /** This alert may still name a target that was seen to work before it failed again. */
  private boolean isNextOutageOfTarget(TrackedFailure failure, TrackedIncident home) {
    return !failure.isAnnounced()
        && !failure.place.target().isEmpty()
        && home.announced(alert.component()).stream()
            .filter(one -> one.place.equals(failure.place) && hasEndedSince(one))
            .anyMatch(one -> !isMeasuredAfter(one));
  }

  private boolean isMeasuredAfter(TrackedFailure ended) {
    return ended.changedAt.plus(Times.REPLICA_LAG).isBefore(seenAt);
  }

  private boolean hasEndedSince(TrackedFailure failure) {
    return !failure.lasts() && failure.changedAt.isAfter(alert.since()) && reports(failure.place);
  }

  private String cause() {
    Grouping group = alert.group();
    if (!group.nodes().isEmpty()) {
      return Cause.NODES;
    }
    return group.cause().isEmpty() ? alert.component() : group.cause();
  }

  /**
   * A failure that this alert does not report is yet to be announced, unless it had only paused.
   * One that is worse than this alert always is, or nothing would raise the alert again. An alert
   * that names a check as a warning does not report its outage.
   */
  private void assign(TrackedFailure failure, TrackedIncident home) {
    Rating named = checks.getOrDefault(failure.place.check(), alert.severity());
    if (reports(failure.place)
        && !failure.severity.isWorseThan(Rating.best(named, alert.severity()))) {
      failure.place =
          TrackedFailure.placeWith(failure.place, failure.place.target(), alert.group().nodes());
      failure.since = Times.min(failure.since, alert.since());
      failure.notice = Notice.ANNOUNCED;
      failure.moveTo(home);
    } else if (failure.isAnnounced()
        && ((failure.isFailing() && failure.returns == 0 && !reportsWorse(failure))
            || (failure.lasts() && failure.severity.isWorseThan(alert.severity()))
            || !home.equals(failure.incident))) {
      failure.notice = Notice.WAITING;
    }
  }

  /** An end that was seen here is outdated if the sender has measured the fault well after it. */
  private void addUnseenFailures(TrackedIncident home, boolean isKnown, Instant at) {
    List<TrackedFailure> known =
        home.failures.stream()
            .filter(one -> one.component().equals(alert.component()))
            .filter(one -> one.isAnnounced() || isMutedIn(home, one))
            .filter(one -> isKnown || one.lasts() || !isMeasuredAfter(one))
            .toList();
    Map<String, Rating> named =
        checks.isEmpty()
                && known.isEmpty()
                && !hasJustEnded(home)
                && alert.group().nodes().isEmpty()
            ? Map.of("", alert.severity())
            : checks;
    named.forEach((check, severity) -> {
      for (String target : targets.getOrDefault(check, List.of(""))) {
        Place place =
            new Place(
                alert.component(),
                check,
                target,
                alert.group().nodes(),
                "",
                /* isWorkload= */ false);
        if (known.stream()
            .noneMatch(one ->
                one.severity == severity
                    && one.place.check().equals(check)
                    && (target.isEmpty() || one.isAt(place)))) {
          TrackedFailure.found(place, severity, alert.since(), at).moveTo(home);
        }
      }
    });
  }

  /** The other alerts that nobody has got follow into its group. An unsent page is not lost. */
  private void replaceAlert(TrackedIncident home, Predicate<Alert> isReplaceable) {
    Alert own = home.alerts.getOrDefault(alert.component(), alert);
    Instant told =
        alert.since().plus(alert.reopened().isEmpty() ? Duration.ZERO : Times.REPLICA_LAG);
    boolean hasNews = own.reopened().filter(told::isBefore).isPresent();
    for (Alert other : List.copyOf(home.alerts.values())) {
      Grouping old = other.group();
      if (isReplaceable.test(other) && old.service().equals(own.group().service())) {
        home.put(other, alert.group().withOrigin(old.nodes(), old.cause()));
      }
    }
    home.put(hasNews ? own : alert, alert.group());
    home.cause = alert.group().nodes().isEmpty() ? home.cause : Cause.NODES;
    home.since = Times.min(home.since, alert.since());
    if (alert.severity() == home.severity()) {
      home.pagedAt = Times.min(home.pagedAt, alert.since());
    }
  }
}
