package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.sample.Query;
import java.util.List;

/** What a check measures, as far as the search for causes needs to know. */
public enum Meaning {
  /** Whether requests still arrive. Their loss is critical if the service is never quiet. */
  TRAFFIC,
  /** Whether any other steady rate keeps up, such as that of finished requests. */
  THROUGHPUT,
  /** The pods of workloads that the check selects by name. */
  NAMED_WORKLOADS,
  /** The pods of whatever workloads there are. */
  ALL_WORKLOADS,
  /** Whether kube-state-metrics lists the workloads. */
  WORKLOAD_LIST,
  /** The time since a workload was deleted or scaled to zero. */
  REMOVAL,
  /** How the requests of users fare. Without requests, such a check is idle. */
  REQUESTS,
  /** What users would get, measured without their requests. */
  PROBE,
  /** Any other state of a system, such as its instances, its leader or its disks. */
  STATE;

  /** The name of the query of a {@link #WORKLOAD_LIST}. */
  public static final String LISTED = "listed_workloads";

  /** The name of the query of a {@link #REMOVAL}. */
  public static final String SINCE_REMOVAL = "since_removal";

  private static final WeakCache<Check, Meaning> DERIVED = new WeakCache<>();

  /** Returns the meaning of a check. */
  public static Meaning of(Check check) {
    return DERIVED.get(check, Meaning::derive);
  }

  /** Returns whether such a check rates the pods of workloads. */
  public boolean isOfWorkloads() {
    return this == NAMED_WORKLOADS || this == ALL_WORKLOADS;
  }

  private static Meaning derive(Check check) {
    if (check.question().names().contains(SteadyRule.USUAL)) {
      return check.question().names().contains(SteadyRule.QUIETEST) ? TRAFFIC : THROUGHPUT;
    }
    if (check.question().names().contains(LISTED)) {
      return WORKLOAD_LIST;
    }
    if (check.question().names().contains(SINCE_REMOVAL)) {
      return REMOVAL;
    }
    List<String> ofWorkloads =
        check.question().inputs().get(0).alternatives().stream()
            .map(Query::text)
            .filter(Conventions::readsWorkloads)
            .toList();
    if (!ofWorkloads.isEmpty() && check.voters().by().contains(Conventions.NAMESPACE_LABEL)) {
      return ofWorkloads.stream().anyMatch(Conventions::namesWorkloads)
          ? NAMED_WORKLOADS
          : ALL_WORKLOADS;
    }
    if (!check.isSymptom()) {
      return STATE;
    }
    return check.idle().isPresent() ? REQUESTS : PROBE;
  }
}
