package dev.panopticon.rules.internal.counter;

import dev.panopticon.core.sample.Sample;
import java.util.Optional;

/**
 * A counter that may have the requests of a service, with the parameters that describe it.
 *
 * @param selector selects those of its series that count requests of users
 * @param requests the PromQL for all requests, which may add a counter of failures
 * @param failed matchers, or a counter
 * @param isFailedByLabel whether {@code failed} has matchers
 * @param route the label of the route; empty if there is none
 * @param durations a histogram; empty if there is none
 * @param protocol empty if it has no status codes, and only its name fits
 */
public record ServiceCounter(
    Metric metric,
    Fit fit,
    String selector,
    String requests,
    String failed,
    boolean isFailedByLabel,
    String route,
    String durations,
    Optional<Protocol> protocol) {

  /** How likely it is that a counter shows what users get, the most likely first. */
  public enum Fit {
    REQUESTS,
    WORK,
    MINOR,
    /** It has counted nothing but probes so far. */
    UNUSED,
    /** Its counter of failures does not exist yet, and may never. */
    GUESS
  }

  /** Returns the requests of users since the instances started. */
  public double count() {
    return metric.select(selector).stream().mapToDouble(Sample::value).sum();
  }
}
