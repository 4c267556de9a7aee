package dev.panopticon.rules.draft;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.sample.Sample;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The deployments and stateful sets that kube-state-metrics lists. */
final class KnownWorkloads {
  private static final String WORKLOADS =
      "count by (namespace, deployment) (kube_deployment_spec_replicas)"
          + " or count by (namespace, statefulset) (kube_statefulset_replicas)";
  private static final String IMAGES =
      "count by (namespace, pod, image) (kube_pod_container_info{pod=~\".+-0\"})";
  private static final Set<String> EXPORTER_WORDS = Set.of("prometheus", "metrics", "exporter");
  private static final Set<String> STORE_WORDS =
      Set.of("db", "database", "cache", "server", "main", "master", "primary");

  /** The name of each workload, followed by the images of a stateful set. */
  private final Map<Workload, String> descriptions = new LinkedHashMap<>();

  private final Map<String, List<Workload>> byName;
  private final Set<Workload> scraped = new HashSet<>();

  KnownWorkloads(Inventory inventory, ServerQueries server) throws DraftException {
    Map<String, List<Sample>> answers = server.askAll(List.of(WORKLOADS, IMAGES));
    for (Sample sample : answers.getOrDefault(WORKLOADS, List.of())) {
      Workload.describedBy(sample.labels()).ifPresent(one -> descriptions.put(one, one.name()));
    }
    for (Sample sample : answers.getOrDefault(IMAGES, List.of())) {
      String image =
          sample.labels().value("image").replaceFirst(".*/", "").replaceFirst("[:@].*", "");
      Workload.ofPod(sample.labels())
          .ifPresent(one -> descriptions.computeIfPresent(one, (same, text) -> text + "-" + image));
    }
    byName = descriptions.keySet().stream().collect(Collectors.groupingBy(Workload::name));
    inventory.targets().forEach(one -> Workload.ofPod(one.labels()).ifPresent(scraped::add));
  }

  /** Returns the workloads of a name, in all namespaces. */
  List<Workload> named(String name) {
    return byName.getOrDefault(name, List.of());
  }

  static boolean isExporter(Workload workload) {
    return workload.is(Workload.DEPLOYMENT) && workload.name().contains("-exporter");
  }

  /** Returns the workload that a target measures: its own, unless it is a separate exporter. */
  Optional<Workload> measuredBy(Target target) {
    return Workload.ofPod(target.labels())
        .flatMap(one -> isExporter(one) ? behind(one) : Optional.of(one))
        .filter(descriptions::containsKey);
  }

  /** The exporter "postgres" may watch a managed database, and not "wiki-postgres" beside it. */
  private static boolean namesAnotherOwner(Workload workload, List<String> words) {
    return Stream.of(workload.name().split("-", -1))
        .anyMatch(
            own ->
                !STORE_WORDS.contains(own)
                    && !own.equals(workload.namespace())
                    && words.stream().noneMatch(own::startsWith));
  }

  /** Returns the only unscraped workload in the namespace of an exporter that fits its name. */
  private Optional<Workload> behind(Workload exporter) {
    List<String> words =
        Stream.of(exporter.name().split("-", -1))
            .filter(word -> !EXPORTER_WORDS.contains(word))
            .toList();
    if (words.isEmpty()) {
      return Optional.empty();
    }
    Predicate<Workload> isBeside =
        one -> one.namespace().equals(exporter.namespace()) && !scraped.contains(one);
    List<Workload> similar =
        descriptions.keySet().stream()
            .filter(isBeside)
            .filter(one -> one.is(Workload.STATEFUL_SET) && !namesAnotherOwner(one, words))
            .filter(
                one ->
                    words.stream()
                        .allMatch(word -> ("-" + descriptions.get(one)).contains("-" + word)))
            .toList();
    return similar.size() == 1
        ? Optional.of(similar.get(0))
        : named(String.join("-", words)).stream().filter(isBeside).findFirst();
  }
}
