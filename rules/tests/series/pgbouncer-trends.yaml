# The queries of the pack, on the series of pgbouncer_exporter.
panopticon-tests: 1
rules: ../../pgbouncer-trends.yaml
interval: 30s
samples: |
  up{job="pgbouncer",instance="b1:9127"} 1
  pgbouncer_pools_client_waiting_connections{job="pgbouncer",instance="b1:9127",database="shop",user="app"} 0
series:
  'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b1:9127",database="shop"}': 0+6x40
  'pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",instance="b1:9127",database="shop"}': 0+600x40
tests:
  all is well:
    expect: { pgbouncer-trends/transactions: healthy }
  no transaction ends, and clients wait:
    series:
      pgbouncer_stats_totals_server_in_transaction_seconds_total: 0+6x20 120x19
      pgbouncer_stats_totals_sql_transactions_pooled_total: 0+600x20 12000x19
      pgbouncer_pools_client_waiting_connections: 0x20 40x19
    expect: { pgbouncer-trends/transactions: critical }
  transactions start, and none ends:
    series:
      pgbouncer_stats_totals_server_in_transaction_seconds_total: 0+6x20 120x19
      pgbouncer_stats_totals_sql_transactions_pooled_total: 0+600x20 12005+5x19
    expect: { pgbouncer-trends/transactions: critical }
  the database is not used:
    series:
      pgbouncer_stats_totals_server_in_transaction_seconds_total: 0+6x20 120x19
      pgbouncer_stats_totals_sql_transactions_pooled_total: 0+600x20 12000x19
    expect: { pgbouncer-trends/transactions: healthy }
  one database hangs, one works, one is unused, and another exporter has just died:
    interval: 15s
    series:
      'pgbouncer_stats_totals_server_in_transaction_seconds_total{database="shop"}': 0+15x20 300x19
      'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b1:9127",database="reads"}': 0+15x40
      'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b1:9127",database="unused"}': 0x40
      'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b1:9127",database="pgbouncer"}': 0x40
      'pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",instance="b2:9127",database="shop"}': 0+15x35 stale
      'pgbouncer_stats_totals_sql_transactions_pooled_total{database="shop"}': 0+15x40
      'pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",instance="b1:9127",database="pgbouncer"}': 0+1x40
      'pgbouncer_pools_client_waiting_connections{user="app"}': 4x39 0
      'pgbouncer_pools_client_waiting_connections{job="pgbouncer",instance="b1:9127",database="shop",user="report"}': 1x40
    expect: { pgbouncer-trends/transactions: critical }
    explains: 'completed = 0, started = 60, waiting = 5, stopped = 1, database="shop"'
