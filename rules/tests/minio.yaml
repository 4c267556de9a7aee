# MinIO, four nodes with a drive each. All report its health, and m1 the details.
panopticon-tests: 1
rules: ../minio.yaml
samples: |
  up{job="another",instance="m1:1"} 0
  up{job="minio",instance="m1:9000"} 1
  up{job="minio",instance="m2:9000"} 1
  up{job="minio",instance="m3:9000"} 1
  up{job="minio",instance="m4:9000"} 1
  minio_cluster_health_status{job="minio",instance="m1:9000",server="m1:9000"} 1
  minio_cluster_health_status{job="minio",instance="m2:9000",server="m2:9000"} 1
  minio_cluster_health_status{job="minio",instance="m3:9000",server="m3:9000"} 1
  minio_cluster_health_status{job="minio",instance="m4:9000",server="m4:9000"} 1
  minio_cluster_health_erasure_set_status{job="minio",instance="m1:9000",pool="0",set="0"} 1
  minio_cluster_health_erasure_set_online_drives{job="minio",instance="m1:9000",pool="0",set="0"} 4
  minio_cluster_health_erasure_set_write_quorum{job="minio",instance="m1:9000",pool="0",set="0"} 3
  minio_cluster_nodes_offline_total{job="minio",instance="m1:9000"} 0
  minio_cluster_capacity_usable_free_bytes{job="minio",instance="m1:9000"} 500
  minio_cluster_capacity_usable_total_bytes{job="minio",instance="m1:9000"} 1000
tests:
  all nodes work:
    parameters: &usual { minio_nodes: 4 }
    expect: { cluster: healthy, minio/health: healthy, minio/sets: healthy, minio/drives: healthy }
    root-causes: []
  a node is gone:
    parameters: *usual
    remove: 'minio_cluster_health_status{instance="m4:9000"}'
    set: { 'up{instance="m4:9000"}': 0, minio_cluster_health_erasure_set_online_drives: 3, minio_cluster_nodes_offline_total: 1 }
    expect: { minio: warning, minio/up: warning, minio/drives: warning, minio/nodes: warning, minio/health: healthy }
  outage, two nodes are gone:
    parameters: *usual
    without: [m3, m4]
    set: { minio_cluster_health_erasure_set_online_drives: 2, minio_cluster_nodes_offline_total: 2, minio_cluster_health_status: 0, minio_cluster_health_erasure_set_status: 0 }
    expect: { minio: critical, minio/up: warning, minio/drives: critical, minio/health: critical, minio/sets: critical }
  all nodes are gone:
    parameters: *usual
    without: [m1, m2, m3, m4]
    expect: { minio: critical, minio/up: critical, minio/health: critical, minio/sets: critical, minio/drives: critical, minio/nodes: critical, minio/space: critical }
  no target answers:
    parameters: *usual
    set: { up: 0 }
    expect: { minio/up: critical }
  one node holds the cluster for unhealthy:
    parameters: *usual
    set: { 'minio_cluster_health_status{instance="m2:9000"}': 0 }
    expect: { minio/health: warning }
  a set that stays unhealthy:
    parameters: *usual
    steps:
      - { at: 1m, set: { minio_cluster_health_erasure_set_status: 0 }, expect: { minio/sets: healthy } }
      - { at: 5m59s, expect: { minio/sets: healthy } }
      - { at: 6m, expect: { minio/sets: critical } }
  outage, a second set has lost its quorum:
    parameters: *usual
    add: { 'minio_cluster_health_erasure_set_online_drives{job="minio",instance="m1:9000",pool="0",set="1"}': 2, 'minio_cluster_health_erasure_set_write_quorum{job="minio",instance="m1:9000",pool="0",set="1"}': 3 }
    expect: { minio/drives: critical }
  two spare drives are wanted:
    parameters: { minio_nodes: 4, minio_spare: 2 }
    expect: { minio/drives: warning }
  10 % of the space:
    parameters: *usual
    set: { minio_cluster_capacity_usable_free_bytes: 100 }
    expect: { minio/space: healthy }
  9.9 % of the space:
    parameters: *usual
    set: { minio_cluster_capacity_usable_free_bytes: 99 }
    expect: { minio/space: warning }
  1 % of the space:
    parameters: *usual
    set: { minio_cluster_capacity_usable_free_bytes: 10 }
    expect: { minio/space: warning }
  outage, less than 1 % of the space, so that uploads are refused:
    parameters: *usual
    set: { minio_cluster_capacity_usable_free_bytes: 9.9 }
    expect: { minio: critical, minio/space: critical }
  no space:
    parameters: *usual
    set: { minio_cluster_capacity_usable_free_bytes: 0 }
    expect: { minio/space: critical }
    explains: 0
  a space that cannot be:
    parameters: *usual
    set: { minio_cluster_capacity_usable_free_bytes: -1 }
    expect: { minio/space: critical }
    explains: valid is value >= 0
  no server of keys is configured:
    parameters: *usual
    expect: { minio/keys: healthy }
  the server of keys is reached:
    parameters: *usual
    add: { 'minio_cluster_kms_online{job="minio",instance="m1:9000",server="m1:9000"}': 1 }
    expect: { minio/keys: healthy }
  one node does not reach the server of keys:
    parameters: *usual
    add: { 'minio_cluster_kms_online{job="minio",instance="m1:9000",server="m1:9000"}': 1, 'minio_cluster_kms_online{job="minio",instance="m2:9000",server="m2:9000"}': 0 }
    expect: { minio/keys: critical }
  outage, the nodes do not recover from an upgrade:
    parameters: *usual
    add: { 'minio_cluster_kms_online{job="minio",instance="m1:9000",server="m1:9000"}': 1 }
    steps:
      - { at: 1m, set: { up: 0, minio_cluster_health_status: 0, minio_cluster_kms_online: 0, minio_cluster_capacity_usable_free_bytes: 0 }, expect: { cluster: healthy } }
      - { at: 1m59s, expect: { cluster: healthy } }
      - { at: 2m, expect: { minio/health: critical, minio/keys: critical, minio/space: critical } }
  everyday event, a machine restarts:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'up{instance="m4:9000"}': 0, minio_cluster_health_erasure_set_online_drives: 3, minio_cluster_nodes_offline_total: 1 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { minio/up: warning, minio/drives: warning, minio/nodes: warning } }
  one node and one set tell of trouble:
    parameters: *usual
    add: { 'minio_cluster_health_erasure_set_status{job="minio",instance="m1:9000",pool="0",set="1"}': 0, 'minio_cluster_nodes_offline_total{job="minio",instance="m2:9000"}': 1, 'minio_cluster_capacity_usable_free_bytes{job="minio",instance="m2:9000"}': 0, 'minio_cluster_capacity_usable_total_bytes{job="minio",instance="m2:9000"}': 1000 }
    expect: { minio/sets: critical, minio/nodes: warning, minio/space: warning }
  outage, one node is cut off, and the others take writes:
    parameters: *usual
    set: { 'minio_cluster_health_status{instance="m4:9000"}': 0, 'minio_cluster_health_erasure_set_online_drives{instance="m1:9000"}': 3, 'minio_cluster_nodes_offline_total{instance="m1:9000"}': 1 }
    add:
      'minio_cluster_health_erasure_set_status{job="minio",instance="m4:9000",pool="0",set="0"}': 0
      'minio_cluster_health_erasure_set_online_drives{job="minio",instance="m4:9000",pool="0",set="0"}': 1
      'minio_cluster_health_erasure_set_write_quorum{job="minio",instance="m4:9000",pool="0",set="0"}': 3
      'minio_cluster_nodes_offline_total{job="minio",instance="m4:9000"}': 3
      'minio_cluster_capacity_usable_free_bytes{job="minio",instance="m4:9000"}': 0
      'minio_cluster_capacity_usable_total_bytes{job="minio",instance="m4:9000"}': 0
    expect: { cluster: warning, minio/health: warning, minio/sets: warning, minio/drives: warning }
  everyday event, objects are uploaded, and each node has cached other totals:
    parameters: *usual
    add:
      'minio_cluster_health_erasure_set_status{job="minio",instance="m3:9000",pool="0",set="0"}': 1
      'minio_cluster_health_erasure_set_online_drives{job="minio",instance="m3:9000",pool="0",set="0"}': 4
      'minio_cluster_health_erasure_set_write_quorum{job="minio",instance="m3:9000",pool="0",set="0"}': 3
      'minio_cluster_nodes_offline_total{job="minio",instance="m3:9000"}': 0
      'minio_cluster_capacity_usable_free_bytes{job="minio",instance="m3:9000"}': 498
      'minio_cluster_capacity_usable_total_bytes{job="minio",instance="m3:9000"}': 999
    expect: { cluster: healthy }
  everyday event, an upgrade restarts all nodes at once:
    parameters: *usual
    steps:
      - { at: 1m, set: { up: 0 }, remove: '{__name__=~"minio_.*"}', expect: { cluster: healthy } }
      - at: 1m30s
        set: { up: 1 }
        add:
          'minio_cluster_health_status{job="minio",instance="m1:9000",server="m1:9000"}': 1
          'minio_cluster_health_status{job="minio",instance="m2:9000",server="m2:9000"}': 1
          'minio_cluster_health_erasure_set_status{job="minio",instance="m1:9000",pool="0",set="0"}': 1
          'minio_cluster_health_erasure_set_online_drives{job="minio",instance="m1:9000",pool="0",set="0"}': 4
          'minio_cluster_health_erasure_set_write_quorum{job="minio",instance="m1:9000",pool="0",set="0"}': 3
          'minio_cluster_nodes_offline_total{job="minio",instance="m1:9000"}': 0
          'minio_cluster_capacity_usable_free_bytes{job="minio",instance="m1:9000"}': 500
          'minio_cluster_capacity_usable_total_bytes{job="minio",instance="m1:9000"}': 1000
        expect: { cluster: healthy }
      - { at: 7m, expect: { cluster: healthy } }
  outage, one of eight drives is dead:
    parameters: *usual
    set: { minio_cluster_health_erasure_set_online_drives: 8, minio_cluster_health_erasure_set_write_quorum: 5 }
    add: { 'minio_cluster_drive_offline_total{job="minio",instance="m1:9000"}': 0, 'minio_cluster_drive_offline_total{job="minio",instance="m2:9000"}': 0 }
    steps:
      - { at: 1m, set: { minio_cluster_health_erasure_set_online_drives: 7, 'minio_cluster_drive_offline_total{instance="m1:9000"}': 1 }, expect: { cluster: healthy } }
      - { at: 5m59s, expect: { cluster: healthy } }
      - { at: 6m, expect: { cluster: warning, minio/drives: healthy } }
  a single drive is meant to have no spare:
    parameters: { minio_nodes: 1, minio_spare: 0 }
    remove: '{instance=~"m[234]:9000"}'
    set: { minio_cluster_health_erasure_set_online_drives: 1, minio_cluster_health_erasure_set_write_quorum: 1 }
    expect: { cluster: healthy }
  one node cannot open connections to the others, which still reach it:
    parameters: *usual
    set: { 'minio_cluster_health_status{instance="m4:9000"}': 0 }
    add:
      'minio_cluster_health_erasure_set_status{job="minio",instance="m3:9000",pool="0",set="0"}': 1
      'minio_cluster_health_erasure_set_online_drives{job="minio",instance="m3:9000",pool="0",set="0"}': 4
      'minio_cluster_health_erasure_set_write_quorum{job="minio",instance="m3:9000",pool="0",set="0"}': 3
      'minio_cluster_nodes_offline_total{job="minio",instance="m3:9000"}': 0
      'minio_cluster_capacity_usable_free_bytes{job="minio",instance="m3:9000"}': 498
      'minio_cluster_capacity_usable_total_bytes{job="minio",instance="m3:9000"}': 999
      'minio_cluster_health_erasure_set_status{job="minio",instance="m4:9000",pool="0",set="0"}': 0
      'minio_cluster_health_erasure_set_online_drives{job="minio",instance="m4:9000",pool="0",set="0"}': 1
      'minio_cluster_health_erasure_set_write_quorum{job="minio",instance="m4:9000",pool="0",set="0"}': 3
      'minio_cluster_nodes_offline_total{job="minio",instance="m4:9000"}': 3
      'minio_cluster_capacity_usable_free_bytes{job="minio",instance="m4:9000"}': 0
      'minio_cluster_capacity_usable_total_bytes{job="minio",instance="m4:9000"}': 0
    expect: { cluster: warning, minio/sets: warning, minio/drives: warning, minio/space: warning }
  only one node reaches a write quorum:
    parameters: *usual
    set: { 'minio_cluster_health_status{instance!="m1:9000"}': 0 }
    expect: { minio/health: warning }
  one scrape goes through a load balancer, and reaches another node each time:
    parameters: { minio_nodes: 1 }
    remove: ['{instance=~"m[234]:9000"}', 'minio_cluster_health_status{server="m1:9000"}']
    add: { 'minio_cluster_health_status{job="minio",instance="m1:9000",server="m3:9000"}': 1 }
    expect: { cluster: healthy }
  a single drive has no spare one:
    parameters: { minio_nodes: 4 }
    set: { minio_cluster_health_erasure_set_online_drives: 1, minio_cluster_health_erasure_set_write_quorum: 1 }
    expect: { minio/drives: healthy }
  the single drive is lost:
    parameters: { minio_nodes: 4 }
    set: { minio_cluster_health_erasure_set_online_drives: 0, minio_cluster_health_erasure_set_write_quorum: 1 }
    expect: { minio/drives: critical }
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { minio/health: critical, minio/sets: critical, minio/drives: critical, minio/space: critical }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="m4:9000"}'
    expect: { minio/up: warning }
