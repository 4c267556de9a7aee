package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.words.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the workload that a pod or a target belongs to. The owner that Kubernetes names comes
 * first. It is not read for deployments and stateful sets, whose pods are always named after them.
 */
public final class Owners {

  /** Kubernetes cuts the prefix of a generated name to this length. */
  private static final int MAX_PREFIX = 58;

  private static final Pattern OF_REPLICA_SET = Pattern.compile(PodNames.HASH + "-[a-z0-9]{5}");
  private static final Pattern OF_STATEFUL_SET = Pattern.compile("[0-9]+");
  private static final Pattern OF_OTHERS = Pattern.compile("[0-9]+|[^aeiou-]{5}");

  private final Map<WorkloadName, List<Workload>> listed = new HashMap<>();
  private final Controllers controllers;

  /** Takes the workloads that Kubernetes lists. */
  public Owners(Collection<Workload> listed) {
    this(listed, Controllers.NONE);
  }

  Owners(Collection<Workload> listed, Controllers controllers) {
    this.controllers = controllers;
    listed.stream()
        .sorted(Comparator.comparing(Workload::kind))
        .forEach(one ->
            this.listed
                .computeIfAbsent(
                    new WorkloadName(one.namespace(), one.name()), name -> new ArrayList<>())
                .add(one));
  }

  /** Returns whether kube-state-metrics counts the wanted and the ready pods of a workload. */
  public static boolean isCounted(Workload workload) {
    return workload.is(Workload.DEPLOYMENT) || workload.is(Workload.STATEFUL_SET);
  }

  /** Returns whether a workload only exports the metrics of something else. */
  public static boolean isExporter(Workload workload) {
    return workload.is(Workload.DEPLOYMENT) && workload.name().matches(Words.EXPORTER_DEPLOYMENTS);
  }

  /** Returns all workloads. */
  public List<Workload> workloads() {
    return listed.values().stream().flatMap(List::stream).toList();
  }

  /** Returns the targets of each workload that has any. */
  public Map<WorkloadName, List<Target>> group(List<Target> targets) {
    Map<WorkloadName, List<Target>> all = new HashMap<>();
    for (Target target : targets) {
      of(target.labels())
          .map(WorkloadName::of)
          .ifPresent(name -> all.computeIfAbsent(name, key -> new ArrayList<>()).add(target));
    }
    return all;
  }

  /** Returns whether a target is a pod of no listed workload, and no run of a cron job. */
  public boolean isUnowned(Target target) {
    return !target.pod().isEmpty()
        && of(target.labels()).isEmpty()
        && !PodNames.isOfCronJob(target.pod());
  }

  /** Returns the workload of a series. */
  public Optional<Workload> of(Labels series) {
    return decide(series).only();
  }

  /**
   * Returns the workload of a series with the reason. One that names no pod belongs to the namesake
   * of its Service or application.
   */
  public Decision<Workload> decide(Labels series) {
    String namespace = Coverage.first(Conventions.NAMESPACE_LABELS, series);
    String pod = Coverage.first(PodNames.LABELS, series);
    if (pod.isEmpty()) {
      String name = Coverage.first(Conventions.APPLICATION_LABELS, series);
      return decision(
          Stream.of(name, Ending.SERVICE.strip(name))
              .flatMap(one -> named(namespace, one))
              .findFirst(),
          Basis.NAME);
    }
    Optional<Workload> owner = controllers.ofPod(namespace, pod);
    return owner.isPresent()
        ? decision(
            owner.filter(one -> named(namespace, one.name()).anyMatch(one::equals)), Basis.OWNER)
        : decision(byPodName(namespace, pod), Basis.POD_NAME);
  }

  private static Decision<Workload> decision(Optional<Workload> found, Basis basis) {
    return found.map(one -> new Decision<>(List.of(one), basis.reason())).orElseGet(Decision::none);
  }

  private Stream<Workload> named(String namespace, String name) {
    return listed.getOrDefault(new WorkloadName(namespace, name), List.of()).stream();
  }

  private static boolean mayHave(Workload owner, String ending, boolean isCut) {
    return switch (owner.kind()) {
      case Workload.STATEFUL_SET -> OF_STATEFUL_SET.matcher(ending).matches();
      case Workload.DEPLOYMENT, Controllers.ROLLOUT ->
          OF_REPLICA_SET.matcher(ending).matches() || (isCut && !ending.contains("-"));
      default -> OF_OTHERS.matcher(ending).matches();
    };
  }

  private Optional<Workload> byPodName(String namespace, String pod) {
    boolean isCut = pod.length() == MAX_PREFIX + 5;
    Optional<Workload> ofLongName =
        isCut
            ? listed.values().stream()
                .flatMap(List::stream)
                .filter(one ->
                    one.namespace().equals(namespace)
                        && one.name().startsWith(pod.substring(0, MAX_PREFIX)))
                .min(Comparator.comparing(Workload::name))
            : Optional.empty();
    if (ofLongName.isPresent()) {
      return ofLongName;
    }
    for (int at = pod.lastIndexOf('-');
        at > 0 && !PodNames.isOfCronJob(pod);
        at = pod.lastIndexOf('-', at - 1)) {
      String rest = pod.substring(at + 1);
      Optional<Workload> owner =
          named(namespace, pod.substring(0, at))
              .filter(one -> mayHave(one, rest, isCut))
              .findFirst();
      if (owner.isPresent()) {
        return owner;
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Owners owners
        && listed.equals(owners.listed)
        && controllers.equals(owners.controllers);
  }

  @Override
  public int hashCode() {
    return listed.hashCode();
  }
}
