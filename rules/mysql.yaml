# MySQL or MariaDB, alone or with replicas, through mysqld_exporter, one next to each server (with the collectors
# global_status, global_variables and slave_status, which are on by default). Plain selectors only. For Galera, see
# galera.yaml; Group Replication has no pack. MariaDB 10.5 or newer shows its replication only to users with SLAVE
# MONITOR.
# Limits: A primary without its exporter is critical, because nothing else shows that it takes writes. A read-only
# primary with writable replicas is only a warning, except on MariaDB or with --collect.slave_hosts. A replica that is
# down for maintenance remains a warning of one-primary.
panopticon: 1
component: mysql
adaptable: true
title: MySQL
description: "MySQL or MariaDB: one server takes the writes, and its replicas follow."
runbook: >-
  First: `mysql -Ee 'SHOW REPLICA STATUS'` on each replica, or `SHOW SLAVE STATUS` before MySQL 8.0.22. Promote a
  replica only if the primary is lost for good. Without a primary, nothing can be written.
parameters:
  mysql_servers: { type: number, min: 1, description: "number of servers, the primary and its replicas" }
  mysql_lag:
    type: number
    default: 30           # the exporter's mixin
    min: 0
    description: seconds that a replica may lag behind, beyond its configured delay
  mysql_connections:
    type: number
    default: 0.8          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of its connections up to which a server is healthy
  mysql_lock_waiters:
    type: number
    default: 5            # ours: half of a usual connection pool
    min: 1
    description: number of sessions waiting for locks from which a server is not healthy
  mysql_job:
    type: text
    default: mysql
    found-by: mysql_slave_status_slave_sql_running or mysql_slave_status_replica_sql_running
    description: the job label of the exporters
voters: mysql_servers
for: 1m                   # ours: longer than a restart or a failover takes
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  clients: hikaricp_connections_max or jdbc_connections_max or r2dbc_pool_max_allocated_connections
  single: mysql_up        # a server without replicas
  membership: >-          # a primary does not know its replicas
    label_replace(last_over_time(mysql_slave_status_slave_sql_running{master_host!=""}[1d]), "peer_at", "$1", "master_host", "(.+)")
    or label_replace(last_over_time(mysql_slave_status_replica_sql_running{source_host!=""}[1d]), "peer_at", "$1", "source_host", "(.+)")
    or label_replace(last_over_time(mysql_slave_status_replica_sql_running{master_host!=""}[1d]), "peer_at", "$1", "master_host", "(.+)")
    or 1 - min_over_time(mysql_global_variables_read_only[1d]) unless on (job, instance) (last_over_time(mysql_slave_status_slave_sql_running[1d]) or last_over_time(mysql_slave_status_replica_sql_running[1d])
    or last_over_time(mysql_global_status_wsrep_local_state[1d]))
needs:
  exporter: mysqld_exporter
  versions: 0.14 to 0.20; 0.16 or newer for replicas of MySQL 8.4
  metrics: [mysql_global_status_innodb_row_lock_current_waits]
  transient:
    - mysql_global_status_slaves_connected
    - mysql_heartbeat_mysql_slave_hosts_info
    - mysql_slave_status_seconds_behind_master
    - mysql_slave_status_seconds_behind_source
jobs: ${mysql_job}
changes:
  version: mysql_version_info{job="${mysql_job}"}
checks:
  up:
    fault: does not answer scrapes
    exporter: scrape
    combine: &any { healthy: all, warning: any }    # the primary alone is enough: writable checks for it
  reachable:
    title: Exporter connection
    fault: is down or refuses connections
    runbook: >-
      First: `mysqladmin ping` on the server, then read its error log. An exporter is also refused if no connection
      is free.
    exporter: connection
    query: mysql_up{job="${mysql_job}"}
    healthy: value == 1
    combine: *any
  refusing:
    title: New connections to the primary
    fault: has a primary that still feeds its replicas, but refuses new connections
    runbook: >-
      First: `ss -Htn state established '( sport = :3306 )'` on the primary shows who holds its connections; compare
      their number with `max_connections`. If some are free, read the log of the exporter: its login may be wrong.
    # A full server refuses its exporter too, so `connections` cannot see it.
    queries:
      servers: mysql_up{job="${mysql_job}"}
      frozen: mysql_global_variables_read_only{job="${mysql_job}"}
      io: &io
        - mysql_slave_status_slave_io_running{job="${mysql_job}"}
        - mysql_slave_status_replica_io_running{job="${mysql_job}"}
    by: whole-cluster
    fold: min
    absent: 0
    value: servers
    healthy: servers == 1 || frozen == 0 || io == 0    # `writable` rates a primary that is down
    undercount: servers == 0
  writable:
    title: Writable server
    fault: reports no server that takes writes
    runbook: >-
      First: `mysql -e 'SELECT @@read_only'` on each server. If the primary is lost, promote the replica that has
      copied most. If it is there and read-only, find out who changed that: many tools do so before a failover.
    queries:
      servers: mysql_up{job="${mysql_job}"}
      # Absent where a server is down, and for the values NO_LOCK and NO_LOCK_NO_ADMIN of MariaDB 12.
      frozen: mysql_global_variables_read_only{job="${mysql_job}"}
      scraped: up{job="${mysql_job}"}
    by: whole-cluster
    fold: min
    absent: 1
    value: frozen
    # Replicas that are not read-only hide a lost or read-only primary here: see read-only and replication.
    healthy: value == 0
    undercount: servers == 0 || scraped == 0
  read-only:
    title: Read-only primary
    fault: has replicas that follow a read-only primary
    runbook: >-
      First: `mysql -e 'SELECT @@read_only'` on the primary, and find out who changed it. If no failover is under way,
      `SET GLOBAL read_only = OFF` lets it take writes again.
    queries:
      replicas:
        - mysql_global_status_slaves_connected{job="${mysql_job}"}        # MariaDB
        - mysql_heartbeat_mysql_slave_hosts_info{job="${mysql_job}"}      # 1 for each, with --collect.slave_hosts
      frozen: mysql_global_variables_read_only{job="${mysql_job}"}
      follows: &sql
        - mysql_slave_status_slave_sql_running{job="${mysql_job}"}
        - mysql_slave_status_replica_sql_running{job="${mysql_job}"}      # MySQL 8.4 or newer
    voters: 0
    join-on: [instance]
    fold: max             # a replica may have several sources
    absent: -1
    value: frozen
    healthy: frozen == 0 || replicas == 0 || follows >= 0
    combine: { healthy: all, warning: all }     # one critical vote decides
    silent: warning
  one-primary:
    title: Servers that follow the primary
    fault: has a lost replica or a second primary
    runbook: >-
      First: `mysql -Ee 'SHOW REPLICA STATUS'` on each server. If two follow nobody and take writes, stop the clients
      of the wrong one: its writes will be lost.
    queries:
      server: mysql_up{job="${mysql_job}"}
      frozen: mysql_global_variables_read_only{job="${mysql_job}"}
      follows: *sql
    join-on: [instance]
    fold: max             # over the sources of a replica
    absent: -1            # no replica, or no server
    value: follows
    healthy: server == 1 && (frozen == 1 || follows >= 0 || mysql_servers == 1)
    warning: server == 0  # reachable rates that
    undercount: server == 0
    silent: warning
    combine:              # all but the primary
      healthy: max(1, mysql_servers - 1)
      warning: max(1, mysql_servers - 1)
  replication:
    title: Replication threads
    fault: does not replicate
    runbook: >-
      First: `mysql -Ee 'SHOW REPLICA STATUS'` on the replica. Last_IO_Error tells why it does not reach the primary,
      and Last_SQL_Error which statement failed.
    queries:
      server: mysql_up{job="${mysql_job}"}
      frozen: mysql_global_variables_read_only{job="${mysql_job}"}
      io: *io
      sql: *sql
    fold: min             # one series for each source
    absent: -1            # the primary follows nobody, and a replica that lost its settings does not either
    value: min(io, sql)
    healthy: io == 1 && sql == 1 || server == 1 && io == -1 && frozen == 0
    undercount: server == 0
    witness: true         # a replica that replicates has a primary
    combine: *any
    for: 2m               # as in the exporter's mixin
  lag:
    title: Replication lag
    fault: has replicas that lag behind
    unit: seconds
    runbook: >-
      First: `mysql -e 'SHOW PROCESSLIST'` on the replica shows the statement that it applies. Look for large
      transactions, and at its disk.
    queries:
      server:             # each source of a replica, or else the server itself; the value does not matter
        - mysql_slave_status_seconds_behind_master{job="${mysql_job}"}
        - mysql_slave_status_seconds_behind_source{job="${mysql_job}"}
        - mysql_up{job="${mysql_job}"}
      behind:             # absent while replication stands still: replication rates that
        - mysql_slave_status_seconds_behind_master{job="${mysql_job}"}
        - mysql_slave_status_seconds_behind_source{job="${mysql_job}"}
      delay: mysql_slave_status_sql_delay{job="${mysql_job}"}             # what it lags on purpose
    join-on: [instance, master_host]
    absent: 0
    value: behind - delay
    healthy: value <= mysql_lag
    else: warning
    combine: *any
    silent: unknown
    for: 2m               # as in the exporter's mixin
  connections:
    title: Connection usage
    fault: runs out of connections
    unit: ratio
    runbook: >-
      First: `ss -Htn state established '( sport = :3306 )'` on the server shows who is connected, and `SHOW FULL
      PROCESSLIST` what they do. At the limit, the server refuses clients, and often its exporter as well. One more
      connection is kept for an administrator.
    queries:
      used: mysql_global_status_threads_connected{job="${mysql_job}"}
      most: mysql_global_variables_max_connections{job="${mysql_job}"}
    join-on: [instance]
    voters: any           # `up` rates lost servers
    value: used / most
    valid: value >= 0
    healthy: value <= mysql_connections
    warning: value < 1
    combine: worst        # one full server is critical
    for: 2m               # as in the catalogue
    recover-for: 1m       # ours: a full server has a free connection now and then
  locks:
    title: Sessions that wait for a lock
    fault: has sessions that wait for a lock
    unit: sessions
    runbook: >-
      First: `mysql -e 'SHOW FULL PROCESSLIST; SELECT * FROM information_schema.innodb_trx'` shows who waits, and the
      oldest transaction. End the session that holds the lock with `KILL ID`.
    queries:
      running: mysql_global_status_threads_running{job="${mysql_job}"}
      rows: mysql_global_status_innodb_row_lock_current_waits{job="${mysql_job}"}
      # With --collect.info_schema.processlist. Without it, mysql-trends.yaml notices a locked table.
      tables: mysql_info_schema_processlist_threads{job="${mysql_job}",state=~"(?i)waiting.for.*lock"}
    voters: 0
    join-on: [instance]
    fold: sum
    absent: 0
    value: min(rows + tables, running)    # in some versions, the count of row locks drifts upwards
    healthy: value < mysql_lock_waiters
    warning: tables < mysql_lock_waiters  # a busy row has many waits, but short ones: see mysql-trends.yaml
    combine: worst
  exporter:
    title: Failed exporter queries
    fault: does not answer all queries of its exporters
    runbook: >-
      First: `mysql -u EXPORTER_USER -p -e 'SHOW GRANTS'`, then read the log of the exporter. It names the query, which
      often lacks a privilege.
    query: mysql_exporter_collector_success{job="${mysql_job}"}
    voters: 0             # since 0.15
    fold: min
    healthy: value == 1
    else: warning
    undercount: value == 0    # also if the exporter cannot log in
    combine: *any
    for: 10m              # ours: nothing is broken but the view of it
# Blind spot: A single server that refuses its exporter looks like a dead one.
# Blind spot: A replica takes 60 seconds to notice that its primary is frozen or lost.
