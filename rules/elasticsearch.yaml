# Elasticsearch through elasticsearch_exporter (prometheus-community) 1.1 or newer. One exporter is enough
# (--es.all); with several, the worst answer counts. Plain selectors only. There is no metric for the
# quorum of the master-eligible nodes: without it the exporter gets no cluster health, and the checks are
# critical because they are silent.
panopticon: 1
component: elasticsearch
adaptable: true
title: Elasticsearch
description: Search index whose shards are spread over its nodes. A majority of the master-eligible nodes must agree.
runbook: >-
  First: `GET _cat/nodes?v` and `GET _cluster/allocation/explain` in Dev Tools, then start the missing nodes. Red
  means that some data cannot be searched or written, yellow that copies are missing. If `_cat/nodes` answers 503, no
  master is elected: read the log of a node instead.
parameters:
  elasticsearch_nodes:
    type: number
    min: 1
    description: number of nodes
    found-by: max(elasticsearch_cluster_health_number_of_nodes{job="${elasticsearch_job}"})
  elasticsearch_heap_healthy:
    type: number
    default: 0.8          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of its heap up to which a node is healthy
  elasticsearch_heap_warning:
    type: number
    default: 0.9          # the exporter's example rules
    min: 0
    max: 1
    description: share of its heap above which a node is critical
  elasticsearch_disk_healthy:
    type: number
    default: 0.2          # the catalogue
    min: 0
    max: 1
    description: available share of its data disk from which a node is healthy
  elasticsearch_disk_warning:
    type: number
    default: 0.1          # the catalogue; shards leave a fuller disk (high)
    min: 0
    max: 1
    description: available share of its data disk below which a node is critical
  elasticsearch_headroom_healthy:
    type: number
    default: 214748364800 # 200 GiB: Elasticsearch's own limit (low.max_headroom) since 8.5
    min: 0
    description: available bytes that are enough on any disk
  elasticsearch_headroom_warning:
    type: number
    default: 161061273600 # 150 GiB: below, shards leave the disk (high.max_headroom)
    min: 0
    description: available bytes with which no disk is critical
  elasticsearch_job:
    type: text
    default: elasticsearch
    description: the job label of the exporters
    found-by: elasticsearch_cluster_health_number_of_nodes
jobs: ${elasticsearch_job}
voters: elasticsearch_nodes
for: 2m               # as in the catalogue for unassigned shards: longer than a restart or an election takes
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  membership: >-          # single servers often keep the default name
    label_replace(last_over_time(elasticsearch_cluster_health_number_of_nodes{cluster!=""}[1d]), "member_of", "$1", "cluster", "(.+)")
    and on (job, instance) max_over_time(elasticsearch_cluster_health_number_of_nodes[1d]) > 1
    or max_over_time(elasticsearch_cluster_health_number_of_nodes[1d])
needs:
  exporter: elasticsearch_exporter, with --es.all if one exporter serves all nodes
  versions: 1.1 to 1.11; frozen nodes need 1.9 or "frozen" in their name, and disks of Elasticsearch before 8.5 need 1.4
  transient: [elasticsearch_version]    # an upgrade changes its label
checks:
  up:
    fault: has no exporter that answers
    exporter: scrape
    by: whole-cluster
    fold: max             # one exporter is enough
    for: 1m               # ours: a restart of the exporter
  status:
    title: Cluster status
    fault: lacks shards
    query: elasticsearch_cluster_health_status{job="${elasticsearch_job}"}
    split-by: { color: [green, yellow, red] }   # one series per colour, 1 for the current one
    by: whole-cluster
    fold: max
    healthy: green == 1 && yellow == 0 && red == 0
    warning: yellow == 1 && red == 0
  nodes:
    title: Nodes in the cluster
    fault: has lost nodes
    unit: nodes
    query: elasticsearch_cluster_health_number_of_nodes{job="${elasticsearch_job}"}
    by: whole-cluster
    fold: min
    counts-nodes: value
    witness: true
    healthy: value >= elasticsearch_nodes
    # Of an even number of nodes, Elasticsearch gives one no vote: one of two may be enough.
    warning: value >= quorum(elasticsearch_nodes - 1)
    expect: value <= elasticsearch_nodes
  unassigned:
    title: Unassigned shards
    fault: has shards without a node
    unit: shards
    query: elasticsearch_cluster_health_unassigned_shards{job="${elasticsearch_job}"}
    by: whole-cluster
    fold: max
    healthy: value == 0
    else: warning         # a missing primary makes the status red
  heap:
    title: Heap usage
    fault: runs out of heap memory
    unit: ratio
    runbook: >-
      First: `GET _nodes/stats/breaker`. Then reduce the shards per node, or raise the heap up to half of the memory.
      Long garbage collections make a node miss its pings, and circuit breakers refuse requests.
    queries:
      used: elasticsearch_jvm_memory_used_bytes{job="${elasticsearch_job}",area="heap"}
      most: elasticsearch_jvm_memory_max_bytes{job="${elasticsearch_job}"}   # of the heap only
    by: name
    join-on: [instance, name]
    value: used / most
    valid: value >= 0
    healthy: value <= elasticsearch_heap_healthy
    warning: value <= elasticsearch_heap_warning
    voters: &left { at-least: quorum(elasticsearch_nodes - 1) }   # a lost one is rated by `nodes`
    combine: worst
    for: 15m              # as in the exporter's example rules
  disk:
    title: Free space on data disks
    fault: runs out of disk space
    unit: ratio
    runbook: &space >-
      First: `GET _cat/allocation?v`, then delete or move indices, or enlarge the disk. At the flood stage, indices
      become read-only.
    queries:
      free: elasticsearch_filesystem_data_available_bytes{job="${elasticsearch_job}"}
      total: elasticsearch_filesystem_data_size_bytes{job="${elasticsearch_job}"}
      # 0 for a node that keeps neither shards nor the cluster's state, such as a frozen node, whose cache fills 90 % of
      # its disk and more. Exporters before 1.9 report no 0: then the node's name decides.
      data:
        - elasticsearch_nodes_roles{job="${elasticsearch_job}",role=~"master|data|data_content|data_hot|data_warm|data_cold"}
        - elasticsearch_filesystem_data_size_bytes{job="${elasticsearch_job}",name!~".*frozen.*"}
    absent: 0
    by: name
    value: free / total
    valid: value >= 0
    healthy: >-
      free >= min(elasticsearch_disk_healthy * total, elasticsearch_headroom_healthy)
      || data == 0 && free >= min(0.05 * total, 21474836480)
    warning: >-
      free >= min(elasticsearch_disk_warning * total, elasticsearch_headroom_warning)
      || data == 0
    voters: *left
    combine: worst
    for: 2m               # as in the catalogue
  disk-before-8-5:
    title: Free space on data disks (Elasticsearch before 8.5)
    fault: runs out of disk space
    unit: ratio
    runbook: *space
    suppress: { PAN-087: old selects the clusters that are rated here }
    # These versions know no headroom: only the share counts, however large the disk is. Frozen nodes are
    # recognised by their name alone.
    queries:
      old: elasticsearch_version{job="${elasticsearch_job}",version=~"[1-7][.].+|8[.][0-4][.].+"}
      free: elasticsearch_filesystem_data_available_bytes{job="${elasticsearch_job}",name!~".*frozen.*"}
      total: elasticsearch_filesystem_data_size_bytes{job="${elasticsearch_job}",name!~".*frozen.*"}
    by: cluster
    voters: 0             # newer versions have no sample here
    value: free / total
    valid: value >= 0
    healthy: value >= elasticsearch_disk_healthy
    warning: value >= elasticsearch_disk_warning
    combine: worst
    for: 2m
# Blind spot: With several exporters, exported rules cannot rate `disk-before-8-5` unless you override it with `by:
#   [cluster, instance]`.
