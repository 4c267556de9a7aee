# A component for each job that has the request metrics of Spring Boot, rated by its own metrics and by those of its callers.
# Callers are matched by host name: the service of the job `cart` must be called as `cart`, followed by `spring_domain`.
# For heap and file descriptors, or a fixed number of instances, use jvm-service.yaml.
panopticon: 1
component: spring-services
title: Spring services
description: Every Spring Boot service that Prometheus scrapes. New services and calls are found automatically.
runbook: >-
  First: `kubectl logs --since=10m deploy/${name}`; without Kubernetes, `journalctl -u ${name} --since -10min`.
  Then look at the last release of the service.
parameters:
  spring_ignored:
    type: list
    default: []
    description: jobs that are not rated
  calls_errors_healthy:
    type: number
    default: 0.01         # ours, as in http-service.yaml
    min: 0
    max: 1
    description: share of the requests, or of a caller's calls, that may fail while the service is healthy
  calls_errors_warning:
    type: number
    default: 0.05         # ours, as in http-service.yaml
    min: 0
    max: 1
    description: share of failed requests or calls above which the service is critical
  calls_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a call may take on average
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
  spring_domain:
    type: text
    default: ""
    description: what follows the job in the host names that callers use, such as .shop.svc.cluster.local
suppress: { PAN-089: the example clusters of this folder have no families }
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
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: { healthy: all, warning: any }
    for: 2m               # ours: a release restarts one instance after the other
    recover-for: 30s      # an instance that hangs or keeps crashing may answer a single scrape
  requests:
    title: Failed requests
    fault: fails requests
    symptom: true
    unit: ratio
    queries:
      targets: count(up{job="${name}"})    # `up` rates them; this gives a vote without requests
      requests: sum(rate(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*"}[5m]))
      failed: sum(rate(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*",outcome="SERVER_ERROR"}[5m]))
      recent_requests: sum(increase(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*"}[${short_window}]))
      recent_failed: sum(increase(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*",outcome="SERVER_ERROR"}[${short_window}]))
    by: whole-cluster
    silent: unknown
    absent: 0             # no request, or none that failed
    # The share in the short window. If that has fewer than five requests, the share in the long one counts too.
    value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
    idle: requests <= 0 || (recent_requests <= 0 && failed <= 0.01)
    # Both windows must be bad. Ours: up to three failures in five minutes are no trend, and fewer than five recent
    # ones are critical only if the long window is.
    healthy: value <= calls_errors_healthy || failed <= max(0.01, calls_errors_healthy * requests)
    warning: value <= calls_errors_warning || (recent_failed < 5 && failed <= calls_errors_warning * requests)
    for: 30s
    recover-for: 30s      # a short window may miss the failures of a quiet service
  latency:
    title: Mean response time
    fault: answers slowly
    symptom: true
    unit: seconds
    queries:
      targets: count(up{job="${name}"})    # `up` rates them; this gives a vote without requests
      requests: sum(rate(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*"}[5m]))
      seconds: sum(rate(http_server_requests_seconds_sum{job="${name}",uri!~"/actuator.*"}[5m]))
      recent_requests: sum(increase(http_server_requests_seconds_count{job="${name}",uri!~"/actuator.*"}[${short_window}]))
      recent_seconds: sum(increase(http_server_requests_seconds_sum{job="${name}",uri!~"/actuator.*"}[${short_window}]))
    by: whole-cluster
    silent: unknown
    absent: 0             # no request in the short window
    # The mean in the short window. If that has fewer than five requests, the long one stands in for the rest.
    value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
    idle: requests < 0.1 || (recent_requests <= 0 && value <= calls_latency)    # ours: 30 requests in five minutes
    healthy: value <= calls_latency || seconds <= 0.2 * calls_latency * requests    # the long window must show it, too
    else: warning
    for: 1m
  calls:
    title: Failed calls by caller
    fault: fails calls
    symptom: true
    unit: ratio
    # A call that got no answer has the status CLIENT_ERROR or IO_ERROR. The outcome CLIENT_ERROR means a 4xx instead.
    queries:
      requests: sum by (job) (rate(http_client_requests_seconds_count{client_name="${name}${spring_domain}"}[5m]))
      failed: sum by (job) (rate(http_client_requests_seconds_count{client_name="${name}${spring_domain}",status=~"5..|CLIENT_ERROR|IO_ERROR"}[5m]))
      recent_requests: sum by (job) (increase(http_client_requests_seconds_count{client_name="${name}${spring_domain}"}[${short_window}]))
      recent_failed: sum by (job) (increase(http_client_requests_seconds_count{client_name="${name}${spring_domain}",status=~"5..|CLIENT_ERROR|IO_ERROR"}[${short_window}]))
    by: job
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
    queries:
      requests: sum by (job) (rate(http_client_requests_seconds_count{client_name="${name}${spring_domain}"}[5m]))
      seconds: sum by (job) (rate(http_client_requests_seconds_sum{client_name="${name}${spring_domain}"}[5m]))
      recent_requests: sum by (job) (increase(http_client_requests_seconds_count{client_name="${name}${spring_domain}"}[${short_window}]))
      recent_seconds: sum by (job) (increase(http_client_requests_seconds_sum{client_name="${name}${spring_domain}"}[${short_window}]))
    by: job
    voters: 0             # no call yet
    absent: 0             # no call in the short window
    # The mean in the short window. If that has fewer than five calls, the long one stands in for the rest.
    value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
    idle: requests < 0.1 || (recent_requests <= 0 && value <= calls_latency)    # ours: 30 calls in five minutes
    healthy: value <= calls_latency || seconds <= 0.2 * calls_latency * requests    # the long window must show it, too
    else: warning
    combine: worst
    for: 1m
