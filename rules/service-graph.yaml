# A component for each service in the service graph that Tempo, the OpenTelemetry Collector or Beyla derives from traces.
# Databases and external hosts that the graph names are members too. A caller that nothing calls, such as "user", only
# votes, and callers without a name vote together as "others".
# Sampling that prefers traces with errors raises the share of failures, so build the graph before sampling.
panopticon: 1
component: service-graph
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
checks:
  calls:
    title: Failed calls by caller
    fault: fails calls
    symptom: true
    unit: ratio
    queries:
      requests: label_replace(sum by (client) (rate(traces_service_graph_request_total{server="${name}"}[5m])), "client", "others", "client", "")
      failed: label_replace(sum by (client) (rate(traces_service_graph_request_failed_total{server="${name}"}[5m])), "client", "others", "client", "")
      recent_requests: label_replace(sum by (client) (increase(traces_service_graph_request_total{server="${name}"}[${graph_window}])), "client", "others", "client", "")
      recent_failed: label_replace(sum by (client) (increase(traces_service_graph_request_failed_total{server="${name}"}[${graph_window}])), "client", "others", "client", "")
    by: client
    join-on: [client]
    voters: 0             # no call yet
    absent: 0             # no call, or none that failed
    # The share in the short window. If that has fewer than five calls, the share in the long one counts too.
    value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
    idle: requests <= 0 || (recent_requests <= 0 && failed <= 0.01)
    # Both windows must be bad. Ours: up to three failures in five minutes are no trend, and fewer than five recent
    # ones are critical only if the long window is.
    healthy: value <= calls_errors_healthy || failed <= max(0.01, calls_errors_healthy * requests)
    warning: value <= calls_errors_warning || (recent_failed < 5 && failed <= calls_errors_warning * requests)
    combine: worst
    for: 30s
    recover-for: 30s      # a short window may miss the failures of a quiet caller
  call-latency:
    title: Mean response time by caller
    fault: answers slowly
    symptom: true
    unit: seconds
    # "user" has no span of its own, so the time of the server counts. Nobody waits for the consumer of a message.
    queries:
      requests: label_replace(sum by (client) (rate(traces_service_graph_request_client_seconds_count{server="${name}",client!="user",connection_type!="messaging_system"}[5m]) or rate(traces_service_graph_request_server_seconds_count{server="${name}",client="user"}[5m])), "client", "others", "client", "")
      seconds: label_replace(sum by (client) (rate(traces_service_graph_request_client_seconds_sum{server="${name}",client!="user",connection_type!="messaging_system"}[5m]) or rate(traces_service_graph_request_server_seconds_sum{server="${name}",client="user"}[5m])), "client", "others", "client", "")
      recent_requests: label_replace(sum by (client) (increase(traces_service_graph_request_client_seconds_count{server="${name}",client!="user",connection_type!="messaging_system"}[${graph_window}]) or increase(traces_service_graph_request_server_seconds_count{server="${name}",client="user"}[${graph_window}])), "client", "others", "client", "")
      recent_seconds: label_replace(sum by (client) (increase(traces_service_graph_request_client_seconds_sum{server="${name}",client!="user",connection_type!="messaging_system"}[${graph_window}]) or increase(traces_service_graph_request_server_seconds_sum{server="${name}",client="user"}[${graph_window}])), "client", "others", "client", "")
    by: client
    join-on: [client]
    voters: 0             # no call yet
    absent: 0             # no call in the short window
    # The mean in the short window. If that has fewer than five calls, the long one stands in for the rest.
    value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
    idle: requests < 0.1 || (recent_requests <= 0 && value <= calls_latency)    # ours: 30 calls in five minutes
    healthy: value <= calls_latency || seconds <= 0.2 * calls_latency * requests    # the long window must show it, too
    else: warning
    combine: worst
    for: 1m
  traffic:
    title: Incoming calls
    fault: no longer gets any calls
    unit: calls a second
    runbook: "First: find out whether ${name} still runs. If it does, check that its callers and its metrics still work."
    # A dead service sends no spans, so the failed calls to it are dropped or get another name.
    queries:
      # The mean of the last day. It leaves out callers that no longer get calls themselves, so that only the first
      # silent service of a chain is reported.
      usual:
        - >-
          sum(avg_over_time(sum by (client) (rate(traces_service_graph_request_total{server="${name}"}[5m]))[1d:10m])
          unless on (client) label_replace(
          max_over_time(count by (server) (traces_service_graph_request_total)[1d:10m])
          unless sum by (server) (rate(traces_service_graph_request_total[3m])) > 0,
          "client", "$1", "server", "(.+)"))
        - vector(0)
      current: sum(rate(traces_service_graph_request_total{server="${name}"}[3m]))
      yesterday: sum(rate(traces_service_graph_request_total{server="${name}"}[10m] offset 1d))
      hours_before: count_over_time(sum(traces_service_graph_request_total{server="${name}"})[1d:1h] offset 1d)
    by: whole-cluster
    join-on: []
    absent: 0             # no call
    value: current
    # Silence is normal for a service with few calls, and at a time of day that was quiet yesterday too.
    healthy: current > 0 || usual < calls_steady || (hours_before > 0 && yesterday < calls_steady)
    silent: unknown
    else: unknown         # the service may be down, or its metrics may be lost
    for: 1m
