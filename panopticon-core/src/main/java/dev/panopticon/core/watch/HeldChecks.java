package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.StuckPods;
import dev.panopticon.core.internal.plan.CatchAll;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import dev.panopticon.core.watch.TrackerState.Tracked;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the measured rating of each check in one snapshot into its rating in effect, and collects
 * what the next snapshot must remember of it.
 */
final class HeldChecks {
  private final TrackerState before;
  private final Cluster cluster;
  private final Instant at;
  private final Renames renames;
  private final Snapshot snapshot;
  private final ScrapeTargets targets;
  private final StuckPods pods;
  private final Map<Subject, CheckMemory> checks;
  private final Set<Subject> confirmed = new HashSet<>();
  private final Set<Subject> flapping = new HashSet<>();
  private final Map<Subject, Rating> hidden = new HashMap<>();
  private final List<String> remarks = new ArrayList<>();

  /**
   * Prepares to rate a snapshot.
   *
   * @param checks the memories for the next state, to which each rated check is added
   */
  HeldChecks(
      TrackerState before,
      Cluster cluster,
      Snapshot snapshot,
      Renames renames,
      Map<Subject, CheckMemory> checks) {
    this.before = before;
    this.cluster = cluster;
    this.at = snapshot.at();
    this.renames = renames;
    this.snapshot = snapshot;
    this.targets = new ScrapeTargets(cluster, snapshot);
    this.pods = new StuckPods(snapshot, cluster.coverage());
    this.checks = checks;
  }

  /** Rates the cluster. Each call replaces the results of the previous one. */
  ClusterStatus rate(Collection<NodeMaintenance> nodes) {
    remarks.clear();
    flapping.clear();
    hidden.clear();
    BiFunction<Component, CheckStatus, CheckStatus> hold =
        (component, raw) -> hold(component, withoutExcuse(component, raw));
    return nodes.isEmpty()
        ? cluster.evaluate(snapshot, hold)
        : cluster.evaluate(snapshot, nodes).withChecks(hold);
  }

  /**
   * Ends the hold times of the faults that explain a symptom in effect, so that the first alert
   * names the cause. Returns whether there were any, in which case the snapshot must be rated
   * again.
   */
  boolean confirm(ClusterStatus status) {
    return confirmed.addAll(
        status.confirmedFaults().stream()
            .map(fault -> Subject.check(fault.component(), fault.check()))
            .toList());
  }

  /** Returns the checks that flap, with their components and the cluster. */
  Set<Subject> flapping() {
    return flapping;
  }

  /** Returns the ratings in effect that are shown as unknown because of a gap. */
  Map<Subject, Rating> hidden() {
    return hidden;
  }

  /** Returns a remark for each check that starts or stops flapping. */
  List<String> remarks() {
    return remarks;
  }

  /** Returns the rating in effect of a subject, which is healthy if it is not tracked. */
  static Rating inEffect(@Nullable Tracked tracked) {
    return tracked == null ? Rating.HEALTHY : tracked.inEffect().rating();
  }

  /** Stuck pods end the wait of their check, and a pause between two crashes is no repair. */
  private CheckStatus withoutExcuse(Component component, CheckStatus raw) {
    Subject subject = Subject.check(component.id(), raw.check().id());
    if (pods.endWaitOf(raw)) {
      confirmed.add(subject);
    }
    return raw.rating() != Rating.CRITICAL
            && inEffect(before.subjects().get(subject)) == Rating.CRITICAL
            && pods.areBetweenCrashes(raw)
        ? raw.held(
            Rating.CRITICAL,
            CheckStatus.Evidence.PROVED,
            "held at critical because its pods have only just crashed")
        : raw;
  }

  private CheckStatus hold(Component component, CheckStatus raw) {
    Subject subject = Subject.check(component.id(), raw.check().id());
    Subject earlier = renames.inState(subject, before);
    CheckMemory memory = before.checks().get(earlier);
    Tracked tracked = before.subjects().get(earlier);
    EndedOutage outage = new EndedOutage(before, component, raw.check(), at);
    CheckStatus voted =
        memory == null || tracked == null ? raw : LastVotes.apply(raw, memory, at, outage);
    LostSamples.Result seen =
        new LostSamples(voted, new CheckSamples(component, raw.check(), snapshot, targets))
            .after(origins(memory, raw.check()), inEffect(tracked));
    CheckStatus measured = seen.status();
    HoldTimeFilter holding;
    if (memory == null || tracked == null) {
      holding =
          isNew(component) && !confirmed.contains(subject)
              ? HoldTimeFilter.fromHealthy(raw, at)
              : HoldTimeFilter.first(raw, at);
    } else if (Gaps.hides(measured, memory, at)) {
      holding = Gaps.during(measured, memory, tracked, at);
      hidden.put(subject, inEffect(tracked));
    } else {
      holding = next(component, measured, memory, inEffect(tracked), outage);
      if (memory.doubtedSince().isPresent()) {
        hidden.put(subject, holding.status().rating());
        holding = Gaps.after(holding, tracked.standing().rating(), memory.doubtedSince().get(), at);
      }
    }
    checks.put(subject, holding.memory().with(seen.origins(), holding.memory().doubtedSince()));
    boolean isFlapping = holding.memory().changes().flapping();
    if (isFlapping) {
      flapping.add(subject);
      flapping.add(Subject.component(component.id()));
      flapping.add(Subject.cluster());
    }
    boolean wasFlapping = memory != null && memory.changes().flapping();
    if (isFlapping != wasFlapping) {
      remarks.add(subject + (isFlapping ? " started to flap" : " no longer flaps"));
    }
    return holding.status();
  }

  private HoldTimeFilter next(
      Component component,
      CheckStatus measured,
      CheckMemory memory,
      Rating inEffect,
      EndedOutage outage) {
    Subject subject = Subject.check(component.id(), measured.check().id());
    boolean isOld = outage.failsByStrays(measured);
    boolean hasResumed =
        new ResumedTraffic(component, snapshot, cluster.hostLabel()).holds(measured, inEffect);
    Aftermath aftermath = new Aftermath(before, cluster, at);
    boolean isByShare =
        !memory.streaks().isEmpty()
            && Signs.isBlackboxProbe(measured.check())
            && !aftermath.hasOutageOnTheWay(component, subject);
    Streaks.Counting byTime =
        !memory.streaks().isEmpty() && endsFlakyOutage(component)
            ? Streaks.Counting.AFTER_OUTAGE
            : Streaks.Counting.BY_TIME;
    return HoldTimeFilter.next(
        confirmed.contains(subject) && !isOld ? measured.rating() : inEffect,
        Gaps.resumed(memory, at),
        measured,
        at,
        aftermath.holds(component, measured, memory, checks) || isOld || hasResumed,
        isByShare ? Streaks.Counting.BY_SHARE : byTime);
  }

  /** Returns whether this snapshot ends the streak that has kept a component down. */
  private boolean endsFlakyOutage(Component component) {
    return component.checks().stream()
        .filter(Signs::isLiveness)
        .map(check -> Subject.check(component.id(), check.id()))
        .filter(subject -> inEffect(before.subjects().get(subject)) == Rating.CRITICAL)
        .filter(subject -> hasStreaks(before.checks().get(subject)))
        .flatMap(subject -> Stream.ofNullable(checks.get(subject)))
        .anyMatch(now -> now.measured().isHealthy() && !hasStreaks(now));
  }

  private static boolean hasStreaks(@Nullable CheckMemory memory) {
    return memory != null && !memory.streaks().isEmpty();
  }

  /** The origins of other queries or limits say nothing about the present ones. */
  private static List<SampleOrigin> origins(@Nullable CheckMemory memory, Check check) {
    return memory == null
            || memory.origins().isEmpty()
            || memory.known().filter(known -> !check.isStoredAs(known.rule())).isPresent()
        ? List.of()
        : memory.origins();
  }

  /**
   * A job without rules gets its checks when it is first scraped. So does a workload, which also
   * gains some when it wakes up.
   */
  private boolean isNew(Component component) {
    return isNewMember(component)
        || (component.id().equals(CatchAll.ID) && before.at().isPresent())
        || (before.subjects().containsKey(Subject.component(component.id()))
            && component.checks().stream().anyMatch(Signs::isReadiness));
  }

  /** Returns whether a component has joined a family whose members were all known before. */
  private boolean isNewMember(Component component) {
    return !before.subjects().containsKey(Subject.component(component.id()))
        && cluster.discovery().stream()
            .flatMap(found -> found.members().entrySet().stream())
            .filter(family -> wasHealthy(Subject.component(family.getKey())))
            .anyMatch(family -> family.getValue().contains(component.id()));
  }

  private boolean wasHealthy(Subject subject) {
    Tracked tracked = before.subjects().get(subject);
    return tracked != null && tracked.standing().rating().isHealthy();
  }
}
