package dev.panopticon.samples.statuspage.document;

import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.util.List;
import java.util.function.Supplier;

/**
 * Builds the long lists of the status document once for all its readers. For hundreds of services
 * that takes half a second and much memory, so only one thread builds them. Thread-safe.
 */
public final class StatusCache {
  private List<Object> inputs = List.of();
  private JsonObject ofRound = JsonObject.empty();

  /** Returns the causes and components, which only a round or an operator can change. */
  synchronized JsonObject lists(Summary round, StoredState stored, Supplier<JsonObject> build) {
    List<Object> current =
        List.of(
            round.status(),
            stored.acknowledgements(),
            stored.windows().stream()
                .filter(window -> window.period().contains(stored.now()))
                .toList(),
            stored.lostSince(),
            stored.alerts().silences());
    if (!current.equals(inputs)) {
      ofRound = build.get();
      inputs = current;
    }
    return ofRound;
  }
}
