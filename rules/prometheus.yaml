# Prometheus 2.x or 3.x through its own /metrics. Plain selectors only; what needs several scrapes (failed rules,
# missing samples) is in prometheus-trends.yaml. All other ratings depend on Prometheus: without an answer from it,
# checks are unknown, not healthy.
panopticon: 1
component: prometheus
adaptable: true
title: Prometheus
description: Monitoring server. It collects the metrics that these ratings are based on, and sends alerts.
runbook: >-
  First: `curl -s http://HOST:9090/-/ready` for each server, then read the log of one that is not ready. Without a
  server, problems go unnoticed and no alerts are sent.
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
  prometheus_queue:
    type: number
    default: 0.5          # ours; the vendor's mixin predicts half an hour ahead
    min: 0
    max: 1
    description: share of the notification queue in use up to which a server is healthy
voters: prometheus_servers
roles:
  host: { description: the machines of the servers, optional: true }
  alertmanager: { description: the component that sends the notifications, optional: true }
depends-on:
  host: warn
  alertmanager: soft      # it collects and evaluates without it
init:
  kind: platform
  when: max(max_over_time(prometheus_notifications_alertmanagers_discovered[7d])) == 0
  disable: alertmanagers
  reason: it has had no Alertmanager; delete this line when it gets one
needs:
  exporter: Prometheus itself
  versions: 2.0 to 3.14
  metrics: [prometheus_notifications_queue_length]
  transient: []
jobs: ${prometheus_job}
changes:
  version: prometheus_build_info{job="${prometheus_job}"}
  reload: prometheus_config_last_reload_success_timestamp_seconds{job="${prometheus_job}"}
  restart: process_start_time_seconds{job="${prometheus_job}"}
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: &any { healthy: all, warning: any }    # each has all data: one is enough
    for: 5m               # as in the vendor's mixin; a server that starts reads its log for minutes
  configuration:
    title: Configuration reload
    fault: refuses its new configuration
    runbook: >-
      First: `promtool check config prometheus.yml`. The server runs on with its old configuration and
      would not start with the new one.
    query: prometheus_config_last_reload_successful{job="${prometheus_job}"}
    healthy: value == 1
    combine: *any
    for: 10m              # as in the vendor's mixin, critical
  series:
    title: Series in memory
    fault: collects nothing
    unit: series
    runbook: >-
      First: open /targets, then read the log for messages about the write-ahead log and the disk. A server without
      series collects nothing.
    query:
      - prometheus_tsdb_head_series{job="${prometheus_job}"}
      - prometheus_agent_active_series{job="${prometheus_job}"}   # a server that only forwards samples
    healthy: value >= 1
    combine: *any
    for: 5m               # as in `up`
  alertmanagers:
    title: Known Alertmanagers
    fault: knows no Alertmanager
    unit: Alertmanagers
    runbook: >-
      First: `curl -s http://HOST:9090/api/v1/alertmanagers`, then check `alerting` in the configuration. For an
      agent, or if another system sends your alerts, switch this check off.
    query: prometheus_notifications_alertmanagers_discovered{job="${prometheus_job}"}
    healthy: value >= 1
    else: warning
    combine: *any
    for: 10m              # as in the vendor's mixin
  queue:
    title: Notification queue usage
    fault: cannot send its alerts in time
    unit: ratio
    runbook: &log >-
      First: read the log of the server, which shows the Alertmanager and its answer. Alerts that do not fit into the
      queue are dropped.
    queries:
      most: prometheus_notifications_queue_capacity{job="${prometheus_job}"}
      # Since 3.10 each Alertmanager has a queue of its own. Without an Alertmanager there is none.
      waiting: prometheus_notifications_queue_length{job="${prometheus_job}"}
    join-on: [instance]
    fold: max             # the fullest queue
    suppress: { PAN-090: all queues have the same capacity }
    absent: 0
    value: waiting / most
    valid: value >= 0
    healthy: value <= prometheus_queue
    else: warning
    combine: *any
    for: 15m              # as in the vendor's mixin
  queue-full:
    title: Free space in notification queues
    fault: drops alerts
    unit: alerts
    runbook: *log
    queries:
      most: prometheus_notifications_queue_capacity{job="${prometheus_job}"}
      waiting: prometheus_notifications_queue_length{job="${prometheus_job}"}
    fold: min             # an Alertmanager that takes the alerts is enough
    absent: 0
    value: most - waiting
    healthy: value > 0 || most == 0
    combine: *any
    for: 1m               # ours
# Blind spot: A second server must scrape it to see restarts and storage faults.
# Blind spot: Growing cardinality is not rated.
