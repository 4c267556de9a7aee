package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The template and the targets by which one workload is rated.
 *
 * @param template the id of its template
 * @param isBasic whether no template fits, so that this one only lends its checks on scrapes and
 *     pods
 * @param unused the counters of its template that it is known to lack
 * @param further its other counters
 * @param sidecars the exporters in its pods, beside the application
 * @param workloads its deployments, stateful sets and other controllers
 * @param canaries the deployments that users can do without, whatever their names say
 * @param job the job of its targets, or an empty string if it has none
 * @param where the labels that select its targets within the job
 * @param size the number of its instances, if its template expects a fixed number; otherwise 0
 * @param team the label by which its alerts are routed; an empty string if it has none
 */
record WorkloadChoice(
    WorkloadName name,
    String template,
    boolean isBasic,
    Set<String> unused,
    List<Further> further,
    List<Sidecar> sidecars,
    FoundWorkload.State state,
    Set<Workload> workloads,
    Set<String> canaries,
    String job,
    Map<String, Set<String>> where,
    int size,
    String team,
    Optional<FoundWorkload.OnDocker> docker) {

  /**
   * Requests whose failures the main template does not count: those of another counter, or of the
   * job of another variant, such as {@code cart-green}.
   *
   * @param prefix the start of the ids of its checks
   */
  record Further(String prefix, String template, String job) {}

  /**
   * A web server or runtime, such as Apache, Envoy or PHP-FPM. Its template only adds checks.
   *
   * @param where the labels that select its targets within the job
   */
  record Sidecar(String template, String job, Map<String, Set<String>> where) {}

  /** The primary and the replicas of a store are rated as one, under the name of the first. */
  WorkloadChoice together(WorkloadChoice other) {
    Map<String, Set<String>> both = new TreeMap<>();
    Stream.of(where, other.where)
        .forEach(labels ->
            labels.forEach((label, values) ->
                both.computeIfAbsent(label, key -> new TreeSet<>()).addAll(values)));
    return new WorkloadChoice(
        name,
        template,
        isBasic,
        Set.of(),
        further,
        sidecars,
        state,
        Stream.concat(workloads.stream(), other.workloads.stream()).collect(Collectors.toSet()),
        canaries,
        job,
        both,
        size + other.size,
        team,
        docker);
  }

  /** Returns the choice that it would be if a sidecar were its only scrape. */
  WorkloadChoice onlyWith(Sidecar sidecar) {
    return new WorkloadChoice(
        name,
        sidecar.template,
        false,
        Set.of(),
        List.of(),
        List.of(),
        state,
        workloads,
        canaries,
        sidecar.job,
        sidecar.where,
        0,
        team,
        docker);
  }

  /** Returns a copy with other names. */
  WorkloadChoice with(UnaryOperator<String> rename) {
    return new WorkloadChoice(
        new WorkloadName(rename.apply(name.namespace()), rename.apply(name.name())),
        template,
        isBasic,
        unused,
        further.stream()
            .map(one -> new Further(one.prefix, one.template, rename.apply(one.job)))
            .toList(),
        sidecars.stream()
            .map(
                one -> new Sidecar(one.template, rename.apply(one.job), renamed(one.where, rename)))
            .toList(),
        state,
        workloads.stream()
            .map(one ->
                new Workload(rename.apply(one.namespace()), one.kind(), rename.apply(one.name())))
            .collect(Collectors.toSet()),
        canaries,
        rename.apply(job),
        renamed(where, rename),
        size,
        rename.apply(team),
        docker);
  }

  /** Returns labels with other values. The wildcard after the name of a workload stays. */
  static Map<String, Set<String>> renamed(
      Map<String, Set<String>> labels, UnaryOperator<String> rename) {
    Map<String, Set<String>> all = new TreeMap<>();
    labels.forEach((label, values) -> {
      Set<String> own = all.computeIfAbsent(label, key -> new LinkedHashSet<>());
      for (String value : values) {
        String ending = value.endsWith(PodNames.WILDCARD) ? PodNames.WILDCARD : "";
        own.add(rename.apply(value.substring(0, value.length() - ending.length())) + ending);
      }
    });
    return all;
  }

  /** Returns whether its checks read the targets of a job. */
  boolean reads(String other) {
    return job.equals(other)
        || further.stream().anyMatch(one -> one.job.equals(other))
        || sidecars.stream().anyMatch(one -> one.job.equals(other));
  }

  /** Returns whether it has a deployment, or a stateful set. */
  boolean has(String kind) {
    return workloads.stream().anyMatch(one -> one.is(kind));
  }

  /**
   * Returns whether it has a stateful set, what the operator of a store has instead, or the image
   * of a store.
   */
  boolean mayKeepData() {
    return Stream.of(Workload.STATEFUL_SET, "cluster", "strimzipodset").anyMatch(this::has)
        || docker.filter(FoundWorkload.OnDocker::isStore).isPresent();
  }

  boolean isRemoved() {
    return !state.isWanted();
  }

  /**
   * Returns whether it is removed or has just returned, so that it need not have its usual traffic.
   */
  boolean wasRemoved() {
    return state != FoundWorkload.State.WANTED;
  }
}
