# The queries of the pack, on the series of Loki.
panopticon-tests: 1
rules: ../../loki-trends.yaml
interval: 30s
samples: |
  up{job="loki",instance="l1:3100"} 1
  loki_ingester_chunks_flush_failures_total{job="loki",instance="l1:3100"} 0
  loki_ingester_wal_disk_full_failures_total{job="loki",instance="l1:3100"} 0
series:
  'loki_request_duration_seconds_count{job="loki",instance="l1:3100",method="POST",route="loki_api_v1_push",status_code="200"}': 0+600x160
  'loki_request_duration_seconds_count{job="loki",instance="l1:3100",method="POST",route="loki_api_v1_query_range",status_code="200"}': 0+600x160
  'loki_request_duration_seconds_sum{job="loki",instance="l1:3100",method="POST",route="loki_api_v1_push",status_code="200"}': 0+12x160
  'loki_request_duration_seconds_sum{job="loki",instance="l1:3100",method="POST",route="loki_api_v1_query_range",status_code="200"}': 0+12x160
  'loki_distributor_lines_received_total{job="loki",instance="l1:3100",tenant="fake"}': 0+6000x160
tests:
  all is well:
    expect:
      loki-trends/writes: healthy
      loki-trends/reads: healthy
      loki-trends/refused: healthy
      loki-trends/storage: healthy
      loki-trends/write-latency: healthy
      loki-trends/read-latency: healthy
      loki-trends/traffic: healthy
  pushes and queries fail:
    series:
      loki_request_duration_seconds_count: 0+600x140 84000x19
      'loki_request_duration_seconds_count{job="loki",instance="l1:3100",method="POST",route="loki_api_v1_push",status_code="500"}': 0x140 600+600x19
      'loki_request_duration_seconds_count{job="loki",instance="l1:3100",method="POST",route="loki_api_v1_query_range",status_code="500"}': 0x140 600+600x19
    expect: { loki-trends/writes: critical, loki-trends/reads: critical }
  lines are over the rate limit:
    series:
      'loki_discarded_samples_total{job="loki",instance="l1:3100",tenant="fake",reason="rate_limited"}': 0x140 3000+3000x19
    expect: { loki-trends/refused: warning }
  a few lines are too old:
    series:
      'loki_discarded_samples_total{job="loki",instance="l1:3100",tenant="fake",reason="too_far_behind"}': 0x140 3+3x19
    expect: { loki-trends/refused: healthy }
  chunks cannot be flushed:
    series: { loki_ingester_chunks_flush_failures_total: 0x140 2+2x19 }
    expect: { loki-trends/storage: warning }
    explains: '20'
  the disk of the log is full:
    series: { loki_ingester_wal_disk_full_failures_total: 0x140 2+2x19 }
    expect: { loki-trends/storage: warning }
    explains: '20'
  pushes and queries take two minutes:
    series: { loki_request_duration_seconds_sum: 0+12x140 73680+72000x19 }
    expect: { loki-trends/write-latency: warning, loki-trends/read-latency: warning }
  nothing is pushed:
    series: { 'loki_request_duration_seconds_count{route="loki_api_v1_push"}': 0+600x120 72000x39 }
    expect: { loki-trends/traffic: warning }
