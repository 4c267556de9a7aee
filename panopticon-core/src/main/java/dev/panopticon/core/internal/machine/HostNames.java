package dev.panopticon.core.internal.machine;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the names that machines report, so that their addresses and names are one node. */
public final class HostNames {
  /** The query for the present name at each address, or else its last one. */
  public static final String QUERY =
      "group by (instance, nodename) (node_uname_info or on (instance) last_over_time(node_uname_info[1d:5m]))";

  /** An exporter in a container reports the container's id, unless it is given a host name. */
  private static final Pattern CONTAINER_ID = Pattern.compile("[0-9a-f]{12}");

  private HostNames() {}

  /** Returns the name of the machine at each IP address. */
  public static Map<String, String> in(Snapshot snapshot, Optional<Query> query) {
    Map<String, String> names = new HashMap<>();
    if (query.map(snapshot::answer).orElse(null) instanceof Answer.Samples found) {
      for (Sample sample : found.samples()) {
        String host = Addresses.withoutPort(sample.labels().value("instance"));
        String name = sample.labels().value("nodename");
        if (Addresses.isIp(host) && !name.isEmpty() && !CONTAINER_ID.matcher(name).matches()) {
          names.merge(host, name, (one, other) -> one.equals(other) ? one : host);
        }
      }
    }
    // Clones of one image may all have the same name.
    Map<String, Integer> uses = new HashMap<>();
    names.values().forEach(name -> uses.merge(name, 1, Integer::sum));
    names.values().removeIf(name -> uses.getOrDefault(name, 0) > 1);
    return names;
  }
}
