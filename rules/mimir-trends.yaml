# Failed requests, refused samples and waiting queries of one part of Grafana Mimir, which only a Prometheus server can
# compute. Use it with mimir.yaml, and include it once for each part, too.
panopticon: 1
component: mimir-trends
title: Mimir (trends)
description: Long-term storage for metrics. How reliably it takes samples and answers queries.
runbook: >-
  First: `kubectl logs POD --since=1h | grep -E 'level=(warn|error)'` names the request that failed. Samples or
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
needs:
  exporter: Mimir itself, through Prometheus
  versions: 2.0 to 3.0
# With `up`, an instance without requests is healthy and not silent.
checks:
  requests:
    title: Failed requests
    fault: answers requests with errors
    symptom: true
    unit: ratio
    # Long polls between the parts, and probes, are no work. Each route counts by itself, or the many writes would hide
    # that all queries fail.
    queries:
      running:            # 1 for each route of an instance that is being scraped, or else its `up`
        - group by (instance, route) (cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"})
        - up{job="${mimir_job}"}
      requests: sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))
      failed: sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[5m])) or 0 * sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))
      recent_requests: sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[${short_window}]))
      recent_failed: sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[${short_window}])) or 0 * sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[${short_window}]))
    join-on: [instance, route]
    absent: 0
    value: failed / max(requests, 0.01)
    valid: running == 1
    idle: recent_requests <= 0 && failed <= 0.01
    # Up to three failed requests in 5 minutes are no trend. Ours.
    # The vendor's mixin, for each route.
    healthy: >-
      failed <= 0.01 || value <= 0.01
      || (recent_requests >= 5 && recent_failed <= 0.01 * recent_requests)
    warning: value <= 0.1    # ours: the mixin calls more than 1 % critical, after 15 minutes
    for: 2m               # ours; `all-requests` is quicker
  all-requests:
    title: Failed requests of all instances
    fault: fails requests
    symptom: true
    unit: ratio
    # All instances together: one that fails everything takes its share of the requests.
    queries:
      targets: count(up{job="${mimir_job}"})    # `up` rates them; this gives a vote without requests
      requests: sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))
      failed: sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[5m])) or 0 * sum by (instance, route) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[5m]))
      recent_requests: sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[${short_window}]))
      recent_failed: sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*",status_code=~"5.."}[${short_window}])) or 0 * sum by (instance, route) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route!~"ready|metrics|debug_.*|.*_(Process|QuerierLoop|FrontendLoop)|/(frontend|schedulerpb)[.].*"}[${short_window}]))
    by: whole-cluster
    fold: sum
    silent: unknown
    absent: 0
    suppress: { PAN-091: no divisor can be 0 }
    # The share in the short window. If that has fewer than five requests, the share in the long one counts too.
    value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
    idle: recent_requests <= 0 && failed <= 0.01
    # The critical limits of `requests`.
    # Ours: if more than 15 % fail in the short window, 1 % in the long one is enough.
    healthy: >-
      value <= 0.1 || failed <= 0.01 * targets
      || (failed <= 0.1 * requests && (recent_failed < 5 || recent_failed <= 0.15 * recent_requests || failed <= 0.01 * requests))
    for: short_window     # a brief gap leaves the window before it counts
    recover-for: 30s      # a short window may miss the failures of a quiet service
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
      First: `kubectl get pods -A | grep querier` shows whether the queriers run. Start more of them: queries wait
      until they time out.
    queries:
      running: up{job="${mimir_job}"}
      frontend: sum by (instance) (min_over_time(cortex_query_frontend_queue_length{job="${mimir_job}"}[1m]))
      scheduler: sum by (instance) (min_over_time(cortex_query_scheduler_queue_length{job="${mimir_job}"}[1m]))
    absent: 0             # only query frontends and schedulers have a queue
    value: frontend + scheduler
    valid: running == 1
    healthy: value <= 0
    for: 5m               # as in the vendor's mixin, critical
  write-latency:
    title: Mean response time of writes
    fault: takes samples slowly
    symptom: true
    unit: seconds
    runbook: >-
      First: `kubectl top pods` shows whether the instances lack CPU or memory. Then check the disks of the ingesters.
    queries:
      requests: sum by (job) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route=~".*[Pp]ush|otlp.*"}[5m]))
      seconds: sum by (job) (rate(cortex_request_duration_seconds_sum{job="${mimir_job}",route=~".*[Pp]ush|otlp.*"}[5m]))
      recent_requests: sum by (job) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route=~".*[Pp]ush|otlp.*"}[${short_window}]))
      recent_seconds: sum by (job) (increase(cortex_request_duration_seconds_sum{job="${mimir_job}",route=~".*[Pp]ush|otlp.*"}[${short_window}]))
    by: job
    voters: 0             # no request yet
    absent: 0             # no request, or no durations
    # The mean in the short window. If that has fewer than five requests, the long one stands in for the rest.
    value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
    idle: requests < 0.1 || (recent_requests <= 0 && value <= mimir_write_latency)    # ours: 30 requests in five minutes
    healthy: value <= mimir_write_latency || seconds <= 0.2 * mimir_write_latency * requests    # the long window must show it, too
    else: warning
    combine: worst
    for: 2m
  read-latency:
    title: Mean response time of queries
    fault: answers queries slowly
    symptom: true
    unit: seconds
    runbook: >-
      First: `kubectl top pods` shows whether the instances lack CPU or memory. Then check the object store.
    queries:
      requests: sum by (job) (rate(cortex_request_duration_seconds_count{job="${mimir_job}",route=~".*api_v1_query(_range)?"}[5m]))
      seconds: sum by (job) (rate(cortex_request_duration_seconds_sum{job="${mimir_job}",route=~".*api_v1_query(_range)?"}[5m]))
      recent_requests: sum by (job) (increase(cortex_request_duration_seconds_count{job="${mimir_job}",route=~".*api_v1_query(_range)?"}[${short_window}]))
      recent_seconds: sum by (job) (increase(cortex_request_duration_seconds_sum{job="${mimir_job}",route=~".*api_v1_query(_range)?"}[${short_window}]))
    by: job
    voters: 0             # no request yet
    absent: 0             # no request, or no durations
    # The mean in the short window. If that has fewer than five requests, the long one stands in for the rest.
    value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
    idle: requests < 0.1 || (recent_requests <= 0 && value <= mimir_read_latency)    # ours: 30 requests in five minutes
    healthy: value <= mimir_read_latency || seconds <= 0.2 * mimir_read_latency * requests    # the long window must show it, too
    else: warning
    combine: worst
    for: 2m
