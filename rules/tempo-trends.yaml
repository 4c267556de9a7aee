# Writes, queries and storage of Grafana Tempo. Use it with tempo.yaml, but include it only once, with the jobs of all
# parts.
panopticon: 1
component: tempo-trends
adaptable: true
title: Tempo (trends)
description: Storage for traces. How reliably it takes spans, stores them and answers queries.
runbook: >-
  First: `curl -s http://localhost:3200/ready` on each instance, then search the logs for `level=error`.
parameters:
  tempo_errors_healthy:
    type: number
    default: 0.01         # ours
    min: 0
    max: 1
    description: share of refused spans, discarded spans or failed queries up to which Tempo is healthy
  tempo_errors_warning:
    type: number
    default: 0.1          # ours
    min: 0
    max: 1
    description: share of refused spans or failed queries above which Tempo is critical
  tempo_jobs:
    type: list
    default: [tempo]
    description: the job labels of all processes of Tempo
    found-by: tempo_build_info
  tempo_read_latency:
    type: number
    default: 15           # ours
    min: 0
    description: seconds that a query may take on average
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
by: whole-cluster
silent: unknown           # up in tempo.yaml reports why
roles:
  tempo: { description: Tempo itself, optional: true, played-by: tempo }
depends-on:
  tempo: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: Tempo's own /metrics, through Prometheus
  versions: 2.7 to 3.0
  transient: []
# Most counters appear with their first event. With `itself`, a Tempo that runs and has none is healthy and not silent.
checks:
  writes:
    title: Refused spans
    fault: refuses spans
    runbook: >-
      First: `curl -s http://localhost:3200/metrics | grep rate_limited` on a distributor. If that number grows, raise the
      limit of the tenant. Otherwise check the ingesters, or Kafka.
    requests: &spans >-   # their sum, or the one that exists
      tempo_receiver_accepted_spans{job=~"${tempo_jobs}"} + tempo_receiver_refused_spans{job=~"${tempo_jobs}"}
      or tempo_receiver_accepted_spans{job=~"${tempo_jobs}"} or tempo_receiver_refused_spans{job=~"${tempo_jobs}"}
    failed: tempo_receiver_refused_spans{job=~"${tempo_jobs}"}
    targets: &itself count(tempo_build_info{job=~"${tempo_jobs}"})
    window: short_window
    healthy: tempo_errors_healthy
    warning: tempo_errors_warning
    for: 2m               # ours: senders try again while an instance restarts
  discarded:
    title: Discarded spans per second
    fault: discards spans
    symptom: true
    runbook: >-
      First: `sum by (reason, tenant) (rate(tempo_discarded_spans_total[5m]))` in Prometheus shows why. Raise the limit,
      or fix the application that sends them.
    # Tempo accepts these spans and drops them later, so their senders see no error.
    queries:
      itself: *itself
      accepted: sum(rate(tempo_receiver_accepted_spans{job=~"${tempo_jobs}"}[5m]))
      discarded: sum(rate(tempo_discarded_spans_total{job=~"${tempo_jobs}",reason=~"trace_too_large|live_traces_exceeded|unknown_error"}[5m]))
    absent: 0
    value: discarded
    healthy: discarded <= tempo_errors_healthy * accepted
    warning: discarded <= 0.5 * accepted      # ours
    for: 15m              # ours: one huge trace is over sooner
  reads:
    title: Failed queries
    fault: answers queries with errors
    # HTTP only: streamed queries have no such status. Routes with `querier_` are the parts of a query.
    requests: tempo_request_duration_seconds_count{job=~"${tempo_jobs}",route=~".*api_(v2_)?(traces|search|metrics).*",route!~"querier_.*"}
    failed: { status_code: 5.. }
    targets: *itself
    window: short_window
    healthy: tempo_errors_healthy
    warning: tempo_errors_warning
    for: short_window     # a brief gap leaves the window before it counts
  partitions:
    title: Partitions without a consumer
    fault: has a partition without a live-store or block builder
    unit: partitions
    runbook: >-
      First: `curl -s http://localhost:3200/partition-ring` on a querier lists the partitions. Each needs a live-store
      for searches, and a block builder that stores its spans.
    queries:
      itself: *itself
      # A single process has a partition too, but writes nothing to Kafka.
      partitions: max(sum by (instance) (tempo_partition_ring_partitions{job=~"${tempo_jobs}",name="livestore-partitions",state=~"Active|Inactive"})) and max(tempo_distributor_kafka_write_bytes_total{job=~"${tempo_jobs}"}) > 0
      searched: count(max by (partition) (tempo_live_store_partition_owned{job=~"${tempo_jobs}"}) == 1)
      stored: count(max by (partition) (tempo_block_builder_owned_partitions{job=~"${tempo_jobs}"}) == 1)
    absent: 0
    value: partitions - min(searched, stored)
    healthy: value <= 0
    for: 10m              # as in Tempo's mixin, critical
  storage:
    title: Failed flushes and polls
    fault: fails to write or list its blocks
    unit: failures
    runbook: >-
      First: `journalctl -u tempo --since -1h | grep -E 'flush|failed to poll'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      shows the answer of the object store. Then
      check its credentials, and the free space of the instances.
    queries:
      itself: *itself
      flushes: sum(rate(tempo_ingester_failed_flushes_total{job=~"${tempo_jobs}"}[10m]) * 600)
      local: sum(rate(tempo_live_store_local_failed_flushes_total{job=~"${tempo_jobs}"}[10m]) * 600)   # Tempo 3 as one process
      polls: sum(rate(tempodb_blocklist_poll_errors_total{job=~"${tempo_jobs}"}[10m]) * 600)           # one every 5 minutes
    absent: 0
    value: flushes + local + polls
    healthy: value <= 0
    for: 20m              # ours: it takes three failures, which the mixin calls critical
  compaction:
    title: Failed compactions
    fault: fails to compact or delete its blocks
    unit: failures
    runbook: >-
      First: `journalctl -u tempo --since -1h | grep -E 'error during compaction|job failed'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      for a compactor or the
      backend scheduler. Queries become slower as blocks pile up.
    queries:
      itself: *itself
      errors: sum(rate(tempodb_compaction_errors_total{job=~"${tempo_jobs}"}[10m]) * 600)
      jobs: sum(rate(tempo_backend_scheduler_jobs_failed_total{job=~"${tempo_jobs}"}[10m]) * 600)
    absent: 0
    value: errors + jobs
    healthy: value <= 0
    else: warning         # ours: the mixin says critical, but traces are still taken and found
    for: 1h               # as in the mixin
  read-latency:
    title: Mean response time of queries
    fault: answers queries slowly
    runbook: >-
      First: `top` or `kubectl top pods` shows whether the instances lack CPU or memory. Then check the object store.
    durations: tempo_request_duration_seconds{job=~"${tempo_jobs}",route=~".*api_(v2_)?(traces|search|metrics).*",route!~"querier_.*"}
    targets: *itself
    window: short_window
    healthy: tempo_read_latency
    else: warning
    for: 2m
  traffic:
    title: Incoming spans
    fault: no longer gets spans
    steady: *spans
    targets: *itself
