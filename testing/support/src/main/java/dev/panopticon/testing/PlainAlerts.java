package dev.panopticon.testing;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Three alerts that any team would write: a backend of a proxy fails over 5 % of its requests, a
 * probe fails, or a store is down. An outage for which they page must not page much later with us.
 */
public final class PlainAlerts {
  /** The longest time by which a page may follow a plain alert. */
  public static final Duration ALLOWED_DELAY = Duration.ofSeconds(30);

  /** The query with a sample for each alert whose condition holds. */
  public static final String QUERY =
      String.join(
          " or ",
          errors("traefik_service_requests_total", "code=~'5..'", "service, exported_service"),
          errors("nginx_ingress_controller_requests", "status=~'5..'", "exported_service"),
          errors("haproxy_backend_http_responses_total", "code='5xx'", "proxy"),
          errors(
              "envoy_cluster_upstream_rq_xx",
              "envoy_response_code_class='5'",
              "envoy_cluster_name"),
          errors("nginx_vts_upstream_requests_total", "code='5xx'", "upstream"),
          "max by (instance) (probe_success) == 0",
          down("pg_up"),
          down("mysql_up"),
          down("redis_up"));

  private static final Duration HOLD = Duration.ofMinutes(1);

  private PlainAlerts() {}

  private static String errors(String counter, String failed, String by) {
    return "sum by (%3$s) (rate(%1$s{%2$s}[1m])) / sum by (%3$s) (rate(%1$s[1m])) > 0.05"
        .formatted(counter, failed, by);
  }

  /** A store is down if no server of its job is up. */
  private static String down(String metric) {
    return "group by (job, namespace) (last_over_time(%1$s[30m])) unless on (job, namespace) %1$s == 1"
        .formatted(metric);
  }

  /**
   * Returns when the first alert fires. One that is already active at the first time belongs to an
   * earlier event.
   *
   * @param active the labels of the samples of {@link #QUERY}, at each time
   */
  public static Optional<Instant> firstPage(SortedMap<Instant, Set<String>> active) {
    Map<String, Instant> since = new HashMap<>();
    for (Map.Entry<Instant, Set<String>> round : active.entrySet()) {
      Instant now = round.getKey();
      since.keySet().retainAll(round.getValue());
      round.getValue().forEach(alert -> since.putIfAbsent(alert, now));
      if (since.values().stream()
          .anyMatch(start -> start.isAfter(active.firstKey()) && !now.isBefore(start.plus(HOLD)))) {
        return Optional.of(now);
      }
    }
    return Optional.empty();
  }
}
