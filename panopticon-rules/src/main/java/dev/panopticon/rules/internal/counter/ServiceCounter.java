package dev.panopticon.rules.internal.counter;

import dev.panopticon.core.sample.Sample;
import java.util.LinkedHashMap;
import java.util.Map;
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

  /** Returns whether it counts the requests of users, by their status codes. */
  public boolean isOfUsers() {
    return fit == Fit.REQUESTS && protocol.isPresent();
  }

  /** Returns the parameters with which {@code service.yaml} reads it. */
  public Map<String, String> parameters() {
    Map<String, String> all = new LinkedHashMap<>();
    all.put("service_requests", requests);
    all.put("service_failed", failed);
    all.put("service_route", route);
    all.put("service_durations", durations);
    all.values().removeIf(String::isEmpty);
    return all;
  }

  /** Returns the requests of users since the instances started. */
  public double count() {
    return metric.select(selector).stream().mapToDouble(Sample::value).sum();
  }
}
