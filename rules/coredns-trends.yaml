# Trends of CoreDNS 1.7 or newer that only a Prometheus server can compute. Use it with coredns.yaml.
panopticon: 1
component: coredns-trends
title: CoreDNS (trends)
description: Response times and failures of DNS queries.
runbook: "First: `kubectl -n kube-system logs -l k8s-app=kube-dns --tail=100`, then check the upstream servers."
parameters:
  coredns_instances: { type: number, min: 1, description: number of instances; the least number if it varies }
  coredns_job:
    type: text
    default: kube-dns
    description: "the job label of the instances, such as `coredns` with kube-prometheus-stack"
    found-by: coredns_plugin_enabled{name="kubernetes"}
  coredns_latency:
    type: number
    default: 0.5          # ours
    min: 0
    description: seconds that an answer may take on average
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
voters: { at-least: coredns_instances }
roles:
  coredns: { description: the instances themselves, optional: true, played-by: coredns }
depends-on:
  coredns: none           # rated by its own pack
needs:
  exporter: CoreDNS itself, through Prometheus
  versions: 1.7 to 1.14; before 1.8.5, a query whose upstream server times out is not counted as SERVFAIL
# With its version metric, only instances that are there now count: rates of replaced pods last for minutes.
checks:
  failures:
    title: SERVFAIL responses
    fault: fails to resolve names
    symptom: true
    queries:
      itself: coredns_build_info{job="${coredns_job}"}
      answers: sum by (instance) (rate(coredns_dns_responses_total{job="${coredns_job}"}[5m]))
      failures: sum by (instance) (rate(coredns_dns_responses_total{job="${coredns_job}",rcode="SERVFAIL"}[5m]))
      recent_requests: sum by (instance) (increase(coredns_dns_responses_total{job="${coredns_job}"}[${short_window}]))
      recent_failed: sum by (instance) (increase(coredns_dns_responses_total{job="${coredns_job}",rcode="SERVFAIL"}[${short_window}]))
    absent: 0
    value: failures
    idle: recent_requests <= 0 && failures < 0.02
    # coredns-mixin: 1 %, and 3 % critical. Ours: a failure a minute is a domain of others, and no fault of CoreDNS.
    healthy: >-
      failures <= 0.01 * answers || failures < 0.02
      || (recent_requests >= 5 && recent_failed <= 0.01 * recent_requests)
    warning: failures <= 0.03 * answers
    combine: &any { healthy: all, warning: any }
    for: 2m               # ours; `all-failures` is quicker
  all-failures:
    title: Failed requests of all instances
    fault: fails to resolve names
    symptom: true
    unit: ratio
    # All instances together: one that fails everything takes its share of the requests.
    queries:
      targets: count(up{job="${coredns_job}"})    # `up` rates them; this gives a vote without requests
      requests: sum by (instance) (rate(coredns_dns_responses_total{job="${coredns_job}"}[5m]))
      failed: sum by (instance) (rate(coredns_dns_responses_total{job="${coredns_job}",rcode="SERVFAIL"}[5m]))
      recent_requests: sum by (instance) (increase(coredns_dns_responses_total{job="${coredns_job}"}[${short_window}]))
      recent_failed: sum by (instance) (increase(coredns_dns_responses_total{job="${coredns_job}",rcode="SERVFAIL"}[${short_window}]))
    by: whole-cluster
    fold: sum
    silent: unknown
    absent: 0
    suppress: { PAN-091: no divisor can be 0 }
    # The share in the short window. If that has fewer than five requests, the share in the long one counts too.
    value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
    idle: recent_requests <= 0 && failed <= 0.02
    # The critical limits of `failures`.
    # Ours: if more than 15 % fail in the short window, 1 % in the long one is enough.
    healthy: >-
      value <= 0.03 || failed <= 0.02 * targets
      || (failed <= 0.03 * requests && (recent_failed < 5 || recent_failed <= 0.15 * recent_requests || failed <= 0.01 * requests))
    for: short_window     # a brief gap leaves the window before it counts
    recover-for: 30s      # a short window may miss the failures of a quiet service
  latency:
    title: Response time (99th percentile)
    fault: answers slowly
    symptom: true
    queries:
      itself: coredns_build_info{job="${coredns_job}"}
      answers: sum by (instance) (rate(coredns_dns_request_duration_seconds_count{job="${coredns_job}"}[5m]))
      fast: sum by (instance) (rate(coredns_dns_request_duration_seconds_bucket{job="${coredns_job}",le="4.096"}[5m]))
    absent: 0
    value: fast
    idle: answers <= 0
    healthy: fast >= 0.99 * answers   # coredns-mixin: 4 s, critical
    combine: *any
    for: 10m
  panics:
    title: Panics
    fault: panics
    unit: panics
    queries:
      itself: coredns_build_info{job="${coredns_job}"}
      panics: rate(coredns_panics_total{job="${coredns_job}"}[10m]) * 600
    join-on: [instance]
    fold: max
    absent: 0
    value: panics
    healthy: panics <= 0
    else: warning         # ours: it catches the panic, and only this query fails; coredns-mixin: critical
    combine: *any
    for: 2m               # as `up` in coredns.yaml: an update replaces the pods
  mean-latency:
    title: Mean response time
    fault: answers slowly
    symptom: true
    unit: seconds
    runbook: >-
      First: `dig example.org @UPSTREAM` shows whether the upstream server is slow. If not, CoreDNS may lack CPU.
    queries:
      requests: sum by (job) (rate(coredns_dns_request_duration_seconds_count{job="${coredns_job}"}[5m]))
      seconds: sum by (job) (rate(coredns_dns_request_duration_seconds_sum{job="${coredns_job}"}[5m]))
      recent_requests: sum by (job) (increase(coredns_dns_request_duration_seconds_count{job="${coredns_job}"}[${short_window}]))
      recent_seconds: sum by (job) (increase(coredns_dns_request_duration_seconds_sum{job="${coredns_job}"}[${short_window}]))
    by: job
    voters: 0             # no request yet
    absent: 0             # no request, or no durations
    # The mean in the short window. If that has fewer than five requests, the long one stands in for the rest.
    value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
    idle: requests < 0.1 || (recent_requests <= 0 && value <= coredns_latency)    # ours: 30 requests in five minutes
    healthy: value <= coredns_latency || seconds <= 0.2 * coredns_latency * requests    # the long window must show it, too
    else: warning
    combine: worst
    for: 2m
