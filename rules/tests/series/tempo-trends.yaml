# The queries of the pack, on the series of Tempo.
panopticon-tests: 1
rules: ../../tempo-trends.yaml
interval: 30s
samples: |
  up{job="tempo",instance="t1:3200"} 1
  tempo_build_info{job="tempo",instance="t1:3200",version="2.9.0"} 1
  tempo_receiver_refused_spans{job="tempo",instance="t1:3200",receiver="otlp/otlp_receiver",transport="grpc"} 0
  tempo_partition_ring_partitions{job="tempo",instance="t1:3200",name="livestore-partitions",state="Active"} 1
  tempo_live_store_partition_owned{job="tempo",instance="t1:3200",partition="0",zone="a"} 1
  tempo_block_builder_owned_partitions{job="tempo",instance="t1:3200",partition="0",state="Active"} 1
  tempo_ingester_failed_flushes_total{job="tempo",instance="t1:3200"} 0
  tempo_live_store_local_failed_flushes_total{job="tempo",instance="t1:3200"} 0
  tempodb_blocklist_poll_errors_total{job="tempo",instance="t1:3200",tenant="single-tenant"} 0
  tempodb_compaction_errors_total{job="tempo",instance="t1:3200"} 0
  tempo_backend_scheduler_jobs_failed_total{job="tempo",instance="t1:3200",tenant="single-tenant",job_type="JOB_TYPE_COMPACTION"} 0
series:
  'tempo_receiver_accepted_spans{job="tempo",instance="t1:3200",receiver="otlp/otlp_receiver",transport="grpc"}': 0+6000x160
  'tempo_discarded_spans_total{job="tempo",instance="t1:3200",tenant="single-tenant",reason="trace_too_large"}': 0+3x160
  'tempo_request_duration_seconds_count{job="tempo",instance="t1:3200",method="GET",route="api_search",status_code="200",ws="false"}': 0+60x160
  'tempo_request_duration_seconds_sum{job="tempo",instance="t1:3200",method="GET",route="api_search",status_code="200",ws="false"}': 0+30x160
  'tempo_distributor_kafka_write_bytes_total{job="tempo",instance="t1:3200",partition="0"}': 0+1e6x160
tests:
  all is well:
    expect:
      tempo-trends/writes: healthy
      tempo-trends/discarded: healthy
      tempo-trends/reads: healthy
      tempo-trends/partitions: healthy
      tempo-trends/storage: healthy
      tempo-trends/compaction: healthy
      tempo-trends/read-latency: healthy
      tempo-trends/traffic: healthy
  all spans are refused:
    series: { tempo_receiver_accepted_spans: 0+6000x140 840000x19, tempo_receiver_refused_spans: 0x140 6000+6000x19 }
    expect: { tempo-trends/writes: critical }
  traces are too large:
    series: { tempo_discarded_spans_total: 0+3x140 3420+3000x19 }
    expect: { tempo-trends/discarded: warning }
  searches fail:
    series:
      tempo_request_duration_seconds_count: 0+60x140 8400x19
      'tempo_request_duration_seconds_count{job="tempo",instance="t1:3200",method="GET",route="api_search",status_code="500",ws="false"}': 0x140 60+60x19
    expect: { tempo-trends/reads: critical }
  no live store owns a partition:
    series: { tempo_live_store_partition_owned: 1x140 0x19 }
    expect: { tempo-trends/partitions: critical }
  no block builder owns a partition:
    series: { tempo_block_builder_owned_partitions: 1x140 stale }
    expect: { tempo-trends/partitions: critical }
  blocks cannot be flushed:
    series: { tempo_ingester_failed_flushes_total: 0x140 1+1x19 }
    expect: { tempo-trends/storage: critical }
    explains: '20 failures'
  blocks cannot be written locally:
    series: { tempo_live_store_local_failed_flushes_total: 0x140 1+1x19 }
    expect: { tempo-trends/storage: critical }
    explains: '20 failures'
  the list of blocks cannot be read:
    series: { tempodb_blocklist_poll_errors_total: 0x140 1+1x19 }
    expect: { tempo-trends/storage: critical }
    explains: '20 failures'
  compactions fail:
    series: { tempodb_compaction_errors_total: 0x140 1+1x19 }
    expect: { tempo-trends/compaction: warning }
    explains: '20 failures'
  scheduled jobs fail:
    series: { tempo_backend_scheduler_jobs_failed_total: 0x140 1+1x19 }
    expect: { tempo-trends/compaction: warning }
    explains: '20 failures'
  searches take a minute:
    series: { tempo_request_duration_seconds_sum: 0+30x140 7800+3600x19 }
    expect: { tempo-trends/read-latency: warning }
  no span arrives:
    series: { tempo_receiver_accepted_spans: 0+6000x120 720000x39 }
    expect: { tempo-trends/traffic: warning }
