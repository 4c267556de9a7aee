# Trends of etcd 3.4 or newer. Use it with etcd.yaml. Latencies are queried as the share of fast operations, at bounds
# of etcd's own histograms: like a quantile, a share can express "99 % within that time", and it also has a value when
# nothing happened.
panopticon: 1
component: etcd-trends
adaptable: true
title: etcd (trends)
description: Disk and network latency, elections and refused writes. They get worse before etcd stops.
runbook: >-
  First: `iostat -x 1 5` on the affected members, then find out what else uses their disks and their network.
  etcd is only as fast as the disks and the network of a majority.
parameters:
  etcd_members: { type: number, min: 1, description: number of voting members }
  etcd_job:
    type: text
    default: etcd
    description: the job label of the members in Prometheus
    found-by: etcd_server_has_leader
voters: etcd_members
roles:
  etcd: { description: etcd itself, optional: true, played-by: etcd }
depends-on:
  etcd: none              # rated by its own pack
init: { kind: platform }
needs:
  exporter: etcd's own /metrics, through Prometheus
  versions: 3.4 to 3.7
  transient: []
checks:
  wal-fsync:
    title: Write-ahead log sync time (99th percentile)
    fault: syncs its log slowly
    queries:
      all_syncs: rate(etcd_disk_wal_fsync_duration_seconds_count{job="${etcd_job}"}[5m])
      fast: rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="${etcd_job}",le="0.512"}[5m])
      slow: rate(etcd_disk_wal_fsync_duration_seconds_bucket{job="${etcd_job}",le="1.024"}[5m])
    join-on: [instance]
    fold: sum
    # The vendor's mixin: 0.5 s, and 1 s critical; these are the nearest bounds.
    healthy: fast >= 0.99 * all_syncs
    warning: slow >= 0.99 * all_syncs
    for: 10m
  backend-commit:
    title: Database commit time (99th percentile)
    fault: commits slowly
    queries:
      all_commits: rate(etcd_disk_backend_commit_duration_seconds_count{job="${etcd_job}"}[5m])
      fast: rate(etcd_disk_backend_commit_duration_seconds_bucket{job="${etcd_job}",le="0.256"}[5m])
    join-on: [instance]
    fold: sum
    healthy: fast >= 0.99 * all_commits   # the vendor's mixin: 0.25 s
    else: warning
    for: 10m
  round-trips:
    title: Peer round-trip time (99th percentile)
    fault: has slow connections between members
    # With the syncs, a single member is healthy and not silent.
    queries:
      syncs: rate(etcd_disk_wal_fsync_duration_seconds_count{job="${etcd_job}"}[5m])   # there even for a single member
      all_trips: sum by (instance) (rate(etcd_network_peer_round_trip_time_seconds_count{job="${etcd_job}"}[5m]))
      fast: sum by (instance) (rate(etcd_network_peer_round_trip_time_seconds_bucket{job="${etcd_job}",le="0.1024"}[5m]))
    absent: 0
    healthy: fast >= 0.99 * all_trips     # the vendor's mixin: 0.15 s; the bound below it
    else: warning
    for: 10m
  elections:
    title: Leader changes
    fault: changes its leader often
    unit: changes
    query: (etcd_server_leader_changes_seen_total{job="${etcd_job}"} unless etcd_server_leader_changes_seen_total{job="${etcd_job}"} offset 15m) - min_over_time(etcd_server_leader_changes_seen_total{job="${etcd_job}"}[15m]) or increase(etcd_server_leader_changes_seen_total{job="${etcd_job}"}[15m])
    healthy: value < 4    # the vendor's mixin
    else: warning
    for: 5m
  proposals:
    title: Failed proposals per second
    fault: fails to agree on changes
    query: rate(etcd_server_proposals_failed_total{job="${etcd_job}"}[15m])
    healthy: value <= 5   # a second; the vendor's mixin
    else: warning
    for: 15m
  refused:
    title: Writes refused for lack of resources
    fault: refuses writes
    unit: writes
    runbook: >-
      First: `etcdctl alarm list`. If the alarm NOSPACE is raised, the cluster is read-only, however small the
      database is by now: free space as etcd.yaml says, then run `etcdctl alarm disarm`. If it is not raised, too many
      requests are waiting.
    # No metric shows the alarm itself reliably, so this is healthy while nobody writes. Ours.
    symptom: true
    query: rate(grpc_server_handled_total{job="${etcd_job}",grpc_code="ResourceExhausted",grpc_method=~"Put|Txn"}[5m]) * 300
    fold: sum
    healthy: value == 0
    combine: worst
    for: 6m               # a single refusal, as in a short overload, is gone after five minutes
