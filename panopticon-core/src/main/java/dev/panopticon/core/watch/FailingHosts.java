package dev.panopticon.core.watch;

import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Role;
import dev.panopticon.core.evidence.OutgoingCalls;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Looks up whether a service whose failed requests nothing explains has calls that fail for exactly
 * one host, such as a payment provider. A host that was already failing before the fault does not
 * count. Not thread-safe.
 */
final class FailingHosts {
  private static final Duration MIN_PAUSE = Duration.ofMinutes(1);
  private static final int MAX_LOOKUPS = 3;
  private static final int MAX_NAME = 80;

  private Map<String, Lookup> known = Map.of();

  /** The result for an outage with this start, and when to ask again. */
  private record Lookup(Instant start, Instant next, Optional<String> host) {}

  /**
   * Returns the status with the failing hosts. The pauses between lookups grow with the age of a
   * fault.
   */
  ClusterStatus addTo(ClusterStatus status, ChangeFinder.Past past, BooleanSupplier isLate) {
    Map<String, Lookup> next = new HashMap<>();
    Map<String, String> hosts = new HashMap<>();
    int lookups = 0;
    for (ComponentStatus service :
        status.components().stream().filter(FailingHosts::failsRequests).toList()) {
      String id = service.component().id();
      Lookup lookup = known.get(id);
      if ((lookup == null || !status.at().isBefore(lookup.next()))
          && lookups++ < MAX_LOOKUPS
          && !isLate.getAsBoolean()) {
        Instant start = lookup == null ? service.since().orElse(status.at()) : lookup.start();
        Duration pause = MIN_PAUSE.plus(Duration.between(start, status.at()).dividedBy(4));
        lookup =
            new Lookup(
                start,
                status.at().plus(pause),
                find(service.component(), start, status.at(), past));
      }
      if (lookup != null) {
        next.put(id, lookup);
        lookup.host().ifPresent(host -> hosts.put(id, host));
      }
    }
    known = next;
    return status.withFailingHosts(hosts);
  }

  private static boolean failsRequests(ComponentStatus service) {
    return service.role() == Role.ROOT_CAUSE
        && service.troubled().stream()
            .filter(check -> check.check().meaning() == Meaning.REQUESTS)
            .anyMatch(check -> Signs.provesFault(check) && service.explainedBy(check).isEmpty());
  }

  private static Optional<String> find(
      Component service, Instant start, Instant now, ChangeFinder.Past past) {
    Set<Query> queries = OutgoingCalls.queries(service.checks());
    Set<String> failing = queries.isEmpty() ? Set.of() : at(now, queries, past).orElse(Set.of());
    if (failing.isEmpty()) {
      return Optional.empty();
    }
    // Calls fail for a while before the requests of the service cross their threshold.
    return at(start.minus(OutgoingCalls.RANGE.multipliedBy(3)), queries, past)
        .map(before -> failing.stream().filter(host -> !before.contains(host)).toList())
        .filter(hosts -> hosts.size() == 1)
        .map(hosts -> Text.visible(Text.abbreviate(hosts.get(0), MAX_NAME)));
  }

  private static Optional<Set<String>> at(
      Instant time, Set<Query> queries, ChangeFinder.Past past) {
    return ChangeFinder.snapshots(past, queries, time, time, MIN_PAUSE).stream()
        .findFirst()
        .flatMap(snapshot -> OutgoingCalls.failingHosts(queries, snapshot));
  }
}
