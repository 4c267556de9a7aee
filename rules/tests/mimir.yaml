# Mimir, three instances that do everything.
panopticon-tests: 1
rules: ../mimir.yaml
samples: |
  up{job="another",instance="m1:1"} 0 1797828800000
  up{job="mimir/all",instance="m1:8080"} 1 1797828800000
  cortex_build_info{job="mimir/all",instance="m1:8080"} 1 1797828800000
  cortex_ring_members{job="mimir/all",instance="m1:8080",name="ingester",state="Unhealthy"} 0 1797828800000
  cortex_ring_members{job="mimir/all",instance="m1:8080",name="ingester",state="ACTIVE"} 3 1797828800000
  cortex_ring_members{job="mimir/all",instance="m1:8080",name="distributor",state="Unhealthy"} 1 1797828800000
  cortex_ingester_oldest_unshipped_block_timestamp_seconds{job="mimir/all",instance="m1:8080"} 0 1797828800000
  cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{job="mimir/all",instance="m1:8080",component="store-gateway"} 1797828200 1797828800000
  cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{job="mimir/all",instance="m1:8080",component="querier"} 1 1797828800000
  cortex_compactor_last_successful_run_timestamp_seconds{job="mimir/all",instance="m1:8080"} 1797825200 1797828800000
  cortex_runtime_config_last_reload_successful{job="mimir/all",instance="m1:8080"} 1 1797828800000
  up{job="mimir/all",instance="m2:8080"} 1 1797828800000
  cortex_ring_members{job="mimir/all",instance="m2:8080",name="ingester",state="Unhealthy"} 0 1797828800000
  cortex_ring_members{job="mimir/all",instance="m2:8080",name="ingester",state="ACTIVE"} 3 1797828800000
  cortex_ring_members{job="mimir/all",instance="m2:8080",name="distributor",state="Unhealthy"} 1 1797828800000
  cortex_ingester_oldest_unshipped_block_timestamp_seconds{job="mimir/all",instance="m2:8080"} 0 1797828800000
  cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{job="mimir/all",instance="m2:8080",component="store-gateway"} 1797828200 1797828800000
  cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{job="mimir/all",instance="m2:8080",component="querier"} 1 1797828800000
  cortex_compactor_last_successful_run_timestamp_seconds{job="mimir/all",instance="m2:8080"} 1797825200 1797828800000
  cortex_runtime_config_last_reload_successful{job="mimir/all",instance="m2:8080"} 1 1797828800000
  up{job="mimir/all",instance="m3:8080"} 1 1797828800000
  cortex_ring_members{job="mimir/all",instance="m3:8080",name="ingester",state="Unhealthy"} 0 1797828800000
  cortex_ring_members{job="mimir/all",instance="m3:8080",name="ingester",state="ACTIVE"} 3 1797828800000
  cortex_ring_members{job="mimir/all",instance="m3:8080",name="distributor",state="Unhealthy"} 1 1797828800000
  cortex_ingester_oldest_unshipped_block_timestamp_seconds{job="mimir/all",instance="m3:8080"} 0 1797828800000
  cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{job="mimir/all",instance="m3:8080",component="store-gateway"} 1797828200 1797828800000
  cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{job="mimir/all",instance="m3:8080",component="querier"} 1 1797828800000
  cortex_compactor_last_successful_run_timestamp_seconds{job="mimir/all",instance="m3:8080"} 1797825200 1797828800000
  cortex_runtime_config_last_reload_successful{job="mimir/all",instance="m3:8080"} 1 1797828800000
  cortex_distributor_replication_factor{job="mimir/all",instance="m1:8080"} 3 1797828800000
  cortex_distributor_replication_factor{job="mimir/all",instance="m2:8080"} 3 1797828800000
  cortex_distributor_replication_factor{job="mimir/all",instance="m3:8080"} 3 1797828800000
  process_start_time_seconds{job="mimir/all",instance="m1:8080"} 1797000000 1797828800000
  process_start_time_seconds{job="mimir/all",instance="m2:8080"} 1797000000 1797828800000
  process_start_time_seconds{job="mimir/all",instance="m3:8080"} 1797000000 1797828800000
  cortex_ring_members{job="mimir/all",instance="m1:8080",name="distributor",state="ACTIVE"} 1 1797828800000
tests:
  all instances work:
    parameters: &all { mimir_job: mimir/all, mimir_instances: 3, mimir_needed: 2 }
    expect: { cluster: healthy, mimir/ingesters: healthy, mimir/writable/m1: healthy, mimir/uploads: healthy, mimir/synchronised: healthy, mimir/compaction: healthy, mimir/configuration: healthy }
    root-causes: []
  "one instance is gone":
    parameters: *all
    without: m3
    expect: { mimir: warning, mimir/up: warning }
  outage, two of three ingesters are gone:
    parameters: *all
    set: { 'cortex_ring_members{name="ingester",state="Unhealthy"}': 2 }
    without: [m2, m3]
    expect: { mimir: critical, mimir/up: critical, mimir/ingesters: critical }
  one of three is enough, and one is left:
    parameters: { mimir_job: mimir/all, mimir_instances: 3 }
    without: [m2, m3]
    expect: { mimir/up: warning }
  "one ingester is unhealthy":
    parameters: *all
    set: { 'cortex_ring_members{name="ingester",state="Unhealthy"}': 1 }
    expect: { mimir/ingesters: warning }
  one instance is cut off, and sees all others as unhealthy:
    parameters: *all
    set: { 'cortex_ring_members{name="ingester",instance="m1:8080",state="Unhealthy"}': 2 }
    expect: { cluster: healthy, mimir/ingesters/m1: critical }
  outage, an ingester does not upload:
    parameters: *all
    set: { 'cortex_ingester_oldest_unshipped_block_timestamp_seconds{instance="m1:8080"}': 1797825199 }
    expect: { mimir: critical, mimir/uploads: critical }
  everyday event, a block is uploaded within the hour:
    parameters: *all
    set: { cortex_ingester_oldest_unshipped_block_timestamp_seconds: 1797825200 }
    expect: { cluster: healthy }
  everyday event, ingesters read from Kafka, and block builders upload:
    parameters: { mimir_job: mimir/all, mimir_instances: 3, mimir_block_builders: 1 }
    set: { cortex_ingester_oldest_unshipped_block_timestamp_seconds: 1797818801 }
    add: { 'cortex_ingest_storage_reader_last_consumed_offset{job="mimir/all",instance="m1:8080",partition="1"}': -1, 'cortex_ingest_storage_reader_last_consumed_offset{job="mimir/all",instance="m2:8080",partition="2"}': 7, 'cortex_ingest_storage_reader_last_consumed_offset{job="mimir/all",instance="m3:8080",partition="3"}': 7 }
    expect: { cluster: healthy }
  "a block that was made in the first second":
    parameters: *all
    set: { cortex_ingester_oldest_unshipped_block_timestamp_seconds: 1 }
    expect: { mimir/uploads: critical }
  the object store was seen half an hour ago:
    parameters: *all
    set: { cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds: 1797827000 }
    expect: { cluster: healthy }
  outage, no store gateway sees new blocks:
    parameters: *all
    set: { cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds: 1797826999 }
    expect: { mimir: critical, mimir/synchronised: critical }
  "one store gateway sees no new blocks":
    parameters: *all
    set: { 'cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{instance="m1:8080",component="store-gateway"}': 1797826999 }
    expect: { mimir/synchronised: warning }
  everyday event, store gateways and compactors have just started:
    parameters: *all
    set: { 'cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{component="store-gateway"}': 0, cortex_compactor_last_successful_run_timestamp_seconds: 0, process_start_time_seconds: 1797828700 }
    expect: { cluster: healthy }
  "gateways and compactors that stopped long ago":
    parameters: *all
    set: { 'cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{component="store-gateway"}': 1, cortex_compactor_last_successful_run_timestamp_seconds: 1 }
    expect: { mimir/synchronised: critical, mimir/compaction: warning }
  "a compaction a day ago":
    parameters: *all
    set: { cortex_compactor_last_successful_run_timestamp_seconds: 1797742400 }
    expect: { mimir/compaction: healthy }
  "a compaction more than a day ago":
    parameters: *all
    set: { cortex_compactor_last_successful_run_timestamp_seconds: 1797742399 }
    expect: { mimir/compaction: warning }
  "limits that cannot be read":
    parameters: *all
    set: { cortex_runtime_config_last_reload_successful: 0 }
    expect: { mimir/configuration: warning }
  "numbers that are none":
    parameters: *all
    set: { cortex_compactor_last_successful_run_timestamp_seconds: NaN, cortex_runtime_config_last_reload_successful: NaN }
    expect: { mimir/compaction: critical, mimir/configuration: critical }
  "one ingester and one store gateway cannot tell":
    parameters: *all
    set: { 'cortex_ingester_oldest_unshipped_block_timestamp_seconds{instance="m1:8080"}': NaN }
    expect: { mimir/uploads: warning }
  "two ingesters cannot tell":
    parameters: *all
    set: { 'cortex_ingester_oldest_unshipped_block_timestamp_seconds{instance=~"m[12].*"}': NaN }
    expect: { mimir/uploads: unknown }
  everyday event, an ingester restarts, and reads its log:
    parameters: *all
    steps:
      - { at: 1m, set: { 'up{instance="m1:8080"}': 0, 'cortex_ring_members{name="ingester",state="Unhealthy"}': 1 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { mimir/up: warning, mimir/ingesters: warning } }
  trouble that stays:
    parameters: *all
    steps:
      - { at: 1m, set: { cortex_runtime_config_last_reload_successful: 0, cortex_ingester_oldest_unshipped_block_timestamp_seconds: 1, cortex_compactor_last_successful_run_timestamp_seconds: 1, 'cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{component="store-gateway"}': 1 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { mimir/configuration: warning, mimir/synchronised: critical, mimir/uploads: healthy } }
      - { at: 15m59s, expect: { mimir/uploads: healthy } }
      - { at: 16m, expect: { mimir/uploads: critical, mimir/compaction: healthy } }
      - { at: 1h59s, expect: { mimir/compaction: healthy } }
      - { at: 1h1m, expect: { mimir/compaction: warning } }
  two of three instances see two unhealthy ingesters:
    parameters: *all
    set: { 'cortex_ring_members{instance=~"m[12].*",name="ingester",state="Unhealthy"}': 2 }
    expect: { mimir/ingesters: critical }
  outage, ingesters behind Kafka do not upload, and there is no block builder:
    parameters: *all
    set: { cortex_ingester_oldest_unshipped_block_timestamp_seconds: 1797818801 }
    add: { 'cortex_ingest_storage_reader_last_consumed_offset{job="mimir/all",instance="m1:8080",partition="1"}': -1, 'cortex_ingest_storage_reader_last_consumed_offset{job="mimir/all",instance="m2:8080",partition="2"}': 7, 'cortex_ingest_storage_reader_last_consumed_offset{job="mimir/all",instance="m3:8080",partition="3"}': 7 }
    expect: { mimir/uploads: critical }
  block builders, and ingesters that do not read from Kafka yet:
    parameters: { mimir_job: mimir/all, mimir_instances: 3, mimir_block_builders: 1 }
    set: { cortex_ingester_oldest_unshipped_block_timestamp_seconds: 1797818801 }
    expect: { mimir/uploads: critical }
  outage, no compaction has succeeded since the start, nine days ago:
    parameters: *all
    set: { cortex_compactor_last_successful_run_timestamp_seconds: 0 }
    expect: { mimir/compaction: warning }
  outage, two of three ingesters were stopped and left the ring:
    parameters: *all
    steps:
      - { at: 1m, set: { 'cortex_ring_members{state="ACTIVE"}': 1 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { mimir/ingesters: healthy, mimir/writable: critical } }
  two copies need both ingesters, as most instances see:
    parameters: *all
    set: { 'cortex_ring_members{instance!="m1:8080",state="ACTIVE"}': 1, cortex_distributor_replication_factor: 2 }
    expect: { mimir/writable: critical }
  one instance sees no ring, and the others see two ingesters:
    parameters: *all
    remove: 'cortex_ring_members{instance="m1:8080"}'
    set: { 'cortex_ring_members{state="ACTIVE"}': 2, 'cortex_distributor_replication_factor{instance="m1:8080"}': 1 }
    expect: { mimir/writable: healthy, mimir/writable/m1: critical }
  a part that neither distributes nor compacts:
    parameters: *all
    remove: [cortex_distributor_replication_factor, cortex_compactor_last_successful_run_timestamp_seconds]
    expect: { cluster: healthy }
  one instance is no target any more:
    parameters: *all
    remove: '{instance="m3:8080"}'
    expect: { mimir/up: warning }
