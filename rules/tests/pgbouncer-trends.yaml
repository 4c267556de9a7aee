# Whether transactions get through PgBouncer. Samples cannot answer its queries.
panopticon-tests: 1
rules: ../pgbouncer-trends.yaml
samples: |
  pgbouncer_up{job="pgbouncer",instance="b1:9127"} 1
tests:
  transactions complete:
    answer:
      &completed '(rate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[1m]) or irate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[5m])) and pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}': |
        a{instance="b1:9127",database="shop"} 0.002
      &started 'increase(pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",database!="pgbouncer"}[1m]) or idelta(pgbouncer_stats_totals_sql_transactions_pooled_total{job="pgbouncer",database!="pgbouncer"}[5m])': |
        a{instance="b1:9127",database="shop"} 60
      &waiting 'sum without (user) (max_over_time(pgbouncer_pools_client_waiting_connections{job="pgbouncer",database!="pgbouncer"}[1m]) or pgbouncer_pools_client_waiting_connections{job="pgbouncer",database!="pgbouncer"})': |
        a{instance="b1:9127",database="shop"} 0
      &stopped 'count without (database) ((rate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[1m]) or irate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[5m])) == 0 and rate(pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}[1h]) > 0) + ignoring (database) group_right () 0 * pgbouncer_stats_totals_server_in_transaction_seconds_total{job="pgbouncer",database!="pgbouncer"}': '# no sample'
    expect: { cluster: healthy, pgbouncer-trends/transactions: healthy }
    service: { cluster: working }
  everyday event, a peak in which clients wait for their turn:
    answer:
      *completed : |
        a{instance="b1:9127",database="shop"} 9
      *started : |
        a{instance="b1:9127",database="shop"} 6000
      *waiting : |
        a{instance="b1:9127",database="shop"} 40
      *stopped : '# no sample'
    expect: { cluster: healthy }
  everyday event, an idle night:
    answer:
      *completed : |
        a{instance="b1:9127",database="shop"} 0
      *started : |
        a{instance="b1:9127",database="shop"} 0
      *waiting : |
        a{instance="b1:9127",database="shop"} 0
      *stopped : |
        a{instance="b1:9127",database="shop"} 1
    expect: { cluster: healthy, pgbouncer-trends/transactions/b1: idle }
    service: { cluster: not-measured }
  everyday event, four long reports begin:
    answer:
      *completed : |
        a{instance="b1:9127",database="shop"} 0
      *started : |
        a{instance="b1:9127",database="shop"} 4.9
      *waiting : '# no sample'
      *stopped : '# no sample'
    expect: { cluster: healthy }
  everyday event, one of two databases is no longer used:
    answer:
      *completed : |
        a{instance="b1:9127",database="shop"} 0.002
        a{instance="b1:9127",database="reports"} 0
      *started : |
        a{instance="b1:9127",database="shop"} 60
      *waiting : '# no sample'
      *stopped : |
        a{instance="b1:9127",database="shop"} 1
        a{instance="b1:9127",database="reports"} 1
    expect: { cluster: healthy, pgbouncer-trends/transactions/b1: idle }
    service: { cluster: not-measured }
  outage, the database is down, and transactions are refused at once:
    answer:
      *completed : |
        a{instance="b1:9127",database="shop"} 0
      *started : |
        a{instance="b1:9127",database="shop"} 5
      *waiting : |
        a{instance="b1:9127",database="shop"} 0
      *stopped : |
        a{instance="b1:9127",database="shop"} 1
    expect: { cluster: critical, pgbouncer-trends/transactions: critical }
    service: { cluster: failing }
  outage, the database refuses the password, and a client waits:
    answer:
      *completed : |
        a{instance="b1:9127",database="shop"} 0
      *started : |
        a{instance="b1:9127",database="shop"} 0
      *waiting : |
        a{instance="b1:9127",database="shop"} 1
      *stopped : '# no sample'
    expect: { pgbouncer-trends/transactions: critical }
  outage, the primary is frozen, and a replica still serves reads:
    answer:
      *completed : |
        a{instance="b1:9127",database="shop"} 0
        a{instance="b1:9127",database="reads"} 0.002
      *started : |
        a{instance="b1:9127",database="shop"} 60
        a{instance="b1:9127",database="reads"} 60
      *waiting : |
        a{instance="b1:9127",database="shop"} 4
      *stopped : |
        a{instance="b1:9127",database="shop"} 1
        a{instance="b1:9127",database="reads"} 1
    expect: { pgbouncer-trends/transactions: critical }
  two of three instances do not reach the database:
    answer:
      *completed : |
        a{instance="b1:9127",database="shop"} 0.002
        a{instance="b2:9127",database="shop"} 0
        a{instance="b3:9127",database="shop"} 0
      *started : |
        a{instance="b1:9127",database="shop"} 60
        a{instance="b2:9127",database="shop"} 60
        a{instance="b3:9127",database="shop"} 60
      *waiting : '# no sample'
      *stopped : '# no sample'
    expect: { pgbouncer-trends/transactions: warning, pgbouncer-trends/transactions/b2: critical }
  no exporter answers:
    answer:
      *completed : '# no sample'
      *started : '# no sample'
      *waiting : '# no sample'
      *stopped : '# no sample'
    expect: { pgbouncer-trends/transactions: unknown }
  a database that stays away, and returns:
    answer:
      *completed : |
        a{instance="b1:9127",database="shop"} 0.002
      *started : |
        a{instance="b1:9127",database="shop"} 60
      *waiting : '# no sample'
      *stopped : '# no sample'
    steps:
      - at: 1m
        answer:
          *completed : |
            a{instance="b1:9127",database="shop"} 0
        expect: { cluster: healthy }
      - { at: 2m29s, expect: { cluster: healthy } }
      - { at: 2m30s, expect: { cluster: critical } }
      - at: 3m
        answer:
          *completed : |
            a{instance="b1:9127",database="shop"} 0.002
        expect: { cluster: critical }
      - { at: 3m29s, expect: { cluster: critical } }
      - { at: 3m30s, expect: { cluster: healthy } }
  one of three instances does not reach the database:
    answer:
      *completed : |
        a{instance="b1:9127",database="shop"} 0.002
        a{instance="b2:9127",database="shop"} 0.002
        a{instance="b3:9127",database="shop"} 0
      *started : 'a{instance="b3:9127",database="shop"} 60'
      *waiting : '# no sample'
      *stopped : '# no sample'
    expect: { pgbouncer-trends/transactions: warning }
