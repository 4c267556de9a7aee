# Failed and slow HTTP requests of a service on the JVM, which only a Prometheus server can compute, through
# Micrometer's http.server.requests (Spring Boot, Quarkus, Micronaut). Use it with jvm-service.yaml, and
# include it once per service, too.
panopticon: 1
component: jvm-service-trends
title: JVM service (requests)
description: Application on several instances, some of which are needed to carry the load. Its answers to requests.
runbook: >-
  First: `kubectl logs --since=10m deploy/${service_job} | grep Exception`; without Kubernetes, use
  `journalctl -u ${service_job} --since -10min`. Then look at the last release of the service.
parameters:
  service_job: { type: text, description: the job label of the instances, found-by: http_server_requests_seconds_count }
  service_instances: { type: number, min: 1, description: number of instances }
  service_needed:
    type: number
    default: 1            # ours: only you know how much load an instance can carry
    min: 1
    description: instances that carry the load
  service_errors_healthy:
    type: number
    default: 0.01         # ours
    min: 0
    max: 1
    description: share of failed requests up to which the service or an instance is healthy
  service_errors_warning:
    type: number
    default: 0.05         # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of failed requests above which the service or an instance is critical
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
  requests_hold:
    type: duration
    default: 15s          # ours; an instance that restarts counts no failures
    description: "how long requests must fail; about one scrape interval, so that a dead dependency is scraped first"
  service_names:
    type: list
    default: []
    description: host names under which other services call this one, besides the name of its job
  service_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a request may take on average
voters: service_instances
jobs: ${service_job}
roles:
  host: { description: the machines of the instances, optional: true }
depends-on:
  host: none              # rated by the pack of the service
init:
  requests: http_server_requests_seconds_count
needs:
  exporter: Micrometer, through Prometheus
  versions: 1.1 to 1.17
changes:
  version: '{__name__=~"(.+_)?build_info|target_info",__name__!~".*(exporter|agent|otelcol|alloy)_build_info",job="${service_job}"}'
  restart: process_start_time_seconds{job="${service_job}"}
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # jvm-service.yaml rates each instance
    for: 2m
  restarts:
    title: Restarts in 15 minutes
    fault: keeps restarting
    # A crash loop: each instance that is up has gone down three times in 5 minutes, and not only missed scrapes.
    query: >-
      label_replace(resets(up{job="${service_job}"}[5m]) >= 3 unless max_over_time(process_start_time_seconds{job="${service_job}"}[5m]) < time() - 300
      unless on (job) (up{job="${service_job}"} == 1 unless resets(up{job="${service_job}"}[5m]) >= 3), "crashing", "all", "", "")
      or on (job, instance) resets((-process_start_time_seconds{job="${service_job}"})[15m:30s])
    voters: 0
    healthy: value < 4 && labels.crashing == ""    # ours: a release, its rollback and a second release are three
    warning: labels.crashing == ""
    else: critical
    combine: worst
  requests:
    # Requests to the management endpoints are no work: probes would hide that all others fail.
    requests: &requests http_server_requests_seconds_count{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}
    failed: &failed { status: 5.. }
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
    combine: { healthy: all, warning: service_needed }
    for: 2m               # as in jvm-service.yaml
    critical-from: 10     # failures
  routes:
    title: Failed requests by route
    requests: *requests
    failed: *failed
    by: uri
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
    runbook: &threads >-
      First: `jstack PID` on an instance shows what its request threads wait for. Then look at the last release of the
      service.
    # WebSockets and event streams last as long as their clients stay.
    durations: http_server_requests_seconds{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics|.*/(events|sse|stream)",status!="101"}
    by: whole-cluster
    targets: *any
    window: short_window
    healthy: service_latency
    else: warning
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
    runbook: *threads
    # A request is counted when it ends. So requests hang if none ends while an instance has five in progress.
    steady: *requests
    by: whole-cluster
    targets: *any
    unless: >-
      count(up{job="${service_job}"}) unless max(http_server_requests_active_seconds_count{job="${service_job}"}
      or http_server_requests_active_seconds_gcount{job="${service_job}"}) >= 5
    window: short_window
    else: critical
    for: 30s
