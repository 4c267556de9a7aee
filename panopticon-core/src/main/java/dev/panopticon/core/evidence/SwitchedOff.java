package dev.panopticon.core.evidence;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.List;

/**
 * A component or check that is disabled for lack of metrics.
 *
 * @param needed for each input that the check cannot do without, a query for each of its metrics
 */
public record SwitchedOff(String path, List<List<Query>> needed) {
  /** Returns whether the check could be rated now. */
  public boolean hasMetrics(Snapshot snapshot) {
    return !needed.isEmpty()
        && needed.stream()
            .allMatch(input ->
                input.stream()
                    .map(snapshot::answer)
                    .anyMatch(answer ->
                        answer instanceof Answer.Samples found && !found.samples().isEmpty()));
  }
}
