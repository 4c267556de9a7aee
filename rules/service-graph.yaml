# A component for each service in the service graph that Tempo, the OpenTelemetry Collector or Beyla derives from traces.
# Databases and external hosts that the graph names are members too. A caller that nothing calls, such as "user", only
# votes, and callers without a name vote together as "others".
# Sampling that prefers traces with errors raises the share of failures, so build the graph before sampling.
# A client marks its span as failed for a 4xx too. The metrics only tell the difference if the graph has the dimension
# http.response.status_code or http.status_code; without it, a 4xx counts as a failure.
panopticon: 1
component: service-graph
adaptable: true
title: Service graph
description: Every service in a service graph, rated by the calls that it gets. New services and calls are found automatically.
runbook: "First: search the traces for `{ resource.service.name = \"${name}\" && status = error }`. Then look at its last release."
parameters:
  graph_ignored:
    type: list
    default: [unknown]
    description: names that are no services; the Collector calls a server that it cannot name "unknown"
  calls_errors_healthy:
    type: number
    default: 0.01         # ours, as in http-service.yaml
    min: 0
    max: 1
    description: share of a caller's calls that may fail while the service is healthy
  calls_errors_warning:
    type: number
    default: 0.05         # ours, as in http-service.yaml
    min: 0
    max: 1
    description: share of a caller's calls that fail above which the service is critical
  calls_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a call may take on average
  calls_steady:
    type: number
    default: 0.2          # ours: 36 calls are then missing after three minutes
    min: 0
    description: calls per second from which it is a fault if they stop altogether
  graph_window:
    type: duration
    default: 3m
    description: "the recent time in which a fault must still show; at least three times the interval of the samples"
suppress: { PAN-089: the example clusters of this folder have no families }
init:
  kind: platform
  id: services
  members: traces_service_graph_request_total{server!~"|unknown"}
needs:
  exporter: the metrics generator of Tempo, the Collector's servicegraph connector or Beyla, through Prometheus
  versions: any that writes traces_service_graph_request_total
each:
  query: traces_service_graph_request_total{server!="",server!~"${graph_ignored}"}
  label: server
  remember: 1d            # the series of a dead service disappear
calls:
  query: sum by (client, server) (rate(traces_service_graph_request_total[5m]))
  from: client
  to: server
changes:
  version: target_info{job=~"(.+/)?${name}"} or traces_target_info{job=~"(.+/)?${name}"}
checks:
  calls:
    title: Failed calls by caller
    fault: fails calls
    requests: &calls traces_service_graph_request_total{server="${name}"}
    failed: >-
      traces_service_graph_request_failed_total{server="${name}",http_response_status_code!~"4..",http_status_code!~"4..",
      client_http_response_status_code!~"4..",client_http_status_code!~"4.."}
    by: client
    voters: 0             # no call yet
    window: graph_window
    healthy: calls_errors_healthy
    warning: calls_errors_warning
    critical-from: 10     # failures
  call-latency:
    title: Mean response time by caller
    # "user" has no span of its own, so the time of the server counts. Nobody waits for the consumer of a message.
    durations: >-
      traces_service_graph_request_client_seconds{server="${name}",client!="user",connection_type!="messaging_system"}
      or traces_service_graph_request_server_seconds{server="${name}",client="user"}
    by: client
    voters: 0
    window: graph_window
    healthy: calls_latency
    else: warning
    critical-from: 10     # seconds; ours: users do not wait longer
  traffic:
    title: Incoming calls
    fault: no longer gets calls
    runbook: "First: find out whether ${name} still runs. If it does, check that its callers and its metrics still work."
    # A dead service sends no spans, so the failed calls to it are dropped or get another name.
    steady: *calls
    by: whole-cluster
    targets: vector(1)    # the series of a dead service may disappear
    window: graph_window
    healthy: calls_steady
    symptom: false        # a silent callee does not explain it
    # No fault if its deployment wants no pods (the first line), or if its callers have fallen silent too. The count before
    # `== bool` is of its callers in the last four hours and yesterday. The count after it is of those among them that
    # got `calls_steady` calls a second then, and get none now.
    unless: >-
      count(max(kube_deployment_spec_replicas{deployment="${name}"}) == 0)
      or count(max_over_time(group by (client) (traces_service_graph_request_total{server="${name}"})[4h:30m])
        or group by (client) (traces_service_graph_request_total{server="${name}"} offset 1d))
      == bool count((max_over_time(group by (client) (traces_service_graph_request_total{server="${name}"})[4h:30m])
        or group by (client) (traces_service_graph_request_total{server="${name}"} offset 1d))
        and on (client) label_replace(
          (max_over_time(sum by (server) (rate(traces_service_graph_request_total[5m]))[4h:30m]) >= ${calls_steady}
          or sum by (server) (rate(traces_service_graph_request_total[5m] offset 1d)) >= ${calls_steady})
          unless sum by (server) (rate(traces_service_graph_request_total[${graph_window}])) > 0,
          "client", "$1", "server", "(.+)"))
# Blind spot: A dead service often leaves no failed calls. It is then at most a warning, and is forgotten after a day.
#   Rate its deployment too.
