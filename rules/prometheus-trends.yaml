# Trends of Prometheus 2.x or 3.x. Use it with prometheus.yaml, but not for agents: they evaluate nothing.
panopticon: 1
component: prometheus-trends
adaptable: true
title: Prometheus (trends)
description: Monitoring server. How it takes in samples, evaluates rules and delivers alerts.
runbook: "First: open /targets and /rules of the affected server. They show the last error of each target and rule."
parameters:
  prometheus_servers:
    type: number
    default: 1
    min: 1
    description: number of servers that scrape the same targets
  prometheus_job:
    type: text
    default: prometheus
    description: the job label under which the servers scrape themselves
    found-by: prometheus_build_info
voters: prometheus_servers
roles:
  prometheus: { description: the servers themselves, optional: true }
depends-on:
  prometheus: none        # rated by its own pack
init: { kind: platform }
needs:
  exporter: Prometheus itself
  versions: 2.0 to 3.14
  transient: []
# With the ingested samples, a server without rules is healthy and not silent.
checks:
  ingesting:
    title: Ingested samples per second
    fault: takes in no samples
    unit: samples
    query: rate(prometheus_tsdb_head_samples_appended_total{job="${prometheus_job}"}[5m])
    fold: sum             # newer servers count floats and histograms separately
    healthy: value > 0
    combine: &any { healthy: all, warning: any }
    for: 10m              # as in the vendor's mixin, which is critical for a group of servers
  rules:
    title: Failed rule evaluations
    fault: fails to evaluate rules
    unit: failures
    queries:
      appended: rate(prometheus_tsdb_head_samples_appended_total{job="${prometheus_job}"}[5m])
      failures: rate(prometheus_rule_evaluation_failures_total{job="${prometheus_job}"}[5m]) * 300   # no series without rules
    fold: max
    absent: 0
    value: failures
    healthy: failures <= 0
    combine: *any
    for: 15m              # as in the vendor's mixin, critical
  in-time:
    title: Missed rule evaluations
    fault: skips rule evaluations
    unit: evaluations
    queries:
      appended: rate(prometheus_tsdb_head_samples_appended_total{job="${prometheus_job}"}[5m])
      missed: rate(prometheus_rule_group_iterations_missed_total{job="${prometheus_job}"}[5m]) * 300
    fold: max
    absent: 0
    value: missed
    healthy: missed <= 0
    else: warning
    combine: *any
    for: 15m              # as in the vendor's mixin
  sends:
    title: Failed alert deliveries (share)
    fault: fails to deliver alerts
    unit: ratio
    runbook: >-
      First: read the log of the server, which shows the Alertmanager and its answer; then open /#/status of that
      Alertmanager. Until this is fixed, no notifications are sent.
    queries:
      appended: rate(prometheus_tsdb_head_samples_appended_total{job="${prometheus_job}"}[5m])
      # Since 3.10 only what arrives counts as sent: where all fails, the quotient is infinite.
      some: max by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="${prometheus_job}"}[5m]) / rate(prometheus_notifications_sent_total{job="${prometheus_job}"}[5m]) >= 0, 1))
      every: min by (instance) (clamp_max(rate(prometheus_notifications_errors_total{job="${prometheus_job}"}[5m]) / rate(prometheus_notifications_sent_total{job="${prometheus_job}"}[5m]) >= 0, 1))   # the share for the Alertmanager that fails least; no series if nothing is sent
      # Before 3.1 a failed batch of up to 64 alerts is one error. This is the share that reached no Alertmanager.
      dropped: max by (instance) (rate(prometheus_notifications_dropped_total{job="${prometheus_job}",alertmanager=""}[5m])) / (max by (instance) (rate(prometheus_notifications_sent_total{job="${prometheus_job}"}[5m])) > 0)
    absent: 0
    value: every
    healthy: some <= 0.01
    warning: max(every, dropped) <= 0.03
    combine: *any
    for: 15m              # as in the vendor's mixin: a warning at 1 % to any Alertmanager, critical at 3 % to all
