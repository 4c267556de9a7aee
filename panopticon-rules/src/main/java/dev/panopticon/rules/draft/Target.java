package dev.panopticon.rules.draft;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.machine.MachineNames;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.text.PodNames;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * An instance that is scraped, or that pushes its samples.
 *
 * @param job its job
 * @param labels the labels of the series that shows its presence
 * @param host the value of the {@linkplain MachineLabel machine label}; empty if it has none
 * @param state what the server knows of it
 */
record Target(Job job, Labels labels, String host, State state) {

  enum State {
    UP,
    /** Its last scrape failed. */
    DOWN,
    /** Its samples stopped within the last hour, and nothing says that it was removed. */
    SILENT,
    /** It was removed, or its samples stopped earlier. */
    GONE
  }

  Target in(Job other) {
    return new Target(other, labels, host, state);
  }

  String instance() {
    return labels.value("instance");
  }

  /** Returns the values that distinguish this target from all others. */
  List<String> identity() {
    return List.of(job.label(), labels.value("exported_job"), instance(), host);
  }

  /** Returns its name for the user. */
  String name() {
    String name = host.isEmpty() ? instance() : host;
    return name.isEmpty() ? job.name() : name;
  }

  /** Returns whether it is a pod, which comes and goes with releases. */
  boolean isPod() {
    return !pod().isEmpty();
  }

  String pod() {
    return Coverage.first(PodNames.LABELS, labels);
  }

  String namespace() {
    return Coverage.first(Coverage.NAMESPACE, labels);
  }

  /**
   * Returns the name of its workload, without an ending such as -canary; empty if that is not
   * known.
   */
  String workloadName() {
    return Workload.ofPod(labels).isPresent() ? PodNames.stem(pod()) : "";
  }

  /** Returns the value that selects the pods of its workload, or else its own pod. */
  String podPattern() {
    return workloadName().isEmpty() ? pod() : workloadName() + PodNames.WILDCARD;
  }

  /** Returns the workload that all targets belong to. */
  static Optional<Workload> workload(List<Target> targets) {
    List<Optional<Workload>> all =
        targets.stream().map(one -> Workload.ofPod(one.labels())).distinct().toList();
    return all.size() == 1 ? all.get(0) : Optional.empty();
  }

  static List<String> values(List<Target> targets, Function<Target, String> value) {
    return targets.stream().map(value).distinct().sorted().toList();
  }

  /** Returns the value that all targets have, unless it is empty. */
  static Optional<String> common(List<Target> targets, Function<Target, String> value) {
    List<String> values = values(targets, value);
    return values.stream().findFirst().filter(one -> values.size() == 1 && !one.isEmpty());
  }

  boolean isUp() {
    return state == State.UP;
  }

  /** Returns whether the server has current samples of it, even if only of failed scrapes. */
  boolean isCurrent() {
    return state == State.UP || state == State.DOWN;
  }

  /** Returns the machine: its name without the port and, unless it is an address, the domain. */
  String machine() {
    return instance().contains("://") ? instance() : MachineNames.shortName(name());
  }

  /** Returns whether the target is on the host of an address, including its domain. */
  boolean isOn(String address) {
    return MachineNames.host(name()).equals(MachineNames.host(address));
  }

  /** Returns the host and port of a URL. Other strings are returned unchanged. */
  static String addressOf(String url) {
    return url.replaceFirst("^[a-z]+://(?:[^/@]*@)?([^/?#]*).*", "$1");
  }
}
