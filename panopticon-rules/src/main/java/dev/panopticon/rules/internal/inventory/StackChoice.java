package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.rules.internal.words.Words;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides the stacks of what the file does not put into any by name.
 *
 * @param inhabited the stacks that have services of their own
 */
public record StackChoice(Collection<String> inhabited) {
  /** The stack of targets that lack the label which divides a site. */
  public static final String DEFAULT = "main";

  /**
   * Returns whether a service only serves the operators of a store, and so does not keep it to its
   * stack.
   */
  public static boolean isTool(String name) {
    return Words.CONSOLES.matcher(name).find() || name.matches(Words.EXPORTER_DEPLOYMENTS);
  }

  /** Returns whether a name is one that stores commonly have. */
  public static boolean namesStore(String name) {
    return Words.STORE_NAMES.matcher(name).find();
  }

  /** Returns the stack of a workload. Only a store outside the test namespaces may be shared. */
  public Decision<String> ofWorkload(WorkloadName name, Kind kind, boolean isInTest) {
    boolean isStore = kind == Kind.STORE || (kind == Kind.UNKNOWN && namesStore(name.name()));
    return decide(List.of(name.namespace()), isStore && !isInTest);
  }

  /**
   * Returns the stacks that the labels of a family's member name. It may be shared if the family
   * lists {@code all}.
   */
  public Decision<String> ofMember(Component member) {
    Set<String> named = new TreeSet<>(member.stacks());
    inhabited.stream().filter(member.labels()::containsValue).forEach(named::add);
    if (named.isEmpty() && inhabited.size() > 1) {
      Conventions.TEAM_LABELS.stream()
          .flatMap(label -> Stream.ofNullable(member.labels().get(label)))
          .forEach(named::add);
    }
    return decide(named, inhabited.contains(Position.ALL));
  }

  /**
   * Returns the stacks of a group of targets.
   *
   * @param own the stacks that their labels name
   * @param users the further stacks that use them
   * @param servesAll whether they are known to serve every stack, as DNS does
   */
  public Decision<String> ofTargets(
      Set<String> own, Set<String> users, boolean isService, boolean servesAll) {
    Set<String> all = new TreeSet<>(own);
    if (servesAll || (all.addAll(users) && all.equals(Set.copyOf(inhabited)))) {
      return shared("fact: it serves every stack");
    }
    return all.isEmpty() || (!isService && own.contains(DEFAULT))
        ? shared("guess: it lacks the label of stacks")
        : decide(all, /* mayBeShared= */ true);
  }

  private Decision<String> decide(Collection<String> own, boolean mayBeShared) {
    if (own.isEmpty()) {
      return new Decision<>(List.copyOf(inhabited), "guess: nothing names its stack");
    }
    if (mayBeShared && !inhabited.containsAll(own)) {
      return shared("guess: no service runs beside it");
    }
    return new Decision<>(List.copyOf(own), "guess: its namespace or label has that name");
  }

  private static Decision<String> shared(String reason) {
    return new Decision<>(List.of(Position.ALL), reason);
  }

  /** Returns the team for some stacks: the only one of them, if a label has named it. */
  public static Optional<String> teamOf(List<String> stacks) {
    return stacks.stream()
        .findFirst()
        .filter(one -> stacks.size() == 1 && !one.equals(DEFAULT) && !one.equals(Position.ALL));
  }
}
