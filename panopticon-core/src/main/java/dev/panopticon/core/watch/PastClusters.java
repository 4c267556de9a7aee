package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.plan.ReplayedStep;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The components that a watch would have discovered at each step of a replay. */
final class PastClusters {
  private final Cluster rules;
  private final Function<Collection<Query>, Stream<Snapshot>> past;
  private final NavigableMap<Instant, Cluster> since = new TreeMap<>();
  private final Set<Query> queries;
  private boolean answersSingleSteps = true;

  private PastClusters(Cluster rules, Function<Collection<Query>, Stream<Snapshot>> past) {
    this.rules = rules;
    this.past = past;
    this.queries = new LinkedHashSet<>(rules.queries());
    since.put(Instant.MIN, rules);
  }

  static PastClusters discover(Cluster rules, Function<Collection<Query>, Stream<Snapshot>> past) {
    PastClusters clusters = new PastClusters(rules, past);
    Set<Query> known = queriesOfDiscovery(rules);
    if (!known.isEmpty()) {
      past.apply(known).sequential().forEachOrdered(clusters::add);
    }
    return clusters;
  }

  /** A cluster without families shows its queries for unrated jobs only by asking them. */
  private static Set<Query> queriesOfDiscovery(Cluster rules) {
    if (rules.discovery().isPresent()) {
      return rules.discovery().get().queries();
    }
    Set<Query> all = new LinkedHashSet<>();
    Cluster unused =
        rules.discover(
            asked -> {
              all.addAll(asked);
              return new Snapshot(Instant.EPOCH, Map.of());
            });
    return all;
  }

  private void add(Snapshot step) {
    Cluster previous = since.lastEntry().getValue();
    Cluster found =
        rules.discover(new ReplayedStep(step, asked -> further(asked, step.at())), previous);
    if (!found.equals(previous)) {
      since.put(step.at(), found);
      queries.addAll(found.queries());
    }
  }

  /** A function that can only start at the first step is not asked again. */
  private Snapshot further(Collection<Query> asked, Instant at) {
    Optional<Snapshot> answers =
        answersSingleSteps
            ? past.apply(new ReplayedStep.Queries(asked, at))
                .findFirst()
                .filter(first -> first.at().equals(at))
            : Optional.empty();
    answersSingleSteps = answers.isPresent();
    return answers.orElseGet(() -> new Snapshot(at, Map.of()));
  }

  /** Returns the queries of the clusters of all steps. */
  Set<Query> queries() {
    return queries;
  }

  Cluster at(Instant step) {
    return Objects.requireNonNull(since.floorEntry(step)).getValue();
  }
}
