# Failed requests and operations of one part of Thanos. Use it with thanos.yaml, and include it once for each part, too.
panopticon: 1
component: thanos-trends
adaptable: true
title: Thanos (trends)
description: Long-term storage for Prometheus. How reliably it answers queries, takes samples and reaches its object store.
runbook: >-
  First: `journalctl -u 'thanos*' --since -1h | grep -E 'level=(warn|error)'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
  names the request or operation that failed.
parameters:
  thanos_job: { type: text, description: the job label of the instances, found-by: thanos_status }
  thanos_instances: { type: number, min: 1, description: number of instances }
  thanos_write_latency:
    type: number
    default: 2            # ours
    min: 0
    description: seconds that a write may take on average
  thanos_read_latency:
    type: number
    default: 20           # ours
    min: 0
    description: seconds that a query may take on average
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
voters: thanos_instances
roles:
  thanos: { description: the instances themselves, optional: true }
depends-on:
  thanos: none            # rated by its own pack
init: { kind: platform }
needs:
  exporter: Thanos itself, through Prometheus
  versions: 0.13 to 0.42
  transient: []
# With `up`, an instance without requests or uploads is healthy and not silent.
checks:
  requests:
    title: Failed queries and writes
    fault: answers queries or writes with errors
    requests: &requests http_requests_total{job="${thanos_job}",handler=~"query|query_range|query-frontend|receive|otlp"}
    failed: &failed { code: 5.. }
    targets: &up up{job="${thanos_job}"}
    window: short_window
    healthy: 5%           # the vendor's example rules, critical
    for: 2m               # ours; `all-requests` is quicker
    combine: &half { healthy: all, warning: ceil(thanos_instances / 2) }
    suppress: &parts { PAN-079: only some parts of Thanos serve these requests }
  all-requests:
    title: Failed requests of all instances
    fault: fails queries or writes
    requests: *requests
    failed: *failed
    by: whole-cluster
    targets: &job count(up{job="${thanos_job}"})
    window: short_window
    healthy: 5%           # as in `requests`
    for: short_window     # a brief gap leaves the window before it counts
    suppress: *parts
  reads:
    title: Failed reads of series
    fault: fails to deliver series to the queriers
    # Queriers hide these failures: they answer with partial data, or with the status of a wrong query.
    requests: grpc_server_handled_total{job="${thanos_job}",grpc_service="thanos.Store",grpc_method="Series"}
    failed: { grpc_code: Unknown|Aborted|Internal|Unavailable|DataLoss|DeadlineExceeded }
    targets: *up
    window: short_window
    healthy: 5%           # as in `requests`
    warning: 50%          # ours
    for: 2m               # ours; the vendor's example rules: 5 minutes
    combine: *half
    suppress: *parts
  object-store:
    title: Failed operations on the object store
    fault: fails to reach its object store
    runbook: >-
      First: `journalctl -u 'thanos*' --since -1h | grep -E 'level=(warn|error)'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      shows the answer of the object store. Then
      check its credentials and limits. Samples that are not uploaded in time are lost.
    symptom: false
    requests: thanos_objstore_bucket_operations_total{job="${thanos_job}"}
    failed: thanos_objstore_bucket_operation_failures_total{job="${thanos_job}"}
    targets: *up          # queriers have no object store
    window: short_window
    healthy: 5%           # the vendor's example rules
    warning: 50%          # ours: hardly anything is read or uploaded
    for: 15m              # as in the example rules
    combine: *half
  alerts:
    title: Alerts dropped by rulers
    fault: drops alerts
    unit: alerts
    runbook: >-
      First: `journalctl -u 'thanos*' --since -1h | grep -E 'level=(warn|error)'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      for the ruler names the Alertmanager and its
      answer. No notifications are sent.
    queries:
      running: up{job="${thanos_job}"}
      queue: sum by (instance) (rate(thanos_alert_queue_alerts_dropped_total{job="${thanos_job}"}[5m]) * 300)
      sender: sum by (instance) (rate(thanos_alert_sender_alerts_dropped_total{job="${thanos_job}"}[5m]) * 300)
    absent: 0             # only rulers send alerts
    valid: running == 1
    value: queue + sender
    healthy: value <= 0
    for: 5m               # as in the vendor's example rules, critical
    combine: *half
  rules:
    title: Failed rule evaluations
    fault: fails to evaluate rules
    unit: ratio
    runbook: >-
      First: `curl -s http://localhost:10902/api/v1/rules` on the ruler shows the last error of each rule. Rules that
      fail raise no alerts.
    queries:
      running: up{job="${thanos_job}"}
      share: sum by (instance) (rate(prometheus_rule_evaluation_failures_total{job="${thanos_job}"}[5m])) / (sum by (instance) (rate(prometheus_rule_evaluations_total{job="${thanos_job}"}[5m])) > 0)
    absent: 0             # only rulers evaluate rules
    valid: running == 1
    value: share
    healthy: share <= 0.05
    for: 5m               # as in the vendor's example rules
    combine: *half
  write-latency:
    title: Mean response time of writes
    fault: takes samples slowly
    runbook: >-
      First: `top` or `kubectl top pods` shows whether the instances lack CPU or memory. Then check the disks of the receivers.
    durations: http_request_duration_seconds{job="${thanos_job}",handler=~"receive|otlp"}
    by: job
    voters: 0             # no request yet
    window: short_window
    healthy: thanos_write_latency
    else: warning
    for: 2m
    suppress: *parts
  read-latency:
    title: Mean response time of queries
    fault: answers queries slowly
    runbook: >-
      First: `top` or `kubectl top pods` shows whether the instances lack CPU or memory. Then check the object store.
    durations: http_request_duration_seconds{job="${thanos_job}",handler=~"query|query_range|query-frontend"}
    by: job
    voters: 0             # no request yet
    window: short_window
    healthy: thanos_read_latency
    else: warning
    for: 2m
    suppress: *parts
  traffic:
    steady: *requests
    by: whole-cluster
    targets: *job
    suppress: *parts
