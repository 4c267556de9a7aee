package dev.panopticon.rules.internal.draft.site;

import dev.panopticon.rules.internal.counter.Metric;
import dev.panopticon.rules.internal.counter.Protocol;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.counter.ServiceCounter.Fit;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.inventory.Address;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Copies;
import dev.panopticon.rules.internal.inventory.Job;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What the {@link Shapes} show of the jobs that are no known system.
 *
 * @param shapes the patterns
 * @param pack the pack for a service that is told its counter
 * @param metricsByJob the metrics that were read
 * @param countersByJob those of them that may count requests
 */
public record Applications(
    Optional<Shapes> shapes,
    Optional<Pack> pack,
    Map<Job, List<Metric>> metricsByJob,
    Map<Job, List<ServiceCounter>> countersByJob) {

  /** For a server that cannot be searched, and a class path without the shapes. */
  public static final Applications NONE =
      new Applications(Optional.empty(), Optional.empty(), Map.of(), Map.of());

  /** Copies the collections. */
  public Applications {
    metricsByJob = Copies.ofLists(metricsByJob);
    countersByJob = Copies.ofLists(countersByJob);
  }

  /** Returns the metrics of a job. */
  public List<Metric> metrics(Job job) {
    return metricsByJob.getOrDefault(job, List.of());
  }

  /** Returns whether a job may be an application, rather than an exporter for something else. */
  public boolean mayBeApplication(Job job) {
    return !job.usesGateway()
        && shapes.filter(all -> !all.matches("exporters", job.name())).isPresent();
  }

  /** Returns the counter that fits a job best. */
  public Optional<ServiceCounter> counter(Job job) {
    return counters(job).stream().findFirst();
  }

  /**
   * Returns a copy that guesses no counter of failures for exporters. An application may register
   * one with its first failure, but an exporter shows all its counters from the start.
   */
  public Applications withoutGuesses(Predicate<Job> isExporter) {
    Map<Job, List<ServiceCounter>> existing = new HashMap<>(countersByJob);
    existing.replaceAll((job, all) ->
        all.stream().filter(one -> one.fit() != Fit.GUESS || !isExporter.test(job)).toList());
    return new Applications(shapes, pack, metricsByJob, existing);
  }

  /** Returns the counters that fit a job, the best one first. */
  public List<ServiceCounter> counters(Job job) {
    return countersByJob.getOrDefault(job, List.of());
  }

  /** Returns whether a metric says which backends of a proxy work. */
  public boolean isBackendHealth(String metric) {
    return shapes.filter(all -> all.matches("backend-health", metric)).isPresent();
  }

  /** Returns the label that names the site, if a counter has the requests of a web server. */
  public Optional<String> siteLabel(ServiceCounter counter) {
    Metric metric = counter.metric();
    return shapes.filter(any -> counter.protocol().equals(Optional.of(Protocol.HTTP))).stream()
        .flatMap(all ->
            Stream.concat(
                all.list("site-labels").stream(),
                all.list("site-labels-of-logs").stream()
                    .filter(any -> all.matches("logs", metric.name()))))
        .filter(metric.labels()::contains)
        .findFirst();
  }

  /** Returns the labels in which an unknown proxy may name its backends. */
  public List<String> backendLabels() {
    return shapes.map(all -> all.list("backend-labels")).orElse(List.of());
  }

  /**
   * Returns what a job may call its backends: the values of such labels, and the addresses in its
   * request counter and in its metrics about backends.
   */
  public List<Backend> backends(Job job) {

    List<String> labels = backendLabels();
    Optional<Metric> counter = counter(job).map(ServiceCounter::metric);
    Set<String> names = new TreeSet<>();
    for (Metric metric : metrics(job)) {
      boolean isOfBackends = labels.stream().anyMatch(metric.name()::contains);
      for (String label : metric.labels()) {
        for (String value : metric.values(label)) {
          boolean isAddress =
              Address.of(value).text().matches("[^/ ]+:[0-9]+|[0-9]+([.][0-9]+){3}");
          // The host of a request is the address that the caller used.
          boolean isServed = counter.equals(Optional.of(metric)) && !label.contains("host");
          if (!metric.name().contains("client")
              && (labels.contains(label) || (isAddress && (isOfBackends || isServed)))) {
            names.add(value);
          }
        }
      }
    }
    return names.stream().map(name -> new Backend(job, Map.of(), Set.of(name))).toList();
  }
}
