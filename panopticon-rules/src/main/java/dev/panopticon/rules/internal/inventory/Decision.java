package dev.panopticon.rules.internal.inventory;

import java.util.List;
import java.util.Optional;

/**
 * The owners or stacks that were found for something.
 *
 * @param found none if nothing matches, and several if the matches are equally good
 * @param reason the fact or guess that decided
 */
public record Decision<T>(List<T> found, String reason) {

  /** Returns the decision that nothing matches. */
  public static <T> Decision<T> none() {
    return new Decision<>(List.of(), "nothing has that name or address");
  }

  /** Returns the match, unless there are several. */
  public Optional<T> only() {
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }
}
