package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Labels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * One way in which the pods of a workload are scraped. It stays the same when pods are replaced.
 *
 * @param place the labels that select the workload's targets within the job
 * @param port the labels that tell it from other targets on the same pods
 * @param service the Service through which Prometheus found the pods, or an empty string
 * @param team the label {@code team} of the targets, or an empty string
 * @param isTaken whether a written component rates these targets
 */
public record Scrape(
    String job,
    Map<String, String> place,
    Map<String, String> port,
    String service,
    String team,
    boolean isTaken) {

  private static final List<String> PORT_LABELS = List.of(Workload.CONTAINER, "endpoint");

  /** The labels that lead from any series to its scrape. */
  static final List<String> LABELS =
      Stream.of(
              List.of("job"),
              Conventions.NAMESPACE_LABELS,
              PodNames.LABELS,
              PORT_LABELS,
              Conventions.APPLICATION_LABELS)
          .flatMap(List::stream)
          .filter(label -> !label.contains("."))
          .toList();

  static Scrape of(Target scraped, WorkloadName owner, boolean isTaken) {
    Labels target = scraped.labels();
    Map<String, String> place = new TreeMap<>();
    first(Conventions.NAMESPACE_LABELS, target)
        .ifPresent(label -> place.put(label, owner.namespace()));
    first(PodNames.LABELS, target)
        .ifPresentOrElse(
            label -> place.put(label, owner.name() + PodNames.WILDCARD),
            () ->
                first(Conventions.APPLICATION_LABELS, target)
                    .ifPresent(label -> place.put(label, target.value(label))));
    Map<String, String> port = new TreeMap<>(target.asMap());
    port.keySet().retainAll(PORT_LABELS);
    return new Scrape(
        scraped.job().label(), place, port, target.value("service"), target.value("team"), isTaken);
  }

  private static Optional<String> first(List<String> labels, Labels target) {
    return labels.stream().filter(label -> !target.value(label).isEmpty()).findFirst();
  }

  /** Returns whether a series of its workload comes from this scrape. */
  boolean has(Labels series) {
    return series.value("job").equals(job)
        && port.entrySet().stream()
            .allMatch(label -> series.value(label.getKey()).equals(label.getValue()));
  }
}
