package dev.panopticon.core.insight;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.machine.MachineNames;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Replicas;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * The nodes that each sample of a snapshot belongs to: its host, and the node that a check
 * identifies by another label.
 *
 * <p>So if reports by other hosts make up a node's vote, they disappear with that node, and it
 * becomes silent. A machine with two names is one node. Not thread-safe.
 */
final class SampleNodes {
  private final String hostLabel;
  private final Replicas replicas;
  private final MachineNames machines;
  private final NodeIndex places;

  /** For each query a column of hosts, and one for each other label that names voters. */
  private final Map<Query, List<Address[]>> columns = new HashMap<>();

  /** The nodes in each column. Many queries share one column. */
  private final IdentityHashMap<Address[], BitSet> nodesByColumn = new IdentityHashMap<>();

  /** The value of a label. All samples that have it share one, so its node is looked up once. */
  private static final class Address {
    private final String text;
    private final String name;
    private boolean isHost;

    /** The place of its node; none for an empty label. */
    private List<Integer> node = List.of();

    Address(String text) {
      this.text = text;
      this.name = Voters.host(text);
    }
  }

  /**
   * Reads the answers to all queries of a cluster.
   *
   * @param named the names that the caller uses for nodes, in addition to those in samples
   */
  SampleNodes(Cluster cluster, Snapshot snapshot, Set<String> named) {
    this.hostLabel = cluster.hostLabel();
    this.replicas = snapshot.replicas();
    Collection<Address> addresses = readColumns(cluster, snapshot);
    addresses.removeIf(address -> address.name.isEmpty());
    Set<String> names = new HashSet<>(named);
    Set<String> hosts = new HashSet<>();
    for (Address address : addresses) {
      names.add(address.name);
      if (address.isHost) {
        hosts.add(address.name);
      }
    }
    this.machines = new MachineNames(names, hosts);
    this.places =
        new NodeIndex(
            addresses.stream().map(a -> machines.machine(a.name)).sorted().distinct().toList());
    addresses.forEach(a -> a.node = List.of(places.place(machines.machine(a.name))));
  }

  private Collection<Address> readColumns(Cluster cluster, Snapshot snapshot) {
    Map<String, Address> addresses = new LinkedHashMap<>();
    Map<String, Address[]> lastColumns = new HashMap<>();
    nodeLabels(cluster)
        .forEach((query, labels) -> {
          SampleList samples = samples(query, snapshot);
          List<Address[]> ofQuery = new ArrayList<>();
          for (String label : labels) {
            Address[] last = lastColumns.getOrDefault(label, new Address[0]);
            Address[] column = column(samples, label, last, addresses);
            lastColumns.put(label, column);
            ofQuery.add(column);
          }
          columns.put(query, ofQuery);
        });
    return addresses.values();
  }

  /** Returns for each query the labels that name nodes, the host's first. */
  private Map<Query, Set<String>> nodeLabels(Cluster cluster) {
    Map<Query, Set<String>> labels = new LinkedHashMap<>();
    for (Component component : cluster.components()) {
      for (Check check : component.checks()) {
        for (Query query : check.queries()) {
          labels
              .computeIfAbsent(query, key -> new LinkedHashSet<>(List.of(hostLabel)))
              .addAll(check.voters().by().stream().filter(label -> !isOfHost(label)).toList());
        }
      }
    }
    return labels;
  }

  /** Most answers are in the order of the last one, which saves the look-up. */
  private Address[] column(
      SampleList samples, String label, Address[] last, Map<String, Address> addresses) {
    Address[] column = new Address[samples.size()];
    for (int i = 0; i < column.length; i++) {
      String text = samples.label(i, label);
      if (i < last.length && last[i].text.equals(text)) {
        column[i] = last[i];
      } else {
        column[i] = addresses.computeIfAbsent(text, Address::new);
        column[i].isHost |= label.equals(hostLabel);
      }
    }
    return Arrays.equals(column, last) ? last : column;
  }

  /** Returns the samples of an answer; none where it failed. */
  static SampleList samples(Query query, Snapshot snapshot) {
    return SampleList.copyOf(
        snapshot.answer(query) instanceof Answer.Samples answer ? answer.samples() : List.of());
  }

  String hostLabel() {
    return hostLabel;
  }

  MachineNames machines() {
    return machines;
  }

  /** Returns every node that a sample belongs to, in the order of names. */
  NodeIndex places() {
    return places;
  }

  /** Returns whether a check has this query. */
  boolean isAsked(Query query) {
    return columns.containsKey(query);
  }

  /**
   * Returns for each sample of an answer the places of its nodes, the host first. Some may be the
   * names of other things.
   */
  IntFunction<List<Integer>> of(Query query) {
    List<Address[]> all = columns(query);
    return all.size() == 1 ? hosts(query) : sample -> nodes(all, sample);
  }

  private static List<Integer> nodes(List<Address[]> columns, int sample) {
    List<Integer> nodes = new ArrayList<>(columns.size());
    for (Address[] column : columns) {
      List<Integer> node = column[sample].node;
      if (!node.isEmpty() && !nodes.contains(node.get(0))) {
        nodes.add(node.get(0));
      }
    }
    return nodes;
  }

  /** Returns for each sample of an answer the place of its host, if it has one. */
  IntFunction<List<Integer>> hosts(Query query) {
    Address[] hosts = columns(query).get(0);
    return sample -> hosts[sample].node;
  }

  /** Returns the nodes that any sample of these queries belongs to. */
  BitSet allNodes(Collection<Query> queries) {
    BitSet all = new BitSet();
    queries.forEach(query -> columns(query).forEach(column -> all.or(nodesIn(column))));
    return all;
  }

  /** Returns the hosts that any sample of these queries comes from. */
  BitSet allHosts(Collection<Query> queries) {
    BitSet all = new BitSet();
    queries.forEach(query -> all.or(nodesIn(columns(query).get(0))));
    return all;
  }

  private BitSet nodesIn(Address[] column) {
    return nodesByColumn.computeIfAbsent(
        column,
        addresses -> {
          BitSet nodes = new BitSet();
          for (Address address : addresses) {
            address.node.forEach(nodes::set);
          }
          return nodes;
        });
  }

  private List<Address[]> columns(Query query) {
    return Objects.requireNonNull(columns.get(query));
  }

  /** Returns for each sample of an answer the value of a label, as a check reads it. */
  IntFunction<String> label(Query query, SampleList samples, String name) {
    Address[] hosts = columns(query).get(0);
    return name.equals("host") ? i -> hosts[i].name : i -> samples.label(i, name);
  }

  /** Returns the value of a label, as a check reads it. */
  String label(Labels series, String name) {
    return name.equals("host") ? Voters.host(series, hostLabel) : series.value(name);
  }

  /** Returns whether a label has the host's name: {@code host}, or the one it is derived from. */
  boolean isOfHost(String label) {
    return label.equals("host") || label.equals(hostLabel);
  }

  /** Returns the host that a series comes from; empty if it has none. */
  String host(Labels series) {
    return machines.machine(Voters.host(series, hostLabel));
  }

  /** Returns the server that stored a series, where several store the same. */
  Labels replica(Labels series) {
    return replicas.of(series);
  }
}
