package dev.panopticon.core.internal.machine;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the hosts that are pods rather than machines.
 *
 * <p>A host is a pod if all its targets name the same pod, and it is an IP address or that name. A
 * pod in the network of its node has the address of the node, so a host with a node exporter stays
 * a machine. The target of a probe is not the pod that probes it.
 */
public final class PodHosts {
  private static final String NO_POD = "";

  private PodHosts() {}

  /** Returns the name of each pod by its host, from the answers to some queries. */
  public static Map<String, String> in(
      Snapshot snapshot, Collection<Query> queries, String hostLabel) {
    Map<String, String> pods = new HashMap<>();
    for (Query query : queries) {
      if (snapshot.answer(query) instanceof Answer.Samples answer) {
        read(SampleList.copyOf(answer.samples()), hostLabel, pods);
      }
    }
    pods.values().removeIf(NO_POD::equals);
    return Collections.unmodifiableMap(pods);
  }

  private static void read(SampleList samples, String hostLabel, Map<String, String> pods) {
    for (int i = 0; i < samples.size(); i++) {
      String metric = samples.label(i, Labels.NAME);
      if (metric.equals("up")) {
        String host = Addresses.withoutPort(samples.label(i, hostLabel));
        pods.merge(
            host, podAt(host, samples.labels(i)), (one, other) -> one.equals(other) ? one : NO_POD);
      } else if (metric.startsWith("node_") || metric.equals(Conventions.PROBE_SUCCESS)) {
        pods.put(Addresses.withoutPort(samples.label(i, hostLabel)), NO_POD);
      }
    }
  }

  /** A node exporter that is down has no metrics, and is known only by its name. */
  private static String podAt(String host, Labels target) {
    for (String label : PodNames.LABELS) {
      String pod = target.value(label);
      if (!pod.isEmpty()
          && !pod.contains("node-exporter")
          && (host.equals(pod) || Addresses.isIp(host))) {
        return pod;
      }
    }
    return NO_POD;
  }
}
