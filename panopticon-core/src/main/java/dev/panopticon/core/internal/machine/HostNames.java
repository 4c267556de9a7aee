package dev.panopticon.core.internal.machine;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the machines behind the hosts of targets. Under Docker, a host is often an overlay address
 * or the name of a service. Immutable.
 */
public final class HostNames {
  private static final String NAME = "nodename";
  private static final String NODE_ID = "node_id";
  private static final String NODE_OF_TASK = "container_label_com_docker_swarm_node_id";
  private static final String SERVICE = "container_label_com_docker_compose_service";

  /** The query for the facts of the last day. Those that still hold are 1, and the others 0. */
  public static final String QUERY =
      String.join(
          " or ",
          facts("node_uname_info", NAME),
          facts("swarm_node_info or node_meta", NODE_ID),
          facts("container_last_seen", NODE_OF_TASK + ", " + SERVICE));

  /** An exporter in a container reports the container's id, unless it is given a host name. */
  private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{12}");

  /** The names of a site about which nothing is known. */
  public static final HostNames NONE = new HostNames(List.of());

  private final List<Sample> facts;
  private final Map<String, String> reported = new HashMap<>();
  private final Map<String, String> machineByHost = new HashMap<>();
  private final Map<String, String> shown = new HashMap<>();

  private HostNames(List<Sample> facts) {
    this.facts = facts;
    readReportedNames();
    joinSwarmNodes();
    shown.putAll(machineByHost);
    nameComposeAgents();
  }

  /** Reads the answer to the {@link #QUERY}, if the rules have it. */
  public static HostNames in(Snapshot snapshot, Optional<Query> query) {
    return query.map(snapshot::answer).orElse(null) instanceof Answer.Samples found
        ? new HostNames(found.samples())
        : NONE;
  }

  private static String facts(String series, String labels) {
    String present = "group by (instance, %s) (%s)".formatted(labels, series);
    return "%1$s or 0 * last_over_time((%1$s)[1d:5m])".formatted(present);
  }

  private void readReportedNames() {
    reported.putAll(valueByHost(NAME));
    // Clones of one image may all have the same name. An exporter that has moved is no clone.
    Map<String, Set<String>> present = new HashMap<>();
    with(NAME)
        .filter(one -> one.value() == 1)
        .forEach(one -> add(present, one.labels().value(NAME), host(one)));
    reported
        .values()
        .removeIf(name ->
            CONTAINER_ID.matcher(name).matches()
                || present.getOrDefault(name, Set.of()).size() > 1);
    machineByHost.putAll(reported);
    machineByHost.keySet().removeIf(host -> !Addresses.isIp(host));
  }

  /** The engine, the node exporter and cAdvisor of a node may each have another address. */
  private void joinSwarmNodes() {
    Map<String, Set<String>> hostsByNode = new TreeMap<>();
    for (String label : List.of(NODE_ID, NODE_OF_TASK)) {
      valueByHost(label).forEach((host, node) -> add(hostsByNode, node, host));
    }
    for (Set<String> hosts : hostsByNode.values()) {
      Stream.concat(
              hosts.stream().flatMap(host -> Stream.ofNullable(machineByHost.get(host))),
              hosts.stream().filter(host -> !Addresses.isIp(host)))
          .findFirst()
          .ifPresent(name ->
              hosts.stream()
                  .filter(Addresses::isIp)
                  .forEach(host -> machineByHost.putIfAbsent(host, name)));
    }
  }

  /** The name of a service resolves only on its own machine, so Prometheus runs there too. */
  private void nameComposeAgents() {
    Map<String, Set<String>> servicesByAgent = new HashMap<>();
    with(SERVICE).forEach(one -> add(servicesByAgent, host(one), one.labels().value(SERVICE)));
    servicesByAgent.forEach((agent, services) -> {
      if (services.contains(agent)) {
        Optional<String> exporter = services.stream().filter(reported::containsKey).findFirst();
        String name = exporter.map(reported::get).orElse("localhost");
        shown.put(agent, name);
        exporter.ifPresent(host -> shown.put(host, name));
      }
    });
  }

  /** Addresses are used again, so the past counts only for one without a present value. */
  private Map<String, String> valueByHost(String label) {
    Set<String> present = new HashSet<>();
    with(label).filter(one -> one.value() == 1).forEach(one -> present.add(host(one)));
    Map<String, Set<String>> values = new HashMap<>();
    with(label)
        .filter(one -> one.value() == 1 || !present.contains(host(one)))
        .forEach(one -> add(values, host(one), one.labels().value(label)));
    return values.entrySet().stream()
        .filter(one -> one.getValue().size() == 1)
        .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().iterator().next()));
  }

  private Stream<Sample> with(String label) {
    return facts.stream().filter(one -> !one.labels().value(label).isEmpty());
  }

  private static String host(Sample sample) {
    return Addresses.withoutPort(sample.labels().value("instance"));
  }

  private static void add(Map<String, Set<String>> sets, String key, String value) {
    sets.computeIfAbsent(key, first -> new TreeSet<>()).add(value);
  }

  /** Returns the name of the machine at each IP address. */
  Map<String, String> machineByHost() {
    return Map.copyOf(machineByHost);
  }

  /** Returns the names that messages use in place of hosts. */
  public Map<String, String> shown() {
    return Collections.unmodifiableMap(shown);
  }

  /** Returns the hosts at which a machine has reported its name. */
  Set<String> exporters() {
    return Set.copyOf(reported.keySet());
  }

  /** Returns for each node of a swarm the addresses that its cAdvisor has had. */
  Collection<Set<String>> swarmAgents() {
    Map<String, Set<String>> byNode = new HashMap<>();
    with(NODE_OF_TASK)
        .forEach(
            one -> add(byNode, one.labels().value(NODE_OF_TASK), one.labels().value("instance")));
    return byNode.values();
  }
}
