package dev.panopticon.core.watch;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the checks of a single status that have lost samples within the last day. It reads from the
 * past what a tracker would have remembered, and leaves the decision to {@link LostSamples}.
 */
final class PastOrigins {
  private static final Duration STEP = Duration.ofMinutes(15);

  private final ClusterStatus status;
  private final Snapshot present;
  private final ScrapeTargets targets;

  private PastOrigins(ClusterStatus status) {
    this.status = status;
    this.present = status.scenario().snapshot();
    this.targets = new ScrapeTargets(status.cluster(), present);
  }

  /** Returns the status with these checks marked. Without a past, it is the same status. */
  static ClusterStatus addTo(ClusterStatus status, ChangeFinder.Past past) {
    return new PastOrigins(status).marked(past);
  }

  private ClusterStatus marked(ChangeFinder.Past past) {
    IdentityHashMap<CheckStatus, Component> lacking = new IdentityHashMap<>();
    Set<Query> queries = new LinkedHashSet<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        if (check.rating().isHealthy()
            && vanished(component.component(), check, present).arePossible()) {
          lacking.put(check, component.component());
          queries.addAll(check.check().queries());
        }
      }
    }
    if (lacking.isEmpty()) {
      return status;
    }
    Instant end = present.at().minus(STEP);
    List<Snapshot> snapshots =
        ChangeFinder.snapshots(
            past, queries, present.at().minus(VanishedSamples.MISSED_FOR), end, STEP);
    IdentityHashMap<CheckStatus, CheckStatus> marked = new IdentityHashMap<>();
    lacking.forEach((check, component) -> {
      List<SampleOrigin> origins = origins(component, check.check(), snapshots);
      CheckSamples samples = new CheckSamples(component, check.check(), present, targets);
      marked.put(check, new LostSamples(check, samples).after(origins, Rating.HEALTHY).status());
    });
    return marked.values().stream().anyMatch(one -> one.vanished().isPresent())
        ? status.withChecks((component, check) -> marked.getOrDefault(check, check))
        : status;
  }

  private VanishedSamples vanished(Component component, CheckStatus check, Snapshot snapshot) {
    return new VanishedSamples(
        check, new CheckSamples(component, check.check(), snapshot, targets));
  }

  /** Returns each origin as missing since the last step that had it. */
  private List<SampleOrigin> origins(Component component, Check check, List<Snapshot> past) {
    Map<SampleOrigin, Instant> lastSeen = new HashMap<>();
    for (Snapshot snapshot : past) {
      CheckStatus rated = check.rate(snapshot, status.cluster().hostLabel());
      vanished(component, rated, snapshot)
          .present()
          .forEach(origin -> lastSeen.put(origin, snapshot.at()));
    }
    return lastSeen.entrySet().stream()
        .map(one -> one.getKey().withMissingSince(one.getValue()))
        .toList();
  }
}
