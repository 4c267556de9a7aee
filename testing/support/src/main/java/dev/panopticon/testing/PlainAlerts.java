package dev.panopticon.testing;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;

/**
 * Three alerts that any team would write: over 5 % of the requests to a site or service fail, a
 * probe fails, or a job or its store is down.
 */
public final class PlainAlerts {
  /** The longest time by which a page may follow a plain alert that waits for a minute. */
  public static final Duration ALLOWED_DELAY = Duration.ofSeconds(30);

  /** The range over which failed requests are counted. */
  public static final Duration RANGE = Duration.ofMinutes(1);

  private static final Duration HOLD = Duration.ofMinutes(1);

  /** The shortest {@code for} of a plain alert that never fires before our page. */
  public static final Duration PROMISED = HOLD.plus(ALLOWED_DELAY);

  /**
   * The query with a sample for each alert whose condition holds. Its labels are {@code alert},
   * {@code subject} and perhaps {@code namespace}.
   */
  public static final String QUERY =
      String.join(
          " or ",
          errors("traefik_service_requests_total{exported_service=''}", "code=~'5..'", "service"),
          errors(
              "traefik_service_requests_total{exported_service!=''}",
              "code=~'5..'",
              "exported_service"),
          errors("nginx_ingress_controller_requests{}", "status=~'5..'", "exported_service"),
          errors("haproxy_backend_http_responses_total{}", "code='5xx'", "proxy"),
          errors(
              "envoy_cluster_upstream_rq_xx{}",
              "envoy_response_code_class='5'",
              "envoy_cluster_name"),
          errors("nginx_vts_upstream_requests_total{}", "code='5xx'", "upstream"),
          errors("caddy_http_request_duration_seconds_count{host!=''}", "code=~'5..'", "host"),
          errors("nginx_http_response_count_total{}", "status=~'5..'", "vhost"),
          errors("http_requests_total{}", "code=~'5..'", "job"),
          errors("http_server_requests_seconds_count{}", "status=~'5..'", "job"),
          alert("probe", "max by (instance) (probe_success) == 0", "instance"),
          alert("job", "max by (job, namespace) (up) == 0", "job"),
          down("pg_up"),
          down("mysql_up"),
          down("redis_up"));

  private PlainAlerts() {}

  private static String errors(String counter, String failed, String by) {
    return alert(
        "errors",
        "sum by (%3$s) (rate(%1$s[%4$ds])) / sum by (%3$s) (rate(%2$s[%4$ds])) > 0.05"
            .formatted(counter.replace("{", "{" + failed + ","), counter, by, RANGE.toSeconds()),
        by);
  }

  /** A store is down if no server of its job is up. */
  private static String down(String metric) {
    return alert("store", "max by (job, namespace) (%s) == 0".formatted(metric), "job");
  }

  private static String alert(String name, String condition, String subject) {
    return ("max by (alert, subject, namespace) (label_replace(label_replace(%s,"
            + " 'subject', '$1', '%s', '(.*)'), 'alert', '%s', '', ''))")
        .formatted(condition, subject, name);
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
