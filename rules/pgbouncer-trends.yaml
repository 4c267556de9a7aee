# Whether transactions get through PgBouncer, with pgbouncer_exporter (prometheus-community). Use it with
# pgbouncer.yaml.
panopticon: 1
component: pgbouncer-trends
adaptable: true
title: PgBouncer (trends)
description: Whether the transactions of the clients complete.
runbook: >-
  First: `psql -p 6432 -U ADMIN pgbouncer -c 'SHOW POOLS'`. Without server connections (sv_*), the database is out of
  reach or refuses PgBouncer, and its log says which. If all connections are active, look for locks in the database.
parameters:
  short_window:
    type: duration
    default: 1m
    description: the recent time in which a fault must still show; at least three scrape intervals
  pgbouncer_job:
    type: text
    default: pgbouncer
    found-by: pgbouncer_up
    description: the job label of the exporters
voters: any               # pgbouncer.yaml rates lost instances
roles:
  pgbouncer: { description: PgBouncer itself, optional: true }
depends-on:
  pgbouncer: none         # rated by its own pack
init: { kind: platform }
needs:
  exporter: pgbouncer_exporter (prometheus-community), through Prometheus
  versions: 0.12, with PgBouncer 1.8 or newer
  transient: []
checks:
  transactions:
    title: Completed transactions
    fault: completes no transactions for its clients
    symptom: true
    queries:              # one series for each database, without the console that the exporter queries
      # Grows only when a transaction ends. The last two scrapes decide if the short window has fewer.
      completed: >-
        (rate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="${pgbouncer_job}",database!="pgbouncer"}[${short_window}])
        or irate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="${pgbouncer_job}",database!="pgbouncer"}[5m]))
        and pgbouncer_stats_totals_server_in_transaction_seconds_total{job="${pgbouncer_job}",database!="pgbouncer"}
      # Some versions, such as 1.18, count a transaction when the client sends it, even if it is then refused.
      started: >-
        increase(pgbouncer_stats_totals_sql_transactions_pooled_total{job="${pgbouncer_job}",database!="pgbouncer"}[${short_window}])
        or idelta(pgbouncer_stats_totals_sql_transactions_pooled_total{job="${pgbouncer_job}",database!="pgbouncer"}[5m])
      waiting: >-
        sum without (user)
        (max_over_time(pgbouncer_pools_client_waiting_connections{job="${pgbouncer_job}",database!="pgbouncer"}[${short_window}])
        or pgbouncer_pools_client_waiting_connections{job="${pgbouncer_job}",database!="pgbouncer"})
      # Counts the databases that were in use during the last hour, and are not now. The last two lines add 0 for each
      # database, which only copies that count to all of them, so that `idle` can read it.
      stopped: >-
        count without (database)
        ((rate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="${pgbouncer_job}",database!="pgbouncer"}[${short_window}])
        or irate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="${pgbouncer_job}",database!="pgbouncer"}[5m])) == 0
        and rate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="${pgbouncer_job}",database!="pgbouncer"}[1h]) > 0)
        + ignoring (database) group_right ()
        0 * pgbouncer_stats_totals_server_in_transaction_seconds_total{job="${pgbouncer_job}",database!="pgbouncer"}
    join-on: [instance, database]
    absent: 0
    value: completed
    # A database that has fallen silent may be refusing its clients, so traffic to the others proves nothing.
    idle: waiting == 0 && started < 5 && completed == 0 || completed > 0 && stopped > 0
    healthy: completed > 0
    combine: { healthy: all, warning: any }     # clients use the instances that are left
    silent: unknown
    for: 90s              # ours: longer than a failover, or the start of a few long transactions, stays in the window
    recover-for: 30s      # ours: with few clients, a short window may be empty
