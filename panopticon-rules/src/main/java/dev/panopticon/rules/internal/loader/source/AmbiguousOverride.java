package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.problem.Place;
import java.util.List;

/**
 * An override that two releases read differently, and that applies to the earlier form of its
 * check.
 *
 * @param check the id of the check
 * @param place where the override begins
 * @param lines what the override must also say to get today's form
 */
public record AmbiguousOverride(String check, Place place, List<String> lines) {
  /** Copies the lines. */
  public AmbiguousOverride {
    lines = List.copyOf(lines);
  }
}
