package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.evidence.RecentChange.Outcome;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Looks up what changed before the causes of one cluster began, and remembers it while they last.
 * Not thread-safe.
 */
final class ChangeFinder {
  /** How much is read before the earliest change that counts, to see the old state. */
  private static final Duration MARGIN = Duration.ofMinutes(5);

  /** A fault that keeps spreading starts anew each time, but is looked up at most this often. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  /** The least time between two ratings of the requests after a change. */
  private static final Duration RATING_STEP = Duration.ofSeconds(30);

  private static final int MAX_RATINGS = 20;
  private static final int MAX_STEPS = 200;
  private static final int MAX_LOOKUPS = 10;
  private static final int MAX_COMPONENTS = 20;

  private final FailingHosts hosts = new FailingHosts();
  private final ReasonAnswers reasons = new ReasonAnswers();
  private Map<String, Lookup> known = Map.of();

  /**
   * The faults of the last round whose causes differ from those that the tracker found without
   * knowing of changes.
   */
  private Map<Subject, Fault> revised = Map.of();

  /** A source of past snapshots. */
  @FunctionalInterface
  interface Past {
    /** Returns one snapshot for each step of a period, oldest first. */
    Stream<Snapshot> snapshots(Set<Query> queries, Instant from, Instant to, Duration step);
  }

  /**
   * The result of a search at one time for a fault with this start.
   *
   * @param hasWorkedSince whether the component has been seen working since, so that its change may
   *     not explain the next fault
   */
  private record Lookup(
      Instant start,
      Instant at,
      Optional<RecentChange> change,
      boolean isAnswered,
      boolean hasWorkedSince) {
    Lookup after(ComponentStatus suspect) {
      List<CheckStatus> requests =
          suspect.checks().stream()
              .map(CheckStatus::measured)
              .filter(check -> check.check().meaning() == Meaning.REQUESTS)
              .toList();
      return new Lookup(start, at, change, isAnswered, hasWorkedSince || works(requests));
    }

    boolean covers(Instant newStart, ClusterStatus status) {
      // The pauses grow with the age of the fault, to spare a server that is overloaded.
      if (!isAnswered && status.at().isAfter(at.plus(Duration.between(start, at).dividedBy(4)))) {
        return false;
      }
      return start.equals(newStart)
          || status.at().isBefore(at.plus(PAUSE))
          || change
              .filter(one -> !hasWorkedSince || one.isHarmless())
              .filter(one -> one.fits(newStart, status.cluster().together()))
              .isPresent();
    }
  }

  /**
   * Returns the status with what changed before its causes. It queries the past only for causes
   * that have begun since the last call, or whose lookup was not answered.
   *
   * @param isLate returns true if further lookups must wait for the next call
   */
  ClusterStatus addTo(ClusterStatus status, Past past, BooleanSupplier isLate) {
    List<ComponentStatus> suspects =
        status.components().stream()
            .filter(one -> one.role() == Role.ROOT_CAUSE || one.isExplainedByGuess())
            .sorted(Comparator.comparing(ComponentStatus::own).reversed())
            .toList();
    Map<String, Lookup> next = new HashMap<>();
    Map<String, RecentChange> changes = new HashMap<>();
    int lookups = 0;
    for (ComponentStatus suspect : suspects) {
      String id = suspect.component().id();
      Lookup lookup = known.get(id);
      Instant start = start(status, suspect).orElse(null);
      if (start != null && (lookup == null || !lookup.covers(start, status))) {
        List<Component> searched = searched(status, suspect);
        if (!searched.isEmpty() && lookups++ < MAX_LOOKUPS && !isLate.getAsBoolean()) {
          lookup =
              lookUp(
                  status,
                  suspect,
                  searched,
                  start,
                  past,
                  Optional.ofNullable(lookup).flatMap(Lookup::change));
        }
      }
      if (lookup != null) {
        next.put(id, lookup.after(suspect));
        lookup.change().ifPresent(change -> changes.put(id, change));
      }
    }
    known = next;
    return hosts.addTo(reasons.addTo(revise(status, changes), past, isLate), past, isLate);
  }

  /**
   * Applies the changes. A cause that only they revealed is remembered, so that it still explains
   * its effects after a rollback.
   */
  private ClusterStatus revise(ClusterStatus status, Map<String, RecentChange> changes) {
    if (changes.isEmpty() && revised.isEmpty()) {
      return status;
    }
    List<Fault> tracked = status.faults();
    ClusterStatus result =
        (revised.isEmpty()
                ? status
                : status.withFaults(tracked.stream().map(this::withRevisedCauses).toList()))
            .withChanges(changes);
    Set<Fault> unchanged = new HashSet<>(tracked);
    revised =
        FaultHistory.bySubject(
            result.faults().stream().filter(one -> !unchanged.contains(one)).toList());
    return result;
  }

  private Fault withRevisedCauses(Fault fault) {
    Fault last = revised.get(Subject.check(fault.component(), fault.check()));
    return last == null || !last.since().equals(fault.since())
        ? fault
        : new Fault(
            fault.component(),
            fault.check(),
            fault.rating(),
            fault.since(),
            fault.isFirstSeen(),
            fault.instances(),
            fault.recentInstances(),
            fault.maxFailing(),
            fault.isHarmless(),
            last.causes());
  }

  /** A fault that was there from the beginning may be older than any change, so it has no start. */
  private static Optional<Instant> start(ClusterStatus status, ComponentStatus suspect) {
    if (!suspect.isExplainedByGuess()) {
      return suspect.since().filter(since -> !suspect.isFirstSeen() && !suspect.own().isHealthy());
    }
    List<String> symptoms =
        suspect.troubled().stream()
            .filter(check -> check.check().isSymptom())
            .map(check -> check.check().id())
            .toList();
    return status.faults().stream()
        .filter(fault -> fault.component().equals(suspect.component().id()))
        .filter(fault -> symptoms.contains(fault.check()) && !fault.isFirstSeen())
        .max(Comparator.comparing(Fault::rating))
        .map(Fault::since);
  }

  /** A dependency can break requests or stop an instance, but it does not fill a disk. */
  private static List<Component> searched(ClusterStatus status, ComponentStatus suspect) {
    Cluster cluster = status.cluster();
    List<Component> all = new ArrayList<>(List.of(suspect.component()));
    if (suspect.troubled().stream()
        .anyMatch(check -> check.check().isSymptom() || Signs.isLiveness(check.check()))) {
      suspect.component().dependencies().stream()
          .filter(edge -> !edge.impact().equals(Impact.none()))
          .flatMap(edge -> cluster.component(edge.on()).stream())
          .filter(needed -> isOnTheWay(needed, suspect, status))
          .forEach(needed -> {
            all.add(needed);
            needed.group().stream()
                .flatMap(group -> group.members().stream())
                .forEach(member -> cluster.component(member).ifPresent(all::add));
          });
    }
    return all.stream().filter(one -> !one.changes().isEmpty()).limit(MAX_COMPONENTS).toList();
  }

  /** The failures of a proxy or probe do not come from a backend at which it sees none. */
  private static boolean isOnTheWay(
      Component needed, ComponentStatus suspect, ClusterStatus status) {
    return !needed.position().isBehind(suspect.component().id())
        || status.component(needed.id()).orElseThrow().checks().stream()
            .anyMatch(one ->
                needed.position().isOfProxy(one.check()) && !one.measured().rating().isHealthy());
  }

  private static Lookup lookUp(
      ClusterStatus status,
      ComponentStatus suspect,
      List<Component> searched,
      Instant start,
      Past past,
      Optional<RecentChange> earlier) {
    Set<Query> queries = new LinkedHashSet<>();
    searched.forEach(component -> queries.addAll(component.changes().values()));
    Duration before = status.cluster().together().plus(MARGIN);
    Duration step = Duration.ofSeconds(before.toSeconds() / MAX_STEPS + 1);
    Instant to = Collections.min(List.of(status.at(), start.plus(RecentChange.MAX_DELAY)));
    Instant from = start.minus(step.multipliedBy(before.dividedBy(step)));
    List<Snapshot> snapshots = snapshots(past, queries, from, to, step);
    String hostLabel = status.cluster().hostLabel();
    List<RecentChange> fitting =
        searched.stream()
            .flatMap(component ->
                ChangeReader.read(component, hostLabel, namespaces(status, component), snapshots)
                    .stream())
            .filter(change -> change.fits(start, status.cluster().together()))
            .filter(change -> change.isDeliberate() || isInPlace(status, suspect, change))
            .toList();
    boolean isRead = isAnswered(snapshots, queries);
    Optional<RecentChange> change =
        choose(suspect, start, fitting)
            .map(best -> merged(best, fitting).with(outcome(best, suspect, hostLabel, start, past)))
            .or(() -> earlier.filter(one -> !isRead));
    return new Lookup(
        start,
        status.at(),
        change,
        isRead && change.filter(one -> one.outcome() == Outcome.UNANSWERED).isEmpty(),
        /* hasWorkedSince= */ false);
  }

  private static boolean isAnswered(List<Snapshot> snapshots, Set<Query> queries) {
    return snapshots.stream()
        .flatMap(snapshot -> queries.stream().map(snapshot::answer))
        .allMatch(answer -> answer instanceof Answer.Samples all && !all.isPartial());
  }

  /**
   * Returns whether a component served its requests, or passed the probe that now fails, at any
   * time from a minute after its own change until the fault began.
   */
  private static Outcome outcome(
      RecentChange change, ComponentStatus suspect, String hostLabel, Instant start, Past past) {
    Component changed = suspect.component();
    Instant first = change.at().plus(Signs.HARMLESS_AFTER);
    Instant last = Collections.max(List.of(start.minus(RecentChange.MAX_DELAY), first));
    List<Check> symptoms =
        Stream.concat(
                changed.checks().stream().filter(check -> check.meaning() == Meaning.REQUESTS),
                suspect.troubled().stream()
                    .map(CheckStatus::check)
                    .filter(check -> check.meaning() == Meaning.PROBE))
            .toList();
    if (symptoms.isEmpty()
        || !change.isDeliberate()
        || !change.component().equals(changed.id())
        || !last.isBefore(start)) {
      return Outcome.SUSPECT;
    }
    // One cheap query usually decides.
    Outcome justBefore = outcome(symptoms, hostLabel, last, last, past);
    return justBefore == Outcome.SUSPECT && first.isBefore(last)
        ? outcome(symptoms, hostLabel, first, last, past)
        : justBefore;
  }

  private static Outcome outcome(
      List<Check> symptoms, String hostLabel, Instant from, Instant to, Past past) {
    Set<Query> queries = new LinkedHashSet<>();
    symptoms.forEach(check -> queries.addAll(check.queries()));
    Duration step = Duration.ofSeconds(Duration.between(from, to).toSeconds() / MAX_RATINGS + 1);
    List<Snapshot> snapshots =
        snapshots(past, queries, from, to, Collections.max(List.of(step, RATING_STEP)));
    boolean hasWorked =
        snapshots.stream()
            .map(snapshot -> symptoms.stream().map(one -> one.rate(snapshot, hostLabel)).toList())
            .anyMatch(ChangeFinder::works);
    if (hasWorked) {
      return Outcome.WORKED;
    }
    return !snapshots.isEmpty() && isAnswered(snapshots, queries)
        ? Outcome.SUSPECT
        : Outcome.UNANSWERED;
  }

  private static boolean works(List<CheckStatus> symptoms) {
    return symptoms.stream().allMatch(check -> check.rating().isHealthy())
        && symptoms.stream().anyMatch(ChangeFinder::showsWork);
  }

  private static boolean showsWork(CheckStatus healthy) {
    return healthy.voters().stream()
        .anyMatch(voter -> voter.provesWork() || healthy.check().meaning() == Meaning.PROBE);
  }

  static List<Snapshot> snapshots(
      Past past, Set<Query> queries, Instant from, Instant to, Duration step) {
    try {
      return past.snapshots(queries, from, to, step).toList();
    } catch (RuntimeException failed) {
      return List.of(new Snapshot(to, Map.of())); // no query is answered
    }
  }

  /** Returns the namespaces of a component's failing voters, if its checks tell them apart. */
  private static Set<String> namespaces(ClusterStatus status, Component component) {
    Set<String> failing = new HashSet<>();
    for (CheckStatus check : status.component(component.id()).orElseThrow().troubled()) {
      int index = check.check().voters().by().indexOf(Conventions.NAMESPACE_LABEL);
      check.voters().stream()
          .filter(voter ->
              index >= 0 && voter.vote() != Vote.HEALTHY && index < voter.identity().size())
          .forEach(voter -> failing.add(voter.identity().get(index)));
    }
    return failing;
  }

  /** A rollout that brings a new version is one change, and the version says more. */
  private static boolean bringsVersion(RecentChange rollout, List<RecentChange> all) {
    return rollout.kind() == RecentChange.Kind.ROLLOUT
        && all.stream()
            .filter(one ->
                one.kind() == RecentChange.Kind.VERSION
                    && one.component().equals(rollout.component()))
            .anyMatch(version -> version.at().isAfter(rollout.at().minus(PAUSE)));
  }

  /** Returns the latest change. One that somebody made to the suspect itself comes first. */
  private static Optional<RecentChange> choose(
      ComponentStatus suspect, Instant start, List<RecentChange> fitting) {
    return fitting.stream()
        .filter(change -> !bringsVersion(change, fitting))
        .min(
            Comparator.<RecentChange, Boolean>comparing(change -> !change.isDeliberate())
                .thenComparing(change -> !change.component().equals(suspect.component().id()))
                .thenComparing(change -> change.at().isAfter(start))
                .thenComparing(change -> Duration.between(change.at(), start).abs())
                .thenComparing(RecentChange::kind));
  }

  /** Returns a change with all its hosts. A rolling update has the time of its first instance. */
  private static RecentChange merged(RecentChange best, List<RecentChange> all) {
    Instant rolledBack =
        all.stream()
            .filter(one ->
                one.kind() == RecentChange.Kind.VERSION && one.component().equals(best.component()))
            .filter(one -> one.from().equals(best.to()))
            .map(RecentChange::at)
            .filter(best.at()::isAfter)
            .max(Comparator.naturalOrder())
            .orElse(Instant.MIN);
    List<RecentChange> same =
        all.stream()
            .filter(one -> one.kind() == best.kind() && one.component().equals(best.component()))
            .filter(one -> one.to().equals(best.to()) && one.at().isAfter(rolledBack))
            .toList();
    return new RecentChange(
        best.kind(),
        best.component(),
        best.kind() == RecentChange.Kind.VERSION
            ? Collections.min(same.stream().map(RecentChange::at).toList())
            : best.at(),
        same.stream().flatMap(one -> one.hosts().stream()).distinct().sorted().toList(),
        best.from(),
        best.to());
  }

  /** A restart is weak evidence: it must be on a failing instance, or in a known dependency. */
  private static boolean isInPlace(
      ClusterStatus status, ComponentStatus suspect, RecentChange restart) {
    if (!restart.component().equals(suspect.component().id())) {
      return suspect.component().dependencies().stream()
          .noneMatch(edge ->
              edge.on().equals(restart.component()) && edge.impact().equals(Impact.maybe()));
    }
    List<String> failing =
        suspect.troubled().stream()
            .flatMap(check -> check.voters().stream())
            .filter(voter -> voter.vote() != Vote.HEALTHY)
            .map(status.nodes()::of)
            .toList();
    // A voter that is no node, such as the whole service, may be on any of them.
    return failing.isEmpty()
        || failing.contains("")
        || restart.hosts().stream().map(status.nodes()::name).allMatch(failing::contains);
  }
}
