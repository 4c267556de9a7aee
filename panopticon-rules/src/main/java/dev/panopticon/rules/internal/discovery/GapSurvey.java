package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.counter.CounterSearch;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.discovery.BasicChecks.Aspect;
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
  private final Map<NewService, Optional<Component>> services = new HashMap<>();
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
    if (!rules.components().equals(lastComponents)) {
      services.clear();
    }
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
    Set<NewService> current = new HashSet<>();
    for (RuleGaps.Gap gap : gaps) {
      BasicChecks checks = checks(gap, rules.scope()).withoutRequestsIf(rules::isOfRatedGraph);
      if (!checks.isEmpty()) {
        Set<Aspect> worked = pages(gap, rules.scope()) ? work.worked(checks.name()) : Set.of();
        Optional<NewService> service = service(gap, checks, worked);
        service.ifPresent(current::add);
        Optional<Component> read =
            service.flatMap(one -> services.computeIfAbsent(one, any -> one.read(rules)));
        jobs.add(
            new BasicRating.Rated(
                read.isPresent() ? checks.without(service.orElseThrow().aspects()) : checks,
                worked,
                gap.pageLabels().orElse(Map.of()),
                read));
      }
      if (!counters.isCounted(gap.service())) {
        uncounted.add(BasicChecks.id(checks.name()));
      }
    }
    services.keySet().retainAll(current);
    Set<String> all = new HashSet<>(settled);
    unready.forEach((name, anyReady) -> {
      BasicChecks checks = BasicChecks.ofPods(name, anyReady);
      if (rules.ignores(name)) {
        all.add(BasicChecks.id(checks.name()));
      } else {
        jobs.add(new BasicRating.Rated(checks, Set.of(), Map.of(), Optional.empty()));
      }
    });
    return new BasicRating(jobs, all, uncounted);
  }

  private Optional<NewService> service(RuleGaps.Gap gap, BasicChecks checks, Set<Aspect> worked) {
    Optional<ServiceCounter> counter =
        counters
            .counter(gap.service())
            .filter(one -> one.isOfUsers() && worked.contains(Aspect.REQUESTS))
            .filter(any -> checks.requests().isPresent());
    boolean probes =
        checks.connection().equals(Optional.of(Conventions.PROBE_SUCCESS))
            && worked.contains(Aspect.CONNECTION);
    String id = BasicChecks.id(checks.name());
    return gap.targets()
        .filter(any -> worked.contains(Aspect.UP))
        .map(own -> probes ? NewService.ofProbes(id, own) : NewService.of(id, own, counter));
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
