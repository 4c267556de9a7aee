# A second counter of a service, such as that of gRPC beside HTTP: `extends: [classpath:service.yaml, classpath:second-protocol.yaml]`.
panopticon: 1
component: second-protocol
adaptable: true
title: Second protocol of a service
description: The failed requests of a service in a counter that its first pack does not read.
runbook: "First: read the log of ${second_job}, and then look at its last release."
parameters:
  second_job: { type: text, description: the job label of the instances }
  second_requests: { type: text, description: the counter of all requests }
  second_failed: { type: text, default: code=~"5..", description: "the matchers of those that failed, or a counter of failures" }
  second_errors_healthy: { type: number, default: 0.01, min: 0, max: 1, description: share of requests that may fail }
  second_errors_warning: { type: number, default: 0.05, min: 0, max: 1, description: share above which it is critical }
  short_window: { default: 1m, description: at least three scrape intervals }
  requests_hold: { default: 15s, description: how long requests must fail; about one scrape interval }
init: { kind: platform, adds-to: jobs }
needs:
  exporter: the service itself, through Prometheus
  versions: any
jobs: ${second_job}
voters: any
checks:
  up: { title: Scrapes }
  second-requests:
    title: Failed requests of the second protocol
    requests: ${second_requests}{job="${second_job}"}
    failed: ${second_failed}{job="${second_job}"}
    by: whole-cluster
    targets: count(up{job="${second_job}"})
    window: short_window
    healthy: second_errors_healthy
    warning: second_errors_warning
    for: requests_hold
    critical-from: 10     # failures
# Blind spot: If a service has both HTTP and gRPC, the failed requests of both are rated. Latency, routes and traffic
#   are rated for only one of them.
