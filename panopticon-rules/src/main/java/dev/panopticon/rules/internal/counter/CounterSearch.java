package dev.panopticon.rules.internal.counter;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.counter.ServiceCounter.Fit;
import dev.panopticon.rules.internal.promql.Answers;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Looks for the counters of running services whose rules read none. A missing answer changes
 * nothing. Not thread-safe.
 */
public final class CounterSearch {
  private static final Duration INTERVAL = Duration.ofMinutes(5);

  /** Each search reads most series of a service, so only this many are repeated in an interval. */
  private static final int MAX_SEARCHES = 25;

  /**
   * A service whose requests may be unrated.
   *
   * @param matchers select its series
   * @param named the counters of each check on its failures. It is rated if one check has all its
   *     series
   */
  public record Service(String name, String matchers, List<List<String>> named) {}

  private final Map<Service, ServiceCounter> found = new HashMap<>();
  private final Map<Service, String> connections = new HashMap<>();
  private final Map<Service, Instant> searched = new HashMap<>();
  private final Set<Service> counted = new HashSet<>();
  private Set<Service> known = Set.of();
  private Instant last = Instant.MIN;

  /** Returns the best counter of a service, if it has one and its rules read none. */
  public Optional<ServiceCounter> counter(Service service) {
    return Optional.ofNullable(found.get(service));
  }

  /** Returns whether the counter that the rules name for a service has been seen. */
  public boolean isCounted(Service service) {
    return counted.contains(service);
  }

  /** Returns a metric such as {@code redis_up}, if the search has shown an exporter or a prober. */
  public Optional<String> connection(Service service) {
    return Optional.ofNullable(connections.get(service));
  }

  /**
   * Searches all new services at once, and the others in turn.
   *
   * @param targets the labels of all targets
   */
  public void refresh(
      List<Service> services, Set<Labels> targets, SampleSource source, Instant now) {
    boolean isRecent = last.isAfter(now.minus(INTERVAL)) && last.isBefore(now.plus(INTERVAL));
    List<Service> candidates =
        services.stream().filter(one -> !isRecent || !known.contains(one)).toList();
    known = Set.copyOf(services);
    searched.keySet().retainAll(known);
    found.keySet().retainAll(known);
    counted.retainAll(known);
    connections.keySet().retainAll(known);
    List<Service> unrated = unrated(candidates, source);
    List<Service> due =
        unrated.stream()
            .sorted(Comparator.comparing(one -> searched.getOrDefault(one, Instant.MIN)))
            .limit(
                Math.max(
                    MAX_SEARCHES,
                    unrated.stream().filter(one -> !searched.containsKey(one)).count()))
            .toList();
    // A service that has just appeared may have had no request yet, so it keeps its turn.
    if (!isRecent) {
      last = now;
      due.forEach(one -> searched.put(one, now));
    }
    if (!due.isEmpty()) {
      Shapes.read().ifPresent(shapes -> search(due, shapes, targets, source));
    }
  }

  /** Returns the services that lack their named counters, and forgets those that have them. */
  private List<Service> unrated(List<Service> services, SampleSource source) {
    Map<String, Answer> answers =
        Answers.fetch(
            source,
            services.stream().flatMap(one -> one.named().stream()).flatMap(List::stream),
            "group(%s)"::formatted);
    Set<String> present = new HashSet<>();
    Set<String> absent = new HashSet<>();
    answers.forEach((counter, answer) -> {
      if (!Answers.samples(answer).isEmpty()) {
        present.add(counter);
      } else if (answer instanceof Answer.Samples none && !none.isPartial()) {
        absent.add(counter);
      }
    });
    found.keySet().removeIf(one -> one.named().stream().anyMatch(present::containsAll));
    counted.removeIf(found::containsKey);
    services.stream()
        .filter(one -> one.named().stream().anyMatch(present::containsAll))
        .forEach(counted::add);
    return services.stream()
        .filter(one -> one.named().stream().noneMatch(check -> Collections.disjoint(absent, check)))
        .toList();
  }

  private void search(
      List<Service> services, Shapes shapes, Set<Labels> targets, SampleSource source) {
    String searchedSeries = shapes.searchedWithConnections();
    Answers.fetch(
            source,
            services.stream(),
            one ->
                "topk by (__name__) (%d, {%s,%s})"
                    .formatted(Metric.MAX_SERIES, searchedSeries, one.matchers()))
        .forEach((service, answer) -> {
          if (answer instanceof Answer.Failed failed
              && failed.trouble() == Answer.Trouble.NO_ANSWER) {
            searched.remove(service);
          }
          Answers.samples(answer).stream()
              .map(one -> one.labels().metric())
              .filter(metric ->
                  shapes.matches("connections", metric) || metric.equals(Conventions.PROBE_SUCCESS))
              .min(Comparator.naturalOrder())
              .ifPresent(metric -> connections.put(service, metric));
          new CounterFinder(shapes, service.name(), metrics(Answers.samples(answer), targets))
              .find().stream()
                  .filter(one -> one.fit() == Fit.REQUESTS || one.fit() == Fit.WORK)
                  .findFirst()
                  .ifPresent(best -> found.put(service, best));
        });
  }

  private static List<Metric> metrics(List<Sample> series, Set<Labels> targets) {
    Set<String> jobs =
        series.stream().map(one -> one.labels().value("job")).collect(Collectors.toSet());
    Set<String> targetLabels =
        targets.stream()
            .filter(one -> jobs.contains(one.value("job")))
            .flatMap(one -> one.asMap().keySet().stream())
            .filter(label -> !label.equals(Labels.NAME))
            .collect(Collectors.toSet());
    List<Metric> all = Metric.of(series, targetLabels);
    return all.stream()
        .map(one -> new Metric(one.name(), one.series(), one.isNamedLikeCounter(all)))
        .filter(one -> one.isCounter() || one.name().endsWith("_sum"))
        .toList();
  }
}
