# The queries of the pack, on the series of redis_exporter.
panopticon-tests: 1
rules: ../../redis-trends.yaml
interval: 30s
samples: |
  up{job="redis",instance="r1:9121"} 1
  up{job="redis",instance="r2:9121"} 1
  redis_rejected_connections_total{job="redis",instance="r1:9121"} 3
  redis_rejected_connections_total{job="redis",instance="r2:9121"} 3
  redis_connected_clients{job="redis",instance="r1:9121"} 20
  redis_connected_clients{job="redis",instance="r2:9121"} 20
series:
  'redis_errors_total{job="redis",instance="r1:9121",err="WRONGTYPE"}': 0+5x40
  'redis_errors_total{job="redis",instance="r2:9121",err="WRONGTYPE"}': 0+5x40
tests:
  all is well:
    parameters: &usual { redis_servers: 2 }
    expect: { redis-trends/rejected: healthy, redis-trends/writes: healthy }
  connections are rejected:
    parameters: *usual
    series: { redis_rejected_connections_total: 0x20 30+30x19 }
    expect: { redis-trends/rejected: warning }
  writes are refused for lack of memory:
    parameters: *usual
    series:
      'redis_errors_total{job="redis",instance="r1:9121",err="OOM"}': 0x20 30+30x19
      'redis_errors_total{job="redis",instance="r2:9121",err="OOM"}': 0x20 30+30x19
    expect: { redis-trends/writes: critical }
  writes have worked again for two minutes:
    parameters: *usual
    series:
      'redis_errors_total{job="redis",instance="r1:9121",err="OOM"}': 0+30x36 1080x3
      'redis_errors_total{job="redis",instance="r2:9121",err="OOM"}': 0+30x36 1080x3
    expect: { redis-trends/writes: healthy }
  one server rejects six connections a minute:
    parameters: *usual
    series: { 'redis_rejected_connections_total{instance="r1:9121"}': 0+3x40 }
    expect: { redis-trends/rejected: warning }
    explains: 'r1: 6 clients'
  one server refuses writes, and the other stopped doing so two minutes ago:
    parameters: *usual
    series:
      'redis_errors_total{job="redis",instance="r1:9121",err="OOM"}': 0+30x40
      'redis_errors_total{job="redis",instance="r2:9121",err="OOM"}': 0+30x36 1080x3
    expect: { redis-trends/writes/r1: critical, redis-trends/writes/r2: healthy }
    explains: 'r1: 60 writes'
