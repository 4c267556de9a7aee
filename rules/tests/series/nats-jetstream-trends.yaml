# The queries of the pack, on the series of prometheus-nats-exporter.
panopticon-tests: 1
rules: ../../nats-jetstream-trends.yaml
interval: 30s
samples: |
  up{job="nats",instance="n1:7777"} 1
  jetstream_consumer_num_pending{job="nats",instance="n1:7777",account="app",stream_name="orders",consumer_name="billing",is_consumer_leader="true"} 20
series:
  'jetstream_consumer_delivered_stream_seq{job="nats",instance="n1:7777",account="app",stream_name="orders",consumer_name="billing",is_consumer_leader="true"}': 0+100x40
tests:
  all is well:
    expect: { nats-jetstream-trends/stalled: healthy }
  a consumer hangs:
    series:
      jetstream_consumer_delivered_stream_seq: 0+100x20 2000x19
      jetstream_consumer_num_pending: 0x20 100+100x19
    expect: { nats-jetstream-trends/stalled: warning }
  no series is left:
    remove: '{__name__=~".+"}'
    expect: { nats-jetstream-trends/up: critical }
