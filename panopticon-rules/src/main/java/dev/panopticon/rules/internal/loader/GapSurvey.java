package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.plan.ReplayedStep;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.counter.CounterSearch;
import dev.panopticon.rules.internal.inventory.OtherControllers;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.promql.Answers;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows the {@link RuleGaps} of one site from round to round, and chooses their {@link
 * BasicChecks}. A missing answer removes no target. Thread-safe.
 */
final class GapSurvey {
  private final Map<Query, List<Target>> targets = new HashMap<>();
  private final CounterSearch counters = new CounterSearch();
  private final PushSurvey pushes = new PushSurvey();
  private Instant lastRound = Instant.EPOCH;
  private List<Component> lastComponents = List.of();
  private Set<Labels> lastTargets = Set.of();
  private List<RuleGaps.Gap> gaps = List.of();
  private Map<WorkloadName, Query> unready = Map.of();

  /** Returns the checks for one more round. */
  synchronized List<BasicChecks> refresh(RuleGaps rules, SampleSource source) {
    boolean isSearchDue = pushes.isDue(lastRound);
    Snapshot snapshot = listTargets(rules.scope(), isSearchDue, source);
    lastRound = snapshot.at();
    boolean isAnswered =
        snapshot.answers().values().stream()
            .map(Answers::asEmpty)
            .anyMatch(Answer.Samples.class::isInstance);
    Set<Target> current = new HashSet<>();
    targets.values().forEach(current::addAll);
    SampleSource further = source instanceof ReplayedStep step ? step.further() : source;
    pushes.forgetScraped(current);
    if (isAnswered && isSearchDue) {
      pushes.refresh(rules, current, further, snapshot.at());
      unready =
          rules
              .rules()
              .workloads()
              .flatMap(all -> OtherControllers.failing(all.questions(), further))
              .orElse(unready);
    }
    // The labels of a counter are not those of a target, and the search must not ignore them.
    Set<Labels> listed = labels(current);
    current.addAll(pushes.targets());
    Set<Labels> all = labels(current);
    if (!all.equals(lastTargets) || !rules.components().equals(lastComponents)) {
      gaps = rules.in(current);
      lastTargets = all;
      lastComponents = rules.components();
    }
    if (isAnswered) {
      counters.refresh(
          gaps.stream().map(RuleGaps.Gap::service).toList(), listed, further, snapshot.at());
    }
    return Stream.concat(
            gaps.stream().map(gap -> checks(gap, rules.scope())).filter(one -> !one.isEmpty()),
            unready.entrySet().stream()
                .filter(one -> !rules.ignores(one.getKey()))
                .map(one -> BasicChecks.ofPods(one.getKey(), one.getValue())))
        .toList();
  }

  private static Set<Labels> labels(Set<Target> targets) {
    return targets.stream().map(Target::labels).collect(Collectors.toSet());
  }

  /** Beside scraped targets, those that push are listed only when the next search needs them. */
  private Snapshot listTargets(UnratedJobs.Scope scope, boolean isSearchDue, SampleSource source) {
    List<Query> both = scope.queries();
    targets.keySet().retainAll(both);
    boolean hasScraped = !targets.getOrDefault(both.get(0), List.of()).isEmpty();
    List<Query> queries = hasScraped && !isSearchDue ? both.subList(0, 1) : both;
    Snapshot snapshot = source.fetch(queries);
    for (Query query : queries) {
      if (snapshot.answer(query) instanceof Answer.Samples all && !all.isPartial()) {
        targets.put(query, all.samples().stream().map(Target::of).toList());
      }
    }
    return snapshot;
  }

  private BasicChecks checks(RuleGaps.Gap gap, UnratedJobs.Scope scope) {
    CounterSearch.Service service = gap.service();
    return new BasicChecks(
        service.name(),
        service.matchers(),
        gap.scrapes(),
        counters.connection(service).filter(any -> gap.isNew()),
        pushes.presence(service.name(), scope.where()),
        counters.counter(service).map(BasicChecks.Requests::of),
        Optional.empty());
  }
}
