package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.counter.CounterFinder;
import dev.panopticon.rules.internal.counter.Metric;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Applications;
import dev.panopticon.rules.internal.draft.site.JobFacts;
import dev.panopticon.rules.internal.draft.site.Members;
import dev.panopticon.rules.internal.draft.site.PackMatches;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.draft.survey.PackSelectors.Found;
import dev.panopticon.rules.internal.inventory.DockerQuestions;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.loader.InitHints;
import dev.panopticon.rules.internal.probe.Selectors;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Asks a server what it has. It reads the {@link #scrapes} first, and the rest of the {@link #site}
 * after the jobs are split, because it reads only a limited number of series of each job.
 */
public final class Survey {
  private static final String BATCH_PODS =
      "group by (pod) (last_over_time(kube_pod_info{created_by_kind=\"Job\"}[1h]))";

  private final ServerQueries server;
  private final Catalogue catalogue;
  private final TargetReader reader;
  private final List<Found> now;
  private final RetiredTargets retired;

  /**
   * Starts a survey.
   *
   * @throws RefusalException if the server does not answer, or has several clusters
   */
  public Survey(ServerQueries server, Catalogue catalogue) throws RefusalException {
    requireOneCluster(server);
    this.server = server;
    this.catalogue = catalogue;
    this.reader = new TargetReader(server, MachineLabel.find(server));
    this.now = new PackSelectors(server, catalogue).now();
    this.retired = RetiredTargets.find(reader);
  }

  private static void requireOneCluster(ServerQueries server) throws RefusalException {
    List<String> names =
        server.ask("count by (cluster) (up{cluster!=\"\"} or target_info{cluster!=\"\"})").stream()
            .map(one -> one.labels().value("cluster"))
            .distinct() // each replica of the server may answer
            .sorted()
            .toList();
    if (names.size() > 1) {
      throw new RefusalException(
          "the server has %d clusters".formatted(names.size()),
          true,
          names.stream()
              .map(
                  "Write a file for one of them, in a folder of its own: --where cluster=%s"
                      ::formatted)
              .toArray(String[]::new));
    }
  }

  /** Asks for the scraped targets. */
  public Scrapes scrapes() throws RefusalException {
    List<Target> targets = retired.markIn(reader.read(Job.UP, "up{%s}".formatted(Job.NO_SIDECAR)));
    Set<String> ofSystems = catalogue.ofSystems();
    Map<List<String>, Set<String>> systems = new HashMap<>();
    for (Found one : now) {
      if (ofSystems.contains(one.selector())) {
        systems
            .computeIfAbsent(Target.key(one.labels()), key -> new HashSet<>())
            .add(one.selector());
      }
    }
    return new Scrapes(
        catalogue,
        targets,
        systems,
        Strangers.find(server, targets, systems),
        clusterLabels(targets),
        targets.stream().anyMatch(Target::isPod) ? server.values(BATCH_PODS, "pod") : Set.of(),
        server.values("group by (job) (up{%s})".formatted(Job.SIDECAR), "job"),
        ResolverSurvey.run(server, probes(targets, systems)));
  }

  private List<Target> probes(List<Target> targets, Map<List<String>, Set<String>> systems) {
    List<String> ofProbes = catalogue.ofProbes();
    return targets.stream()
        .filter(one -> one.state() != Target.State.GONE)
        .filter(one ->
            !Collections.disjoint(
                systems.getOrDefault(Target.key(one.labels()), Set.of()), ofProbes))
        .toList();
  }

  private Map<String, List<Labels>> clusterLabels(List<Target> targets) throws RefusalException {
    Map<String, List<Labels>> series = new HashMap<>();
    Set<String> found = now.stream().map(Found::selector).collect(Collectors.toSet());
    for (Pack pack : catalogue.packs()) {
      InitHints hints = pack.hints();
      // The pods of services are told apart by their workloads.
      boolean mayApply =
          pack.kind() == Kind.SERVICE
              ? !targets.stream().allMatch(Target::isPod)
              : !Collections.disjoint(found, pack.selectors());
      if (mayApply && !hints.labelsOf().isEmpty()) {
        List<String> labels =
            Stream.concat(hints.clustersBy().stream(), hints.rolesBy().stream()).toList();
        String query =
            "group by (job, instance, pod, %s) (%s)"
                .formatted(
                    Names.labels(labels),
                    Selectors.wrapEach(hints.labelsOf(), "last_over_time(%s[1d])"));
        series.put(pack.name(), server.ask(query).stream().map(Sample::labels).toList());
      }
    }
    return series;
  }

  /** Asks for the labels of the containers that cAdvisor sees, if a target is one. */
  public List<Labels> containers(Scrapes scrapes) {
    List<String> jobs =
        catalogue.named("containers").stream()
            .flatMap(pack -> scrapes.targets().stream().filter(one -> scrapes.isOf(pack, one)))
            .filter(one -> !one.isPod())
            .map(one -> one.job().label())
            .distinct()
            .toList();
    return jobs.isEmpty()
        ? List.of()
        : server
            .tryToAsk(new DockerQuestions(jobs, List.of(), List.of()).lastSeen().text())
            .orElse(List.of())
            .stream()
            .map(Sample::labels)
            .toList();
  }

  /** Returns for each job the selectors of the stores whose workloads do not copy each other. */
  public Map<Job, Set<String>> independentStores(Scrapes scrapes, List<Target> split)
      throws RefusalException {
    Map<Job, Set<String>> independent = new HashMap<>();
    for (Pack pack : catalogue.packs()) {
      if (pack.hints().requireAll().isEmpty() || pack.hints().when().isEmpty()) {
        continue;
      }
      for (List<Target> servers :
          Target.byJob(split.stream().filter(one -> scrapes.isOf(pack, one)).toList())) {
        Job job = servers.get(0).job();
        if (Target.values(servers, Target::workloadName).size() > 1
            && FactSurvey.meetsCondition(server, pack, job)) {
          independent.computeIfAbsent(job, key -> new HashSet<>()).addAll(pack.selectors());
        }
      }
    }
    return independent;
  }

  /**
   * Asks about the jobs into which the targets were split.
   *
   * @throws RefusalException if the server does not answer, or has nothing to rate
   */
  public Site site(Scrapes scrapes, List<Target> split, List<String> warnings)
      throws RefusalException {
    Map<String, String> omissions = new TreeMap<>();
    catalogue.skipped().forEach((name, why) -> omissions.put("the pack " + name, why));
    JobSurvey jobs = new JobSurvey(reader, catalogue, omissions);
    Inventory inventory = jobs.run(scrapes.targets(), split, now);
    PackMatches matches = jobs.matches();
    List<Members> families = WorkloadSurvey.families(server, catalogue);
    List<String> unrated = WorkloadSurvey.unratedKubernetes(server);
    if (inventory.jobs().isEmpty() && families.stream().noneMatch(Members::areCalled)) {
      throw unrated.isEmpty()
          ? noTargets(omissions)
          : new RefusalException("the server has no targets", true, unrated.get(0));
    }
    Applications applications = applications(inventory, matches, omissions);
    FactSurvey facts =
        new FactSurvey(server, catalogue, inventory, matches, applications, retired, omissions);
    Owners owners = WorkloadSurvey.owners(server);
    Map<Job, JobFacts> ofJobs = facts.run(scrapes);
    return new Site(
        server.where(),
        catalogue,
        inventory.withOwners(owners).withBackends(facts.backends()).withCalls(facts.calls()),
        reader.machineLabel(),
        matches,
        applications.withoutGuesses(job ->
            !applications.mayBeApplication(job)
                || Optional.ofNullable(ofJobs.get(job)).flatMap(JobFacts::connection).isPresent()),
        ofJobs,
        WorkloadSurvey.facts(server, owners),
        families,
        omissions,
        Stream.of(warnings, RarePushes.warnings(server, inventory.jobs()), unrated)
            .flatMap(List::stream)
            .toList());
  }

  private static RefusalException noTargets(Map<String, String> omissions) {
    return omissions.containsValue(StrayInstances.NO_JOB)
        ? new RefusalException(
            "the server has no targets, and its services have no label 'job'",
            true,
            "Add that label to their series, for example from service.name, and try again.")
        : new RefusalException(
            "the server has no targets yet",
            true,
            "Its page /targets shows what it scrapes. Try again after the first scrapes or pushes.");
  }

  private Applications applications(
      Inventory inventory, PackMatches matches, Map<String, String> omissions) {
    Optional<Pack> pack = catalogue.named(Shapes.PACK);
    Optional<Shapes> shapes = pack.flatMap(_ -> Shapes.read());
    if (shapes.isEmpty()) {
      return Applications.NONE;
    }
    Set<Job> jobs = inventory.jobs();
    jobs.removeIf(job -> matches.leftOut().contains(job.label()));
    catalogue.ofSystems().stream().map(matches::jobs).forEach(jobs::removeAll);
    try {
      Map<Job, List<Metric>> metrics =
          new MetricSearch(server, inventory, shapes.get(), jobs).run();
      Map<Job, List<ServiceCounter>> counters = new HashMap<>();
      metrics.forEach(
          (job, own) -> counters.put(job, new CounterFinder(shapes.get(), job.name(), own).find()));
      return new Applications(shapes, pack, metrics, counters);
    } catch (RefusalException refused) {
      omissions.put(
          "request counters, batch jobs and proxies with unusual names",
          "the server refuses to search for them, or takes too long");
      return Applications.NONE;
    }
  }
}
