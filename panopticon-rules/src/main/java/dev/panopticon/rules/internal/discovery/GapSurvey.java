package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.counter.CounterSearch;
import dev.panopticon.rules.internal.inventory.OtherControllers;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.TargetCensus;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.JobScope;
import dev.panopticon.rules.internal.promql.Answers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows the {@link RuleGaps} of one site from round to round, and chooses their {@link
 * BasicChecks}. A missing answer removes no target. Thread-safe.
 */
final class GapSurvey {
  private final Map<Query, List<Target>> targets = new HashMap<>();
  private final CounterSearch counters = new CounterSearch();
  private final PushSurvey pushes = new PushSurvey();
  private final WorkSurvey work = new WorkSurvey();
  private Instant lastRound = Instant.EPOCH;
  private List<Component> lastComponents = List.of();
  private Set<Labels> lastTargets = Set.of();
  private List<RuleGaps.Gap> gaps = List.of();
  private Set<String> settled = Set.of();
  private Map<WorkloadName, Query> unready = Map.of();

  /** Returns the checks for one more round. */
  synchronized BasicRating refresh(RuleGaps rules, TargetCensus census, SampleSource source) {
    boolean isSearchDue = pushes.isDue(lastRound);
    Snapshot snapshot = census.snapshot();
    List<Query> listings = listings(rules.scope());
    targets.keySet().retainAll(TargetCensus.queries(rules.scope().where()));
    listings.stream()
        .filter(census::isComplete)
        .forEach(query -> targets.put(query, census.inventory(query).targets()));
    lastRound = snapshot.at();
    boolean isAnswered =
        listings.stream()
            .map(snapshot::answer)
            .map(Answers::asEmpty)
            .anyMatch(Answer.Samples.class::isInstance);
    Set<Target> current = new HashSet<>();
    targets.values().forEach(current::addAll);
    SampleSource further = source::search;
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
      settled = rules.settled(current, gaps).map(BasicChecks::id).collect(Collectors.toSet());
      lastTargets = all;
      lastComponents = rules.components();
    }
    if (isAnswered) {
      counters.refresh(
          gaps.stream().map(RuleGaps.Gap::service).toList(), listed, further, snapshot.at());
      work.refresh(
          gaps.stream()
              .filter(gap -> pages(gap, rules.scope()))
              .map(gap -> checks(gap, rules.scope()))
              .toList(),
          further,
          snapshot.at());
    }
    return rating(rules);
  }

  private static boolean pages(RuleGaps.Gap gap, JobScope scope) {
    return scope.isPaging() && gap.pageLabels().isPresent();
  }

  private BasicRating rating(RuleGaps rules) {
    List<BasicRating.Rated> jobs = new ArrayList<>();
    Set<String> uncounted = new HashSet<>();
    for (RuleGaps.Gap gap : gaps) {
      BasicChecks checks = checks(gap, rules.scope()).withoutRequestsIf(rules::isOfRatedGraph);
      if (!checks.isEmpty()) {
        jobs.add(
            new BasicRating.Rated(
                checks,
                pages(gap, rules.scope()) ? work.worked(checks.name()) : Set.of(),
                gap.pageLabels().orElse(Map.of())));
      }
      if (!counters.isCounted(gap.service())) {
        uncounted.add(BasicChecks.id(checks.name()));
      }
    }
    Set<String> all = new HashSet<>(settled);
    unready.forEach(
        (name, anyReady) -> {
          BasicChecks checks = BasicChecks.ofPods(name, anyReady);
          if (rules.ignores(name)) {
            all.add(BasicChecks.id(checks.name()));
          } else {
            jobs.add(new BasicRating.Rated(checks, Set.of(), Map.of()));
          }
        });
    return new BasicRating(jobs, all, uncounted);
  }

  private static Set<Labels> labels(Set<Target> targets) {
    return targets.stream().map(Target::labels).collect(Collectors.toSet());
  }

  /** Beside scraped targets, those that push are listed only when the next search needs them. */
  synchronized List<Query> listings(JobScope scope) {
    List<Query> both = TargetCensus.queries(scope.where());
    boolean hasScraped = !targets.getOrDefault(both.get(0), List.of()).isEmpty();
    return hasScraped && !pushes.isDue(lastRound) ? both.subList(0, 1) : both;
  }

  private BasicChecks checks(RuleGaps.Gap gap, JobScope scope) {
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
