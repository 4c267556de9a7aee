# Any HTTP service by its own request metrics. For Micrometer, use jvm-service-trends.yaml. Include it once per service:
# `{ file: http-service.yaml, as: shop, with: { http_job: shop, http_instances: 3 } }`.
# If its metrics or the label of its routes have other names, use service.yaml. express-prom-bundle needs includePath.
panopticon: 1
component: http-service
adaptable: true
extends: service.yaml
title: HTTP service
description: Instances of one application that answer HTTP requests.
parameters:
  http_job: { type: text, description: the job label of the instances }
  http_instances: { type: number, min: 1, description: number of instances }
  http_needed: { type: number, default: 1, min: 1, description: instances that carry the load }
  http_errors_healthy: { type: number, default: 0.01, min: 0, max: 1, description: share of requests that may fail }
  http_errors_warning: { type: number, default: 0.05, min: 0, max: 1, description: share above which it is critical }
  http_latency: { type: number, default: 1, min: 0, description: seconds that a request may take on average }
  http_ignored:
    default: [/metrics, /health, /healthz, /healthcheck, /live, /livez, /liveness, /ready, /readyz, /readiness, /ping, /-/healthy, /-/ready]
    description: paths of probes
  http_names: { type: list, default: [], description: host names under which other services call this one }
  # The checks below name the counters.
  service_requests: ~
  service_failed: ~
  service_route: ~
  service_durations: ~
  service_ignored: ~
with:
  service_job: ${http_job}
  service_names: ${http_names}
  service_needed: http_needed
  service_errors_healthy: http_errors_healthy
  service_errors_warning: http_errors_warning
  service_latency: http_latency
voters: http_instances
jobs: ${http_job}
roles:
  database: { description: a component that the service cannot work without, optional: true }
  cache: { description: a component that the service can work without, optional: true }
depends-on: { database: hard, cache: soft }
init:
  kind: service
  requests:               # without a label for the status, a service would look healthy whatever it answers
    - http_server_request_duration_seconds_count{http_response_status_code!=""}
    - http_requests_received_total{code!=""}
    - http_requests_total{status!=""}
    - http_requests_total{code!="",handler!="prometheus"}
    - http_requests_total{status_code!=""}
    - http_request_duration_seconds_count{status!=""}
    - http_request_duration_seconds_count{code!=""}
    - http_request_duration_seconds_count{status_code!=""}
    - flask_http_request_duration_seconds_count{status!=""}
needs:
  exporter: the service itself, through Prometheus
  versions: OpenTelemetry 1.23 or newer, prometheus-net 8, FastAPI instrumentator 8, express-prom-bundle 8, Flask exporter 0.23
checks:
  requests:
    requests: &requests
      - counter: http_server_request_duration_seconds_count{job="${http_job}",http_route!~"${http_ignored}"}
        failed: { http_response_status_code: 5.. }
        relabel: { handler: http_route }
      - counter: http_requests_received_total{job="${http_job}",endpoint!~"${http_ignored}"}
        failed: { code: 5.. }
        relabel: { handler: endpoint }
      - counter: http_requests_total{job="${http_job}",handler!~"${http_ignored}"}
        failed: &status [{ status: 5.. }, { code: 5.. }, { status_code: 5.. }]
      - counter: http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}",handler!~"${http_ignored}"}
        failed: *status
        relabel: { handler: path }
      - counter: flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}
        failed: { status: 5.. }
        relabel: { handler: path }
    failed: ~
  errors: { requests: *requests, failed: ~, for: 2m }
  routes: { requests: *requests, failed: ~, relabel: ~, by: handler }
  latency:
    durations:            # without WebSockets and event streams
      - http_server_request_duration_seconds{job="${http_job}",http_route!~"${http_ignored}|.*/(events|sse|stream)",http_response_status_code!="101"}
      - http_request_duration_seconds{job="${http_job}",path!~"${http_ignored}|.*/(events|sse|stream)",handler!~"${http_ignored}|.*/(events|sse|stream)",endpoint!~"${http_ignored}|.*/(events|sse|stream)",code!="101",status!="101",status_code!="101"}
      - flask_http_request_duration_seconds{job="${http_job}",path!~"${http_ignored}|.*/(events|sse|stream)",status!="101"}
  traffic: { steady: *requests }
  hanging: { steady: *requests }
