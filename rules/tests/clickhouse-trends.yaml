# Inserts that three servers of ClickHouse refuse.
panopticon-tests: 1
rules: ../clickhouse-trends.yaml
interval: 30s
samples: |
  up{job="clickhouse",instance="s1:9363"} 1
tests:
  all inserts are taken:
    parameters: &usual { clickhouse_servers: 3 }
    series:
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s2:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s3:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s2:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s3:9363"}': 0x20
    expect: { cluster: healthy, clickhouse-trends/rejected: healthy }
  outage, merges stand still on one server, which refuses inserts:
    parameters: *usual
    series:
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s2:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s3:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s2:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s3:9363"}': 0+6x20
    expect: { clickhouse-trends: critical, clickhouse-trends/rejected: critical, clickhouse-trends/rejected/s3: critical }
    service: { clickhouse-trends: failing }
  outage, a client floods all servers with small inserts:
    parameters: *usual
    series:
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s2:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s3:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s1:9363"}': 0+0.5x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s2:9363"}': 0+0.5x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s3:9363"}': 0+0.5x20
    expect: { clickhouse-trends: critical }
  everyday event, a server has started a moment ago, and has no rate yet:
    parameters: *usual
    series:
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s2:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s3:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s2:9363"}': 0x20
    expect: { cluster: healthy }
  nobody tells:
    parameters: *usual
    answer: { '60 * rate(ClickHouseProfileEvents_RejectedInserts{job="clickhouse"}[5m])': '# no sample' }
    expect: { clickhouse-trends/rejected: unknown }
  a burst of small inserts, and one that stays:
    parameters: *usual
    answer:
      '60 * rate(ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse"}[5m]) or 0 * ClickHouseMetrics_ReadonlyReplica{job="clickhouse"}': |
        a{instance="s1:9363"} 0
        a{instance="s2:9363"} 0
        a{instance="s3:9363"} 0
      '60 * rate(ClickHouseProfileEvents_RejectedInserts{job="clickhouse"}[5m])': |
        a{instance="s1:9363"} 0
        a{instance="s2:9363"} 0
        a{instance="s3:9363"} 0
    steps:
      - at: 1m
        answer:
          '60 * rate(ClickHouseProfileEvents_RejectedInserts{job="clickhouse"}[5m])': |
            a{instance="s1:9363"} 9
            a{instance="s2:9363"} 0
            a{instance="s3:9363"} 0
        expect: { clickhouse-trends: healthy }
      - { at: 6m59s, expect: { clickhouse-trends: healthy } }
      - { at: 7m, expect: { clickhouse-trends: critical } }
  outage, the disk of a server is full, which does not count as refused inserts:
    parameters: *usual
    series:
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s2:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s3:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s2:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s3:9363"}': 0+40x20
    expect: { cluster: critical, clickhouse-trends/space: critical }
  everyday event, a machine is replaced, and the old one stays in the range:
    parameters: *usual
    series:
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s2:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s3:9363"}': 0x20
      'ClickHouseProfileEvents_RejectedInserts{job="clickhouse",instance="s4:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s1:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s2:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s3:9363"}': 0x20
      'ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse",instance="s4:9363"}': 0x20
    expect: { cluster: healthy }
  everyday event, one insert of a backfill is refused, and retried:
    parameters: *usual
    answer:
      '60 * rate(ClickHouseProfileEvents_RejectedInserts{job="clickhouse"}[5m])': |
        a{instance="s1:9363"} 0
        a{instance="s2:9363"} 0
        a{instance="s3:9363"} 0
      '60 * rate(ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse"}[5m]) or 0 * ClickHouseMetrics_ReadonlyReplica{job="clickhouse"}': |
        a{instance="s1:9363"} 0
        a{instance="s2:9363"} 0
        a{instance="s3:9363"} 0
    steps:
      - at: 1m
        answer:
          '60 * rate(ClickHouseProfileEvents_RejectedInserts{job="clickhouse"}[5m])': |
            a{instance="s1:9363"} 0.21
            a{instance="s2:9363"} 0
            a{instance="s3:9363"} 0
          '60 * rate(ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse"}[5m]) or 0 * ClickHouseMetrics_ReadonlyReplica{job="clickhouse"}': |
            a{instance="s1:9363"} 0
            a{instance="s2:9363"} 0
            a{instance="s3:9363"} 0
        expect: { cluster: healthy }
      - { at: 5m30s, expect: { cluster: healthy } }
      - at: 5m45s
        answer:
          '60 * rate(ClickHouseProfileEvents_RejectedInserts{job="clickhouse"}[5m])': |
            a{instance="s1:9363"} 0
            a{instance="s2:9363"} 0
            a{instance="s3:9363"} 0
          '60 * rate(ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse"}[5m]) or 0 * ClickHouseMetrics_ReadonlyReplica{job="clickhouse"}': |
            a{instance="s1:9363"} 0
            a{instance="s2:9363"} 0
            a{instance="s3:9363"} 0
        expect: { cluster: healthy }
      - { at: 20m, expect: { cluster: healthy } }
  no server reports its errors:
    parameters: *usual
    answer:
      '60 * rate(ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="clickhouse"}[5m]) or 0 * ClickHouseMetrics_ReadonlyReplica{job="clickhouse"}': '# no sample'
    expect: { clickhouse-trends/space: unknown }
