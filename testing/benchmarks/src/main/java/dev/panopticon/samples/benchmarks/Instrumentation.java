package dev.panopticon.samples.benchmarks;

import java.util.List;

/** The names under which a library reports HTTP requests. */
record Instrumentation(
    String title, String served, String sent, String status, String route, String callee) {
  static final Instrumentation SPRING =
      new Instrumentation(
          "Spring",
          "http_server_requests_seconds",
          "http_client_requests_seconds",
          "status",
          "uri",
          "client_name");

  static final Instrumentation OPEN_TELEMETRY =
      new Instrumentation(
          "OpenTelemetry",
          "http_server_request_duration_seconds",
          "http_client_request_duration_seconds",
          "http_response_status_code",
          "http_route",
          "server_address");

  /** Returns the labels of requests with a status code, as {@code name=value,name=value}. */
  String labels(int code) {
    String outcome = code < 400 ? "SUCCESS" : code < 500 ? "CLIENT_ERROR" : "SERVER_ERROR";
    String others = equals(SPRING) ? "method=GET,outcome=" + outcome : "http_request_method=GET";
    return "%s=%d,%s".formatted(status, code, others);
  }

  /** Returns five alerts for a whole site: errors, latency, lost targets, restarts, full disks. */
  List<String> alerts() {
    return """
    sum by (job) (rate(%1$s_count{%2$s=~"5.."}[5m])) / sum by (job) (rate(%1$s_count[5m])) > 0.05
    sum by (job) (rate(%1$s_sum[5m])) / sum by (job) (rate(%1$s_count[5m])) > 1
    up == 0
    changes(process_start_time_seconds[15m]) > 3
    node_filesystem_avail_bytes / node_filesystem_size_bytes < 0.1
    """
        .formatted(served, status)
        .lines()
        .toList();
  }
}
