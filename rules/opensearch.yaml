# OpenSearch 1.x to 3.x through its prometheus-exporter plugin, on every node. Every node reports the
# state of the whole cluster as it knows it, so a node that has lost the others calls it red. Plain
# selectors only.
panopticon: 1
component: opensearch
adaptable: true
title: OpenSearch
description: Search index whose shards are spread over its nodes. A majority of the master-eligible nodes must agree.
runbook: >-
  First: `GET _cat/nodes?v` and `GET _cluster/allocation/explain` in Dev Tools, then start the missing nodes. Red
  means that some data cannot be searched or written, yellow that copies are missing. Without an elected cluster
  manager, `_cat/nodes` answers 503: read the log of a node instead.
parameters:
  opensearch_nodes: { type: number, min: 1, description: number of nodes }
  opensearch_heap:
    type: number
    default: 75           # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 100
    description: percentage of its heap up to which a node is healthy
  opensearch_disk_healthy:
    type: number
    default: 0.15         # OpenSearch's own low watermark is 85 % in use
    min: 0
    max: 1
    description: available share of its disk from which a node is healthy
  opensearch_disk_warning:
    type: number
    default: 0.1          # and its high watermark 90 %
    min: 0
    max: 1
    description: available share of its disk below which a node is critical
  opensearch_job:
    type: text
    default: opensearch
    description: the job label of the nodes
    found-by: opensearch_cluster_nodes_number
jobs: ${opensearch_job}
voters: opensearch_nodes
for: 2m               # ours: longer than a restart or an election takes; without a leader, scrapes fail
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  membership: >-          # single servers often keep the default name
    label_replace(last_over_time(opensearch_cluster_nodes_number{cluster!=""}[1d]), "member_of", "$1", "cluster", "(.+)")
    and on (job, instance) max_over_time(opensearch_cluster_nodes_number[1d]) > 1
    or max_over_time(opensearch_cluster_nodes_number[1d])
needs:
  exporter: the prometheus-exporter plugin of OpenSearch
  versions: 1.0 to 3.8
  transient: []
checks:
  up:
    fault: does not answer scrapes
    # Of an even number of nodes, OpenSearch gives one no vote: one of two may be enough.
    combine: &majority { healthy: all, warning: quorum(opensearch_nodes - 1) }
  status:
    title: Cluster status
    fault: lacks shards
    query: opensearch_cluster_status{job="${opensearch_job}"}
    healthy: value == 0
    warning: value == 1   # 0 green, 1 yellow, 2 red
    combine: *majority
  nodes:
    title: Nodes in the cluster
    fault: has lost nodes
    unit: nodes
    query: opensearch_cluster_nodes_number{job="${opensearch_job}"}
    counts-nodes: value
    healthy: value >= opensearch_nodes
    warning: value >= quorum(opensearch_nodes - 1)
    combine: *majority
    expect: value <= opensearch_nodes
  heap:
    title: Heap usage in percent
    fault: runs out of heap memory
    runbook: >-
      First: `GET _nodes/stats/breaker`. Then reduce the shards per node, or raise the heap up to half of the memory.
      Long garbage collections make a node miss its pings, and circuit breakers refuse requests.
    query: opensearch_jvm_mem_heap_used_percent{job="${opensearch_job}"}
    healthy: value <= opensearch_heap
    else: warning
    voters: &left { at-least: quorum(opensearch_nodes - 1) }   # a lost one is rated by `nodes`
    combine: worst
    for: 10m              # as in the catalogue
  disk:
    title: Free disk space
    fault: runs out of disk space
    unit: ratio
    runbook: >-
      First: `GET _cat/allocation?v`, then delete or move indices, or enlarge the disk. At the flood stage, indices
      become read-only.
    queries:
      free:               # of each data path, because their sum hides a full one
        - opensearch_fs_path_available_bytes{job="${opensearch_job}"}
        - opensearch_fs_total_available_bytes{job="${opensearch_job}"}
      total:
        - opensearch_fs_path_total_bytes{job="${opensearch_job}"}
        - opensearch_fs_total_total_bytes{job="${opensearch_job}"}
    join-on: [instance, node, path]
    value: free / total
    valid: value >= 0
    healthy: value >= opensearch_disk_healthy
    warning: value >= opensearch_disk_warning
    voters: *left
    combine: worst
    for: 5m               # as in the catalogue
