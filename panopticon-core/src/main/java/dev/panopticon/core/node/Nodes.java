package dev.panopticon.core.node;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.machine.Addresses;
import dev.panopticon.core.internal.machine.NodeSamples;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Query;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The identity and the liveness of each node (machine) in one snapshot. Hold times do not apply.
 * Immutable and thread-safe.
 *
 * <p>A node is <i>lost</i> if nothing on it answers, other nodes do, and there are two signs of the
 * loss. A sign is a target that is down or missing, or a bad report by other nodes. If none of its
 * targets is down, each component that misses it is a sign. A node that all reports call healthy is
 * not lost, unless Kubernetes has had no time to notice, or the others have lost their quorum.
 *
 * <p>A node that Kubernetes calls NotReady is lost even if it answers, because its pods get no
 * requests.
 */
public final class Nodes {
  private static final int SIGNS_NEEDED = 2;

  /** The names of the machine that scrapes: it runs, whatever its targets do. */
  private static final Set<String> OWN = Set.of("localhost", "127.0.0.1", "[::1]");

  private final String hostLabel;
  private final List<String> nodeLabels;
  private final NodeSamples samples;

  /** The nodes on which nothing answers; in the end only those that are lost. */
  private final Set<String> lost = new HashSet<>();

  /** The sets of nodes that vote together in some check, and of which one may be lost. */
  private final Set<Set<String>> peerGroups = new LinkedHashSet<>();

  /** The lost nodes that are only known to be NotReady. */
  private final Set<String> notReady = new HashSet<>();

  private final boolean hasUnnamedLoss;

  /** The lost nodes that ran containers of Docker. */
  private final Set<String> engines = new HashSet<>();

  /**
   * Finds the lost nodes.
   *
   * @param components the checks of each component, as they were measured in the snapshot
   */
  public Nodes(NodeSamples samples, String hostLabel, Collection<List<CheckStatus>> components) {
    this.hostLabel = hostLabel;
    this.nodeLabels = List.of("host", hostLabel, "instance", NodeSamples.NODE);
    List<CheckStatus> checks = components.stream().flatMap(List::stream).toList();
    this.samples = samples;
    this.hasUnnamedLoss =
        components.stream()
                .filter(own -> own.stream().anyMatch(one -> one.check().isUp() && unnamed(one) > 0))
                .count()
            >= SIGNS_NEEDED;

    checks.stream().filter(Nodes::lacksVotes).forEach(check -> peerGroups.add(of(check)));
    peerGroups.add(samples.machines());
    peerGroups.forEach(peers -> peers.stream().filter(this::isSilent).forEach(lost::add));
    peerGroups.removeIf(peers -> Collections.disjoint(lost, peers));
    if (!lost.isEmpty()) {
      checks.stream()
          .filter(check -> Signs.isOfContainers(check.check()))
          .forEach(check -> engines.addAll(of(check)));
      lost.retainAll(proved(components, reports(components)));
    }
    samples.notReady().stream().filter(node -> !lost.contains(node)).forEach(notReady::add);
    lost.addAll(notReady);
  }

  private static boolean lacksVotes(CheckStatus check) {
    return check.votes().filter(votes -> votes.healthy() < votes.expected()).isPresent();
  }

  private boolean isSilent(String node) {
    Set<String> answering = samples.answering();
    return !answering.isEmpty() && !answering.contains(node) && !OWN.contains(node);
  }

  /** Returns whether a name is that of the machine that scrapes. */
  public static boolean isLoopback(String node) {
    return OWN.contains(node);
  }

  /** Returns for each node that others report on whether any report is bad. */
  private Map<String, Boolean> reports(Collection<List<CheckStatus>> components) {
    Map<String, Boolean> isBad = new HashMap<>();
    for (List<CheckStatus> checks : components) {
      boolean isOutdated = hasLostQuorum(checks);
      checks.stream()
          .filter(check -> check.check().voters().by().equals(List.of(NodeSamples.NODE)))
          .filter(check -> !hostLabel.equals(NodeSamples.NODE))
          .flatMap(check -> check.voters().stream())
          .filter(voter -> voter.vote() != Vote.SILENT)
          .filter(voter -> voter.vote() != Vote.HEALTHY || !isOutdated)
          .forEach(
              voter -> isBad.merge(of(voter), voter.vote() != Vote.HEALTHY, Boolean::logicalOr));
    }
    isBad.entrySet().removeIf(one -> !one.getValue() && samples.hasStrandedPods(one.getKey()));
    return isBad;
  }

  /** A cluster without a quorum cannot record that a node has failed. */
  private static boolean hasLostQuorum(List<CheckStatus> checks) {
    return checks.stream().anyMatch(one -> one.check().isUp() && one.rating() == Rating.CRITICAL)
        && checks.stream()
            .filter(one -> !one.check().isUp() && one.rating() == Rating.CRITICAL)
            .anyMatch(Signs::provesFault);
  }

  /** Returns the silent nodes that have enough signs of a loss. */
  private Set<String> proved(Collection<List<CheckStatus>> components, Map<String, Boolean> isBad) {
    Map<String, Integer> missedBy = new HashMap<>();
    Map<String, Set<Query>> missingTargets = new HashMap<>();
    for (List<CheckStatus> checks : components) {
      Set<String> missed = new HashSet<>();
      for (CheckStatus check : checks.stream().filter(Nodes::lacksVotes).toList()) {
        missed.addAll(missedBy(check));
        for (VoterStatus voter : check.check().isUp() ? check.voters() : List.<VoterStatus>of()) {
          if (voter.vote() == Vote.SILENT) {
            missingTargets
                .computeIfAbsent(of(voter), node -> new HashSet<>())
                .addAll(check.check().queries());
          }
        }
      }
      for (CheckStatus check : checks) {
        for (String node : check.check().isUp() ? unnamedLost(check) : Set.<String>of()) {
          missingTargets
              .computeIfAbsent(node, key -> new HashSet<>())
              .addAll(check.check().queries());
        }
      }
      if (checks.stream().anyMatch(check -> check.votes().map(Votes::silent).orElse(0) > 0)) {
        missed.forEach(node -> missedBy.merge(node, 1, Integer::sum));
      }
    }
    Set<String> proved = new HashSet<>();
    for (String node : lost) {
      int down = samples.downTargets(node);
      int others =
          missingTargets.getOrDefault(node, Set.of()).size() + (isBad.containsKey(node) ? 1 : 0);
      int signs =
          (down > 0 ? down + others : missedBy.getOrDefault(node, 0))
              + (samples.hasLostAgent(node) ? 1 : 0);
      if (signs >= SIGNS_NEEDED && isBad.getOrDefault(node, true)) {
        proved.add(node);
      }
    }
    return proved;
  }

  /** Returns the one name of a node, for any of its names and addresses. */
  public String name(String address) {
    return samples.name(address);
  }

  /** Returns a test of whether an address belongs to one of the nodes that a user has named. */
  public Predicate<String> among(Collection<String> chosen) {
    UnaryOperator<String> naming = naming(chosen);
    Set<String> names = chosen.stream().map(naming).collect(Collectors.toSet());
    return address ->
        chosen.contains(address) || names.contains(naming.apply(Voters.host(address)));
  }

  /** Returns a function that gives a host the same name as the chosen node that it belongs to. */
  public UnaryOperator<String> naming(Collection<String> chosen) {
    return samples.naming(chosen);
  }

  /** Returns the node of a voter; empty if the voter is something else, such as a queue. */
  public String of(VoterStatus voter) {
    for (String label : nodeLabels) {
      String address = voter.label(label);
      if (!address.isEmpty()) {
        return name(address);
      }
    }
    return "";
  }

  /** Returns the nodes that are named among the voters of a check. */
  public Set<String> of(CheckStatus check) {
    Set<String> nodes = new HashSet<>();
    check.voters().forEach(voter -> nodes.add(of(voter)));
    nodes.remove("");
    return nodes;
  }

  /** Returns the nodes on which something answers. */
  public Set<String> answering() {
    return Collections.unmodifiableSet(samples.answering());
  }

  /**
   * Returns the name of each pod by its host. A pod whose node is not known takes the place of a
   * node here, because its targets also fail together. It must not be reported as one.
   */
  public Map<String, String> pods() {
    return samples.pods();
  }

  /**
   * Returns false for a pod and for the URL of a probe. Where there are pods, an IP address that is
   * no longer scraped is taken for a pod that has ended.
   */
  public boolean isMachine(String name) {
    boolean hasEnded = !pods().isEmpty() && Addresses.isIp(name) && !samples.isScraped(name);
    return !name.contains("://") && !pods().containsKey(name) && !hasEnded;
  }

  /**
   * Returns whether a lost node ran Docker. Its exporters are then often containers too, so a
   * stopped engine looks the same.
   */
  public boolean mayOnlyLackEngine(String node) {
    return engines.contains(node);
  }

  /** Returns whether a lost node still runs, but its pods cannot be reached. */
  public boolean isCutOff(String node) {
    return samples.isCutOff(node);
  }

  /** Returns whether Kubernetes calls a lost node NotReady, and nothing shows that it is gone. */
  public boolean isOnlyNotReady(String node) {
    return notReady.contains(node);
  }

  /**
   * Returns a clause for each state of some lost nodes, as in {@code a and b are gone, and c is
   * NotReady}.
   *
   * @param list joins the names of the nodes in one state
   */
  public String describe(List<String> nodes, Function<List<String>, String> list) {
    return nodes.stream()
        .collect(Collectors.groupingBy(this::state, LinkedHashMap::new, Collectors.toList()))
        .entrySet()
        .stream()
        .map(one ->
            list.apply(one.getValue())
                + Text.plural(one.getValue().size(), " is ", " are ")
                + one.getKey())
        .collect(Collectors.joining(", and "));
  }

  private String state(String node) {
    if (isOnlyNotReady(node)) {
      return "NotReady";
    }
    if (isCutOff(node)) {
      return "Ready but cut off from the pod network";
    }
    return mayOnlyLackEngine(node) ? "gone, or Docker has stopped there" : "gone";
  }

  /** Returns whether a node answers, and is not lost all the same. */
  public boolean isBack(String node) {
    return samples.answering().contains(node) && !lost.contains(node);
  }

  /** Returns the lost nodes. */
  public Set<String> lost() {
    return Collections.unmodifiableSet(lost);
  }

  /**
   * Returns whether a node answers although one of its targets is down. Targets are scraped at
   * different times, so a node that is lost or returns passes through this state.
   */
  public boolean isPartlyDown(String node) {
    return samples.downTargets(node) > 0 && samples.answering().contains(node);
  }

  /** Returns whether a check lacks the vote of a lost node, even of one whose name is not known. */
  public boolean hasLostNode(CheckStatus check) {
    return (hasUnnamedLoss && unnamed(check) > 0) || !missedBy(check).isEmpty();
  }

  /** Returns the lost nodes whose healthy vote a check lacks. */
  public Set<String> missedBy(CheckStatus check) {
    if (lost.isEmpty()) {
      return Set.of();
    }
    Set<String> missed = new HashSet<>(unnamedLost(check));
    for (VoterStatus voter : check.voters()) {
      if (voter.vote() != Vote.HEALTHY && lost.contains(of(voter))) {
        missed.add(of(voter));
      }
    }
    return missed;
  }

  /**
   * Returns the lost nodes that a check expects by number only. They are known if another check has
   * the same voters, and exactly these nodes besides.
   */
  public Set<String> unnamedLost(CheckStatus check) {
    Set<String> heard = unnamed(check) == 0 ? Set.of() : of(check);
    for (Set<String> peers : heard.isEmpty() ? Set.<Set<String>>of() : peerGroups) {
      if (peers.size() == heard.size() + unnamed(check) && peers.containsAll(heard)) {
        Set<String> others = new HashSet<>(peers);
        others.removeAll(heard);
        if (lost.containsAll(others)) {
          return others;
        }
      }
    }
    return Set.of();
  }

  /** Returns the number of a check's voters that are missing, and whose names are not known. */
  public static int unnamed(CheckStatus check) {
    return check
        .votes()
        .filter(votes -> votes.silent() > 0 || check.isRecorded())
        .map(votes -> votes.expected() - check.voters().size())
        .orElse(0);
  }
}
