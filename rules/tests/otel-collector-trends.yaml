# Trends of the OpenTelemetry Collector, three instances.
panopticon-tests: 1
rules: ../otel-collector-trends.yaml
interval: 30s
samples: |
  up{job="another",instance="o1:1"} 0
  up{job="otel-collector",instance="o1:8888"} 1
  up{job="otel-collector",instance="o2:8888"} 1
  up{job="otel-collector",instance="o3:8888"} 1
tests:
  all is forwarded:
    parameters: { otel_collectors: 3 }
    answer: &named
      'sum by (instance) (rate(otelcol_exporter_sent_spans{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]) or rate(otelcol_exporter_sent_spans_total{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]))': |
        traces_sent{instance="o1:8888"} 100
        traces_sent{instance="o2:8888"} 100
        traces_sent{instance="o3:8888"} 100
      'sum by (instance) (rate(otelcol_exporter_send_failed_spans{job="otel-collector"}[5m]) or rate(otelcol_exporter_send_failed_spans_total{job="otel-collector"}[5m]))': |
        traces_failed{instance="o1:8888"} 0
        traces_failed{instance="o2:8888"} 0
        traces_failed{instance="o3:8888"} 0
      'sum by (instance) (rate(otelcol_exporter_enqueue_failed_spans{job="otel-collector"}[5m]) or rate(otelcol_exporter_enqueue_failed_spans_total{job="otel-collector"}[5m]))': |
        traces_dropped{instance="o1:8888"} 0
        traces_dropped{instance="o2:8888"} 0
        traces_dropped{instance="o3:8888"} 0
      'sum by (instance) (rate(otelcol_exporter_sent_metric_points{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]) or rate(otelcol_exporter_sent_metric_points_total{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]))': |
        metrics_sent{instance="o1:8888"} 100
        metrics_sent{instance="o2:8888"} 100
        metrics_sent{instance="o3:8888"} 100
      'sum by (instance) (rate(otelcol_exporter_send_failed_metric_points{job="otel-collector"}[5m]) or rate(otelcol_exporter_send_failed_metric_points_total{job="otel-collector"}[5m]))': |
        metrics_failed{instance="o1:8888"} 0
        metrics_failed{instance="o2:8888"} 0
        metrics_failed{instance="o3:8888"} 0
      'sum by (instance) (rate(otelcol_exporter_enqueue_failed_metric_points{job="otel-collector"}[5m]) or rate(otelcol_exporter_enqueue_failed_metric_points_total{job="otel-collector"}[5m]))': |
        metrics_dropped{instance="o1:8888"} 0
        metrics_dropped{instance="o2:8888"} 0
        metrics_dropped{instance="o3:8888"} 0
      'sum by (instance) (rate(otelcol_exporter_sent_log_records{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]) or rate(otelcol_exporter_sent_log_records_total{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]))': |
        logs_sent{instance="o1:8888"} 100
        logs_sent{instance="o2:8888"} 100
        logs_sent{instance="o3:8888"} 100
      'sum by (instance) (rate(otelcol_exporter_send_failed_log_records{job="otel-collector"}[5m]) or rate(otelcol_exporter_send_failed_log_records_total{job="otel-collector"}[5m]))': |
        logs_failed{instance="o1:8888"} 0
        logs_failed{instance="o2:8888"} 0
        logs_failed{instance="o3:8888"} 0
      'sum by (instance) (rate(otelcol_exporter_enqueue_failed_log_records{job="otel-collector"}[5m]) or rate(otelcol_exporter_enqueue_failed_log_records_total{job="otel-collector"}[5m]))': |
        logs_dropped{instance="o1:8888"} 0
        logs_dropped{instance="o2:8888"} 0
        logs_dropped{instance="o3:8888"} 0
      'sum by (instance) (rate(otelcol_receiver_refused_spans{job="otel-collector"}[5m]) or rate(otelcol_receiver_refused_spans_total{job="otel-collector"}[5m]))': |
        refused_traces{instance="o1:8888"} 0
        refused_traces{instance="o2:8888"} 0
        refused_traces{instance="o3:8888"} 0
      'sum by (instance) (rate(otelcol_receiver_refused_metric_points{job="otel-collector"}[5m]) or rate(otelcol_receiver_refused_metric_points_total{job="otel-collector"}[5m]))': |
        refused_metrics{instance="o1:8888"} 0
        refused_metrics{instance="o2:8888"} 0
        refused_metrics{instance="o3:8888"} 0
      'sum by (instance) (rate(otelcol_receiver_refused_log_records{job="otel-collector"}[5m]) or rate(otelcol_receiver_refused_log_records_total{job="otel-collector"}[5m]))': |
        refused_logs{instance="o1:8888"} 0
        refused_logs{instance="o2:8888"} 0
        refused_logs{instance="o3:8888"} 0
      'sum by (instance) (rate(otelcol_receiver_accepted_spans{job="otel-collector"}[5m]) or rate(otelcol_receiver_accepted_spans_total{job="otel-collector"}[5m]))': |
        accepted_traces{instance="o1:8888"} 100
        accepted_traces{instance="o2:8888"} 100
        accepted_traces{instance="o3:8888"} 100
      'sum by (instance) (rate(otelcol_receiver_accepted_metric_points{job="otel-collector"}[5m]) or rate(otelcol_receiver_accepted_metric_points_total{job="otel-collector"}[5m]))': |
        accepted_metrics{instance="o1:8888"} 100
        accepted_metrics{instance="o2:8888"} 100
        accepted_metrics{instance="o3:8888"} 100
      'sum by (instance) (rate(otelcol_receiver_accepted_log_records{job="otel-collector"}[5m]) or rate(otelcol_receiver_accepted_log_records_total{job="otel-collector"}[5m]))': |
        accepted_logs{instance="o1:8888"} 100
        accepted_logs{instance="o2:8888"} 100
        accepted_logs{instance="o3:8888"} 100
    expect: { cluster: healthy }
  everyday event, new instances have received nothing yet:
    parameters: { otel_collectors: 3 }
    answer: *named
    remove: '{__name__=~".*(traces|metrics|logs).*"}'
    expect: { cluster: healthy }
  everyday event, the target restarts, and the queue overflows for a moment:
    parameters: { otel_collectors: 3 }
    answer: *named
    steps:
      - { at: 1m, set: { traces_dropped: 4 }, expect: { cluster: healthy } }
      - { at: 4m45s, expect: { cluster: healthy } }
      - { at: 5m, set: { traces_dropped: 0 }, expect: { cluster: healthy } }
  everyday event, the memory limiter refuses one peak, which the senders repeat:
    parameters: { otel_collectors: 3 }
    answer: *named
    steps:
      - { at: 1m, set: { refused_logs: 20 }, expect: { cluster: healthy } }
      - { at: 4m45s, expect: { cluster: healthy } }
      - { at: 5m, set: { refused_logs: 0 }, expect: { cluster: healthy } }
  outage, the targets refuse the credentials:
    parameters: { otel_collectors: 3 }
    answer: *named
    steps:
      - { at: 1m, set: { traces_sent: 0, traces_failed: 100, metrics_sent: 0, metrics_failed: 100, logs_sent: 0, logs_failed: 100 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { otel-collector-trends/traces: critical, otel-collector-trends/metrics: critical, otel-collector-trends/logs: critical } }
  outage, the memory limiter refuses everything:
    parameters: { otel_collectors: 3 }
    answer: *named
    steps:
      - { at: 1m, set: { accepted_traces: 0, refused_traces: 100, accepted_metrics: 0, refused_metrics: 100, accepted_logs: 0, refused_logs: 100 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { otel-collector-trends/refused: critical } }
  outage, the targets are too slow, and most data does not fit into the queues:
    parameters: { otel_collectors: 3 }
    answer: *named
    set: { traces_dropped: 101, metrics_dropped: 101, logs_dropped: 101 }
    expect: { otel-collector-trends/traces: critical, otel-collector-trends/metrics: critical, otel-collector-trends/logs: critical }
  outage, all instances are down:
    parameters: { otel_collectors: 3 }
    series:
      'otelcol_exporter_sent_spans{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_spans{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_spans{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_send_failed_spans{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_spans{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_spans{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_spans{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_spans{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_spans{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_sent_metric_points{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_metric_points{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_metric_points{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_send_failed_metric_points{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_metric_points{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_metric_points{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_metric_points{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_metric_points{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_metric_points{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_sent_log_records{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_log_records{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_log_records{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_send_failed_log_records{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_log_records{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_log_records{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_log_records{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_log_records{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_log_records{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_receiver_refused_spans{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_spans{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_spans{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_metric_points{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_metric_points{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_metric_points{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_log_records{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_log_records{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_log_records{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_accepted_spans{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_spans{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_spans{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_metric_points{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_metric_points{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_metric_points{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_log_records{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_log_records{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_log_records{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0+3000x20
    set: { up: 0 }
    expect: { otel-collector-trends/traces: critical, otel-collector-trends/metrics: critical, otel-collector-trends/logs: critical, otel-collector-trends/refused: critical }
  one instance is down:
    parameters: { otel_collectors: 3 }
    series:
      'otelcol_exporter_sent_spans{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_spans{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_spans{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_send_failed_spans{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_spans{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_spans{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_spans{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_spans{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_spans{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_sent_metric_points{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_metric_points{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_metric_points{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_send_failed_metric_points{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_metric_points{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_metric_points{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_metric_points{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_metric_points{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_metric_points{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_sent_log_records{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_log_records{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_sent_log_records{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0+3000x20
      'otelcol_exporter_send_failed_log_records{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_log_records{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_send_failed_log_records{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_log_records{job="otel-collector",instance="o1:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_log_records{job="otel-collector",instance="o2:8888",exporter="otlp"}': 0x20
      'otelcol_exporter_enqueue_failed_log_records{job="otel-collector",instance="o3:8888",exporter="otlp"}': 0x20
      'otelcol_receiver_refused_spans{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_spans{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_spans{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_metric_points{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_metric_points{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_metric_points{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_log_records{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_log_records{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_refused_log_records{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0x20
      'otelcol_receiver_accepted_spans{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_spans{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_spans{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_metric_points{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_metric_points{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_metric_points{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_log_records{job="otel-collector",instance="o1:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_log_records{job="otel-collector",instance="o2:8888",receiver="otlp",transport="grpc"}': 0+3000x20
      'otelcol_receiver_accepted_log_records{job="otel-collector",instance="o3:8888",receiver="otlp",transport="grpc"}': 0+3000x20
    set: { 'up{instance="o1:8888"}': 0 }
    expect: { otel-collector-trends/traces: warning, otel-collector-trends/metrics: warning, otel-collector-trends/logs: warning, otel-collector-trends/refused: warning, otel-collector-trends/refused/o1: silent }
  1 % is lost:
    parameters: { otel_collectors: 3 }
    answer: *named
    set: { traces_sent: 99, traces_failed: 1, metrics_sent: 99, metrics_failed: 1, logs_sent: 99, logs_failed: 1 }
    expect: { cluster: healthy }
  just over 1 % is lost:
    parameters: { otel_collectors: 3 }
    answer: *named
    set: { traces_sent: 99, traces_failed: 1.02, metrics_sent: 99, metrics_failed: 1.02, logs_sent: 99, logs_failed: 1.02 }
    expect: { otel-collector-trends/traces: warning, otel-collector-trends/metrics: warning, otel-collector-trends/logs: warning }
  half is lost:
    parameters: { otel_collectors: 3 }
    answer: *named
    set: { traces_failed: 50, traces_dropped: 50, metrics_failed: 50, metrics_dropped: 50, logs_failed: 50, logs_dropped: 50 }
    expect: { otel-collector-trends/traces: warning, otel-collector-trends/metrics: warning, otel-collector-trends/logs: warning }
  half is refused:
    parameters: { otel_collectors: 3 }
    answer: *named
    set: { refused_traces: 100, refused_metrics: 100, refused_logs: 100 }
    expect: { otel-collector-trends/refused: warning }
  a few spans are refused:
    parameters: { otel_collectors: 3 }
    answer: *named
    set: { refused_traces: 0.1 }
    expect: { otel-collector-trends/refused: warning }
  most traces are refused:
    parameters: { otel_collectors: 3 }
    answer: *named
    set: { refused_traces: 101 }
    expect: { otel-collector-trends/refused: critical }
    service: { otel-collector-trends: failing }
  most metrics are refused:
    parameters: { otel_collectors: 3 }
    answer: *named
    set: { refused_metrics: 101 }
    expect: { otel-collector-trends/refused: critical }
  most logs are refused:
    parameters: { otel_collectors: 3 }
    answer: *named
    set: { refused_logs: 101 }
    expect: { otel-collector-trends/refused: critical }
  the only few items are lost:
    parameters: { otel_collectors: 3 }
    answer: *named
    set: { traces_sent: 0, traces_failed: 0.003, metrics_sent: 0, metrics_failed: 0.003, logs_sent: 0, logs_failed: 0.003 }
    expect: { otel-collector-trends/traces: critical, otel-collector-trends/metrics: critical, otel-collector-trends/logs: critical }
  nobody can compute anything:
    parameters: { otel_collectors: 3 }
    expect: { otel-collector-trends/traces: unknown }
  traces, a night without requests:
    parameters: { otel_collectors: 3 }
    answer: &rates-of-traces
      &traces-sent 'sum by (instance) (rate(otelcol_exporter_sent_spans{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]) or rate(otelcol_exporter_sent_spans_total{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]))': 'sent{instance="o1:8888"} 0'
      &traces-failed 'sum by (instance) (rate(otelcol_exporter_send_failed_spans{job="otel-collector"}[5m]) or rate(otelcol_exporter_send_failed_spans_total{job="otel-collector"}[5m]))': '# no sample'
      &traces-dropped 'sum by (instance) (rate(otelcol_exporter_enqueue_failed_spans{job="otel-collector"}[5m]) or rate(otelcol_exporter_enqueue_failed_spans_total{job="otel-collector"}[5m]))': '# no sample'
    expect: { otel-collector-trends/traces: healthy, otel-collector-trends/traces/o1: idle }
  metrics, a night without requests:
    parameters: { otel_collectors: 3 }
    answer: &rates-of-metrics
      &metrics-sent 'sum by (instance) (rate(otelcol_exporter_sent_metric_points{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]) or rate(otelcol_exporter_sent_metric_points_total{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]))': 'sent{instance="o1:8888"} 0'
      &metrics-failed 'sum by (instance) (rate(otelcol_exporter_send_failed_metric_points{job="otel-collector"}[5m]) or rate(otelcol_exporter_send_failed_metric_points_total{job="otel-collector"}[5m]))': '# no sample'
      &metrics-dropped 'sum by (instance) (rate(otelcol_exporter_enqueue_failed_metric_points{job="otel-collector"}[5m]) or rate(otelcol_exporter_enqueue_failed_metric_points_total{job="otel-collector"}[5m]))': '# no sample'
    expect: { otel-collector-trends/metrics: healthy, otel-collector-trends/metrics/o1: idle }
  logs, a night without requests:
    parameters: { otel_collectors: 3 }
    answer: &rates-of-logs
      &logs-sent 'sum by (instance) (rate(otelcol_exporter_sent_log_records{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]) or rate(otelcol_exporter_sent_log_records_total{job="otel-collector",exporter!~"(debug|logging)(/.*)?"}[5m]))': 'sent{instance="o1:8888"} 0'
      &logs-failed 'sum by (instance) (rate(otelcol_exporter_send_failed_log_records{job="otel-collector"}[5m]) or rate(otelcol_exporter_send_failed_log_records_total{job="otel-collector"}[5m]))': '# no sample'
      &logs-dropped 'sum by (instance) (rate(otelcol_exporter_enqueue_failed_log_records{job="otel-collector"}[5m]) or rate(otelcol_exporter_enqueue_failed_log_records_total{job="otel-collector"}[5m]))': '# no sample'
    expect: { otel-collector-trends/logs: healthy, otel-collector-trends/logs/o1: idle }
  traces, a fault that users notice:
    parameters: { otel_collectors: 3 }
    answer:
      *traces-sent : '# no sample'
      *traces-failed : |
        failed{instance="o1:8888"} 10
        failed{instance="o2:8888"} 10
        failed{instance="o3:8888"} 10
      *traces-dropped : '# no sample'
    expect: { otel-collector-trends/traces: critical }
    service: { otel-collector-trends: failing }
  metrics, a fault that users notice:
    parameters: { otel_collectors: 3 }
    answer:
      *metrics-sent : '# no sample'
      *metrics-failed : |
        failed{instance="o1:8888"} 10
        failed{instance="o2:8888"} 10
        failed{instance="o3:8888"} 10
      *metrics-dropped : '# no sample'
    expect: { otel-collector-trends/metrics: critical }
    service: { otel-collector-trends: failing }
  logs, a fault that users notice:
    parameters: { otel_collectors: 3 }
    answer:
      *logs-sent : '# no sample'
      *logs-failed : |
        failed{instance="o1:8888"} 10
        failed{instance="o2:8888"} 10
        failed{instance="o3:8888"} 10
      *logs-dropped : '# no sample'
    expect: { otel-collector-trends/logs: critical }
    service: { otel-collector-trends: failing }
