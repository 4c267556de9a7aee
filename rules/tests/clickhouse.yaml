# ClickHouse, two shards with two replicas each, as the servers tell of themselves.
panopticon-tests: 1
rules: ../clickhouse.yaml
samples: |
  up{job="clickhouse",instance="s1:9363"} 1
  ClickHouseMetrics_ReadonlyReplica{job="clickhouse",instance="s1:9363"} 0
  ClickHouseAsyncMetrics_MaxPartCountForPartition{job="clickhouse",instance="s1:9363"} 40
  ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay{job="clickhouse",instance="s1:9363"} 0
  up{job="clickhouse",instance="s2:9363"} 1
  ClickHouseMetrics_ReadonlyReplica{job="clickhouse",instance="s2:9363"} 0
  ClickHouseAsyncMetrics_MaxPartCountForPartition{job="clickhouse",instance="s2:9363"} 40
  ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay{job="clickhouse",instance="s2:9363"} 0
  up{job="clickhouse",instance="s3:9363"} 1
  ClickHouseMetrics_ReadonlyReplica{job="clickhouse",instance="s3:9363"} 0
  ClickHouseAsyncMetrics_MaxPartCountForPartition{job="clickhouse",instance="s3:9363"} 40
  ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay{job="clickhouse",instance="s3:9363"} 0
  up{job="clickhouse",instance="s4:9363"} 1
  ClickHouseMetrics_ReadonlyReplica{job="clickhouse",instance="s4:9363"} 0
  ClickHouseAsyncMetrics_MaxPartCountForPartition{job="clickhouse",instance="s4:9363"} 40
  ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay{job="clickhouse",instance="s4:9363"} 0
  up{job="other",instance="s2:9100"} 0
tests:
  all servers work:
    parameters: &usual { clickhouse_servers: 4, clickhouse_replicas: 2 }
    expect: { cluster: healthy, clickhouse/writable: healthy, clickhouse/parts: healthy, clickhouse/lag: healthy }
    root-causes: []
  a replica is gone, and each shard has one left:
    parameters: *usual
    without: s4
    expect: { clickhouse: warning, clickhouse/up: warning, clickhouse/writable: warning, clickhouse/parts: warning, clickhouse/lag: warning }
  outage, two servers are gone, which may be a whole shard:
    parameters: *usual
    without: [s3, s4]
    expect: { clickhouse: critical, clickhouse/up: critical, clickhouse/writable: critical, clickhouse/lag: warning }
  one of a pair of replicas is gone:
    parameters: { clickhouse_servers: 2, clickhouse_replicas: 2 }
    remove: '{instance=~"s[234]:9363"}'
    expect: { clickhouse: warning, clickhouse/up: warning, clickhouse/parts: healthy }
  a server of shards without replicas is gone:
    parameters: { clickhouse_servers: 4, clickhouse_replicas: 1 }
    without: s4
    expect: { clickhouse: critical, clickhouse/up: critical }
  all servers are gone:
    parameters: *usual
    without: [s1, s2, s3, s4]
    expect: { clickhouse: critical, clickhouse/parts: unknown, clickhouse/lag: unknown }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="s2:9363"}': 0 }
    expect: { clickhouse/up: warning, clickhouse/up/s2: critical }
  outage, the keeper is lost, and no replicated table takes inserts:
    parameters: *usual
    set: { ClickHouseMetrics_ReadonlyReplica: 12 }
    expect: { clickhouse: critical, clickhouse/writable: critical }
  one table of one replica is read-only:
    parameters: *usual
    set: { 'ClickHouseMetrics_ReadonlyReplica{instance="s2:9363"}': 1 }
    expect: { clickhouse: warning, clickhouse/writable: warning, clickhouse/writable/s2: critical }
  many small inserts, which are slowed down:
    parameters: *usual
    set: { 'ClickHouseAsyncMetrics_MaxPartCountForPartition{instance="s1:9363"}': 1000 }
    expect: { clickhouse: warning, clickhouse/parts: warning, clickhouse/parts/s1: warning }
  just fewer parts than slow inserts down:
    parameters: *usual
    set: { ClickHouseAsyncMetrics_MaxPartCountForPartition: 999 }
    expect: { clickhouse/parts: healthy }
  just fewer parts than a table may have:
    parameters: *usual
    set: { ClickHouseAsyncMetrics_MaxPartCountForPartition: 2999 }
    expect: { clickhouse/parts: warning }
  outage, a table with too many parts refuses inserts:
    parameters: *usual
    set: { 'ClickHouseAsyncMetrics_MaxPartCountForPartition{instance="s1:9363"}': 3000 }
    expect: { clickhouse: critical, clickhouse/parts: critical }
  a replica is 5 minutes behind:
    parameters: *usual
    set: { 'ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay{instance="s2:9363"}': 300 }
    expect: { clickhouse/lag: healthy }
  a replica is more than 5 minutes behind, and queries avoid it:
    parameters: *usual
    set: { 'ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay{instance="s2:9363"}': 301 }
    expect: { clickhouse: warning, clickhouse/lag: warning, clickhouse/lag/s2: warning }
  one server alone is left:
    parameters: *usual
    without: [s2, s3, s4]
    expect: { clickhouse/lag: warning }
  everyday event, a rolling restart, each server away for 40 seconds, and read-only for two minutes:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'up{instance="s1:9363"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m40s, set: { 'up{instance="s1:9363"}': 1, 'ClickHouseMetrics_ReadonlyReplica{instance="s1:9363"}': 12 }, expect: { cluster: healthy } }
      - { at: 3m40s, set: { ClickHouseMetrics_ReadonlyReplica: 0 }, expect: { cluster: healthy } }
      - { at: 4m, set: { 'up{instance="s2:9363"}': 0 }, expect: { cluster: healthy } }
      - { at: 4m40s, set: { 'up{instance="s2:9363"}': 1 }, expect: { cluster: healthy } }
  a replaced machine, which copies its data for hours:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay{instance="s4:9363"}': 1798000000 }, expect: { clickhouse: healthy } }
      - { at: 5m59s, expect: { clickhouse: healthy } }
      - { at: 6m, expect: { clickhouse/lag: warning } }
  trouble that stays:
    parameters: *usual
    steps:
      - { at: 1m, set: { ClickHouseMetrics_ReadonlyReplica: 1, ClickHouseAsyncMetrics_MaxPartCountForPartition: 3000 }, expect: { clickhouse: healthy } }
      - { at: 1m59s, expect: { clickhouse: healthy } }
      - { at: 2m, expect: { clickhouse/parts: critical, clickhouse/writable: healthy } }
      - { at: 5m59s, expect: { clickhouse/writable: healthy } }
      - { at: 6m, expect: { clickhouse/writable: critical } }
  everyday event, Keeper elects a leader, and tables are read-only for a moment:
    parameters: *usual
    steps:
      - { at: 1m, set: { ClickHouseMetrics_ReadonlyReplica: 12 }, expect: { cluster: healthy } }
      - { at: 1m20s, set: { ClickHouseMetrics_ReadonlyReplica: 0 }, expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  everyday event, a replica fetches the parts of a backfill:
    parameters: *usual
    steps:
      - at: 1m
        set: { ClickHouseAsyncMetrics_MaxPartCountForPartition: 600, 'ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay{instance="s2:9363"}': 320 }
        expect: { cluster: healthy }
      - { at: 4m, set: { ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay: 0 }, expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="s4:9363"}'
    expect: { clickhouse/up: warning, clickhouse/writable: warning, clickhouse/lag: warning }
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { clickhouse/parts: unknown }
