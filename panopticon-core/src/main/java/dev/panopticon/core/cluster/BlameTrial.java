package dev.panopticon.core.cluster;

import java.util.Set;
import java.util.function.Consumer;

/**
 * Lets a test count what each {@link BlameRule} and veto contributes.
 *
 * @param omitted the rules and vetoes that are switched off
 * @param listener is called with each rule that finds a cause, and each veto that rejects one
 */
record BlameTrial(Set<Enum<?>> omitted, Consumer<Enum<?>> listener) {
  static final BlameTrial NONE = new BlameTrial(Set.of(), rule -> {});

  boolean omits(Enum<?> rule) {
    return omitted.contains(rule);
  }
}
