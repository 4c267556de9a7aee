# How long flow control stops the writes of a Galera cluster, with mysqld_exporter. Use it with galera.yaml.
panopticon: 1
component: galera-trends
adaptable: true
title: Galera cluster (trends)
description: Time in which no node takes writes, because one of them cannot keep up.
runbook: >-
  First: `mysql -e "SHOW STATUS LIKE 'wsrep_local_recv_queue'"` on each node. The one with a long queue is too slow:
  look at its disk, and at long queries and schema changes.
parameters:
  galera_nodes: { type: number, min: 1, description: number of nodes }
  galera_paused:
    type: number
    default: 0.1          # ours
    min: 0
    max: 1
    description: share of the time for which flow control may pause writes
  galera_job:
    type: text
    default: galera
    found-by: mysql_global_status_wsrep_local_state
    description: the job label of the exporters
voters: galera_nodes
roles:
  galera: { description: the nodes themselves, optional: true }
depends-on:
  galera: none            # rated by its own pack
init: { kind: platform }
needs:
  exporter: mysqld_exporter with the collector global_status, through Prometheus
  versions: 0.13 to 0.20, with Galera 3 and 4
  transient: []
checks:
  paused:
    title: Time paused by flow control
    fault: pauses writes
    unit: ratio
    query: rate(mysql_global_status_wsrep_flow_control_paused_ns{job="${galera_job}"}[5m]) / 1e9
    healthy: value <= galera_paused
    warning: value < 0.9  # ours: above, nearly all writes wait
    combine: { healthy: all, warning: ceil(galera_nodes / 2) }
    silent: unknown
    for: 1m               # ours: with the range of the query, a pause of seconds is no trouble
