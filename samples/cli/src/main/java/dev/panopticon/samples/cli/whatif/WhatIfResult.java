package dev.panopticon.samples.cli.whatif;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.insight.Difference;
import dev.panopticon.core.insight.FaultTolerance;
import java.util.List;

/**
 * The status of a cluster now, and in a what-if scenario.
 *
 * @param supposed the scenario
 * @param now the current status
 * @param then the status in the scenario
 */
record WhatIfResult(WhatIfScenario supposed, ClusterStatus now, ClusterStatus then) {

  /** Returns the ratings that would change. */
  List<Difference.Changed> changes() {
    return Difference.between(now, then).changes();
  }

  /** Returns the fault tolerance in the scenario. */
  FaultTolerance tolerance() {
    return FaultTolerance.of(then);
  }
}
