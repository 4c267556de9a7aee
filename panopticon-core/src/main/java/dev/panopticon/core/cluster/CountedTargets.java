package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.internal.promql.ReadMetrics;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Keeps a check that counts servers by an info metric from counting one of them twice. The labels
 * of that metric change with a restart, and without a staleness marker the old series stays for
 * five minutes.
 *
 * @param queries the counted selectors of metrics that have one series for each target
 */
record CountedTargets(Set<Query> queries, String hostLabel) {
  private static final Pattern OF_TARGET = Pattern.compile(".+_(instance|identity)_info");

  static CountedTargets of(Cluster cluster) {
    return new CountedTargets(
        cluster.components().stream()
            .flatMap(component -> component.checks().stream())
            .map(Check::question)
            .filter(question -> question.fold().orElse(null) == Question.Fold.COUNT)
            .flatMap(question -> question.inputs().get(0).alternatives().stream())
            .filter(query -> !query.isTimed() && describesTargets(query))
            .collect(Collectors.toSet()),
        cluster.hostLabel());
  }

  private static boolean describesTargets(Query query) {
    return ReadMetrics.names(query.text())
        .filter(OF_TARGET.asMatchPredicate())
        .anyMatch(name -> ReadMetrics.only(name, query.text()).isPresent());
  }

  /** Returns a snapshot in which those queries have one sample for each target. */
  Snapshot once(Snapshot snapshot) {
    List<String> labels =
        new ArrayList<>(
            List.of("job", "instance", "cluster", Conventions.NAMESPACE_LABEL, hostLabel));
    labels.addAll(snapshot.replicas().labels());
    Map<Query, Answer> changed = new LinkedHashMap<>();
    for (Query query : queries) {
      if (snapshot.answer(query) instanceof Answer.Samples all) {
        Set<List<String>> seen = new HashSet<>();
        List<Sample> distinct =
            all.samples().stream()
                .filter(
                    one ->
                        one.labels().value("instance").isEmpty()
                            || seen.add(labels.stream().map(one.labels()::value).toList()))
                .toList();
        if (distinct.size() < all.samples().size()) {
          changed.put(query, all.with(distinct));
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
}
