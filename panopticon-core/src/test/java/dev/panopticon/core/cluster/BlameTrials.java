package dev.panopticon.core.cluster;

import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.StatusTracker;
import dev.panopticon.core.watch.TrackerState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A past that has been watched with all blame rules, and can be watched again without one. */
public final class BlameTrials {
  private final SampleSource changes;
  private final List<Round> usual = new ArrayList<>();
  private final List<Round> beforeLookUp = new ArrayList<>();
  private final List<Set<Enum<?>>> used = new ArrayList<>();
  private final Set<Enum<?>> omitted = new HashSet<>();

  /**
   * Watches a past once.
   *
   * @param source where changes are looked up
   * @param watch replays it with some rules, and lets a function revise each round
   */
  public BlameTrials(
      Cluster rules, SampleSource source, BiConsumer<Cluster, UnaryOperator<Round>> watch) {
    changes = new Remembered(source, new HashMap<>());
    StatusTracker tracker = StatusTracker.create();
    Set<Enum<?>> inRound = new HashSet<>();
    watch.accept(
        rules.withTrial(omitted, inRound::add),
        tracked -> {
          Round round = tracker.lookUpChanges(tracked, changes, () -> false);
          usual.add(round);
          beforeLookUp.add(tracked);
          used.add(Set.copyOf(inRound));
          inRound.clear();
          return round;
        });
  }

  /** Returns the rules, and then the vetoes. */
  public static List<Enum<?>> rules() {
    return Stream.<Enum<?>>concat(Stream.of(BlameRule.values()), Stream.of(Veto.values())).toList();
  }

  /** Returns the rounds with all rules. */
  public List<Round> usual() {
    return usual;
  }

  /** Returns the times of the rounds in which a rule found a cause, or a veto rejected one. */
  public List<Instant> uses(Enum<?> rule) {
    return IntStream.range(0, usual.size())
        .filter(i -> used.get(i).contains(rule))
        .mapToObj(i -> usual.get(i).status().at())
        .toList();
  }

  /** Rates only the rounds that have used the rule, or that follow a different result. */
  public List<Round> without(Enum<?> rule) {
    omitted.add(rule);
    StatusTracker tracker = StatusTracker.create();
    List<Round> rounds = new ArrayList<>();
    TrackerState state = TrackerState.empty();
    boolean isAsUsual = true;
    for (int i = 0; i < usual.size(); i++) {
      Round round = usual.get(i);
      if (isAsUsual && !used.get(i).contains(rule)) {
        // The next look-up depends on those before it.
        tracker.lookUpChanges(beforeLookUp.get(i), changes, () -> false);
      } else {
        ClusterStatus status = round.status();
        Round tracked = state.step(status.cluster(), status.scenario().snapshot()).orElseThrow();
        round = tracker.lookUpChanges(tracked, changes, () -> false);
        isAsUsual = memory(round.state()).equals(memory(usual.get(i).state()));
      }
      rounds.add(round);
      state = round.state();
    }
    omitted.clear();
    return rounds;
  }

  private static List<Object> memory(TrackerState state) {
    return List.of(
        state.faults(),
        state.incidents(),
        state.subjects().values().stream().map(one -> one.standing().rating()).toList());
  }

  private record Remembered(SampleSource source, Map<List<Object>, List<Snapshot>> answers)
      implements SampleSource {
    @Override
    public Snapshot fetch(Collection<Query> queries) {
      return source.fetch(queries);
    }

    @Override
    public Stream<Snapshot> history(Set<Query> queries, Instant from, Instant to, Duration step) {
      return answers
          .computeIfAbsent(
              List.of(Set.copyOf(queries), from, to, step),
              key -> source.history(queries, from, to, step).toList())
          .stream();
    }
  }
}
