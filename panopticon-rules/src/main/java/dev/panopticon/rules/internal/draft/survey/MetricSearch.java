package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.counter.CounterFinder;
import dev.panopticon.rules.internal.counter.Metric;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads the metrics of all applications on a server. */
public final class MetricSearch {
  /** A label that keeps the name of a metric in functions that drop it. */
  public static final String METRIC = "panopticon_metric";

  /** A counter only falls with a restart. What falls this often in half an hour is a gauge. */
  private static final int FALLS_OF_GAUGE = 4;

  private static final int MAX_NAMES_LENGTH = 4000;

  /** The history of this many jobs is read within one deadline. */
  private static final int JOBS_PER_QUERY = 25;

  private static final String TIMES = "{__name__=~\"(?i).*(last.*succe|succe.*(time|_at)).*\",%s}";

  private final ServerQueries server;
  private final Inventory inventory;
  private final Shapes shapes;
  private final Set<Job> jobs;
  private final String ofJobs;

  MetricSearch(ServerQueries server, Inventory inventory, Shapes shapes, Set<Job> jobs) {
    this.server = server;
    this.inventory = inventory;
    this.shapes = shapes;
    this.jobs = jobs;
    Set<String> others = new TreeSet<>(Job.labels(inventory.jobs()));
    Job.labels(jobs).forEach(others::remove);
    this.ofJobs = Job.except(others);
  }

  /** Returns a query that copies the name of each series to the label {@link #METRIC}. */
  public static String keepingName(String series) {
    return "label_replace(%s, \"%s\", \"$1\", \"__name__\", \"(.+)\")".formatted(series, METRIC);
  }

  /**
   * Returns the metrics of each job.
   *
   * @throws RefusalException if the server refuses a query
   */
  Map<Job, List<Metric>> run() throws RefusalException {
    Map<Job, List<Metric>> metrics = new TreeMap<>();
    if (jobs.isEmpty()) {
      return metrics;
    }
    Map<Job, List<Sample>> found = new TreeMap<>();
    server.askAll(queries()).values().stream()
        .flatMap(List::stream)
        .distinct()
        .forEach(one ->
            inventory
                .jobOf(one.labels())
                .filter(jobs::contains)
                .map(job -> found.computeIfAbsent(job, key -> new ArrayList<>()))
                .ifPresent(series -> series.add(one)));
    found.forEach((job, series) -> metrics.put(job, metrics(job, series)));
    return withTypes(metrics);
  }

  private List<String> queries() {
    String searched = shapes.searched();
    List<String> series = new ArrayList<>(List.of("{%s,%s}".formatted(searched, ofJobs)));
    List<Job> down =
        jobs.stream()
            .filter(job -> inventory.targets(List.of(job)).stream().noneMatch(Target::isUp))
            .toList();
    if (!down.isEmpty()) {
      series.add("last_over_time({%s,%s}[1h])".formatted(searched, Job.among(Job.labels(down))));
    }
    series.add(
        shapes.list("backend-labels").stream()
            .map(label -> "{%s!=\"\",le=\"\",quantile=\"\",%s}".formatted(label, ofJobs))
            .collect(Collectors.joining(" or ")));
    Set<String> by = new TreeSet<>(List.of("job", Labels.NAME));
    jobs.forEach(job -> by.addAll(job.where().keySet()));
    return series.stream()
        .map(one -> "topk by (%s) (%d, %s)".formatted(Names.labels(by), Metric.MAX_SERIES, one))
        .toList();
  }

  private List<Metric> metrics(Job job, List<Sample> found) {
    Set<String> ofTargets = new HashSet<>(List.of("job", "instance"));
    if (!job.hasOnlyOwnMetrics()) {
      inventory
          .targets(List.of(job))
          .forEach(one -> ofTargets.addAll(one.labels().asMap().keySet()));
    }
    ofTargets.remove(Labels.NAME);
    // With honor_labels, a program may use this label for something else than its own place.
    List<String> namespaces =
        Target.values(inventory.targets(List.of(job)), one -> one.labels().value("namespace"));
    if (!found.stream().allMatch(one -> namespaces.contains(one.labels().value("namespace")))) {
      ofTargets.remove("namespace");
    }
    return Metric.of(found, ofTargets);
  }

  /** Not every server knows the types of its metrics, so their history must show them. */
  private Map<Job, List<Metric>> withTypes(Map<Job, List<Metric>> metrics) throws RefusalException {
    Set<String> doubtful = new TreeSet<>();
    metrics.forEach((job, own) ->
        new CounterFinder(shapes, job.name(), own)
            .find().stream()
                .map(ServiceCounter::metric)
                .filter(metric -> !metric.isOfHistogram(own))
                .map(Metric::name)
                .forEach(doubtful::add));
    List<String> labels =
        metrics.entrySet().stream()
            .filter(own -> own.getValue().stream().map(Metric::name).anyMatch(doubtful::contains))
            .map(own -> own.getKey().label())
            .distinct()
            .toList();
    Map<List<String>, Double> falls = new HashMap<>();
    for (int from = 0; from < labels.size(); from += JOBS_PER_QUERY) {
      falls.putAll(falls(doubtful, labels.stream().skip(from).limit(JOBS_PER_QUERY).toList()));
    }
    Map<Job, List<Metric>> typed = new TreeMap<>();
    metrics.forEach((job, own) -> {
      List<Metric> all = new ArrayList<>();
      for (Metric metric : own) {
        Double count = falls.get(List.of(job.label(), metric.name()));
        boolean isNamedSo = metric.isNamedLikeCounter(own);
        int maxFalls = isNamedSo ? FALLS_OF_GAUGE - 1 : 1;
        boolean isCounter = count == null ? isNamedSo : count <= maxFalls;
        all.add(new Metric(metric.name(), metric.series(), isCounter));
      }
      typed.put(job, all);
    });
    return typed;
  }

  /** Returns how often the steadiest series fell, by job and name of each metric that changes. */
  private Map<List<String>, Double> falls(Set<String> names, List<String> labels)
      throws RefusalException {
    Map<List<String>, Double> falls = new HashMap<>();
    String listed = String.join("|", names);
    String pattern = listed.length() > MAX_NAMES_LENGTH ? "(?i)" + shapes.text("searched") : listed;
    String series =
        "{__name__=~%s,le=\"\",%s}"
            .formatted(Names.quoted(pattern), new LabelMatcher("job", labels));
    String query =
        "min by (job, %1$s) (resets(%2$s[30m:30s]) and changes(%2$s[30m:30s]) > 2)"
            .formatted(METRIC, keepingName(series));
    for (Sample one : server.ask(query)) {
      falls.put(List.of(one.labels().value("job"), one.labels().value(METRIC)), one.value());
    }
    return falls;
  }

  /** Returns a selector for the metrics of some jobs that may have the time of a last success. */
  public static String lastSuccesses(List<Job> jobs) {
    return TIMES.formatted(Job.among(Job.labels(jobs)));
  }
}
