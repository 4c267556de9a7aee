package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.lazy.RecentCache;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a metric is, as far as its name follows the conventions. The first kind that fits counts.
 */
enum MetricKind {
  /** A gauge that is 1 while something works, and otherwise 0. */
  FLAG("up|probe_success|.*(?<!s|none)_(up|has_leader|is_leader|healthy|ready|connected)|redis_up"),
  /** A Unix time at which something ends. */
  DEADLINE(".*(_cert_expiry|_not_after|_expir[a-z]+_timestamp)(_seconds)?"),
  /** A Unix time at which something happened. */
  PAST_TIME(
      ".*(last_.*(timestamp|unixtime)|last_success_time|_(start|boot)_time)(_seconds|_ms|_milliseconds)?"),
  /** The space of one disk. */
  DISK(".*(filesystem|disk|volume_stats|fs)_(avail|available|free|used)_bytes"),
  /** Another gauge, which shows how full something is. */
  LEVEL(
      "(?i).*(_(length|depth|backlog|lag|lag_seconds|waiting|pending|in_flight|in_progress|queue_size|messages_ready|active_connections|connections_active|ratio|percent|celsius)|(free|avail|available|used|usage|memory)_bytes)"),
  /** A counter, or one of the gauges that are named like one. */
  COUNTER(".*_(total|count|bucket|seconds_sum)"),
  OTHER("(?s).*");

  private static final RecentCache<MetricKind> RECENT = new RecentCache<>(50_000);

  private final Pattern names;

  MetricKind(String names) {
    this.names = Pattern.compile(names);
  }

  static MetricKind of(String metric) {
    return RECENT.get(metric, MetricKind::find);
  }

  private static MetricKind find(String metric) {
    return Stream.of(values())
        .filter(kind -> kind.names.matcher(metric).matches())
        .findFirst()
        .orElse(OTHER);
  }

  /** Returns the kind of a selector or of its range, and {@link #OTHER} for a computed value. */
  static MetricKind of(PromqlExpression part) {
    PromqlExpression series = (part instanceof Range range ? range.operand() : part).bare();
    return series instanceof Selector selector ? of(selector.name().orElse("")) : OTHER;
  }

  boolean isGauge() {
    return this == FLAG || this == DISK || this == LEVEL;
  }
}
