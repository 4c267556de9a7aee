# A component for each workload that is called through Istio, as the proxies of its callers see it. istio.yaml rates istiod.
# Workloads with one name in several namespaces are one component, which has the worst of their ratings.
panopticon: 1
component: istio-services
title: Istio services
description: Every workload in an Istio mesh, rated by the calls that it gets. New workloads and calls are found automatically.
runbook: "First: `kubectl get pods -A | grep ${name}`, then read the log of a pod. Then look at its last release."
parameters:
  mesh_ignored:
    type: list
    default: [unknown]
    description: workloads that are not rated; Istio calls a destination outside the mesh "unknown"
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
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
suppress: { PAN-089: the example clusters of this folder have no families }
needs:
  exporter: the sidecars, gateways and waypoints, through Prometheus
  versions: 1.12 to 1.30
each:
  query: istio_requests_total{reporter=~"source|waypoint",destination_workload!="",destination_workload!~"${mesh_ignored}"}
  label: destination_workload
  remember: 1d            # the series of a dead workload disappear
calls:
  query: sum by (source_workload, destination_workload) (rate(istio_requests_total{reporter=~"source|waypoint"}[5m]))
  from: source_workload
  to: destination_workload
checks:
  calls:
    title: Failed calls by caller
    fault: fails calls
    symptom: true
    unit: ratio
    # gRPC fails with HTTP status 200. Its codes here are unknown, deadline exceeded, internal, unavailable and data loss.
    queries:
      requests: sum by (source_workload, destination_workload_namespace) (rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[5m]))
      failed: sum by (source_workload, destination_workload_namespace) (rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}",response_code=~"5.."}[5m]) or rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}",grpc_response_status=~"2|4|13|14|15"}[5m]))
      recent_requests: sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[${short_window}]))
      recent_failed: sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}",response_code=~"5.."}[${short_window}]) or increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}",grpc_response_status=~"2|4|13|14|15"}[${short_window}]))
    by: source_workload
    join-on: [source_workload, destination_workload_namespace]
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
  endpoints:
    title: Calls without an endpoint
    fault: has no pod that takes calls
    unit: calls
    # Without a ready pod, the caller's proxy knows only the name of the service. If that differs from the name of the
    # workload, `traffic` notices the outage.
    query: sum by (source_workload) (increase(istio_requests_total{reporter=~"source|waypoint",destination_service_name="${name}",response_flags=~".*UH.*"}[${short_window}]))
    by: source_workload
    voters: 0             # no such call yet
    healthy: value < 5    # ours
    combine: worst
    for: 30s
    recover-for: 30s
  abandoned:
    title: Abandoned calls by caller
    fault: does not answer calls
    symptom: true
    unit: ratio
    # A workload that hangs sends no error. Its callers give up, which counts as code 0.
    queries:
      requests: sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[${short_window}]))
      abandoned: sum by (source_workload, destination_workload_namespace) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}",response_code="0"}[${short_window}]))
    by: source_workload
    join-on: [source_workload, destination_workload_namespace]
    voters: 0             # no call yet
    absent: 0             # none was abandoned
    value: abandoned / max(requests, 10)
    suppress: { PAN-091: the divisor is at least 10 }
    healthy: value < 0.9  # ours, as in istio-trends.yaml: callers cancel some calls every day
    combine: worst
    for: 1m
  call-latency:
    title: Mean response time by caller
    fault: answers slowly
    symptom: true
    unit: seconds
    # gRPC and WebSockets are left out, because a stream lasts as long as its caller stays.
    queries:
      requests: sum by (source_workload, destination_workload_namespace) (rate(istio_request_duration_milliseconds_count{reporter=~"source|waypoint",destination_workload="${name}",request_protocol="http",response_code!="101"}[5m]))
      seconds: sum by (source_workload, destination_workload_namespace) (rate(istio_request_duration_milliseconds_sum{reporter=~"source|waypoint",destination_workload="${name}",request_protocol="http",response_code!="101"}[5m])) / 1000
      recent_requests: sum by (source_workload, destination_workload_namespace) (increase(istio_request_duration_milliseconds_count{reporter=~"source|waypoint",destination_workload="${name}",request_protocol="http",response_code!="101"}[${short_window}]))
      recent_seconds: sum by (source_workload, destination_workload_namespace) (increase(istio_request_duration_milliseconds_sum{reporter=~"source|waypoint",destination_workload="${name}",request_protocol="http",response_code!="101"}[${short_window}])) / 1000
    by: source_workload
    join-on: [source_workload, destination_workload_namespace]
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
    # Calls to a workload without pods no longer have its name.
    queries:
      # The mean of the last day. It leaves out callers that no longer get calls themselves, so that only the first
      # silent service of a chain is reported.
      usual:
        - >-
          sum(avg_over_time(sum by (source_workload) (rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[5m]))[1d:10m])
          unless on (source_workload) label_replace(
          max_over_time(count by (destination_workload) (istio_requests_total{reporter=~"source|waypoint"})[1d:10m])
          unless sum by (destination_workload) (rate(istio_requests_total{reporter=~"source|waypoint"}[3m])) > 0,
          "source_workload", "$1", "destination_workload", "(.+)"))
        - vector(0)
      current: sum(rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[3m]))
      yesterday: sum(rate(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[10m] offset 1d))
      hours_before: count_over_time(sum(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"})[1d:1h] offset 1d)
    by: whole-cluster
    join-on: []
    absent: 0             # no call
    value: current
    # Silence is normal for a service with few calls, and at a time of day that was quiet yesterday too.
    healthy: current > 0 || usual < calls_steady || (hours_before > 0 && yesterday < calls_steady)
    silent: unknown
    else: unknown         # the service may be down, or its metrics may be lost
    for: 1m
