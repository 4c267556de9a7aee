# A component for each job that has the request metrics of Spring Boot, rated by its own metrics and by those of its callers.
# Callers are matched by host name: the service of the job `cart` must be called as `cart`, followed by `spring_domain`.
# For heap and file descriptors, or a fixed number of instances, use jvm-service.yaml.
panopticon: 1
component: spring-services
adaptable: true
extends: service.yaml
title: Spring services
description: Every Spring Boot service that Prometheus scrapes. New services and calls are found automatically.
parameters:
  spring_ignored:
    type: list
    default: []
    description: jobs that are not rated
  calls_errors_healthy:
    type: number
    default: 0.01         # ours, as in service.yaml
    min: 0
    max: 1
    description: share of the requests, or of a caller's calls, that may fail while the service is healthy
  calls_errors_warning:
    type: number
    default: 0.05         # ours, as in service.yaml
    min: 0
    max: 1
    description: share of failed requests or calls above which the service is critical
  calls_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a call may take on average
  calls_steady:
    type: number
    default: 0.2          # ours: 36 requests are then missing after three minutes
    min: 0
    description: requests per second from which it is a fault if they stop altogether
  spring_domain:
    type: text
    default: ""
    description: what follows the job in the host names that callers use, such as .shop.svc.cluster.local
  # The checks below name the counters.
  service_requests: ~
  service_failed: ~
  service_route: ~
  service_durations: ~
  service_ignored: ~
  service_names: ~
  service_needed: ~
  requests_hold: ~
with:
  service_job: ${name}
  service_errors_healthy: calls_errors_healthy
  service_errors_warning: calls_errors_warning
  service_latency: calls_latency
suppress: { PAN-089: the example clusters of this folder have no families }
init:
  id: services
  members: http_server_requests_seconds_count{outcome!=""}
  replaces: jvm-service-trends
needs:
  exporter: Micrometer in the services, through Prometheus
  versions: Spring Boot 3 or newer
each:
  query: http_server_requests_seconds_count{job!="",job!~"${spring_ignored}"}
  label: job
  remember: 1d            # the series of a dead service disappear
calls:
  query: >-
    label_replace(sum by (job, client_name) (rate(http_client_requests_seconds_count[5m])),
    "client_name", "$1", "client_name", "([^.]+)[.].+")
  from: job
  to: client_name
voters: any               # a removed target is a scale-down, but one must be left
jobs: ${name}
roles: ~
depends-on: ~
checks:
  up:
    combine: { warning: any }
    for: 2m               # ours: a release restarts one instance after the other
  requests:
    requests: &requests http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}
    failed: &failed { outcome: SERVER_ERROR }
    for: ~
  errors: ~
  routes: { requests: *requests, failed: *failed, relabel: ~, by: uri }
  latency:
    # WebSockets and event streams last as long as their clients stay.
    durations: http_server_requests_seconds{job="${name}",uri!~"/actuator.*|/q/.*|/health.*|/metrics|.*/(events|sse|stream)",status!="101"}
  callers: ~              # `calls` knows the domain
  calls:
    title: Failed calls by caller
    fault: fails calls
    requests: http_client_requests_seconds_count{client_name="${name}${spring_domain}"}
    # A call that got no answer has the status CLIENT_ERROR or IO_ERROR. The outcome CLIENT_ERROR means a 4xx instead.
    failed: { status: 5..|CLIENT_ERROR|IO_ERROR }
    retried: >-           # by callers whose own requests do not fail
      sum by (job) (rate(http_server_requests_seconds_count{uri!~"/actuator.*"}[${short_window}]))
      unless sum by (job) (rate(http_server_requests_seconds_count{status=~"5.."}[${short_window}])) > 0
    by: job
    voters: 0             # no call yet
    window: short_window
    healthy: calls_errors_healthy
    warning: calls_errors_warning
    critical-from: 10     # failures
  call-latency:
    title: Mean response time by caller
    durations: http_client_requests_seconds{client_name="${name}${spring_domain}"}
    by: job
    voters: 0
    window: short_window
    healthy: calls_latency
    else: warning
    critical-from: 10     # seconds; ours: users do not wait longer
  traffic:
    title: Incoming requests
    runbook: "First: find out whether ${name} still runs. If it does, check that its callers and its metrics still work."
    steady: *requests
    window: 3m            # or short_window, if that is longer
    healthy: calls_steady
    symptom: false        # a silent callee does not explain it
    # No fault if its deployment wants no pods (the first line), or if its callers have fallen silent too. The count before
    # `== bool` is of its callers in the last four hours and yesterday. The count after it is of those among them that
    # got `calls_steady` calls a second then, and get none now.
    unless: >-
      count(max(kube_deployment_spec_replicas{deployment="${name}"}) == 0)
      or count(max_over_time(group by (job) (http_client_requests_seconds_count{client_name="${name}${spring_domain}"})[4h:30m])
        or group by (job) (http_client_requests_seconds_count{client_name="${name}${spring_domain}"} offset 1d))
      == bool count((max_over_time(group by (job) (http_client_requests_seconds_count{client_name="${name}${spring_domain}"})[4h:30m])
        or group by (job) (http_client_requests_seconds_count{client_name="${name}${spring_domain}"} offset 1d))
        and on (job) (
          (max_over_time(sum by (job) (rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[5m]))[4h:30m]) >= ${calls_steady}
          or sum by (job) (rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[5m] offset 1d)) >= ${calls_steady})
          unless sum by (job) (rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[3m])
            or rate(http_server_requests_seconds_count{uri!~"/actuator.*|/q/.*|/health.*|/metrics"}[${short_window}])) > 0))
  hanging:
    runbook: "First: `jcmd 0 Thread.print` on an instance shows what its request threads wait for. Then look at the last release of the service."
    steady: *requests
