# The queries of the pack, on the series of ClickHouse's own endpoint.
panopticon-tests: 1
rules: ../../clickhouse-trends.yaml
interval: 30s
samples: |
  up{job="clickhouse",instance="ch2:9363"} 1
  ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="ch1:9363"} 3
  ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="ch2:9363"} 3
  ClickHouseMetrics_ReadonlyReplica{job="clickhouse",instance="ch1:9363"} 0
  ClickHouseMetrics_ReadonlyReplica{job="clickhouse",instance="ch2:9363"} 0
series:
  'up{job="clickhouse",instance="ch1:9363"}': 1x40
tests:
  all is well:
    parameters: &usual { clickhouse_servers: 2 }
    expect: { clickhouse-trends/rejected: healthy, clickhouse-trends/space: healthy }
  inserts are rejected:
    parameters: *usual
    series: { ClickHouseProfileEvents_RejectedInserts: 0x20 10+10x19 }
    expect: { clickhouse-trends/rejected: critical }
  the disks are full:
    parameters: *usual
    series:
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="ch1:9363"}': 0x20 10.25+10.25x19
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="ch2:9363"}': 0x20 10.25+10.25x19
    expect: { clickhouse-trends/space: critical }
    explains: '20.5 errors, ch2: 20.5 errors'
  a replica is read-only, and the disks have room:
    parameters: *usual
    set: { ClickHouseMetrics_ReadonlyReplica: 1 }
    expect: { clickhouse-trends/space: healthy }
