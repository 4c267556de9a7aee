package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Fault;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Finds out when the faults of a single status started, by replaying the recent past of its failing
 * checks through a tracker. Probes are replayed even if they pass, because one that keeps failing
 * now and then is a fault too.
 *
 * @hidden
 */
public final class LookBack {
  private static final Duration MIN_WINDOW = Duration.ofHours(1);
  private static final Duration MAX_WINDOW = Duration.ofHours(6);

  /** The first step that keeps the replay within {@link #MAX_SAMPLES} is used. */
  private static final List<Duration> STEPS =
      List.of(Duration.ofSeconds(15), Duration.ofMinutes(1));

  private static final long MAX_SAMPLES = 1_000_000;

  private final ClusterStatus status;

  /** The cluster with only the checks that are replayed. */
  private final Cluster failing;

  /** The times of the first snapshots after gaps. A fault that appears then may be older. */
  private final Set<Instant> afterGaps = new HashSet<>();

  /** A source of past snapshots. */
  @FunctionalInterface
  public interface Past {
    /** Returns one snapshot for each step of a period, oldest first. */
    Stream<Snapshot> snapshots(Set<Query> queries, Instant from, Instant to, Duration step);
  }

  private LookBack(ClusterStatus status) {
    this.status = status;
    Cluster cluster = status.cluster();
    boolean lacksPods =
        checks(status).anyMatch(one -> isReplayed(one) && Signs.isOfWorkloads(one.check()));
    this.failing =
        Cluster.of(cluster.id(), status.components().stream().map(LookBack::failing).toList())
            .withCoverage(lacksPods ? cluster.coverage().forHoldTimes() : Coverage.NONE)
            .withHostLabel(cluster.hostLabel())
            .withTogether(cluster.together());
  }

  /**
   * Returns the status with the history of its faults and what changed before them, or the same
   * status if it has no faults or their history cannot be read.
   *
   * @param appliesHoldTimes whether a fault that is younger than its hold time does not count yet,
   *     and checks that have lost samples are marked, as in a watch
   * @param isLate returns true when the time for the look back is over
   */
  public static ClusterStatus of(
      ClusterStatus status, boolean appliesHoldTimes, Past past, BooleanSupplier isLate) {
    ClusterStatus timed = withStarts(status, appliesHoldTimes, past, isLate);
    return appliesHoldTimes && !isLate.getAsBoolean()
        ? PastOrigins.addTo(timed, past::snapshots)
        : timed;
  }

  private static ClusterStatus withStarts(
      ClusterStatus status, boolean appliesHoldTimes, Past past, BooleanSupplier isLate) {
    if (checks(status).noneMatch(LookBack::isReplayed)) {
      return status;
    }
    LookBack lookBack = new LookBack(status);
    return lookBack
        .replay(past, isLate)
        .map(last ->
            lookBack
                .rated(
                    last,
                    new Stalls().find(last.status(), past::snapshots, isLate),
                    appliesHoldTimes)
                .withFaults(last.state().faults()))
        .map(Disappearances::blamed)
        .map(timed -> new ChangeFinder().addTo(timed, past::snapshots, isLate))
        .orElse(status);
  }

  private static Stream<CheckStatus> checks(ClusterStatus status) {
    return status.components().stream().flatMap(component -> component.checks().stream());
  }

  private static boolean isReplayed(CheckStatus check) {
    return check.isAnswered()
        && (!check.rating().isHealthy() || Signs.isBlackboxProbe(check.check()));
  }

  /** Keeps the dependencies, because a symptom can end the hold time of its cause. */
  private static Component failing(ComponentStatus status) {
    Component component = status.component();
    Component.Builder builder = Component.builder(component.id()).position(component.position());
    status.checks().stream()
        .filter(LookBack::isReplayed)
        .forEach(check -> builder.check(check.check()));
    component.dependencies().forEach(edge -> builder.dependsOn(edge.on(), edge.impact()));
    component.group().ifPresent(builder::group);
    return component.representsMachines() ? builder.machines().build() : builder.build();
  }

  /** Returns the round of the present snapshot, or empty if the past cannot be read in full. */
  private Optional<Round> replay(Past past, BooleanSupplier isLate) {
    Duration window = window();
    long series = series();
    Duration step =
        STEPS.stream()
            .filter(each -> series * window.dividedBy(each) <= MAX_SAMPLES)
            .findFirst()
            .orElse(null);
    if (step == null) {
      return Optional.empty();
    }
    Snapshot present = present();
    Instant now = present.at();
    StatusTracker tracker = StatusTracker.create();
    // While the server itself was down, all answers are empty. That is no fault of the cluster.
    List<Snapshot> gap = new ArrayList<>();
    Iterator<Snapshot> snapshots =
        past.snapshots(failing.queries(), now.minus(window), now.minus(step), step).iterator();
    while (snapshots.hasNext()) {
      Snapshot snapshot = snapshots.next();
      if (isLate.getAsBoolean() || !isComplete(snapshot)) {
        return Optional.empty();
      }
      if (snapshot.isEmpty()) {
        gap.add(snapshot);
      } else {
        var _ = track(tracker, gap, snapshot);
      }
    }
    if (present.isEmpty()) { // the series are still gone, which is the fault
      gap.forEach(snapshot -> {
        var _ = tracker.track(failing, snapshot);
      });
      gap.clear();
    }
    return track(tracker, gap, present);
  }

  private Optional<Round> track(StatusTracker tracker, List<Snapshot> gap, Snapshot snapshot) {
    if (!gap.isEmpty()) {
      afterGaps.add(snapshot.at());
      gap.clear();
    }
    return tracker.track(failing, snapshot);
  }

  private static boolean isComplete(Snapshot snapshot) {
    return snapshot.answers().values().stream()
        .allMatch(answer -> answer instanceof Answer.Samples samples && !samples.isPartial());
  }

  /** Returns a period that tells old faults from new ones, and that covers the hold times. */
  private Duration window() {
    List<Duration> needed = new ArrayList<>(List.of(MIN_WINDOW, twice(failing.together())));
    for (Component component : failing.components()) {
      component.checks().forEach(check -> needed.add(twice(check.holdTimes().worse())));
    }
    return Collections.min(List.of(Collections.max(needed), MAX_WINDOW));
  }

  private static Duration twice(Duration duration) {
    return Collections.min(List.of(duration, MAX_WINDOW)).multipliedBy(2);
  }

  /** Estimates the number of series. Instances that are missing now may have had some earlier. */
  private long series() {
    Map<Query, Integer> series = new HashMap<>();
    for (CheckStatus check : checks(status).filter(LookBack::isReplayed).toList()) {
      int expected = check.votes().map(Votes::expected).orElse(0);
      for (Query query : check.check().queries()) {
        Answer answer = status.scenario().snapshot().answer(query);
        int found = answer instanceof Answer.Samples some ? some.samples().size() : 0;
        series.merge(query, Math.max(expected, found), Math::max);
      }
    }
    return series.values().stream().mapToLong(Integer::longValue).sum();
  }

  private Snapshot present() {
    Snapshot all = status.scenario().snapshot();
    Map<Query, Answer> answers = new LinkedHashMap<>();
    failing.queries().forEach(query -> answers.put(query, all.answer(query)));
    return all.with(answers);
  }

  /**
   * Returns the status with the ratings that need the past: those of stalls and flaky probes, and
   * optionally of hold times.
   */
  private ClusterStatus rated(
      Round last, Map<Subject, Set<String>> stalls, boolean appliesHoldTimes) {
    Map<Subject, CheckStatus> tracked = bySubject(last.status());
    Map<Subject, CheckStatus> checks = bySubject(status);
    boolean isChanged = false;
    for (Fault fault : last.state().faults()) {
      Subject subject = Subject.check(fault.component(), fault.check());
      CheckStatus measured = checks.get(subject);
      CheckStatus inEffect = tracked.get(subject);
      if (measured == null || inEffect == null) {
        continue;
      }
      if (measured.rating().isHealthy() && !inEffect.rating().isHealthy()) {
        checks.put(subject, inEffect);
        isChanged = true;
        continue;
      }
      Set<String> stalled = stalls.getOrDefault(subject, Set.of());
      if (!stalled.isEmpty()) {
        checks.put(
            subject,
            inEffect
                .measured()
                .after(
                    voter -> stalled.contains(voter.voter()) ? Rating.CRITICAL : voter.rating()));
        isChanged = true;
        continue; // its warning has already lasted for the hold time
      }
      if (inEffect.measured().rating().isWorseThan(measured.rating())
          && measured.voters().stream().anyMatch(VoterStatus::isStalled)) {
        measured = inEffect.measured();
        checks.put(subject, measured);
        isChanged = true;
      }
      if (appliesHoldTimes
          && measured.rating().isWorseThan(inEffect.rating())
          && !fault.isFirstSeen()
          && !afterGaps.contains(fault.since())) {
        String why = why(measured.check(), inEffect.rating());
        checks.put(subject, measured.held(inEffect.rating(), inEffect.evidence(), why));
        isChanged = true;
      }
    }
    return isChanged
        ? status
            .cluster()
            .evaluate(
                status.scenario().snapshot(),
                (component, check) ->
                    checks.getOrDefault(Subject.check(component.id(), check.check().id()), check))
        : status;
  }

  private static String why(Check check, Rating inEffect) {
    return "held at %s, the fault has not yet lasted for %s"
        .formatted(inEffect.word(), Durations.print(check.holdTimes().worse()));
  }

  private static Map<Subject, CheckStatus> bySubject(ClusterStatus status) {
    Map<Subject, CheckStatus> checks = new HashMap<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        checks.put(Subject.check(component.component().id(), check.check().id()), check);
      }
    }
    return checks;
  }
}
