package dev.panopticon.rules.draft;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.core.text.Text;
import dev.panopticon.rules.draft.ServiceCounter.Fit;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What the {@link Shapes} show of the jobs that are no known system. */
final class Applications {
  /** For a server that cannot be searched, and a class path without the shapes. */
  static final Applications NONE = new Applications(Optional.empty(), Optional.empty(), Map.of());

  static final String HTTP = "http";
  static final String JOB = "service_job";
  static final String REQUESTS = "service_requests";

  private static final int MAX_NAMED = 5;

  private final Optional<Shapes> shapes;
  private final Optional<Pack> pack;
  private final Map<Job, List<Metric>> metrics;
  private final Map<Job, List<ServiceCounter>> counters = new HashMap<>();

  private Applications(
      Optional<Shapes> shapes, Optional<Pack> pack, Map<Job, List<Metric>> metrics) {
    this.shapes = shapes;
    this.pack = pack;
    this.metrics = metrics;
    metrics.forEach(
        (job, own) ->
            counters.put(job, new CounterFinder(shapes.orElseThrow(), job.name(), own).find()));
  }

  /** Searches the metrics of some jobs. If the server refuses that, the inventory is told. */
  static Applications find(
      ServerQueries server, Inventory inventory, Collection<Pack> packs, Set<Job> jobs) {
    Optional<Pack> pack = packs.stream().filter(one -> one.name().equals(Shapes.PACK)).findFirst();
    Optional<Shapes> shapes = pack.flatMap(unused -> Shapes.read());
    if (shapes.isEmpty()) {
      return NONE;
    }
    try {
      return new Applications(
          shapes, pack, new MetricSearch(server, inventory, shapes.get(), jobs).run());
    } catch (DraftException refused) {
      inventory.leaveOut(
          "request counters, batch jobs and proxies with unusual names",
          "the server refuses to search for them, or takes too long");
      return NONE;
    }
  }

  Optional<Shapes> shapes() {
    return shapes;
  }

  /** Returns the pack for a service that is told its counter. */
  Optional<Pack> pack() {
    return pack;
  }

  List<Metric> metrics(Job job) {
    return metrics.getOrDefault(job, List.of());
  }

  /** Returns whether a job may be an application, rather than an exporter for something else. */
  boolean mayBeApplication(Job job) {
    return !job.usesGateway()
        && shapes.filter(all -> !all.matches("exporters", job.name())).isPresent();
  }

  /** Returns the counter that fits a job best. Nothing is guessed for an exporter. */
  Optional<ServiceCounter> counter(Job job) {
    return counters.getOrDefault(job, List.of()).stream()
        .filter(one -> mayBeApplication(job) || one.fit() != Fit.GUESS)
        .findFirst();
  }

  /** Returns whether a pack that knows a job's counter would take its probes for requests. */
  boolean countsProbes(Pack known, Job job) {
    Optional<ServiceCounter> best = counter(job).filter(one -> !selectors(known, one).isEmpty());
    if (best.isEmpty()) {
      return false;
    }
    Metric metric = best.get().metric();
    List<Sample> ofUsers = metric.select(best.get().selector());
    List<Labels> probes = new ArrayList<>();
    metric.series().stream()
        .filter(one -> !ofUsers.contains(one))
        .forEach(one -> probes.add(one.labels()));
    if (!best.get().route().isEmpty()) {
      probes.add(Labels.of(metric.name(), best.get().route(), "/health"));
    }
    return selectors(known, best.get()).stream()
        .anyMatch(one -> probes.stream().anyMatch(one::matches));
  }

  /** Returns whether a job's known counter has had only probes, while another one has had work. */
  boolean worksElsewhere(Pack known, Job job) {
    List<ServiceCounter> ofPack =
        counters.getOrDefault(job, List.of()).stream()
            .filter(one -> !selectors(known, one).isEmpty())
            .toList();
    return !ofPack.isEmpty()
        && ofPack.stream().allMatch(one -> one.fit() == Fit.UNUSED)
        && counter(job)
            .filter(one -> one.fit() == Fit.REQUESTS || one.fit() == Fit.WORK)
            .isPresent();
  }

  private static List<Selector> selectors(Pack known, ServiceCounter counter) {
    return known.counters().stream()
        .filter(text -> text.startsWith(counter.metric().name() + "{"))
        .flatMap(text -> Queries.plain(Query.of(text)).stream())
        .toList();
  }

  /** Returns the parameters of {@link #pack} for the counter of a job, if it has one. */
  Map<String, Line> parameters(Job job) {
    Map<String, Line> parameters = new LinkedHashMap<>();
    ServiceCounter best = counter(job).orElse(null);
    if (best == null) {
      return parameters;
    }
    List<String> others =
        counters.getOrDefault(job, List.of()).stream()
            .filter(one -> !one.equals(best) && (one.fit() != Fit.GUESS || best.fit() == Fit.GUESS))
            .map(one -> one.metric().name())
            .toList();
    String also = others.isEmpty() ? "" : "these fit too: " + Text.list(others, MAX_NAMED);
    String guess = best.fit() == Fit.GUESS ? "a guess: no counter of failures exists yet" : "";
    parameters.put(REQUESTS, new Line(promql(best.requests()), also));
    parameters.put("service_failed", new Line(promql(best.failed()), guess));
    if (!best.route().isEmpty()) {
      parameters.put("service_route", Line.of(YamlValues.name(best.route())));
    }
    if (!best.durations().isEmpty()) {
      parameters.put("service_durations", Line.of(promql(best.durations())));
    }
    return parameters;
  }

  /** Returns a component of {@link #pack} with the parameters for the counter of its job. */
  DraftComponent withCounter(DraftComponent component) {
    Job job = component.jobs().get(0);
    ServiceCounter best = counter(job).orElse(null);
    if (best == null || !component.has(Shapes.PACK)) {
      return component;
    }
    DraftComponent told = component;
    for (Map.Entry<String, Line> parameter : parameters(job).entrySet()) {
      told = told.withParameter(parameter.getKey(), parameter.getValue());
    }
    for (String check : List.of("requests", "errors")) {
      if (best.fit() == Fit.GUESS) {
        told =
            told.withCheckKey(
                check, "proves-health", new Line("false", "until service_failed is known"));
      }
    }
    if (best.protocol().isEmpty()) {
      told = asWeakMatch(told);
    }
    for (String check : List.of("restarts", "callers")) {
      String id = told.idOf(Shapes.PACK, check);
      if (!id.equals(check)) {
        told = told.withCheckKey(id, "enabled", new Line("false", "the same as " + check));
      }
    }
    return told;
  }

  /** Work may fail because of its content, and may pause, while the service is sound. */
  private static DraftComponent asWeakMatch(DraftComponent component) {
    Line limit =
        new Line("80%", "only the name of the counter fits; lower this if failures hurt users");
    return component
        .withCheckKey(component.idOf(Shapes.PACK, "requests"), "warning", limit)
        .withCheckKey(component.idOf(Shapes.PACK, "errors"), "warning", Line.of(limit.yaml()))
        .withCheckKey(
            component.idOf(Shapes.PACK, "traffic"),
            "enabled",
            new Line("false", "its work may pause"));
  }

  /** Adds a check for the protocol that the packs of a service do not rate, if it serves two. */
  DraftComponent withSecondProtocol(DraftComponent component) {
    Job job = component.jobs().get(0);
    String rated =
        counter(job)
            .filter(one -> component.has(Shapes.PACK))
            .map(ServiceCounter::protocol)
            .orElse(HTTP);
    ServiceCounter other =
        counters.getOrDefault(job, List.of()).stream()
            .filter(one -> one.fit() == Fit.REQUESTS && !one.protocol().equals(rated))
            .findFirst()
            .orElse(null);
    if (other == null
        || component.packs().stream()
            .noneMatch(one -> one.checks().contains("requests") && one.kind() == Kind.SERVICE)) {
      return component;
    }
    boolean isCounter = !Selectors.in(other.failed()).isEmpty();
    Map<String, Line> check = new LinkedHashMap<>();
    check.put("requests", Line.of(promql(UnknownJobs.of(job, other.requests()))));
    check.put(
        "failed",
        Line.of(promql(isCounter ? UnknownJobs.of(job, other.failed()) : other.failed())));
    check.put("by", Line.of("whole-cluster"));
    check.put("targets", Line.of(promql(UnknownJobs.of(job, "count(up)"))));
    check.put("window", Line.of(ShortWindows.PARAMETER));
    check.put("healthy", Line.of("service_errors_healthy"));
    check.put("warning", Line.of("service_errors_warning"));
    check.put("critical-from", new Line("10", "failures"));
    return component.withCheck(other.protocol() + "-requests", check);
  }

  private static String promql(String text) {
    return YamlValues.restOfLine(text).equals(text) ? text : YamlValues.quoted(text);
  }
}
