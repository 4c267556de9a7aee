package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.sample.Labels;
import java.util.List;

/**
 * A call that the metrics of a client show.
 *
 * @param host a name, an address or a gRPC service, as the client has it
 */
public record Call(Caller caller, String host) {
  /** A job or a workload that makes calls. */
  public sealed interface Caller permits Job, WorkloadName {}

  /** The counters of clients. They are listed, because some servers refuse a pattern of names. */
  public static final List<String> METRICS =
      List.of(
          "http_client_requests_seconds_count",
          "http_client_request_duration_seconds_count",
          "http_client_duration_milliseconds_count",
          "http_client_requests_total",
          "grpc_client_started_total",
          "grpc_client_handled_total",
          "grpc_client_attempt_started_total",
          "grpc_client_seconds_count",
          "grpc_client_processing_duration_seconds_count",
          "rpc_client_duration_milliseconds_count",
          "rpc_client_call_duration_seconds_count",
          "rpc_client_requests_total");

  /** The labels in which a client names what it calls. */
  public static final List<String> LABELS =
      List.of(
          "client_name",
          "clientName",
          "server_address",
          "net_peer_name",
          "peer_service",
          "grpc_service",
          "target",
          "upstream",
          "service",
          "host");

  /**
   * Returns the calls in a series. A label that the caller's own targets have, such as {@code
   * service}, describes the caller.
   */
  public static List<Call> in(Labels series, Caller caller, List<Target> own) {
    return LABELS.stream()
        .filter(label -> !series.value(label).isEmpty())
        .filter(label -> own.stream().noneMatch(one -> one.has(label, series.value(label))))
        .map(label -> new Call(caller, series.value(label)))
        .toList();
  }
}
