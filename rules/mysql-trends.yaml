# Statements of MySQL or MariaDB that do not finish. Use it with mysql.yaml.
panopticon: 1
component: mysql-trends
adaptable: true
title: MySQL (trends)
description: Statements that pile up, as they do behind a locked table or on a stalled disk.
runbook: >-
  First: `mysql -e 'SHOW FULL PROCESSLIST'` shows what the statements wait for. If it is a lock, end the session that
  holds it with `KILL ID`.
parameters:
  mysql_slow_statements:
    type: number
    default: 10           # ours: a usual connection pool; raise it for a server that runs reports
    min: 1
    description: number of slow statements at a time from which a server is critical
  mysql_lock_waiters:
    type: number
    default: 5            # as in mysql.yaml
    min: 1
    description: number of sessions waiting for locks from which a server is not healthy
  mysql_job:
    type: text
    default: mysql
    found-by: mysql_slave_status_slave_sql_running or mysql_slave_status_replica_sql_running
    description: the job label of the exporters
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
roles:
  mysql: { description: the servers themselves, optional: true, played-by: mysql }
depends-on:
  mysql: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: mysqld_exporter, through Prometheus
  versions: 0.14 to 0.20
  metrics: [mysql_global_status_questions, mysql_global_status_threads_running, mysql_global_status_innodb_row_lock_waits, mysql_global_status_innodb_row_lock_current_waits]
  transient: []
checks:
  statements:
    title: Statements that do not finish
    fault: has statements that do not finish
    unit: statements
    queries:
      itself: mysql_up{job="${mysql_job}"}
      started: rate(mysql_global_status_questions{job="${mysql_job}"}[${short_window}])
      running: mysql_global_status_threads_running{job="${mysql_job}"}      # includes the server's own threads
      connected: mysql_global_status_threads_connected{job="${mysql_job}"}
      replicas: mysql_global_status_slaves_connected{job="${mysql_job}"}    # each has a thread that always runs
    voters: any           # mysql.yaml rates servers that do not answer
    join-on: [instance]
    absent: -1
    value: min(running, connected) - max(0, replicas)
    # If more statements run than start in a second, they take more than a second on average.
    healthy: value < mysql_slow_statements || value <= started || started < 0
    combine: worst
    for: 1m               # as in mysql.yaml
  row-locks:
    title: Long waits for a row lock
    fault: has sessions that are stuck behind a locked row
    unit: sessions
    runbook: >-
      First: `mysql -Ee 'SELECT * FROM information_schema.innodb_trx ORDER BY trx_started'` shows the oldest
      transactions. End the session that holds the lock with `KILL ID`.
    queries:
      itself: mysql_up{job="${mysql_job}"}
      started: rate(mysql_global_status_innodb_row_lock_waits{job="${mysql_job}"}[${short_window}])
      waiting: mysql_global_status_innodb_row_lock_current_waits{job="${mysql_job}"}
      running: mysql_global_status_threads_running{job="${mysql_job}"}
    voters: any
    join-on: [instance]
    absent: -1
    value: min(waiting, running)    # as `locks` in mysql.yaml
    healthy: value < mysql_lock_waiters || value <= started || started < 0    # as above
    combine: worst
    for: 1m
