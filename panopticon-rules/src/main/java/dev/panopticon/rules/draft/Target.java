package dev.panopticon.rules.draft;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.machine.MachineNames;
import dev.panopticon.core.sample.Labels;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An instance that is scraped, or that pushes its samples.
 *
 * @param job its job
 * @param labels the labels of the series that shows its presence
 * @param host the value of the {@linkplain MachineLabel machine label}; empty if it has none
 * @param state what the server knows of it
 */
record Target(Job job, Labels labels, String host, State state) {
  private static final List<String> POD_LABELS =
      List.of("pod", "kubernetes_pod_name", "k8s_pod_name", "k8s.pod.name");

  private static final Pattern OF_DEPLOYMENT = Pattern.compile("(.+)-[a-z0-9]+-[a-z0-9]{5}");

  /** The hash of a replica set has no vowels, so "exporter" in node-exporter-x2x4b is none. */
  private static final Pattern OF_DAEMON_SET =
      Pattern.compile(".+-[a-z]*[aeiou][a-z]*-[a-z0-9]{5}");

  private static final Pattern OF_STATEFUL_SET = Pattern.compile("(.+)-[0-9]{1,4}");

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
    return POD_LABELS.stream().anyMatch(label -> !labels.value(label).isEmpty());
  }

  String namespace() {
    return Coverage.first(Coverage.NAMESPACE, labels);
  }

  /** Returns the owner of a pod as kubectl names it, or an empty string if its name shows none. */
  String workload() {
    Matcher pod = OF_DEPLOYMENT.matcher(Coverage.first(POD_LABELS, labels));
    if (pod.matches()) {
      return "deploy/" + pod.group(1);
    }
    return pod.usePattern(OF_STATEFUL_SET).matches() ? "statefulset/" + pod.group(1) : "";
  }

  boolean mayBeOfDaemonSet() {
    return OF_DAEMON_SET.matcher(Coverage.first(POD_LABELS, labels)).matches();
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
