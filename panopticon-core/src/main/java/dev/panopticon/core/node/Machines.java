package dev.panopticon.core.node;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.rating.Vote;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Decides whether a fault of machines is in the right place to explain another fault. A place that
 * cannot be matched with a machine may be any of them.
 */
public final class Machines {
  private static final String ANYWHERE = "";

  private final Nodes nodes;
  private final Set<String> names = new HashSet<>();
  private final Map<CheckStatus, Map<String, Boolean>> healthByCheck = new HashMap<>();

  /** Collects the machines that vote in the checks of a component that represents machines. */
  public Machines(Nodes nodes, List<CheckStatus> checks) {
    this.nodes = nodes;
    checks.forEach(check -> check.voters().forEach(voter -> names.add(placeOf(voter))));
    names.remove(ANYWHERE);
  }

  /** Returns whether a place is one of the machines. */
  public boolean contains(String place) {
    return names.contains(place);
  }

  /**
   * Returns whether a failing check of the machines may concern one of these places.
   *
   * @param recent its voters that failed at the right time; empty if that is not known
   */
  public boolean concerns(CheckStatus trouble, List<String> recent, Collection<String> places) {
    Map<String, Boolean> health = healthByCheck.computeIfAbsent(trouble, this::health);
    boolean hasUnnamed = Nodes.unnamed(trouble) > 0;
    if (!hasUnnamed && !health.containsValue(false)) {
      return true;
    }
    Set<String> timely = new HashSet<>();
    recent.forEach(voter -> Voters.identity(voter).forEach(value -> timely.add(nodes.name(value))));
    timely.retainAll(names);
    // A machine without a vote may be one of the missing ones.
    return places.stream()
        .anyMatch(name ->
            health.containsKey(name)
                ? !health.getOrDefault(name, true) && (timely.isEmpty() || timely.contains(name))
                : !contains(name) || hasUnnamed);
  }

  /** Returns the places of all instances of a component. */
  public Set<String> placesOf(List<CheckStatus> checks) {
    Set<String> places = new HashSet<>();
    checks.forEach(check -> places.addAll(nodes.of(check)));
    if (places.isEmpty() || checks.stream().anyMatch(Machines::missesUnnamedTarget)) {
      places.add(ANYWHERE);
    }
    return places;
  }

  /**
   * Returns the places that a fault may come from: those of its failing voters, and of instances
   * that are down, which make checks fail on their peers too.
   *
   * @param siblings all checks of the component that has the fault
   */
  public Collection<String> placesOf(CheckStatus fault, List<CheckStatus> siblings) {
    // The instances that count too few peers are the surviving ones.
    if (fault.check().countsNodes().isPresent()
        || siblings.stream().anyMatch(Machines::missesUnnamedTarget)) {
      return List.of(ANYWHERE);
    }
    List<String> places = new ArrayList<>(failing(fault));
    Set<String> others = new HashSet<>();
    if (places.isEmpty() || Nodes.unnamed(fault) > 0) {
      siblings.forEach(other -> others.addAll(failing(other)));
      fault.voters().forEach(voter -> others.remove(placeOf(voter)));
    }
    places.addAll(others);
    siblings.stream().filter(one -> one.check().isUp()).forEach(up -> places.addAll(failing(up)));
    if (others.size() < Nodes.unnamed(fault)) {
      return List.of(ANYWHERE);
    }
    return places.isEmpty() ? placesOf(siblings) : places;
  }

  private static boolean missesUnnamedTarget(CheckStatus check) {
    return check.check().isUp() && Nodes.unnamed(check) > 0;
  }

  /** Returns for each machine whether all its votes in a check are healthy. */
  private Map<String, Boolean> health(CheckStatus check) {
    Map<String, Boolean> health = new HashMap<>();
    for (VoterStatus voter : check.voters()) {
      health.merge(placeOf(voter), voter.vote() == Vote.HEALTHY, Boolean::logicalAnd);
    }
    health.remove(ANYWHERE);
    return health;
  }

  private List<String> failing(CheckStatus check) {
    return check.check().voters().by().isEmpty() || check.measured().rating().isHealthy()
        ? List.of()
        : check.voters().stream()
            .filter(voter -> voter.vote() != Vote.HEALTHY)
            .map(this::placeOf)
            .toList();
  }

  /** Returns the node of a voter. Without a label for nodes, its first label may name one. */
  private String placeOf(VoterStatus voter) {
    String node = nodes.of(voter);
    return node.isEmpty() ? nodes.name(voter.identity().stream().findFirst().orElse("")) : node;
  }
}
