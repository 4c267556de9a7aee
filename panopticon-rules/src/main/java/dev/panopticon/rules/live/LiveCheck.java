package dev.panopticon.rules.live;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.discovery.UnratedJobs;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Suggestion;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs all queries of a cluster against a sample source, such as a Prometheus server, and reports
 * where the rules do not match the samples that come back.
 */
public final class LiveCheck {
  private static final Set<Code> SHOWN_BY_STATUS =
      Set.of(Code.TOO_FEW_VOTERS, Code.TOO_MANY_VOTERS, Code.NEVER_USABLE);

  private final LoadedCluster rules;
  private final LoadedCluster loaded;
  private final Snapshot snapshot;
  private final Findings findings;
  private final ClusterStatus status;
  private final MissingSeries missing;
  private final SampleSource source;
  private final RawCounters counters = new RawCounters();
  private final FailureLabels failures = new FailureLabels();
  private final WrongSizes sizes = new WrongSizes();
  private final UnjoinableSamples joins;

  /** Whether to report every gap, although it may be an outage and no mistake. */
  private final boolean isFull;

  /** The unanswered queries, by cause. */
  private final Map<String, Set<Query>> unanswered = new LinkedHashMap<>();

  private LiveCheck(
      LoadedCluster rules,
      LoadedCluster loaded,
      ClusterStatus status,
      Snapshot snapshot,
      SampleSource source,
      Findings findings,
      boolean isFull) {
    this.rules = rules;
    this.loaded = loaded;
    this.status = status;
    this.snapshot = snapshot;
    this.source = source;
    this.findings = findings;
    this.isFull = isFull;
    this.missing = new MissingSeries(loaded, source, snapshot, isFull);
    String host = loaded.cluster().hostLabel();
    SampleSource lenient = queries -> withEmptyAnswers(source.fetch(queries));
    this.joins = new UnjoinableSamples(snapshot, host, new UnpairedSamples(host, lenient));
  }

  /** Turns "no data" failures into empty answers, so that each query is reported separately. */
  private static Snapshot withEmptyAnswers(Snapshot snapshot) {
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    answers.replaceAll((query, answer) -> Answers.asEmpty(answer));
    return snapshot.with(answers);
  }

  /**
   * Runs the queries of a cluster file, and reports where the rules do not match the samples that
   * come back. The problems include:
   *
   * <ul>
   *   <li>a query that is rejected or returns no samples
   *   <li>a metric that the server does not have, even if the check hides this with a default value
   *       (the key {@code absent}) or a fallback query
   *   <li>a missing label
   *   <li>a missing or unexpected instance
   *   <li>a server that does not answer
   * </ul>
   *
   * <p>If the cluster file or a file that it includes has errors, these errors are returned and no
   * query is run. Disabled checks are not queried. A problem is left out if a {@code suppress}
   * entry in the files hides it.
   *
   * @param parameters values for the parameters of the rule files, as described at {@link
   *     dev.panopticon.rules.RuleFiles#load(Path, Map)}
   * @param today the current date. A {@code suppress} entry can have an expiry date, after which it
   *     hides nothing.
   * @param source the Prometheus server or the saved samples to query
   */
  public static List<Problem> of(
      Path clusterFile, Map<String, ?> parameters, LocalDate today, SampleSource source) {
    Problems problems = new Problems();
    Optional<LoadedCluster> rules = Discoveries.loader(problems).load(clusterFile, parameters);
    try {
      for (LoadedCluster one :
          rules.map(all -> Discoveries.eachCluster(all, source)).orElse(List.of())) {
        LoadedCluster loaded = Discoveries.discover(one, source);
        Snapshot snapshot = withEmptyAnswers(source.fetch(loaded.cluster().plan()));
        ClusterStatus status = loaded.cluster().evaluate(snapshot);
        Findings findings = Findings.of(loaded, today, problems);
        new LiveCheck(one, loaded, status, snapshot, source, findings, true).inspectAll();
      }
    } catch (Problems.Ended limitExceeded) {
      return problems.sorted(); // includes the exceeded limit
    }
    return problems.sorted();
  }

  /**
   * Returns the Prometheus jobs that none of the given cluster files covers, sorted by name. A job
   * is covered if a check selects its series, or if a {@linkplain
   * dev.panopticon.core.cluster.Discovery generated component} has the same name as the job.
   *
   * <p>If the cluster files restrict their queries with the key {@code where}, jobs outside those
   * restrictions are not listed.
   *
   * <p>Files with errors are skipped. The result is empty if the source does not answer, or cannot
   * evaluate PromQL.
   *
   * @param clusterFiles the cluster files, each with the values for its parameters
   */
  public static List<String> unratedJobs(
      Map<Path, ? extends Map<String, ?>> clusterFiles, SampleSource source) {
    List<LoadedCluster> clusters = new ArrayList<>();
    clusterFiles.forEach((file, parameters) ->
        Discoveries.loader(new Problems()).load(file, parameters).stream()
            .flatMap(all -> Discoveries.eachCluster(all, source).stream())
            .forEach(loaded -> clusters.add(Discoveries.discover(loaded, source))));
    // Clusters with the same `where` share their jobs. Others may be other environments.
    Map<Set<LabelMatcher>, List<Cluster>> byScope = new LinkedHashMap<>();
    clusters.forEach(one ->
        byScope
            .computeIfAbsent(Set.copyOf(one.where()), where -> new ArrayList<>())
            .add(one.cluster()));
    List<List<Query>> scopes = new ArrayList<>();
    byScope.forEach((where, same) -> scopes.add(UnratedJobs.queries(same, List.copyOf(where))));
    Snapshot found = source.fetch(scopes.stream().flatMap(List::stream).toList());
    Set<String> unrated = new TreeSet<>();
    for (List<Query> queries : scopes) {
      Set<String> inAll = jobs(found.answer(queries.get(0)));
      queries.forEach(query -> inAll.retainAll(jobs(found.answer(query))));
      unrated.addAll(inAll);
    }
    return List.copyOf(unrated);
  }

  /**
   * Returns the mistakes that only the source can reveal, and that keep checks of a status healthy
   * or look like an outage.
   *
   * <p><b>Internal:</b> public only for the other packages of Panopticon. Use {@code RuleWatch}.
   *
   * @hidden
   */
  @SuppressWarnings("exports") // only this module calls it
  public static List<Problem> hidingFaults(
      LoadedCluster rules, LocalDate today, ClusterStatus status, SampleSource source) {
    LoadedCluster loaded = Discoveries.withMembersOf(rules, status.cluster());
    Problems problems = new Problems();
    try {
      Findings findings = Findings.of(loaded, today, problems);
      Snapshot snapshot = status.scenario().snapshot();
      new LiveCheck(rules, loaded, status, snapshot, source, findings, false)
          .inspect(loaded.components());
    } catch (Problems.Ended limitExceeded) {
      // The warnings up to the limit are enough.
    }
    // A status itself says how many instances it has found, and whether their numbers are usable.
    return problems.sorted().stream().filter(one -> !SHOWN_BY_STATUS.contains(one.code())).toList();
  }

  private void inspect(List<LoadedComponent> components) {
    List<InspectedCheck> checks = components.stream().flatMap(this::checks).toList();
    boolean isAboutSource = isRefusedAlike();
    checks.forEach(check -> inspectSamples(check, isAboutSource));
    sizes.report();
    addFamilyQueries();
    missing.report();
    new UnmatchedBackends(snapshot, source).report(components, findings);
    reportUnknownWorkloads();
    counters.report(source);
    failures.report(source);

    UncountedFailures uncounted = new UncountedFailures(loaded);
    CappedQuantiles quantiles = new CappedQuantiles();
    Set<Place> reported = reported();
    for (InspectedCheck one : checks) {
      if (one.isHealthy() && isUnreported(one.loaded(), reported)) {
        uncounted.add(one.owner(), one.loaded(), one.findings());
        quantiles.add(one.owner(), one.loaded(), one.findings());
      }
    }
    uncounted.report(source);
    quantiles.report(source);
  }

  private void reportUnknownWorkloads() {
    for (String name : Discoveries.unknownWorkloads(loaded)) {
      Place place =
          Stream.concat(
                  Stream.of("components", "override").map(loaded.root()::section),
                  rules.sources().stream().map(one -> one.map().section("depends-on")))
              .filter(keys -> keys.has(name))
              .map(keys -> keys.keyPlace(name))
              .findFirst()
              .orElse(Place.whole(loaded.root().place().source()));
      findings.add(
          Code.NO_SAMPLES,
          place,
          "Kubernetes lists no workload '%s', so what the rules say about it has no effect%s"
              .formatted(
                  name,
                  Suggestion.nearestOf(
                      name, new TreeSet<>(Discoveries.workloads(loaded).orElse(Set.of())))));
    }
  }

  private void addFamilyQueries() {
    for (LoadedComponent template : rules.components()) {
      Mapping keys = template.source().map();
      Optional<Node> each = keys.section("each").get("query");
      if (each.isPresent()) {
        loaded.cluster().component(template.component().id()).stream()
            .flatMap(family -> family.checks().stream())
            .flatMap(discovery -> discovery.queries().stream())
            .forEach(query -> missing.addLists(query, each.get().place(), findings.within(keys)));
      }
    }
  }

  private Set<Place> reported() {
    return findings.problems().sorted().stream()
        .filter(one -> !SHOWN_BY_STATUS.contains(one.code()))
        .map(Problem::place)
        .collect(Collectors.toSet());
  }

  private static boolean isUnreported(LoadedCheck check, Set<Place> reported) {
    return QueryLocation.of(check).stream().noneMatch(one -> reported.contains(one.place()))
        && check.map().get("failed").filter(one -> reported.contains(one.place())).isEmpty();
  }

  private Stream<InspectedCheck> checks(LoadedComponent component) {
    Findings ofComponent = findings.within(component.source().map());
    Set<String> healthy =
        status.component(component.component().id()).stream()
            .flatMap(one -> one.checks().stream())
            .filter(one -> one.measured().rating().isHealthy())
            .map(one -> one.check().id())
            .collect(Collectors.toSet());
    return component.checks().stream()
        .map(one ->
            new InspectedCheck(
                component, one, healthy.contains(one.check().id()), ofComponent.within(one.map())));
  }

  private static Set<String> jobs(Answer answer) {
    return new TreeSet<>(
        Answers.samples(answer).stream().map(one -> one.labels().value("job")).toList());
  }

  private void inspectAll() {
    for (String problem : loaded.cluster().discovery().map(Discovery::problems).orElse(List.of())) {
      findings.add(Code.NO_SAMPLES, Place.whole(loaded.root().place().source()), problem);
    }
    OtherJobs otherJobs = new OtherJobs(loaded, source, snapshot);
    List<LoadedComponent> withJob = new ArrayList<>();
    for (LoadedComponent component : loaded.components()) {
      Optional<OtherJobs.WrongJob> wrongJob = otherJobs.wrongJob(component);
      if (wrongJob.isPresent()) {
        findings
            .within(component.source().map())
            .add(Code.NO_SAMPLES, wrongJob.get().place(), wrongJob.get().message());
      } else {
        withJob.add(component);
      }
    }
    inspect(withJob);
    new UnmatchedExclusions(source).report(withJob.stream().flatMap(this::checks).toList());
    for (String message :
        new UntrustedSamples(source, snapshot, loaded.cluster().queries()).messages()) {
      findings.add(Code.NOT_JOINABLE, Place.whole(loaded.root().place().source()), message);
    }
    unanswered.forEach(this::report);
    if (unanswered.isEmpty()) {
      findings.suppressions().reportStale(Code::isOfSource, findings.problems());
    }
  }

  /** The same failure for every query is about the source, such as a server without a query API. */
  private boolean isRefusedAlike() {
    Collection<Answer> answers = snapshot.answers().values();
    return answers.size() > 1
        && answers.stream().distinct().count() == 1
        && answers.stream().allMatch(Answer.Failed.class::isInstance);
  }

  private void inspectSamples(InspectedCheck inspected, boolean isAboutSource) {
    LoadedCheck check = inspected.loaded();
    Findings ofCheck = inspected.findings();
    // A status must not take the gaps of an outage for mistakes.
    if (!isFull && (!inspected.isHealthy() || check.isShipped())) {
      if (check.check().queries().stream()
          .map(snapshot::answer)
          .allMatch(Answer.Samples.class::isInstance)) {
        missing.add(inspected, List.of());
      }
      return;
    }
    if (failures.add(inspected.owner(), check, snapshot, ofCheck)) {
      return;
    }
    boolean isAnswered = true;
    for (QueryLocation location : QueryLocation.of(check)) {
      if (isFull && snapshot.answer(location.query()) instanceof Answer.Failed failed) {
        isAnswered = false;
        failed(location, failed, ofCheck, isAboutSource);
      }
    }
    if (isAnswered) {
      String host = loaded.cluster().hostLabel();
      missing.add(inspected, new SampleInspector(inspected, snapshot, host, sizes).inspect());
      counters.add(check, snapshot, ofCheck);
      if (isFull) {
        new SourceHints(snapshot).report(check, ofCheck);
      }
      joins.report(check, ofCheck);
    }
  }

  private void failed(
      QueryLocation location, Answer.Failed failed, Findings ofCheck, boolean isAboutSource) {
    Answer.Trouble trouble = isAboutSource ? Answer.Trouble.NO_ANSWER : failed.trouble();
    switch (trouble) {
      case REJECTED ->
          ofCheck.add(
              Code.QUERY_REJECTED,
              location.place(),
              "the source rejects this query: " + failed.cause());
      case NO_VECTOR -> ofCheck.add(Code.NO_VECTOR, location.place(), failed.cause());
      case NO_ANSWER, NO_DATA ->
          unanswered
              .computeIfAbsent(failed.cause(), cause -> new LinkedHashSet<>())
              .add(location.query());
    }
  }

  private void report(String cause, Set<Query> queries) {
    int all = snapshot.answers().size();
    String count =
        queries.size() == all
            ? "none of the %d queries was".formatted(all)
            : "%d of the %d queries %s not"
                .formatted(queries.size(), all, Text.plural(queries.size(), "was", "were"));
    findings.add(
        Code.UNANSWERED,
        Place.whole(loaded.root().place().source()),
        "%s answered: %s".formatted(count, cause));
  }
}
