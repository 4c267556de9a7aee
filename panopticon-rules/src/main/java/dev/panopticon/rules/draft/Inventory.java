package dev.panopticon.rules.draft;

import dev.panopticon.core.promql.MatcherInserter;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.draft.PackMetrics.Found;
import dev.panopticon.rules.draft.RulePack.Parameter;
import dev.panopticon.rules.draft.Target.State;
import dev.panopticon.rules.internal.loader.Kind;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The jobs of a server: their targets, and the packs that know their metrics. */
final class Inventory {
  private final ServerQueries server;
  private final PackMetrics metrics;
  private final Optional<String> machineLabel;
  private final NavigableSet<String> leftOut = new TreeSet<>();
  private final NavigableMap<Job, List<Target>> targets = new TreeMap<>();
  private final Map<Job, List<Target>> vanished = new HashMap<>();

  /** The reason why a job is not rated, by its title. */
  private final Map<String, String> unrated = new TreeMap<>();

  private List<String> warnings = List.of();
  private Applications applications = Applications.NONE;

  /** The jobs by their label alone, or for a part of a shared job, by label and instance. */
  private final Map<List<String>, Job> owners = new HashMap<>();

  /** The jobs that have series of a selector. */
  private final Map<String, NavigableSet<Job>> found = new HashMap<>();

  /** The jobs that have no metric of a pack now. */
  private final Set<Job> knownFromThePast = new TreeSet<>();

  private Inventory(ServerQueries server, Optional<String> machineLabel, PackMetrics metrics) {
    this.server = server;
    this.machineLabel = machineLabel;
    this.metrics = metrics;
  }

  /**
   * Queries a server for its targets.
   *
   * @param needsTargets whether there is nothing to rate without targets
   * @throws DraftException if it does not answer, has no targets, or those of several clusters
   */
  static Inventory of(ServerQueries server, Collection<Pack> packs, boolean needsTargets)
      throws DraftException {
    requireOneCluster(server);
    Inventory inventory =
        new Inventory(server, MachineLabel.find(server), new PackMetrics(server, packs));
    inventory.find(packs);
    RulePack.skipped(packs).forEach((name, why) -> inventory.leaveOut("the pack " + name, why));
    if (needsTargets
        && inventory.targets.isEmpty()
        && inventory.unrated.containsValue(StrayInstances.NO_JOB)) {
      throw new DraftException(
          "the server has no targets, and its services have no label 'job'",
          true,
          "Add that label to their series, for example from service.name, and try again.");
    }
    if (needsTargets && inventory.targets.isEmpty()) {
      throw new DraftException(
          "the server has no targets yet",
          true,
          "Its page /targets shows what it scrapes. Try again after the first scrapes or pushes.");
    }
    List<String> unscrapable =
        packs.stream().map(pack -> pack.hints().leftOut()).filter(one -> !one.isEmpty()).toList();
    for (List<Sample> jobs : server.askAll(unscrapable).values()) {
      jobs.forEach(job -> inventory.leftOut.add(job.labels().value("job")));
    }
    inventory.leftOut.retainAll(Job.labels(inventory.jobs()));
    inventory.warnings = RarePushes.warnings(server, inventory.jobs());
    inventory.applications =
        Applications.find(server, inventory, packs, inventory.withoutSystems());
    return inventory;
  }

  private Set<Job> withoutSystems() {
    Set<Job> others = jobs();
    others.removeIf(job -> leftOut.contains(job.label()));
    found.keySet().stream().filter(metrics::isOfSystem).map(this::jobs).forEach(others::removeAll);
    return others;
  }

  /** Adds jobs that were found outside the selected series. */
  void adopt(Inventory other, List<Job> jobs) {
    add(other.targets(jobs));
    other.found.forEach(
        (selector, all) ->
            all.stream()
                .filter(jobs::contains)
                .forEach(found.computeIfAbsent(selector, key -> new TreeSet<>())::add));
  }

  void remove(List<Job> jobs) {
    jobs.forEach(targets::remove);
  }

  Applications applications() {
    return applications;
  }

  private static void requireOneCluster(ServerQueries server) throws DraftException {
    List<String> names =
        server.ask("count by (cluster) (up{cluster!=\"\"} or target_info{cluster!=\"\"})").stream()
            .map(one -> one.labels().value("cluster"))
            .distinct() // each replica of the server may answer
            .sorted()
            .toList();
    if (names.size() > 1) {
      throw new DraftException(
          "the server has %d clusters".formatted(names.size()),
          true,
          names.stream()
              .map(
                  "Write a file for one of them, in a folder of its own: --where cluster=%s"
                      ::formatted)
              .toArray(String[]::new));
    }
  }

  /**
   * Asks for the metrics of now, then for those of the last day in jobs that nothing was found for:
   * the exporter of a server that is down has little to say.
   */
  private void find(Collection<Pack> packs) throws DraftException {
    TargetReader reader = new TargetReader(server, machineLabel);
    List<Target> scraped = reader.read(Job.UP, "up{%s}".formatted(Job.NO_SIDECAR));
    List<Found> now = metrics.now();
    Map<List<String>, Set<String>> systems = new HashMap<>();
    for (Found one : now) {
      if (metrics.isOfSystem(one.selector())) {
        systems.computeIfAbsent(key(one.labels()), key -> new HashSet<>()).add(one.selector());
      }
    }
    Function<Target, Set<String>> systemsOf =
        one -> systems.getOrDefault(key(one.labels()), Set.of());
    SharedJobs shared = new SharedJobs(systemsOf);
    List<Target> split = SharedJobs.splitEach(scraped, shared::split);
    for (Pack pack : packs) {
      split = JobParts.of(server, pack, split, systemsOf);
    }
    split = WorkloadParts.of(server, packs, split, systemsOf);
    split = SharedJobs.namedApart(SharedJobs.splitEach(split, SharedJobs::byNamespace));
    split = ProbedPorts.split(packs, split, systemsOf);
    add(JobParts.withoutSidecars(server, split));
    attribute(now, jobs());
    PushedJobs pushed = PushedJobs.of(reader, scraped);
    add(pushed.targets());
    owners.values().removeIf(pushed::isBatch);
    attribute(now, jobs());
    Set<String> complete = new TreeSet<>(Job.labels(jobs()));
    unknown().forEach(job -> complete.remove(job.label()));
    List<Found> past = metrics.lastDay(complete, now);
    add(pushed.findOthers(past));
    pushed.unrated().forEach(job -> unrated.put(job, "its series name no instance of their own"));
    unrated.putAll(
        StrayInstances.find(
            reader,
            scraped,
            now.stream()
                .filter(one -> metrics.ofRequests().contains(one.selector()))
                .map(Found::labels)
                .toList()));
    if (!pushed.areAll()) {
      leaveOut(
          "any job that pushes only unknown metrics",
          "the server does not list them, or takes too long");
    }
    attribute(now, jobs());
    knownFromThePast.addAll(unknown());
    attribute(past, knownFromThePast);
  }

  /** Adds jobs. One whose targets all fell silent is an outage; any other may have been removed. */
  private void add(List<Target> all) {
    for (List<Target> ofJob : SharedJobs.byJob(all)) {
      Job job = ofJob.get(0).job();
      List<Target> current = ofJob.stream().filter(Target::isCurrent).toList();
      List<Target> silent = ofJob.stream().filter(one -> one.state() == State.SILENT).toList();
      if (current.isEmpty() && silent.isEmpty()) {
        unrated.put(job.title(), "its targets vanished within the last day");
        continue;
      }
      if (job.pushes()) {
        targets.computeIfPresent(
            Job.whole(job.label(), Job.UP), (was, old) -> old.get(0).isCurrent() ? old : null);
      }
      unrated.remove(job.title());
      targets.put(job, current.isEmpty() ? silent : current);
      vanished.put(job, ofJob.stream().filter(one -> !one.isCurrent()).toList());
      if (job.where().isEmpty()) {
        owners.put(List.of(job.label()), job);
      } else if (!job.usesGateway()) {
        ofJob.forEach(target -> owners.put(key(target.labels()), job));
      }
    }
  }

  static List<String> key(Labels labels) {
    return List.of(labels.value("job"), labels.value("instance"));
  }

  private void attribute(List<Found> all, Set<Job> candidates) {
    for (Found one : all) {
      jobOf(one.labels())
          .filter(candidates::contains)
          .ifPresent(job -> found.computeIfAbsent(one.selector(), key -> new TreeSet<>()).add(job));
    }
  }

  private Set<Job> unknown() {
    Set<Job> unknown = jobs();
    found.forEach(
        (selector, jobs) -> {
          if (!metrics.isOfSingle(selector)) {
            unknown.removeAll(jobs);
          }
        });
    return unknown;
  }

  /** Returns the job of a series that has the labels {@code job} and {@code instance}. */
  Optional<Job> jobOf(Labels series) {
    return Optional.ofNullable(owners.get(key(series)))
        .or(() -> Optional.ofNullable(owners.get(List.of(series.value("job")))));
  }

  /** Returns the label that tells machines apart, if {@code instance} does not. */
  Optional<String> machineLabel() {
    return machineLabel;
  }

  /** Returns the targets, by job and instance. */
  List<Target> targets() {
    return targets(targets.keySet());
  }

  /** Returns the current targets of some jobs. For a job without any, those that fell silent. */
  List<Target> targets(Collection<Job> jobs) {
    return jobs.stream().flatMap(job -> targets.getOrDefault(job, List.of()).stream()).toList();
  }

  /** Returns the targets of some jobs that vanished within the last day, the most recent first. */
  List<Target> vanished(Collection<Job> jobs) {
    return jobs.stream().flatMap(job -> vanished.getOrDefault(job, List.of()).stream()).toList();
  }

  /** Returns all jobs, by title. */
  NavigableSet<Job> jobs() {
    return new TreeSet<>(targets.keySet());
  }

  /** Returns the jobs that cannot be scraped by design. Any other job that is down is an outage. */
  NavigableSet<String> leftOut() {
    return leftOut;
  }

  /** Returns the reason why each of the other jobs on the server is not rated, by its title. */
  Map<String, String> unrated() {
    return unrated;
  }

  /** Returns the likely causes of false alarms in the jobs that are rated. */
  List<String> warnings() {
    return warnings;
  }

  /** Records something that is not rated, so that it is reported to the user. */
  void leaveOut(String what, String why) {
    unrated.put(what, why);
  }

  /** Returns the jobs with the metric that a parameter asks for. */
  NavigableSet<Job> jobs(Parameter parameter) {
    return jobs(parameter.foundBy());
  }

  /** Returns the jobs with series of a selector that a pack or {@link PackMetrics} declares. */
  NavigableSet<Job> jobs(String selector) {
    return found.getOrDefault(selector, new TreeSet<>());
  }

  /** Returns whether a pack asks for metrics of a job. */
  boolean isKnown(Job job, Pack pack) {
    return pack.parameters().stream().anyMatch(parameter -> jobs(parameter).contains(job));
  }

  /** Returns whether a component rates a job. Kubernetes, for example, rates several. */
  boolean isRated(Job job, DraftComponent component) {
    return component.jobs().contains(job)
        || (component.kind() == Kind.PLATFORM && isKnown(job, component.packs().get(0)));
  }

  /** Returns the machines on which a component has targets. */
  Set<String> machines(DraftComponent component) {
    return targets(component.jobs()).stream().map(Target::machine).collect(Collectors.toSet());
  }

  /** Returns whether a job has request metrics that a pack can rate. */
  boolean hasRequests(Job job) {
    return hasAny(job, metrics.ofRequests())
        || applications
            .counter(job)
            .filter(one -> one.fit() != ServiceCounter.Fit.GUESS)
            .isPresent();
  }

  /** Returns whether a job counts its requests, but no longer with a metric of a pack. */
  boolean hasRenamedCounter(Job job) {
    return knownFromThePast.contains(job)
        && applications
            .counter(job)
            .filter(one -> one.fit() == ServiceCounter.Fit.REQUESTS)
            .isPresent();
  }

  /** Returns whether a job has requests, and is not known to get under one in ten seconds. */
  boolean isBusy(Job job) {
    String query = "(avg_over_time(sum(rate(%1$s[5m]))[1d:10m]) or sum(rate(%1$s[5m]))) < 0.1";
    return hasRequests(job)
        && applications
            .counter(job)
            .map(one -> MatcherInserter.insert(job.matchers(), query.formatted(one.selector())))
            .flatMap(server::tryToAsk)
            .orElse(List.of())
            .isEmpty();
  }

  /** Returns whether a job has series of one of the selectors that packs declare. */
  boolean hasAny(Job job, Collection<String> selectors) {
    return selectors.stream().anyMatch(selector -> jobs(selector).contains(job));
  }

  /** Returns whether the value of a parameter is a job, and a selector finds it. */
  static boolean isJob(Parameter parameter) {
    return !parameter.foundBy().isEmpty() && parameter.type().matches("text|list");
  }

  /** Returns whether a query has a sample. */
  boolean hasSample(String query) throws DraftException {
    return !server.ask(query).isEmpty();
  }
}
