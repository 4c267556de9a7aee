package dev.panopticon.core.internal.incident;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.incident.Failure;
import dev.panopticon.core.incident.Incident;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Decides how long an acknowledgement is remembered after its end. During that time, the next
 * failure of its component notifies. A delivery and a host that stores acknowledgements must use
 * the same rule, or a restart would change what is sent.
 */
public final class EndedAcknowledgements {

  private EndedAcknowledgements() {}

  /**
   * Returns the components whose acknowledgement still matters. They have an alert, a failure, or a
   * check that is not known to pass, such as one that waits for its hold time.
   */
  public static Set<String> componentsToRemember(List<Incident> incidents, ClusterStatus status) {
    Set<String> ids = new HashSet<>();
    for (Incident incident : incidents) {
      incident.alerts().forEach(alert -> ids.add(alert.component()));
      incident.failures().stream()
          .filter(Failure::lasts)
          .forEach(one -> ids.add(one.place().component()));
    }
    status.components().stream()
        .filter(one -> !one.checks().stream().allMatch(EndedAcknowledgements::passes))
        .forEach(one -> ids.add(one.component().id()));
    return ids;
  }

  private static boolean passes(CheckStatus check) {
    return check.measured().rating().isHealthy();
  }
}
