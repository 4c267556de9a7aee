package dev.panopticon.rules.internal.schema;

import dev.panopticon.rules.internal.schema.Value.Either;
import dev.panopticon.rules.internal.schema.Value.Keys;
import dev.panopticon.rules.internal.schema.Value.Many;
import dev.panopticon.rules.internal.schema.Value.Named;
import java.util.List;

/** Declares the keys of a request check. The loader reads them in RequestReader. */
final class RequestKeys {
  private RequestKeys() {}

  static List<Key> ofCheck() {
    Value counters = new Many(Either.of(Notation.PROMQL, new Keys(Level.COUNTER)), 1, true);
    return List.of(
        Key.optional(
            "requests",
            counters,
            "The counter of all requests, as a selector without `rate`. With `failed`, the check "
                + "rates the share that fails. A list gives alternatives for libraries with "
                + "other names."),
        failed(),
        Key.optional(
            "durations",
            counters,
            "A histogram or summary of durations, without `_sum`. The check rates the mean. "
                + "Next to `requests`, it is a counter of seconds instead."),
        Key.optional(
            "steady",
            counters,
            "A counter of requests. The check is a warning if steady traffic stops. `healthy` is "
                + "the number of requests a second from which traffic is steady, 0.2 by default. With 0, it fails whenever the counter stands still."),
        relabel(),
        Key.optional(
            "window",
            Notation.DURATION,
            "`1m`, but `5m` with `steady`",
            "The short window of a request check. Set it to three scrape intervals, and to at "
                + "least 30 seconds."),
        Key.optional(
            "targets",
            Notation.PROMQL,
            "A query that lists the voters of a request check, such as `up{job=\"shop\"}`. They "
                + "are then idle before their first request, instead of silent. A result of 0 "
                + "makes a voter silent."),
        Key.optional(
            "retried",
            Notation.PROMQL,
            "A query that is above 0 for voters whose failed requests are retried, or usual. They are at "
                + "most a warning as long as some requests succeed."),
        Key.optional(
            "unless",
            Notation.PROMQL,
            "A query that is above 0 for voters whose steady traffic is meant to stop."),
        Key.optional(
            "critical-from",
            Notation.EXPRESSION,
            "With `requests`, fewer failures than this in half an hour are only a warning while "
                + "other requests succeed. With `steady`, a service with this many requests a "
                + "second in its quietest hours is critical below a quarter of them. With `durations`, "
                + "a mean that is ten times what it was within the last day is critical from this many seconds, or from ten times `healthy` if that is more."),
        Key.optional(
            "outliers",
            Either.of(Notation.EXPRESSION, Notation.LIMIT),
            "The share of the requests that may take any time, such as `2%`, if a bucket of "
                + "`durations` shows that the others are within the healthy limit."),
        Key.optional(
            "proves-health",
            Notation.BOOLEAN,
            "`true`",
            "Whether requests that do not fail show that the component works. Set it to `false` "
                + "if the counter includes probes, or failures that this check does not count."));
  }

  static List<Key> ofCounter() {
    return List.of(
        Key.required("counter", Notation.PROMQL, "The counter or histogram of one library."),
        failed(),
        relabel());
  }

  private static Key failed() {
    Value labels =
        Named.of(
            Notation.LABEL_NAME, new Many(Notation.LABEL_VALUE, 1, true), 1, Integer.MAX_VALUE);
    return Key.optional(
        "failed",
        new Many(Either.of(labels, Notation.PROMQL), 1, true),
        "Which requests failed: labels with regular expressions or sets of status codes, such as "
            + "`{ code: 5xx }`, `500-504` or `\">=500\"`, or "
            + "PromQL matchers, or a counter of its own. In a list, any of them counts.");
  }

  private static Key relabel() {
    return Key.optional(
        "relabel",
        Named.of(Notation.LABEL_NAME, Notation.LABEL_VALUE),
        "Takes a label of `by` from another label, in the series that have that one: "
            + "`{ service: exported_service }`.");
  }
}
