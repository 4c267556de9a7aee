# Forwarded queries of CoreDNS 1.7 or newer. Use it with coredns.yaml where the forward plugin is enabled. Newer metric
# names come first.
panopticon: 1
component: coredns-forward-trends
adaptable: true
title: CoreDNS (forwarding)
description: Resolution of names outside the cluster.
runbook: "First: `dig @UPSTREAM . NS` against the affected upstream server, then check the network to it."
parameters:
  coredns_instances: { type: number, min: 1, description: number of instances; the least number if it varies }
  coredns_job:
    type: text
    default: kube-dns
    description: "the job label of the instances, such as `coredns` with kube-prometheus-stack"
    found-by: coredns_plugin_enabled
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
  coredns_forward_bucket:
    type: text
    default: "4.096"
    description: "seconds within which 99 % of the upstream answers must come; a bound of the histogram, such as 0.256, 0.512, 1.024 or 2.048"
voters: { at-least: coredns_instances }
roles:
  coredns: { description: CoreDNS itself, optional: true, played-by: coredns }
depends-on:
  coredns: none           # rated by its own pack
init: { kind: platform }
needs:
  exporter: CoreDNS itself, through Prometheus
  versions: 1.7 to 1.14
  transient: []
# With its version metric, an instance that has forwarded nothing is healthy and not silent.
checks:
  failures:
    title: SERVFAIL responses from upstream servers
    fault: gets failures from upstream servers
    requests:
      - coredns_proxy_request_duration_seconds_count{job="${coredns_job}",proxy_name="forward"}
      - coredns_forward_responses_total{job="${coredns_job}"}
    failed: { rcode: SERVFAIL }
    targets: coredns_build_info{job="${coredns_job}"}
    window: short_window
    healthy: 1%           # coredns-mixin
    warning: 3%           # coredns-mixin: critical
    combine: &any { healthy: all, warning: any }
    for: 10m              # as in coredns-mixin; `all-failures` is quicker
  all-failures:
    title: Failed forwarding of all instances
    fault: gets no useful answers from upstream servers
    # A query that finds no healthy server is sent to one anyway. If that answers, it counts twice, and half fail.
    requests: >-
      coredns_proxy_request_duration_seconds_count{job="${coredns_job}",proxy_name="forward"}
      or coredns_forward_responses_total{job="${coredns_job}"}
      or coredns_forward_healthcheck_broken_total{job="${coredns_job}"}
    failed:
      - rcode: SERVFAIL
      - coredns_forward_healthcheck_broken_total{job="${coredns_job}"}
    by: whole-cluster
    targets: count(coredns_build_info{job="${coredns_job}"})
    window: short_window
    healthy: 75%          # ours
  latency:
    title: Upstream response time (99th percentile)
    fault: has slow upstream servers
    symptom: true
    queries:
      itself: coredns_build_info{job="${coredns_job}"}
      answers:
        - sum by (instance) (rate(coredns_proxy_request_duration_seconds_count{job="${coredns_job}",proxy_name="forward"}[5m]))
        - sum by (instance) (rate(coredns_forward_request_duration_seconds_count{job="${coredns_job}"}[5m]))
      fast:
        - sum by (instance) (rate(coredns_proxy_request_duration_seconds_bucket{job="${coredns_job}",proxy_name="forward",le="${coredns_forward_bucket}"}[5m]))
        - sum by (instance) (rate(coredns_forward_request_duration_seconds_bucket{job="${coredns_job}",le="${coredns_forward_bucket}"}[5m]))
    absent: 0
    value: fast
    healthy: fast >= 0.99 * answers       # coredns-mixin: 4 s, critical; this is the nearest bound
    combine: *any
    for: 10m              # as in coredns-mixin
  reached:
    title: Health of the upstream servers
    fault: has upstream servers that do not answer
    queries:
      itself: coredns_build_info{job="${coredns_job}"}
      failed:
        - sum by (instance) (rate(coredns_proxy_healthcheck_failures_total{job="${coredns_job}",proxy_name="forward"}[5m]))
        - sum by (instance) (rate(coredns_forward_healthcheck_failures_total{job="${coredns_job}"}[5m]))
      # How often no healthy server was left; CoreDNS then asks one of them anyway.
      none_left: sum by (instance) (rate(coredns_forward_healthcheck_broken_total{job="${coredns_job}"}[5m]))
    absent: 0
    value: failed
    # Ours: a dead server fails about one check a second. A check that is missed now and then is no fault.
    healthy: failed < 0.1 && none_left <= 0
    warning: none_left <= 0
    combine: *any
    for: 10m              # as in coredns-mixin
  rejected:
    title: Queries refused at the concurrency limit
    fault: refuses queries at its concurrency limit
    symptom: true
    runbook: >-
      First: `dig @UPSTREAM . NS` shows whether an upstream server is slow. If none is, add instances, or raise
      `max_concurrent` in the Corefile.
    # Clients get REFUSED, which the checks for SERVFAIL do not count.
    queries:
      itself: coredns_build_info{job="${coredns_job}"}
      rejected: sum by (instance) (rate(coredns_forward_max_concurrent_rejects_total{job="${coredns_job}"}[5m]))
    absent: 0
    value: rejected
    healthy: rejected < 0.02    # ours: a query a minute
    combine: *any
    for: 10m              # as `failures`
