package dev.panopticon.core.cluster;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rung;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;

/**
 * A redundancy group: components that can replace each other, such as two load balancers.
 *
 * @param members the ids of the components, at least one; they affect the cluster's rating only
 *     through this group
 * @param combination the rule that combines the members' ratings into one, with one vote for each
 *     member
 */
public record Group(List<String> members, Combination combination) {
  /**
   * Creates a group of components that can replace each other, such as two load balancers. {@code
   * members} lists their ids, and is copied. {@code combination} is the rule that turns their
   * ratings into the rating of the group.
   *
   * <p>The arguments must meet these conditions:
   *
   * <ul>
   *   <li>There is at least one member, and none is listed twice.
   *   <li>The rule does not require more members than the group has. For example, a group of two
   *       cannot require three healthy members.
   *   <li>The rule does not require an {@linkplain Combination#exactly exact number} of healthy
   *       members. Only checks can use such a rule.
   * </ul>
   *
   * @throws IllegalArgumentException if one of the conditions is not met
   */
  public Group {
    members = List.copyOf(members);
    Objects.requireNonNull(combination, "combination");
    if (members.isEmpty() || new LinkedHashSet<>(members).size() < members.size()) {
      throw new IllegalArgumentException(
          "a group must have at least 1 member, each once, was " + members);
    }
    if (combination instanceof Combination.Exactly) {
      throw new IllegalArgumentException(
          "exactly counts the votes of a check; a group must have another combination");
    }
    if (combination instanceof Combination.Ladder ladder) {
      refuseAbove(members.size(), "healthy", ladder.healthy());
      refuseAbove(members.size(), "warning", ladder.warning());
    }
  }

  /** Rejects a threshold that the group could not reach even if all members were healthy. */
  private static void refuseAbove(int members, String name, Rung rung) {
    int needed = rung.votesOf(members);
    if (needed > members) {
      throw new IllegalArgumentException(
          "the %s rung of a group must need at most its %s, was %d"
              .formatted(name, Text.count(members, "member"), needed));
    }
  }
}
