# OpenTelemetry Collector, three instances; each sends traces and metrics.
panopticon-tests: 1
rules: ../otel-collector.yaml
samples: |
  up{job="another",instance="o1:1"} 0
  up{job="otel-collector",instance="o1:8888"} 1
  otelcol_process_uptime{job="otel-collector",instance="o1:8888"} 1
  otelcol_exporter_queue_size{job="otel-collector",instance="o1:8888",exporter="otlp",data_type="traces"} 0
  otelcol_exporter_queue_capacity{job="otel-collector",instance="o1:8888",exporter="otlp",data_type="traces"} 1000
  otelcol_exporter_queue_size{job="otel-collector",instance="o1:8888",exporter="otlp",data_type="metrics"} 0
  otelcol_exporter_queue_capacity{job="otel-collector",instance="o1:8888",exporter="otlp",data_type="metrics"} 1000
  up{job="otel-collector",instance="o2:8888"} 1
  otelcol_exporter_queue_size{job="otel-collector",instance="o2:8888",exporter="otlp",data_type="traces"} 0
  otelcol_exporter_queue_capacity{job="otel-collector",instance="o2:8888",exporter="otlp",data_type="traces"} 1000
  otelcol_exporter_queue_size{job="otel-collector",instance="o2:8888",exporter="otlp",data_type="metrics"} 0
  otelcol_exporter_queue_capacity{job="otel-collector",instance="o2:8888",exporter="otlp",data_type="metrics"} 1000
  up{job="otel-collector",instance="o3:8888"} 1
  otelcol_exporter_queue_size{job="otel-collector",instance="o3:8888",exporter="otlp",data_type="traces"} 0
  otelcol_exporter_queue_capacity{job="otel-collector",instance="o3:8888",exporter="otlp",data_type="traces"} 1000
  otelcol_exporter_queue_size{job="otel-collector",instance="o3:8888",exporter="otlp",data_type="metrics"} 0
  otelcol_exporter_queue_capacity{job="otel-collector",instance="o3:8888",exporter="otlp",data_type="metrics"} 1000
tests:
  all instances work:
    parameters: &two { otel_collectors: 3, otel_collectors_needed: 2 }
    expect: { cluster: healthy, otel-collector/up: healthy, otel-collector/queue: healthy }
    root-causes: []
  one is gone:
    parameters: *two
    without: o3
    expect: { otel-collector: warning, otel-collector/up: warning, otel-collector/queue: warning }
  outage, two are gone:
    parameters: *two
    without: [o2, o3]
    expect: { otel-collector: critical, otel-collector/up: critical }
  one of three is enough, and one is left:
    parameters: { otel_collectors: 3 }
    without: [o2, o3]
    expect: { otel-collector/up: warning }
  outage, the target of the traces is gone, and the queues are full:
    parameters: *two
    set: { 'otelcol_exporter_queue_size{data_type="traces"}': 1000 }
    expect: { otel-collector: critical, otel-collector/queue: critical, otel-collector/queue/o1: critical }
  outage, one instance is down, and the queue of another is full:
    parameters: *two
    set: { 'up{instance="o3:8888"}': 0, 'otelcol_exporter_queue_size{instance="o1:8888",data_type="traces"}': 1000 }
    remove: '{instance="o3:8888",exporter="otlp"}'
    expect: { otel-collector/queue: critical, otel-collector/queue/o3: silent }
  everyday event, the queues hold a peak:
    parameters: *two
    set: { otelcol_exporter_queue_size: 800 }
    expect: { cluster: healthy }
  more than 80 % of a queue:
    parameters: *two
    set: { 'otelcol_exporter_queue_size{instance="o1:8888",data_type="traces"}': 801 }
    expect: { otel-collector/queue: warning, otel-collector/queue/o1: warning }
  a queue that is almost full:
    parameters: *two
    set: { otelcol_exporter_queue_size: 989 }
    expect: { otel-collector/queue/o1: warning }
  a queue for a single batch:
    parameters: *two
    set: { otelcol_exporter_queue_size: 0.9, otelcol_exporter_queue_capacity: 1 }
    expect: { otel-collector/queue/o1: warning }
  everyday event, exporters without a queue:
    parameters: *two
    remove: [otelcol_exporter_queue_size, otelcol_exporter_queue_capacity]
    expect: { cluster: healthy }
  everyday event, a release restarts one instance after the other:
    parameters: *two
    steps:
      - { at: 1m, set: { 'up{instance="o1:8888"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m40s, set: { 'up{instance="o1:8888"}': 1, 'up{instance="o2:8888"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m59s, set: { 'up{instance="o2:8888"}': 1 }, expect: { cluster: healthy } }
  trouble that stays:
    parameters: *two
    steps:
      - { at: 1m, set: { 'up{instance="o1:8888"}': 0, otelcol_exporter_queue_size: 1000 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { otel-collector/up: warning, otel-collector/queue: critical } }
  outage, queues that count items have no room for another batch:
    parameters: *two
    set: { otelcol_exporter_queue_size: 990 }
    expect: { otel-collector/queue: critical }
  a small queue is full, next to a large one:
    parameters: *two
    add:
      'otelcol_exporter_queue_size{job="otel-collector",instance="o1:8888",exporter="kafka",data_type="logs"}': 10
      'otelcol_exporter_queue_capacity{job="otel-collector",instance="o1:8888",exporter="kafka"}': 10
    expect: { otel-collector/queue/o1: critical }
  a large queue holds more than a small one could:
    parameters: *two
    set: { 'otelcol_exporter_queue_size{exporter="otlp"}': 500 }
    add:
      'otelcol_exporter_queue_size{job="otel-collector",instance="o1:8888",exporter="kafka",data_type="logs"}': 0
      'otelcol_exporter_queue_capacity{job="otel-collector",instance="o1:8888",exporter="kafka"}': 10
    expect: { cluster: healthy }
  one instance is no target any more:
    parameters: *two
    remove: '{instance="o3:8888"}'
    expect: { otel-collector/up: warning, otel-collector/queue: warning }
