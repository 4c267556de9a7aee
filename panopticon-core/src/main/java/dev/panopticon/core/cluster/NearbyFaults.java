package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Lists what stopped as a symptom began, even if its own check waits for a hold time: containers,
 * and the units of systemd on the machines where the symptom shows.
 */
record NearbyFaults(ClusterStatus status) {
  private static final int MAX_NAMED = 4;

  /** Returns a clause that starts with a semicolon, or an empty string if nothing has stopped. */
  String clause(ComponentStatus failing, CheckStatus symptom) {
    Map<String, Fault> history = new HashMap<>();
    status
        .diagnosis()
        .history()
        .forEach(one -> history.put(Fault.key(one.component(), one.check()), one));
    Fault start = history.get(Fault.key(failing.component().id(), symptom.check().id()));
    if (start == null) {
      return "";
    }
    Set<String> near = failingVoters(symptom).map(this::machine).collect(Collectors.toSet());
    Set<String> stopped = new LinkedHashSet<>();
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      for (CheckStatus check : component.checks()) {
        Fault fault = history.get(Fault.key(id, check.check().id()));
        if (fault == null || !Timing.followsAtOnce(start, fault)) {
          continue;
        }
        List<String> machines = machinesWithoutContainers(check);
        if (!machines.isEmpty()) {
          stopped.add(id + " on " + Text.list(machines, MAX_NAMED));
        }
        stopped.addAll(units(check, fault, near));
      }
    }
    return stopped.isEmpty()
        ? ""
        : "; stopped at that time: " + Text.list(new ArrayList<>(stopped), MAX_NAMED);
  }

  /** Returns the machines on which a check misses the containers of its service in this round. */
  static List<String> machinesWithoutContainers(CheckStatus check) {
    return check.measured().rating().isHealthy()
            || !Signs.isOfContainers(check.check())
            || check.check().voters().by().isEmpty()
        ? List.of()
        : failingVoters(check).map(VoterStatus::displayName).toList();
  }

  private List<String> units(CheckStatus check, Fault fault, Set<String> machines) {
    return !Signs.isOfUnits(check.check())
        ? List.of()
        : failingVoters(check)
            .filter(voter -> fault.recentInstances().contains(voter.voter()))
            .filter(voter -> voter.labels().containsKey("name"))
            .filter(voter -> !machine(voter).isEmpty() && machines.contains(machine(voter)))
            .map(voter -> voter.labels().get("name") + " on " + voter.displayName())
            .toList();
  }

  /** The target of a probe may be a URL. */
  private String machine(VoterStatus voter) {
    String node = status.nodes().of(voter);
    return node.contains("://")
        ? status.nodes().name(node.replaceFirst("^[^/]*//([^/?#]*@)?([^/?#]*).*", "$2"))
        : node;
  }

  private static Stream<VoterStatus> failingVoters(CheckStatus check) {
    return check.measured().voters().stream().filter(VoterStatus::provesFault);
  }
}
