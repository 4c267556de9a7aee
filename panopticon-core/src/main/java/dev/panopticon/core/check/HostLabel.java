package dev.panopticon.core.check;

import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.machine.Addresses;
import dev.panopticon.core.internal.machine.PodHosts;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Derives the label {@code host} from the cluster's host label, by removing the port. */
final class HostLabel {
  static final String HOST = "host";
  static final HostLabel NONE = new HostLabel("");

  private final String hostLabel;
  private final Supplier<Map<String, String>> pods;
  private final Map<String, String> machines;

  /** The host of each address: many checks keep the same names. */
  private final Map<String, String> hosts = new ConcurrentHashMap<>();

  /** The addresses and hosts of the samples that were read last. */
  private volatile Column last = new Column(List.of(), List.of());

  private record Column(List<String> addresses, List<String> hosts) {}

  HostLabel(String hostLabel) {
    this.hostLabel = hostLabel;
    this.pods = Map::of;
    this.machines = Map.of();
  }

  /** Also knows the pods among the targets of these checks, which are read on first use. */
  HostLabel(
      String hostLabel, Collection<Check> checks, Snapshot snapshot, Map<String, String> machines) {
    this.machines = machines;
    List<Check> all = List.copyOf(checks);
    this.hostLabel = hostLabel;
    this.pods =
        new Memoized<>(() ->
            PodHosts.in(
                snapshot,
                all.stream().flatMap(check -> check.queries().stream()).toList(),
                hostLabel));
  }

  /** Returns the value of a label, with the name of a pod or a machine in place of its address. */
  String displayed(String name, String value) {
    if (!source(name).equals(hostLabel)) {
      return value;
    }
    String host = Addresses.withoutPort(value);
    String shown = machines.getOrDefault(host, Addresses.isIp(host) ? pods.get().get(host) : null);
    return shown == null ? value : shown + value.substring(host.length());
  }

  String label(Labels labels, String name) {
    return name.equals(HOST) ? host(labels.value(hostLabel)) : labels.value(name);
  }

  /** Returns a label of each sample. Most answers have the hosts of the last one, in its order. */
  IntFunction<String> labels(SampleList samples, String name) {
    if (!name.equals(HOST)) {
      return i -> samples.label(i, name);
    }
    List<String> addresses =
        IntStream.range(0, samples.size()).mapToObj(i -> samples.label(i, hostLabel)).toList();
    Column known = last;
    if (!known.addresses().equals(addresses)) {
      known = new Column(addresses, addresses.stream().map(this::host).toList());
      last = known;
    }
    return known.hosts()::get;
  }

  private String host(String address) {
    return hosts.computeIfAbsent(address, Addresses::withoutPort);
  }

  /** Returns which label a name reads, for messages. */
  String source(String name) {
    return name.equals(HOST) ? hostLabel : name;
  }
}
