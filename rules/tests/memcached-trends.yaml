# What three servers of Memcached refuse.
panopticon-tests: 1
rules: ../memcached-trends.yaml
interval: 30s
samples: |
  memcached_up{job="memcached",instance="c1:9150"} 1
tests:
  nothing is refused:
    parameters: &usual { memcached_servers: 3 }
    series:
      'memcached_connections_rejected_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_connections_rejected_total{job="memcached",instance="c2:9150"}': 0x20
      'memcached_connections_rejected_total{job="memcached",instance="c3:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c2:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c3:9150"}': 0x20
    expect: { cluster: healthy, memcached-trends/rejected: healthy, memcached-trends/no-memory: healthy }
  outage, a full server refuses clients:
    parameters: *usual
    series:
      'memcached_connections_rejected_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_connections_rejected_total{job="memcached",instance="c2:9150"}': 0+6x20
      'memcached_connections_rejected_total{job="memcached",instance="c3:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c2:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c3:9150"}': 0x20
    expect: { memcached-trends: warning, memcached-trends/rejected: warning, memcached-trends/rejected/c2: warning }
  outage, a server that may not drop old values refuses new ones:
    parameters: *usual
    series:
      'memcached_connections_rejected_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_connections_rejected_total{job="memcached",instance="c2:9150"}': 0x20
      'memcached_connections_rejected_total{job="memcached",instance="c3:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c2:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c3:9150"}': 0+150x20
    expect: { memcached-trends: warning, memcached-trends/no-memory: warning, memcached-trends/no-memory/c3: warning }
  outage, all servers refuse clients and values:
    parameters: *usual
    series:
      'memcached_connections_rejected_total{job="memcached",instance="c1:9150"}': 0+0.5x20
      'memcached_connections_rejected_total{job="memcached",instance="c2:9150"}': 0+0.5x20
      'memcached_connections_rejected_total{job="memcached",instance="c3:9150"}': 0+0.5x20
      'memcached_item_no_memory_total{job="memcached",instance="c1:9150"}': 0+0.5x20
      'memcached_item_no_memory_total{job="memcached",instance="c2:9150"}': 0+0.5x20
      'memcached_item_no_memory_total{job="memcached",instance="c3:9150"}': 0+0.5x20
    expect: { memcached-trends: warning }
  a server was replaced, and has no rate yet:
    parameters: *usual
    series:
      'memcached_connections_rejected_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_connections_rejected_total{job="memcached",instance="c2:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c2:9150"}': 0x20
    expect: { memcached-trends/rejected: warning, memcached-trends/no-memory: warning }
  one of three tells:
    parameters: *usual
    series:
      'memcached_connections_rejected_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c1:9150"}': 0x20
    expect: { memcached-trends/rejected: warning, memcached-trends/no-memory: warning }
  nobody tells:
    parameters: *usual
    answer: { '60 * rate(memcached_connections_rejected_total{job="memcached"}[5m])': '# no sample', '60 * rate(memcached_item_no_memory_total{job="memcached"}[5m])': '# no sample' }
    expect: { memcached-trends/rejected: unknown, memcached-trends/no-memory: unknown }
  a short peak, and one that stays:
    parameters: *usual
    answer:
      '60 * rate(memcached_connections_rejected_total{job="memcached"}[5m])': |
        a{instance="c1:9150"} 0
        a{instance="c2:9150"} 0
        a{instance="c3:9150"} 0
      '60 * rate(memcached_item_no_memory_total{job="memcached"}[5m])': |
        a{instance="c1:9150"} 0
        a{instance="c2:9150"} 0
        a{instance="c3:9150"} 0
    steps:
      - at: 1m
        answer:
          '60 * rate(memcached_connections_rejected_total{job="memcached"}[5m])': |
            a{instance="c1:9150"} 9
            a{instance="c2:9150"} 0
            a{instance="c3:9150"} 0
          '60 * rate(memcached_item_no_memory_total{job="memcached"}[5m])': |
            a{instance="c1:9150"} 9
            a{instance="c2:9150"} 0
            a{instance="c3:9150"} 0
        expect: { memcached-trends: healthy }
      - { at: 5m59s, expect: { memcached-trends: healthy } }
      - { at: 6m, expect: { memcached-trends/rejected: warning, memcached-trends/no-memory: healthy } }
      - { at: 15m59s, expect: { memcached-trends/no-memory: healthy } }
      - { at: 16m, expect: { memcached-trends/no-memory: warning } }
  everyday event, a machine is replaced, and the old one stays in the range:
    parameters: *usual
    series:
      'memcached_connections_rejected_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_connections_rejected_total{job="memcached",instance="c2:9150"}': 0x20
      'memcached_connections_rejected_total{job="memcached",instance="c3:9150"}': 0x20
      'memcached_connections_rejected_total{job="memcached",instance="c4:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c1:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c2:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c3:9150"}': 0x20
      'memcached_item_no_memory_total{job="memcached",instance="c4:9150"}': 0x20
    expect: { cluster: healthy }
  everyday event, a deployment exceeds the connection limit for a second:
    parameters: *usual
    answer:
      '60 * rate(memcached_connections_rejected_total{job="memcached"}[5m])': |
        a{instance="c1:9150"} 0
        a{instance="c2:9150"} 0
        a{instance="c3:9150"} 0
      '60 * rate(memcached_item_no_memory_total{job="memcached"}[5m])': |
        a{instance="c1:9150"} 0
        a{instance="c2:9150"} 0
        a{instance="c3:9150"} 0
    steps:
      - at: 1m
        answer:
          '60 * rate(memcached_connections_rejected_total{job="memcached"}[5m])': |
            a{instance="c1:9150"} 8
            a{instance="c2:9150"} 0
            a{instance="c3:9150"} 0
          '60 * rate(memcached_item_no_memory_total{job="memcached"}[5m])': |
            a{instance="c1:9150"} 0
            a{instance="c2:9150"} 0
            a{instance="c3:9150"} 0
        expect: { cluster: healthy }
      - { at: 5m30s, expect: { cluster: healthy } }
      - at: 5m45s
        answer:
          '60 * rate(memcached_connections_rejected_total{job="memcached"}[5m])': |
            a{instance="c1:9150"} 0
            a{instance="c2:9150"} 0
            a{instance="c3:9150"} 0
          '60 * rate(memcached_item_no_memory_total{job="memcached"}[5m])': |
            a{instance="c1:9150"} 0
            a{instance="c2:9150"} 0
            a{instance="c3:9150"} 0
        expect: { cluster: healthy }
      - { at: 20m, expect: { cluster: healthy } }
  everyday event, a few values of a new size find no memory:
    parameters: *usual
    answer:
      '60 * rate(memcached_connections_rejected_total{job="memcached"}[5m])': |
        a{instance="c1:9150"} 0
        a{instance="c2:9150"} 0
        a{instance="c3:9150"} 0
      '60 * rate(memcached_item_no_memory_total{job="memcached"}[5m])': |
        a{instance="c1:9150"} 0
        a{instance="c2:9150"} 0
        a{instance="c3:9150"} 0
    steps:
      - at: 1m
        answer:
          '60 * rate(memcached_connections_rejected_total{job="memcached"}[5m])': |
            a{instance="c1:9150"} 0
            a{instance="c2:9150"} 0
            a{instance="c3:9150"} 0
          '60 * rate(memcached_item_no_memory_total{job="memcached"}[5m])': |
            a{instance="c1:9150"} 2
            a{instance="c2:9150"} 1
            a{instance="c3:9150"} 2
        expect: { cluster: healthy }
      - { at: 8m, expect: { cluster: healthy } }
      - at: 9m
        answer:
          '60 * rate(memcached_connections_rejected_total{job="memcached"}[5m])': |
            a{instance="c1:9150"} 0
            a{instance="c2:9150"} 0
            a{instance="c3:9150"} 0
          '60 * rate(memcached_item_no_memory_total{job="memcached"}[5m])': |
            a{instance="c1:9150"} 0
            a{instance="c2:9150"} 0
            a{instance="c3:9150"} 0
        expect: { cluster: healthy }
      - { at: 20m, expect: { cluster: healthy } }
