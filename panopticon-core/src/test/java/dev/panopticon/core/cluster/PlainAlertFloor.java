package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.testing.PlainAlerts;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The promise that nothing is lost by replacing the {@link PlainAlerts}: in each round in which one
 * of them fires, a page is open for the same subject, unless an {@link Excuse} applies.
 */
public final class PlainAlertFloor {
  public static final Query QUERY = Query.of(PlainAlerts.QUERY);

  /** The value of a label in a selector, or one of its alternatives. */
  private static final Pattern NAME = Pattern.compile("(?<=[\"|(])[^\"|()]*(?=[\"|)])");

  private final Map<Query, Set<String>> names = new HashMap<>();
  private final Map<Instant, Set<Labels>> active = new HashMap<>();
  private final Map<Labels, Instant> since = new HashMap<>();
  private final Set<List<Object>> paged = new HashSet<>();
  private final Map<List<Object>, String> shortfalls = new LinkedHashMap<>();

  /** The rows of the manual's table of exceptions that unedited rules can meet. */
  enum Excuse {
    /** A job is down, but something else shows that its system works. */
    SEEN_TO_WORK {
      @Override
      boolean applies(Labels alert, Duration age, List<ComponentStatus> subjects) {
        return alert.value("alert").matches("job|store")
            && checks(subjects).anyMatch(one -> one.measured().isBlind());
      }
    },

    /** The job that is down only watches other programs. */
    OBSERVER {
      @Override
      boolean applies(Labels alert, Duration age, List<ComponentStatus> subjects) {
        return alert.value("alert").equals("job")
            && checks(subjects)
                .filter(one -> Signs.readsTargets(one.check()))
                .anyMatch(one ->
                    one.measured().rating() == Rating.UNKNOWN && Signs.provesFault(one.measured()));
      }
    },

    /** Prometheus reaches no machine, which has one alert for the pager. */
    OUT_OF_REACH {
      @Override
      boolean applies(Labels alert, Duration age, List<ComponentStatus> subjects) {
        return checks(subjects).anyMatch(one -> !one.measured().isAnswered());
      }
    },

    /** A job is down while its instances may be starting, and no request has failed for it. */
    STARTING {
      @Override
      boolean applies(Labels alert, Duration age, List<ComponentStatus> subjects) {
        return alert.value("alert").equals("job")
            && age.compareTo(Duration.ofMinutes(5)) <= 0
            && checks(subjects)
                .filter(one -> one.check().isUp() || Signs.isReadiness(one.check()))
                .filter(one -> one.check().holdTimes().worse().compareTo(PlainAlerts.PROMISED) > 0)
                .anyMatch(one -> one.measured().rating() == Rating.CRITICAL);
      }
    },

    /** A job that was added after the rules were written has not yet worked. */
    NEVER_WORKED {
      @Override
      boolean applies(Labels alert, Duration age, List<ComponentStatus> subjects) {
        return checks(subjects)
            .anyMatch(one ->
                one.check().id().startsWith("job-")
                    && one.check().bands().otherwise() == Rating.WARNING
                    && one.check()
                        .id()
                        .endsWith(alert.value("alert").equals("errors") ? "-requests" : "-up"));
      }
    };

    abstract boolean applies(Labels alert, Duration age, List<ComponentStatus> subjects);

    private static Stream<CheckStatus> checks(List<ComponentStatus> components) {
      return components.stream().flatMap(one -> one.checks().stream());
    }
  }

  /** Takes the answers to {@link #QUERY} at the times of the rounds. */
  public PlainAlertFloor(Stream<Snapshot> snapshots) {
    snapshots.forEach(one ->
        active.put(
            one.at(),
            one.answer(QUERY) instanceof Answer.Samples found
                ? found.samples().stream().map(Sample::labels).collect(Collectors.toSet())
                : Set.of()));
  }

  /** Returns the alerts whose conditions hold, at each time. */
  public Map<Instant, Set<String>> active() {
    Map<Instant, Set<String>> all = new HashMap<>();
    active.forEach((at, alerts) ->
        all.put(at, alerts.stream().map(Labels::toString).collect(Collectors.toSet())));
    return all;
  }

  /** Compares the next round with the alerts. */
  public void accept(Round round) {
    Instant now = round.status().at();
    Set<Labels> alerts = active.getOrDefault(now, Set.of());
    since.keySet().retainAll(alerts);
    Map<String, List<ComponentStatus>> about =
        alerts.isEmpty() ? Map.of() : bySubject(round.status());
    for (Labels alert : alerts) {
      Instant start = since.computeIfAbsent(alert, first -> now);
      List<ComponentStatus> subjects = about.getOrDefault(alert.value("subject"), List.of());
      Duration age = Duration.between(start, now);
      if (subjects.stream().anyMatch(one -> isPaged(one, round))) {
        paged.add(List.of(alert, start));
      } else if (age.compareTo(PlainAlerts.PROMISED) >= 0
          && !(paged.contains(List.of(alert, start)) && onlyTrails(alert, now))
          && Stream.of(Excuse.values()).noneMatch(one -> one.applies(alert, age, subjects))) {
        shortfalls.putIfAbsent(
            List.of(alert, start),
            "%s has no page at %s, after %d s: %s"
                .formatted(
                    alert,
                    now,
                    age.toSeconds(),
                    subjects.stream().map(PlainAlertFloor::describe).toList()));
      }
    }
  }

  /** The range of an alert on errors still covers failures that have ended. */
  private boolean onlyTrails(Labels alert, Instant now) {
    return alert.value("alert").equals("errors")
        && !active.getOrDefault(now.plus(PlainAlerts.RANGE), Set.of()).contains(alert);
  }

  /** Describes each alert that has fired without a page. */
  public List<String> shortfalls() {
    return new ArrayList<>(shortfalls.values());
  }

  /** Returns for each subject the components that select it, or that have a failing vote for it. */
  private Map<String, List<ComponentStatus>> bySubject(ClusterStatus status) {
    Map<String, List<ComponentStatus>> all = new HashMap<>();
    for (ComponentStatus component : status.components()) {
      Set<String> subjects = new HashSet<>();
      for (CheckStatus check : component.checks()) {
        failingVoters(check).forEach(voter -> subjects.addAll(voter.identity()));
        check.check().queries().forEach(query -> subjects.addAll(namesIn(query)));
      }
      subjects.forEach(one -> all.computeIfAbsent(one, first -> new ArrayList<>()).add(component));
    }
    return all;
  }

  private Set<String> namesIn(Query query) {
    return names.computeIfAbsent(
        query,
        first ->
            NAME.matcher(query.text())
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet()));
  }

  private static Stream<VoterStatus> failingVoters(CheckStatus check) {
    return check.measured().voters().stream().filter(voter -> !voter.rating().isHealthy());
  }

  private static boolean isPaged(ComponentStatus subject, Round round) {
    return round.state().incidents().stream()
        .filter(incident -> incident.severity() == Rating.CRITICAL)
        .flatMap(incident ->
            Stream.concat(
                incident.alerts().stream().map(Incident.Alert::component),
                incident.failures().stream()
                    .filter(Failure::lasts)
                    .map(failure -> failure.place().component())))
        .anyMatch(subject.component().id()::equals);
  }

  private static String describe(ComponentStatus subject) {
    return subject.component().id()
        + " "
        + subject.rating().word()
        + " "
        + subject.checks().stream()
            .filter(one -> !one.rating().isHealthy() || !one.measured().rating().isHealthy())
            .map(one ->
                "%s is %s (%s)".formatted(one.check().id(), one.rating().word(), one.reason()))
            .limit(2)
            .toList();
  }
}
