# Loki with three instances that are all of its parts; l1 compacts.
panopticon-tests: 1
rules: ../loki.yaml
samples: |
  up{job="loki",instance="l1:3100"} 1 1800000000000
  loki_build_info{job="loki",instance="l1:3100"} 1 1800000000000
  up{job="loki",instance="l2:3100"} 1 1800000000000
  up{job="loki",instance="l3:3100"} 1 1800000000000
  up{job="promtail",instance="p1:9080"} 0 1800000000000
  loki_ring_members{job="loki",instance="l1:3100",name="ingester",state="ACTIVE"} 3
  loki_ring_members{job="loki",instance="l2:3100",name="ingester",state="ACTIVE"} 3
  loki_ring_members{job="loki",instance="l3:3100",name="ingester",state="ACTIVE"} 3
  loki_ring_members{job="loki",instance="l1:3100",name="ingester",state="Unhealthy"} 0
  loki_ring_members{job="loki",instance="l2:3100",name="ingester",state="Unhealthy"} 0
  loki_ring_members{job="loki",instance="l3:3100",name="ingester",state="Unhealthy"} 0
  loki_boltdb_shipper_compact_tables_operation_last_successful_run_timestamp_seconds{job="loki",instance="l1:3100"} 1799999400
  loki_boltdb_shipper_compact_tables_operation_last_successful_run_timestamp_seconds{job="loki",instance="l2:3100"} 0
  loki_boltdb_shipper_compact_tables_operation_last_successful_run_timestamp_seconds{job="loki",instance="l3:3100"} 0
  loki_distributor_replication_factor{job="loki",instance="l1:3100"} 3
  loki_distributor_replication_factor{job="loki",instance="l2:3100"} 3
  loki_distributor_replication_factor{job="loki",instance="l3:3100"} 3
tests:
  all instances work:
    parameters: &usual { loki_instances: 3 }
    expect: { cluster: healthy, loki/up: healthy, loki/ingesters: healthy, loki/compaction: healthy }
    root-causes: []
  an instance is gone, and the others know:
    parameters: *usual
    without: l3
    set: { 'loki_ring_members{state="ACTIVE"}': 2, 'loki_ring_members{state="Unhealthy"}': 1 }
    expect: { loki: warning, loki/up: warning, loki/ingesters: warning, loki/ingesters/l1: warning, loki/compaction: healthy }
  an instance is cut off, and holds the others for lost:
    parameters: *usual
    set: { 'loki_ring_members{instance="l3:3100",state="ACTIVE"}': 1, 'loki_ring_members{instance="l3:3100",state="Unhealthy"}': 2 }
    expect: { loki: warning, loki/ingesters: warning, loki/ingesters/l3: critical }
  Loki 2.9 calls its ring otherwise:
    parameters: { loki_instances: 1 }
    samples: |
      up{job="loki",instance="l1:3100"} 1 1800000000000
      cortex_ring_members{job="loki",instance="l1:3100",name="ingester",state="ACTIVE"} 2
      cortex_ring_members{job="loki",instance="l1:3100",name="ingester",state="Unhealthy"} 1
    expect: { loki/ingesters: warning, loki/compaction: healthy }
  a compaction just less than 3 hours ago:
    parameters: *usual
    set: { loki_boltdb_shipper_compact_tables_operation_last_successful_run_timestamp_seconds: 1799989201 }
    expect: { loki/compaction: healthy }
  a compaction 3 hours ago:
    parameters: *usual
    set: { loki_boltdb_shipper_compact_tables_operation_last_successful_run_timestamp_seconds: 1799989200 }
    expect: { loki/compaction: warning }
  outage, two ingesters of three are lost:
    parameters: *usual
    set: { 'loki_ring_members{state="ACTIVE"}': 1, 'loki_ring_members{state="Unhealthy"}': 2 }
    expect: { loki: critical, loki/ingesters: critical }
  outage, one ingester is lost, which alone kept its lines:
    parameters: { loki_instances: 3, loki_replicas: 1 }
    set: { 'loki_ring_members{state="ACTIVE"}': 2, 'loki_ring_members{state="Unhealthy"}': 1 }
    expect: { loki/ingesters: critical }
  outage, no ingester is left in the ring:
    parameters: *usual
    set: { 'loki_ring_members{state="ACTIVE"}': 0 }
    expect: { loki/ingesters: critical }
  outage, everything is gone:
    parameters: *usual
    without: [l1, l2, l3]
    expect: { loki: critical, loki/up: critical, loki/ingesters: critical, loki/compaction: unknown }
  one ingester of two is left, which is enough:
    parameters: { loki_instances: 3, loki_lost_ingesters: 1 }
    set: { 'loki_ring_members{state="ACTIVE"}': 1, 'loki_ring_members{state="Unhealthy"}': 1 }
    expect: { loki/ingesters: warning }
  everyday event, an instance restarts:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'up{instance="l3:3100"}': 0, 'loki_ring_members{state="ACTIVE"}': 2, 'loki_ring_members{state="Unhealthy"}': 1 }, expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { loki/up: warning, loki/ingesters: warning } }
  all instances of one zone are replaced:
    parameters: { loki_instances: 3, loki_lost_ingesters: 3 }
    set: { 'loki_ring_members{state="ACTIVE"}': 6, 'loki_ring_members{state="Unhealthy"}': 3 }
    expect: { loki/ingesters: warning }
  everyday event, a fleet scales up:
    parameters: *usual
    add: { 'up{job="loki",instance="l4:3100"}': 1 }
    set: { 'loki_ring_members{state="ACTIVE"}': 4 }
    expect: { cluster: healthy }
  one ingester is enough to begin with:
    parameters: { loki_instances: 1, loki_replicas: 1 }
    set: { 'loki_ring_members{state="ACTIVE"}': 1 }
    expect: { loki/ingesters: healthy }
  everyday event, a new Loki has not compacted yet:
    parameters: *usual
    steps:
      - { at: 1m, set: { loki_boltdb_shipper_compact_tables_operation_last_successful_run_timestamp_seconds: 0 }, expect: { cluster: healthy } }
      - { at: 1h59s, expect: { cluster: healthy } }
      - { at: 1h1m, expect: { loki/compaction: warning } }
  outage, two of three ingesters were stopped and left the ring:
    parameters: *usual
    set: { 'loki_ring_members{state="ACTIVE"}': 1 }
    expect: { loki/ingesters: healthy, loki/writable: critical }
  outage, no distributor runs:
    parameters: *usual
    remove: loki_distributor_replication_factor
    expect: { loki/writable: critical }
  two copies need both ingesters:
    parameters: *usual
    set: { 'loki_ring_members{state="ACTIVE"}': 1, loki_distributor_replication_factor: 2 }
    expect: { loki/writable: critical }
  one distributor sees no ring:
    parameters: *usual
    remove: 'loki_ring_members{instance="l3:3100"}'
    set: { loki_distributor_replication_factor: 1 }
    expect: { loki/writable: warning }
  a querier reads the ring, and is no distributor:
    parameters: *usual
    remove: 'loki_distributor_replication_factor{instance="l3:3100"}'
    set: { 'loki_ring_members{state="ACTIVE"}': 2 }
    expect: { cluster: healthy }
  no compaction since a start just less than 3 hours ago:
    parameters: *usual
    set: { loki_boltdb_shipper_compact_tables_operation_last_successful_run_timestamp_seconds: 0 }
    add: { 'process_start_time_seconds{job="loki",instance="l1:3100"}': 1799989201 }
    expect: { loki/compaction: healthy }
  no compaction since a start 3 hours ago:
    parameters: *usual
    set: { loki_boltdb_shipper_compact_tables_operation_last_successful_run_timestamp_seconds: 0 }
    add: { 'process_start_time_seconds{job="loki",instance="l1:3100"}': 1799989200 }
    expect: { loki/compaction: warning }
  a late compaction is not excused by the start of another instance:
    parameters: *usual
    set: { loki_boltdb_shipper_compact_tables_operation_last_successful_run_timestamp_seconds: 1799989200 }
    add: { 'process_start_time_seconds{job="loki",instance="l1:3100"}': 1799999400 }
    expect: { loki/compaction: warning }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="l3:3100"}'
    expect: { loki/up: warning }
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { loki/ingesters: critical }
