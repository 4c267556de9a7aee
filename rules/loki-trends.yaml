# Requests and storage of Loki, which only a Prometheus server can compute. Use it with loki.yaml.
panopticon: 1
component: loki-trends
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
needs:
  exporter: Loki's own /metrics, through Prometheus
  versions: 2.9 to 3.7
# With `itself`, a Loki without requests, failures or refused lines is healthy and not silent.
checks:
  writes:
    title: Failed writes per second
    fault: answers writes with errors
    symptom: true
    queries:
      itself: max(up{job=~"${loki_job}"})
      all: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*"}[5m]))
      failed: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*",status_code=~"5.."}[5m]))
      recent_requests: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*"}[${short_window}]))
      recent_failed: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*",status_code=~"5.."}[${short_window}]))
    absent: 0
    value: failed
    idle: recent_requests <= 0 && failed <= 0.02
    # Ours: a few failures in 5 minutes are no trend, however few requests there are.
    # Ours: if more than 15 % fail in the short window, 1 % in the long one is enough.
    healthy: >-
      failed <= 0.02
      || (failed <= loki_errors * all && (recent_failed < 5 || recent_failed <= 0.15 * recent_requests || failed <= 0.01 * all))
      || (recent_requests >= 5 && recent_failed <= loki_errors * recent_requests)
    for: short_window     # a brief gap leaves the window before it counts
    recover-for: 30s      # a short window may miss the failures of a quiet service
  reads:
    title: Failed queries per second
    fault: answers queries with errors
    symptom: true
    queries:
      itself: max(up{job=~"${loki_job}"})
      all: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[5m]))
      failed: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*",status_code=~"5.."}[5m]))
      recent_requests: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[${short_window}]))
      recent_failed: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*",status_code=~"5.."}[${short_window}]))
    absent: 0
    value: failed
    idle: recent_requests <= 0 && failed <= 0.02
    # Ours: if more than 15 % fail in the short window, 1 % in the long one is enough.
    healthy: >-
      failed <= 0.02
      || (failed <= loki_errors * all && (recent_failed < 5 || recent_failed <= 0.15 * recent_requests || failed <= 0.01 * all))
      || (recent_requests >= 5 && recent_failed <= loki_errors * recent_requests)
    for: short_window     # a brief gap leaves the window before it counts
    recover-for: 30s      # a short window may miss the failures of a quiet service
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
      First: `kubectl logs POD --since=1h | grep 'failed to flush'` for an ingester. Ingesters keep the lines in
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
    symptom: true
    unit: seconds
    runbook: >-
      First: `kubectl top pods` shows whether the instances lack CPU or memory. Then check the disks of the ingesters.
    queries:
      itself: max(up{job=~"${loki_job}"})
      requests: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*"}[5m]))
      seconds: sum(rate(loki_request_duration_seconds_sum{job=~"${loki_job}",route=~".*push|otlp.*"}[5m]))
      recent_requests: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~".*push|otlp.*"}[${short_window}]))
      recent_seconds: sum(increase(loki_request_duration_seconds_sum{job=~"${loki_job}",route=~".*push|otlp.*"}[${short_window}]))
    absent: 0             # no request, or no durations
    # The mean in the short window. If that has fewer than five requests, the long one stands in for the rest.
    value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
    idle: requests < 0.1 || (recent_requests <= 0 && value <= loki_write_latency)    # ours: 30 requests in five minutes
    healthy: value <= loki_write_latency || seconds <= 0.2 * loki_write_latency * requests    # the long window must show it, too
    else: warning
    for: 2m
  read-latency:
    title: Mean response time of queries
    fault: answers queries slowly
    symptom: true
    unit: seconds
    runbook: >-
      First: `kubectl top pods` shows whether the instances lack CPU or memory. Then check the object store.
    queries:
      itself: max(up{job=~"${loki_job}"})
      requests: sum(rate(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[5m]))
      seconds: sum(rate(loki_request_duration_seconds_sum{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[5m]))
      recent_requests: sum(increase(loki_request_duration_seconds_count{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[${short_window}]))
      recent_seconds: sum(increase(loki_request_duration_seconds_sum{job=~"${loki_job}",route=~"loki_api_v1_(query|label|series).*"}[${short_window}]))
    absent: 0             # no request, or no durations
    # The mean in the short window. If that has fewer than five requests, the long one stands in for the rest.
    value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
    idle: requests < 0.1 || (recent_requests <= 0 && value <= loki_read_latency)    # ours: 30 requests in five minutes
    healthy: value <= loki_read_latency || seconds <= 0.2 * loki_read_latency * requests    # the long window must show it, too
    else: warning
    for: 2m
