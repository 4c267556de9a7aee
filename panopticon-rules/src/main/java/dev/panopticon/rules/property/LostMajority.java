package dev.panopticon.rules.property;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.insight.WhatIf;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** The property that a component is critical as soon as no majority of its hosts is left. */
final class LostMajority {
  private static final int MIN_SIZE = 3;
  private static final int MAX_SIZE = 7;
  private static final int MAX_INVENTED = 64;

  private final String component;
  private final List<String> hosts;
  private final ClusterStatus healthy;

  private LostMajority(String component, int size, Cluster cluster) {
    if (cluster.component(component).isEmpty()) {
      throw new IllegalArgumentException(
          "the component must be one of %s, was %s"
                  .formatted(cluster.components().stream().map(Component::id).toList(), component)
              + (Recording.lacksMembers(cluster)
                  ? "; for a member of a family, name the family, or pass cluster.discover(source)"
                  : ""));
    }
    SimulatedCluster simulated = SimulatedCluster.of(cluster);
    this.component = component;
    this.hosts =
        simulated.checks().stream()
            .filter(check -> check.component().equals(component))
            .filter(check -> check.check().voters().by().size() == 1)
            .flatMap(check -> check.samples().expectedVoters().stream())
            .distinct()
            .limit(size)
            .toList();
    if (hosts.size() < size) {
      throw new IllegalArgumentException(
          "the cluster of size %d must expect %d hosts in %s, but expects %d: pass the size as a parameter of the rules"
                  .formatted(size, size, component, hosts.size())
              + (cluster.discovery().isPresent()
                  ? "; a family with 'voters: any' has no majority to lose"
                  : ""));
    }
    this.healthy = cluster.evaluate(new SnapshotGenerator(simulated).healthy().snapshot());
  }

  /** Checks all sets of lost hosts, the smallest first, in clusters of 3 to 7 hosts. */
  static void check(String component, IntFunction<Cluster> clusterOfSize) {
    for (int size = MIN_SIZE; size <= MAX_SIZE; size++) {
      Cluster cluster = withMembers(clusterOfSize.apply(size), component);
      for (String member : Recording.members(cluster, component)) {
        new LostMajority(member, size, cluster).check();
      }
    }
  }

  /** Invents as many members as a family asks for. Any other component needs none. */
  private static Cluster withMembers(Cluster rules, String component) {
    Cluster cluster = rules;
    for (int count = 1; Recording.members(cluster, component).isEmpty(); count *= 2) {
      if (count > MAX_INVENTED) {
        throw new IllegalArgumentException(
            "the family %s has no members: pass cluster.discover(source)".formatted(component));
      }
      int members = count;
      cluster = rules.discover(queries -> invented(queries, members));
    }
    return cluster;
  }

  /** The queries of a discovery are grouped by the labels that it reads. */
  private static Snapshot invented(Collection<Query> queries, int members) {
    Map<Query, Answer> answers = new HashMap<>();
    for (Query query : queries) {
      List<String> labels =
          QueryFacts.of(query.text()).tree().orElse(null) instanceof PromqlExpression.Call call
              ? call.grouping().map(PromqlExpression.Grouping::labels).orElse(List.of())
              : List.of();
      List<Sample> rows = new ArrayList<>();
      for (int i = 1; i <= members && !labels.isEmpty(); i++) {
        rows.add(Sample.of(Labels.none().with(labels.get(0), "member" + i), 1));
      }
      answers.put(query, Answer.of(rows));
    }
    return new Snapshot(SnapshotGenerator.NOON, answers);
  }

  private void check() {
    if (rating(healthy) == Rating.CRITICAL) {
      throw new AssertionError(
          "%s is critical with all %d hosts:%n%s"
              .formatted(component, hosts.size(), healthy.explain()));
    }
    for (List<String> lost : lostMajorities()) {
      ClusterStatus status = healthy.whatIf(WhatIf.without(lost.toArray(String[]::new)));
      if (rating(status) != Rating.CRITICAL) {
        throw new AssertionError(
            """
            falsified: a lost majority is critical
            of %d hosts without %s, %s is %s
            its explanation:
            %s\
            """
                .formatted(hosts.size(), lost, component, rating(status).word(), status.explain()));
      }
    }
  }

  private Rating rating(ClusterStatus status) {
    return status.component(component).orElseThrow().rating();
  }

  private List<List<String>> lostMajorities() {
    int least = (hosts.size() + 1) / 2;
    List<List<String>> sets = new ArrayList<>();
    for (int set = 0; set < 1 << hosts.size(); set++) {
      int members = set;
      if (Integer.bitCount(set) >= least) {
        sets.add(
            IntStream.range(0, hosts.size())
                .filter(place -> (members >> place & 1) == 1)
                .mapToObj(hosts::get)
                .toList());
      }
    }
    sets.sort(Comparator.comparingInt(List::size));
    return sets;
  }
}
