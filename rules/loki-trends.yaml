# Requests and storage of Loki. Use it with loki.yaml.
panopticon: 1
component: loki-trends
adaptable: true
title: Loki (requests)
description: "Storage for logs. How reliably it takes lines, stores them and answers queries."
runbook: >-
  First: `curl -s http://localhost:3100/ready` on each instance, then search the logs for "level=error". Agents send
  lines again for a while, so fix it before they give up.
parameters:
  loki_errors:
    type: number
    default: 0.1          # Loki's mixin
    min: 0
    max: 1
    description: share of requests that may fail
  loki_refused:
    type: number
    default: 0.01         # ours
    min: 0
    max: 1
    description: share of log lines that may be refused
  loki_job:
    type: list
    default: [loki]
    description: the job labels of all processes of Loki
    found-by: loki_build_info
  loki_write_latency:
    type: number
    default: 1            # ours
    min: 0
    description: seconds that a write may take on average
  loki_read_latency:
    type: number
    default: 30           # ours
    min: 0
    description: seconds that a query may take on average
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
by: whole-cluster
silent: unknown           # up in loki.yaml reports why
roles:
  loki: { description: Loki itself, optional: true, played-by: loki }
depends-on:
  loki: none              # rated by its own pack
init: { kind: platform }
needs:
  exporter: Loki's own /metrics, through Prometheus
  versions: 2.9 to 3.7
  transient: []
# With `itself`, a Loki without failures or refused lines is healthy and not silent.
checks:
  writes:
    title: Failed writes
    fault: answers writes with errors
    requests: &writes loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*"}
    failed: { status_code: 5.. }
    targets: &job count(up{job=~"${loki_job}"})
    window: short_window
    healthy: loki_errors
    for: short_window     # a brief gap leaves the window before it counts
  reads:
    title: Failed queries
    fault: answers queries with errors
    requests: loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}
    failed: { status_code: 5.. }
    targets: *job
    window: short_window
    healthy: loki_errors
    for: short_window     # a brief gap leaves the window before it counts
  refused:
    title: Refused log lines per second
    fault: refuses log lines
    symptom: true
    runbook: >-
      First: `sum by (reason, tenant) (rate(loki_discarded_samples_total[5m]))` in Prometheus shows why. Refused lines
      are lost: raise the limit, or fix the sender.
    queries:
      itself: max(up{job=~"${loki_job}"})
      taken: sum(rate(loki_distributor_lines_received_total{job=~"${loki_job}"}[5m]))
      refused: sum(rate(loki_discarded_samples_total{job=~"${loki_job}"}[5m]))
    absent: 0
    value: refused
    healthy: refused <= loki_refused * taken
    warning: refused <= 0.5 * taken           # ours; `taken` counts the refused lines, too
    for: 15m              # ours: agents that restart send old lines
  storage:
    title: Failed writes to the storage
    fault: cannot write to its storage
    runbook: >-
      First: `journalctl -u loki --since -1h | grep 'failed to flush'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      for an ingester. Ingesters keep the lines in
      memory until it is full.
    queries:
      itself: max(up{job=~"${loki_job}"})
      failed: sum(rate(loki_ingester_chunks_flush_failures_total{job=~"${loki_job}"}[5m]) * 300)   # since 3.1
      full: sum(rate(loki_ingester_wal_disk_full_failures_total{job=~"${loki_job}"}[5m]) * 300)
    absent: 0
    value: failed + full
    healthy: failed + full <= 0
    else: warning         # ours: lines are lost only if an ingester stops as well
    for: 15m              # ours: a flush is tried again
  write-latency:
    title: Mean response time of writes
    fault: takes log lines slowly
    runbook: >-
      First: `top` or `kubectl top pods` shows whether the instances lack CPU or memory. Then check the disks of the ingesters.
    durations: loki_request_duration_seconds{job=~"${loki_job}",route=~".*push|otlp.*"}
    targets: *job
    window: short_window
    healthy: loki_write_latency
    else: warning
    for: 2m
  read-latency:
    title: Mean response time of queries
    fault: answers queries slowly
    runbook: >-
      First: `top` or `kubectl top pods` shows whether the instances lack CPU or memory. Then check the object store.
    durations: loki_request_duration_seconds{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}
    targets: *job
    window: short_window
    healthy: loki_read_latency
    else: warning
    for: 2m
  traffic:
    title: Incoming writes
    fault: no longer gets log lines
    steady: *writes
    targets: *job
