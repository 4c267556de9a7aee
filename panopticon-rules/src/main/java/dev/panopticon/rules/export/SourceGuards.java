package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.CheckSelector.UP;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.union;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.StoredForms;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.ReplicaLabels;
import dev.panopticon.rules.export.ExportOptions.Engine;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Detects samples that the library's source prepares, but that exported rules would read as they
 * are: those of replicas, of jobs that push, and of histograms with other names. A check has no
 * votes while one of its guards has a sample, so it is unknown.
 *
 * @param isOfOneSite whether the checks of the component have matchers besides the job, which may
 *     choose one of several sites with the same jobs
 */
record SourceGuards(UntrustedJobs jobs, boolean isOfOneSite) {
  Ruler ruler() {
    return jobs.ruler();
  }

  /** Keeps the result of a check while no guard has a sample. */
  Promql apply(Promql result, Check check, CheckLabels labels) {
    List<CheckSelector> own = CheckSelector.of(ruler(), check);
    return Stream.of(
            ofJobs(own, replicaLabels(check, labels)),
            withoutUp(check, own),
            otherHistograms(check, own))
        .flatMap(List::stream)
        .reduce(Promql::or)
        .map(guards -> result.unless(on(), guards))
        .orElse(result);
  }

  /** Returns the labels of replicas, without those that the check uses for something else. */
  private Set<String> replicaLabels(Check check, CheckLabels labels) {
    Set<String> ofCheck = new HashSet<>(labels.group());
    check.question().inputs().get(0).split().ifPresent(split -> ofCheck.add(split.label()));
    Set<String> names = new TreeSet<>(ruler().options().replicaLabels().names());
    names.removeIf(name -> ofCheck.contains(CheckLabels.ofSeries(name)));
    return names;
  }

  /** Returns samples while the series of the check are stored by several servers, or are pushed. */
  private List<Promql> ofJobs(List<CheckSelector> own, Set<String> names) {
    if (own.isEmpty() || names.isEmpty()) {
      return jobs.pushing(own);
    }
    ReplicaLabels replicas = ruler().options().replicaLabels();
    List<Promql> guards = new ArrayList<>();
    if (!Collections.disjoint(names, replicas.declared())) {
      Set<String> declared = new TreeSet<>(names);
      declared.retainAll(replicas.declared());
      guards.add(jobs.copiesOf(own, declared));
    }
    // Exporters use the well-known labels too, so they only count if 'up' has copies.
    if (isOfOneSite || own.stream().anyMatch(one -> one.job().isEmpty())) {
      guards.add(jobs.replicated(own, names).when(jobs.copiesOf(own, names)));
      guards.addAll(jobs.pushing(own));
    } else {
      guards.addAll(jobs.replicatedOrPushing(own, names));
    }
    jobs.replicatedWithoutUp(own, names).ifPresent(guards::add);
    return guards;
  }

  /** Returns the samples of jobs whose {@code up} the check reads, while they have none. */
  private List<Promql> withoutUp(Check check, List<CheckSelector> own) {
    List<Promql> guards = new ArrayList<>();
    for (CheckSelector up : own) {
      boolean isCriticalWithout =
          check.queries().get(0).text().equals(up.text())
              && check.question().inputs().get(0).alternatives().size() == 1
              && check.voters().expected() > 0
              && check.silence() == Rating.CRITICAL;
      List<Promql> others =
          own.stream()
              .filter(one -> !one.isUp() && one.job().equals(up.job()))
              .map(one -> ruler().scraped(one.text(), ""))
              .toList();
      if (up.isUp() && up.job().isPresent() && !isCriticalWithout && !others.isEmpty()) {
        guards.add(union(others).unless(on(), ruler().scraped(UP, up.job().get())));
      }
    }
    return guards.stream().distinct().toList();
  }

  /** Returns whether a check reads a histogram that is known to be stored under other names too. */
  static boolean mayMissHistograms(Check check) {
    return check.queries().stream()
        .flatMap(query -> StoredForms.of(query.text()).stream())
        .anyMatch(form -> form.kind() == StoredForms.Kind.RENAMED);
  }

  /** Returns the histograms of the check's jobs that are stored in a form that it does not read. */
  private List<Promql> otherHistograms(Check check, List<CheckSelector> own) {
    boolean isVictoria = ruler().options().engine() == Engine.VICTORIA;
    List<String> matchers = own.stream().map(one -> one.job().orElse("")).distinct().toList();
    return check.queries().stream()
        .flatMap(query -> StoredForms.of(query.text()).stream())
        .filter(form ->
            form.kind() == StoredForms.Kind.RENAMED
                || (isVictoria && form.kind() == StoredForms.Kind.RANGES))
        .distinct()
        .flatMap(form -> matchers.stream().map(job -> ruler().scraped(form.selector(), job)))
        .toList();
  }
}
