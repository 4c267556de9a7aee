# A component for each workload that is called through Istio, as the proxies of its callers see it. Calls from outside
# the mesh count as its own proxy sees them, with the caller "unknown". istio.yaml rates istiod.
# Workloads with one name in several namespaces are one component, which has the worst of their ratings.
panopticon: 1
component: istio-services
adaptable: true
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
init:
  kind: platform
  id: services
  members: istio_requests_total{reporter=~"source|waypoint",destination_workload!~"|unknown"}
  replaces: [istio-trends/errors, istio-trends/latency]
needs:
  exporter: the sidecars, gateways and waypoints, through Prometheus
  versions: 1.12 to 1.30
  transient: [istio_requests_total]
each:
  query: istio_requests_total{destination_workload!="",destination_workload!~"${mesh_ignored}"}
  label: destination_workload
  remember: 1d            # the series of a dead workload disappear
calls:
  query: sum by (source_workload, destination_workload) (rate(istio_requests_total{reporter=~"source|waypoint"}[5m]))
  from: source_workload
  to: destination_workload
changes:
  rollout: >-
    kube_replicaset_spec_replicas{replicaset=~"${name}-[a-z0-9]+"}
    and on (namespace) label_replace(group by (destination_workload_namespace) (istio_requests_total{destination_workload="${name}"}),
      "namespace", "$1", "destination_workload_namespace", "(.+)")
checks:
  calls:
    title: Failed calls by caller
    fault: fails calls
    requests: &calls >-
      istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}
      or istio_requests_total{reporter="destination",source_workload="unknown",destination_workload="${name}"}
    # gRPC fails with HTTP status 200. Its codes here are unknown, deadline exceeded, internal, unavailable and data loss.
    failed: [{ response_code: 5.. }, { grpc_response_status: 2|4|12|13|14|15 }]
    by: &callers [source_workload, destination_workload_namespace]
    voters: 0             # no call yet
    window: short_window
    healthy: calls_errors_healthy
    warning: calls_errors_warning
    critical-from: 10     # failures
  endpoints:
    title: Calls without an endpoint
    fault: has no pod that takes calls
    unit: calls
    # Without a ready pod, the caller's proxy knows only the name of the service. If that differs from the name of the
    # workload, earlier calls show that they belong together.
    queries:
      refused:
        - >-
          sum by (source_workload) (sum by (source_workload, destination_service, destination_service_name) (
            increase(istio_requests_total{reporter=~"source|waypoint",response_flags=~".*UH.*"}[${short_window}]))
          * on (source_workload, destination_service, destination_service_name) group_right ()
          group by (source_workload, destination_service, destination_service_name) (
            istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}
            or istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"} offset 1d))
        - &named sum by (source_workload) (increase(istio_requests_total{reporter=~"source|waypoint",destination_service_name="${name}",response_flags=~".*UH.*"}[${short_window}]))
      named: *named
      served: sum by (source_workload) (increase(istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"}[${short_window}]))
    by: source_workload
    voters: 0             # no such call yet
    absent: 0
    value: refused
    idle: refused <= 0 && served <= 0
    # Ours. While it serves calls, those without an endpoint were meant for another workload of its service.
    healthy: refused < 5 || (served > 0 && named < 5)
    combine: worst
    for: 30s
    recover-for: 30s
  abandoned:
    title: Abandoned calls by caller
    fault: does not answer calls
    # A service that hangs sends no error. Its callers give up, which counts as code 0.
    requests: *calls
    failed: { response_code: "0" }
    by: *callers
    voters: 0
    window: short_window
    healthy: 67%          # ours: some are cancelled every day; waiting clients send too few to prove a higher share
    proves-health: false
    for: 1m
  call-latency:
    title: Mean response time by caller
    # gRPC and WebSockets are left out, because a stream lasts as long as its caller stays.
    durations: >-
      istio_request_duration_milliseconds{reporter=~"source|waypoint",destination_workload="${name}",request_protocol="http",response_code!="101"}
      or istio_request_duration_milliseconds{reporter="destination",source_workload="unknown",destination_workload="${name}",request_protocol="http",response_code!="101"}
    by: *callers
    voters: 0
    window: short_window
    healthy: calls_latency
    else: warning
    critical-from: 10     # seconds; ours: users do not wait longer
  traffic:
    title: Incoming calls
    fault: no longer gets calls
    runbook: "First: find out whether ${name} still runs. If it does, check that its callers and its metrics still work."
    # Calls to a workload without pods no longer have its name.
    steady: *calls
    by: whole-cluster
    targets: vector(1)    # the series of a dead service may disappear
    window: 3m            # or short_window, if that is longer
    healthy: calls_steady
    symptom: false        # a silent callee does not explain it
    # No fault if its deployment wants no pods (the first line), or if its callers have fallen silent too. The count before
    # `== bool` is of its callers in the last four hours and yesterday. The count after it is of those among them that
    # got `calls_steady` calls a second then, and get none now.
    unless: >-
      count(max(kube_deployment_spec_replicas{deployment="${name}"}) == 0)
      or count(max_over_time(group by (source_workload) (istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"})[4h:30m])
        or group by (source_workload) (istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"} offset 1d))
      == bool count((max_over_time(group by (source_workload) (istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"})[4h:30m])
        or group by (source_workload) (istio_requests_total{reporter=~"source|waypoint",destination_workload="${name}"} offset 1d))
        and on (source_workload) label_replace(
          (max_over_time(max by (destination_workload) (sum by (destination_workload, reporter) (rate(istio_requests_total[5m])))[4h:30m]) >= ${calls_steady}
          or max by (destination_workload) (sum by (destination_workload, reporter) (rate(istio_requests_total[5m] offset 1d))) >= ${calls_steady})
          unless max by (destination_workload) (sum by (destination_workload, reporter) (rate(istio_requests_total[3m]) or rate(istio_requests_total[${short_window}]))) > 0,
          "source_workload", "$1", "destination_workload", "(.+)"))
# Blind spot: A dead service often leaves no failed calls. It is then at most a warning, and is forgotten after a day.
#   Rate its deployment too.
