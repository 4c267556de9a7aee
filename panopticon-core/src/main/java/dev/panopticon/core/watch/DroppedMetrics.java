package dev.panopticon.core.watch;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.ScrapeTargets.Scrape;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Follows the metrics that a check computes with. If one is dropped, the result does not end: a
 * rate fades, a filter lets nothing through, and a fallback stands in. All of these look like a
 * repair.
 *
 * @param raw the check as it was measured
 */
record DroppedMetrics(CheckStatus raw, CheckSamples samples) {

  /** Returns whether a voter that had failed only looks better because it has lost a metric. */
  boolean hidesFault(SampleOrigin origin, String voter, @Nullable VoterStatus now, Rating last) {
    return isDropped(origin)
        && (now == null ? samples.isListed(voter).orElse(true) : last.isWorseThan(now.rating()));
  }

  /** A metric may have been renamed, so it is only missed for a limited time. */
  boolean isDropped(SampleOrigin origin) {
    return samples.isRecentlyMissing(origin) && samples.scrape(origin) != Scrape.REMOVED;
  }

  /** Returns the origins of the metrics with which the fault of a voter was measured. */
  List<SampleOrigin> behind(VoterStatus voter) {

    List<SampleOrigin> origins = new ArrayList<>();
    for (String metric : raw.check().lastingMetrics().keySet()) {
      Set<String> instances =
          samples.isOnEachTarget(metric) ? Set.copyOf(voter.instances().values()) : Set.of("");
      for (String instance : instances) {
        SampleOrigin origin = SampleOrigin.reporting(metric, instance);
        if (samples.hasSamples(origin)) {
          origins.add(origin);
        }
      }
    }
    return origins;
  }

  /** Returns the votes of an origin that still fail, although they are no longer measured. */
  Map<String, Rating> fading(SampleOrigin origin) {
    Map<String, Rating> votes = new HashMap<>();
    if (samples.isMetric(origin.query()) && isDropped(origin)) {
      raw.voters().stream()
          .filter(one -> !one.rating().isHealthy() && origin.failing().containsKey(one.voter()))
          .forEach(one -> votes.put(one.voter(), origin.failing().get(one.voter())));
    }
    return votes;
  }
}
