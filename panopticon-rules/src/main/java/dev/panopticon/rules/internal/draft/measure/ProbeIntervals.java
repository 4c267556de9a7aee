package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import java.time.Duration;
import java.util.List;

/** Measures how long Gatus keeps a result, so that one failed probe ends within the hold time. */
final class ProbeIntervals {
  private static final String HOLD = "gatus_hold";

  /** The minutes between two probes of the endpoint with the longest interval. */
  private static final String MINUTES =
      "max(count_over_time(%1$s[2h:1m]) / (changes(%1$s[2h:1m]) > 0))";

  private static final String PROBES = "sum by (instance, key) (gatus_results_total{%s})";

  /** A rare probe must not delay the alerts of all others for longer. */
  private static final long MAX_MINUTES = 10;

  private ProbeIntervals() {}

  static Draft measure(ServerQueries server, Draft draft) {
    return draft.map(part -> part.declares(HOLD) ? withHold(server, part) : part);
  }

  private static Part withHold(ServerQueries server, Part part) {
    List<Sample> found =
        server
            .tryToAsk(MINUTES.formatted(PROBES.formatted(part.job().matchers())))
            .orElse(List.of());
    long minutes = found.isEmpty() ? 0 : Math.round(found.get(0).value());
    // Rounding and the next scrape may each add to the time for which a failure is seen.
    return minutes <= 1
        ? part
        : part.withParameter(
            HOLD,
            Value.of(Duration.ofMinutes(Math.min(minutes, MAX_MINUTES) + 2))
                .because(
                    "outlasts one failed probe; they are up to %d min apart".formatted(minutes)));
  }
}
