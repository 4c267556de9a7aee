package dev.panopticon.core.internal.machine;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Reads from samples the names of the nodes, their targets that are down, and signs of life. */
public final class NodeSamples {
  /** The label by which Kubernetes, Consul and others name a node. */
  public static final String NODE = "node";

  private final Map<String, String> nodeByHost = new HashMap<>();
  private final Map<String, Address> addresses = new HashMap<>();
  private final MachineNames names;
  private final Map<String, String> podByHost;
  private final Set<String> withStrandedPods = new HashSet<>();
  private final Set<String> cutOff = new HashSet<>();
  private final Set<String> notReady = new HashSet<>();
  private final Set<String> scraped = new HashSet<>();
  private final Set<String> answering = new HashSet<>();
  private final Set<String> machines = new HashSet<>();
  private final Set<String> withoutAgent = new HashSet<>();
  private final Map<String, Integer> downTargets = new HashMap<>();

  /** The job and instance of each failed probe. Its samples show only that the prober runs. */
  private final Set<List<String>> failedProbes = new HashSet<>();

  /** The evidence for one value of the host label. */
  private static final class Address {
    /** The job and instance of each target that is down. */
    private final Set<List<String>> down = new HashSet<>(0);

    private boolean hasScrapedSample;
  }

  /**
   * Reads the samples.
   *
   * @param declared the names of machines that the rules expect, which need not have samples
   * @param hostNames what machines report about themselves
   */
  public NodeSamples(
      Snapshot snapshot,
      Collection<Query> queries,
      String hostLabel,
      Set<String> declared,
      UnreadyPods pods,
      HostNames hostNames) {
    nodeByHost.putAll(hostNames.machineByHost());
    podByHost = PodHosts.in(snapshot, queries, hostLabel);
    for (Labels pod : pods.stranded()) {
      String address = pod.value(Conventions.POD_ADDRESS_LABEL);
      if (!address.isEmpty()) {
        nodeByHost.put(address.contains(":") ? "[" + address + "]" : address, pod.value(NODE));
      }
    }
    List<SampleList> answers = new ArrayList<>();
    for (Query query : new LinkedHashSet<>(queries)) {
      if (snapshot.answer(query) instanceof Answer.Samples answer) {
        answers.add(SampleList.copyOf(answer.samples()));
      }
    }
    answers.forEach(this::readFailedProbes);
    Set<String> reported = new HashSet<>();
    Set<String> reportedNotReady = new HashSet<>();
    for (SampleList samples : answers) {
      for (int i = 0; i < samples.size(); i++) {
        reported.add(samples.label(i, NODE));
        String metric = samples.label(i, Labels.NAME);
        if (metric.equals("up")) {
          readTarget(samples.labels(i), samples.value(i), hostLabel);
        } else if (metric.equals(Conventions.NODE_CONDITION) && saysNotReady(samples, i)) {
          reportedNotReady.add(samples.label(i, NODE));
        }
      }
    }
    answers.forEach(samples -> readSignsOfLife(samples, hostLabel));

    Set<String> hosts = new HashSet<>();
    addresses.keySet().forEach(address -> hosts.add(Addresses.withoutPort(address)));
    Set<String> all = new HashSet<>(hosts);
    reported.addAll(declared);
    reported.forEach(name -> all.add(Addresses.withoutPort(name)));
    names = new MachineNames(all, hosts);

    pods.stranded().forEach(pod -> withStrandedPods.add(name(pod.value(NODE))));
    reportedNotReady.forEach(node -> notReady.add(name(node)));
    notReady.retainAll(withStrandedPods);
    addresses.remove("");
    addresses.forEach((text, one) -> downTargets.merge(name(text), one.down.size(), Integer::sum));
    // A computed value, such as a rate, outlives its node by minutes.
    addresses.forEach((text, address) -> {
      if (address.hasScrapedSample || !address.down.isEmpty()) {
        scraped.add(name(text));
      }
      if (address.hasScrapedSample || downTargets(name(text)) == 0) {
        answering.add(name(text));
      }
    });
    pods.cutOff().forEach(node -> cutOff.add(name(node)));
    answering.removeAll(cutOff);
    readPastMachines(hostNames);
  }

  private static boolean saysNotReady(SampleList conditions, int index) {
    return conditions.value(index) == 0
        && conditions.label(index, "condition").equals("Ready")
        && conditions.label(index, "status").equals("true");
  }

  /**
   * Swarm drops the targets of a lost node. Nothing may tie a cAdvisor to the name of its machine,
   * so the silent machines have lost theirs if just as many cAdvisors are gone.
   */
  private void readPastMachines(HostNames hostNames) {
    hostNames.exporters().forEach(host -> machines.add(name(host)));
    answering.removeIf(node -> machines.contains(node) && !scraped.contains(node));
    List<String> silent = machines.stream().filter(node -> !answering.contains(node)).toList();
    List<Set<String>> goneAgents =
        hostNames.swarmAgents().stream()
            .filter(agent -> agent.stream().noneMatch(one -> address(one).hasScrapedSample))
            .toList();
    if (goneAgents.size() == silent.size()) {
      withoutAgent.addAll(silent);
    }
    if (withoutAgent.size() == 1) {
      goneAgents.get(0).stream()
          .map(Addresses::withoutPort)
          .filter(host -> !scraped.contains(host) || !answering.contains(host))
          .forEach(host -> nodeByHost.putIfAbsent(host, silent.get(0)));
    }
  }

  private void readFailedProbes(SampleList samples) {
    for (int i = 0; i < samples.size(); i++) {
      if (samples.value(i) == 0
          && samples.label(i, Labels.NAME).equals(Conventions.PROBE_SUCCESS)) {
        failedProbes.add(target(samples.labels(i)));
      }
    }
  }

  private static List<String> target(Labels labels) {
    return List.of(labels.value("job"), labels.value("instance"));
  }

  private void readTarget(Labels labels, double up, String hostLabel) {
    String host = Addresses.withoutPort(labels.value(hostLabel));
    if (!host.isEmpty() && !labels.value(NODE).isEmpty()) {
      nodeByHost.put(host, Addresses.withoutPort(labels.value(NODE)));
    }
    Address address = address(labels.value(hostLabel));
    if (up == 0) {
      address.down.add(target(labels));
    } else if (!failedProbes.contains(target(labels))) {
      address.hasScrapedSample = true;
    }
  }

  /**
   * A sample that lingers from a target that is down is no sign of life. Those of cAdvisor also
   * outlive a target that discovery has dropped.
   */
  private void readSignsOfLife(SampleList samples, String hostLabel) {
    for (int i = 0; i < samples.size(); i++) {
      Address address = address(samples.label(i, hostLabel));
      String metric = samples.label(i, Labels.NAME);
      if (!address.hasScrapedSample && !metric.isEmpty() && !metric.startsWith("container_")) {
        String instance = samples.label(i, "instance");
        address.hasScrapedSample =
            !failedProbes.contains(target(samples.labels(i)))
                && address.down.stream().noneMatch(target -> target.get(1).equals(instance));
      }
    }
  }

  private Address address(String text) {
    return addresses.computeIfAbsent(text, key -> new Address());
  }

  /** Returns the one name of a node, for any of its names and addresses. */
  public String name(String address) {
    String host = Addresses.withoutPort(address);
    return names.machine(nodeByHost.getOrDefault(host, host));
  }

  /**
   * Returns a function that gives a host the same name as the chosen node that it belongs to. A
   * node includes its pods, but the address of one pod does not stand for its node.
   *
   * @param chosen names as a user wrote them, which need not be spelled as in the samples
   */
  public UnaryOperator<String> naming(Collection<String> chosen) {
    Map<String, String> found = new HashMap<>();
    chosen.forEach(name -> found.computeIfAbsent(name, names::find));
    Set<String> machines = Set.copyOf(found.values());
    return host -> {
      String machine = found.getOrDefault(host, names.machine(host));
      String node = names.machine(nodeByHost.getOrDefault(host, host));
      return !machines.contains(machine) && machines.contains(node) ? node : machine;
    };
  }

  /** Returns the name of each pod by its host. */
  public Map<String, String> pods() {
    return podByHost;
  }

  /** Returns the machines that have reported their names in the last day. */
  public Set<String> machines() {
    return machines;
  }

  /** Returns whether a node of a swarm has lost its cAdvisor as well as its node exporter. */
  public boolean hasLostAgent(String node) {
    return withoutAgent.contains(node);
  }

  /** Returns whether a node has a target or a scraped sample. */
  public boolean isScraped(String node) {
    return scraped.contains(node);
  }

  /** Returns whether a Kubernetes node is not ready, or has only just stopped answering. */
  public boolean hasStrandedPods(String node) {
    return withStrandedPods.contains(node);
  }

  /** Returns whether a Kubernetes node runs, but its pods cannot be reached. */
  public boolean isCutOff(String node) {
    return cutOff.contains(node);
  }

  /** Returns the nodes with pods that Kubernetes does not call ready. */
  public Set<String> notReady() {
    return notReady;
  }

  /** Returns the nodes that give a sign of life. */
  public Set<String> answering() {
    return answering;
  }

  /** Returns the number of a node's targets whose {@code up} is 0. */
  public int downTargets(String node) {
    return downTargets.getOrDefault(node, 0);
  }
}
