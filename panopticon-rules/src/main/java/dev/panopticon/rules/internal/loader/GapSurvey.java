package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.counter.CounterSearch;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the {@link RuleGaps} of one site from round to round, and chooses their {@link
 * BasicChecks}. A missing answer removes no target. Thread-safe.
 */
final class GapSurvey {
  private final Map<Query, List<Labels>> targets = new HashMap<>();
  private final CounterSearch counters = new CounterSearch();
  private List<Component> lastComponents = List.of();
  private Set<Labels> lastTargets = Set.of();
  private List<RuleGaps.Gap> gaps = List.of();

  /** Returns the checks for one more round. */
  synchronized List<BasicChecks> refresh(RuleGaps rules, SampleSource source) {
    List<Query> queries = rules.scope().queries();
    Snapshot snapshot = source.fetch(queries);
    targets.keySet().retainAll(queries);
    boolean isAnswered = false;
    for (Query query : queries) {
      if (snapshot.answer(query) instanceof Answer.Samples all && !all.isPartial()) {
        targets.put(query, all.samples().stream().map(Sample::labels).toList());
        isAnswered = true;
      }
    }
    Set<Labels> current =
        targets.values().stream().flatMap(List::stream).collect(Collectors.toSet());
    if (!current.equals(lastTargets) || !rules.components().equals(lastComponents)) {
      gaps = rules.in(current);
      lastTargets = current;
      lastComponents = rules.components();
    }
    if (isAnswered) {
      counters.refresh(
          gaps.stream().map(RuleGaps.Gap::service).toList(), current, source, snapshot.at());
    }
    return gaps.stream()
        .map(this::checks)
        .filter(one -> one.ratesScrapes() || one.requests().isPresent())
        .toList();
  }

  private BasicChecks checks(RuleGaps.Gap gap) {
    CounterSearch.Service service = gap.service();
    return new BasicChecks(
        service.name(),
        service.matchers(),
        gap.lacksScrapes(),
        counters.counter(service).map(BasicChecks.Requests::of));
  }
}
