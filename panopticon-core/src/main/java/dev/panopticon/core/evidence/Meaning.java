package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.lazy.WeakCache;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.text.Conventions;
import dev.panopticon.core.traffic.SteadyRule;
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
  /** How the requests of users fare. Without requests, such a check is idle. */
  REQUESTS,
  /** What users would get, measured without their requests. */
  PROBE,
  /** Any other state of a system, such as its instances, its leader or its disks. */
  STATE;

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
