package dev.panopticon.rules.draft;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.machine.Addresses;
import dev.panopticon.core.sample.Sample;
import java.util.HashMap;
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
  private static final String SERVERS =
      "count by (job, instance, server) (last_over_time(pg_settings_max_connections[1h]))";
  private static final Map<String, String> SYSTEMS =
      Map.of("pg", "postgres", "postgresql", "postgres", "mysqld", "mysql", "mongodb", "mongo");

  /** The endings by which the name of a Service differs from that of its workload. */
  private static final String SERVICE_ENDING = "-(headless|hl|svc|service)$";

  private static final Set<String> EXPORTER_WORDS = Set.of("prometheus", "metrics", "exporter");
  private static final Set<String> STORE_WORDS =
      Set.of("db", "database", "cache", "server", "main", "master", "primary");

  /** The name of each workload, followed by the images of a stateful set. */
  private final Map<Workload, String> descriptions = new LinkedHashMap<>();

  private final Map<String, List<Workload>> byName;
  private final Set<Workload> scraped = new HashSet<>();

  /** The address of the server that an exporter names, by its job and instance. */
  private final Map<List<String>, String> servers = new HashMap<>();

  KnownWorkloads(Inventory inventory, ServerQueries server) throws DraftException {
    Map<String, List<Sample>> answers = server.askAll(List.of(WORKLOADS, IMAGES, SERVERS));
    answers
        .getOrDefault(SERVERS, List.of())
        .forEach(one -> servers.put(Inventory.key(one.labels()), one.labels().value("server")));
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
    return workload.is(Workload.DEPLOYMENT) && workload.name().matches(".*exporter.*|.+-metrics");
  }

  /** Returns the workload that a target measures: its own, unless it is a separate exporter. */
  Optional<Workload> measuredBy(Target target) {
    return Workload.ofPod(target.labels())
        .flatMap(own -> isExporter(own) ? behind(own, target) : Optional.of(own))
        .filter(descriptions::containsKey);
  }

  /** An address says more than a name. One that is outside the cluster rules out all workloads. */
  private Optional<Workload> behind(Workload exporter, Target target) {
    String address =
        Stream.of(
                servers.getOrDefault(Inventory.key(target.labels()), ""),
                target.labels().value("target"))
            .filter(one -> one.contains(":"))
            .findFirst()
            .orElse(target.instance().contains("://") ? target.instance() : "");
    String host = Addresses.withoutPort(Target.addressOf(address));
    if (Calls.isExternal(host)) {
      return Optional.empty();
    }
    String[] parts = host.split("\\.", -1);
    String namespace =
        parts.length > 1 && !host.matches("[0-9.]+") ? parts[1] : exporter.namespace();
    Predicate<Workload> isThere = one -> one.namespace().equals(namespace);
    return named(parts[0].replaceFirst(SERVICE_ENDING, "")).stream()
        .filter(isThere)
        .findFirst()
        .or(() -> byName(exporter, isThere))
        .or(() -> byName(exporter, one -> host.isEmpty()));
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

  /** Returns the only unscraped workload among some that fits the name of an exporter. */
  private Optional<Workload> byName(Workload exporter, Predicate<Workload> among) {
    List<String> words =
        Stream.of(exporter.name().split("-", -1))
            .filter(word -> !EXPORTER_WORDS.contains(word))
            .toList();
    if (words.isEmpty()) {
      return Optional.empty();
    }
    List<Workload> candidates =
        descriptions.keySet().stream().filter(among).filter(one -> !scraped.contains(one)).toList();
    List<String> spelledOut = words.stream().map(word -> SYSTEMS.getOrDefault(word, word)).toList();
    return only(candidates.stream()
            .filter(one -> one.is(Workload.STATEFUL_SET) && fits(one, spelledOut)))
        .or(
            () ->
                only(
                    candidates.stream().filter(one -> one.name().equals(String.join("-", words)))));
  }

  private boolean fits(Workload workload, List<String> words) {
    String text = "-" + workload.namespace() + "-" + descriptions.get(workload);
    return !namesAnotherOwner(workload, words)
        && words.stream().anyMatch(descriptions.getOrDefault(workload, "")::contains)
        && words.stream().allMatch(word -> text.contains("-" + word));
  }

  private static Optional<Workload> only(Stream<Workload> workloads) {
    List<Workload> all = workloads.toList();
    return all.size() == 1 ? Optional.of(all.get(0)) : Optional.empty();
  }
}
