package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.watch.Subject;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Notices when the text of a firing alert must be sent before it is due. Not thread-safe. */
final class NewFindings {
  /** The id and the reason of each cause that has one, such as an image that is missing. */
  private final Set<List<String>> reasons = new HashSet<>();

  /** The checks whose latest samples are as bad as the alert of their component. */
  private final Set<Subject> failing = new HashSet<>();

  /** Remembers what a status says about the firing alerts, and returns true if any of it is new. */
  boolean note(Set<Alert.Name> firing, ClusterStatus status) {
    // Alertmanager waits before its first notification, which can still get the reason.
    boolean hasNewReason = noteReasons(firing.isEmpty() ? List.of() : status.causes());
    // Its text may still say that a check passes, or fails. After a restart, that text is also
    // the only record of a repair that could not be saved.
    boolean hasOtherFaults = noteFailing(firing, status);
    return hasNewReason || hasOtherFaults;
  }

  private boolean noteReasons(List<Cause> causes) {
    Set<List<String>> present =
        causes.stream()
            .filter(cause -> !cause.reason().isEmpty())
            .map(cause -> List.of(cause.id(), cause.reason()))
            .collect(Collectors.toSet());
    reasons.retainAll(present);
    return reasons.addAll(present);
  }

  /** A check without an answer is not repaired. */
  private boolean noteFailing(Set<Alert.Name> names, ClusterStatus status) {
    Set<Subject> present = new HashSet<>();
    Set<Subject> repaired = new HashSet<>();
    for (Alert.Name name : names) {
      for (CheckStatus check :
          status.component(name.component()).map(ComponentStatus::checks).orElse(List.of())) {
        Subject subject = Subject.check(name.component(), check.check().id());
        if (!name.severity().isWorseThan(check.freshFault())) {
          present.add(subject);
        } else if (failing.contains(subject) && check.measured().rating().isHealthy()) {
          repaired.add(subject);
        }
      }
    }
    failing.retainAll(present);
    return failing.addAll(present) || !repaired.isEmpty();
  }
}
