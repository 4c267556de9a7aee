# Trends of Elasticsearch, with elasticsearch_exporter 1.1 or newer. Use it with elasticsearch.yaml.
panopticon: 1
component: elasticsearch-trends
adaptable: true
title: Elasticsearch (trends)
description: "Refused requests, shards that do not start, and pending tasks."
runbook: >-
  First: `GET _cat/thread_pool?v&h=node_name,name,queue,rejected` and `GET _cluster/pending_tasks`.
parameters:
  elasticsearch_nodes:
    type: number
    min: 1
    description: number of nodes
    found-by: max(elasticsearch_cluster_health_number_of_nodes{job="${elasticsearch_job}"})
  elasticsearch_job:
    type: text
    default: elasticsearch
    description: the job label of the exporters
    found-by: elasticsearch_cluster_health_number_of_nodes
voters: elasticsearch_nodes
by: name                  # the node's name; one exporter reports all nodes
roles:
  elasticsearch: { description: Elasticsearch itself, optional: true, played-by: elasticsearch }
depends-on:
  elasticsearch: none     # rated by its own pack
init: { kind: platform }
needs:
  exporter: elasticsearch_exporter, through Prometheus
  versions: 1.1 to 1.11
  transient: []
checks:
  breakers:
    title: Tripped circuit breakers
    fault: refuses requests to protect its memory
    unit: requests
    runbook: >-
      First: `GET _nodes/stats/breaker`, then find the largest queries and fields. The node refuses requests to
      protect its memory.
    query: max by (name) (rate(elasticsearch_breakers_tripped{job="${elasticsearch_job}"}[5m]) * 300)
    healthy: value <= 0   # ours
    else: warning
    combine: worst
  rejections:
    title: Rejected thread pool tasks
    fault: rejects tasks
    unit: tasks
    symptom: true
    queries:
      done: max by (name, type) (rate(elasticsearch_thread_pool_completed_count{job="${elasticsearch_job}"}[5m]))
      turned_away: max by (name, type) (rate(elasticsearch_thread_pool_rejected_count{job="${elasticsearch_job}"}[5m]))
    join-on: [name, type]
    value: turned_away
    healthy: turned_away <= 0.05 * (done + turned_away)   # the catalogue of awesome-prometheus-alerts, of OpenSearch
    # Ours: critical when a node refuses most of its writes or searches.
    warning: turned_away <= done || !oneOf(labels.type, "write", "search")
    else: critical
    combine: worst
    for: 10m
  at-rest:
    title: Starting shards and pending tasks
    fault: has had starting shards or pending tasks for a long time
    unit: tasks
    queries:
      # Shards that move are no fault: for hours after a new node or a change of tiers, large ones do.
      moving: elasticsearch_cluster_health_relocating_shards{job="${elasticsearch_job}"}
      starting: elasticsearch_cluster_health_initializing_shards{job="${elasticsearch_job}"}
      waiting: elasticsearch_cluster_health_number_of_pending_tasks{job="${elasticsearch_job}"}
    suppress: { PAN-087: an override may count the shards that move }
    by: whole-cluster
    fold: max
    value: starting + waiting
    silent: unknown       # up in elasticsearch.yaml reports why
    healthy: value == 0
    else: warning
    for: 15m              # the catalogue
