# Any HTTP service by its own request metrics. For Micrometer, use jvm-service-trends.yaml. Include it once per service:
# `{ file: http-service.yaml, as: shop, with: { http_job: shop, http_instances: 3 } }`.
# If its metrics or the label of its routes have other names, use service.yaml. express-prom-bundle needs includePath.
panopticon: 1
component: http-service
title: HTTP service
description: Instances of one application that answer HTTP requests.
runbook: >-
  First: `kubectl logs --since=10m deploy/${http_job}`; without Kubernetes, `journalctl -u ${http_job} --since -10min`.
  Then look at the last release of the service, and at what it depends on.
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
  short_window: { default: 1m, description: at least three scrape intervals }
  requests_hold: { default: 15s, description: how long requests must fail; about one scrape interval }
voters: http_instances
jobs: ${http_job}
roles:
  host: { description: the machines of the instances, optional: true, played-by: [linux-host, kubernetes] }
  database: { description: a component that the service cannot work without, optional: true }
  cache: { description: a component that the service can work without, optional: true }
depends-on: { host: warn, database: hard, cache: soft }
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
changes:
  version: '{__name__=~"(.+_)?build_info|target_info",__name__!~".*(exporter|agent|otelcol|alloy)_build_info",job="${http_job}"}'
  restart: process_start_time_seconds{job="${http_job}"}
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: &needed { healthy: all, warning: http_needed }
    for: 1m               # a restart takes less
    recover-for: 30s
  restarts:
    title: Restarts in 15 minutes
    fault: keeps restarting
    # A crash loop: each instance that is up has gone down three times in 5 minutes, and not only missed scrapes.
    query: >-
      label_replace(resets(up{job="${http_job}"}[5m]) >= 3 unless max_over_time(process_start_time_seconds{job="${http_job}"}[5m]) < time() - 300
      unless on (job) (up{job="${http_job}"} == 1 unless resets(up{job="${http_job}"}[5m]) >= 3), "crashing", "all", "", "")
      or on (job, instance) resets((-process_start_time_seconds{job="${http_job}"})[15m:30s])
    voters: 0
    healthy: value < 4 && labels.crashing == ""    # ours: a release, its rollback and a second release are three
    warning: labels.crashing == ""
    else: critical
    combine: worst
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
      - counter: http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}
        failed: *status
        relabel: { handler: path }
      - counter: flask_http_request_duration_seconds_count{job="${http_job}",path!~"${http_ignored}"}
        failed: { status: 5.. }
        relabel: { handler: path }
    by: whole-cluster
    targets: &any count(up{job="${http_job}"})
    window: short_window
    healthy: http_errors_healthy
    warning: http_errors_warning
    for: requests_hold
    critical-from: 10     # failures
  errors:
    title: Failed requests by instance
    fault: answers requests with errors
    requests: *requests
    targets: up{job="${http_job}"}
    window: short_window
    healthy: http_errors_healthy
    warning: http_errors_warning
    combine: *needed
    for: 2m
    critical-from: 10     # failures
  routes:
    title: Failed requests by route
    requests: *requests
    by: handler
    voters: 0
    window: short_window
    healthy: 50%
    else: warning
    proves-health: false
    for: 2m
  callers:
    title: Failed calls by caller
    fault: fails the calls of other services
    runbook: "First: `curl -sv -m 10 http://SERVICE/PATH` from the caller. If that hangs, check the network."
    requests:
      - counter: http_client_requests_seconds_count{client_name=~"(${http_job}|${http_names})([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*"}
        failed: { status: 5..|CLIENT_ERROR|IO_ERROR }
      - counter: http_client_request_duration_seconds_count{server_address=~"(${http_job}|${http_names})([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*"}
        failed: error_type!~"|4.."
    retried: >-           # by callers whose own requests do not fail
      sum by (job) (rate(http_server_requests_seconds_count{uri!~"/actuator.*"}[${short_window}])
      or rate(http_server_request_duration_seconds_count[${short_window}]))
      unless sum by (job) (rate(http_server_requests_seconds_count{status=~"5.."}[${short_window}])
      or rate(http_server_request_duration_seconds_count{http_response_status_code=~"5.."}[${short_window}])) > 0
    by: job
    voters: 0
    window: short_window
    healthy: http_errors_healthy
    warning: http_errors_warning
    for: short_window
    critical-from: 10     # failures
  latency:
    runbook: "First: `top` on an instance shows whether it is busy or waits. Then look for slow queries."
    durations:            # without WebSockets and event streams
      - http_server_request_duration_seconds{job="${http_job}",http_route!~"${http_ignored}|.*/(events|sse|stream)",http_response_status_code!="101"}
      - http_request_duration_seconds{job="${http_job}",path!~"${http_ignored}|.*/(events|sse|stream)",handler!~"${http_ignored}|.*/(events|sse|stream)",endpoint!~"${http_ignored}|.*/(events|sse|stream)",code!="101",status!="101",status_code!="101"}
      - flask_http_request_duration_seconds{job="${http_job}",path!~"${http_ignored}|.*/(events|sse|stream)",status!="101"}
    by: whole-cluster
    targets: *any
    window: short_window
    healthy: http_latency
    else: warning
    outliers: 2%          # a few streams or long polls
  traffic:
    steady: *requests
    by: whole-cluster
    targets: *any
    unless: count(kube_deployment_spec_replicas{deployment="${http_job}"} == 0)
    critical-from: 1      # requests a second in its quietest hours
  hanging:
    title: Completed requests
    fault: lets its requests hang
    steady: *requests
    by: whole-cluster
    targets: *any
    unless: count(up{job="${http_job}"}) unless max(http_server_active_requests{job="${http_job}"} or http_requests_in_progress{job="${http_job}"}) >= 5
    window: short_window
    else: critical
    for: 30s
