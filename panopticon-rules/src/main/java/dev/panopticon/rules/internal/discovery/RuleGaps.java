package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.ReadJobs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.internal.traffic.CounterQueries;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.counter.CounterSearch;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.OtherControllers;
import dev.panopticon.rules.internal.inventory.Sign;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.Family;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.JobScope;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.promql.Queries;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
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
 * @param loaded those of the components that have keys
 * @param members the ids of the components that discovery has found
 */
record RuleGaps(
    FamilyRules rules,
    JobScope scope,
    List<Component> components,
    List<LoadedComponent> loaded,
    Set<String> members,
    Optional<WorkloadComponents> workloads) {

  private static final String TEAM = "team";
  private static final String SERVICE_GRAPH = "traces_service_graph_";
  private static final String BATCH_PODS =
      "kube_pod_owner{owner_kind=~\"" + OtherControllers.BATCH_KINDS + "\"}";

  /**
   * Targets whose requests may be unrated.
   *
   * @param scrapes the query for their scrapes, if those are unrated too
   * @param isNew whether no written component describes them, so that they may be an exporter's
   * @param pageLabels the labels of their page; empty for a written component, whose own checks say
   *     what pages
   * @param targets what selects them, if they are scraped targets of one job that no check reads
   */
  record Gap(
      CounterSearch.Service service,
      Optional<String> scrapes,
      boolean isNew,
      Optional<Map<String, String>> pageLabels,
      Optional<NewService.Selection> targets) {}

  /** Returns the jobs and parts of jobs that no check reads, and then the services of the rules. */
  List<Gap> in(Set<Target> targets) {
    List<Gap> gaps = new ArrayList<>();
    unread(targets)
        .forEach((name, own) ->
            gaps.add(
                new Gap(
                    new CounterSearch.Service(name, matchers(own, targets), List.of()),
                    scrapes(own, targets),
                    true,
                    Optional.of(team(own)),
                    selection(own, targets))));
    components.forEach(one ->
        service(one)
            .ifPresent(service ->
                gaps.add(
                    new Gap(
                        service,
                        Optional.empty(),
                        isNew(one),
                        Optional.of(one.labels()).filter(any -> isNew(one) && one.pages()),
                        Optional.empty()))));
    components.stream()
        .filter(one -> !members.contains(one.id()))
        .forEach(one -> gaps.addAll(besideExporter(one, targets)));
    return gaps.stream().distinct().toList();
  }

  /**
   * If the job of an exporter has more targets than expected, those without its metric may be
   * applications.
   */
  private List<Gap> besideExporter(Component component, Set<Target> all) {
    Check connection =
        component.checks().stream()
            .filter(one -> one.exporter().equals(Optional.of(Check.ExporterSignal.CONNECTION)))
            .findFirst()
            .orElse(null);
    LoadedComponent written = rules.written().get(component.id());
    if (connection == null || written == null) {
      return List.of();
    }
    String metric = Sign.metric(connection.queries().get(0).text());
    List<Target> own =
        WorkloadRules.targetsOf(written, Inventory.of(List.copyOf(all))).stream()
            .distinct()
            .sorted(Comparator.comparing(Target::instance))
            .toList();
    if (own.size() <= connection.voters().expected()) {
      return List.of();
    }
    List<Gap> gaps = new ArrayList<>();
    for (Target target : own) {
      String matchers = matchers(List.of(target), all);
      String name = nameOf(target);
      List<String> named = List.of("%s{%s}".formatted(metric, matchers));
      gaps.add(
          new Gap(
              new CounterSearch.Service(name, matchers, List.of(named)),
              Optional.empty(),
              false,
              Optional.of(team(List.of(target))),
              Optional.empty()));
    }
    return gaps;
  }

  private static String nameOf(Target target) {
    return target.job().label() + " at " + target.instance();
  }

  /**
   * Without the label {@code team}, a namespace or a similar label may name one of the teams in the
   * rules.
   */
  private Map<String, String> team(List<Target> own) {
    Stream<String> known =
        groups(own)
            .filter(
                name -> components.stream().anyMatch(one -> name.equals(one.labels().get(TEAM))));
    return Stream.concat(values(TEAM, own), known)
        .findFirst()
        .map(name -> Map.of(TEAM, name))
        .orElse(Map.of());
  }

  private static Stream<String> groups(List<Target> own) {
    return Stream.concat(Conventions.TEAM_LABELS.stream(), Conventions.NAMESPACE_LABELS.stream())
        .flatMap(label -> values(label, own));
  }

  private static Stream<String> values(String label, List<Target> targets) {
    return targets.stream()
        .map(one -> one.labels().value(label))
        .filter(value -> !value.isEmpty())
        .sorted();
  }

  /**
   * Returns the names that the rules ignore, and those under which the rated targets could once
   * have been gaps.
   */
  Stream<String> settled(Set<Target> targets, List<Gap> gaps) {
    Set<String> names = new HashSet<>(rules.disabled());
    names.addAll(scope.ignored());
    for (Target one : targets) {
      names.addAll(List.of(one.job().label(), Coverage.part(one.labels()), nameOf(one)));
    }
    if (!targets.isEmpty()) {
      components.forEach(one -> names.add(one.id()));
    }
    gaps.stream().filter(Gap::isNew).forEach(one -> names.remove(one.service().name()));
    return names.stream();
  }

  private boolean isNew(Component component) {
    return members.contains(component.id())
        && component.checks().stream().allMatch(one -> one.exporter().isEmpty());
  }

  private Optional<String> scrapes(List<Target> own, Set<Target> all) {
    String up = "up{%s}".formatted(matchers(own, all));
    return Optional.of(
            own.stream().anyMatch(this::isLeftOut)
                ? up + " unless on (namespace, pod) " + BATCH_PODS
                : up)
        .filter(any -> own.stream().anyMatch(one -> !one.job().pushes()));
  }

  /** Pods that no workload owns may be those of a batch job, which the pack would not spare. */
  private Optional<NewService.Selection> selection(List<Target> own, Set<Target> all) {
    LabelMatcher job = matcher("job", own);
    if (job.values().size() > 1
        || own.stream().anyMatch(one -> one.job().pushes() || isLeftOut(one))) {
      return Optional.empty();
    }
    return Optional.of(
        new NewService.Selection(
            job.values().get(0),
            isPartOfJob(own, all) ? matcher("instance", own).values() : List.of(),
            groups(own).collect(Collectors.toSet())));
  }

  private static boolean isPartOfJob(List<Target> own, Set<Target> all) {
    LabelMatcher job = matcher("job", own);
    return all.stream().filter(one -> job.allows(one.job().label())).count() > own.size();
  }

  private boolean isLeftOut(Target target) {
    return !target.job().pushes() && workloads.filter(all -> all.leavesOut(target)).isPresent();
  }

  /**
   * Returns whether a metric belongs to a service graph that a family rates. It counts the calls
   * between the members, and not those to the job that exports it.
   */
  boolean isOfRatedGraph(String metric) {
    return metric.startsWith(SERVICE_GRAPH)
        && rules.families().values().stream().anyMatch(this::ratesWholeGraph);
  }

  private boolean ratesWholeGraph(Family family) {
    return QueryFacts.of(family.each().written().text()).selectors().stream()
        .filter(one -> one.name().orElse("").startsWith(SERVICE_GRAPH))
        .anyMatch(one -> one.matchers().stream().noneMatch(matcher -> narrows(matcher, family)));
  }

  /** The names that a family excludes are ignored on purpose, unlike those that it never lists. */
  private boolean narrows(Matcher matcher, Family family) {
    return !(matcher.label().equals(family.label()) && matcher.isNegated())
        && scope.where().stream().map(Object::toString).noneMatch(matcher.normalized()::equals);
  }

  /** Returns whether the file leaves out a workload, or its namespace. */
  boolean ignores(WorkloadName name) {
    return scope.ignored().contains(name.name())
        || rules.excludes(name)
        || rules.workloads().flatMap(all -> all.basic(name)).isEmpty();
  }

  /** Returns the jobs that the file ignores, or whose {@code up} a check selects by name. */
  Set<String> namedJobs() {
    return Stream.concat(
            scope.ignored().stream(),
            components.stream()
                .flatMap(one -> one.checks().stream())
                .filter(Check::isUp)
                .flatMap(one ->
                    QueryFacts.of(one.queries().get(0).text()).withoutExcuse().jobs().stream()))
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
                .flatMap(one ->
                    one.checks().stream()
                        .filter(check -> !members.contains(one.id()) || check.isUp())));
    Coverage coverage = Coverage.ignoring(JobScope.targets(scope.where()), scope.ignored());
    Query query = coverage.targets().get(0).queries().get(0);
    Map<String, List<Target>> byName = new TreeMap<>();
    for (Target target : candidates) {
      Snapshot alone =
          new Snapshot(
              Instant.EPOCH, Map.of(query, Answer.of(List.of(Sample.of(target.labels(), 1)))));
      for (String name :
          coverage.unrated(
              alone,
              read,
              id -> rules.excludes(id) || (members.contains(id) && !isLeftOut(target)))) {
        byName.computeIfAbsent(name, first -> new ArrayList<>()).add(target);
      }
    }
    return byName;
  }

  /** The pods of a cron job are meant to end, and templates rate or ignore those of workloads. */
  private boolean isLeftToKubernetes(Target target) {
    return PodNames.isOfCronJob(target.pod())
        || (workloads.isPresent()
            && Workload.ofPod(target.labels()).isPresent()
            && !isLeftOut(target));
  }

  private String matchers(List<Target> own, Set<Target> all) {
    List<LabelMatcher> matchers = new ArrayList<>(scope.where());
    matchers.add(matcher("job", own));
    if (isPartOfJob(own, all)) {
      matchers.add(matcher("instance", own));
    }
    return matchers.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  private static LabelMatcher matcher(String label, List<Target> targets) {
    return new LabelMatcher(
        label, targets.stream().map(one -> one.labels().value(label)).distinct().sorted().toList());
  }

  /**
   * A member that has a counter was found by it, so only a written component, or the entry for a
   * member, can name a wrong counter or job.
   */
  private Optional<CounterSearch.Service> service(Component component) {
    List<Check> ofFailures =
        component.checks().stream()
            .filter(one -> one.voters().expected() > 0 && guard(one).isPresent())
            .toList();
    Optional<String> job = workloads.flatMap(all -> all.jobIfChanged(component.id()));
    boolean isInDoubt =
        (members.contains(component.id()) && (job.isEmpty() || ofFailures.isEmpty()))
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
            one -> QueryFacts.of(one.queries().get(0).text()).withoutExcuse().selectors().stream())
        .findFirst()
        .filter(up ->
            up.matchers().stream()
                .anyMatch(
                    one -> one.label().equals("job") && !scope.ignored().contains(one.value())))
        .map(up -> new CounterSearch.Service(component.id(), inJob(job, up), named));
  }

  /** Returns the matchers of a selector, with another job if one is given. */
  private static String inJob(Optional<String> job, PromqlExpression.Selector up) {
    return up.matchers().stream()
        .map(one ->
            job.isPresent() && one.selectsBy("job")
                ? new LabelMatcher("job", List.of(job.get())).toString()
                : one.text())
        .collect(Collectors.joining(","));
  }

  /**
   * A component with the check on restarts of {@code service.yaml} counts too, whatever its kind.
   */
  private static boolean isService(Component component) {
    return component.position().kind() == Kind.SERVICE
        || component.checks().stream().anyMatch(one -> one.id().equals("restarts"));
  }

  private static Optional<FailureGuard> guard(Check check) {
    return check.requests().flatMap(RatedRequests::guard);
  }

  /** Returns the counter of a request check, and that of its failures if it is a separate one. */
  private static List<String> counters(Check check) {
    boolean isSeparate =
        guard(check).filter(one -> one.series().selections().isEmpty()).isPresent();
    return check.requests().map(RatedRequests::definition).stream()
        .flatMap(one ->
            Stream.concat(
                Stream.of(one.requests()), one.measured().filter(any -> isSeparate).stream()))
        .map(CounterQueries::selectors)
        .toList();
  }
}
