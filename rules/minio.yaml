# MinIO 2024-01-28 or newer through /minio/v2/metrics/cluster, of any or all nodes: each reports the state of
# the whole cluster as it sees it. A node that is cut off sees no quorum, so that is critical only when no node
# sees one. Plain selectors only.
panopticon: 1
component: minio
adaptable: true
title: MinIO
description: Object store. Each erasure set needs its write quorum of drives.
runbook: >-
  First: `mc admin info ALIAS` shows the nodes and drives that are offline. An erasure set without its write quorum
  refuses uploads.
parameters:
  minio_nodes: { type: number, min: 1, description: number of nodes that are scraped }
  minio_spare:
    type: number
    default: 1            # ours: without a spare drive, the next loss stops writes
    min: 0
    description: drives of each erasure set that can still be lost; 0 for a server with one or two drives
  minio_space:
    type: number
    default: 0.1          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: free share of the usable space from which the cluster is healthy
  minio_job:
    type: text
    default: minio
    description: the job label of the nodes
    found-by: minio_cluster_health_status
voters: minio_nodes
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  membership: >-
    max_over_time(minio_cluster_nodes_online_total[1d])
needs:
  exporter: MinIO itself
  versions: 2024-01-28 to 2025-10; since 2024-05-10, only minio-trends.yaml sees a lost key server
  transient: []
jobs: ${minio_job}
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: &any { healthy: all, warning: any }   # what still works depends on the drives
    for: 5m               # ours: a machine restarts in that time
  health:
    title: MinIO health status
    fault: refuses writes
    query: minio_cluster_health_status{job="${minio_job}"}
    voters: any           # a lost node is rated by `up`
    healthy: value == 1
    combine: *any
    for: 1m               # ours: an upgrade restarts all nodes at once, within seconds
  sets:
    title: Healthy erasure sets
    fault: has erasure sets without a quorum
    query: minio_cluster_health_erasure_set_status{job="${minio_job}"}
    voters: any
    healthy: value == 1
    combine: *any
    for: 5m               # as in the vendor's example rules
  drives:
    title: Spare drives per erasure set
    fault: lacks spare drives
    unit: drives
    queries:
      online: minio_cluster_health_erasure_set_online_drives{job="${minio_job}"}
      needed: minio_cluster_health_erasure_set_write_quorum{job="${minio_job}"}
    voters: any
    join-on: [pool, set]
    value: online - needed
    healthy: value >= minio_spare || online == 1 && needed == 1    # a set of one drive cannot have a spare one
    warning: value >= 0
    combine: *any
    for: 5m               # as in `up`; `health` reports sooner that a set is lost
  offline-drives:
    title: Offline drives
    fault: has offline drives
    unit: drives
    # With the health metric, a Prometheus that drops this count is healthy and not silent.
    queries:
      health: minio_cluster_health_status{job="${minio_job}"}
      offline: minio_cluster_drive_offline_total{job="${minio_job}"}
    by: whole-cluster
    fold: max
    absent: 0
    value: offline
    healthy: offline == 0
    else: warning         # `drives` rates whether enough are left
    for: 5m               # as in `up`
  nodes:
    title: Offline nodes
    fault: has lost nodes
    unit: nodes
    query: minio_cluster_nodes_offline_total{job="${minio_job}"}
    by: whole-cluster
    fold: max
    healthy: value == 0
    else: warning         # ours: the vendor says critical, but everything works while the sets have their quorum
    for: 5m               # as in `up`
  space:
    title: Free usable space
    fault: runs out of space
    unit: ratio
    runbook: "First: `mc du --depth=2 ALIAS` shows the size of each bucket. Delete or expire objects, or add a server pool."
    queries:
      free: minio_cluster_capacity_usable_free_bytes{job="${minio_job}"}
      total: minio_cluster_capacity_usable_total_bytes{job="${minio_job}"}
    join-on: [instance]
    voters: any
    value: free / total
    valid: value >= 0
    healthy: value >= minio_space
    warning: value >= 0.01   # MinIO fills no drive beyond 99 %, and refuses uploads instead
    else: critical
    combine: *any
    for: 1m               # ours
  keys:
    title: Connection to the key server
    fault: does not reach its key server
    description: >-
      Since release 2024-05-10, MinIO always reports its key server as online. With those releases, use
      minio-trends.yaml as well.
    runbook: >-
      First: `mc admin kms key status ALIAS`, then check the key server and the network to it. Encrypted objects can be neither
      read nor written.
    # With the health metric, a cluster without a key server is healthy and not silent.
    queries:
      health: minio_cluster_health_status{job="${minio_job}"}
      online: minio_cluster_kms_online{job="${minio_job}"}     # no series if no key server is configured
    by: whole-cluster
    fold: min
    absent: 1
    value: online
    healthy: online == 1  # the catalogue of awesome-prometheus-alerts, critical
    for: 1m               # ours
# Blind spot: The loss of its key server is not noticed while nothing uses that server.
