# Failed requests, refused samples and waiting queries of one part of Grafana Mimir. Use it with mimir.yaml, and include
# it once for each part, too.
panopticon: 1
component: mimir-trends
adaptable: true
title: Mimir (trends)
description: Long-term storage for metrics. How reliably it takes samples and answers queries.
runbook: >-
  First: `journalctl -u mimir --since -1h | grep -E 'level=(warn|error)'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
  names the request that failed. Samples or
  answers are missing.
parameters:
  mimir_job: { type: text, description: the job label of the instances, found-by: cortex_build_info }
  mimir_instances: { type: number, min: 1, description: number of instances }
  mimir_write_latency:
    type: number
    default: 1            # ours
    min: 0
    description: seconds that a write may take on average
  mimir_read_latency:
    type: number
    default: 10           # ours
    min: 0
    description: seconds that a query may take on average
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
voters: mimir_instances
roles:
  mimir: { description: the instances themselves, optional: true }
depends-on:
  mimir: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: Mimir itself, through Prometheus
  versions: 2.0 to 3.0
  transient: []
# With `up`, an instance without requests is healthy and not silent.
checks:
  requests:
    title: Failed requests by instance
    fault: answers requests with errors
    # Long polls between the parts, and probes, are no work.
    requests: &requests cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}
    failed: &failed { status_code: 5.. }
    targets: up{job="${mimir_job}"}
    window: short_window
    healthy: 1%           # the vendor's mixin
    warning: 10%          # ours: the mixin calls more than 1 % critical, after 15 minutes
    for: 2m               # ours; `all-requests` is quicker
  all-requests:
    title: Failed requests of all instances
    requests: *requests
    failed: *failed
    by: whole-cluster
    targets: &job count(up{job="${mimir_job}"})
    window: short_window
    healthy: 10%          # the critical limit of `requests`
    for: short_window     # a brief gap leaves the window before it counts
  routes:
    title: Failed requests by route
    # The many writes would hide that all queries fail.
    requests: *requests
    failed: *failed
    by: route
    voters: 0             # no request yet
    window: short_window
    healthy: 1%           # the vendor's mixin, for each route
    warning: 10%          # as in `requests`
    for: 2m
  refused:
    title: Refused samples
    fault: refuses samples
    symptom: true
    unit: ratio
    runbook: >-
      First: `sum by (reason, user) (rate(cortex_discarded_samples_total[5m]))` in Prometheus shows why. Raise the limit
      of the tenant, or fix the sender.
    # Mimir answers these writes with 4xx, so `requests` does not count them. Distributors limit the rate. Ingesters
    # limit the series, and reject samples that are too old or out of order.
    queries:
      running: up{job="${mimir_job}"}
      limited: sum by (instance) (rate(cortex_discarded_samples_total{job="${mimir_job}",reason="rate_limited"}[5m]))
      received: sum by (instance) (rate(cortex_distributor_received_samples_total{job="${mimir_job}"}[5m]))
      rejected: sum by (instance) (rate(cortex_ingester_ingested_samples_failures_total{job="${mimir_job}"}[5m]))
      ingested: sum by (instance) (rate(cortex_ingester_ingested_samples_total{job="${mimir_job}"}[5m]))
    absent: 0             # other parts take no samples
    value: max(limited / max(limited + received, 0.01), rejected / max(rejected + ingested, 0.01))
    valid: running == 1
    healthy: value <= 0.01   # ours, as in loki-trends.yaml
    warning: value <= 0.5
    for: 15m              # ours: senders catch up after a pause
  waiting:
    title: Queries that wait for a querier
    fault: lets queries wait
    symptom: true
    unit: queries
    runbook: >-
      First: `pgrep -a mimir` or `kubectl get pods -A` shows whether the queriers run. Start more of them: queries wait
      until they time out.
    queries:
      running: up{job="${mimir_job}"}
      frontend: sum by (instance) (min_over_time(cortex_query_frontend_queue_length{job="${mimir_job}"}[${short_window}]))
      scheduler: sum by (instance) (min_over_time(cortex_query_scheduler_queue_length{job="${mimir_job}"}[${short_window}]))
    absent: 0             # only query frontends and schedulers have a queue
    value: frontend + scheduler
    valid: running == 1
    healthy: value <= 0
    for: 5m               # as in the vendor's mixin, critical
  write-latency:
    title: Mean response time of writes
    fault: takes samples slowly
    runbook: >-
      First: `top` or `kubectl top pods` shows whether the instances lack CPU or memory. Then check the disks of the ingesters.
    durations: cortex_request_duration_seconds{job="${mimir_job}",route=~".*[Pp]ush|otlp.*"}
    by: job
    voters: 0             # no request yet
    window: short_window
    healthy: mimir_write_latency
    else: warning
    for: 2m
  read-latency:
    title: Mean response time of queries
    fault: answers queries slowly
    runbook: >-
      First: `top` or `kubectl top pods` shows whether the instances lack CPU or memory. Then check the object store.
    durations: cortex_request_duration_seconds{job="${mimir_job}",route=~".*api_v1_query(_range)?"}
    by: job
    voters: 0             # no request yet
    window: short_window
    healthy: mimir_read_latency
    else: warning
    for: 2m
  traffic:
    steady: *requests
    by: whole-cluster
    targets: *job
