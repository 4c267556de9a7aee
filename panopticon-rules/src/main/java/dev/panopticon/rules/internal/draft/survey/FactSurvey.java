package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Applications;
import dev.panopticon.rules.internal.draft.site.JobFacts;
import dev.panopticon.rules.internal.draft.site.PackMatches;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Call;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target.State;
import dev.panopticon.rules.internal.probe.Selectors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Asks for the calls, the backends and the {@link JobFacts} of all jobs.
 *
 * @param omissions receives the reason for each search that the server refuses
 */
record FactSurvey(
    ServerQueries server,
    Catalogue catalogue,
    Inventory inventory,
    PackMatches matches,
    Applications applications,
    RetiredTargets retired,
    Map<String, String> omissions) {
  Map<Job, JobFacts> run(Scrapes scrapes) throws RefusalException {
    List<Job> open = jobsExcept(Pack::isSystem);
    Map<Job, String> connections =
        open.isEmpty()
            ? Map.of()
            : new ConnectionSurvey(server, inventory, applications, omissions).run(open);
    // A node exporter serves the text files that cron jobs write.
    List<Sample> successes =
        lastSuccesses(jobsExcept(pack -> pack.isSystem() && pack.kind() != Kind.MACHINES));

    List<Pack> found = catalogue.packs().stream().filter(pack -> !jobs(pack).isEmpty()).toList();
    Map<Job, Set<String>> clients = open.isEmpty() ? Map.of() : clients(found);
    Map<Job, JobFacts> facts = new HashMap<>();
    for (Job job : inventory.jobs()) {
      List<Pack> packs = found.stream().filter(pack -> jobs(pack).contains(job)).toList();
      facts.put(
          job,
          new JobFacts(
              Optional.ofNullable(connections.get(job)),
              metrics(job, successes),
              clients.getOrDefault(job, Set.of()),
              conditions(job, packs),
              lists(job, packs),
              retired.instances(job, inventory.targets(List.of(job))),
              wasNeverUp(job),
              scrapes.areResolvers(inventory.targets(List.of(job)))));
    }
    return facts;
  }

  /** Returns the calls of the jobs that are no known system. */
  List<Call> calls() throws RefusalException {
    List<Job> jobs = jobsExcept(Pack::isSystem);
    if (jobs.isEmpty()) {
      return List.of();
    }
    String by = String.join(", ", Call.LABELS);
    String only = Job.among(Job.labels(jobs));
    String query =
        Call.METRICS.stream()
            .map(metric -> ParsedQuery.addMatchers(only, metric))
            .map(series ->
                "count by (job, instance, %s) (last_over_time(%s[5m]))".formatted(by, series))
            .collect(Collectors.joining(" or "));
    List<Call> calls = new ArrayList<>();
    for (Sample one : server.ask(query)) {
      inventory
          .jobOf(one.labels())
          .filter(jobs::contains)
          .map(job -> Call.in(one.labels(), job, inventory.targets(List.of(job))))
          .ifPresent(calls::addAll);
    }
    return calls;
  }

  /**
   * Returns the backends by the name of their pack. Those of unknown proxies are under that for any
   * service.
   */
  Map<String, List<Backend>> backends() throws RefusalException {
    Map<String, List<Backend>> all = new HashMap<>();
    all.put(
        Shapes.PACK,
        inventory.jobs().stream().flatMap(job -> applications.backends(job).stream()).toList());
    for (Pack pack : catalogue.packs().stream().filter(one -> !one.backends().isEmpty()).toList()) {
      Set<Job> jobs = new TreeSet<>(jobs(pack));
      pack.base(catalogue.packs()).map(this::jobs).ifPresent(jobs::addAll);
      List<Backend> found = new ArrayList<>();
      for (String job : Job.labels(jobs)) {
        server
            .ask(ParsedQuery.addMatchers(Job.among(List.of(job)), pack.backends()))
            .forEach(one -> found.add(Backend.in(one.labels(), pack.backendLabels(), inventory)));
      }
      all.put(pack.name(), Backend.merged(found));
    }
    return all;
  }

  /** Returns for each job the packs that know it as a client of their store. */
  private Map<Job, Set<String>> clients(List<Pack> packs) throws RefusalException {
    Map<Job, Set<String>> stores = new HashMap<>();
    for (Pack pack : packs.stream().filter(one -> !one.hints().clients().isEmpty()).toList()) {
      String recent = Selectors.wrapEach(pack.hints().clients(), "last_over_time(%s[1h])");
      for (Sample sample : server.ask("group by (job, instance) (%s)".formatted(recent))) {
        inventory
            .jobOf(sample.labels())
            .ifPresent(job -> stores.computeIfAbsent(job, key -> new TreeSet<>()).add(pack.name()));
      }
    }
    return stores;
  }

  /** Returns the jobs that a pack may get as its main job. */
  private Set<Job> jobs(Pack pack) {
    Set<Job> jobs = new HashSet<>(matches.jobs(pack.hints().single()));
    pack.selectors().stream()
        .limit(pack.isSystem() ? 1 : 0)
        .map(matches::jobs)
        .forEach(jobs::addAll);
    return jobs;
  }

  private List<Job> jobsExcept(Predicate<Pack> packs) {
    List<String> selectors =
        catalogue.packs().stream()
            .filter(packs)
            .flatMap(pack -> pack.selectors().stream().limit(1))
            .toList();
    return inventory.jobs().stream()
        .filter(job -> !matches.leftOut().contains(job.label()) && !matches.hasAny(job, selectors))
        .toList();
  }

  private Set<String> conditions(Job job, List<Pack> packs) throws RefusalException {
    Set<String> met = new TreeSet<>();
    for (Pack pack : packs) {
      if (meetsCondition(server, pack, job)) {
        met.add(pack.name());
      }
    }
    return met;
  }

  static boolean meetsCondition(ServerQueries server, Pack pack, Job job) throws RefusalException {
    String when = pack.hints().when();
    return when.isEmpty() || !server.ask(ParsedQuery.addMatchers(job.matchers(), when)).isEmpty();
  }

  private Map<String, List<String>> lists(Job job, List<Pack> packs) throws RefusalException {
    Map<String, List<String>> lists = new HashMap<>();
    for (Pack pack : packs) {
      for (Map.Entry<String, String> list : pack.hints().lists().entrySet()) {
        List<Sample> found = server.ask(ParsedQuery.addMatchers(job.matchers(), list.getValue()));
        lists.put(
            list.getKey(),
            found.stream()
                .flatMap(one -> one.labels().asMap().values().stream())
                .sorted()
                .toList());
      }
    }
    return lists;
  }

  /** Without an answer, a job that is down is taken for an ordinary outage. */
  private boolean wasNeverUp(Job job) {
    String query = "max(max_over_time(up{%s}[7d])) == 0".formatted(job.matchers());
    return inventory.targets(List.of(job)).stream().allMatch(one -> one.state() == State.DOWN)
        && !server.tryToAsk(query).orElse(List.of()).isEmpty();
  }

  private List<Sample> lastSuccesses(List<Job> jobs) {
    Shapes shapes = applications.shapes().orElse(null);
    if (shapes == null || jobs.isEmpty()) {
      return List.of();
    }
    Optional<List<Sample>> times =
        server.tryToAsk(MetricSearch.lastSuccesses(jobs) + " > 1e9 < 1e10"); // Unix times
    if (times.isEmpty()) {
      omissions.put(
          "the last success of batch jobs",
          "the server refuses to search for it, or takes too long");
    }
    // With very many jobs, the selector also matches the others.
    Set<String> asked = Set.copyOf(Job.labels(jobs));
    return times.orElse(List.of()).stream()
        .filter(one -> asked.contains(one.labels().value("job")))
        .filter(one -> Names.isMetric(one.labels().metric()))
        .filter(one -> shapes.matches("last-success", one.labels().metric()))
        .toList();
  }

  private static List<String> metrics(Job job, List<Sample> found) {
    Selector own = Selector.parse("{" + job.matchers() + "}");
    return found.stream()
        .map(Sample::labels)
        .filter(own::matches)
        .filter(labels -> job.usesGateway() || labels.value(Job.EXPORTED).isEmpty())
        .map(Labels::metric)
        .distinct()
        .sorted()
        .toList();
  }
}
