# PgBouncer through pgbouncer_exporter (prometheus-community), one next to each instance. Plain selectors only.
# Without its database, PgBouncer refuses new clients at once, and no gauge shows them. Bind the role database, and
# add pgbouncer-trends.yaml, which rates whether transactions complete.
panopticon: 1
component: pgbouncer
adaptable: true
title: PgBouncer
description: Connection pool in front of PostgreSQL. Many clients share few connections to the database.
runbook: >-
  First: `psql -p 6432 -U ADMIN pgbouncer -c 'SHOW POOLS'`, with one of `admin_users`. If clients wait (cl_waiting)
  without server connections (sv_*), the database is out of reach. Otherwise all connections are busy.
parameters:
  pgbouncer_instances: { type: number, min: 1, description: number of instances }
  pgbouncer_wait:
    type: number
    default: 15           # Grafana's mixin
    min: 0
    max: 59
    description: seconds that a client may wait for a connection to the database
  pgbouncer_clients:
    type: number
    default: 0.8          # ours
    min: 0
    max: 1
    description: share of max_client_conn up to which an instance is healthy
  pgbouncer_job:
    type: text
    default: pgbouncer
    found-by: pgbouncer_up
    description: the job label of the exporters
voters: pgbouncer_instances
for: 1m                   # ours: longer than a restart, or than a failover of the database takes
roles:
  host: { description: the machines of the instances, optional: true, played-by: linux-host }
  database:
    description: the PostgreSQL behind it
    optional: true
    played-by: [patroni, postgres-exporter, cloudnative-pg]
depends-on:
  host: warn
  database: hard
init:
  kind: store
  scales: true
  clients: hikaricp_connections_max or jdbc_connections_max or r2dbc_pool_max_allocated_connections
needs:
  exporter: pgbouncer_exporter (prometheus-community)
  versions: 0.6 to 0.12, with PgBouncer 1.8 or newer
  transient: []
jobs: ${pgbouncer_job}
checks:
  up:
    fault: does not answer scrapes
    exporter: scrape
    combine: &any { healthy: all, warning: any }    # clients use the instances that are left
  reachable:
    title: Exporter connection
    fault: does not answer its exporters
    runbook: "First: `systemctl status pgbouncer` on the machine, then read its log."
    exporter: connection
    query: pgbouncer_up{job="${pgbouncer_job}"}
    healthy: value == 1
    combine: *any
  database:
    title: Connections to the database
    fault: has waiting clients and no connection to their database
    unit: connections
    runbook: >-
      First: `tail /var/log/postgresql/pgbouncer.log` on the named machine, where PgBouncer runs, shows which database it
      does not reach, or which refuses its password. If there is no such file, use `journalctl -u pgbouncer -n 20`.
    queries:              # one series for each pool, of a database and a user
      waiting: pgbouncer_pools_client_waiting_connections{job="${pgbouncer_job}"}
      active: pgbouncer_pools_server_active_connections{job="${pgbouncer_job}"}
      idle: pgbouncer_pools_server_idle_connections{job="${pgbouncer_job}"}
      used: pgbouncer_pools_server_used_connections{job="${pgbouncer_job}"}      # idle, and to be tested before use
    join-on: [instance, database, user]
    value: active + idle + used
    healthy: value > 0 || waiting == 0    # a pool without clients closes its connections
    combine: *any
    recover-for: 1m       # ours: waiting clients give up, so a scrape may find none
  wait:
    title: Longest wait for a connection
    fault: lets clients wait
    unit: seconds
    runbook: >-
      First: `psql -p 6432 -U ADMIN pgbouncer -c 'SHOW POOLS'`. If all connections are active, look for long
      transactions in the database, then raise `default_pool_size`.
    query: pgbouncer_pools_client_maxwait_seconds{job="${pgbouncer_job}"}
    healthy: value <= pgbouncer_wait
    warning: value < 60   # ours: half of query_wait_timeout, after which PgBouncer turns clients away
    combine: *any
    recover-for: 1m       # ours: the value drops whenever the oldest client gives up
  clients:
    title: Client connection usage
    fault: runs out of client connections
    unit: clients
    runbook: >-
      First: `psql -p 6432 -U ADMIN pgbouncer -c 'SHOW CLIENTS'` shows who is connected; then raise
      `max_client_conn`. At this limit, clients are refused.
    queries:
      clients: pgbouncer_used_clients{job="${pgbouncer_job}"}     # the exporter is one of them
      most: pgbouncer_config_max_client_connections{job="${pgbouncer_job}"}
    join-on: [instance]
    voters: any           # `up` rates lost instances
    value: clients
    healthy: clients <= pgbouncer_clients * most
    # Before 0.11, the exporter keeps one of the allowed connections, so a full instance shows exactly its limit.
    warning: clients < most
    combine: worst        # one full instance is critical
  paused:
    title: Paused databases
    fault: holds clients back
    runbook: >-
      First: `psql -p 6432 -U ADMIN pgbouncer -c 'SHOW DATABASES'`, then `RESUME DATABASE` there, if the work is done for
      which somebody paused it.
    query: pgbouncer_databases_paused{job="${pgbouncer_job}"}
    healthy: value == 0
    else: warning         # clients that wait for long are critical by themselves
    combine: *any
    silent: unknown
    for: 5m               # ours: a planned switch of the database needs it
  disabled:
    title: Disabled databases
    fault: refuses new clients of a database
    runbook: >-
      First: `psql -p 6432 -U ADMIN pgbouncer -c 'SHOW DATABASES'` shows the disabled database, and `ENABLE DATABASE`
      there lets clients in again.
    query: pgbouncer_databases_disabled{job="${pgbouncer_job}"}
    healthy: value == 0
    combine: *any
