package dev.panopticon.rules.live;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.promql.LabelMatcher;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.text.Text;
import dev.panopticon.rules.internal.loader.ClusterLoader;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.UnratedJobs;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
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
  private final MissingSamples missing;
  private final OtherJobs otherJobs;
  private final SampleSource source;
  private final RawCounters counters = new RawCounters();
  private final FailureLabels failures = new FailureLabels();
  private final UnmeasuredChecks unmeasured;
  private final UnpairedSamples unpaired;

  /** The unanswered queries, by cause. */
  private final Map<String, Set<Query>> unanswered = new LinkedHashMap<>();

  private LiveCheck(LoadedCluster rules, LocalDate today, SampleSource source, Problems problems) {
    this.rules = rules;
    this.loaded = rules.discover(source);
    this.findings = Findings.of(loaded, today, problems);
    SampleSource lenient = queries -> withEmptyAnswers(source.fetch(queries));
    this.snapshot = lenient.fetch(loaded.cluster().queries());
    this.source = source;
    this.missing = new MissingSamples(source, loaded.written());
    this.otherJobs = new OtherJobs(source, snapshot);
    this.unmeasured = new UnmeasuredChecks(loaded, source, snapshot);
    this.unpaired = new UnpairedSamples(loaded.cluster().hostLabel(), lenient);
  }

  /** Turns "no data" failures into empty answers, so that each query is reported separately. */
  private static Snapshot withEmptyAnswers(Snapshot snapshot) {
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    answers.replaceAll((query, answer) -> NoData.asEmpty(answer));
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
    Optional<LoadedCluster> loaded = new ClusterLoader(problems).load(clusterFile, parameters);
    try {
      loaded.ifPresent(cluster -> new LiveCheck(cluster, today, source, problems).inspect());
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
    clusterFiles.forEach(
        (file, parameters) ->
            new ClusterLoader(new Problems())
                .load(file, parameters)
                .ifPresent(loaded -> clusters.add(loaded.discover(source))));
    // Clusters with the same `where` share their jobs. Others may be other environments.
    Map<Set<LabelMatcher>, List<Cluster>> byScope = new LinkedHashMap<>();
    clusters.forEach(
        one ->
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
    LoadedCluster loaded = rules.withMembersOf(status.cluster());
    Problems problems = new Problems();
    try {
      Findings findings = Findings.of(loaded, today, problems);
      hidingFaults(rules, loaded, findings, status, source);
      inspectRated(loaded, findings, status, source);
    } catch (Problems.Ended limitExceeded) {
      // The warnings up to the limit are enough.
    }
    // A status itself says how many instances it has found, and whether their numbers are usable.
    return problems.sorted().stream().filter(one -> !SHOWN_BY_STATUS.contains(one.code())).toList();
  }

  /** Inspects as {@link #of} does, but without taking the gaps of an outage for mistakes. */
  private static void inspectRated(
      LoadedCluster loaded, Findings findings, ClusterStatus status, SampleSource source) {
    Snapshot snapshot = status.scenario().snapshot();
    SampleSource lenient = queries -> withEmptyAnswers(source.fetch(queries));
    String host = loaded.cluster().hostLabel();
    MisspeltSelectors selectors = new MisspeltSelectors(snapshot);
    RawCounters counters = new RawCounters();
    FailureLabels failures = new FailureLabels();
    UnjoinableSamples joins =
        new UnjoinableSamples(snapshot, host, new UnpairedSamples(host, lenient));
    Set<Place> reported = reported(findings);
    for (LoadedComponent component : loaded.components()) {
      Findings ofComponent = findings.within(component.source().map());
      Set<String> healthy = healthy(status, component);
      selectors.addFailing(component, healthy, ofComponent);
      for (LoadedCheck check : component.checks()) {
        if (healthy.contains(check.check().id())
            && !UnmeasuredChecks.isOfPack(check)
            && isUnreported(check, reported)) {
          Findings ofCheck = ofComponent.within(check.map());
          failures.add(component, check, snapshot, ofCheck);
          counters.add(check, snapshot, ofCheck);
          joins.report(check, ofCheck);
          // Missing samples are not reported, as a healthy check may wait for its first series.
          new SampleInspector(check, snapshot, host, ofCheck)
              .inspect(new MissingSamples(source, loaded.written()));
        }
      }
    }
    selectors.report(source);
    counters.report(source);
    failures.report(source);
  }

  private static void hidingFaults(
      LoadedCluster rules,
      LoadedCluster loaded,
      Findings findings,
      ClusterStatus status,
      SampleSource source) {
    MisspeltSelectors selectors = new MisspeltSelectors(status.scenario().snapshot());
    UncountedFailures uncounted = new UncountedFailures(loaded);
    CappedQuantiles quantiles = new CappedQuantiles();
    Set<Place> reported = reported(findings);
    for (LoadedComponent component : loaded.components()) {
      Set<String> healthy = healthy(status, component);
      for (LoadedCheck check : component.checks()) {
        if (healthy.contains(check.check().id()) && isUnreported(check, reported)) {
          Findings ofCheck = findings.within(component.source().map()).within(check.map());
          selectors.add(component, check, ofCheck);
          uncounted.add(component, check, ofCheck);
          quantiles.add(component, check, ofCheck);
        }
      }
    }
    for (LoadedComponent template : rules.components()) {
      Mapping keys = template.source().map();
      Optional<Node> each = keys.section("each").get("query");
      if (each.isPresent()) {
        loaded.cluster().component(template.component().id()).stream()
            .flatMap(family -> family.checks().stream())
            .flatMap(discovery -> discovery.queries().stream())
            .forEach(query -> selectors.addLists(query, each.get().place(), findings.within(keys)));
      }
    }
    selectors.report(source);
    uncounted.report(source);
    quantiles.report(source);
  }

  private static Set<Place> reported(Findings findings) {
    return findings.problems().sorted().stream().map(Problem::place).collect(Collectors.toSet());
  }

  private static boolean isUnreported(LoadedCheck check, Set<Place> reported) {
    return QueryLocation.of(check).stream().noneMatch(one -> reported.contains(one.place()))
        && check.map().get("failed").filter(one -> reported.contains(one.place())).isEmpty();
  }

  private static Set<String> healthy(ClusterStatus status, LoadedComponent component) {
    return status.component(component.component().id()).stream()
        .flatMap(one -> one.checks().stream())
        .filter(one -> one.measured().rating().isHealthy())
        .map(one -> one.check().id())
        .collect(Collectors.toSet());
  }

  private static Set<String> jobs(Answer answer) {
    return new TreeSet<>(
        Answers.samples(answer).stream().map(one -> one.labels().value("job")).toList());
  }

  private void inspect() {
    for (String problem : loaded.cluster().discovery().map(Discovery::problems).orElse(List.of())) {
      findings.add(Code.NO_SAMPLES, Place.whole(loaded.root().place().source()), problem);
    }
    boolean isAboutSource = isRefusedAlike();
    for (LoadedComponent component : loaded.components()) {
      Optional<String> wrongJob = otherJobs.message(component);
      if (wrongJob.isPresent()) {
        findings
            .within(component.source().map())
            .add(Code.NO_SAMPLES, component.source().place(), wrongJob.get());
        continue;
      }
      for (LoadedCheck check : component.checks()) {
        Findings ofCheck = findings.within(component.source().map()).within(check.map());
        if (!failures.add(component, check, snapshot, ofCheck)) {
          inspect(check, ofCheck, isAboutSource);
        }
      }
    }
    missing.report();
    counters.report(source);
    failures.report(source);
    hidingFaults(rules, loaded, findings, loaded.cluster().evaluate(snapshot), source);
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

  private void inspect(LoadedCheck check, Findings ofCheck, boolean isAboutSource) {
    boolean isAnswered = true;
    for (QueryLocation location : QueryLocation.of(check)) {
      if (snapshot.answer(location.query()) instanceof Answer.Failed failed) {
        isAnswered = false;
        failed(location, failed, ofCheck, isAboutSource);
      }
    }
    if (isAnswered) {
      String hostLabel = loaded.cluster().hostLabel();
      new SampleInspector(check, snapshot, hostLabel, ofCheck).inspect(missing);
      counters.add(check, snapshot, ofCheck);
      new SourceHints(snapshot).report(check, ofCheck);
      new UnjoinableSamples(snapshot, hostLabel, unpaired).report(check, ofCheck);
      unmeasured.addTo(missing, check, ofCheck);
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
