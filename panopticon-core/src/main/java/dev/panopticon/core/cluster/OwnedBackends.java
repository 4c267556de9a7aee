package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Leaves the requests to a backend to the service that it belongs to, if that service allows more
 * than the proxy. The limits of the proxy are meant for the backends that have no service.
 */
record OwnedBackends(Cluster cluster, Map<String, List<CheckStatus>> checks) {

  /** Returns the checks of a component. Only those of a proxy can change. */
  List<CheckStatus> revise(String id, List<CheckStatus> own) {
    return own.stream().anyMatch(OwnedBackends::failsRequests)
        ? own.stream().map(one -> failsRequests(one) ? withoutAllowed(id, one) : one).toList()
        : own;
  }

  private static boolean failsRequests(CheckStatus check) {
    return check.check().meaning() == Meaning.REQUESTS && !check.rating().isHealthy();
  }

  private CheckStatus withoutAllowed(String proxy, CheckStatus status) {
    Check original = status.check();
    String id = Position.Proxy.copyId(proxy, original.id());
    Map<String, Rating> byOwners = new HashMap<>();
    for (Component service : cluster.components()) {
      if (service.position().isBehind(proxy)) {
        for (CheckStatus copy : checks.getOrDefault(service.id(), List.of())) {
          if (copy.check().id().equals(id)
              && copy.check().voters().by().equals(original.voters().by())) {
            Rating max = maxRating(service, copy.check(), original);
            copy.voters().stream()
                .filter(voter -> voter.vote() != Vote.SILENT && voter.vote() != Vote.UNKNOWN)
                .forEach(voter ->
                    byOwners.merge(voter.voter(), Rating.best(voter.rating(), max), Rating::worst));
          }
        }
      }
    }
    return status.withoutBackends(voter -> isWorse(voter, byOwners));
  }

  /** A proxy that waits less than the service would report a fault before the service does. */
  private static Rating maxRating(Component service, Check copy, Check original) {
    return copy.holdTimes().worse().compareTo(original.holdTimes().worse()) > 0
        ? Rating.HEALTHY
        : Rating.best(
            service.atMost().orElse(Rating.CRITICAL), copy.atMost().orElse(Rating.CRITICAL));
  }

  private static boolean isWorse(VoterStatus voter, Map<String, Rating> byOwners) {
    return voter.rating().isWorseThan(byOwners.getOrDefault(voter.voter(), Rating.CRITICAL));
  }
}
