package dev.panopticon.rules.internal.counter;

import dev.panopticon.core.sample.Query;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The protocol of a counter with status codes. Its well-known counters are cheap to ask for on a
 * whole site. They only show that a protocol is not rated, and never choose a counter.
 */
public enum Protocol {
  HTTP(
      "HTTP",
      "http\\w*[{=!]|\\b5(\\.|\\[|xx)",
      http("http_requests_total", "handler", "path", "route", "endpoint"),
      http("http_request_duration_seconds_count", "handler", "path", "route", "endpoint"),
      http("http_server_requests_seconds_count", "uri"),
      http("http_server_request_duration_seconds_count", "http_route"),
      http("http_server_duration_milliseconds_count", "http_route")),
  GRPC(
      "gRPC",
      "rpc\\w*[{=!]|deadline",
      grpc("grpc_server_handled_total", "grpc_service"),
      grpc("grpc_server_call_duration_seconds_count", "grpc_method"),
      grpc("grpc_server_processing_duration_seconds_count", "service"),
      grpc("rpc_server_duration_milliseconds_count", "rpc_service"),
      grpc("rpc_server_call_duration_seconds_count", "rpc_method"));

  private static final String PROBES =
      "prometheus|/actuator.*|.*/(metrics|health|live|read[yi]|startup|ping|status)(z|y|ness|check)?(/.*)?";

  private final String title;
  private final Pattern failures;

  @SuppressWarnings("ImmutableEnumChecker") // its list is immutable
  private final List<String> served;

  Protocol(String title, String failures, String... counters) {
    this.title = title;
    this.failures = Pattern.compile(failures, Pattern.CASE_INSENSITIVE);
    this.served = Stream.of(counters).map(one -> one + " > 0").toList();
  }

  private static String http(String counter, String... routes) {
    return Stream.of(routes)
        .map(label -> "%s!~\"%s\"".formatted(label, PROBES))
        .collect(Collectors.joining(",", counter + "{", "}"));
  }

  /** Leaves out streams, and the services for health checks and reflection. */
  private static String grpc(String counter, String service) {
    return "%s{%s!~\"grpc[.].*\",grpc_type!~\"(?i).*stream.*\"}".formatted(counter, service);
  }

  /** Returns the name that people use for it. */
  public String title() {
    return title;
  }

  /** Returns the series that have counted a request other than a probe. */
  public List<String> served() {
    return served;
  }

  /**
   * Returns whether a query for failed requests has a metric, a label or a status code of this
   * protocol.
   */
  public boolean isCountedBy(Query failed) {
    return failures.matcher(failed.text()).find();
  }
}
