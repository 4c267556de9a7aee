package dev.panopticon.core.check;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The nodes that the checks of a component know: their voters, and the hosts of their samples. */
final class KnownNodes {
  private final List<Set<String>> voters = new ArrayList<>();
  private final Set<String> hosts = new HashSet<>();
  private final Set<String> all = new HashSet<>();

  private final UnaryOperator<String> nodeName;

  KnownNodes(
      List<CheckStatus> rated,
      Snapshot snapshot,
      String hostLabel,
      UnaryOperator<String> nodeName) {
    this.nodeName = nodeName;
    for (CheckStatus status : rated) {
      voters.add(named(NodeMaintenance.nodes(status)));
      hosts.addAll(named(hosts(status.check(), snapshot, hostLabel)));
    }
    voters.forEach(all::addAll);
    all.addAll(hosts);
  }

  /** Returns the hosts that a check has samples of, usable or not. */
  private static Set<String> hosts(Check check, Snapshot snapshot, String hostLabel) {
    Set<String> hosts = new HashSet<>();
    check
        .queries()
        .forEach(query -> {
          if (snapshot.answer(query) instanceof Answer.Samples answer) {
            answer.samples().forEach(sample -> hosts.add(Voters.host(sample.labels(), hostLabel)));
          }
        });
    return hosts;
  }

  /** Returns the nodes that these hosts belong to. */
  Set<String> named(Set<String> names) {
    return names.stream().map(nodeName).collect(Collectors.toSet());
  }

  boolean contains(String node) {
    return all.contains(node);
  }

  /**
   * Returns the nodes that the silent voters without a name may be: those that a check with the
   * same kind of voters knows, or else those that any sample comes from.
   */
  Set<String> missing(CheckStatus status) {
    Set<String> heard = named(NodeMaintenance.nodes(status));
    Set<String> missing = new TreeSet<>();
    if (!heard.isEmpty() && status.check().voters().by().size() == 1) {
      voters.stream().filter(names -> names.containsAll(heard)).forEach(missing::addAll);
      missing.removeAll(heard);
      if (missing.isEmpty() && hosts.containsAll(heard)) {
        missing.addAll(hosts);
        missing.removeAll(heard);
      }
    }
    return missing;
  }
}
