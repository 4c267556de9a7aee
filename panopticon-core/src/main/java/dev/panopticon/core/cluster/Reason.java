package dev.panopticon.core.cluster;

import dev.panopticon.core.sample.Query;
import java.util.Objects;
import java.util.Set;

/**
 * A possible reason why a component fails, such as a container that was killed for its memory. It
 * applies if its query has a sample. A reason changes no rating, and its query is only sent while
 * the component is a root cause.
 *
 * <p>In both texts, {@code {{ $labels.pod }}} stands for a label of that sample, and {@code {{
 * $value }}} for its value.
 *
 * @param id names it among the reasons of its component
 * @param query has a sample while the reason applies
 * @param checks the ids of the checks of which one must fail; empty if any check will do
 * @param fault a clause that says what is wrong, such as {@code its disk is full}
 * @param runbook replaces the runbook of the failing check, unless it is empty
 */
public record Reason(String id, Query query, Set<String> checks, String fault, String runbook) {
  /** Copies the set. No argument may be null. */
  public Reason {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(query, "query");
    checks = Set.copyOf(checks);
    // All clusters of a fleet have the same texts.
    fault = Objects.requireNonNull(fault, "fault").intern();
    runbook = Objects.requireNonNull(runbook, "runbook").intern();
  }
}
