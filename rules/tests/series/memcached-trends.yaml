# The queries of the pack, on the series of memcached_exporter.
panopticon-tests: 1
rules: ../../memcached-trends.yaml
interval: 30s
samples: |
  up{job="memcached",instance="m2:9150"} 1
  memcached_connections_rejected_total{job="memcached",instance="m1:9150"} 3
  memcached_connections_rejected_total{job="memcached",instance="m2:9150"} 3
  memcached_item_no_memory_total{job="memcached",instance="m1:9150"} 3
  memcached_item_no_memory_total{job="memcached",instance="m2:9150"} 3
series:
  'up{job="memcached",instance="m1:9150"}': 1x40
tests:
  all is well:
    parameters: &usual { memcached_servers: 2 }
    expect: { memcached-trends/rejected: healthy, memcached-trends/no-memory: healthy }
  connections are rejected:
    parameters: *usual
    series: { memcached_connections_rejected_total: 0x20 20+20x19 }
    expect: { memcached-trends/rejected: warning }
  items find no memory:
    parameters: *usual
    series: { memcached_item_no_memory_total: 0x20 20+20x19 }
    expect: { memcached-trends/no-memory: warning }
