# Trends of Alertmanager 0.16 or newer. Use it with alertmanager.yaml.
panopticon: 1
component: alertmanager-trends
adaptable: true
title: Alertmanager (trends)
description: Groups alerts and sends them to people. How reliably it does that.
runbook: >-
  First: search the log of an instance for `notify` and `retry`: it names the receiver and its answer. Then check
  tokens, addresses and the route out of your network. Until this is fixed, no notifications are sent.
parameters:
  alertmanagers: { type: number, default: 1, min: 1, description: number of instances }
  alertmanager_job:
    type: text
    default: alertmanager
    description: the job label of the instances in Prometheus
    found-by: alertmanager_build_info
voters: alertmanagers
roles:
  alertmanager: { description: the instances themselves, optional: true }
depends-on:
  alertmanager: none      # rated by its own pack
init: { kind: platform }
needs:
  exporter: Alertmanager itself, through Prometheus
  versions: 0.16 to 0.34
  metrics: [alertmanager_notifications_failed_total]
  transient: []
checks:
  notifications:
    title: Failed notifications
    fault: fails to send notifications
    # A failed notification is repeated after group_interval, 5 minutes by default: a range as short as that has gaps.
    queries:
      sent: sum by (instance, integration) (rate(alertmanager_notifications_total{job="${alertmanager_job}"}[15m]))
      failed: sum by (instance, integration) (rate(alertmanager_notifications_failed_total{job="${alertmanager_job}"}[15m]))
    join-on: [host, integration]           # so that a working integration does not hide a failing one
    absent: 0
    value: failed
    # Multiplied, not divided: most of the time there is nothing to send.
    healthy: failed <= 0.01 * sent         # the vendor's mixin: a warning for one instance
    warning: failed <= 0.5 * sent          # ours: the mixin calls more than 1 % on all of them critical
    combine: { healthy: all, warning: any }   # one instance that sends is enough
    for: 5m               # as in the vendor's mixin
  same-configuration:
    title: Distinct configurations
    fault: runs with different configurations
    unit: configurations
    runbook: >-
      First: `amtool config show --alertmanager.url=http://localhost:9093` on each instance, then reload the one that is
      behind. Which notifications are sent depends on the instance that sends them.
    query: count(count_values("hash", alertmanager_config_hash{job="${alertmanager_job}"}))
    by: whole-cluster
    silent: unknown       # no metrics at all: up in alertmanager.yaml reports that
    healthy: value == 1
    for: 20m              # as in the vendor's mixin, critical
  restarts:
    title: Restarts
    fault: restarts again and again
    unit: restarts
    runbook: >-
      First: read the log of the instance before its last start, and look for a lack of memory. Notifications are
      late, duplicated or lost.
    # Only a restart makes this fall. A start time that creeps with the clock rises too slowly.
    # One that jumps with the clock is no restart if it lies over an hour back.
    query: resets((time() / 3 - process_start_time_seconds{job="${alertmanager_job}"})[10m:10s]) * (time() - max_over_time(process_start_time_seconds{job="${alertmanager_job}"}[10m]) < bool 3600)
    healthy: value <= 4   # the vendor's mixin: five within 10 minutes, critical for half of the instances
    combine: { healthy: all, warning: any }
    for: 5m               # as in the vendor's mixin
