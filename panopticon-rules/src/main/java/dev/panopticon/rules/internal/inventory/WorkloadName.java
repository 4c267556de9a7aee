package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import java.util.Comparator;
import java.util.Locale;

/** A name within a Kubernetes namespace, or within a project of Docker. */
public record WorkloadName(String namespace, String name)
    implements Comparable<WorkloadName>, Call.Caller {

  private static final Comparator<WorkloadName> ORDER =
      Comparator.comparing(WorkloadName::namespace).thenComparing(WorkloadName::name);

  /** Returns the name that a workload shares with its canary, or with its other colour. */
  public static WorkloadName of(Workload workload) {
    return new WorkloadName(
        workload.namespace(),
        workload.is(Workload.CONTAINER) ? workload.name() : Ending.VARIANT.strip(workload.name()));
  }

  /** Returns the name that the primary and the replicas of a store have in common. */
  public WorkloadName withoutRole() {
    return new WorkloadName(namespace, Ending.ROLE.strip(name));
  }

  /** Returns the id of its component, unless a namesake has that. */
  public String id() {
    return asId(Character.isLetter(name.charAt(0)) ? name : "workload-" + name);
  }

  /** Returns the id that tells it from its namesakes. */
  public String longId() {
    return id() + "-" + asId(namespace);
  }

  /** Docker also allows capitals and underscores. */
  private static String asId(String name) {
    return name.toLowerCase(Locale.ROOT).replace('.', '-').replace('_', '-');
  }

  @Override
  public int compareTo(WorkloadName other) {
    return ORDER.compare(this, other);
  }
}
