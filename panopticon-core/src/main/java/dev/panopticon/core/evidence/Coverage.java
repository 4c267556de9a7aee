package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.core.sample.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a status knows of a site beyond its checks: the parts that they leave out, and where pods
 * run.
 *
 * @param targets checks that are fetched but not rated, with a sample for each target of the site
 * @param ignored the jobs and parts of jobs that need no rules
 * @param switchedOff the components and checks that are disabled for lack of metrics
 * @param pods the query for the pods that a failed Kubernetes node may account for
 * @param stuck the query for the pods that waiting does not cure
 * @param replaced the query for the pods whose samples have outlived them
 * @param machines the query for the name of the machine at each address
 * @param kubernetes the query for a Kubernetes that no pack can rate
 * @param needed the metrics that the system of each component or template always has
 */
public record Coverage(
    List<Check> targets,
    Set<String> ignored,
    List<SwitchedOff> switchedOff,
    Optional<Query> pods,
    Optional<Query> stuck,
    Optional<Query> replaced,
    Optional<Query> machines,
    Optional<Query> kubernetes,
    Map<String, Set<String>> needed) {
  /** For rules that do not claim to cover a site. */
  public static final Coverage NONE = ignoring(List.of(), Set.of());

  private static final String JOB = "job";

  /**
   * A job that a check reads.
   *
   * @param up the selector of its targets; empty if the check reads another metric
   */
  public record Selection(Selector job, List<Selector> up) {}

  /** Returns a coverage that only tells which targets need rules. */
  public static Coverage ignoring(List<Check> targets, Set<String> ignored) {
    return new Coverage(
        targets,
        ignored,
        List.of(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Map.of());
  }

  /** Returns a copy that does not look for targets without rules. */
  public Coverage withoutTargets() {
    return new Coverage(
        List.of(), ignored, switchedOff, pods, stuck, replaced, machines, Optional.empty(), needed);
  }

  /** Returns a copy with nothing but what hold times depend on. */
  public Coverage forHoldTimes() {
    Optional<Query> none = Optional.empty();
    return new Coverage(List.of(), Set.of(), List.of(), none, stuck, none, none, none, Map.of());
  }

  /** Returns the queries that show where pods run, and whether missing metrics have appeared. */
  public Stream<Query> queries() {
    return Stream.concat(
        Stream.of(pods, stuck, replaced, machines, kubernetes).flatMap(Optional::stream),
        switchedOff.stream().flatMap(one -> one.needed().stream()).flatMap(List::stream));
  }

  /** Returns whether the site has a Kubernetes that no pack can rate. */
  public boolean hasUnratedKubernetes(Snapshot snapshot) {
    return kubernetes.map(snapshot::answer).orElse(null) instanceof Answer.Samples found
        && !found.samples().isEmpty();
  }

  /** Returns the jobs that some checks read. */
  public static List<Selection> selections(Stream<Check> checks) {
    // The later queries of a symptom repeat its job, or read the series of callers.
    return checks
        .flatMap(one ->
            (one.isSymptom()
                    ? one.question().inputs().get(0).alternatives().stream()
                    : one.queries().stream())
                .map(query -> one.exclusion().removeFrom(query.text())))
        .distinct()
        .flatMap(Coverage::selections)
        .distinct()
        .toList();
  }

  /** The jobs of a query in another dialect count as unrated, which is the safe mistake. */
  private static Stream<Selection> selections(String query) {
    return QueryFacts.of(query).parsed().stream()
        .flatMap(parsed -> parsed.selectors().stream().flatMap(one -> selections(one, parsed)));
  }

  private static Stream<Selection> selections(
      PromqlExpression.Selector selector, ParsedQuery query) {
    List<Selector> up = selector.isOf("up") ? plain(query.text(selector)).toList() : List.of();
    List<Matcher> jobs = selector.jobs();
    return jobs.isEmpty() && (up.isEmpty() || !selector.equals(query.root().bare()))
        ? Stream.of()
        : plain("up{" + Matcher.join(jobs) + "}").map(job -> new Selection(job, up));
  }

  static Stream<Selector> plain(String selector) {
    try {
      return Stream.of(Selector.parse(selector));
    } catch (IllegalArgumentException unsupported) {
      return Stream.of();
    }
  }

  /**
   * Returns the names of the jobs that no check reads, and of the unread parts of the others.
   *
   * @param isKnown whether the rules account for a job by having a component with its id
   */
  public List<String> unrated(Snapshot snapshot, ReadJobs read, Predicate<String> isKnown) {
    Set<String> names = new TreeSet<>();
    Map<String, List<Selection>> byJob = new HashMap<>();
    for (Labels target : targets(snapshot)) {
      if (read.namesTarget(target) || ignores(target)) {
        continue;
      }
      String job = target.value(JOB);
      List<Selection> own = byJob.computeIfAbsent(job, read::selectionsOf);
      List<Selector> parts = own.stream().flatMap(one -> one.up().stream()).toList();
      boolean isRead =
          (parts.isEmpty()
                  || !target.metric().equals("up")
                  || PodNames.isOfCronJob(first(PodNames.LABELS, target)))
              ? !own.isEmpty()
              : parts.stream().anyMatch(one -> one.matches(target));
      if (!isRead && !isKnown.test(id(target, own.isEmpty()))) {
        names.add(own.isEmpty() ? job : part(target));
      }
    }
    return List.copyOf(names);
  }

  private List<Labels> targets(Snapshot snapshot) {
    return targets.stream()
        .flatMap(check -> check.queries().stream())
        .map(snapshot::answer)
        .flatMap(answer ->
            answer instanceof Answer.Samples found ? found.samples().stream() : Stream.of())
        .map(Sample::labels)
        .toList();
  }

  /** Returns whether a label tells the applications in one namespace of a shared job apart. */
  public static boolean namesApplication(String label) {
    return Conventions.APPLICATION_LABELS.contains(label)
        || Conventions.RELEASE_LABELS.contains(label)
        || Conventions.COMPONENT_LABELS.contains(label);
  }

  /** Returns whether a target needs no rules. */
  public boolean ignores(Labels target) {
    String job = target.value(JOB);
    return Stream.of(job, job + "/" + first(Conventions.NAMESPACE_LABELS, target), part(target))
        .anyMatch(ignored::contains);
  }

  /** Returns the name for the part of a shared job that has a target. */
  public static String part(Labels target) {
    return Stream.of(
            target.value(JOB), first(Conventions.NAMESPACE_LABELS, target), application(target))
        .filter(word -> !word.isEmpty())
        .distinct()
        .collect(Collectors.joining("/"));
  }

  private static String application(Labels target) {
    String named = first(Conventions.APPLICATION_LABELS, target);
    return named.isEmpty() ? PodNames.stem(first(PodNames.LABELS, target)) : named;
  }

  /** Returns the id that a component for a whole job, or for the part with a target, would have. */
  private static String id(Labels target, boolean isWhole) {
    // OpenTelemetry and the Prometheus operator put a namespace before the name of a job.
    String job = target.value(JOB).replaceFirst(".*/", "");
    String application = application(target);
    String part =
        application.isEmpty() || application.equals(job)
            ? job + "-" + first(Conventions.NAMESPACE_LABELS, target)
            : application;
    return (isWhole ? job : part).toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-");
  }

  /** Returns the value of the first of some labels that a target has, or an empty string. */
  public static String first(List<String> labels, Labels target) {
    return labels.stream().map(target::value).filter(one -> !one.isEmpty()).findFirst().orElse("");
  }
}
