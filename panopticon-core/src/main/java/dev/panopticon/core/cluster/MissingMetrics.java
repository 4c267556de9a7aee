package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds the checks that are healthy although a metric that they need is not collected. */
final class MissingMetrics {
  private final Set<String> metrics = new TreeSet<>();
  private final Set<String> checks = new LinkedHashSet<>();

  MissingMetrics(ClusterStatus status) {

    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      Map<Query, List<String>> own = status.cluster().neededReads().of(id);
      // A system that is down loses its metrics too.
      if (own.isEmpty()
          || component.checks().stream()
              .anyMatch(
                  one -> Signs.isLiveness(one.check()) && !one.measured().rating().isHealthy())) {
        continue;
      }
      for (CheckStatus check : component.checks()) {
        List<String> missing = missingIn(check, own, status.scenario().snapshot());
        if (!missing.isEmpty()) {
          metrics.addAll(missing);
          checks.add(id + "/" + check.check().id());
        }
      }
    }
  }

  private static List<String> missingIn(
      CheckStatus check, Map<Query, List<String>> needed, Snapshot snapshot) {
    Question question = check.check().question();
    if (question.absent().isEmpty()
        || Collections.disjoint(needed.keySet(), check.check().queries())
        || !check.measured().rating().isHealthy()
        || check.isRecorded()
        || !check.maintenance().isEmpty()
        || Signs.votes(check).usable() == 0) {
      return List.of();
    }
    return question.inputs().stream()
        .map(input -> input.alternatives().get(0))
        .filter(query ->
            snapshot.answer(query) instanceof Answer.Samples found
                && found.samples().isEmpty()
                && !found.isPartial())
        .flatMap(query -> needed.getOrDefault(query, List.of()).stream())
        .toList();
  }

  List<String> metrics() {
    return List.copyOf(metrics);
  }

  /** Returns the paths of the checks that read them. */
  List<String> checks() {
    return List.copyOf(checks);
  }
}
