# Trends of OpenSearch 1.x to 3.x, through its prometheus-exporter plugin. Use it with opensearch.yaml.
panopticon: 1
component: opensearch-trends
adaptable: true
title: OpenSearch (trends)
description: "Refused requests, pending tasks and inactive shards."
runbook: >-
  First: `GET _cat/thread_pool?v&h=node_name,name,queue,rejected` and `GET _cat/shards?v`.
parameters:
  opensearch_nodes: { type: number, min: 1, description: number of nodes }
  opensearch_job:
    type: text
    default: opensearch
    description: the job label of the nodes
    found-by: opensearch_cluster_nodes_number
voters: opensearch_nodes
roles:
  opensearch: { description: OpenSearch itself, optional: true, played-by: opensearch }
depends-on:
  opensearch: none        # rated by its own pack
init: { kind: platform }
needs:
  exporter: the prometheus-exporter plugin of OpenSearch, through Prometheus
  versions: 1.0 to 3.8
  transient: []
checks:
  breakers:
    title: Tripped circuit breakers
    fault: refuses requests to protect its memory
    unit: requests
    runbook: >-
      First: `GET _nodes/stats/breaker`, then find the largest queries and fields. The node refuses requests to
      protect its memory.
    query: max by (instance) (rate(opensearch_circuitbreaker_tripped_count{job="${opensearch_job}"}[5m]) * 300)
    healthy: value <= 0   # the catalogue of awesome-prometheus-alerts, after 5 minutes
    else: warning
    combine: worst
  shards:
    title: Active shards in percent
    fault: has inactive shards
    query: opensearch_cluster_shards_active_percent{job="${opensearch_job}"}
    by: whole-cluster
    fold: min
    silent: unknown       # up in opensearch.yaml reports why
    healthy: value >= 100 # the catalogue
    else: warning
    for: 5m               # as in the catalogue
  rejections:
    title: Rejected writes
    fault: rejects writes
    symptom: true
    queries:              # the pool of bulk requests is called write in newer versions
      done: sum by (instance) (rate(opensearch_threadpool_threads_count{job="${opensearch_job}",name=~"bulk|write",type="completed"}[5m]))
      turned_away: sum by (instance) (rate(opensearch_threadpool_threads_count{job="${opensearch_job}",name=~"bulk|write",type="rejected"}[5m]))
    value: turned_away
    healthy: turned_away <= 0.05 * done   # the catalogue
    warning: turned_away <= done          # ours: critical when a node refuses most of its writes
    else: critical
    combine: worst
    for: 5m               # as in the catalogue
  waiting:
    title: Pending cluster tasks
    fault: does not finish its tasks
    unit: tasks
    query: opensearch_cluster_pending_tasks_number{job="${opensearch_job}"}
    by: whole-cluster
    fold: max
    silent: unknown
    healthy: value == 0   # the catalogue
    else: warning
    for: 5m               # as in the catalogue
  throttled:
    title: Throttled indices
    fault: throttles writes
    runbook: >-
      First: `GET _nodes/stats/indices/merge,indexing`, then check the disks of the affected node. Merges cannot keep
      up with the writes.
    query: opensearch_indices_indexing_is_throttled_bool{job="${opensearch_job}"}
    healthy: value == 0   # the catalogue
    else: warning
    combine: worst
    for: 5m               # as in the catalogue
