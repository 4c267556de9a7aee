package dev.panopticon.core.check;

import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Excuses the votes of nodes in maintenance, after a component's checks were rated.
 *
 * <p>Only a check that is not healthy changes, and only for the better.
 */
final class MaintenanceEvaluator {
  /** The active maintenance windows, by node. */
  private final Map<String, NodeMaintenance> active = new LinkedHashMap<>();

  private final Snapshot snapshot;
  private final String hostLabel;
  private final UnaryOperator<String> nodeName;

  MaintenanceEvaluator(
      Collection<NodeMaintenance> maintenance,
      Snapshot snapshot,
      String hostLabel,
      UnaryOperator<String> nodeName) {
    this.nodeName = nodeName;
    maintenance.stream()
        .filter(one -> one.isActive(snapshot.at()))
        .forEach(one -> active.merge(nodeName.apply(one.node()), one, MaintenanceEvaluator::last));
    this.snapshot = snapshot;
    this.hostLabel = hostLabel;
  }

  private static NodeMaintenance last(NodeMaintenance one, NodeMaintenance other) {
    return other.to().isAfter(one.to()) ? other : one;
  }

  /** Returns the statuses of a component's checks during maintenance, in their order. */
  List<CheckStatus> excuse(List<CheckStatus> rated) {
    if (active.isEmpty() || rated.stream().allMatch(status -> status.rating().isHealthy())) {
      return rated;
    }
    KnownNodes nodes = new KnownNodes(rated, snapshot, hostLabel, nodeName);
    List<NodeMaintenance> known =
        active.values().stream().filter(one -> nodes.contains(nodeName.apply(one.node()))).toList();
    return rated.stream().map(status -> excuse(status, known, nodes)).toList();
  }

  /** Excuses votes separately for each replica, and then takes the worst status. */
  private CheckStatus excuse(CheckStatus status, List<NodeMaintenance> known, KnownNodes nodes) {
    if (status.rating().isHealthy()) {
      return status;
    }
    Check check = status.check();
    Map<Labels, CheckStatus> excused = new LinkedHashMap<>();
    ReplicaSplitter.split(check, snapshot)
        .forEach((replica, own) ->
            excused.put(replica, excuse(check.rate(own, hostLabel), own, known, nodes)));
    return excused.isEmpty() ? excuse(status, snapshot, known, nodes) : CheckStatus.worst(excused);
  }

  private CheckStatus excuse(
      CheckStatus status, Snapshot own, List<NodeMaintenance> known, KnownNodes nodes) {
    if (status.rating().isHealthy() || status.votes().isEmpty()) {
      return status;
    }
    Check check = status.check();
    int expected = status.votes().get().expected();
    Set<NodeMaintenance> reasons = new HashSet<>();
    List<VoterStatus> voters = counting(status, own, known, reasons);
    List<VoterStatus> excused = new ArrayList<>();
    for (VoterStatus voter : voters) {
      Set<String> names = nodes.named(NodeMaintenance.nodes(check, voter));
      if (voter.vote() != Vote.HEALTHY && names.stream().anyMatch(active::containsKey)) {
        excused.add(voter);
        names.stream().filter(active::containsKey).map(active::get).forEach(reasons::add);
      }
    }
    List<NodeMaintenance> silent = unnamed(status, known, nodes);
    reasons.addAll(silent);
    if (reasons.isEmpty()) {
      return status;
    }
    Votes votes = CheckEvaluator.count(voters, expected);
    int count = excused.size() + silent.size();
    Combination combination =
        count == 0
            ? check.combination()
            : check.combination().excusing(CheckEvaluator.count(excused, count));
    Rating rating = combination.rate(votes, check.silence());
    return status.excused(
        Rating.best(rating, check.atMost().orElse(Rating.CRITICAL)),
        votes,
        voters,
        new Revision.Excused(
            combination,
            known.stream().filter(reasons::contains).map(one -> one.text(snapshot.at())).toList()));
  }

  /**
   * Returns the nodes that are silent voters without a name. Any other node that may be one of them
   * comes first: a guess must not excuse a node that has failed.
   */
  private List<NodeMaintenance> unnamed(
      CheckStatus status, List<NodeMaintenance> known, KnownNodes nodes) {
    int unnamedCount = status.votes().map(Votes::expected).orElse(0) - status.voters().size();
    Set<String> missing = unnamedCount == 0 ? Set.of() : nodes.missing(status);
    List<NodeMaintenance> silent =
        known.stream().filter(one -> missing.contains(nodeName.apply(one.node()))).toList();
    int others = missing.size() - silent.size();
    return silent.stream().limit(Math.max(0, unnamedCount - others)).toList();
  }

  /**
   * Rates the voters again, as if the number in {@code counts-nodes} still counted the nodes that
   * are silent here. The better vote counts, because some numbers fall late or never. Where an
   * exact number must be healthy, a better vote could do harm, so there is none.
   *
   * @param reasons takes the maintenance that improved a vote
   */
  private List<VoterStatus> counting(
      CheckStatus status, Snapshot own, List<NodeMaintenance> known, Set<NodeMaintenance> reasons) {
    Check check = status.check();
    if (check.countsNodes().isEmpty() || check.combination() instanceof Combination.Exactly) {
      return status.voters();
    }
    Set<String> heard = heard(status, own);
    List<NodeMaintenance> away =
        known.stream().filter(one -> !heard.contains(nodeName.apply(one.node()))).toList();
    if (away.isEmpty()) {
      return status.voters();
    }
    Map<String, VoterStatus> raised = new HashMap<>();
    for (VoterStatus voter : RaisedNodeCount.of(check, away.size()).rate(own, hostLabel).voters()) {
      raised.put(voter.voter(), voter);
    }
    List<VoterStatus> voters = new ArrayList<>();
    boolean isImproved = false;
    for (VoterStatus voter : status.voters()) {
      VoterStatus other = raised.getOrDefault(voter.voter(), voter);
      boolean isBetter =
          other.vote() != voter.vote()
              && Vote.worst(other.vote(), voter.vote(), check.silence()) == voter.vote();
      isImproved |= isBetter;
      voters.add(isBetter ? other : voter);
    }
    if (isImproved) {
      reasons.addAll(away);
    }
    return voters;
  }

  /** Returns the nodes that have a usable sample in a check, whether or not they are its voters. */
  private Set<String> heard(CheckStatus status, Snapshot own) {
    Set<String> heard =
        status.check().queries().stream()
            .map(own::answer)
            .filter(Answer.Samples.class::isInstance)
            .flatMap(answer -> ((Answer.Samples) answer).samples().stream())
            .filter(sample -> !Double.isNaN(sample.value()))
            .map(sample -> Voters.host(sample.labels(), hostLabel))
            .collect(Collectors.toCollection(HashSet::new));
    heard.removeAll(NodeMaintenance.nodes(status));
    status.voters().stream()
        .filter(voter -> voter.vote() != Vote.SILENT)
        .forEach(voter -> heard.addAll(NodeMaintenance.nodes(status.check(), voter)));
    return heard.stream().map(nodeName).collect(Collectors.toSet());
  }
}
