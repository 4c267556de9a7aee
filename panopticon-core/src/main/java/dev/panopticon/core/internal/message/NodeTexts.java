package dev.panopticon.core.internal.message;

import dev.panopticon.core.cluster.ClusterStatus;
import java.util.List;
import java.util.function.Function;

/** Gives lost nodes the same state in alerts, on the status page and on the command line. */
public final class NodeTexts {
  private NodeTexts() {}

  /**
   * Returns a clause such as {@code a and b are gone, and c is NotReady}.
   *
   * @param list names the nodes that are in one state
   */
  public static String state(
      ClusterStatus status, List<String> lost, Function<List<String>, String> list) {
    return status.nodes().describe(lost, list);
  }

  /** Returns whether something still answers on one of these lost nodes. */
  public static boolean doesAnyAnswer(ClusterStatus status, List<String> lost) {
    return lost.stream()
        .anyMatch(node -> status.nodes().isOnlyNotReady(node) || status.nodes().isCutOff(node));
  }
}
