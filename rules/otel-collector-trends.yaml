# Lost and refused data of the OpenTelemetry Collector. Use it with otel-collector.yaml.
panopticon: 1
component: otel-collector-trends
adaptable: true
title: OpenTelemetry Collector (trends)
description: Receives traces, metrics and logs, and forwards them to the systems that store them. How much it loses.
runbook: >-
  First: `journalctl -u 'otelcol*' --since -1h | grep 'Exporting failed'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
  names the exporter and the answer of its target. An
  exporter gives up after 5 minutes of retries.
parameters:
  otel_collectors: { type: number, min: 1, description: number of instances }
  otel_lost:
    type: number
    default: 0.01         # ours
    min: 0
    max: 1
    description: share of lost data up to which an instance is healthy
  otel_job:
    type: text
    default: otel-collector
    description: the job label of the instances
    found-by: otelcol_process_uptime or otelcol_process_uptime_total or otelcol_process_uptime_seconds_total
voters: otel_collectors
roles:
  otel-collector: { description: the instances themselves, optional: true }
depends-on:
  otel-collector: none    # rated by its own pack
init: { kind: platform }
needs:
  exporter: the collector itself, through Prometheus
  versions: 0.90 to 0.159
  transient: []
# Counters end with `_total` where the configuration of the collector says so. With `up`, an instance without data of
# a kind is healthy and not silent. What is only written to the log does not count as sent.
checks:
  traces:
    title: Lost traces
    fault: loses traces
    symptom: true
    unit: ratio
    queries:
      running: up{job="${otel_job}"}
      sent: sum by (instance) (rate(otelcol_exporter_sent_spans{job="${otel_job}",exporter!~"(debug|logging)(/.*)?"}[5m]) or rate(otelcol_exporter_sent_spans_total{job="${otel_job}",exporter!~"(debug|logging)(/.*)?"}[5m]))
      failed: sum by (instance) (rate(otelcol_exporter_send_failed_spans{job="${otel_job}"}[5m]) or rate(otelcol_exporter_send_failed_spans_total{job="${otel_job}"}[5m]))
      dropped: sum by (instance) (rate(otelcol_exporter_enqueue_failed_spans{job="${otel_job}"}[5m]) or rate(otelcol_exporter_enqueue_failed_spans_total{job="${otel_job}"}[5m]))
    absent: 0
    value: (failed + dropped) / max(0.001, sent + failed + dropped)
    valid: running == 1
    idle: sent + failed + dropped <= 0
    healthy: value <= otel_lost
    warning: value <= 0.5   # ours
    for: 5m               # ours
  metrics:
    title: Lost metrics
    fault: loses metrics
    symptom: true
    unit: ratio
    queries:
      running: up{job="${otel_job}"}
      sent: sum by (instance) (rate(otelcol_exporter_sent_metric_points{job="${otel_job}",exporter!~"(debug|logging)(/.*)?"}[5m]) or rate(otelcol_exporter_sent_metric_points_total{job="${otel_job}",exporter!~"(debug|logging)(/.*)?"}[5m]))
      failed: sum by (instance) (rate(otelcol_exporter_send_failed_metric_points{job="${otel_job}"}[5m]) or rate(otelcol_exporter_send_failed_metric_points_total{job="${otel_job}"}[5m]))
      dropped: sum by (instance) (rate(otelcol_exporter_enqueue_failed_metric_points{job="${otel_job}"}[5m]) or rate(otelcol_exporter_enqueue_failed_metric_points_total{job="${otel_job}"}[5m]))
    absent: 0
    value: (failed + dropped) / max(0.001, sent + failed + dropped)
    valid: running == 1
    idle: sent + failed + dropped <= 0
    healthy: value <= otel_lost
    warning: value <= 0.5   # ours
    for: 5m               # ours
  logs:
    title: Lost logs
    fault: loses logs
    symptom: true
    unit: ratio
    queries:
      running: up{job="${otel_job}"}
      sent: sum by (instance) (rate(otelcol_exporter_sent_log_records{job="${otel_job}",exporter!~"(debug|logging)(/.*)?"}[5m]) or rate(otelcol_exporter_sent_log_records_total{job="${otel_job}",exporter!~"(debug|logging)(/.*)?"}[5m]))
      failed: sum by (instance) (rate(otelcol_exporter_send_failed_log_records{job="${otel_job}"}[5m]) or rate(otelcol_exporter_send_failed_log_records_total{job="${otel_job}"}[5m]))
      dropped: sum by (instance) (rate(otelcol_exporter_enqueue_failed_log_records{job="${otel_job}"}[5m]) or rate(otelcol_exporter_enqueue_failed_log_records_total{job="${otel_job}"}[5m]))
    absent: 0
    value: (failed + dropped) / max(0.001, sent + failed + dropped)
    valid: running == 1
    idle: sent + failed + dropped <= 0
    healthy: value <= otel_lost
    warning: value <= 0.5   # ours
    for: 5m               # ours
  refused:
    title: Refused data per second
    fault: refuses data
    symptom: true
    unit: items
    runbook: >-
      First: `journalctl -u 'otelcol*' --since -1h | grep 'above soft limit'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      shows whether it lacks memory. Give it more, or
      add instances. Senders try again for a while, then lose their data.
    queries:
      running: up{job="${otel_job}"}
      traces: sum by (instance) (rate(otelcol_receiver_refused_spans{job="${otel_job}"}[5m]) or rate(otelcol_receiver_refused_spans_total{job="${otel_job}"}[5m]))
      metrics: sum by (instance) (rate(otelcol_receiver_refused_metric_points{job="${otel_job}"}[5m]) or rate(otelcol_receiver_refused_metric_points_total{job="${otel_job}"}[5m]))
      logs: sum by (instance) (rate(otelcol_receiver_refused_log_records{job="${otel_job}"}[5m]) or rate(otelcol_receiver_refused_log_records_total{job="${otel_job}"}[5m]))
      accepted_traces: sum by (instance) (rate(otelcol_receiver_accepted_spans{job="${otel_job}"}[5m]) or rate(otelcol_receiver_accepted_spans_total{job="${otel_job}"}[5m]))
      accepted_metrics: sum by (instance) (rate(otelcol_receiver_accepted_metric_points{job="${otel_job}"}[5m]) or rate(otelcol_receiver_accepted_metric_points_total{job="${otel_job}"}[5m]))
      accepted_logs: sum by (instance) (rate(otelcol_receiver_accepted_log_records{job="${otel_job}"}[5m]) or rate(otelcol_receiver_accepted_log_records_total{job="${otel_job}"}[5m]))
    absent: 0
    value: traces + metrics + logs
    valid: running == 1
    healthy: value <= 0
    warning: traces <= accepted_traces && metrics <= accepted_metrics && logs <= accepted_logs   # ours: up to half
    for: 5m               # ours
# Blind spot: With the feature gate `receiverhelper.newReceiverMetrics`, data that fails inside a receiver is not rated.
