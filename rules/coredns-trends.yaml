# Trends of CoreDNS 1.7 or newer. Use it with coredns.yaml.
panopticon: 1
component: coredns-trends
adaptable: true
title: CoreDNS (trends)
description: Response times and failures of DNS queries.
runbook: "First: `kubectl -n kube-system logs -l k8s-app=kube-dns --tail=50`, or `journalctl -u coredns` on a machine, then check the upstream servers."
parameters:
  coredns_instances: { type: number, min: 1, description: number of instances; the least number if it varies }
  coredns_job:
    type: text
    default: kube-dns
    description: "the job label of the instances, such as `coredns` with kube-prometheus-stack"
    found-by: coredns_plugin_enabled
  coredns_latency:
    type: number
    default: 0.5          # ours
    min: 0
    description: seconds that an answer may take on average
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
  coredns_bucket:
    type: text
    default: "4.096"
    description: "seconds within which 99 % of the answers must come; a bound of the histogram, such as 0.256, 0.512, 1.024 or 2.048"
voters: { at-least: coredns_instances }
roles:
  coredns: { description: the instances themselves, optional: true, played-by: coredns }
depends-on:
  coredns: none           # rated by its own pack
init: { kind: platform }
needs:
  exporter: CoreDNS itself, through Prometheus
  versions: 1.7 to 1.14; before 1.8.5, a query whose upstream server times out is not counted as SERVFAIL
  transient: []
# With its version metric, only instances that are there now count: rates of replaced pods last for minutes.
checks:
  failures:
    title: SERVFAIL responses
    fault: fails to resolve names
    requests: &requests coredns_dns_responses_total{job="${coredns_job}"}
    failed: &failed { rcode: SERVFAIL }
    targets: coredns_build_info{job="${coredns_job}"}
    window: short_window
    healthy: 1%           # coredns-mixin
    warning: 3%           # coredns-mixin: critical
    combine: &any { healthy: all, warning: any }
    for: 2m               # ours; `all-failures` is quicker
  all-failures:
    title: Failed requests of all instances
    fault: fails to resolve names
    requests: *requests
    failed: *failed
    by: whole-cluster
    targets: &job count(up{job="${coredns_job}"})
    window: short_window
    healthy: 3%           # the critical limit of `failures`
    for: short_window     # a brief gap leaves the window before it counts
  names:
    title: Names of probed addresses
    fault: no longer knows names that are probed
    unit: probes
    runbook: "First: `kubectl -n kube-system describe configmap coredns`, or the Corefile on a machine, then look at the last change of the probed zone."
    # A steady share of NXDOMAIN is normal, so that share must have risen while probes get no address.
    queries:
      targets: *job
      unresolved: count(probe_ip_protocol == 0)
      denied: >-
        sum(rate(coredns_dns_responses_total{job="${coredns_job}",rcode=~"NXDOMAIN|REFUSED"}[${short_window}]))
        / (sum(rate(coredns_dns_responses_total{job="${coredns_job}"}[${short_window}])) > 0)
      usual: >-
        sum(rate(coredns_dns_responses_total{job="${coredns_job}",rcode=~"NXDOMAIN|REFUSED"}[1h]))
        / (sum(rate(coredns_dns_responses_total{job="${coredns_job}"}[1h])) > 0)
    by: whole-cluster
    absent: 0
    value: unresolved
    idle: unresolved > 0 && denied <= usual + 0.1    # ours; a watch keeps its vote when the new share has become usual
    healthy: unresolved == 0
    for: 1m               # as the probes
  latency:
    title: Response time (99th percentile)
    fault: answers slowly
    symptom: true
    queries:
      itself: coredns_build_info{job="${coredns_job}"}
      answers: sum by (instance) (rate(coredns_dns_request_duration_seconds_count{job="${coredns_job}"}[5m]))
      fast: sum by (instance) (rate(coredns_dns_request_duration_seconds_bucket{job="${coredns_job}",le="${coredns_bucket}"}[5m]))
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
  reload:
    title: Last reload of the Corefile
    fault: refuses its new configuration
    unit: failed reloads
    runbook: >-
      First: `curl -s http://HOST:9153/metrics | grep coredns_reload`, then find the error in the log, and correct the Corefile.
      CoreDNS still serves with the old one, but an instance that restarts will not come up.
    # The counter never falls, but each attempt has a hash of its own. So the last attempt has failed if the counter is
    # higher than it was under any other hash. The warning ends after a day.
    queries:
      itself: coredns_build_info{job="${coredns_job}"}
      failed: max by (instance) (coredns_reload_failed_total{job="${coredns_job}"})
      earlier: >-
        max by (instance) (min_over_time(coredns_reload_failed_total{job="${coredns_job}"}[1d])
        or max_over_time((max by (instance, value) (coredns_reload_version_info{job="${coredns_job}"})
        * on (instance) group_left () max by (instance) (coredns_reload_failed_total{job="${coredns_job}"}))[1d:30s])
        unless on (instance, value) coredns_reload_version_info{job="${coredns_job}"})
    voters: any           # `panics` rates instances without samples
    join-on: [instance]
    absent: 0             # no series without the plugin `reload`
    value: failed - earlier
    healthy: value <= 0
    else: warning
    combine: worst
    for: 2m               # as `panics`
  mean-latency:
    runbook: >-
      First: `dig . NS` shows how long a forwarded query takes. If it is quick, CoreDNS may lack CPU.
    durations: coredns_dns_request_duration_seconds{job="${coredns_job}"}
    by: job
    voters: 0             # no request yet
    window: short_window
    healthy: coredns_latency
    else: warning
    for: 2m
  traffic:
    steady: *requests
    by: whole-cluster
    targets: *job
# Blind spot: A syntax error in the Corefile can prevent a reload from starting. Only the log shows this.
