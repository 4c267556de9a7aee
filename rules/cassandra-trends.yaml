# Trends of Cassandra, with Instaclustr's cassandra-exporter 0.9.7 or newer. Use it with cassandra.yaml.
panopticon: 1
component: cassandra-trends
adaptable: true
title: Cassandra (trends)
description: "Failing requests, writes that miss a replica, and cache hits."
runbook: "First: `nodetool status` and `nodetool tpstats` on the affected node."
parameters:
  cassandra_nodes: { type: number, min: 1, description: number of nodes }
  cassandra_timeouts:
    type: number
    default: 5            # the catalogue of awesome-prometheus-alerts
    min: 0
    description: requests per second that may time out on a node
  cassandra_failures:
    type: number
    default: 5            # the same catalogue
    min: 0
    description: requests per minute that may fail on a node
  cassandra_job:
    type: text
    default: cassandra
    description: the job label of the nodes
    found-by: cassandra_commit_log_pending_tasks
voters: cassandra_nodes
roles:
  cassandra: { description: Cassandra itself, optional: true, played-by: cassandra }
depends-on:
  cassandra: none         # rated by its own pack
init: { kind: platform }
needs:
  exporter: cassandra-exporter (Instaclustr), through Prometheus
  versions: 0.9.7 to 0.9.14
  transient: []
checks:
  unavailable:
    title: Requests without enough replicas
    fault: refuses requests for lack of replicas
    unit: requests
    runbook: >-
      First: `nodetool status`, then start the nodes that are DN. So many replicas are down that reads or writes are
      refused.
    symptom: true
    query: sum by (instance) ((cassandra_client_request_unavailable_exceptions_total{job="${cassandra_job}"} unless cassandra_client_request_unavailable_exceptions_total{job="${cassandra_job}"} offset 5m) - min_over_time(cassandra_client_request_unavailable_exceptions_total{job="${cassandra_job}"}[5m]) or increase(cassandra_client_request_unavailable_exceptions_total{job="${cassandra_job}"}[5m]))
    healthy: value == 0   # the catalogue
    # Ours: a few requests at ALL are refused whenever a node restarts.
    warning: value <= 5 * cassandra_failures
    combine: worst
    for: 2m               # as in the catalogue
  timeouts:
    title: Timed out requests per second
    fault: lets requests time out
    unit: requests
    symptom: true
    query: sum by (instance) (rate(cassandra_client_request_timeouts_total{job="${cassandra_job}"}[5m]))
    healthy: value <= cassandra_timeouts
    combine: worst
    for: 2m               # as in the catalogue
  failures:
    title: Failed requests per minute
    fault: fails requests
    unit: requests
    runbook: >-
      First: `nodetool tpstats` on the affected node, then read its log. Replicas answer with an error instead of in
      time; large batches and tombstones are common causes.
    symptom: true
    query: 60 * sum by (instance) (rate(cassandra_client_request_failures_total{job="${cassandra_job}"}[5m]))
    healthy: value <= cassandra_failures
    combine: worst
    for: 2m               # as in the catalogue
  exceptions:
    title: Storage exceptions
    fault: has storage exceptions
    unit: exceptions
    runbook: >-
      First: `nodetool info` on the affected node counts them, and its log names them. Then check its disks. Data may
      not be read or written.
    query: (cassandra_storage_exceptions_total{job="${cassandra_job}"} unless cassandra_storage_exceptions_total{job="${cassandra_job}"} offset 5m) - min_over_time(cassandra_storage_exceptions_total{job="${cassandra_job}"}[5m]) or increase(cassandra_storage_exceptions_total{job="${cassandra_job}"}[5m])
    healthy: value < 2    # the catalogue: one within a minute; extrapolation can turn one into 1.25
    else: warning         # ours: `failures` and `timeouts` rate whether clients notice
    combine: worst
    for: 2m               # as for the other checks
  hints:
    title: Hints written
    fault: has nodes that miss writes
    unit: hints
    runbook: >-
      First: `nodetool status` shows which node is down or slow. Repair it if it stays away for longer than hints are
      kept: a replica misses its writes, and they are stored for it only for a while.
    query: rate(cassandra_storage_hints_total{job="${cassandra_job}"}[5m]) * 300
    healthy: value == 0
    else: warning         # ours: the catalogue says critical, but hints are made for this
    combine: worst
    for: 30m              # ours: longer than a rolling restart takes, which writes hints
  key-cache:
    title: Key cache hit rate
    fault: finds few keys in its cache
    queries:
      asked: rate(cassandra_cache_requests_total{job="${cassandra_job}",cache="key"}[5m])
      found: rate(cassandra_cache_hits_total{job="${cassandra_job}",cache="key"}[5m])
    join-on: [instance]
    fold: sum
    value: found
    healthy: found >= 0.85 * asked        # the catalogue
    else: warning
    combine: worst
    for: 30m              # ours: the cache is cold after a restart
