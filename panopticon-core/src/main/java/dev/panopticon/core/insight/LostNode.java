package dev.panopticon.core.insight;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import java.util.List;
import java.util.Objects;

/**
 * A node (machine) that appears to be completely down, with the components that suffer from this.
 * It gives one explanation for the failures of several components. It never changes a rating.
 *
 * @param node the name of the node, without a port
 * @param rating the worst rating among the checks that fail only because nodes are down; at least
 *     warning
 * @param components the ids of the components that had an instance on this node, in the order of
 *     the rule files
 * @param affected the ids of further components that become unhealthy through their dependencies or
 *     group members, in the order of the rule files
 * @param explains the part of {@code components} that is fully explained: every failing check of
 *     these components fails only because nodes are down
 */
public record LostNode(
    String node,
    Rating rating,
    List<String> components,
    List<String> affected,
    List<String> explains) {
  /**
   * Describes a node that is completely down. The lists are copied. To find such nodes in a status,
   * use {@link #in}.
   */
  public LostNode {
    Objects.requireNonNull(node, "node");
    Objects.requireNonNull(rating, "rating");
    components = List.copyOf(components);
    affected = List.copyOf(affected);
    explains = List.copyOf(explains);
  }

  /**
   * Finds the nodes (machines) that appear to be completely down. They are sorted by rating, worst
   * first, and then by name.
   *
   * <p>A node is reported only if nothing on it responds. One failed exporter is not enough
   * evidence, so one of these must also be true:
   *
   * <ul>
   *   <li>At least two scrape targets on the node are down.
   *   <li>One scrape target on the node is down, and other nodes report the node as unhealthy.
   *   <li>The node has no scrape targets, and at least two components miss an instance on it.
   * </ul>
   *
   * <p>A Kubernetes node that responds is reported too if none of its pods does, although they are
   * ready and at least two of their workloads respond on other nodes. A node with pods that
   * Kubernetes calls NotReady is always reported, if a check fails because of it.
   *
   * <p>Even then, a node is not reported in these cases:
   *
   * <ul>
   *   <li>Other nodes report on the node, and all of them call it healthy. Kubernetes is not
   *       believed in the first three minutes, because it needs time to notice. Nor is a cluster
   *       that has lost its quorum.
   *   <li>No other node responds either.
   *   <li>The source of samples failed to answer a query for {@code up}.
   * </ul>
   */
  public static List<LostNode> in(ClusterStatus status) {
    return status.causes().stream()
        .flatMap(cause -> cause.byNode().stream())
        .map(one ->
            new LostNode(
                one.nodes().get(0), one.rating(), one.components(), one.affected(), one.explains()))
        .toList();
  }
}
