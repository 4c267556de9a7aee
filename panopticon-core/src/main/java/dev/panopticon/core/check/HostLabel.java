package dev.panopticon.core.check;

import dev.panopticon.core.machine.Addresses;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.SampleList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** Derives the label {@code host} from the cluster's host label, by removing the port. */
final class HostLabel {
  static final String HOST = "host";

  private final String hostLabel;

  /** The host of each address: many checks keep the same names. */
  private final Map<String, String> hosts = new ConcurrentHashMap<>();

  /** The addresses and hosts of the samples that were read last. */
  private volatile Column last = new Column(List.of(), List.of());

  private record Column(List<String> addresses, List<String> hosts) {}

  HostLabel(String hostLabel) {
    this.hostLabel = hostLabel;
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
