# Tempo 2 with three processes that do everything, and Tempo 3 as microservices with two partitions.
panopticon-tests: 1
rules: ../tempo.yaml
samples: |
  up{job="another",instance="x:1"} 0
  tempo_build_info{job="tempo",instance="t1:3200",version="2.10.8"} 1
  up{job="tempo",instance="t1:3200"} 1
  tempo_ring_members{job="tempo",instance="t1:3200",name="ingester",state="ACTIVE"} 3
  tempo_ring_members{job="tempo",instance="t1:3200",name="ingester",state="Unhealthy"} 0
  tempo_ring_members{job="tempo",instance="t1:3200",name="live-store",state="ACTIVE"} 0
  tempo_query_frontend_connected_clients{job="tempo",instance="t1:3200"} 20
  tempodb_blocklist_tenant_index_age_seconds{job="tempo",instance="t1:3200",tenant="single-tenant"} 0
  tempo_runtime_config_last_reload_successful{job="tempo",instance="t1:3200"} 1
  up{job="tempo",instance="t2:3200"} 1
  tempo_ring_members{job="tempo",instance="t2:3200",name="ingester",state="ACTIVE"} 3
  tempo_ring_members{job="tempo",instance="t2:3200",name="ingester",state="Unhealthy"} 0
  tempo_ring_members{job="tempo",instance="t2:3200",name="live-store",state="ACTIVE"} 0
  tempo_query_frontend_connected_clients{job="tempo",instance="t2:3200"} 20
  tempodb_blocklist_tenant_index_age_seconds{job="tempo",instance="t2:3200",tenant="single-tenant"} 140
  tempo_runtime_config_last_reload_successful{job="tempo",instance="t2:3200"} 1
  up{job="tempo",instance="t3:3200"} 1
  tempo_ring_members{job="tempo",instance="t3:3200",name="ingester",state="ACTIVE"} 3
  tempo_ring_members{job="tempo",instance="t3:3200",name="ingester",state="Unhealthy"} 0
  tempo_ring_members{job="tempo",instance="t3:3200",name="live-store",state="ACTIVE"} 0
  tempo_query_frontend_connected_clients{job="tempo",instance="t3:3200"} 20
  tempodb_blocklist_tenant_index_age_seconds{job="tempo",instance="t3:3200",tenant="single-tenant"} 140
  tempo_runtime_config_last_reload_successful{job="tempo",instance="t3:3200"} 1
  tempo_ring_members{job="tempo",instance="t1:3200",name="distributor",state="Unhealthy"} 1
  tempo_ring_members{job="tempo",instance="t1:3200",name="live-store",state="JOINING"} 0
tests:
  Tempo 2 works:
    parameters: &two { tempo_job: tempo, tempo_instances: 3, tempo_replicas: 3 }
    expect: { cluster: healthy }
    root-causes: []
  Tempo 3 works:
    parameters: &six { tempo_job: tempo, tempo_instances: 6 }
    samples: &kafka |
      up{job="tempo",instance="frontend:3200"} 1
      tempo_query_frontend_connected_clients{job="tempo",instance="frontend:3200"} 20
      up{job="tempo",instance="distributor:3200"} 1
      tempo_ring_members{job="tempo",instance="distributor:3200",name="live-store",state="ACTIVE"} 2
      tempo_partition_ring_partitions{job="tempo",instance="distributor:3200",name="livestore-partitions",state="Active"} 2
      tempo_partition_ring_partitions{job="tempo",instance="distributor:3200",name="livestore-partitions",state="Inactive"} 0
      up{job="tempo",instance="querier:3200"} 1
      tempo_ring_members{job="tempo",instance="querier:3200",name="live-store",state="ACTIVE"} 2
      tempo_partition_ring_partitions{job="tempo",instance="querier:3200",name="livestore-partitions",state="Active"} 2
      tempo_partition_ring_partitions{job="tempo",instance="querier:3200",name="livestore-partitions",state="Inactive"} 0
      up{job="tempo",instance="store-0:3200"} 1
      tempo_ring_members{job="tempo",instance="store-0:3200",name="live-store",state="ACTIVE"} 2
      tempo_partition_ring_partitions{job="tempo",instance="store-0:3200",name="livestore-partitions",state="Active"} 2
      tempo_partition_ring_partitions{job="tempo",instance="store-0:3200",name="livestore-partitions",state="Inactive"} 0
      up{job="tempo",instance="store-1:3200"} 1
      tempo_ring_members{job="tempo",instance="store-1:3200",name="live-store",state="ACTIVE"} 2
      tempo_partition_ring_partitions{job="tempo",instance="store-1:3200",name="livestore-partitions",state="Active"} 2
      tempo_partition_ring_partitions{job="tempo",instance="store-1:3200",name="livestore-partitions",state="Inactive"} 0
      up{job="tempo",instance="builder:3200"} 1
      tempo_ring_members{job="tempo",instance="builder:3200",name="live-store",state="ACTIVE"} 2
      tempo_partition_ring_partitions{job="tempo",instance="builder:3200",name="livestore-partitions",state="Active"} 2
      tempo_partition_ring_partitions{job="tempo",instance="builder:3200",name="livestore-partitions",state="Inactive"} 0
      tempo_ingest_group_partition_lag_seconds{job="tempo",instance="store-0:3200",group="live-store",partition="0"} 0.2
      tempo_ingest_group_partition_lag{job="tempo",instance="store-0:3200",group="live-store",partition="0"} 40
      tempo_ingest_group_partition_lag_seconds{job="tempo",instance="store-1:3200",group="live-store",partition="1"} 0.2
      tempo_ingest_group_partition_lag{job="tempo",instance="store-1:3200",group="live-store",partition="1"} 40
      tempo_ingest_group_partition_lag_seconds{job="tempo",instance="builder:3200",group="block-builder",partition="0"} 0.2
      tempo_ingest_group_partition_lag{job="tempo",instance="builder:3200",group="block-builder",partition="0"} 40
      tempo_ingest_group_partition_lag_seconds{job="tempo",instance="builder:3200",group="block-builder",partition="1"} 0.2
      tempo_ingest_group_partition_lag{job="tempo",instance="builder:3200",group="block-builder",partition="1"} 40
      tempo_partition_ring_partitions{job="tempo",instance="querier:3200",name="livestore-partitions",state="Pending"} 1
      tempo_partition_ring_partitions{job="tempo",instance="querier:3200",name="ingester-partitions",state="Active"} 1
      tempo_ring_members{job="tempo",instance="distributor:3200",name="live-store",state="JOINING"} 1
      tempo_ring_members{job="tempo",instance="distributor:3200",name="distributor",state="ACTIVE"} 1
    expect: { cluster: healthy }
  Tempo 3 as one process, before its first block:
    parameters: { tempo_instances: 1 }
    samples: |
      up{job="tempo",instance="t1:3200"} 1
      tempo_ring_members{job="tempo",instance="t1:3200",name="live-store",state="ACTIVE"} 1
      tempo_partition_ring_partitions{job="tempo",instance="t1:3200",name="livestore-partitions",state="Active"} 1
      tempo_query_frontend_connected_clients{job="tempo",instance="t1:3200"} 1
    expect: { cluster: healthy }
  Tempo 2.10 with a live-store instead of ingesters:
    parameters: *two
    set: { 'tempo_ring_members{name="ingester",state="ACTIVE"}': 0, 'tempo_ring_members{state="Unhealthy"}': 0, 'tempo_ring_members{name="live-store",state="ACTIVE"}': 1 }
    expect: { cluster: healthy }
  outage, two of three ingesters have died:
    parameters: *two
    set: { 'tempo_ring_members{name="ingester",state="ACTIVE"}': 1, 'tempo_ring_members{state="Unhealthy"}': 2 }
    expect: { tempo/ingesters: critical }
  outage, two of three ingesters were stopped and left the ring:
    parameters: *two
    set: { 'tempo_ring_members{name="ingester",state="ACTIVE"}': 1, 'tempo_ring_members{state="Unhealthy"}': 0 }
    expect: { tempo/ingesters: critical, tempo/ingesters/t1: critical }
  outage, two dead ingesters stay in the ring beside their replacements:
    parameters: *two
    set: { 'tempo_ring_members{name="ingester",state="ACTIVE"}': 3, 'tempo_ring_members{state="Unhealthy"}': 2 }
    expect: { tempo/ingesters: critical }
  outage, an ingester with the only copy of its spans has died:
    parameters: { tempo_job: tempo, tempo_instances: 3 }
    set: { 'tempo_ring_members{name="ingester",state="ACTIVE"}': 2, 'tempo_ring_members{state="Unhealthy"}': 1 }
    expect: { tempo/ingesters: critical }
  one of two copies is enough:
    parameters: &pair { tempo_job: tempo, tempo_instances: 2, tempo_replicas: 2 }
    set: { 'tempo_ring_members{name="ingester",state="ACTIVE"}': 1, 'tempo_ring_members{state="Unhealthy"}': 1 }
    expect: { tempo/ingesters: warning }
  one of two ingesters has left the ring:
    parameters: *pair
    set: { 'tempo_ring_members{name="ingester",state="ACTIVE"}': 1, 'tempo_ring_members{state="Unhealthy"}': 0 }
    expect: { tempo/ingesters: healthy }
  a process is cut off, and sees the others as unhealthy:
    parameters: *two
    set: { 'tempo_ring_members{instance="t3:3200",name="ingester",state="ACTIVE"}': 1, 'tempo_ring_members{instance="t3:3200",state="Unhealthy"}': 2 }
    expect: { tempo: warning, tempo/ingesters/t3: critical }
  outage, no querier reaches the frontends:
    parameters: *two
    set: { tempo_query_frontend_connected_clients: 0 }
    expect: { tempo/queriers: critical }
  one of three frontends has queriers:
    parameters: *two
    set: { 'tempo_query_frontend_connected_clients{instance!="t1:3200"}': 0 }
    expect: { tempo/queriers: warning }
  one frontend has no queriers, and an old index:
    parameters: *two
    set: { 'tempo_query_frontend_connected_clients{instance="t3:3200"}': 0, 'tempodb_blocklist_tenant_index_age_seconds{instance="t3:3200"}': 900 }
    expect: { tempo/queriers: warning, tempo/index: warning }
  outage, a live-store has died, and the ring has forgotten it:
    parameters: *six
    samples: *kafka
    without: store-1
    set: { tempo_ring_members: 1 }
    expect: { tempo/up: warning, tempo/live-stores: critical, tempo/live-stores/distributor: critical }
  outage, a live-store was removed before its inactive partition:
    parameters: *six
    samples: *kafka
    set: { tempo_ring_members: 1, tempo_partition_ring_partitions: 1 }
    expect: { tempo/live-stores: critical }
  no live-store has ever started:
    parameters: *six
    samples: *kafka
    set: { tempo_ring_members: 0, tempo_partition_ring_partitions: 0 }
    expect: { tempo/live-stores: critical }
  one process sees no live-store:
    parameters: *six
    samples: *kafka
    set: { 'tempo_ring_members{instance="builder:3200"}': 0 }
    expect: { tempo/live-stores: warning }
  everyday event, a block builder reads the spans of two cycles:
    parameters: *six
    samples: *kafka
    set: { 'tempo_ingest_group_partition_lag_seconds{instance="builder:3200"}': 600 }
    expect: { cluster: healthy }
  everyday event, a live-store has read old records again, and no new ones come:
    parameters: *six
    samples: *kafka
    set: { tempo_ingest_group_partition_lag_seconds: 1800, tempo_ingest_group_partition_lag: 0 }
    expect: { cluster: healthy }
  a lag of just over 10 minutes:
    parameters: *six
    samples: *kafka
    set: { 'tempo_ingest_group_partition_lag_seconds{instance="builder:3200"}': 601 }
    expect: { tempo/lag: warning }
  a lag of 20 minutes, and Kafka does not tell what waits:
    parameters: *six
    samples: *kafka
    remove: tempo_ingest_group_partition_lag
    set: { 'tempo_ingest_group_partition_lag_seconds{instance="builder:3200"}': 1200 }
    expect: { tempo/lag: warning }
  everyday event, a compactor restarts and misses one poll:
    parameters: *two
    set: { tempodb_blocklist_tenant_index_age_seconds: 600 }
    expect: { cluster: healthy }
  everyday event, a fourth process joins:
    parameters: *two
    add: { 'up{job="tempo",instance="t4:3200"}': 1 }
    set: { 'tempo_ring_members{name="ingester",state="ACTIVE"}': 4, 'tempo_ring_members{state="Unhealthy"}': 0 }
    expect: { cluster: healthy }
  lags that are no numbers:
    parameters: *six
    samples: *kafka
    set: { tempo_ingest_group_partition_lag_seconds: NaN }
    expect: { tempo/lag: unknown }
  reloads that are no numbers:
    parameters: *two
    set: { tempo_runtime_config_last_reload_successful: NaN }
    expect: { tempo/configuration: critical }
  outage, all processes are gone:
    parameters: *two
    without: [t1, t2, t3]
    expect: { tempo/up: critical }
  one of three instances is left:
    parameters: *two
    without: [t2, t3]
    expect: { tempo/up: warning }
  everyday event, a process restarts:
    parameters: *two
    steps:
      - { at: 1m, set: { 'up{instance="t3:3200"}': 0, 'tempo_ring_members{name="ingester",state="ACTIVE"}': 2, 'tempo_ring_members{state="Unhealthy"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m30s, set: { 'up{instance="t3:3200"}': 1, 'tempo_ring_members{name="ingester",state="ACTIVE"}': 3, 'tempo_ring_members{state="Unhealthy"}': 0 }, expect: { cluster: healthy } }
      - { at: 5m, expect: { cluster: healthy } }
  a process does not come back:
    parameters: *two
    steps:
      - { at: 1m, set: { 'up{instance="t3:3200"}': 0, 'tempo_ring_members{name="ingester",state="ACTIVE"}': 2, 'tempo_ring_members{state="Unhealthy"}': 1 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { tempo/up: warning, tempo/ingesters: warning } }
  outage, nobody writes the index:
    parameters: *two
    steps:
      - { at: 1m, set: { tempodb_blocklist_tenant_index_age_seconds: 601 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { tempo/index: critical } }
  outage, a block builder cannot store its blocks and falls behind:
    parameters: *six
    samples: *kafka
    steps:
      - { at: 1m, set: { 'tempo_ingest_group_partition_lag_seconds{instance="builder:3200"}': 1201 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { tempo/lag: critical } }
  the file of overrides has a mistake:
    parameters: *two
    steps:
      - { at: 1m, set: { tempo_runtime_config_last_reload_successful: 0 }, expect: { cluster: healthy } }
      - { at: 15m59s, expect: { cluster: healthy } }
      - { at: 16m, expect: { tempo/configuration: warning } }
  one instance is no target any more:
    parameters: *two
    remove: '{instance="t3:3200"}'
    expect: { tempo/up: warning }
