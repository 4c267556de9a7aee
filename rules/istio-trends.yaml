# Trends of Istio with sidecars. Use it with istio.yaml. A rejected configuration is a warning for half an hour: the
# counter does not tell whether it has been mended.
panopticon: 1
component: istio-trends
adaptable: true
title: Istio (trends)
description: Requests between services that fail, and configuration that proxies reject.
runbook: "First: `istioctl analyze -A`, then `kubectl get pods` in the namespace of the service that is named."
parameters:
  istio_errors:
    type: number
    default: 0.05         # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of the requests to a service that may fail
  istiod_job:
    type: text
    default: istiod
    description: the job label of istiod
    found-by: pilot_info
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
  istio_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a request may take on average
voters: any
jobs: ${istiod_job}
roles:
  istio: { description: istiod, optional: true, played-by: istio }
depends-on:
  istio: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: istiod and the sidecars, through Prometheus
  versions: 1.12 to 1.30
  transient: []
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # istio.yaml rates each instance
    at-most: warning
    for: 2m
  errors:
    title: Failed requests by service
    runbook: >-
      First: `kubectl get pods -n NAMESPACE` for the service that is named. This query shows which callers it fails:
      `sum by (source_workload, destination_service) (rate(istio_requests_total{reporter="source",response_code=~"5..|0"}[5m]))`.
    # As the client's proxy saw them: the server's does not know requests that never arrived. It only counts for clients
    # outside the mesh.
    requests: &requests >-
      istio_requests_total{reporter="source",destination_service!="unknown"}
      or istio_requests_total{reporter="destination",source_workload="unknown",destination_service!="unknown"}
    # gRPC fails with HTTP status 200. Its codes here are unknown, deadline exceeded, internal, unavailable and data loss.
    failed: [{ response_code: 5.. }, { grpc_response_status: 2|4|12|13|14|15 }]
    by: destination_service
    window: short_window
    healthy: istio_errors
    warning: 50%
    for: short_window     # a brief gap leaves the window before it counts
  abandoned:
    title: Abandoned requests by service
    fault: does not answer requests
    # A service that hangs sends no error. Its callers give up, which counts as code 0.
    requests: *requests
    failed: { response_code: "0" }
    by: destination_service
    window: short_window
    healthy: 67%          # ours: some are cancelled every day; waiting clients send too few to prove a higher share
    proves-health: false
    for: 1m
  rejects:
    title: Rejected configuration
    fault: has proxies that have rejected their configuration
    unit: rejects
    runbook: >-
      First: `kubectl -n istio-system logs -l app=istiod --tail=-1 | grep 'ACK ERROR'` names each proxy and its reason.
      Then `istioctl analyze -A` may name the resource that is wrong.
    # The counter appears with the first reject, which rate() alone does not see.
    queries:
      itself: up{job="${istiod_job}"}
      rejects: sum by (instance) ((pilot_total_xds_rejects{job="${istiod_job}"} unless pilot_total_xds_rejects{job="${istiod_job}"} offset 30m) or rate(pilot_total_xds_rejects{job="${istiod_job}"}[30m]) * 1800)
    fold: max
    absent: 0             # no proxy has ever rejected any
    value: rejects
    healthy: rejects <= 0
    else: warning         # the proxies keep their last configuration
    combine: worst
    for: 5m               # Istio's mixin
  latency:
    title: Mean response time by service
    runbook: >-
      First: `kubectl -n NAMESPACE top pods` for the service that is named, then read its log.
    # gRPC and WebSockets are left out, because a stream lasts as long as its client stays.
    durations: >-
      istio_request_duration_milliseconds{reporter="source",destination_service!="unknown",request_protocol="http",response_code!="101"}
      or istio_request_duration_milliseconds{reporter="destination",source_workload="unknown",destination_service!="unknown",request_protocol="http",response_code!="101"}
    by: destination_service
    targets: count by (destination_service) (istio_requests_total{destination_service!~"|unknown"})    # also those with only gRPC
    window: short_window
    healthy: istio_latency
    else: warning
    for: 2m
    outliers: 2%          # a few streams or long polls
  traffic:
    title: Incoming requests by service
    runbook: "First: find out whether the callers of the service that is named still run, and still get requests themselves."
    steady: *requests
    by: destination_service
    unless: >-            # the deployment with the name of the service wants no pods
      label_replace(label_join(count by (deployment, namespace) (kube_deployment_spec_replicas == 0),
      "destination_service", ".", "deployment", "namespace"), "destination_service", "$1.svc.cluster.local", "destination_service", "(.+)")
