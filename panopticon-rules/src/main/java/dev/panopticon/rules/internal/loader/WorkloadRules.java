package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.DockerQuestions;
import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Questions;
import dev.panopticon.rules.internal.inventory.Sign;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rules for the workloads of a cluster. Immutable.
 *
 * @param templates in the order of the files
 * @param clients the series that the clients of a store have, by the id of its template or
 *     component
 * @param named the selectors by which each written component names its workloads, by its id
 * @param ratedKinds the kinds of workloads whose pods a written check rates, whatever their names
 */
public record WorkloadRules(
    List<WorkloadTemplate> templates,
    Questions questions,
    TestNamespaces tests,
    Map<String, Sign> clients,
    Map<String, List<Selector>> named,
    Set<String> ratedKinds) {

  private static final Map<String, String> WANTED =
      Map.of(
          Workload.DEPLOYMENT,
          "kube_deployment_spec_replicas",
          Workload.STATEFUL_SET,
          "kube_statefulset_replicas");

  /** Takes the templates out of the components, and returns their rules if there are any. */
  static Optional<WorkloadRules> takeFrom(
      Map<String, LoadedComponent> components, MappingReader cluster, Context context) {
    List<LoadedComponent> written =
        components.values().stream().filter(one -> WorkloadTemplate.isOne(one.source())).toList();
    TestNamespaces tests = TestNamespaces.read(cluster, !written.isEmpty());
    if (written.isEmpty()) {
      return Optional.empty();
    }
    List<LabelMatcher> where = new WhereReader(cluster, context).read();
    Map<String, Sign> clients = new HashMap<>();
    components.forEach((id, one) ->
        one.source()
            .map()
            .section("init")
            .scalar("clients")
            .ifPresent(query -> clients.put(id, Sign.of(query.text()).within(where))));
    written.forEach(one -> components.remove(one.component().id()));
    List<WorkloadTemplate> templates = WorkloadTemplate.of(written, where, context);
    Map<String, List<Selector>> named = new HashMap<>();
    components.forEach((id, one) ->
        named.put(
            id,
            selectors(one, check -> check.meaning() == Meaning.PODS && !isAddition(one)).toList()));
    named.values().removeIf(List::isEmpty);
    List<Selector> taken =
        components.values().stream()
            .filter(WorkloadRules::hasPack)
            .flatMap(one -> selectors(one, Signs::readsTargets))
            .distinct()
            .toList();
    List<Selector> read =
        components.values().stream()
            .filter(one -> !one.source().map().has(Family.EACH))
            .flatMap(one -> selectors(one, Signs::readsTargets))
            .distinct()
            .toList();
    Set<String> ignored =
        cluster.scalars(JobScope.IGNORED).stream()
            .map(one -> one.text().strip())
            .collect(Collectors.toSet());
    Questions questions =
        new Questions(
            where,
            docker(written, where, context),
            Stream.concat(
                    templates.stream().flatMap(WorkloadTemplate::signs), clients.values().stream())
                .distinct()
                .toList(),
            templates.stream()
                .flatMap(one ->
                    (one.kind() == Kind.SERVICE || one.systems().isEmpty()
                            ? one.counters()
                            : one.systems())
                        .stream())
                .collect(Collectors.toSet()),
            backends(components),
            addresses(components),
            Shapes.read(),
            ignored.isEmpty() ? target -> false : Coverage.ignoring(List.of(), ignored)::ignores,
            target -> taken.stream().anyMatch(one -> one.matches(target)),
            target -> read.stream().anyMatch(one -> one.matches(target)));
    return Optional.of(
        new WorkloadRules(
            templates, questions, tests, clients, named, ratedKinds(components.values())));
  }

  /** On Docker, the templates stay whole, because their checks of cAdvisor rate the discovery. */
  WorkloadRules withOnlyKeysOfTemplates() {
    if (questions.docker().isPresent()) {
      return this;
    }
    return new WorkloadRules(
        templates.stream().map(WorkloadTemplate::withOnlyKeys).toList(),
        questions,
        tests,
        clients,
        named,
        ratedKinds);
  }

  private static Optional<DockerQuestions> docker(
      List<LoadedComponent> templates, List<LabelMatcher> where, Context context) {
    Optional<LoadedComponent> template =
        templates.stream().filter(one -> WorkloadStandIns.isForDocker(one.source())).findFirst();
    if (template.isPresent() && templates.size() > 1) {
      context.report(
          Code.CONFLICT,
          template.get().source().place(),
          "the template for Docker must be the only one for workloads; rate the others in a second cluster file");
    }
    return template.map(
        one -> new DockerQuestions(containerJobs(one), where, list(one, DockerQuestions.ENDED)));
  }

  private static List<String> containerJobs(LoadedComponent template) {
    List<String> jobs = list(template, "container_job");
    return jobs.isEmpty() ? List.of("") : jobs;
  }

  private static List<String> list(LoadedComponent template, String parameter) {
    return template.parameters().values().get(parameter) instanceof List<?> items
        ? items.stream().map(String::valueOf).toList()
        : List.of();
  }

  private static Set<String> ratedKinds(Collection<LoadedComponent> written) {
    Set<String> kinds = new HashSet<>();
    for (LoadedComponent component : written) {
      component.component().checks().stream()
          .filter(check -> check.meaning() == Meaning.WORKLOADS)
          .filter(check -> check.bands().otherwise() == Rating.CRITICAL)
          .forEach(check -> kinds.addAll(check.voters().by()));
    }
    kinds.retainAll(WANTED.keySet());
    return kinds;
  }

  /**
   * Returns the template that lends its checks on scrapes and pods to a workload which none fits.
   * There is none if the files ignore its namespace.
   */
  public Optional<WorkloadTemplate> basic(WorkloadName name) {
    return templates.stream().anyMatch(one -> one.ignores(name))
        ? Optional.empty()
        : templates.stream()
            .min(
                Comparator.comparing((WorkloadTemplate one) -> !one.isPlain())
                    .thenComparing(one -> one.kind() != Kind.SERVICE));
  }

  /**
   * A component that only checks that a job is up must not cost its workloads their other checks.
   */
  private static boolean hasPack(LoadedComponent written) {
    Mapping keys = written.source().map();
    return !keys.has(Family.EACH) && !isAddition(written) && keys.has("parameters");
  }

  /** Returns the first selector of the main queries of some checks. */
  private static Stream<Selector> selectors(LoadedComponent component, Predicate<Check> which) {
    return component.component().checks().stream()
        .filter(which)
        .flatMap(check ->
            check.question().inputs().get(0).alternatives().stream()
                .map(query -> check.exclusion().removeFrom(query.text())))
        .flatMap(query -> Sign.of(query).selectors().stream().limit(1))
        .flatMap(text -> Queries.plain(Query.of(text)).stream());
  }

  /** Returns the query for the backends of each proxy, limited to its own targets. */
  public static Map<String, Backend.Source> backends(Map<String, LoadedComponent> components) {
    Map<String, Backend.Source> queries = new LinkedHashMap<>();
    components.forEach((id, proxy) -> {
      String query = proxy.source().map().section(BackendChecks.BACKENDS).text("found-by");
      proxy.component().checks().stream()
          .filter(
              check -> check.isUp() && !query.isEmpty() && QueryFacts.of(query).tree().isPresent())
          .flatMap(check -> QueryFacts.of(check.queries().get(0).text()).selectors().stream())
          .findFirst()
          .ifPresent(up ->
              queries.put(
                  id,
                  new Backend.Source(
                      Query.of(
                          ParsedQuery.addMatchers(
                              String.join(",", up.normalizedMatchers()), query)),
                      BackendChecks.labels(proxy))));
    });
    return queries;
  }

  /** An address may be only on the results of its probe, and not on {@code up}. */
  private static Map<String, Query> addresses(Map<String, LoadedComponent> components) {
    Map<String, Query> queries = new LinkedHashMap<>();
    components.forEach((id, probe) ->
        probe.component().checks().stream()
            .filter(check -> isProbe(probe) && Signs.isBlackboxProbe(check))
            .map(check -> check.queries().get(0))
            .filter(query -> Queries.plain(query).isPresent())
            .findFirst()
            .ifPresent(query -> queries.put(id, query)));
    return queries;
  }

  /** Returns whether a written component probes addresses. */
  public static boolean isProbe(LoadedComponent written) {
    return written.source().map().section("init").text("kind").equals("probe");
  }

  /** Returns the template whose id the whole family has. */
  public WorkloadTemplate main() {
    return templates.stream()
        .filter(WorkloadTemplate::isPlain)
        .findFirst()
        .orElse(templates.get(0));
  }

  /** Returns the template with this id, which must exist. */
  public WorkloadTemplate template(String id) {
    return templates.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
  }

  /** Returns the ids of the written components that rate the pods of a workload. */
  public Set<String> naming(FoundWorkload found) {
    Set<String> ids = new TreeSet<>();
    for (Workload workload : found.wanted().keySet().stream().filter(Owners::isCounted).toList()) {
      Map<String, String> labels = new HashMap<>();
      questions.where().forEach(one -> labels.put(one.label(), one.values().get(0)));
      labels.putAll(
          Map.of(
              Labels.NAME,
              Objects.requireNonNull(WANTED.get(workload.kind())),
              Conventions.NAMESPACE_LABEL,
              workload.namespace(),
              workload.kind(),
              workload.name()));
      Labels series = Labels.of(labels);
      named.forEach((id, selectors) ->
          selectors.stream()
              .filter(one -> one.matches(series))
              .findAny()
              .ifPresent(any -> ids.add(id)));
    }
    return ids;
  }

  /** Returns those of all targets that a written component rates. */
  public static List<Target> targetsOf(LoadedComponent written, Inventory site) {
    return selectors(written, Signs::readsTargets)
        .flatMap(up ->
            site.present().values().stream()
                .flatMap(List::stream)
                .filter(one -> up.matches(one.labels())))
        .toList();
  }

  /** Returns whether there is a written component that does more than add to a workload. */
  public static boolean isWhole(@Nullable LoadedComponent written) {
    return written != null && !isAddition(written);
  }

  /** Returns whether a written component only adds checks to the workload with its id. */
  public static boolean isAddition(LoadedComponent written) {
    return written.source().bases().isEmpty()
        && Stream.of("jobs", "members", "component", Family.EACH)
            .noneMatch(written.source().map()::has);
  }
}
