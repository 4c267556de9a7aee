package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Keeps a check that counts servers by an info metric from counting their old series. The labels of
 * that metric change with a restart or a failover, and without a staleness marker the old series
 * stays for five minutes.
 *
 * @param queries the counted selectors of metrics that have one series for each target
 * @param ofAllRoles for those that select a role, the query for the times of the samples of any
 *     role
 */
record CountedTargets(Set<Query> queries, Map<Query, Query> ofAllRoles, String hostLabel) {
  private static final Pattern OF_TARGET = Pattern.compile(".+_(instance|identity)_info");

  static CountedTargets of(Cluster cluster) {
    Set<Query> queries =
        cluster.components().stream()
            .flatMap(component -> component.checks().stream())
            .map(Check::question)
            .filter(question -> question.fold().orElse(null) == Question.Fold.COUNT)
            .flatMap(question -> question.inputs().get(0).alternatives().stream())
            .filter(query -> !query.isTimed() && describesTargets(query))
            .collect(Collectors.toCollection(LinkedHashSet::new));
    Map<Query, Query> ofAllRoles = new LinkedHashMap<>();
    for (Query query : queries) {
      withoutRole(query)
          .filter(CountedTargets::isPlain)
          .ifPresent(wider -> ofAllRoles.put(query, Query.of(wider).timed()));
    }
    return new CountedTargets(queries, ofAllRoles, cluster.hostLabel());
  }

  private static boolean describesTargets(Query query) {
    QueryFacts facts = QueryFacts.of(query.text());
    return facts.metrics().stream()
        .filter(OF_TARGET.asMatchPredicate())
        .anyMatch(facts::isSelectorOf);
  }

  /** Returns a selector without its matcher for one role, or nothing if it has none. */
  private static Optional<String> withoutRole(Query query) {
    return Optional.of(ParsedQuery.parse(query.text()).without(one -> one.fixes("role")))
        .filter(wider -> !wider.equals(query.text()));
  }

  static boolean isPlain(String query) {
    try {
      var _ = Selector.parse(query);
      return true;
    } catch (IllegalArgumentException computed) {
      return false;
    }
  }

  /** Returns a snapshot in which those queries have at most one sample for each target. */
  Snapshot once(Snapshot snapshot) {
    Map<Query, Answer> changed = new LinkedHashMap<>();
    for (Query query : queries) {
      if (snapshot.answer(query) instanceof Answer.Samples all) {
        Map<List<String>, String> roles = newestRoles(query, snapshot);
        Set<List<String>> seen = new HashSet<>();
        List<Sample> current = new ArrayList<>();
        for (Sample one : all.samples()) {
          List<String> target = target(one, snapshot);
          String role = one.labels().value("role");
          if (one.labels().value("instance").isEmpty()
              || (roles.getOrDefault(target, role).equals(role) && seen.add(target))) {
            current.add(one);
          }
        }
        if (current.size() < all.samples().size()) {
          changed.put(query, all.with(current));
        }
      }
    }
    if (changed.isEmpty()) {
      return snapshot;
    }
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    answers.putAll(changed);
    return snapshot.with(answers);
  }

  /** Returns the present role of each target that also has a sample from an earlier scrape. */
  private Map<List<String>, String> newestRoles(Query query, Snapshot snapshot) {
    Query timed = ofAllRoles.get(query);
    if (timed == null || !(snapshot.answer(timed) instanceof Answer.Samples all)) {
      return Map.of();
    }
    Map<List<String>, String> roles = new HashMap<>();
    all.samples().stream()
        .filter(one -> one.time().isPresent())
        .sorted(Comparator.comparingLong(Sample::epochMillis).reversed())
        .collect(Collectors.groupingBy(one -> target(one, snapshot)))
        .forEach((target, own) -> {
          if (own.size() > 1 && own.get(0).epochMillis() > own.get(1).epochMillis()) {
            roles.put(target, own.get(0).labels().value("role"));
          }
        });
    return roles;
  }

  private List<String> target(Sample sample, Snapshot snapshot) {
    return Stream.concat(
            Stream.of("job", "instance", "cluster", Conventions.NAMESPACE_LABEL, hostLabel),
            snapshot.replicas().labels().stream())
        .map(sample.labels()::value)
        .toList();
  }
}
