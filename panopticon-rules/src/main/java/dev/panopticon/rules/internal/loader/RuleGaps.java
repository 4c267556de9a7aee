package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.ReadJobs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.ExcusedTargets;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ReadMetrics;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.internal.traffic.CounterQueries;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.RequestDefinition;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.counter.CounterSearch;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.promql.Queries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the targets of a site with the checks of its components.
 *
 * @param members the ids of the components that discovery has found
 */
record RuleGaps(
    FamilyRules rules, UnratedJobs.Scope scope, List<Component> components, Set<String> members) {

  /**
   * Targets whose requests may be unrated.
   *
   * @param lacksScrapes whether their scrapes are unrated too
   */
  record Gap(CounterSearch.Service service, boolean lacksScrapes) {}

  /** Returns the jobs and parts of jobs that no check reads, and then the services of the rules. */
  List<Gap> in(Set<Target> targets) {
    List<Gap> gaps = new ArrayList<>();
    unread(targets)
        .forEach(
            (name, own) ->
                gaps.add(
                    new Gap(
                        new CounterSearch.Service(name, matchers(own, targets), List.of()),
                        own.stream().anyMatch(one -> !one.job().pushes()))));
    components.forEach(one -> service(one).ifPresent(service -> gaps.add(new Gap(service, false))));
    return gaps;
  }

  /** Returns the jobs that the file ignores, or whose {@code up} a check selects by name. */
  Set<String> namedJobs() {
    return Stream.concat(
            scope.ignored().stream(),
            components.stream()
                .flatMap(one -> one.checks().stream())
                .filter(Check::isUp)
                .flatMap(
                    one ->
                        ReadMetrics.jobs(
                            ExcusedTargets.withoutAnyExcuse(one.queries().get(0).text()))
                            .stream()))
        .collect(Collectors.toSet());
  }

  /** Returns the targets that a status lists as not measured, by the name that it gives them. */
  Map<String, List<Target>> unread(Set<Target> targets) {
    List<Target> candidates = targets.stream().filter(one -> !isLeftToKubernetes(one)).toList();
    if (candidates.isEmpty()) {
      return Map.of();
    }
    // The members of a large site have too many queries to parse them all.
    ReadJobs read =
        new ReadJobs(
            components.stream()
                .flatMap(
                    one ->
                        one.checks().stream()
                            .filter(check -> !members.contains(one.id()) || check.isUp())));
    Coverage coverage =
        new Coverage(
            UnratedJobs.targets(scope.where()), scope.ignored(), List.of(), Optional.empty());
    Query query = coverage.targets().get(0).queries().get(0);
    Map<String, List<Target>> byName = new TreeMap<>();
    for (Target target : candidates) {
      Snapshot alone =
          new Snapshot(
              Instant.EPOCH, Map.of(query, Answer.of(List.of(Sample.of(target.labels(), 1)))));
      for (String name :
          coverage.unrated(alone, read, id -> rules.excludes(id) || members.contains(id))) {
        byName.computeIfAbsent(name, first -> new ArrayList<>()).add(target);
      }
    }
    return byName;
  }

  /** The pods of a cron job are meant to end, and templates rate or ignore those of workloads. */
  private boolean isLeftToKubernetes(Target target) {
    return PodNames.isOfCronJob(target.pod())
        || (rules.workloads().isPresent() && Workload.ofPod(target.labels()).isPresent());
  }

  private String matchers(List<Target> own, Set<Target> all) {
    List<LabelMatcher> matchers = new ArrayList<>(scope.where());
    LabelMatcher job = matcher("job", own);
    matchers.add(job);
    if (all.stream().filter(one -> job.allows(one.job().label())).count() > own.size()) {
      matchers.add(matcher("instance", own));
    }
    return matchers.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  private static LabelMatcher matcher(String label, List<Target> targets) {
    return new LabelMatcher(
        label, targets.stream().map(one -> one.labels().value(label)).distinct().sorted().toList());
  }

  /**
   * A member that has a counter was found by it, so only written components can name a wrong one.
   */
  private Optional<CounterSearch.Service> service(Component component) {
    List<Check> ofFailures =
        component.checks().stream()
            .filter(one -> one.voters().expected() > 0 && guard(one).isPresent())
            .toList();
    boolean isInDoubt =
        members.contains(component.id())
            ? component.checks().stream()
                .filter(one -> !one.id().equals("callers"))
                .flatMap(one -> counters(one).stream())
                .allMatch(Queries::isUnnamed)
            : !ofFailures.isEmpty();
    if (!isService(component) || !isInDoubt) {
      return Optional.empty();
    }
    List<List<String>> named =
        ofFailures.stream()
            .map(RuleGaps::counters)
            .filter(one -> !Queries.isUnnamed(one.get(0)))
            .distinct()
            .toList();
    return component.checks().stream()
        .filter(Check::isUp)
        .flatMap(
            one ->
                Queries.selectors(ExcusedTargets.withoutAnyExcuse(one.queries().get(0).text()))
                    .stream())
        .findFirst()
        .filter(
            up ->
                up.matchers().stream()
                    .anyMatch(
                        one ->
                            one.label().equals("job")
                                && !scope.ignored().contains(one.unquotedValue())))
        .map(
            up ->
                new CounterSearch.Service(
                    component.id(), String.join(",", Queries.matchers(up)), named));
  }

  /**
   * A component with the check on restarts of {@code service.yaml} counts too, whatever its kind.
   */
  private static boolean isService(Component component) {
    return component.position().kind() == Kind.SERVICE
        || component.checks().stream().anyMatch(one -> one.id().equals("restarts"));
  }

  private static Optional<FailureGuard> guard(Check check) {
    return check.question().value().flatMap(value -> FailureGuard.of(value.formula()));
  }

  /** Returns the counter of a request check, and that of its failures if it is a separate one. */
  private static List<String> counters(Check check) {
    boolean isSeparate =
        guard(check).filter(one -> one.series().selections().isEmpty()).isPresent();
    return check.question().value().flatMap(value -> RequestDefinition.of(value.formula())).stream()
        .flatMap(
            one ->
                Stream.concat(
                    Stream.of(one.requests()), one.measured().filter(any -> isSeparate).stream()))
        .map(CounterQueries::selectors)
        .toList();
  }
}
