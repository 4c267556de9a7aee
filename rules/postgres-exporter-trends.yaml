# Statements of PostgreSQL that do not finish, and an archiver that fails. Use it with postgres-exporter.yaml.
panopticon: 1
component: postgres-exporter-trends
adaptable: true
title: PostgreSQL (trends)
description: Statements that pile up, as they do behind a locked table or on a stalled disk, and a log that is not archived.
runbook: >-
  First: `psql -c "select pid, pg_blocking_pids(pid), wait_event, xact_start, query from pg_stat_activity"` shows what the
  statements wait for. If it is a lock, end the session that holds it with `select pg_terminate_backend(PID)`.
parameters:
  postgres_slow_statements:
    type: number
    default: 10           # ours: a usual connection pool; raise it for a server that runs reports
    min: 1
    description: number of slow statements at a time from which a database is critical
  postgres_job:
    type: text
    default: postgres
    found-by: pg_exporter_last_scrape_error
    description: the job label of the exporters
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
roles:
  postgres-exporter: { description: the servers themselves, optional: true, played-by: postgres-exporter }
depends-on:
  postgres-exporter: none # rated by its own pack
init: { kind: platform }
needs:
  exporter: postgres_exporter, through Prometheus
  versions: 0.11 to 0.20
  transient: []
checks:
  statements:
    title: Statements that do not finish
    fault: has statements that do not finish
    unit: statements
    # A full connection pool shows here if the database holds it up. Connections that a client leaks are idle.
    queries:
      # Ignores background workers, and sessions that wait for an advisory lock, as in a leader election.
      # Exporters before 0.17 lack these labels, so all active sessions count.
      running: >-
        sum by (instance, datname) (pg_stat_activity_count{job="${postgres_job}",state="active",backend_type=~"client backend|",wait_event!="advisory"})
        or 0 * max by (instance) (pg_up{job="${postgres_job}"})
      finished: >-
        sum by (instance, datname) (rate(pg_stat_database_xact_commit{job="${postgres_job}"}[${short_window}])
        + rate(pg_stat_database_xact_rollback{job="${postgres_job}"}[${short_window}]))
    voters: any           # postgres-exporter.yaml rates servers that do not answer
    join-on: [instance, datname]
    absent: -1
    value: running
    # If more transactions run than finish in a second, they take more than a second on average.
    healthy: running < postgres_slow_statements || running <= finished || finished < 0
    combine: worst
    for: 1m               # as in postgres-exporter.yaml
  archiving:
    title: Archive of the write-ahead log
    fault: does not archive its write-ahead log
    unit: failed attempts
    runbook: >-
      First: `psql -xc "select * from pg_stat_archiver"`, then read the output of `archive_command` in the server's log.
      Without the archive, backups end here, and the log fills the disk.
    # The archiver tries again each minute, so a fault is over with the first success.
    query: >-
      300 * rate(pg_stat_archiver_failed_count{job="${postgres_job}"}[5m])
      * (rate(pg_stat_archiver_archived_count{job="${postgres_job}"}[5m]) == bool 0)
    voters: 0             # postgres-exporter.yaml rates servers that do not answer
    healthy: value <= 0
    else: warning
    combine: worst
    silent: unknown
    for: 5m               # as in cloudnative-pg.yaml
# Blind spot: The check `statements` misses a lock while many other transactions of that database finish.
# Blind spot: The check `archiving` misses a command that hangs.
