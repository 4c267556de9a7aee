package dev.panopticon.rules.live;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.problem.Code;

/**
 * Reports the hints that a source gives on queries, such as "metric might not be a counter". Those
 * on shipped packs are left out, because users can change neither the query nor the metric.
 */
record SourceHints(Snapshot snapshot) {
  void report(LoadedCheck check, Findings findings) {
    for (QueryLocation location : QueryLocation.of(check)) {
      if (snapshot.answer(location.query()) instanceof Answer.Samples answer
          && !answer.hints().isEmpty()
          && !ShippedPacks.contain(location.place())) {
        findings.add(
            Code.SOURCE_HINT,
            location.place(),
            "the source has a hint on this query: " + String.join("; ", answer.hints()));
      }
    }
  }
}
