package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the last known ratings of the checks that were removed from the rules. An alert
 * outlives them only if they were neither disabled nor seen to recover. Not thread-safe.
 */
final class RemovedRules {
  private final Map<Subject, Removed> checks = new HashMap<>();
  private @Nullable ClusterStatus lastWithSamples;

  private record Removed(Rating rating, Instant at) {}

  /** Compares the rules of a round with those of the last round that had samples. */
  @SuppressWarnings("ReferenceEquality") // a shortcut for rules that were not reloaded
  void update(Round round, SourceState source, Instant now) {
    ClusterStatus before = lastWithSamples;
    if (before != null && before.cluster() != round.status().cluster()) {
      SourceState then = new SourceState(before);
      List<String> disabledMembers = disabledMembers(before.cluster(), round.status().cluster());
      for (ComponentStatus component : before.components()) {
        for (CheckStatus check : component.checks()) {
          Subject subject = Subject.check(component.component().id(), check.check().id());
          if (disabledMembers.contains(subject.component())
              || isFormerWorkload(component.component(), round.status().cluster())) {
            checks.put(subject, new Removed(Rating.HEALTHY, now));
          } else if (then.showsFault(check)
              || (!then.hides(check) && check.maintenance().isEmpty())) {
            checks.putIfAbsent(subject, new Removed(check.rating(), now));
          }
        }
      }
    }
    if (!source.isEmpty() && !source.isUnanswered()) {
      lastWithSamples = round.status();
    }
    checks.keySet().removeIf(round.state().subjects()::containsKey);
    checks.values().removeIf(one -> one.at().plus(AlertEvidence.OUTLIVES_COMPONENT).isBefore(now));
  }

  /**
   * Returns the evidence of an alert without the checks that are disabled, or had recovered when
   * they were removed. Unless it is about lost nodes, it gets those that were failing, a short time
   * ago.
   */
  AlertEvidence correct(Alert.Name alert, AlertEvidence evidence, Cluster rules, Instant now) {
    Map<String, AlertEvidence.Finding> all = new HashMap<>(evidence.checks());
    checks.forEach(
        (subject, check) -> {
          if (!subject.component().equals(alert.component())) {
            return;
          }
          if (check.rating().isHealthy()) {
            all.remove(subject.check());
          } else if (alert.nodes().isEmpty()
              && now.isBefore(check.at().plus(AlertEvidence.OUTLIVES_CHECK))) {
            all.putIfAbsent(subject.check(), new AlertEvidence.Finding(check.rating(), false));
          }
        });
    all.keySet().removeIf(check -> rules.isDisabled(alert.component() + "/" + check));
    return new AlertEvidence(all, evidence.removedSince());
  }

  /**
   * A complete discovery lacks a workload only if it is gone, is left out on purpose, or has
   * another id now.
   */
  private static boolean isFormerWorkload(Component component, Cluster now) {
    return now.component(component.id()).isEmpty()
        && component.checks().stream().anyMatch(Signs::isReadiness)
        && now.discovery().filter(found -> found.problems().isEmpty()).isPresent();
  }

  /** Returns the former members of the families that are disabled now. */
  private static List<String> disabledMembers(Cluster before, Cluster now) {
    return before.discovery().stream()
        .flatMap(found -> found.members().entrySet().stream())
        .filter(family -> now.isDisabled(family.getKey()))
        .flatMap(family -> family.getValue().stream())
        .toList();
  }
}
