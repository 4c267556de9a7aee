# The queries of the pack, on the series of rabbitmq_exporter.
panopticon-tests: 1
rules: ../../rabbitmq-exporter-trends.yaml
interval: 30s
samples: |
  up{job="rabbitmq-exporter",instance="q:9419"} 1
  rabbitmq_queue_messages_unacknowledged{job="rabbitmq-exporter",instance="q:9419",vhost="/",queue="orders"} 10
series:
  'rabbitmq_queue_messages_ack_total{job="rabbitmq-exporter",instance="q:9419",vhost="/",queue="orders"}': 0+100x40
tests:
  all is well:
    expect: { rabbitmq-exporter-trends/stalled: healthy }
  a consumer hangs:
    series: { rabbitmq_queue_messages_ack_total: 0+100x20 2000x19 }
    expect: { rabbitmq-exporter-trends/stalled: warning }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { rabbitmq-exporter-trends/up: critical }
