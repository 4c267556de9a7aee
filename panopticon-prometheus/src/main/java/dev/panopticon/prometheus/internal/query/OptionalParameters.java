package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The request parameters for Thanos and VictoriaMetrics that one server gets. Thread-safe.
 *
 * <p>Most other servers ignore them, but Google's managed service rejects the request. A parameter
 * is left out only after the server has named it as unknown, and is tried again later, because the
 * address may lead to another kind of server by then.
 */
final class OptionalParameters {
  static final Duration RETRY_AFTER = Duration.ofMinutes(10);

  private static final Parameter ALL_STORES = new Parameter("partial_response", "false");
  private static final Parameter ALL_SHARDS = new Parameter("deny_partial_response", "1");
  private static final Map<Parameter, Parameter> IN_PART =
      Map.of(
          ALL_STORES,
          new Parameter(ALL_STORES.name(), "true"),
          ALL_SHARDS,
          new Parameter(ALL_SHARDS.name(), "0"));

  /**
   * The first makes VictoriaMetrics return its newest samples. The others make Thanos and
   * VictoriaMetrics fail rather than leave out what a dead store holds, which would make a count of
   * broken things too low.
   */
  static final List<Parameter> ALL = List.of(new Parameter("nocache", "1"), ALL_STORES, ALL_SHARDS);

  /** When each was refused, by the steady clock. */
  private final Map<Parameter, Long> refusedNanos = new ConcurrentHashMap<>();

  record Parameter(String name, String value) {
    /** Returns whether the text of an error names this parameter as unknown. */
    boolean isUnknownIn(String error) {
      return Pattern.compile(
              "(?i)(?:unknown|unrecogni[sz]ed|unsupported|unexpected) (?:query |request )?"
                  + "(?:name|parameter|param|field|argument)s?\\W{1,6}"
                  + name
                  + "\\b")
          .matcher(error)
          .find();
    }
  }

  /** Returns the same parameters with the values that allow a partial answer. */
  static List<Parameter> lenient(List<Parameter> strict) {
    return strict.stream().map(one -> IN_PART.getOrDefault(one, one)).toList();
  }

  /** Returns the parameters to send now. */
  List<Parameter> at(long nanos) {
    refusedNanos.values().removeIf(refused -> nanos - refused >= RETRY_AFTER.toNanos());
    return ALL.stream().filter(parameter -> !refusedNanos.containsKey(parameter)).toList();
  }

  /**
   * Remembers which of the sent parameters the server refused, and returns the others.
   *
   * @param error the body of an HTTP 400, which may quote the query
   */
  List<Parameter> without(List<Parameter> sent, String error, Query query, long nanos) {
    List<Parameter> refused =
        sent.stream()
            .filter(one -> one.isUnknownIn(error) && !one.isUnknownIn(query.text()))
            .toList();
    refused.forEach(parameter -> refusedNanos.put(parameter, nanos));
    return sent.stream().filter(parameter -> !refused.contains(parameter)).toList();
  }
}
