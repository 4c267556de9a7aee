# The queries of the pack, on the series of kafka_exporter.
panopticon-tests: 1
rules: ../../kafka-exporter-trends.yaml
interval: 30s
samples: |
  up{job="kafka-exporter",instance="k:9308"} 1
  kafka_consumergroup_lag{job="kafka-exporter",instance="k:9308",consumergroup="billing",topic="orders",partition="0"} 20
series:
  'kafka_consumergroup_current_offset{job="kafka-exporter",instance="k:9308",consumergroup="billing",topic="orders",partition="0"}': 0+100x40
tests:
  all is well:
    expect: { kafka-exporter-trends/stalled: healthy }
  a consumer hangs:
    series: { kafka_consumergroup_current_offset: 0+100x20 2000x19, kafka_consumergroup_lag: 0x20 100+100x19 }
    expect: { kafka-exporter-trends/stalled: warning }
  a topic is quiet:
    series: { kafka_consumergroup_current_offset: 0+100x20 2000x19 }
    set: { kafka_consumergroup_lag: 0 }
    expect: { kafka-exporter-trends/stalled: healthy }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { kafka-exporter-trends/up: critical }
