package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.traffic.FailedSeries;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.Sign;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Problems;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A component with {@code each: workload}. It rates the workloads whose pods have the metrics that
 * it reads.
 *
 * @param loaded the component as it is written, with its {@link WorkloadStandIns}. Once the cluster
 *     is loaded, it has no checks
 * @param systems the series by which its packs are found. A workload must have all of them
 * @param counters the counters of its requests
 * @param route its counter with its label for routes, if another template has the same counter
 * @param namespaces those that its {@code where} lists; empty for all
 * @param subjects what its checks read, by their ids
 * @param hasScrapeCheck whether one of its checks rates scrapes
 */
public record WorkloadTemplate(
    LoadedComponent loaded,
    Kind kind,
    List<Sign> systems,
    List<Sign> counters,
    Optional<Sign> route,
    List<String> namespaces,
    Map<String, Subject> subjects,
    boolean hasScrapeCheck) {

  /**
   * The kind of series that a check of a template reads. A workload gets only the checks for what
   * it has.
   */
  public enum Subject {
    REMOVAL,
    DEPLOYMENT,
    STATEFUL_SET,
    /** The pods of any other controller, such as an Argo Rollout. */
    CONTROLLER,
    /** The targets, compared with the pods that a deployment or stateful set counts. */
    SCRAPED_PODS,
    CALLERS,
    REQUESTS,
    TARGETS,
    OTHER
  }

  static boolean isOne(ComponentSource source) {
    return source.map().text(Family.EACH).equals("workload");
  }

  static Kind kind(ComponentSource source) {
    return InitHints.read(source.map(), new Problems()).kind();
  }

  /** Returns the templates with the series that each needs. */
  static List<WorkloadTemplate> of(
      List<LoadedComponent> all, List<LabelMatcher> where, Context context) {
    List<List<Sign>> counters = all.stream().map(one -> countersOf(one, where, context)).toList();
    List<WorkloadTemplate> templates = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      LoadedComponent one = all.get(i);
      Optional<Sign> route =
          counters.get(i).stream()
              .findFirst()
              .filter(own ->
                  one.source().with().containsKey("service_route")
                      && counters.stream().filter(others -> shareMetric(own, others)).count() > 1)
              .map(own ->
                  withLabel(own, String.valueOf(one.parameters().values().get("service_route"))));
      List<String> namespaces =
          namespacesOf(one, context).stream()
              .flatMap(matcher -> matcher.values().stream())
              .toList();
      Map<String, Subject> subjects =
          one.component().checks().stream()
              .collect(Collectors.toMap(Check::id, WorkloadTemplate::subjectOf));
      templates.add(
          new WorkloadTemplate(
              one,
              kind(one.source()),
              systemsOf(one.source(), where),
              counters.get(i),
              route,
              namespaces,
              subjects,
              one.component().checks().stream().anyMatch(Signs::isScrape)));
    }
    return templates;
  }

  private static List<LabelMatcher> namespacesOf(LoadedComponent template, Context context) {
    return ofNamespaces(
        new WhereReader(context.reader(template.source().map()), context.of(template.parameters()))
            .read());
  }

  private static List<LabelMatcher> ofNamespaces(List<LabelMatcher> where) {
    return where.stream()
        .filter(one -> Conventions.NAMESPACE_LABELS.contains(one.label()))
        .toList();
  }

  /** Returns whether a sign reads a metric that one of the others reads too. */
  public static boolean shareMetric(Sign sign, List<Sign> others) {
    return sign.selectors().stream()
        .map(Queries::metric)
        .anyMatch(metric ->
            others.stream()
                .flatMap(one -> one.selectors().stream())
                .anyMatch(one -> Queries.metric(one).equals(metric)));
  }

  private static Sign withLabel(Sign sign, String label) {
    return new Sign(
        sign.selectors().stream()
            .map(one -> ParsedQuery.addMatchers(Names.label(label) + "!=\"\"", one))
            .toList());
  }

  /**
   * A pack that only adds checks, such as one with trends, may be found by a metric that not every
   * instance has.
   */
  private static List<Sign> systemsOf(ComponentSource source, List<LabelMatcher> where) {
    List<Sign> signs = new ArrayList<>();
    for (ExtendedFile base : source.bases()) {
      Mapping hints = base.keys().section("init");
      Mapping parameters = base.keys().section("parameters");
      if (!base.keys().text("component").endsWith("-trends") && !hints.has("adds-to")) {
        parameters.keys().stream()
            .filter(name -> name.endsWith("_job"))
            .map(name -> parameters.section(name).text("found-by"))
            .filter(query -> !query.isEmpty())
            .findFirst()
            .map(query ->
                Sign.of(hints.has("single") ? query + " or " + hints.text("single") : query)
                    .within(where))
            .filter(sign -> !sign.selectors().isEmpty())
            .ifPresent(signs::add);
      }
    }
    return signs.stream().distinct().toList();
  }

  /**
   * The counters are looked for in all namespaces of the site. Without the label for the status, a
   * workload would look healthy whatever it answers.
   */
  private static List<Sign> countersOf(
      LoadedComponent template, List<LabelMatcher> where, Context context) {
    List<LabelMatcher> own = namespacesOf(template, context);
    List<Sign> signs = new ArrayList<>();
    for (LoadedCheck one : template.checks()) {
      if (one.guard().isEmpty() || !one.check().voters().by().isEmpty() || !readsJob(one.check())) {
        continue;
      }
      List<String> labelled =
          one.guard().get().series().selections().stream()
              .map(FailedSeries.Selection::withItsLabels)
              .toList();
      String all =
          labelled.isEmpty()
              ? one.check()
                  .requests()
                  .map(RatedRequests::definition)
                  .orElseThrow()
                  .requests()
                  .selectors()
              : String.join(" or ", labelled);
      if (!Queries.isUnnamed(all)) {
        Sign sign =
            new Sign(
                QueryFacts.of(all).selectors().stream()
                    .map(counter -> ofAnyJob(counter, own))
                    .distinct()
                    .toList());
        signs.add(own.isEmpty() ? sign : sign.within(ofNamespaces(where)));
      }
    }
    // A system is found by its own metrics, even before it has counted a request.
    return kind(template.source()) == Kind.SERVICE || systemsOf(template.source(), where).isEmpty()
        ? signs
        : List.of();
  }

  private static String ofAnyJob(Selector counter, List<LabelMatcher> namespaces) {
    return counter.matchers().stream()
        .filter(one -> namespaces.stream().map(Object::toString).noneMatch(one.text()::equals))
        .map(one -> isOwnJob(one) ? "job!=\"\"" : one.text())
        .collect(Collectors.joining(",", counter.metric().orElse("") + "{", "}"));
  }

  private static boolean isOwnJob(Matcher matcher) {
    return matcher.selectsBy("job") && matcher.value().equals(WorkloadStandIns.JOB);
  }

  /** Returns whether the first query of a check selects series by a parameter with this value. */
  private static boolean selectsBy(List<String> standIn, Check check) {
    return QueryFacts.of(check.queries().get(0).text()).matchers().stream()
        .flatMap(one -> Stream.of(one.value().split("[^A-Z]+", -1)))
        .anyMatch(standIn::contains);
  }

  /** Returns whether a check of a template reads what the pods themselves export. */
  private static boolean readsJob(Check check) {
    return check.queries().stream()
        .flatMap(query -> QueryFacts.of(query.text()).matchers().stream())
        .anyMatch(WorkloadTemplate::isOwnJob);
  }

  private static Subject subjectOf(Check check) {
    if (check.meaning() == Meaning.REMOVAL) {
      return Subject.REMOVAL;
    }
    if (check.voters().by().contains(Workload.DEPLOYMENT)) {
      return Subject.DEPLOYMENT;
    }
    if (check.voters().by().contains(Workload.STATEFUL_SET)) {
      return Subject.STATEFUL_SET;
    }
    if (check.voters().by().contains("owner_name")) {
      return Subject.CONTROLLER;
    }
    if (readsJob(check) && selectsBy(WorkloadStandIns.WORKLOADS, check)) {
      return Subject.SCRAPED_PODS;
    }
    if (readsJob(check)) {
      return check.requests().isPresent() ? Subject.REQUESTS : Subject.TARGETS;
    }
    return check.isSymptom() && selectsBy(WorkloadStandIns.HOSTS, check)
        ? Subject.CALLERS
        : Subject.OTHER;
  }

  /** Returns the subject that one of its checks reads. */
  public Subject subject(String check) {
    return subjects.getOrDefault(check, Subject.OTHER);
  }

  /** Returns the ids of the checks with this subject. */
  public List<String> checks(Subject subject) {
    return subjects.keySet().stream().filter(check -> subject(check) == subject).toList();
  }

  /** Returns the id of its component. */
  public String id() {
    return loaded.component().id();
  }

  /** Returns whether it suits any workload, even one that is not scraped. */
  public boolean isPlain() {
    return systems.isEmpty() && counters.isEmpty();
  }

  /**
   * Returns whether it reads the exporter or proxy of one service, which may run beside the
   * application.
   */
  public boolean suitsSidecars() {
    return kind == Kind.SERVICE
        && !systems.isEmpty()
        && (loaded.source().map().has(BackendChecks.BACKENDS)
            || (counters.isEmpty() && hasScrapeCheck));
  }

  /** Returns a copy without the checks and reasons, which each member reads again from the keys. */
  WorkloadTemplate withOnlyKeys() {
    Component empty = Component.builder(id()).about(loaded.component().about()).build();
    return new WorkloadTemplate(
        new LoadedComponent(empty, loaded.source(), loaded.parameters(), List.of()),
        kind,
        systems,
        counters,
        route,
        namespaces,
        subjects,
        hasScrapeCheck);
  }

  Stream<Sign> signs() {
    return Stream.of(systems.stream(), counters.stream(), route.stream()).flatMap(all -> all);
  }

  boolean ignores(WorkloadName name) {
    return loaded.parameters().values().get("kubernetes_ignored") instanceof List<?> ignored
        && ignored.contains(name.namespace());
  }

  /** Returns whether it is meant for a workload, and can rate it. */
  public boolean fits(WorkloadName name, FoundWorkload.Metrics metrics) {
    return (namespaces.isEmpty() || namespaces.contains(name.namespace()))
        && canRate(name, metrics);
  }

  /** Returns whether it can rate a workload, even one in a namespace that it does not list. */
  public boolean canRate(WorkloadName name, FoundWorkload.Metrics metrics) {
    return !ignores(name)
        && metrics.recent().containsAll(systems)
        && (isPlain() || !systems.isEmpty() || count(counters, metrics.recent()) > 0);
  }

  /**
   * Orders the templates that fit, the best last: that of a system, and then the one that reads
   * most of what the workload has.
   */
  public static Comparator<WorkloadTemplate> byFit(FoundWorkload.Metrics metrics) {
    return Comparator.comparing(
            (WorkloadTemplate one) -> one.kind != Kind.SERVICE && !one.systems.isEmpty())
        .thenComparingLong(one -> count(one.counters, metrics.current()))
        .thenComparingLong(one -> count(one.counters, metrics.recent()))
        .thenComparingInt(one -> one.systems.size())
        .thenComparing(one -> !one.namespaces.isEmpty())
        .thenComparingInt(one -> -one.counters.size())
        .thenComparing(
            one -> one.route.map(sign -> metrics.recent().contains(sign) ? 1 : -1).orElse(0));
  }

  /** Returns the names of its counters that a workload is known to lack, because it has others. */
  public Set<String> unused(FoundWorkload.Metrics metrics) {
    Map<Boolean, Set<String>> byUse =
        counters.stream()
            .flatMap(sign -> sign.alternatives().stream())
            .collect(
                Collectors.partitioningBy(
                    metrics.recent()::contains,
                    Collectors.mapping(
                        one -> Sign.metric(one.selectors().get(0)), Collectors.toSet())));
    Set<String> used = byUse.getOrDefault(true, Set.of());
    return byUse.getOrDefault(false, Set.of()).stream()
        .filter(name -> !used.isEmpty() && !used.contains(name))
        .collect(Collectors.toSet());
  }

  /** Returns the number of signs that were found. */
  public static long count(List<Sign> signs, Set<Sign> found) {
    return signs.stream().filter(found::contains).count();
  }
}
