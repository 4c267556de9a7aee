package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Position;
import java.util.Collection;
import java.util.List;

/**
 * Decides the stacks of a component that the file does not put into any by name.
 *
 * @param own the stacks that its namespace or its labels name
 * @param servesAll whether it is known to serve every stack, as DNS does
 * @param mayBeShared whether other stacks could use it, as they can a store
 * @param inhabited the stacks that have services of their own
 */
public record StackChoice(
    Collection<String> own, boolean servesAll, boolean mayBeShared, Collection<String> inhabited) {

  /** Returns the stacks. The first rule that applies decides. */
  public Decision<String> decide() {
    if (servesAll) {
      return new Decision<>(List.of(Position.ALL), "fact: it serves every stack");
    }
    if (own.isEmpty()) {
      return new Decision<>(List.copyOf(inhabited), "guess: nothing names its stack");
    }
    if (mayBeShared && !inhabited.containsAll(own)) {
      return new Decision<>(List.of(Position.ALL), "guess: no service runs beside it");
    }
    return new Decision<>(List.copyOf(own), "guess: its namespace or label has that name");
  }
}
