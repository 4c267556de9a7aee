package dev.panopticon.rules.draft;

import dev.panopticon.core.promql.LabelMatcher;
import dev.panopticon.core.promql.MatcherInserter;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.text.Names;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Creates components for the jobs that have no known metrics. They only check that the targets run.
 * An application also gets the pack for services, so that a status says that it lacks a counter.
 */
final class UnknownJobs {
  /** The id of the check that an exporter reaches its system, which is probably a store. */
  static final String CONNECTION = "answers";

  static final Line ANY = Line.of("{ healthy: all, warning: any }");

  private static final String CONNECTIONS = "count by (job, instance, __name__) (%s <= 1)";

  /** The first words of the metrics of common exporters, for servers that cannot be searched. */
  private static final List<String> EXPORTERS =
      List.of("redis", "pg", "mysql", "mongodb", "consul", "haproxy", "apache", "phpfpm", "mssql");

  private final Inventory inventory;
  private final ServerQueries server;
  private final Sizes sizes;

  UnknownJobs(Inventory inventory, ServerQueries server, Sizes sizes) {
    this.inventory = inventory;
    this.server = server;
    this.sizes = sizes;
  }

  /** Returns the given components, and one more for each job that they do not rate. */
  List<DraftComponent> addTo(List<DraftComponent> known) throws DraftException {
    List<Job> jobs =
        inventory.jobs().stream()
            .filter(job -> !inventory.leftOut().contains(job.label()))
            .filter(job -> known.stream().noneMatch(one -> inventory.isRated(job, one)))
            .toList();
    List<Job> withCounters =
        known.stream()
            .filter(one -> one.has(Shapes.PACK))
            .flatMap(one -> one.jobs().stream())
            .toList();
    if (jobs.isEmpty() && withCounters.isEmpty()) {
      return known;
    }
    sizes.ask(
        jobs.stream()
            .map(List::of)
            .filter(job -> !sizes.arePods(job))
            .map(sizes::countOf)
            .toList());
    Map<Job, String> connections =
        connectionMetrics(Stream.concat(jobs.stream(), withCounters.stream()).toList());
    List<String> ids = new ArrayList<>(known.stream().map(DraftComponent::id).toList());
    List<DraftComponent> components = new ArrayList<>(known);
    components.replaceAll(one -> one.has(Shapes.PACK) ? withConnection(one, connections) : one);
    for (Job job : jobs) {
      String id = Ids.free(Ids.ofUnknownJob(job.name()), ids);
      ids.add(id);
      DraftComponent component = withConnection(component(id, job, checks(job)), connections);
      boolean isApplication =
          !job.pushes()
              && !connections.containsKey(job)
              && inventory.applications().mayBeApplication(job);
      components.add(isApplication ? asApplication(component) : component);
    }
    return components;
  }

  private static DraftComponent withConnection(DraftComponent component, Map<Job, String> metrics) {
    Job job = component.jobs().get(0);
    String metric = metrics.get(job);
    if (metric == null) {
      return component;
    }
    String query = of(job, Names.selector(metric));
    DraftComponent changed =
        component.withCheck(CONNECTION, check("Connection from the exporter", query, ANY));
    return component.keys().containsKey("for")
        ? changed
        : changed.withCheckKey(CONNECTION, "for", Line.of("1m"));
  }

  private DraftComponent asApplication(DraftComponent plain) {
    Map<String, Line> keys = new LinkedHashMap<>(plain.keys());
    keys.keySet().removeAll(Set.of("jobs", "for", "runbook"));
    keys.computeIfPresent(
        "voters",
        (key, count) -> new Line("{ at-least: %d }".formatted(plain.size()), count.remark()));
    Line job = Line.of(YamlValues.name(plain.jobs().get(0).label()));
    List<Pack> packs = inventory.applications().pack().stream().toList();
    return new DraftComponent(
        plain.id(),
        Kind.UNKNOWN,
        packs,
        plain.jobs(),
        plain.size(),
        Map.of(Applications.JOB, job),
        keys,
        Map.of());
  }

  private DraftComponent component(String id, Job job, Map<String, Map<String, Line>> checks) {
    List<Job> jobs = List.of(job);
    List<Target> targets = inventory.targets(jobs);
    Map<String, Line> keys = new LinkedHashMap<>();
    keys.put(
        "runbook",
        Line.of("\"First: read the log of %s on the instance that is named.\"".formatted(id)));
    if (hasUp(job)) {
      keys.put("jobs", Line.of(YamlValues.name(job.label())));
    }
    keys.putAll(TargetKeys.selecting(inventory, jobs));
    int size = 1;
    if (job.pushes() && targets.stream().anyMatch(target -> target.instance().isEmpty())) {
      keys.put("voters", Line.of("1"));
      keys.put(TargetKeys.BY, new Line("job", "its series have no label instance"));
    } else {
      // Pods come and go with releases, so their earlier number means nothing.
      boolean scales = sizes.arePods(jobs) || job.pushes();
      Line count =
          scales ? sizes.minimum(jobs) : sizes.fixed(jobs, sizes.count(sizes.countOf(jobs), jobs));
      size = Integer.parseInt(count.yaml());
      keys.put(
          "voters", scales ? new Line("{ at-least: %d }".formatted(size), count.remark()) : count);
      keys.putAll(TargetKeys.identifying(inventory, targets));
    }
    keys.put("for", new Line("1m", "a restart takes less"));
    return new DraftComponent(id, Kind.UNKNOWN, List.of(), jobs, size, Map.of(), keys, checks);
  }

  /** Returns the check that its instances are there. */
  private Map<String, Map<String, Line>> checks(Job job) {
    Map<String, Map<String, Line>> checks = new LinkedHashMap<>();
    Line combine = new Line(ANY.yaml(), "one instance is enough to serve");
    if (hasUp(job)) {
      checks.put("up", Map.of("combine", combine));
    } else if (!job.usesGateway()) {
      String by = inventory.machineLabel().map(label -> ", " + Names.label(label)).orElse("");
      String query = "group by (job, instance%s) (%s)".formatted(by, of(job, job.presence()));
      checks.put("up", check("Pushes", query, combine));
    }
    return checks;
  }

  /** The source answers {@code up} from {@code target_info} for instances that push it. */
  private boolean hasUp(Job job) {
    return !job.pushes()
        || (job.presence().equals(Job.TARGET_INFO)
            && inventory.targets(List.of(job)).stream().noneMatch(one -> one.instance().isEmpty()));
  }

  static String of(Job job, String series) {
    return MatcherInserter.insert(List.of(new LabelMatcher("job", List.of(job.label()))), series);
  }

  static Map<String, Line> check(String title, String query, Line combine) {
    Map<String, Line> check = new LinkedHashMap<>();
    check.put("title", Line.of(title));
    check.put("query", Line.of(YamlValues.restOfLine(query)));
    check.put("healthy", Line.of("value == 1"));
    check.put("combine", combine);
    return check;
  }

  /** Returns the one metric of each job that ends with {@code _up} and is 0 or 1. */
  private Map<Job, String> connectionMetrics(List<Job> jobs) throws DraftException {
    String series = "{__name__=~\".+_up\",%s}".formatted(Job.among(Job.labels(jobs)));
    Optional<List<Sample>> found = server.tryToAsk(CONNECTIONS.formatted(series));
    Map<Job, String> up = new HashMap<>();
    for (Sample sample : found.isPresent() ? found.get() : likelyConnections(jobs)) {
      inventory
          .jobOf(sample.labels())
          .filter(job -> !Backends.isHealth(inventory, sample.labels().metric()))
          .ifPresent(
              job -> up.merge(job, sample.labels().metric(), (a, b) -> a.equals(b) ? a : ""));
    }
    up.values().removeIf(String::isEmpty);
    return up;
  }

  /**
   * Tries common names and those that the jobs suggest, on a server that refuses a pattern of
   * names.
   */
  private List<Sample> likelyConnections(List<Job> jobs) throws DraftException {
    inventory.leaveOut(
        "metrics that end in _up and have unusual names",
        "the server refuses a pattern of names, or takes too long");
    String all = Job.among(Job.labels(jobs));
    List<String> queries = new ArrayList<>();
    EXPORTERS.forEach(
        word -> queries.add(CONNECTIONS.formatted(MatcherInserter.insert(all, word + "_up"))));
    for (Job job : jobs) {
      String name = Ids.ofUnknownJob(job.name());
      Stream.concat(Stream.of(name.replace('-', '_')), Stream.of(name.split("-", -1)))
          .filter(word -> word.matches("[a-z].*"))
          .distinct()
          .forEach(word -> queries.add(CONNECTIONS.formatted(of(job, word + "_up"))));
    }
    return server.askAll(queries).values().stream().flatMap(List::stream).toList();
  }
}
