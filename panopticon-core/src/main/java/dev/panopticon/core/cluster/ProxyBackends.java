package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Knows which backends of each proxy belong to a component, for {@link
 * BlameRule.Veto#OTHER_BACKEND}. Not thread-safe.
 */
final class ProxyBackends {
  private final Cluster cluster;
  private final Map<String, List<CheckStatus>> checks;
  private final Map<Integer, Boolean> hasUnownedFailure = new HashMap<>();

  ProxyBackends(Cluster cluster, Map<String, List<CheckStatus>> checks) {
    this.cluster = cluster;
    this.checks = checks;
  }

  /** Returns whether a fault includes a backend that a trouble cannot have made fail. */
  boolean hasFailureBeyond(Trouble cause, Trouble fault) {
    if (!fault.isOf(Kind.PROXY)
        || !hasUnownedFailure.computeIfAbsent(fault.index(), index -> hasUnownedFailure(fault))) {
      return false;
    }
    Topology topology = cluster.topology();
    Component proxy = fault.component();
    return topology
        .components(topology.usedBy(proxy))
        .filter(used -> used.equals(cause.component()) || topology.mayNeed(used, cause.component()))
        .allMatch(used -> !checksBehind(proxy, used).isEmpty());
  }

  /** A service has the proxy's checks for its own backends, so their voters are those backends. */
  private boolean hasUnownedFailure(Trouble fault) {
    CheckStatus check = fault.check();
    if (check == null || !fault.isSymptom()) {
      return false;
    }
    String copy = Position.Proxy.copyId(fault.component().id(), check.check().id());
    Set<String> owned = new HashSet<>();
    boolean isByBackend = false;
    for (Component service : cluster.components()) {
      for (CheckStatus ofService : checksBehind(fault.component(), service)) {
        if (ofService.check().id().equals(copy)
            && ofService.check().voters().by().equals(check.check().voters().by())) {
          isByBackend = true;
          ofService.voters().forEach(voter -> owned.add(voter.voter()));
        }
      }
    }
    return isByBackend
        && fault
            .failingVoters()
            .filter(voter -> !fault.rating().isWorseThan(voter.rating()))
            .map(VoterStatus::voter)
            .anyMatch(backend -> !owned.contains(backend));
  }

  private List<CheckStatus> checksBehind(Component proxy, Component service) {
    for (Position.Proxy before : service.position().proxies()) {
      if (before.id().equals(proxy.id())) {
        return checks.getOrDefault(service.id(), List.of()).stream()
            .filter(one -> before.checks().contains(one.check().id()))
            .toList();
      }
    }
    return List.of();
  }
}
