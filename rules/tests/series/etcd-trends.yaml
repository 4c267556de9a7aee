# The queries of the pack, on the series of etcd.
panopticon-tests: 1
rules: ../../etcd-trends.yaml
interval: 30s
samples: |
  up{job="etcd",instance="m1:2379"} 1
  up{job="etcd",instance="m2:2379"} 1
  up{job="etcd",instance="m3:2379"} 1
  etcd_server_leader_changes_seen_total{job="etcd",instance="m1:2379"} 5
  etcd_server_leader_changes_seen_total{job="etcd",instance="m2:2379"} 5
  etcd_server_leader_changes_seen_total{job="etcd",instance="m3:2379"} 5
  etcd_server_proposals_failed_total{job="etcd",instance="m1:2379"} 2
  etcd_server_proposals_failed_total{job="etcd",instance="m2:2379"} 2
  etcd_server_proposals_failed_total{job="etcd",instance="m3:2379"} 2
  grpc_server_handled_total{job="etcd",instance="m1:2379",grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="Put",grpc_code="ResourceExhausted"} 0
  grpc_server_handled_total{job="etcd",instance="m2:2379",grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="Put",grpc_code="ResourceExhausted"} 0
  grpc_server_handled_total{job="etcd",instance="m3:2379",grpc_type="unary",grpc_service="etcdserverpb.KV",grpc_method="Put",grpc_code="ResourceExhausted"} 0
series:
  'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="m1:2379"}': 0+300x40
  'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="m2:2379"}': 0+300x40
  'etcd_disk_wal_fsync_duration_seconds_count{job="etcd",instance="m3:2379"}': 0+300x40
  'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m1:2379",le="0.512"}': 0+300x40
  'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m2:2379",le="0.512"}': 0+300x40
  'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m3:2379",le="0.512"}': 0+300x40
  'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m1:2379",le="1.024"}': 0+300x40
  'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m2:2379",le="1.024"}': 0+300x40
  'etcd_disk_wal_fsync_duration_seconds_bucket{job="etcd",instance="m3:2379",le="1.024"}': 0+300x40
  'etcd_disk_backend_commit_duration_seconds_count{job="etcd",instance="m1:2379"}': 0+100x40
  'etcd_disk_backend_commit_duration_seconds_count{job="etcd",instance="m2:2379"}': 0+100x40
  'etcd_disk_backend_commit_duration_seconds_count{job="etcd",instance="m3:2379"}': 0+100x40
  'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="m1:2379",le="0.256"}': 0+100x40
  'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="m2:2379",le="0.256"}': 0+100x40
  'etcd_disk_backend_commit_duration_seconds_bucket{job="etcd",instance="m3:2379",le="0.256"}': 0+100x40
  'etcd_network_peer_round_trip_time_seconds_count{job="etcd",instance="m1:2379",To="8e9e05c5"}': 0+2x40
  'etcd_network_peer_round_trip_time_seconds_count{job="etcd",instance="m2:2379",To="8e9e05c5"}': 0+2x40
  'etcd_network_peer_round_trip_time_seconds_count{job="etcd",instance="m3:2379",To="8e9e05c5"}': 0+2x40
  'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="m1:2379",To="8e9e05c5",le="0.1024"}': 0+2x40
  'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="m2:2379",To="8e9e05c5",le="0.1024"}': 0+2x40
  'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="m3:2379",To="8e9e05c5",le="0.1024"}': 0+2x40
tests:
  all is well:
    parameters: &usual { etcd_members: 3 }
    expect:
      etcd-trends/wal-fsync: healthy
      etcd-trends/backend-commit: healthy
      etcd-trends/round-trips: healthy
      etcd-trends/elections: healthy
      etcd-trends/proposals: healthy
      etcd-trends/refused: healthy
  syncs take most of a second:
    parameters: *usual
    series: { 'etcd_disk_wal_fsync_duration_seconds_bucket{le="0.512"}': 0+300x20 6200+200x19 }
    expect: { etcd-trends/wal-fsync: warning }
  syncs take seconds:
    parameters: *usual
    series: { etcd_disk_wal_fsync_duration_seconds_bucket: 0+300x20 6200+200x19 }
    expect: { etcd-trends/wal-fsync: critical }
  commits are slow:
    parameters: *usual
    series: { etcd_disk_backend_commit_duration_seconds_bucket: 0+100x20 2050+50x19 }
    expect: { etcd-trends/backend-commit: warning }
  the network is slow:
    parameters: *usual
    series: { etcd_network_peer_round_trip_time_seconds_bucket: 0+2x20 41+1x19 }
    expect: { etcd-trends/round-trips: warning }
  the leader changes all the time:
    parameters: *usual
    series: { etcd_server_leader_changes_seen_total: 0x20 1+1x19 }
    expect: { etcd-trends/elections: warning }
    explains: '20 changes, m2: 20 changes, m3: 20 changes'
  the leader of new members changes all the time:
    parameters: *usual
    series: { etcd_server_leader_changes_seen_total: _x30 1+1x10 }
    expect: { etcd-trends/elections: warning }
    explains: '10 changes, m2: 10 changes, m3: 10 changes'
  new members have seen a few leaders at their start:
    parameters: *usual
    series: { etcd_server_leader_changes_seen_total: _x31 5x9 }
    expect: { etcd-trends/elections: healthy }
  proposals fail:
    parameters: *usual
    series: { etcd_server_proposals_failed_total: 0+600x40 }
    expect: { etcd-trends/proposals: warning }
  the database is full:
    parameters: *usual
    series: { grpc_server_handled_total: 0x20 10.25+10.25x19 }
    expect: { etcd-trends/refused: critical }
    explains: '102.5 writes, m2: 102.5 writes, m3: 102.5 writes'
  the leader has always changed twice a minute:
    parameters: *usual
    series: { etcd_server_leader_changes_seen_total: 0+1x40 }
    expect: { etcd-trends/elections: warning }
    explains: 'm1: 30'
  the trips to one of two peers are slow:
    parameters: *usual
    series:
      'etcd_network_peer_round_trip_time_seconds_count{job="etcd",instance="m1:2379",To="91bc3c39"}': 0+2x40
      'etcd_network_peer_round_trip_time_seconds_bucket{job="etcd",instance="m1:2379",To="91bc3c39",le="0.1024"}': 0x40
    expect: { etcd-trends/round-trips/m1: warning, etcd-trends/round-trips/m2: healthy }
