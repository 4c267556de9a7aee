package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import java.util.Comparator;

/** A name within a Kubernetes namespace. */
public record WorkloadName(String namespace, String name)
    implements Comparable<WorkloadName>, Call.Caller {

  private static final Comparator<WorkloadName> ORDER =
      Comparator.comparing(WorkloadName::namespace).thenComparing(WorkloadName::name);

  /** Returns the name that a workload shares with its canary, or with its other colour. */
  public static WorkloadName of(Workload workload) {
    return new WorkloadName(workload.namespace(), Ending.VARIANT.strip(workload.name()));
  }

  /** Returns the name that the primary and the replicas of a store have in common. */
  public WorkloadName withoutRole() {
    return new WorkloadName(namespace, Ending.ROLE.strip(name));
  }

  /** Returns the id of its component, unless a namesake has that. */
  public String id() {
    return (Character.isLetter(name.charAt(0)) ? name : "workload-" + name).replace('.', '-');
  }

  /** Returns the id that tells it from its namesakes. */
  public String longId() {
    return id() + "-" + namespace;
  }

  @Override
  public int compareTo(WorkloadName other) {
    return ORDER.compare(this, other);
  }
}
