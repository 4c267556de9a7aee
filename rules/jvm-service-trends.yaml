# Failed and slow HTTP requests of a service on the JVM, through Micrometer's http.server.requests (Spring Boot,
# Quarkus, Micronaut). Use it with jvm-service.yaml, and include it once per service, too.
panopticon: 1
component: jvm-service-trends
adaptable: true
extends: service.yaml
title: JVM service (requests)
description: Application on several instances, some of which are needed to carry the load. Its answers to requests.
parameters:
  service_job: { type: text, description: the job label of the instances, found-by: http_server_requests_seconds_count }
  service_instances: { type: number, min: 1, description: number of instances }
  # The checks below name the counters.
  service_requests: ~
  service_failed: ~
  service_route: ~
  service_durations: ~
  service_ignored: ~
voters: service_instances
roles:
  host: { played-by: ~ }
depends-on:
  host: none              # rated by the pack of the service
init:
  requests: http_server_requests_seconds_count
needs:
  exporter: Micrometer, through Prometheus
  versions: 1.1 to 1.17
checks:
  up:
    fault: cannot be seen
    combine: { healthy: any, warning: ~ }    # jvm-service.yaml rates each instance
    for: 2m
    recover-for: ~
  requests:
    # Requests to the management endpoints are no work: probes would hide that all others fail.
    requests: &requests http_server_requests_seconds_count{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics"}
    failed: &failed { status: 5.. }
  errors: { requests: *requests, failed: *failed, for: 2m }    # as in jvm-service.yaml
  routes: { requests: *requests, failed: *failed, relabel: ~, by: uri }
  latency:
    runbook: &threads >-
      First: `jcmd 0 Thread.print` on an instance shows what its request threads wait for. Then look at the last release of the
      service.
    # WebSockets and event streams last as long as their clients stay.
    durations: http_server_requests_seconds{job="${service_job}",uri!~"/actuator.*|/q/.*|/health.*|/metrics|.*/(events|sse|stream)",status!="101"}
  traffic: { steady: *requests }
  hanging: { steady: *requests, runbook: *threads }
# Blind spot: Spring Boot 4.2 counts requests in progress only with
#   `management.metrics.observations.include-active-long-task-timer=true`. Without it, the check `hanging` sees nothing.
# Blind spot: Requests that have hung for more than a day, while others succeed, are taken for long polls and only warn.
