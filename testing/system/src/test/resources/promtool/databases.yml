# What a real Prometheus makes of the queries of the packs of MongoDB, Patroni, PgBouncer and Redis.
evaluation_interval: 15s
tests:
  - interval: 15s
    input_series:
      - series: 'patroni_dcs_last_seen{job="patroni",instance="p1:8008",scope="main"}'
        values: '500+15x40'
      - series: 'patroni_dcs_last_seen{job="patroni",instance="p2:8008",scope="main"}'
        values: '500x40'
      - series: 'patroni_postgres_timeline{job="patroni",instance="p1:8008",scope="main"}'
        values: '4x40'
      - series: 'patroni_postgres_timeline{job="patroni",instance="p2:8008",scope="main"}'
        values: '3x40'
      - series: 'patroni_postgres_timeline{job="patroni",instance="p3:8008",scope="main"}'
        values: '0x40'
      - series: 'mongodb_ss_repl_isWritablePrimary{job="mongodb",instance="m1:9216"}'
        values: '1x20 0x19'
      - series: 'mongodb_ss_repl_isWritablePrimary{job="mongodb",instance="m3:9216"}'
        values: '0x40'
    promql_expr_test:
      - expr: 'time() - patroni_dcs_last_seen{job="patroni"}'
        eval_time: 10m
        exp_samples:
          - { labels: '{job="patroni",instance="p1:8008",scope="main"}', value: -500 }
          - { labels: '{job="patroni",instance="p2:8008",scope="main"}', value: 100 }
      - expr: 'max(patroni_postgres_timeline{job="patroni"} > 0) - min(patroni_postgres_timeline{job="patroni"} > 0)'
        eval_time: 10m
        exp_samples: [{ labels: '{}', value: 1 }]
      - expr: 'max(patroni_postgres_timeline{job="nobody"} > 0) - min(patroni_postgres_timeline{job="nobody"} > 0)'
        eval_time: 10m
        exp_samples: []
      - expr: 'resets(max without (rs_state) (mongodb_ss_repl_isWritablePrimary{job="mongodb"})[10m:30s]) + resets((-max without (rs_state) (mongodb_ss_repl_isWritablePrimary{job="mongodb"}))[10m:30s])'
        eval_time: 10m
        exp_samples:
          - { labels: '{job="mongodb",instance="m1:9216"}', value: 1 }
          - { labels: '{job="mongodb",instance="m3:9216"}', value: 0 }
  # The database shop hangs, and reads works. The exporter of b2 died a minute ago.
  - interval: 15s
    input_series:
      - series: 'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b1",database="shop"}'
        values: '0+15x20 300x19'
      - series: 'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b1",database="reads"}'
        values: '0+15x40'
      - series: 'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b1",database="unused"}'
        values: '0x40'
      - series: 'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b1",database="pgbouncer"}'
        values: '0x40'
      - series: 'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b2",database="shop"}'
        values: '0+15x35 stale'
      - series: 'pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",instance="b1",database="shop"}'
        values: '0+15x40'
      - series: 'pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",instance="b1",database="pgbouncer"}'
        values: '0+1x40'
      - series: 'pgbouncer_pools_client_waiting_connections{job="pgbouncer",instance="b1",database="shop",user="web"}'
        values: '4x39 0'
      - series: 'pgbouncer_pools_client_waiting_connections{job="pgbouncer",instance="b1",database="shop",user="report"}'
        values: '1x40'
    promql_expr_test:
      - expr: '(rate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[1m]) or irate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[5m])) and pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}'
        eval_time: 10m
        exp_samples:
          - { labels: '{job="pgbouncer",instance="b1",database="shop"}', value: 0 }
          - { labels: '{job="pgbouncer",instance="b1",database="reads"}', value: 1 }
          - { labels: '{job="pgbouncer",instance="b1",database="unused"}', value: 0 }
      - expr: 'increase(pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",database!="pgbouncer"}[1m]) or idelta(pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",database!="pgbouncer"}[5m])'
        eval_time: 10m
        exp_samples:
          - { labels: '{job="pgbouncer",instance="b1",database="shop"}', value: 60 }
      - expr: 'sum without (user) (max_over_time(pgbouncer_pools_client_waiting_connections{job="pgbouncer",database!="pgbouncer"}[1m]) or pgbouncer_pools_client_waiting_connections{job="pgbouncer",database!="pgbouncer"})'
        eval_time: 10m
        exp_samples:
          - { labels: '{job="pgbouncer",instance="b1",database="shop"}', value: 5 }
      - expr: 'count without (database) ((rate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[1m]) or irate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[5m])) == 0 and rate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[1h]) > 0) + ignoring (database) group_right () 0 * pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}'
        eval_time: 10m
        exp_samples:
          - { labels: '{job="pgbouncer",instance="b1",database="shop"}', value: 1 }
          - { labels: '{job="pgbouncer",instance="b1",database="reads"}', value: 1 }
          - { labels: '{job="pgbouncer",instance="b1",database="unused"}', value: 1 }
  # Scrapes are further apart than the short window.
  - interval: 2m
    input_series:
      - series: 'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b1",database="shop"}'
        values: '0+120x5'
      - series: 'pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",instance="b1",database="shop"}'
        values: '0+120x5'
    promql_expr_test:
      - expr: '(rate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[1m]) or irate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[5m])) and pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}'
        eval_time: 10m
        exp_samples:
          - { labels: '{job="pgbouncer",instance="b1",database="shop"}', value: 1 }
      - expr: 'increase(pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",database!="pgbouncer"}[1m]) or idelta(pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",database!="pgbouncer"}[5m])'
        eval_time: 10m
        exp_samples:
          - { labels: '{job="pgbouncer",instance="b1",database="shop"}', value: 120 }
  # The server d1 refuses writes, and d2 stopped doing so two minutes ago.
  - interval: 15s
    input_series:
      - series: 'redis_errors_total{job="redis",instance="d1",err="OOM"}'
        values: '0+15x40'
      - series: 'redis_errors_total{job="redis",instance="d2",err="OOM"}'
        values: '0+15x32 480x7'
      - series: 'redis_connected_clients{job="redis",instance="d2"}'
        values: '3x40'
    promql_expr_test:
      - expr: '60 * sum without (err) (rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[5m]) unless rate(redis_errors_total{job="redis",err=~"OOM|NOREPLICAS"}[1m]) == 0) or 0 * redis_connected_clients{job="redis"}'
        eval_time: 10m
        exp_samples:
          - { labels: '{job="redis",instance="d1"}', value: 60 }
          - { labels: '{job="redis",instance="d2"}', value: 0 }
