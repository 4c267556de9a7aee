package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Text;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Lists the containers that stopped as a symptom began, even if they wait for a hold time. */
record StoppedContainers(ClusterStatus status) {
  private static final int MAX_NAMED = 4;

  /** Returns a clause that starts with a semicolon, or an empty string if none has stopped. */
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
    List<String> stopped = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      String id = component.component().id();
      for (CheckStatus check : component.checks()) {
        Fault fault = history.get(Fault.key(id, check.check().id()));
        List<String> machines = machines(check);
        if (!machines.isEmpty() && fault != null && Timing.followsAtOnce(start, fault)) {
          stopped.add(id + " on " + Text.list(machines, MAX_NAMED));
        }
      }
    }
    return stopped.isEmpty() ? "" : "; stopped at that time: " + Text.list(stopped, MAX_NAMED);
  }

  /** Returns the machines on which a check misses the containers of its service in this round. */
  static List<String> machines(CheckStatus check) {
    return check.measured().rating().isHealthy()
            || !Signs.isOfContainers(check.check())
            || check.check().voters().by().isEmpty()
        ? List.of()
        : check.measured().voters().stream()
            .filter(VoterStatus::provesFault)
            .map(VoterStatus::displayName)
            .toList();
  }
}
