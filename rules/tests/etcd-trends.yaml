# etcd trends, three members.
panopticon-tests: 1
rules: ../etcd-trends.yaml
interval: 30s
samples: |
  up{job="etcd",instance="m1:2379"} 1
tests:
  all is fast and quiet:
    parameters: &usual { etcd_members: 3 }
    answer: &well
      'rate(etcd_disk_wal_fsync_duration_seconds_count{job="etcd"}[5m])': |
        syncs{instance="m1:2379"} 100
        syncs{instance="m2:2379"} 100
        syncs{instance="m3:2379"} 100
      'rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",le="0.512"}[5m])': |
        fast_syncs{instance="m1:2379"} 100
        fast_syncs{instance="m2:2379"} 100
        fast_syncs{instance="m3:2379"} 100
      'rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",le="1.024"}[5m])': |
        slow_syncs{instance="m1:2379"} 100
        slow_syncs{instance="m2:2379"} 100
        slow_syncs{instance="m3:2379"} 100
      'rate(etcd_disk_backend_commit_duration_seconds_count{job="etcd"}[5m])': |
        commits{instance="m1:2379"} 100
        commits{instance="m2:2379"} 100
        commits{instance="m3:2379"} 100
      'rate(etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",le="0.256"}[5m])': |
        fast_commits{instance="m1:2379"} 100
        fast_commits{instance="m2:2379"} 100
        fast_commits{instance="m3:2379"} 100
      'sum by (instance) (rate(etcd_network_peer_round_trip_time_seconds_count{job="etcd"}[5m]))': |
        trips{instance="m1:2379"} 100
        trips{instance="m2:2379"} 100
        trips{instance="m3:2379"} 100
      'sum by (instance) (rate(etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",le="0.1024"}[5m]))': |
        fast_trips{instance="m1:2379"} 100
        fast_trips{instance="m2:2379"} 100
        fast_trips{instance="m3:2379"} 100
      '(etcd_server_leader_changes_seen_total{job="etcd"} unless etcd_server_leader_changes_seen_total{job="etcd"} offset 15m) - min_over_time(etcd_server_leader_changes_seen_total{job="etcd"}[15m]) or increase(etcd_server_leader_changes_seen_total{job="etcd"}[15m])': |
        elections{instance="m1:2379"} 0
        elections{instance="m2:2379"} 0
        elections{instance="m3:2379"} 0
      'rate(etcd_server_proposals_failed_total{job="etcd"}[15m])': |
        failed{instance="m1:2379"} 0
        failed{instance="m2:2379"} 0
        failed{instance="m3:2379"} 0
      'rate(grpc_server_handled_total{job="etcd",grpc_code="ResourceExhausted",grpc_method=~"Put|Txn"}[5m]) * 300': |
        refused{instance="m1:2379",grpc_method="Put"} 0
        refused{instance="m1:2379",grpc_method="Txn"} 0
        refused{instance="m2:2379",grpc_method="Put"} 0
        refused{instance="m2:2379",grpc_method="Txn"} 0
        refused{instance="m3:2379",grpc_method="Put"} 0
        refused{instance="m3:2379",grpc_method="Txn"} 0
    expect: { cluster: healthy, etcd-trends/wal-fsync: healthy, etcd-trends/round-trips: healthy, etcd-trends/elections: healthy }
    root-causes: []
  nothing happens:
    parameters: *usual
    answer: *well
    set: { syncs: 0, fast_syncs: 0, slow_syncs: 0, commits: 0, fast_commits: 0, trips: 0, fast_trips: 0 }
    expect: { cluster: healthy }
  nobody can compute anything:
    parameters: *usual
    expect: { cluster: unknown, etcd-trends/wal-fsync: unknown, etcd-trends/elections: unknown }
  99 % of the syncs are fast:
    parameters: *usual
    answer: *well
    set: { fast_syncs: 99 }
    expect: { etcd-trends/wal-fsync: healthy }
  98 % of the syncs are fast, 99 % take at most a second:
    parameters: *usual
    answer: *well
    set: { fast_syncs: 98, slow_syncs: 99 }
    expect: { etcd-trends/wal-fsync: warning }
  98 % of the syncs take at most a second:
    parameters: *usual
    answer: *well
    set: { fast_syncs: 98, slow_syncs: 98 }
    expect: { etcd-trends/wal-fsync: critical }
  one member is slow:
    parameters: *usual
    answer: *well
    set: { 'fast_syncs{instance="m1:2379"}': 50, 'slow_syncs{instance="m1:2379"}': 50 }
    expect: { etcd-trends/wal-fsync: warning, etcd-trends/wal-fsync/m1: critical }
  two members tell nothing:
    parameters: *usual
    answer: *well
    remove: ['syncs{instance="m2:2379"}', 'syncs{instance="m3:2379"}', 'fast_syncs{instance="m2:2379"}', 'fast_syncs{instance="m3:2379"}', 'slow_syncs{instance="m2:2379"}', 'slow_syncs{instance="m3:2379"}']
    expect: { etcd-trends/wal-fsync: critical }
  99 % of the commits are fast:
    parameters: *usual
    answer: *well
    set: { fast_commits: 99 }
    expect: { etcd-trends/backend-commit: healthy }
  98 % of the commits are fast:
    parameters: *usual
    answer: *well
    set: { fast_commits: 98 }
    expect: { etcd-trends/backend-commit: warning }
  no member tells of commits:
    parameters: *usual
    answer: *well
    remove: ['commits{instance="m2:2379"}', 'commits{instance="m3:2379"}', 'fast_commits{instance="m2:2379"}', 'fast_commits{instance="m3:2379"}']
    expect: { etcd-trends/backend-commit: critical }
  99 % of the trips are fast:
    parameters: *usual
    answer: *well
    set: { syncs: 9, fast_trips: 99 }
    expect: { etcd-trends/round-trips: healthy }
  98 % of the trips are fast:
    parameters: *usual
    answer: *well
    set: { syncs: 9, fast_trips: 98 }
    expect: { etcd-trends/round-trips: warning }
  a single member has no trips:
    parameters: { etcd_members: 1 }
    answer: *well
    remove: ['syncs{instance="m2:2379"}', 'syncs{instance="m3:2379"}', trips, fast_trips]
    set: { syncs: 9 }
    expect: { etcd-trends/round-trips: healthy }
  two members tell of no trips:
    parameters: *usual
    answer: *well
    remove: ['syncs{instance="m2:2379"}', 'syncs{instance="m3:2379"}', 'trips{instance="m2:2379"}', 'trips{instance="m3:2379"}', 'fast_trips{instance="m2:2379"}', 'fast_trips{instance="m3:2379"}']
    set: { syncs: 9 }
    expect: { etcd-trends/round-trips: critical }
  three elections:
    parameters: *usual
    answer: *well
    set: { elections: 3.9 }
    expect: { etcd-trends/elections: healthy }
  four elections:
    parameters: *usual
    answer: *well
    set: { elections: 4 }
    expect: { etcd-trends/elections: warning }
  two members tell of no elections:
    parameters: *usual
    answer: *well
    remove: ['elections{instance="m2:2379"}', 'elections{instance="m3:2379"}']
    expect: { etcd-trends/elections: critical }
  5 failed proposals a second:
    parameters: *usual
    answer: *well
    set: { failed: 5 }
    expect: { etcd-trends/proposals: healthy }
  6 failed proposals a second:
    parameters: *usual
    answer: *well
    set: { failed: 6 }
    expect: { etcd-trends/proposals: warning }
  two members tell of no proposals:
    parameters: *usual
    answer: *well
    remove: ['failed{instance="m2:2379"}', 'failed{instance="m3:2379"}']
    expect: { etcd-trends/proposals: critical }
  trouble that stays:
    parameters: *usual
    answer: *well
    steps:
      - at: 1m
        set: { fast_syncs: 0, slow_syncs: 0, fast_commits: 0, fast_trips: 0, elections: 9, failed: 9 }
        expect: { etcd-trends: healthy }
      - { at: 5m59s, expect: { etcd-trends/elections: healthy } }
      - { at: 6m, expect: { etcd-trends/elections: warning, etcd-trends/wal-fsync: healthy } }
      - { at: 10m59s, expect: { etcd-trends/wal-fsync: healthy, etcd-trends/backend-commit: healthy, etcd-trends/round-trips: healthy } }
      - { at: 11m, expect: { etcd-trends/wal-fsync: critical, etcd-trends/backend-commit: warning, etcd-trends/round-trips: warning, etcd-trends/proposals: healthy } }
      - { at: 15m59s, expect: { etcd-trends/proposals: healthy } }
      - { at: 16m, expect: { etcd-trends/proposals: warning } }
  no write is refused:
    parameters: *usual
    series:
      'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="m1:2379"}': 0+3000x40
      'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="m2:2379"}': 0+3000x40
      'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="m3:2379"}': 0+3000x40
      'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m1:2379",le="0.512"}': 0+3000x40
      'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m2:2379",le="0.512"}': 0+3000x40
      'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m3:2379",le="0.512"}': 0+3000x40
      'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m1:2379",le="1.024"}': 0+3000x40
      'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m2:2379",le="1.024"}': 0+3000x40
      'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m3:2379",le="1.024"}': 0+3000x40
      'etcd_disk_backend_commit_duration_seconds_count{job="etcd",instance="m1:2379"}': 0+3000x40
      'etcd_disk_backend_commit_duration_seconds_count{job="etcd",instance="m2:2379"}': 0+3000x40
      'etcd_disk_backend_commit_duration_seconds_count{job="etcd",instance="m3:2379"}': 0+3000x40
      'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="m1:2379",le="0.256"}': 0+3000x40
      'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="m2:2379",le="0.256"}': 0+3000x40
      'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="m3:2379",le="0.256"}': 0+3000x40
      'etcd_network_peer_round_trip_time_seconds_count{job="etcd",instance="m1:2379",To="8e9e05c5"}': 0+3000x40
      'etcd_network_peer_round_trip_time_seconds_count{job="etcd",instance="m2:2379",To="8e9e05c5"}': 0+3000x40
      'etcd_network_peer_round_trip_time_seconds_count{job="etcd",instance="m3:2379",To="8e9e05c5"}': 0+3000x40
      'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="m1:2379",To="8e9e05c5",le="0.1024"}': 0+3000x40
      'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="m2:2379",To="8e9e05c5",le="0.1024"}': 0+3000x40
      'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="m3:2379",To="8e9e05c5",le="0.1024"}': 0+3000x40
      'etcd_server_leader_changes_seen_total{job="etcd",instance="m1:2379"}': 0x40
      'etcd_server_leader_changes_seen_total{job="etcd",instance="m2:2379"}': 0x40
      'etcd_server_leader_changes_seen_total{job="etcd",instance="m3:2379"}': 0x40
      'etcd_server_proposals_failed_total{job="etcd",instance="m1:2379"}': 0x40
      'etcd_server_proposals_failed_total{job="etcd",instance="m2:2379"}': 0x40
      'etcd_server_proposals_failed_total{job="etcd",instance="m3:2379"}': 0x40
      'grpc_server_handled_total{job="etcd",instance="m1:2379",grpc_code="ResourceExhausted",grpc_method="Put",grpc_service="etcdserverpb.KV",grpc_type="unary"}': 0x40
      'grpc_server_handled_total{job="etcd",instance="m1:2379",grpc_code="ResourceExhausted",grpc_method="Txn",grpc_service="etcdserverpb.KV",grpc_type="unary"}': 0x40
      'grpc_server_handled_total{job="etcd",instance="m2:2379",grpc_code="ResourceExhausted",grpc_method="Put",grpc_service="etcdserverpb.KV",grpc_type="unary"}': 0x40
      'grpc_server_handled_total{job="etcd",instance="m2:2379",grpc_code="ResourceExhausted",grpc_method="Txn",grpc_service="etcdserverpb.KV",grpc_type="unary"}': 0x40
      'grpc_server_handled_total{job="etcd",instance="m3:2379",grpc_code="ResourceExhausted",grpc_method="Put",grpc_service="etcdserverpb.KV",grpc_type="unary"}': 0x40
      'grpc_server_handled_total{job="etcd",instance="m3:2379",grpc_code="ResourceExhausted",grpc_method="Txn",grpc_service="etcdserverpb.KV",grpc_type="unary"}': 0x40
    expect: { etcd-trends/refused: healthy }
  one member refuses writes:
    parameters: *usual
    answer: *well
    set: { 'refused{instance="m2:2379",grpc_method="Txn"}': 1 }
    expect: { etcd-trends/refused: critical, etcd-trends/refused/m2: critical, etcd-trends/refused/m1: healthy }
    service: { etcd-trends: failing }
  two members tell of no refused writes:
    parameters: *usual
    answer: *well
    remove: ['refused{instance="m2:2379",grpc_method="Put"}', 'refused{instance="m2:2379",grpc_method="Txn"}', 'refused{instance="m3:2379",grpc_method="Put"}', 'refused{instance="m3:2379",grpc_method="Txn"}']
    expect: { etcd-trends/refused: unknown }
  one member tells of no refused writes:
    parameters: *usual
    answer: *well
    remove: ['refused{instance="m1:2379",grpc_method="Txn"}', 'refused{instance="m2:2379",grpc_method="Txn"}', 'refused{instance="m3:2379",grpc_method="Put"}', 'refused{instance="m3:2379",grpc_method="Txn"}']
    expect: { etcd-trends/refused: warning }
  everyday event, a short overload refuses a few writes:
    parameters: *usual
    answer: *well
    remove: ['refused{instance="m1:2379",grpc_method="Txn"}', 'refused{instance="m2:2379",grpc_method="Txn"}', 'refused{instance="m3:2379",grpc_method="Txn"}']
    steps:
      - at: 1m
        set: { refused: 3 }
        expect: { cluster: healthy, etcd-trends/refused: healthy }
      - { at: 6m59s, expect: { etcd-trends/refused: healthy } }
      - { at: 7m, expect: { etcd-trends/refused: critical } }
  outage, the alarm NOSPACE stays raised after a defragmentation:
    parameters: *usual
    answer: *well
    set: { 'refused{grpc_method="Txn"}': 72 }
    expect: { etcd-trends/refused: critical }
  outage, the shared storage of all members is throttled:
    parameters: *usual
    answer: *well
    set: { syncs: 0.8, fast_syncs: 0.1, slow_syncs: 0.3, commits: 0.5, fast_commits: 0 }
    expect: { etcd-trends/wal-fsync: critical, etcd-trends/backend-commit: warning }
  outage, a lossy network causes one election after the other:
    parameters: *usual
    answer: *well
    set: { fast_trips: 40, elections: 11.2, failed: 8 }
    expect: { etcd-trends/round-trips: warning, etcd-trends/elections: warning, etcd-trends/proposals: warning }
  everyday event, a rolling restart moves the leader twice:
    parameters: *usual
    answer: *well
    set: { elections: 2.03, failed: 0.01 }
    expect: { cluster: healthy }
  everyday event, a snapshot slows the disk of one member for a moment:
    parameters: *usual
    answer: *well
    steps:
      - at: 1m
        set: { '{__name__=~"fast_syncs|fast_commits",instance="m2:2379"}': 96 }
        expect: { cluster: healthy }
      - { at: 6m, expect: { cluster: healthy } }
      - { at: 7m, set: { fast_syncs: 100, fast_commits: 100 }, expect: { cluster: healthy } }
      - { at: 12m, expect: { cluster: healthy } }
