# Statements of MySQL or MariaDB that do not finish, and logins that are refused. Use it with mysql.yaml.
panopticon: 1
component: mysql-trends
adaptable: true
title: MySQL (trends)
description: Statements that pile up, as they do behind a locked table or on a stalled disk, and logins that are refused.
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
  mysql_refused_logins:
    type: number
    default: 5            # ours: more than somebody who mistypes a password
    min: 0
    description: logins a minute that a healthy server may refuse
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
  logins:
    title: Refused logins a minute
    fault: refuses logins
    unit: logins
    runbook: >-
      First: `journalctl -u mariadb -u mysql --since -10min | grep 'Access denied'` names the user and its host. MySQL
      needs `log_error_verbosity = 3` for that. Then compare the password of that client with the last change.
    # A probe of the port is an aborted connection too, and a statement without its privilege is denied access too.
    # MariaDB counts both, which leaves the logins. MySQL only counts the first, so that must have risen.
    queries:
      refused: >-
        60 * (rate(mysql_global_status_access_denied_errors{job="${mysql_job}"}[${short_window}])
        < rate(mysql_global_status_aborted_connects{job="${mysql_job}"}[${short_window}])
        or rate(mysql_global_status_aborted_connects{job="${mysql_job}"}[${short_window}]))
      usual: >-
        60 * rate(mysql_global_status_aborted_connects{job="${mysql_job}"}[1h])
        unless mysql_global_status_access_denied_errors{job="${mysql_job}"}
    voters: 0             # mysql.yaml rates servers that do not answer
    join-on: [instance]
    absent: 0
    value: refused
    idle: refused > mysql_refused_logins && refused <= 2 * usual    # a watch keeps its vote when the new rate has become usual
    healthy: refused <= mysql_refused_logins
    else: warning         # the client with the wrong password shows whether users are hurt
    combine: worst
    silent: unknown
    for: 2m               # ours: a rotation reaches the clients in this time
# Blind spot: Except on MariaDB, logins that were already refused an hour before Panopticon started are taken for probes
#   of the port.
