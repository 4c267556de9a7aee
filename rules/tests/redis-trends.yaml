# Redis trends, three servers. It is 1798000000; the last snapshot of each was an hour ago.
panopticon-tests: 1
rules: ../redis-trends.yaml
interval: 30s
samples: |
  redis_connected_clients{job="redis",instance="r1:9121"} 10
  redis_config_maxclients{job="redis",instance="r1:9121"} 100
  redis_rdb_last_save_timestamp_seconds{job="redis",instance="r1:9121"} 1797996400 1798000000000
  redis_rdb_changes_since_last_save{job="redis",instance="r1:9121"} 7
  redis_connected_clients{job="redis",instance="r2:9121"} 10
  redis_config_maxclients{job="redis",instance="r2:9121"} 100
  redis_rdb_last_save_timestamp_seconds{job="redis",instance="r2:9121"} 1797996400 1798000000000
  redis_rdb_changes_since_last_save{job="redis",instance="r2:9121"} 7
  redis_connected_clients{job="redis",instance="r3:9121"} 10
  redis_config_maxclients{job="redis",instance="r3:9121"} 100
  redis_rdb_last_save_timestamp_seconds{job="redis",instance="r3:9121"} 1797996400 1798000000000
  redis_rdb_changes_since_last_save{job="redis",instance="r3:9121"} 7
tests:
  all is well:
    parameters: &usual { redis_servers: 3 }
    answer:
      '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
    expect: { cluster: healthy, redis-trends/snapshots: healthy, redis-trends/clients: healthy, redis-trends/rejected: healthy }
    root-causes: []
  samples without a Prometheus:
    parameters: *usual
    expect: { redis-trends/snapshots: healthy, redis-trends/clients: healthy, redis-trends/rejected: unknown }
  nobody tells:
    parameters: *usual
    answer: { '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': '# no sample' }
    remove: redis_rdb_last_save_timestamp_seconds
    expect: { redis-trends/snapshots: unknown, redis-trends/rejected: unknown }
  one of a pair is gone:
    parameters: { redis_servers: 2 }
    answer:
      '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
        a{instance="r1:9121"} 0
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
    remove: '{instance="r3:9121"}'
    without: r2
    expect: { redis-trends: warning, redis-trends/snapshots: warning, redis-trends/clients: warning, redis-trends/rejected: warning }
  two days without a snapshot:
    parameters: *usual
    answer:
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
    set: { redis_rdb_last_save_timestamp_seconds: 1797827200 }
    expect: { redis-trends/snapshots: healthy }
  longer than two days without a snapshot of one server:
    parameters: *usual
    answer:
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
    set: { 'redis_rdb_last_save_timestamp_seconds{instance="r3:9121"}': 1797827199 }
    expect: { redis-trends/snapshots: warning, redis-trends/snapshots/r3: warning }
  everyday event, an idle server, which has nothing to save for a month:
    parameters: *usual
    answer:
      '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
    set: { redis_rdb_last_save_timestamp_seconds: 1795408000, redis_rdb_changes_since_last_save: 0 }
    expect: { cluster: healthy }
  outage, a month without a snapshot, and a single change:
    parameters: *usual
    answer:
      '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
    set: { redis_rdb_last_save_timestamp_seconds: 1795408000, redis_rdb_changes_since_last_save: 1 }
    expect: { redis-trends: warning, redis-trends/snapshots: warning }
  five clients a minute are turned away:
    parameters: *usual
    answer:
      redis-trends/rejected: |
        a{instance="r1:9121"} 5
        a{instance="r2:9121"} 5
        a{instance="r3:9121"} 5
    expect: { redis-trends/rejected: healthy }
  more clients of one server are turned away:
    parameters: *usual
    answer:
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 5.1
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
    expect: { redis-trends/rejected: warning, redis-trends/rejected/r1: warning }
  90 % of the clients:
    parameters: *usual
    series:
      'redis_rejected_connections_total{job="redis",instance="r1:9121"}': 0x20
      'redis_rejected_connections_total{job="redis",instance="r2:9121"}': 0x20
      'redis_rejected_connections_total{job="redis",instance="r3:9121"}': 0x20
    set: { redis_connected_clients: 90 }
    expect: { redis-trends/clients: healthy }
  91 % of the clients of one server:
    parameters: *usual
    series:
      'redis_rejected_connections_total{job="redis",instance="r1:9121"}': 0x20
      'redis_rejected_connections_total{job="redis",instance="r2:9121"}': 0x20
      'redis_rejected_connections_total{job="redis",instance="r3:9121"}': 0x20
    set: { 'redis_connected_clients{instance="r2:9121"}': 91 }
    expect: { redis-trends/clients: warning, redis-trends/clients/r2: warning }
  the last free connection:
    parameters: *usual
    series:
      'redis_rejected_connections_total{job="redis",instance="r1:9121"}': 0x20
      'redis_rejected_connections_total{job="redis",instance="r2:9121"}': 0x20
      'redis_rejected_connections_total{job="redis",instance="r3:9121"}': 0x20
    set: { 'redis_connected_clients{instance="r2:9121"}': 99 }
    expect: { redis-trends/clients: warning }
  outage, a server that refuses clients:
    parameters: *usual
    series:
      'redis_rejected_connections_total{job="redis",instance="r1:9121"}': 0x20
      'redis_rejected_connections_total{job="redis",instance="r2:9121"}': 0x20
      'redis_rejected_connections_total{job="redis",instance="r3:9121"}': 0x20
    set: { 'redis_connected_clients{instance="r2:9121"}': 100 }
    expect: { redis-trends: critical, redis-trends/clients: critical, redis-trends/clients/r2: critical }
  a managed service, which forbids the command CONFIG:
    parameters: *usual
    remove: redis_config_maxclients
    add:
      'redis_max_clients{job="redis",instance="r1:9121"}': 65000
      'redis_max_clients{job="redis",instance="r2:9121"}': 65000
      'redis_max_clients{job="redis",instance="r3:9121"}': 65000
    expect: { redis-trends/clients: healthy }
  two servers do not say how many clients they may have:
    parameters: *usual
    remove: 'redis_config_maxclients{instance=~"r[12].*"}'
    expect: { redis-trends/clients: warning }
  many clients for two minutes:
    parameters: *usual
    steps:
      - { at: 1m, set: { redis_connected_clients: 100 }, expect: { redis-trends/clients: healthy } }
      - { at: 2m59s, expect: { redis-trends/clients: healthy } }
      - { at: 3m, expect: { redis-trends/clients: critical } }
  outage, the master has fewer replicas than min-replicas-to-write:
    parameters: *usual
    answer:
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
      '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
    steps:
      - at: 1m
        answer:
          '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
            a{instance="r1:9121"} 0
            a{instance="r2:9121"} 0
            a{instance="r3:9121"} 0
          '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
            a{instance="r1:9121"} 5.1
            a{instance="r2:9121"} 0
            a{instance="r3:9121"} 0
        expect: { cluster: healthy }
      - { at: 6m59s, expect: { cluster: healthy } }
      - { at: 7m, expect: { cluster: critical, redis-trends/writes: critical } }
  a nearly full master refuses a write now and then:
    parameters: *usual
    answer:
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
      '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
        a{instance="r1:9121"} 5
    expect: { cluster: warning, redis-trends/writes: warning }
  everyday event, writes are refused for a second until replicas follow a new master:
    parameters: *usual
    answer:
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
      '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
    steps:
      - at: 1m
        answer:
          '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
            a{instance="r1:9121"} 0
            a{instance="r2:9121"} 0
            a{instance="r3:9121"} 0
          '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
            a{instance="r2:9121"} 40
        expect: { cluster: healthy }
      - { at: 5m45s, expect: { cluster: healthy } }
      - at: 6m
        answer:
          '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
            a{instance="r1:9121"} 0
            a{instance="r2:9121"} 0
            a{instance="r3:9121"} 0
          '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
            a{instance="r2:9121"} 0
        expect: { cluster: healthy }
      - { at: 10m, expect: { cluster: healthy } }
  everyday event, a server restarts:
    parameters: *usual
    answer:
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
      '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
    steps:
      - { at: 1m, remove: '{instance="r3:9121"}', expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { cluster: warning, redis-trends/snapshots: warning } }
  everyday event, a deployment doubles the clients for a minute:
    parameters: *usual
    answer:
      '60 * rate(redis_rejected_connections_total{job="redis"}[5m])': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
      '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': |
        a{instance="r1:9121"} 0
        a{instance="r2:9121"} 0
        a{instance="r3:9121"} 0
    steps:
      - { at: 1m, set: { redis_connected_clients: 96 }, expect: { cluster: healthy } }
      - { at: 2m, set: { redis_connected_clients: 48 }, expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  no server reports its errors:
    parameters: *usual
    answer:
      '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}': '# no sample'
    expect: { redis-trends/writes: unknown }
