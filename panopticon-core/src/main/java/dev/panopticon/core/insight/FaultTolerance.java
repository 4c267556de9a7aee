package dev.panopticon.core.insight;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells which failures would make a cluster critical. It lists the smallest such sets of nodes, and
 * the components whose failure alone is enough. Immutable and thread-safe.
 *
 * <p>A node is usually a machine: every host that has a sample is a node. A check can also identify
 * its instances by another label, as with {@code by: node}. Each value of that label is then a node
 * too, even if it does not name a machine.
 *
 * <p>Failures are simulated as in {@link WhatIf#without}. The samples of a failed node disappear,
 * and metrics that count nodes, such as {@code consul_raft_peers}, drop. A failure that is critical
 * in the simulation is critical in reality. Other failures may be worse than simulated, for example
 * because they put more load on the remaining nodes.
 *
 * <p>The simulation does not assume that requests which succeed now will keep succeeding. This has
 * two consequences, which the {@linkplain #remarks() remarks} mention when they matter:
 *
 * <ul>
 *   <li>A component whose exporter has failed counts as critical, even if it is only rated unknown
 *       now.
 *   <li>A critical component counts in full, even if {@linkplain
 *       dev.panopticon.core.cluster.Cluster#withUnneededDowngraded() users do not seem to need it}
 *       now.
 * </ul>
 *
 * <p>The search tries up to 50,000 sets of nodes, smallest first. It tries fewer if a check with
 * many samples must be evaluated again for each set. To save work, it does not distinguish between
 * nodes whose failure has the same effect. It also skips sets that are too small to break any
 * quorum. {@link #examined} returns the set size up to which the result is complete.
 */
public final class FaultTolerance {
  private final int nodes;
  private final int examined;
  private final List<NodeSet> nodeSets;
  private final List<String> components;
  private final List<String> remarks;

  /** Whether only current traffic keeps the cluster from being critical. */
  private final boolean reliesOnTraffic;

  /**
   * A short description of several sets of nodes whose failure has the same effect. For example,
   * "any 2 of web1, web2, web3" together with "db1" stands for three sets of three nodes each.
   *
   * @param parts the parts of the description; the example has two. An empty list stands for the
   *     set without any nodes
   */
  public record NodeSet(List<AnyOf> parts) {
    /**
     * Describes sets of nodes by combining parts such as "any 2 of web1, web2, web3" and "db1". The
     * list is copied.
     */
    public NodeSet {
      parts = List.copyOf(parts);
    }

    /**
     * Returns the number of nodes in each of the sets that this object describes. For example, "any
     * 2 of web1, web2, web3" together with "db1" has the size 3: two web nodes and db1.
     */
    public int size() {
      return parts.stream().mapToInt(AnyOf::count).sum();
    }

    /**
     * Returns a description such as {@code any 2 of node1, node2, node3}, or {@code nothing} for
     * the empty set.
     */
    @Override
    public String toString() {
      StringJoiner text = new StringJoiner(" and ");
      parts.forEach(part -> text.add(part.toString()));
      return text.setEmptyValue("nothing").toString();
    }
  }

  /**
   * A number of nodes out of a list, such as "any 2 of node1, node2, node3". It does not matter
   * which of the listed nodes fail, because the effect on the cluster is the same.
   *
   * @param count how many of the nodes fail, at least 1
   * @param nodes the names of the nodes, sorted
   */
  public record AnyOf(int count, List<String> nodes) {
    /**
     * Describes the failure of any {@code count} of the given nodes, such as "any 2 of node1,
     * node2, node3". The list is copied.
     *
     * @throws IllegalArgumentException if {@code count} is less than 1 or exceeds the number of
     *     nodes
     */
    public AnyOf {
      nodes = List.copyOf(nodes);
      if (count < 1 || count > nodes.size()) {
        throw new IllegalArgumentException(
            "count must be 1..%d, was %d".formatted(nodes.size(), count));
      }
    }

    @Override
    public String toString() {
      String names = String.join(", ", nodes);
      return count == nodes.size() ? names : "any %d of %s".formatted(count, names);
    }
  }

  /** Searches until {@code workLimit} samples and components have been evaluated again. */
  FaultTolerance(ClusterStatus status, int workLimit) {
    NodeLossRatings model = new NodeLossRatings(status);
    components = components(model, status);
    List<String> relieved = relieved(model, status);
    reliesOnTraffic =
        !relieved.isEmpty() && model.isCritical() && status.measured().rating() != Rating.CRITICAL;
    List<List<String>> classes = InterchangeableNodes.of(model);
    CriticalSets sets = new CriticalSets(model, classes, workLimit).search(SafeLosses.of(model));
    nodes = model.places().nodes().size();
    examined = sets.examined();
    nodeSets = sets.found().stream().map(set -> nodeSet(set, classes)).toList();
    Set<String> open = new LinkedHashSet<>(status.scenario().remarks());
    UndeclaredNodeCounts undeclared = new UndeclaredNodeCounts(status.cluster(), model.loss());
    open.addAll(undeclared.remarksOnEach(classes.stream().map(like -> like.get(0)).toList()));
    open.addAll(relieved);
    open.addAll(model.loss().machines().remarks());
    if (status.scenario().maintenance().stream().anyMatch(one -> one.isActive(status.at()))) {
      open.add("nodes in maintenance count as lost here");
    }
    remarks = List.copyOf(open);
  }

  /**
   * Computes the fault tolerance of a cluster, starting from the given status with any failures
   * that it already has.
   */
  public static FaultTolerance of(ClusterStatus status) {
    return new FaultTolerance(status, CriticalSets.MAX_WORK);
  }

  /** Returns remarks on the ratings that are better now than this analysis assumes. */
  private static List<String> relieved(NodeLossRatings model, ClusterStatus status) {
    List<String> remarks = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      if (component.checks().stream().anyMatch(check -> check.measured().isBlind())) {
        remarks.add(
            "%s counts as critical here, because its exporter has failed"
                .formatted(component.component().id()));
      }
    }
    if (status.cluster().downgradesUnneeded()
        && model.isCritical()
        && remarks.isEmpty()
        && status.measured().rating() != Rating.CRITICAL) {
      remarks.add("a critical component counts in full here, even if users do not need it now");
    }
    return remarks;
  }

  private static NodeSet nodeSet(List<CriticalSets.Taken> set, List<List<String>> classes) {
    return new NodeSet(
        set.stream().map(part -> new AnyOf(part.count(), classes.get(part.place()))).toList());
  }

  private static List<String> components(NodeLossRatings model, ClusterStatus status) {
    Map<String, Rating> now = model.own();
    if (model.isCritical(now)) {
      return List.of();
    }
    List<Component> all = status.cluster().components();
    Set<String> members = new HashSet<>();
    all.forEach(component -> component.group().ifPresent(g -> members.addAll(g.members())));
    List<String> indirect =
        all.stream()
            .filter(one ->
                one.atMost().orElse(Rating.CRITICAL) != Rating.CRITICAL
                    || members.contains(one.id()))
            .map(Component::id)
            .toList();
    Set<String> survived = survived(indirect, now, model).collect(Collectors.toSet());
    return all.stream().map(Component::id).filter(id -> !survived.contains(id)).toList();
  }

  /**
   * Returns the components whose failure is not critical. If the cluster survives the failure of
   * several together, it also survives that of each alone.
   */
  private static Stream<String> survived(
      List<String> ids, Map<String, Rating> now, NodeLossRatings model) {
    Map<String, Rating> own = new HashMap<>(now);
    ids.forEach(id -> own.put(id, Rating.CRITICAL));
    if (!model.isCritical(own)) {
      return ids.stream();
    }
    int half = ids.size() / 2;
    return half == 0
        ? Stream.empty()
        : Stream.concat(
            survived(ids.subList(0, half), now, model),
            survived(ids.subList(half, ids.size()), now, model));
  }

  /**
   * Returns the minimal sets of nodes whose loss would make the cluster critical, smallest first. A
   * set is minimal if the cluster survives the loss of any smaller part of it.
   *
   * <p>If the cluster is already critical, the only result is the empty set. Sets with more than
   * {@link #examined} nodes may be missing.
   */
  public List<NodeSet> nodeSets() {
    return nodeSets;
  }

  /**
   * Returns the ids of the components that are single points of failure: if any one of them becomes
   * critical, so does the cluster. They are in the order of the rule files. The list is empty if
   * the cluster is already critical.
   */
  public List<String> components() {
    return components;
  }

  /**
   * Returns how many nodes can fail without making the cluster critical, no matter which nodes they
   * are. Returns 0 if the cluster is already critical.
   *
   * <p>The search tries all combinations only up to {@linkplain #examined a certain number of
   * nodes}. If the result equals that number, the cluster may survive more failures.
   */
  public int survivedLosses() {
    return nodeSets.isEmpty() ? examined : Math.max(0, nodeSets.get(0).size() - 1);
  }

  /**
   * Returns the number of simultaneous node failures up to which the analysis is complete. For
   * example, 2 means that every single node and every pair of nodes is covered. Larger sets may
   * have been skipped to limit the work.
   */
  public int examined() {
    return examined;
  }

  /**
   * Returns the total number of nodes in the cluster. Every host that has a sample is a node. If a
   * check identifies its instances by another label, as with {@code by: node}, each value of that
   * label is a node too.
   */
  public int nodes() {
    return nodes;
  }

  /**
   * Returns notes on what could not be simulated. For example, a metric may look like a count of
   * nodes, although its check does not mark it with {@code counts-nodes}. The simulation does not
   * lower such a metric when a node fails.
   */
  public List<String> remarks() {
    return remarks;
  }

  /**
   * Returns the results as text, one finding per line. Control characters that come from servers or
   * rule files are escaped.
   */
  public String explain() {
    List<String> lines = new ArrayList<>();
    boolean isCritical = !nodeSets.isEmpty() && nodeSets.get(0).size() == 0;
    String critical =
        reliesOnTraffic
            ? "no loss is known to be survived: only current traffic shows that the cluster works"
            : "the cluster is critical already";
    lines.add(isCritical ? critical : survival());
    if (!isCritical) {
      nodeSets.forEach(set -> lines.add("critical without " + set));
      components.forEach(component -> lines.add("critical if %s is".formatted(component)));
    }
    if (examined < nodes && !isCritical) {
      lines.add(
          examined == 0
              ? "not every node was examined"
              : "sets of more than %d nodes were not all examined".formatted(examined));
    }
    remarks.forEach(remark -> lines.add("remark: " + remark));
    StringBuilder text = new StringBuilder();
    lines.forEach(line -> text.append(Text.visible(line)).append('\n'));
    return text.toString();
  }

  private String survival() {
    if (examined == 0 && nodes > 0 && nodeSets.isEmpty()) {
      return "unknown whether the loss of a single node is survived: too many nodes differ";
    }
    if (survivedLosses() == 0) {
      return "the loss of a single node can be critical";
    }
    boolean isBound = nodeSets.isEmpty() && examined < nodes;
    return "survives the loss of any %d of %d nodes%s, by this model: a real loss may do more"
        .formatted(survivedLosses(), nodes, isBound ? ", perhaps of more" : "");
  }
}
