package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.TrackerState.CheckMemory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * Finds out whether a very slow service is usually quick, if its check has not seen the latency
 * jump. It may have risen gradually, or before the watch began. Not thread-safe.
 */
final class Stalls {
  /** More than a day, to include the last run of a slow daily task. */
  private static final Duration PAST = Duration.ofHours(25);

  /** A server that cannot read a whole day in time is asked for this much. */
  private static final Duration SHORT_PAST = Duration.ofHours(2);

  private static final Duration STEP = Duration.ofMinutes(15);
  private static final Duration REFRESH = Duration.ofHours(1);
  private static final Duration RETRY = Duration.ofMinutes(2);

  private final Map<Subject, Lookup> known = new HashMap<>();

  /** The earlier mean durations of each voter, oldest first. */
  private record Lookup(Instant until, Map<String, List<Double>> means) {}

  /** Returns the voters of each check that are only a warning, although they have stalled. */
  Map<Subject, Set<String>> find(
      ClusterStatus status, ChangeFinder.Past past, BooleanSupplier isLate) {
    known.values().removeIf(one -> !status.at().isBefore(one.until()));
    Map<Subject, Set<String>> found = new HashMap<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.troubled()) {
        Subject subject = Subject.check(component.component().id(), check.check().id());
        List<VoterStatus> slow =
            check.measured().voters().stream()
                .filter(one -> one.rating() == Rating.WARNING && one.isStalled())
                .toList();
        if (slow.isEmpty() || (!known.containsKey(subject) && isLate.getAsBoolean())) {
          continue;
        }
        Lookup lookup = known.computeIfAbsent(subject, any -> lookUp(check.check(), status, past));
        Set<String> stalled =
            slow.stream()
                .filter(one -> isUnusual(one, check.check(), lookup))
                .map(VoterStatus::voter)
                .collect(Collectors.toSet());
        if (!stalled.isEmpty()) {
          found.put(subject, stalled);
        }
      }
    }
    return found;
  }

  private static boolean isUnusual(VoterStatus voter, Check check, Lookup lookup) {
    List<Double> earlier = lookup.means().getOrDefault(voter.voter(), List.of());
    return check
        .requests()
        .map(RatedRequests::rule)
        .filter(rule ->
            rule instanceof LatencyRule latency
                && latency.isStallAfter(earlier, voter.value().orElse(0)))
        .isPresent();
  }

  private static Lookup lookUp(Check check, ClusterStatus status, ChangeFinder.Past past) {
    Map<String, List<Double>> means = means(check, PAST, status, past);
    if (means.isEmpty()) {
      means = means(check, SHORT_PAST, status, past);
    }
    return new Lookup(status.at().plus(means.isEmpty() ? RETRY : REFRESH), means);
  }

  private static Map<String, List<Double>> means(
      Check check, Duration period, ClusterStatus status, ChangeFinder.Past past) {
    Instant now = status.at();
    Map<String, List<Double>> means = new HashMap<>();
    ChangeFinder.snapshots(past, Set.copyOf(check.queries()), now.minus(period), now, STEP).stream()
        .flatMap(snapshot -> check.rate(snapshot, status.cluster().hostLabel()).voters().stream())
        .filter(voter -> voter.value().orElse(0) > 0)
        .forEach(voter ->
            means
                .computeIfAbsent(voter.voter(), first -> new ArrayList<>())
                .add(voter.value().orElseThrow()));
    return means;
  }

  /** Returns a state that remembers some voters as critical, which they stay while they stall. */
  static TrackerState remember(Map<Subject, Set<String>> stalled, TrackerState state) {
    if (stalled.isEmpty()) {
      return state;
    }
    Map<Subject, CheckMemory> checks = new LinkedHashMap<>(state.checks());
    stalled.forEach((subject, voters) ->
        checks.computeIfPresent(subject, (same, memory) -> withCritical(voters, memory)));
    return new TrackerState(
        state.cluster(),
        state.at(),
        state.subjects(),
        checks,
        state.maintenance(),
        state.faults(),
        state.incidents(),
        state.undelivered());
  }

  private static CheckMemory withCritical(Set<String> voters, CheckMemory memory) {
    Map<String, Rating> votes = new HashMap<>(memory.votes());
    voters.forEach(voter -> votes.put(voter, Rating.CRITICAL));
    return new CheckMemory(
        memory.measured(),
        memory.evidence(),
        memory.known(),
        memory.standing(),
        memory.changes(),
        memory.voters(),
        votes,
        memory.failing(),
        memory.interrupted(),
        memory.streaks(),
        memory.origins(),
        memory.gapSince(),
        memory.doubtedSince());
  }
}
