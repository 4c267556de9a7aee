package dev.panopticon.core.watch;

import static java.time.temporal.ChronoUnit.HOURS;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.plan.NoData;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** The components that a watch would have discovered at each step of a replay. */
final class PastClusters {
  private final Cluster rules;
  private final BiFunction<Collection<Query>, Instant, Snapshot> single;
  private final NavigableMap<Instant, Cluster> since = new TreeMap<>();
  private final Set<Query> queries;

  /** The queries of the searches at the first step. */
  private final Set<Query> searched = new LinkedHashSet<>();

  private boolean hasBegun;

  /** The source of a discovery at one step, whose usual queries were read in advance. */
  private record Step(Snapshot known, BiFunction<Collection<Query>, Instant, Snapshot> single)
      implements SampleSource {
    @Override
    public Snapshot fetch(Collection<Query> queries) {
      return known;
    }

    @Override
    public Snapshot search(Collection<Query> queries) {
      return queries.isEmpty() ? known.with(Map.of()) : single.apply(queries, known.at());
    }
  }

  private PastClusters(Cluster rules, BiFunction<Collection<Query>, Instant, Snapshot> single) {
    this.rules = rules;
    this.single = single;
    this.queries = new LinkedHashSet<>(rules.queries());
    since.put(Instant.MIN, rules);
  }

  static PastClusters discover(
      Cluster rules,
      Function<Collection<Query>, Stream<Snapshot>> past,
      BiFunction<Collection<Query>, Instant, Snapshot> single) {
    PastClusters clusters = new PastClusters(rules, single);
    Set<Query> known = queriesOfDiscovery(rules);
    if (!known.isEmpty()) {
      StepsWithoutData.split(
          past.apply(known), clusters::add, steps -> clusters.addAll(steps, past));
    }
    return clusters;
  }

  /** A cluster without families shows its queries for unrated jobs only by asking them. */
  private static Set<Query> queriesOfDiscovery(Cluster rules) {
    if (rules.discovery().isPresent()) {
      return rules.discovery().get().queries();
    }
    Set<Query> all = new LinkedHashSet<>();
    var _ =
        rules.discover(asked -> {
          all.addAll(asked);
          return new Snapshot(Instant.EPOCH, Map.of());
        });
    return all;
  }

  /**
   * Skips the whole hours of an empty beginning. A discovery repeats its searches every few
   * minutes, and these then fall on the same steps as if nothing had been skipped. A later gap is
   * not skipped, because members are forgotten in it.
   */
  private void addAll(StepsWithoutData steps, Function<Collection<Query>, Stream<Snapshot>> past) {
    boolean isBeginning = !hasBegun;
    add(steps.snapshot(0));
    Instant first = steps.time(0);
    Instant empty =
        isBeginning ? endOfEmptySearches(first, steps.time(steps.size() - 1), past) : first;
    Instant resumed = first.plus(Duration.between(first, empty).truncatedTo(HOURS));
    for (int i = 1; i < steps.size(); i++) {
      if (!steps.time(i).isBefore(resumed)) {
        add(steps.snapshot(i));
      }
    }
  }

  /** Returns the last step up to which no search can find anything, such as a job that pushes. */
  private Instant endOfEmptySearches(
      Instant first, Instant last, Function<Collection<Query>, Stream<Snapshot>> past) {
    if (searched.isEmpty()) {
      return last;
    }
    Instant empty = first;
    Iterator<Snapshot> steps = past.apply(List.copyOf(searched)).iterator();
    while (empty.isBefore(last) && steps.hasNext()) {
      Snapshot step = steps.next();
      if (!NoData.fills(step)) {
        break;
      }
      empty = step.at();
    }
    return empty;
  }

  private Snapshot search(Collection<Query> asked, Instant at) {
    if (!hasBegun) {
      searched.addAll(asked);
    }
    return single.apply(asked, at);
  }

  private void add(Snapshot step) {
    Cluster previous = since.lastEntry().getValue();
    Cluster found = rules.discover(new Step(step, this::search), previous);
    hasBegun = true;
    if (!found.equals(previous)) {
      since.put(step.at(), found);
      queries.addAll(found.queries());
    }
  }

  /** Returns the queries of the clusters of all steps. */
  Set<Query> queries() {
    return queries;
  }

  /** Returns the next step that has another cluster. */
  Optional<Instant> changeAfter(Instant step) {
    return Optional.ofNullable(since.higherKey(step));
  }

  Cluster at(Instant step) {
    return Objects.requireNonNull(since.floorEntry(step)).getValue();
  }
}
