package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Kind;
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
 * the units of systemd on the machines where the symptom shows, and machines that fell silent.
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
    Set<String> near = machines(failing, symptom);
    Set<String> stopped = new LinkedHashSet<>();
    Set<String> silent = new LinkedHashSet<>();
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      for (CheckStatus check : component.checks()) {
        Fault fault = history.get(Fault.key(id, check.check().id()));
        if (fault == null || !beganTogether(start, fault)) {
          continue;
        }
        List<String> machines = machinesWithoutContainers(check);
        if (!machines.isEmpty()) {
          stopped.add(id + " on " + Text.list(machines, MAX_NAMED));
        }
        stopped.addAll(units(check, fault, near));
        if (component.component().position().kind() == Kind.MACHINES) {
          silent.addAll(silentMachines(check, fault));
        }
      }
    }
    return listed("; stopped at that time: ", stopped)
        + listed("; fell silent at that time: ", silent);
  }

  /** A failure can take a while to show in requests, and a unit to give up restarting. */
  private static boolean beganTogether(Fault symptom, Fault other) {
    return Timing.followsAtOnce(symptom, other) || Timing.followsAtOnce(other, symptom);
  }

  private static String listed(String start, Set<String> names) {
    return names.isEmpty() ? "" : start + Text.list(new ArrayList<>(names), MAX_NAMED);
  }

  /** Returns where a symptom shows. That of a backend or a whole service shows on all instances. */
  private Set<String> machines(ComponentStatus failing, CheckStatus symptom) {
    Set<String> named = machines(failingVoters(symptom));
    return !named.isEmpty()
        ? named
        : machines(
            failing.checks().stream()
                .filter(check -> check.check().isUp())
                .flatMap(check -> check.measured().voters().stream()));
  }

  private Set<String> machines(Stream<VoterStatus> voters) {
    return voters.map(this::machine).filter(one -> !one.isEmpty()).collect(Collectors.toSet());
  }

  /** Returns the machines that have just stopped answering, on all their ports. */
  private List<String> silentMachines(CheckStatus check, Fault fault) {
    return !check.check().isUp()
        ? List.of()
        : check.measured().voters().stream()
            .filter(voter -> !voter.rating().isHealthy())
            .filter(voter -> fault.recentInstances().contains(voter.voter()))
            .filter(voter -> !status.nodes().answering().contains(status.nodes().of(voter)))
            .map(VoterStatus::displayName)
            .toList();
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
            .filter(voter -> machines.contains(machine(voter)))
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
