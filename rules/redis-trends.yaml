# Snapshots and clients of Redis, with redis_exporter (oliver006). Use it with redis.yaml if you need snapshots: a
# cache without them is a warning here. Only the checks rejected and writes need Prometheus.
panopticon: 1
component: redis-trends
adaptable: true
title: Redis (trends)
description: "Age of the snapshots, connected and rejected clients, and refused writes."
runbook: "First: `redis-cli info persistence` and `redis-cli info clients` on the affected server."
parameters:
  redis_servers: { type: number, min: 1, description: "number of servers, including the master and its replicas" }
  redis_saved:
    type: number
    default: 172800       # the catalogue of awesome-prometheus-alerts: 48 hours
    min: 0
    description: seconds since the last snapshot up to which a server is healthy
  redis_clients:
    type: number
    default: 0.9          # the same catalogue
    min: 0
    max: 1
    description: share of maxclients up to which a server is healthy
  short_window:
    type: duration
    default: 1m
    description: the recent time in which a fault must still show; at least three scrape intervals
  redis_job:
    type: text
    default: redis
    found-by: redis_instance_info{redis_mode="standalone"}
    description: the job label of the exporters
voters: redis_servers
for: 1m                   # as in redis.yaml: a server that restarts is silent for a moment
roles:
  redis: { description: Redis itself, optional: true }
depends-on:
  redis: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: redis_exporter, through Prometheus
  versions: 1.0 to 1.88; refused writes need 1.34, with Redis 6.2 or newer
  transient: [redis_errors_total]
checks:
  snapshots:
    title: Age of the last snapshot
    fault: has no recent snapshot
    unit: seconds
    runbook: >-
      First: `redis-cli lastsave` and `redis-cli config get save`. Data written since the last snapshot is lost if the
      servers lose their memory.
    queries:
      saved: redis_rdb_last_save_timestamp_seconds{job="${redis_job}"}
      changes: redis_rdb_changes_since_last_save{job="${redis_job}"}
    join-on: [instance]
    value: now - saved
    healthy: now - saved <= redis_saved || changes == 0    # without changes, there is nothing to save
    else: warning         # ours: the catalogue says critical, but a cache that needs no snapshots looks the same
    combine: &any { healthy: all, warning: any }
    silent: unknown
  clients:
    title: Connected clients
    fault: runs out of connections
    unit: clients
    runbook: >-
      First: `ss -Htn state established '( sport = :6379 )'` on the server shows who is connected. At `maxclients`, it
      refuses all clients, including `redis-cli` and its exporter.
    queries:
      clients: redis_connected_clients{job="${redis_job}"}
      most:
        - redis_config_maxclients{job="${redis_job}"}
        - redis_max_clients{job="${redis_job}"}         # where CONFIG is forbidden, as in managed services
    join-on: [instance]
    value: clients
    healthy: clients <= redis_clients * most
    warning: clients < most
    else: critical
    combine: { healthy: all, warning: all }     # one full server is critical
    silent: warning
    for: 2m               # as in the catalogue
  rejected:
    title: Rejected clients per minute
    fault: refuses clients
    unit: clients
    runbook: >-
      First: `ss -Htn state established '( sport = :6379 )'` on the server shows who is connected. Close the connections
      of a client that leaks them, or raise `maxclients`.
    query: 60 * rate(redis_rejected_connections_total{job="${redis_job}"}[5m])
    healthy: value <= 5   # the catalogue
    else: warning
    combine: *any
    silent: unknown
  writes:
    title: Refused writes per minute
    fault: refuses writes
    unit: writes
    runbook: >-
      First: `redis-cli info errorstats` on the named server. OOM means that it has reached `maxmemory`, and NOREPLICAS that
      it has fewer replicas than `min-replicas-to-write`.
    # The series begins with the first such error. Errors that have stopped do not raise a late alarm.
    query: >-
      60 * sum without (err) (rate(redis_errors_total{job="${redis_job}",err=~"OOM|NOREPLICAS"}[5m])
      unless rate(redis_errors_total{job="${redis_job}",err=~"OOM|NOREPLICAS"}[${short_window}]) == 0)
      or 0 * redis_connected_clients{job="${redis_job}"}
    voters: any
    healthy: value == 0
    warning: value <= 5   # ours, as for rejected clients
    combine: worst
    for: 6m               # ours: longer than the errors of a failover stay in the range
