package dev.panopticon.samples.cli.replay;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An incident for as long as it had alerts, with what failed when. Not thread-safe. */
final class ReplayedIncident {
  /** A rule with a range or a {@code for} can begin to fire after the repair. */
  private static final Duration MAX_ALERT_DELAY = Duration.ofMinutes(2);

  private final Instant from;
  private Instant to;
  private Optional<Instant> end = Optional.empty();
  private String cause = "";
  private Rating severity = Rating.HEALTHY;
  private Instant worstSince;
  private String title = "";
  private final Set<String> components = new LinkedHashSet<>();
  private Optional<Instant> pagedAt = Optional.empty();
  private final Map<Key, Sightings> failures = new HashMap<>();

  private record Key(Failure.Place place, Map<String, String> voter, boolean isPaging) {}

  /**
   * A failure, with the last round of each of its periods by the first.
   *
   * @param read what its check selects. That is costly, and most failures are never compared
   */
  private record Sightings(
      Key key, Supplier<List<Selection>> read, NavigableMap<Instant, Instant> periods) {
    void add(Instant previous, Instant at) {
      boolean continues = !periods.isEmpty() && !periods.lastEntry().getValue().isBefore(previous);
      periods.put(continues ? periods.lastKey() : at, at);
    }

    Optional<Instant> firstWith(TeamAlert alert, AlertSubject subject) {
      return periods.entrySet().stream()
          .filter(
              period -> alert.overlaps(period.getKey(), period.getValue().plus(MAX_ALERT_DELAY)))
          .map(Map.Entry::getKey)
          .findFirst()
          .filter(at -> subject.isConcernedBy(key.place(), read.get(), key.voter()));
    }
  }

  private ReplayedIncident(Instant from) {
    this.from = from;
    this.to = from;
    this.worstSince = from;
  }

  /** Returns a listener that adds each incident to a list, and keeps it up to date. */
  static Consumer<Round> collectInto(List<ReplayedIncident> all) {
    Map<String, ReplayedIncident> open = new HashMap<>();
    return round -> {
      List<Incident> alerting =
          round.state().incidents().stream().filter(one -> !one.alerts().isEmpty()).toList();
      Set<String> ended = new HashSet<>(open.keySet());
      alerting.forEach(one -> ended.remove(one.id()));
      for (String id : ended) {
        Objects.requireNonNull(open.remove(id)).end = Optional.of(round.status().at());
      }
      for (Incident incident : alerting) {
        ReplayedIncident replayed = open.get(incident.id());
        if (replayed == null) {
          replayed = new ReplayedIncident(round.status().at());
          open.put(incident.id(), replayed);
          all.add(replayed);
        }
        replayed.noteWorst(incident, round);
        replayed.update(incident, round.status());
      }
    };
  }

  /** Keeps the title of the first notification with the worst severity. */
  private void noteWorst(Incident incident, Round round) {
    if (incident.severity().isWorseThan(severity)) {
      severity = incident.severity();
      worstSince = round.status().at();
      title =
          round.incidentEvents().stream()
              .filter(event -> event.incident().id().equals(incident.id()))
              .flatMap(event -> event.messages().values().stream())
              .map(AlertMessage::summary)
              .findFirst()
              .orElse(incident.summary());
    }
  }

  private void update(Incident incident, ClusterStatus status) {
    boolean isPaging = incident.severity() == Rating.CRITICAL;
    if (isPaging && pagedAt.isEmpty()) {
      pagedAt = Optional.of(status.at());
    }
    for (Failure failure : incident.failures()) {
      Failure.Place place = failure.place();
      ComponentStatus component = status.component(place.component()).orElse(null);
      if (component != null && failure.lasts() && failure.notice() != Failure.Notice.WAITING) {
        components.add(place.component());
        for (CheckStatus check : component.checks()) {
          if (check.check().id().equals(place.check())) {
            failedVoters(check, place, status)
                .forEach(
                    voter -> note(new Key(place, voter, isPaging), List.of(check.check()), status));
          }
        }
        takenDown(place.component(), status)
            .forEach(other -> note(new Key(other, Map.of(), isPaging), List.of(), status));
      }
    }
    cause = incident.cause();
    to = status.at();
  }

  private void note(Key key, List<Check> check, ClusterStatus status) {
    failures
        .computeIfAbsent(
            key,
            first ->
                new Sightings(
                    key, new Memoized<>(() -> Selection.of(check.stream())), new TreeMap<>()))
        .add(to, status.at());
  }

  /** Returns the components that a root cause makes critical, even without a fault of their own. */
  private static Stream<Failure.Place> takenDown(String cause, ClusterStatus status) {
    return status.rootCauses().stream()
        .filter(one -> one.id().equals(cause))
        .flatMap(one -> one.takesDown().stream())
        .filter(id ->
            status
                .component(id)
                .filter(one -> one.rating() == Rating.CRITICAL && one.own() != Rating.CRITICAL)
                .isPresent())
        .map(id -> new Failure.Place(id, "", "", List.of(), "", /* isWorkload= */ false));
  }

  private static List<Map<String, String>> failedVoters(
      CheckStatus check, Failure.Place place, ClusterStatus status) {
    List<VoterStatus> failed =
        check.voters().stream().filter(one -> one.rating() != Rating.HEALTHY).toList();
    if (failed.isEmpty()) {
      return List.of(identity(check, label -> ""));
    }
    List<VoterStatus> atTarget =
        failed.stream()
            .filter(one -> List.of(one.voter(), status.nodeOf(one)).contains(place.target()))
            .toList();
    return (place.target().isEmpty() || atTarget.isEmpty() ? failed : atTarget)
        .stream().map(one -> identity(check, one::label)).toList();
  }

  private static Map<String, String> identity(CheckStatus check, UnaryOperator<String> values) {
    return check.check().voters().by().stream().collect(Collectors.toMap(label -> label, values));
  }

  boolean overlaps(TeamAlert alert) {
    return alert.overlaps(from, to.plus(MAX_ALERT_DELAY));
  }

  /** Returns whether it had a failure with the subject of an alert while that fired. */
  boolean covers(TeamAlert alert, AlertSubject subject) {
    return overlaps(alert)
        && failures.values().stream().anyMatch(one -> one.firstWith(alert, subject).isPresent());
  }

  /** Returns since when it covered an alert and was critical. */
  Optional<Instant> pagedFor(TeamAlert alert, AlertSubject subject) {
    return failures.entrySet().stream()
        .filter(one -> one.getKey().isPaging())
        .flatMap(one -> one.getValue().firstWith(alert, subject).stream())
        .min(Comparator.naturalOrder());
  }

  Instant from() {
    return from;
  }

  Instant to() {
    return to;
  }

  /** Returns the first step without any of its alerts, unless it lasts. */
  Optional<Instant> end() {
    return end;
  }

  Rating severity() {
    return severity;
  }

  /** Returns when it reached its worst severity. */
  Instant worstSince() {
    return worstSince;
  }

  String title() {
    return title;
  }

  /** Returns its cause, followed by the other components that failed in it. */
  List<String> components() {
    return Stream.concat(Stream.of(cause), components.stream()).distinct().toList();
  }

  String cause() {
    return cause;
  }

  Optional<Instant> pagedAt() {
    return pagedAt;
  }
}
