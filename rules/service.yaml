# Any service or worker, told which counter has its requests. `panopticon init` fills this in. By hand:
#   extends: classpath:service.yaml
#   with:
#     service_job: shop
#     service_requests: shop_responses_total
#     service_failed: code=~"5.."
panopticon: 1
component: service
adaptable: true
title: Service
description: Instances of one application that answer requests or process work.
runbook: >-
  First: `journalctl -u ${service_job} --since -10min` on a failing machine, or the log of its container.
  Then look at the last release of the service, and at what it depends on.
parameters:
  service_job: { type: text, description: the job label of the instances }
  service_requests: { type: text, default: unnamed_counter, description: "the counter of all requests, jobs or messages" }
  service_failed: { type: text, default: code=~"5..", description: "the matchers of those that failed, or a counter of failures" }
  service_route: { type: text, default: route, description: the label that names the route }
  service_durations: { type: text, default: unnamed_histogram, description: "a histogram or summary, without _sum" }
  service_ignored:
    default: [/metrics, /health, /healthz, /healthcheck, /live, /livez, /liveness, /ready, /readyz, /readiness, /ping, /-/healthy, /-/ready]
    description: routes of probes
  service_needed: { type: number, default: 1, min: 1, description: instances that carry the load }
  service_errors_healthy: { type: number, default: 0.01, min: 0, max: 1, description: share of requests that may fail }
  service_errors_warning: { type: number, default: 0.05, min: 0, max: 1, description: share above which it is critical }
  service_latency: { type: number, default: 1, min: 0, description: seconds that a request may take on average }
  service_names: { type: list, default: [], description: host names under which other services call this one }
  short_window: { default: 1m, description: at least three scrape intervals }
  requests_hold: { default: 15s, description: how long requests must fail; about one scrape interval }
voters: { at-least: service_needed }
jobs: ${service_job}
roles:
  host: { description: the machines of the instances, optional: true, played-by: [linux-host, kubernetes] }
depends-on: { host: warn }
init:
  kind: service
  # A target that is under five minutes old and has never been up, while an older one of its job is.
  may-be-down: up == 0 unless up offset 5m unless max_over_time(up[5m]) == 1 and on (job) (up == 1 and up offset 5m)
needs:
  exporter: the service itself, through Prometheus
  versions: any
  transient: []
changes:
  version: '{__name__=~"(.+_)?build_info|target_info",__name__!~".*(exporter|agent|otelcol|alloy)_build_info",job="${service_job}"}'
  restart: process_start_time_seconds{job="${service_job}"}
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: &needed { healthy: all, warning: service_needed }
    for: 1m               # a restart takes less
    recover-for: 30s      # an instance that hangs or keeps crashing may answer a single scrape
  restarts:
    title: Restarts in 15 minutes
    fault: keeps restarting
    # A crash loop: each instance that is up has gone down three times in 5 minutes, and not only missed scrapes.
    # The first two lines give such instances a series with the label `crashing`. The third counts restarts: only a
    # restart makes that difference fall. A start time that creeps with the clock rises too slowly.
    # One that jumps with the clock is no restart if it lies over an hour back.
    # With `or on`, VictoriaMetrics 1.79 would keep the label after the loop has ended.
    query: >-
      label_replace(resets(up{job="${service_job}"}[5m]) >= 3 unless max_over_time(process_start_time_seconds{job="${service_job}"}[5m]) < time() - 300
      unless on (job) (up{job="${service_job}"} == 1 unless resets(up{job="${service_job}"}[5m]) >= 3), "crashing", "all", "", "")
      or resets((time() / 3 - process_start_time_seconds{job="${service_job}"})[15m:30s]) * (time() - max_over_time(process_start_time_seconds{job="${service_job}"}[15m]) < bool 3600)
    voters: 0
    healthy: value < 4 && labels.crashing == ""    # ours: a release, its rollback and a second release are three
    warning: labels.crashing == ""
    else: critical
    combine: worst
  requests:
    requests: &requests ${service_requests}{job="${service_job}",${service_route}!~"${service_ignored}"}
    failed: &failed ${service_failed}{job="${service_job}",${service_route}!~"${service_ignored}"}
    by: whole-cluster
    targets: &any count(up{job="${service_job}"})
    window: short_window
    healthy: service_errors_healthy
    warning: service_errors_warning
    for: requests_hold
    critical-from: 10     # failures
  errors:
    title: Failed requests by instance
    fault: answers requests with errors
    requests: *requests
    failed: *failed
    targets: up{job="${service_job}"}
    window: short_window
    healthy: service_errors_healthy
    warning: service_errors_warning
    combine: *needed
    for: 1m
    critical-from: 10     # failures
  routes:
    title: Failed requests by route
    requests: *requests
    failed: *failed
    relabel: { route: "${service_route}" }
    by: route
    voters: 0             # no request yet
    window: short_window
    healthy: 50%
    else: warning
    proves-health: false  # a route may have nothing but health checks
    for: 2m
  callers:
    title: Failed calls by caller
    fault: fails the calls of other services
    runbook: >-
      First: `curl -sv -m 10 http://SERVICE/PATH` from an instance of the caller that is named. If that hangs or is
      refused, check the network between them. Otherwise read the log of this service.
    # The client metrics of Spring Boot 3 and OpenTelemetry also count calls that time out or never arrive.
    requests:
      - counter: http_client_requests_seconds_count{client_name=~"(${service_job}|${service_names})([.][^.]+[.]svc([.].+)?)?",client_name=~"[^.].*"}
        failed: { status: 5..|CLIENT_ERROR|IO_ERROR }
      - counter: http_client_request_duration_seconds_count{server_address=~"(${service_job}|${service_names})([.][^.]+[.]svc([.].+)?)?",server_address=~"[^.].*"}
        failed: error_type!~"|4.."
    retried: >-           # by callers whose own requests do not fail
      sum by (job) (rate(http_server_requests_seconds_count{uri!~"/actuator.*"}[${short_window}])
      or rate(http_server_request_duration_seconds_count[${short_window}]))
      unless sum by (job) (rate(http_server_requests_seconds_count{status=~"5.."}[${short_window}])
      or rate(http_server_request_duration_seconds_count{http_response_status_code=~"5.."}[${short_window}])) > 0
    by: job
    voters: 0             # no call yet
    window: short_window
    healthy: service_errors_healthy
    warning: service_errors_warning
    for: short_window     # a brief gap leaves the window before it counts
    critical-from: 10     # failures
  latency:
    runbook: "First: `top` on an instance shows whether it is busy or waits. Then look for slow queries."
    durations: ${service_durations}{job="${service_job}",${service_route}!~"${service_ignored}|.*/(events|sse|stream)",code!="101",status!="101",status_code!="101"}
    by: whole-cluster
    targets: *any
    window: short_window
    healthy: service_latency
    else: warning
    critical-from: 10     # seconds; ours: users do not wait longer
    outliers: 2%          # a few streams or long polls
  traffic:
    steady: *requests
    by: whole-cluster
    targets: *any
    unless: count(kube_deployment_spec_replicas{deployment="${service_job}"} == 0)
    critical-from: 1      # requests a second in its quietest hours
  hanging:
    title: Completed requests
    fault: lets its requests hang
    # A request is counted when it ends. So requests hang if none ends while an instance has five in progress.
    steady: *requests
    by: whole-cluster
    targets: *any
    unless: >-
      count(up{job="${service_job}"}) unless max(http_server_active_requests{job="${service_job}"}
      or http_requests_in_progress{job="${service_job}"} or http_server_requests_active_seconds_count{job="${service_job}"}
      or http_server_requests_active_seconds_gcount{job="${service_job}"}) >= 5
    window: short_window
    healthy: 0            # whatever its usual traffic is, because a new service has none
    else: critical
    for: 30s
# Blind spot: A single route that fails is only a warning, unless that makes the whole service exceed its limit.
# Blind spot: A route with little traffic recovers together with its service. If it still fails now and then, that can
#   go unnoticed for up to half an hour.
