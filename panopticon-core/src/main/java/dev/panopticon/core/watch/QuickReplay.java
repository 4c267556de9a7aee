package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.plan.NoData;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Replays a period at coarse steps while nothing changes, and at every step otherwise.
 *
 * <p>A coarse step is tried on the state of the tracker. If it changes anything, it is taken back,
 * and the steps that lead to it are rated. A fault that outlasts its hold time cannot be missed in
 * this way: either it includes a coarse step, or its check is one of the {@link QuickChecks}. What
 * can be missed are faults of other request checks that each lie between two coarse steps, and only
 * take effect because they add up.
 */
final class QuickReplay {
  /** Most checks have a hold time of at least this. */
  private static final Duration MAX_COARSE_STEP = Duration.ofMinutes(1);

  /** A change is often followed by others, such as a relapse. */
  private static final Duration SETTLING = Duration.ofMinutes(5);

  /** Without any data, only the timers of incidents can change something. */
  private static final Duration STEP_WITHOUT_DATA = Duration.ofMinutes(10);

  private final LookBack.Past past;
  private final Instant first;
  private final Instant last;
  private final Duration step;
  private final Duration coarseStep;
  private final TimelineBuilder builder;

  /** The last step that has been rated or skipped. */
  private Instant reached;

  private Optional<Round> rated = Optional.empty();
  private Map<Subject, List<Object>> troubles = Map.of();
  private Instant changedAt;

  private QuickReplay(
      LookBack.Past past, Instant first, Instant last, Duration step, TimelineBuilder builder) {
    this.past = past;
    this.first = first;
    this.last = last;
    this.step = step;
    this.coarseStep = step.multipliedBy(Math.max(1, MAX_COARSE_STEP.dividedBy(step)));
    this.builder = builder;
    this.reached = first.minus(step);
    this.changedAt = first;
  }

  static Timeline of(
      Cluster rules,
      LookBack.Past past,
      BiFunction<Collection<Query>, Instant, Snapshot> single,
      Instant first,
      Instant last,
      Duration step,
      UnaryOperator<Round> reviser) {
    QuickReplay replay =
        new QuickReplay(past, first, last, step, new TimelineBuilder(rules, step, reviser));
    PastClusters clusters = PastClusters.discover(rules, replay::changingSteps, single);
    Instant from = first;
    while (!from.isAfter(last)) {
      Instant next = clusters.changeAfter(from).map(replay::stepFrom).orElse(last.plus(step));
      replay.add(clusters.at(from), from, Collections.min(List.of(next.minus(step), last)));
      from = next;
    }
    return replay.builder.timeline();
  }

  /** A server that aligns its ranges answers for times between the steps. */
  private Instant stepFrom(Instant time) {
    Instant before = first.plus(step.multipliedBy(Duration.between(first, time).dividedBy(step)));
    return before.isBefore(time) ? before.plus(step) : before;
  }

  /** Returns the coarse steps, and all steps between two of them that have different answers. */
  private Stream<Snapshot> changingSteps(Collection<Query> asked) {
    Set<Query> queries = new LinkedHashSet<>(asked);
    Stream<Snapshot> coarse = past.snapshots(queries, first, last, coarseStep);
    if (coarseStep.equals(step)) {
      return coarse;
    }
    StepCursor fine = new StepCursor(past, queries, first, last, step);
    List<Snapshot> previous = new ArrayList<>();
    return coarse.flatMap(next -> {
      Snapshot before = previous.isEmpty() ? next : previous.remove(0);
      previous.add(next);
      Instant after = before.at().equals(next.at()) ? next.at().minusMillis(1) : before.at();
      return queries.stream().allMatch(one -> isSame(before.answer(one), next.answer(one)))
          ? Stream.of(next)
          : fine.between(after, next.at()).stream();
    });
  }

  /** Compares all but the times of the samples. A query that has failed may work for fine steps. */
  private static boolean isSame(Answer one, Answer other) {
    if (!(one instanceof Answer.Samples these && other instanceof Answer.Samples those)) {
      return one.equals(other)
          && one instanceof Answer.Failed failed
          && failed.trouble() == Answer.Trouble.NO_DATA;
    }
    if (these.samples().size() != those.samples().size()) {
      return false;
    }
    for (int i = 0; i < these.samples().size(); i++) {
      Sample own = these.samples().get(i);
      Sample theirs = those.samples().get(i);
      if (Double.compare(own.value(), theirs.value()) != 0
          || !own.labels().equals(theirs.labels())) {
        return false;
      }
    }
    return true;
  }

  /** Adds a part of the period in which the cluster has the same components. */
  private void add(Cluster cluster, Instant from, Instant to) {
    Set<Query> queries = cluster.queries();
    StepCursor fine = new StepCursor(past, queries, from, to, step);
    StepCursor coarse = new StepCursor(past, queries, from, to, coarseStep);
    Supplier<QuickChecks> select =
        () ->
            new QuickChecks(
                cluster,
                coarseStep.minus(step),
                troubles.keySet(),
                own -> new StepCursor(past, own, from, to, step));
    QuickChecks quick = select.get();
    changedAt = from;
    while (true) {
      Snapshot tried = isSettled() ? coarse.firstAfter(reached) : null;
      if (tried != null && !quick.isFor(troubles.keySet())) {
        quick = select.get();
      }
      if (tried != null && (skips(tried) || jumpsTo(tried, cluster, quick))) {
        continue;
      }
      do {
        Snapshot next = fine.firstAfter(reached);
        if (next == null) {
          return;
        }
        reached = next.at();
        builder.tried(cluster, next).ifPresent(this::add);
      } while (tried != null && reached.isBefore(tried.at()));
    }
  }

  /** Returns whether nothing has changed for a while, and no hold time is running. */
  private boolean isSettled() {
    return !coarseStep.equals(step)
        && !reached.isBefore(changedAt.plus(SETTLING))
        && rated.stream()
            .flatMap(round -> round.status().components().stream())
            .flatMap(component -> component.checks().stream())
            .allMatch(check -> check.rating() == check.measured().rating());
  }

  private boolean skips(Snapshot next) {
    boolean isGap =
        NoData.fills(next)
            && rated
                .map(Round::status)
                .filter(status -> next.at().isBefore(status.at().plus(STEP_WITHOUT_DATA)))
                .filter(status -> NoData.fills(status.scenario().snapshot()))
                .isPresent()
            && next.at().plus(coarseStep).isBefore(last);
    if (isGap) {
      skipUntil(next.at().plusMillis(1));
    }
    return isGap;
  }

  /** Adds a coarse step, unless something has changed since the last one. */
  private boolean jumpsTo(Snapshot next, Cluster cluster, QuickChecks quick) {
    Optional<Round> round =
        builder
            .tried(cluster, next)
            .filter(one -> !isEventful(one) && troubles(one).equals(troubles))
            .filter(any -> NoData.fills(next) || quick.areSteady(reached, next));
    if (round.isPresent()) {
      skipUntil(next.at());
      reached = next.at();
      builder.add(round.get());
      rated = round;
    }
    return round.isPresent();
  }

  private void skipUntil(Instant end) {
    while (reached.plus(step).isBefore(end)) {
      reached = reached.plus(step);
      builder.skip(reached);
    }
  }

  private void add(Round round) {
    Map<Subject, List<Object>> now = troubles(round);
    if (!now.equals(troubles) || isEventful(round)) {
      changedAt = round.status().at();
    }
    troubles = now;
    rated = Optional.of(round);
    builder.add(round);
  }

  private static boolean isEventful(Round round) {
    return !round.transitions().isEmpty()
        || !IncidentEvent.between(round.earlierIncidents(), round.state().incidents()).isEmpty();
  }

  /** Returns the measured rating and the failing instances of each check that is not healthy. */
  private static Map<Subject, List<Object>> troubles(Round round) {
    Map<Subject, List<Object>> troubles = new HashMap<>();
    for (ComponentStatus component : round.status().components()) {
      for (CheckStatus check : component.checks()) {
        CheckStatus measured = check.measured();
        if (!measured.rating().isHealthy()) {
          troubles.put(
              Subject.check(component.component().id(), check.check().id()),
              QuickChecks.ratings(measured));
        }
      }
    }
    return troubles;
  }
}
