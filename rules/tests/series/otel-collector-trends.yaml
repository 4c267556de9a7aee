# The queries of the pack, on the series of the OpenTelemetry Collector.
panopticon-tests: 1
rules: ../../otel-collector-trends.yaml
interval: 30s
samples: |
  up{job="otel-collector",instance="c1:8888"} 1
  otelcol_receiver_refused_spans_total{job="otel-collector",instance="c1:8888",receiver="otlp",transport="grpc"} 0
  otelcol_receiver_refused_metric_points_total{job="otel-collector",instance="c1:8888",receiver="otlp",transport="grpc"} 0
  otelcol_receiver_refused_log_records_total{job="otel-collector",instance="c1:8888",receiver="otlp",transport="grpc"} 0
series:
  'otelcol_exporter_sent_spans_total{job="otel-collector",instance="c1:8888",exporter="otlp"}': 0+6000x40
  'otelcol_exporter_sent_metric_points_total{job="otel-collector",instance="c1:8888",exporter="otlp"}': 0+6000x40
  'otelcol_exporter_sent_log_records_total{job="otel-collector",instance="c1:8888",exporter="otlp"}': 0+6000x40
  'otelcol_exporter_send_failed_spans_total{job="otel-collector",instance="c1:8888",exporter="otlp"}': 0+1x40
  'otelcol_exporter_send_failed_metric_points_total{job="otel-collector",instance="c1:8888",exporter="otlp"}': 0+1x40
  'otelcol_exporter_send_failed_log_records_total{job="otel-collector",instance="c1:8888",exporter="otlp"}': 0+1x40
  'otelcol_exporter_enqueue_failed_spans_total{job="otel-collector",instance="c1:8888",exporter="otlp"}': 0+1x40
  'otelcol_exporter_enqueue_failed_metric_points_total{job="otel-collector",instance="c1:8888",exporter="otlp"}': 0+1x40
  'otelcol_exporter_enqueue_failed_log_records_total{job="otel-collector",instance="c1:8888",exporter="otlp"}': 0+1x40
  'otelcol_receiver_accepted_spans_total{job="otel-collector",instance="c1:8888",receiver="otlp",transport="grpc"}': 0+6000x40
  'otelcol_receiver_accepted_metric_points_total{job="otel-collector",instance="c1:8888",receiver="otlp",transport="grpc"}': 0+6000x40
  'otelcol_receiver_accepted_log_records_total{job="otel-collector",instance="c1:8888",receiver="otlp",transport="grpc"}': 0+6000x40
tests:
  all is well:
    parameters: &usual { otel_collectors: 1 }
    expect:
      otel-collector-trends/traces: healthy
      otel-collector-trends/metrics: healthy
      otel-collector-trends/logs: healthy
      otel-collector-trends/refused: healthy
  the backend refuses half of the data:
    parameters: *usual
    series:
      otelcol_exporter_sent_spans_total: 0+6000x20 123000+3000x19
      otelcol_exporter_sent_metric_points_total: 0+6000x20 123000+3000x19
      otelcol_exporter_sent_log_records_total: 0+6000x20 123000+3000x19
      otelcol_exporter_send_failed_spans_total: 0+1x20 3020+3000x19
      otelcol_exporter_send_failed_metric_points_total: 0+1x20 3020+3000x19
      otelcol_exporter_send_failed_log_records_total: 0+1x20 3020+3000x19
    expect:
      otel-collector-trends/traces: critical
      otel-collector-trends/metrics: critical
      otel-collector-trends/logs: critical
  the queues are full:
    parameters: *usual
    series:
      otelcol_exporter_enqueue_failed_spans_total: 0+1x20 620+600x19
      otelcol_exporter_enqueue_failed_metric_points_total: 0+1x20 620+600x19
      otelcol_exporter_enqueue_failed_log_records_total: 0+1x20 620+600x19
    expect:
      otel-collector-trends/traces: warning
      otel-collector-trends/metrics: warning
      otel-collector-trends/logs: warning
  some spans are refused:
    parameters: *usual
    series: { otelcol_receiver_refused_spans_total: 0x20 30+30x19 }
    expect: { otel-collector-trends/refused: warning }
  some metrics are refused:
    parameters: *usual
    series: { otelcol_receiver_refused_metric_points_total: 0x20 30+30x19 }
    expect: { otel-collector-trends/refused: warning }
  some logs are refused:
    parameters: *usual
    series: { otelcol_receiver_refused_log_records_total: 0x20 30+30x19 }
    expect: { otel-collector-trends/refused: warning }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="c1:8888"}'
    expect:
      otel-collector-trends/traces: critical
      otel-collector-trends/metrics: critical
      otel-collector-trends/logs: critical
      otel-collector-trends/refused: critical
