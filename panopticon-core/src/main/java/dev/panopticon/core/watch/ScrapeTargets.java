package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells from one snapshot whether the targets that a query reads can be scraped. It uses the
 * answers of the checks on {@code up} and on metrics such as {@code pg_up}. Not thread-safe.
 */
final class ScrapeTargets {
  private final Cluster cluster;
  private final Snapshot snapshot;
  private final Map<List<Object>, Targets> known = new HashMap<>();
  private final Map<Set<String>, Targets> ofCluster = new HashMap<>();
  private final Map<Query, Set<String>> reporting = new HashMap<>();
  private final Supplier<Targets> stateMetrics = new Memoized<>(this::readStateMetrics);

  /** The state of the target that a sample came from. */
  enum Scrape {
    UP,
    DOWN,
    /** It is one of several targets, of which some are down. */
    MAYBE_DOWN,
    /** It is no target any more, and others answer in its place. */
    REMOVED,
    /** It is no target, and none of those that the rules expect answers. */
    MISSING;

    boolean cannotAnswer() {
      return this == DOWN || this == MISSING;
    }
  }

  /** The instances of some targets, and whether the rules expect any. */
  private record Targets(Set<String> up, Set<String> down, boolean areExpected) {
    Scrape of(String instance) {
      if (down.contains(instance) || (instance.isEmpty() && up.isEmpty() && !down.isEmpty())) {
        return Scrape.DOWN;
      }
      if (up.isEmpty() && (areExpected || !down.isEmpty())) {
        return Scrape.MISSING;
      }
      if (instance.isEmpty()) {
        return down.isEmpty() ? Scrape.UP : Scrape.MAYBE_DOWN;
      }
      return up.contains(instance) ? Scrape.UP : Scrape.REMOVED;
    }
  }

  /** The jobs that a query selects by name, with an equality or as alternatives of a pattern. */
  private record Jobs(Set<String> names) {
    static Jobs of(QueryFacts query) {
      return new Jobs(
          query.matchers().stream()
              .filter(one -> one.selectsBy("job"))
              .flatMap(one -> Stream.of(one.value().replace("\\", "").split("[|]", -1)))
              .collect(Collectors.toUnmodifiableSet()));
    }
  }

  ScrapeTargets(Cluster cluster, Snapshot snapshot) {
    this.cluster = cluster;
    this.snapshot = snapshot;
  }

  String hostLabel() {
    return cluster.hostLabel();
  }

  /** Returns whether a check only shows which targets or systems can be reached. */
  static boolean listsTargets(Check check) {
    return Signs.isLiveness(check) || Signs.readsTargets(check);
  }

  /**
   * Returns the state of the target behind a query of a component.
   *
   * @param instance the label of the target, or an empty string if it is not known
   */
  Scrape of(Component component, Input input, String instance) {
    return targets(component, input).of(instance);
  }

  /** Returns the instances that answer, among the targets behind a query of a component. */
  Set<String> answering(Component component, Input input) {
    return targets(component, input).up();
  }

  /** Returns whether any check lists a target behind a query of a component. */
  boolean areKnown(Component component, Input input) {
    Targets all = targets(component, input);
    return !all.up().isEmpty() || !all.down().isEmpty();
  }

  /** Returns the label {@code instance} of the samples of a query that many checks share. */
  Set<String> reporting(Query query) {
    return reporting.computeIfAbsent(
        query,
        key ->
            snapshot.answer(query) instanceof Answer.Samples found
                ? found.samples().stream()
                    .map(one -> one.labels().value("instance"))
                    .collect(Collectors.toUnmodifiableSet())
                : Set.of());
  }

  private Targets targets(Component component, Input input) {
    Set<String> named = jobs(input.alternatives());
    boolean isOfKubernetes =
        named.isEmpty()
            && facts(input.alternatives().get(0)).metrics().stream()
                .anyMatch(ScrapeTargets::isStateMetric);
    if (isOfKubernetes) {
      return stateMetrics.get();
    }
    return known.computeIfAbsent(List.of(component.id(), named), key -> read(component, named));
  }

  /** The checks of a workload read kube-state-metrics without naming its job, as others do. */
  private Targets readStateMetrics() {
    Set<String> jobs =
        jobs(
            cluster.components().stream()
                .flatMap(one -> one.checks().stream())
                .flatMap(one -> queries(one).stream())
                .filter(one -> isStateMetric(facts(one).selectedMetric()))
                .toList());
    return read(jobs.isEmpty() ? List.of() : lists(cluster.components().stream(), jobs));
  }

  private static boolean isStateMetric(String name) {
    return name.startsWith(Conventions.STATE_METRICS);
  }

  private static QueryFacts facts(Query query) {
    return QueryFacts.of(query.text());
  }

  /** A component's own checks come first, because several components can share one job. */
  private Targets read(Component component, Set<String> jobs) {
    List<Check> own = lists(Stream.of(component), jobs);
    return own.isEmpty() && !jobs.isEmpty()
        ? ofCluster.computeIfAbsent(jobs, key -> read(lists(cluster.components().stream(), jobs)))
        : read(own);
  }

  private static List<Check> lists(Stream<Component> components, Set<String> jobs) {
    return components
        .flatMap(one -> one.checks().stream())
        .filter(ScrapeTargets::listsTargets)
        .filter(one -> jobs.isEmpty() || !Collections.disjoint(jobs(queries(one)), jobs))
        .toList();
  }

  private static List<Query> queries(Check list) {
    return list.question().inputs().get(0).alternatives();
  }

  private static Set<String> jobs(List<Query> queries) {
    Set<String> jobs = new HashSet<>();
    for (Query query : queries) {
      QueryFacts facts = facts(query).withoutExcuse();
      jobs.addAll(facts.derived(Jobs.class, () -> Jobs.of(facts)).names());
    }
    return jobs;
  }

  private Targets read(List<Check> lists) {
    Set<String> up = new HashSet<>();
    Set<String> down = new HashSet<>();
    boolean areExpected = false;
    for (Check list : lists) {
      // One Prometheus of a pair can lose a target that the other still scrapes.
      Map<String, Boolean> isUp = new HashMap<>();
      for (Query query : queries(list)) {
        if (isOneIfUp(list, query) && snapshot.answer(query) instanceof Answer.Samples found) {
          areExpected |= list.voters().expected() > 0;
          for (Sample sample : found.samples()) {
            isUp.merge(sample.labels().value("instance"), sample.value() != 0, Boolean::logicalOr);
          }
        }
      }
      isUp.forEach((instance, answers) -> (answers ? up : down).add(instance));
    }
    up.removeAll(down);
    return new Targets(up, down, areExpected);
  }

  private static boolean isOneIfUp(Check list, Query query) {
    return Signs.readsTargets(list) || facts(query).selectedMetric().endsWith("_up");
  }
}
