package dev.panopticon.core.check;

import java.time.Instant;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/**
 * A maintenance window for one node. During the window, failures of that node are tolerated: a
 * check stays healthy if all other instances are healthy and there are enough of them to keep the
 * service working.
 *
 * <p>With the combination {@code worst}, the other instances decide if they are a majority. A check
 * with {@code any} is unchanged, and one with {@code exactly} ignores the node if it is silent. A
 * value that counts nodes may be lower by the number of nodes in maintenance.
 *
 * <p>A cluster applies the window to all names of the machine: letter case is ignored, and {@code
 * db1} matches {@code db1.example.org} unless several hosts begin that way.
 *
 * @param node the name of the node without a port, such as {@code db1} for {@code
 *     instance="db1:9187"}
 * @param from the start, inclusive
 * @param to the end, exclusive
 * @param comment a note on the work and who does it; may be empty
 */
public record NodeMaintenance(String node, Instant from, Instant to, String comment) {
  /**
   * Creates a maintenance window.
   *
   * @throws IllegalArgumentException if {@code node} is empty, or {@code to} is not after {@code
   *     from}
   */
  public NodeMaintenance {
    Objects.requireNonNull(comment, "comment");
    if (node.isEmpty()) {
      throw new IllegalArgumentException("maintenance must name a node, was empty");
    }
    if (!from.isBefore(to)) {
      throw new IllegalArgumentException(
          "maintenance must end after it begins, was from %s to %s".formatted(from, to));
    }
  }

  /** Returns whether the given instant lies within this window. */
  public boolean isActive(Instant at) {
    return !at.isBefore(from) && at.isBefore(to);
  }

  /**
   * Returns whether an instance runs on the node that this maintenance window is for. Only the
   * exact name counts here.
   *
   * @param check the check that rated the instance
   * @param voter the result of that check for the instance
   */
  public boolean isOf(Check check, VoterStatus voter) {
    return nodes(check, voter).contains(node);
  }

  /**
   * Returns the names of the nodes that the given check rates. Use one of them to put a node into
   * maintenance.
   *
   * <p>The names are the values of the labels that tell the check's instances apart, without ports.
   * For example, {@code instance="node1:9100"} gives {@code node1}.
   */
  public static Set<String> nodes(CheckStatus status) {
    Set<String> nodes = new HashSet<>();
    status.voters().forEach(voter -> nodes.addAll(nodes(status.check(), voter)));
    return nodes;
  }

  /** Returns the label values of a voter that may be node names, without ports. */
  static Set<String> nodes(Check check, VoterStatus voter) {
    Set<String> nodes = new HashSet<>();
    if (!check.voters().by().isEmpty()) {
      voter.identity().forEach(value -> nodes.add(Voters.host(value)));
    }
    return nodes;
  }

  /**
   * Returns the end of this window for display, such as {@code 2026-12-21 16:00 UTC}. The date is
   * omitted if the window ends on the same UTC day as {@code at}.
   */
  public String end(Instant at) {
    String end = to.toString(); // 2026-12-21T16:00:00Z
    int time = end.indexOf('T');
    boolean isToday = at.toString().startsWith(end.substring(0, time + 1));
    return "%s%s UTC"
        .formatted(isToday ? "" : end.substring(0, time) + " ", end.substring(time + 1, time + 6));
  }

  /** Returns {@code node3 is in maintenance until 16:00 UTC (anna: kernel update)}. */
  String text(Instant at) {
    return "%s is in maintenance until %s%s"
        .formatted(node, end(at), comment.isEmpty() ? "" : " (" + comment + ")");
  }
}
