# PostgreSQL, three servers; the primary is p1, and it alone has replication slots.
panopticon-tests: 1
rules: ../postgres-exporter.yaml
samples: |
  up{job="postgres",instance="p1:9187"} 1
  up{job="postgres",instance="p2:9187"} 1
  up{job="postgres",instance="p3:9187"} 1
  pg_up{job="postgres",instance="p1:9187"} 1
  pg_up{job="postgres",instance="p2:9187"} 1
  pg_up{job="postgres",instance="p3:9187"} 1
  pg_replication_is_replica{job="postgres",instance="p1:9187"} 0
  pg_replication_is_replica{job="postgres",instance="p2:9187"} 1
  pg_replication_is_replica{job="postgres",instance="p3:9187"} 1
  pg_scrape_collector_success{job="postgres",instance="p1:9187",collector="replication"} 1
  pg_scrape_collector_success{job="postgres",instance="p2:9187",collector="replication"} 1
  pg_scrape_collector_success{job="postgres",instance="p3:9187",collector="replication"} 1
  pg_stat_replication_pg_wal_lsn_diff{job="postgres",instance="p1:9187",application_name="walreceiver",client_addr="10.0.0.2",state="streaming",server="p1:5432"} 0
  pg_stat_replication_pg_wal_lsn_diff{job="postgres",instance="p1:9187",application_name="walreceiver",client_addr="10.0.0.3",state="streaming",server="p1:5432"} 4096
  pg_replication_lag_seconds{job="postgres",instance="p1:9187"} 0
  pg_replication_lag_seconds{job="postgres",instance="p2:9187"} 0
  pg_replication_lag_seconds{job="postgres",instance="p3:9187"} 0
  pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",server="p1:5432"} 4
  pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="idle",server="p1:5432"} 6
  pg_settings_max_connections{job="postgres",instance="p1:9187",server="p1:5432"} 100
  pg_exporter_last_scrape_error{job="postgres",instance="p1:9187"} 0
  pg_stat_activity_count{job="postgres",instance="p2:9187",datname="shop",state="active",server="p2:5432"} 4
  pg_stat_activity_count{job="postgres",instance="p2:9187",datname="shop",state="idle",server="p2:5432"} 6
  pg_settings_max_connections{job="postgres",instance="p2:9187",server="p2:5432"} 100
  pg_exporter_last_scrape_error{job="postgres",instance="p2:9187"} 0
  pg_stat_activity_count{job="postgres",instance="p3:9187",datname="shop",state="active",server="p3:5432"} 4
  pg_stat_activity_count{job="postgres",instance="p3:9187",datname="shop",state="idle",server="p3:5432"} 6
  pg_settings_max_connections{job="postgres",instance="p3:9187",server="p3:5432"} 100
  pg_exporter_last_scrape_error{job="postgres",instance="p3:9187"} 0
  pg_replication_slots_slot_is_active{job="postgres",instance="p1:9187",slot_name="p2",slot_type="physical"} 1
  pg_replication_slots_slot_is_active{job="postgres",instance="p1:9187",slot_name="p3",slot_type="physical"} 1
  pg_settings_superuser_reserved_connections{job="postgres",instance="p1:9187",server="p1:5432"} 3
  pg_settings_superuser_reserved_connections{job="postgres",instance="p2:9187",server="p2:5432"} 3
  pg_settings_superuser_reserved_connections{job="postgres",instance="p3:9187",server="p3:5432"} 3
  up{job="other",instance="p2:9100"} 0
  up{job="other",instance="x:9100"} 1
  pg_scrape_collector_success{job="postgres",instance="p2:9187",collector="stat_activity"} 1
  pg_stat_replication_pg_wal_lsn_diff{job="postgres",instance="p1:9187",application_name="new",client_addr="10.0.0.4",state="catchup",server="p1:5432"} 90000
  pg_database_wraparound_age_datfrozenxid_seconds{job="postgres",instance="p1:9187",datname="app"} 150000000
  pg_database_wraparound_age_datminmxid_seconds{job="postgres",instance="p1:9187",datname="app"} 7
  pg_database_wraparound_age_datfrozenxid_seconds{job="postgres",instance="p1:9187",datname="postgres"} 150000000
  pg_database_wraparound_age_datminmxid_seconds{job="postgres",instance="p1:9187",datname="postgres"} 7
  pg_database_wraparound_age_datfrozenxid_seconds{job="postgres",instance="p2:9187",datname="app"} 150000000
  pg_database_wraparound_age_datminmxid_seconds{job="postgres",instance="p2:9187",datname="app"} 7
  pg_database_wraparound_age_datfrozenxid_seconds{job="postgres",instance="p2:9187",datname="postgres"} 150000000
  pg_database_wraparound_age_datminmxid_seconds{job="postgres",instance="p2:9187",datname="postgres"} 7
  pg_database_wraparound_age_datfrozenxid_seconds{job="postgres",instance="p3:9187",datname="app"} 150000000
  pg_database_wraparound_age_datminmxid_seconds{job="postgres",instance="p3:9187",datname="app"} 7
  pg_database_wraparound_age_datfrozenxid_seconds{job="postgres",instance="p3:9187",datname="postgres"} 150000000
  pg_database_wraparound_age_datminmxid_seconds{job="postgres",instance="p3:9187",datname="postgres"} 7
  pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event="DataFileRead"} 3600
  pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="parallel worker"} 8
  pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="autovacuum worker"} 3
  pg_scrape_collector_success{job="postgres",instance="p1:9187",collector="replication_slots"} 1
  pg_scrape_collector_success{job="postgres",instance="p1:9187",collector="database_wraparound"} 1
  pg_scrape_collector_success{job="postgres",instance="p1:9187",collector="wal"} 0
  pg_settings_default_transaction_read_only{job="postgres",instance="p1:9187",server="p1:5432"} 0
  pg_settings_default_transaction_read_only{job="postgres",instance="p2:9187",server="p2:5432"} 0
  pg_settings_default_transaction_read_only{job="postgres",instance="p3:9187",server="p3:5432"} 0
tests:
  all servers work:
    parameters: &usual { postgres_servers: 3 }
    expect: { cluster: healthy, postgres-exporter/one-primary: healthy, postgres-exporter/replicas: healthy, postgres-exporter/lag: healthy, postgres-exporter/connections: healthy, postgres-exporter/slots: healthy, postgres-exporter/slots/p2: healthy }
    root-causes: []
  a replica is gone:
    parameters: *usual
    without: p3
    expect: { postgres-exporter: warning, postgres-exporter/up: warning, postgres-exporter/reachable: warning, postgres-exporter/one-primary: healthy, postgres-exporter/lag: warning, postgres-exporter/connections: warning, postgres-exporter/slots: warning, postgres-exporter/exporter: warning }
  the primary is gone:
    parameters: *usual
    without: p1
    expect: { postgres-exporter: critical, postgres-exporter/one-primary: critical, postgres-exporter/has-primary: critical, postgres-exporter/up: warning }
  the primary alone is left, and serves:
    parameters: *usual
    remove: '{instance=~"p[23]:9187"}'
    expect: { postgres-exporter/up: warning, postgres-exporter/reachable: warning, postgres-exporter/one-primary: healthy, postgres-exporter: warning, postgres-exporter/lag: warning, postgres-exporter/connections: healthy, postgres-exporter/slots: warning, postgres-exporter/exporter: warning }
  the replica of a pair is gone:
    parameters: { postgres_servers: 2 }
    remove: '{instance=~"p[23]:9187"}'
    expect: { postgres-exporter: warning, postgres-exporter/one-primary: healthy, postgres-exporter/connections: healthy }
  no server tells how far it is behind, or who reads its slots:
    parameters: *usual
    remove: [pg_replication_lag_seconds, pg_exporter_last_scrape_error, pg_up]
    expect: { postgres-exporter/lag: unknown, postgres-exporter/slots: unknown, postgres-exporter/exporter: unknown }
  all servers are gone:
    parameters: *usual
    without: [p1, p2, p3]
    expect: { postgres-exporter: critical, postgres-exporter/replicas: unknown, postgres-exporter/up: critical, postgres-exporter/reachable: critical, postgres-exporter/one-primary: unknown }
  one server, as many have:
    parameters: { postgres_servers: 1 }
    remove: ['{instance=~"(p2|p3)(:.*)?"}']
    expect: { cluster: healthy }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="p2:9187"}': 0 }
    expect: { postgres-exporter/up: warning, postgres-exporter/up/p2: critical }
  no target answers:
    parameters: *usual
    set: { up: 0 }
    expect: { postgres-exporter/up: critical }
  PostgreSQL is down on a replica:
    parameters: *usual
    set: { 'pg_up{instance="p2:9187"}': 0 }
    remove: ['pg_replication_is_replica{instance="p2:9187"}', 'pg_scrape_collector_success{instance="p2:9187"}']
    expect: { postgres-exporter/reachable: warning, postgres-exporter/one-primary: healthy, postgres-exporter/slots/p2: silent, postgres-exporter: warning }
  outage, PostgreSQL is down on the primary:
    parameters: *usual
    set: { 'pg_up{instance="p1:9187"}': 0 }
    remove: ['pg_replication_is_replica{instance="p1:9187"}', 'pg_scrape_collector_success{instance="p1:9187"}']
    expect: { postgres-exporter/reachable: warning, postgres-exporter/one-primary: critical, postgres-exporter/has-primary: healthy }
  PostgreSQL is down everywhere:
    parameters: *usual
    set: { pg_up: 0 }
    remove: [pg_replication_is_replica, pg_scrape_collector_success]
    expect: { postgres-exporter/reachable: critical, postgres-exporter: critical }
  an exporter before 0.14 does not tell the role of its server:
    parameters: *usual
    remove: [pg_replication_is_replica, pg_scrape_collector_success, pg_replication_lag_seconds]
    expect: { postgres-exporter/one-primary: unknown, postgres-exporter: unknown }
  the primary is gone, and a replica cannot tell what it is:
    parameters: *usual
    without: p1
    set: { 'pg_scrape_collector_success{instance="p2:9187"}': 0 }
    remove: 'pg_replication_is_replica{instance="p2:9187"}'
    expect: { postgres-exporter: critical, postgres-exporter/one-primary: critical }
  a replica cannot tell what it is, and the primary serves:
    parameters: *usual
    set: { 'pg_scrape_collector_success{instance="p2:9187"}': 0 }
    remove: 'pg_replication_is_replica{instance="p2:9187"}'
    expect: { postgres-exporter/one-primary: healthy }
  outage, a replica has lost its stream, and has replayed all that it got:
    parameters: *usual
    remove: 'pg_stat_replication_pg_wal_lsn_diff{client_addr="10.0.0.3"}'
    expect: { postgres-exporter: warning, postgres-exporter/lag: healthy, postgres-exporter/replicas: warning }
  all replicas have lost their streams:
    parameters: *usual
    remove: pg_stat_replication_pg_wal_lsn_diff
    expect: { postgres-exporter/lag: healthy, postgres-exporter/replicas: warning }
  a replica of a replica:
    parameters: *usual
    remove: 'pg_stat_replication_pg_wal_lsn_diff{client_addr="10.0.0.3"}'
    add: { 'pg_stat_replication_pg_wal_lsn_diff{job="postgres",instance="p2:9187",application_name="walreceiver",client_addr="10.0.0.3",state="streaming",server="p2:5432"}': 0 }
    expect: { postgres-exporter/replicas: healthy }
  a replica of a replica, by an exporter that does not tell how far it is:
    parameters: *usual
    remove: 'pg_stat_replication_pg_wal_lsn_diff{client_addr="10.0.0.3"}'
    add: { 'pg_stat_replication_pg_wal_lsn_diff{job="postgres",instance="p2:9187",application_name="walreceiver",client_addr="10.0.0.3",state="streaming",server="p2:5432"}': NaN }
    expect: { postgres-exporter/replicas: unknown }
  outage, two primaries:
    parameters: *usual
    set: { 'pg_replication_is_replica{instance="p2:9187"}': 0 }
    expect: { postgres-exporter/one-primary: critical }
  a failover that takes a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { pg_replication_is_replica: 1 }, expect: { postgres-exporter/one-primary: healthy } }
      - { at: 1m59s, expect: { postgres-exporter/one-primary: healthy } }
      - { at: 2m, expect: { postgres-exporter/one-primary: critical } }
  a replica is 5 s behind:
    parameters: *usual
    set: { 'pg_replication_lag_seconds{instance="p2:9187"}': 5 }
    expect: { postgres-exporter/lag: healthy }
  a replica is 5.1 s behind:
    parameters: *usual
    set: { 'pg_replication_lag_seconds{instance="p2:9187"}': 5.1 }
    expect: { postgres-exporter/lag: warning, postgres-exporter/lag/p2: warning }
  80 % of the connections:
    parameters: *usual
    set: { pg_stat_activity_count: 40 }
    expect: { postgres-exporter/connections: healthy }
  more than 80 % of the connections of one server:
    parameters: *usual
    set: { 'pg_stat_activity_count{instance="p2:9187"}': 41 }
    expect: { postgres-exporter/connections: warning, postgres-exporter/connections/p2: warning }
  all connections of one server:
    parameters: *usual
    set: { 'pg_stat_activity_count{instance="p2:9187"}': 50 }
    expect: { postgres-exporter/connections: critical }
  no connections:
    parameters: *usual
    set: { pg_stat_activity_count: 0 }
    expect: { postgres-exporter/connections/p1: healthy }
  connections that cannot be:
    parameters: *usual
    set: { pg_stat_activity_count: -1 }
    expect: { postgres-exporter/connections/p1: silent }
  a single connection is allowed, and free:
    parameters: *usual
    set: { pg_settings_max_connections: 1, pg_stat_activity_count: 0 }
    expect: { postgres-exporter/connections/p1: healthy }
  nobody may connect:
    parameters: *usual
    set: { pg_settings_max_connections: 0 }
    expect: { postgres-exporter/connections/p1: silent }
  outage, every connection that clients may have is in use:
    parameters: *usual
    set: { 'pg_stat_activity_count{instance="p1:9187",state="idle"}': 92 }
    expect: { postgres-exporter: critical, postgres-exporter/connections/p1: critical }
  the last connection that a client may have:
    parameters: *usual
    set: { 'pg_stat_activity_count{instance="p1:9187",state="idle"}': 91 }
    expect: { postgres-exporter/connections/p1: warning }
  everyday event, slots of Patroni on the replicas, which nobody reads:
    parameters: *usual
    add:
      'pg_replication_slots_slot_is_active{job="postgres",instance="p2:9187",slot_name="p1",slot_type="physical"}': 0
      'pg_replication_slots_slot_is_active{job="postgres",instance="p2:9187",slot_name="p3",slot_type="physical"}': 0
      'pg_replication_slots_slot_is_active{job="postgres",instance="p3:9187",slot_name="p1",slot_type="physical"}': 0
      'pg_replication_slots_slot_is_active{job="postgres",instance="p3:9187",slot_name="p2",slot_type="physical"}': 0
    expect: { cluster: healthy }
  everyday event, a replaced replica, of which a slot is left for half an hour:
    parameters: *usual
    steps:
      - { at: 1m, add: { 'pg_replication_slots_slot_is_active{job="postgres",instance="p1:9187",slot_name="p4",slot_type="physical"}': 0 }, expect: { cluster: healthy } }
      - { at: 32m, remove: 'pg_replication_slots_slot_is_active{slot_name="p4"}', expect: { cluster: healthy } }
      - { at: 60m, expect: { cluster: healthy } }
  everyday event, a rolling restart, each server away for 30 seconds:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'pg_up{instance="p2:9187"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m30s, set: { pg_up: 1 }, expect: { cluster: healthy } }
      - { at: 2m30s, set: { 'pg_up{instance="p1:9187"}': 0 }, remove: ['pg_replication_is_replica{instance="p1:9187"}', 'pg_scrape_collector_success{instance="p1:9187"}', pg_stat_replication_pg_wal_lsn_diff], expect: { cluster: healthy } }
      - { at: 3m, set: { pg_up: 1 }, add: { 'pg_replication_is_replica{job="postgres",instance="p1:9187"}': 0, 'pg_scrape_collector_success{job="postgres",instance="p1:9187",collector="replication"}': 1, 'pg_stat_replication_pg_wal_lsn_diff{job="postgres",instance="p1:9187",client_addr="10.0.0.2",state="streaming"}': 0, 'pg_stat_replication_pg_wal_lsn_diff{job="postgres",instance="p1:9187",client_addr="10.0.0.3",state="streaming"}': 0 }, expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  nobody reads a slot:
    parameters: *usual
    set: { 'pg_replication_slots_slot_is_active{slot_name="p3"}': 0 }
    expect: { postgres-exporter/slots: warning, postgres-exporter/slots/p1: warning }
  slots by the name of exporters before 0.20:
    parameters: *usual
    remove: pg_replication_slots_slot_is_active
    add: { 'pg_replication_slot_slot_is_active{job="postgres",instance="p1:9187",slot_name="p2"}': 0 }
    expect: { postgres-exporter/slots/p1: warning }
  slots by the older name of those exporters:
    parameters: *usual
    remove: pg_replication_slots_slot_is_active
    add: { 'pg_replication_slots_active{job="postgres",instance="p1:9187",slot_name="p2"}': 0 }
    expect: { postgres-exporter/slots/p1: warning }
  a query of one exporter fails:
    parameters: *usual
    set: { 'pg_exporter_last_scrape_error{instance="p3:9187"}': 1 }
    expect: { postgres-exporter/exporter: warning }
  a stream that is lost for a minute:
    parameters: *usual
    steps:
      - { at: 1m, remove: 'pg_stat_replication_pg_wal_lsn_diff{client_addr="10.0.0.3"}', expect: { postgres-exporter/replicas: healthy } }
      - { at: 1m59s, expect: { postgres-exporter/replicas: healthy } }
      - { at: 2m, expect: { postgres-exporter/replicas: warning } }
  trouble that stays:
    parameters: *usual
    steps:
      - at: 1m
        set: { pg_replication_lag_seconds: 600, pg_stat_activity_count: 50, pg_replication_slots_slot_is_active: 0, pg_exporter_last_scrape_error: 1 }
        expect: { postgres-exporter: healthy }
      - { at: 1m59s, expect: { postgres-exporter/lag: healthy, postgres-exporter/connections: healthy } }
      - { at: 2m, expect: { postgres-exporter/lag: warning, postgres-exporter/connections: critical, postgres-exporter/slots: healthy } }
      - { at: 30m59s, expect: { postgres-exporter/exporter: healthy } }
      - { at: 31m, expect: { postgres-exporter/exporter: warning } }
      - { at: 35m59s, expect: { postgres-exporter/slots: healthy } }
      - { at: 36m, expect: { postgres-exporter/slots: warning } }
  old rows that nobody freezes, because of a forgotten transaction:
    parameters: *usual
    set: { 'pg_database_wraparound_age_datfrozenxid_seconds{datname="app"}': 1000000001 }
    expect: { postgres-exporter: warning, postgres-exporter/transaction-ids: warning }
  half of the transaction ids:
    parameters: *usual
    set: { pg_database_wraparound_age_datfrozenxid_seconds: 1000000000 }
    expect: { postgres-exporter/transaction-ids: healthy }
  nearly all transaction ids:
    parameters: *usual
    set: { 'pg_database_wraparound_age_datfrozenxid_seconds{datname="app"}': 1999999999 }
    expect: { postgres-exporter/transaction-ids: warning }
  outage, no transaction id is left, and writes are refused:
    parameters: *usual
    set: { 'pg_database_wraparound_age_datminmxid_seconds{datname="app"}': 2000000000 }
    expect: { postgres-exporter: critical, postgres-exporter/transaction-ids: critical }
  one server alone tells that its transaction ids run out:
    parameters: *usual
    set: { 'pg_database_wraparound_age_datfrozenxid_seconds{instance="p2:9187",datname="app"}': 1500000000 }
    expect: { postgres-exporter/transaction-ids: warning }
  one server alone tells that none is left:
    parameters: *usual
    set: { 'pg_database_wraparound_age_datfrozenxid_seconds{instance="p2:9187",datname="app"}': 2100000000 }
    expect: { postgres-exporter/transaction-ids: critical }
  one of three databases has no transaction id left:
    parameters: *usual
    add: { 'pg_database_wraparound_age_datfrozenxid_seconds{job="postgres",instance="p1:9187",datname="old"}': 2100000000, 'pg_database_wraparound_age_datminmxid_seconds{job="postgres",instance="p1:9187",datname="old"}': 7 }
    expect: { postgres-exporter/transaction-ids: critical, postgres-exporter/transaction-ids/old: critical, postgres-exporter/transaction-ids/app: healthy }
  outage, replicas stream, but commits wait for a synchronous standby that is gone:
    parameters: *usual
    add:
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event="SyncRep"}': 31
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="app",state="active",backend_type="client backend",wait_event="SyncRep"}': 1
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="postgres",state="active",backend_type="client backend",wait_event="SyncRep"}': 1
    expect: { cluster: critical, postgres-exporter/commits: critical }
  a transaction of 30 seconds commits:
    parameters: *usual
    add:
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event="SyncRep"}': 30
    expect: { cluster: healthy }
  everyday event, a scrape meets the commit of a long import:
    parameters: *usual
    steps:
      - at: 1m
        add:
          'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event="SyncRep"}': 900
        expect: { cluster: healthy }
      - { at: 1m15s, remove: 'pg_stat_activity_max_tx_duration{wait_event="SyncRep"}', expect: { cluster: healthy } }
      - { at: 5m, expect: { cluster: healthy } }
  everyday event, parallel queries and autovacuum run beside 75 clients:
    parameters: *usual
    add:
      'pg_stat_activity_count{job="postgres",instance="p1:9187",datname="app",state="active",backend_type="client backend"}': 65
    expect: { cluster: healthy }
  the query for the slots fails, which last_scrape_error does not show:
    parameters: *usual
    set: { 'pg_scrape_collector_success{collector="replication_slots"}': 0 }
    remove: pg_replication_slots_slot_is_active
    expect: { cluster: warning, postgres-exporter/exporter: warning }
  the age of a waiting commit is not a number:
    parameters: *usual
    add:
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",wait_event="SyncRep"}': NaN
    expect: { postgres-exporter/commits: unknown }
  outage, the primary is read-only:
    parameters: *usual
    set: { 'pg_settings_default_transaction_read_only{instance="p1:9187"}': 1 }
    expect: { cluster: critical, postgres-exporter/writable: critical }
  everyday event, a replica is read-only by its settings:
    parameters: *usual
    set: { 'pg_settings_default_transaction_read_only{instance="p2:9187"}': 1 }
    expect: { cluster: healthy }
  an exporter without the metrics of the settings:
    parameters: *usual
    remove: pg_settings_default_transaction_read_only
    expect: { postgres-exporter/writable: healthy }
  no server reports its role:
    parameters: *usual
    remove: pg_replication_is_replica
    set: { pg_scrape_collector_success: 0 }
    expect: { postgres-exporter/one-primary: unknown, postgres-exporter/has-primary: unknown, postgres-exporter/writable: unknown }
  the exporter of the primary is dead, and the replicas replay its writes:
    parameters: *usual
    remove: '{__name__=~"pg_.+",instance="p1:9187"}'
    set: { 'up{instance="p1:9187"}': 0 }
    add: { 'pg_replication_last_replay_seconds{job="postgres",instance="p2:9187"}': 0.4, 'pg_replication_last_replay_seconds{job="postgres",instance="p3:9187"}': 0.4 }
    expect: { cluster: warning, postgres-exporter/one-primary: warning }
  the replicas replayed the last write 15 s ago:
    parameters: *usual
    remove: '{__name__=~"pg_.+",instance="p1:9187"}'
    set: { 'up{instance="p1:9187"}': 0 }
    add: { 'pg_replication_last_replay_seconds{job="postgres",instance="p2:9187"}': 15, 'pg_replication_last_replay_seconds{job="postgres",instance="p3:9187"}': 15 }
    expect: { postgres-exporter/one-primary: warning }
  outage, the primary is frozen, and the replicas replay nothing:
    parameters: *usual
    remove: '{__name__=~"pg_.+",instance="p1:9187"}'
    set: { 'up{instance="p1:9187"}': 0 }
    add: { 'pg_replication_last_replay_seconds{job="postgres",instance="p2:9187"}': 15, 'pg_replication_last_replay_seconds{job="postgres",instance="p3:9187"}': 15.5 }
    expect: { cluster: critical, postgres-exporter/one-primary: critical }
  the primary is silent, and the replicas have never replayed a write:
    parameters: *usual
    remove: '{__name__=~"pg_.+",instance="p1:9187"}'
    set: { 'up{instance="p1:9187"}': 0 }
    add: { 'pg_replication_last_replay_seconds{job="postgres",instance="p2:9187"}': 0, 'pg_replication_last_replay_seconds{job="postgres",instance="p3:9187"}': 0 }
    expect: { postgres-exporter/one-primary: critical }
  the primary has just been demoted:
    parameters: *usual
    set: { pg_replication_is_replica: 1 }
    add: { 'pg_settings_in_hot_standby{job="postgres",instance="p2:9187"}': 1, 'pg_settings_in_hot_standby{job="postgres",instance="p3:9187"}': 1, 'pg_replication_last_replay_seconds{job="postgres",instance="p2:9187"}': 0.4, 'pg_replication_last_replay_seconds{job="postgres",instance="p3:9187"}': 0.4 }
    expect: { postgres-exporter/one-primary: critical }
  two primaries, and the exporter of a third server is dead:
    parameters: *usual
    remove: '{instance="p3:9187"}'
    set: { pg_replication_is_replica: 0 }
    add: { 'pg_settings_in_hot_standby{job="postgres",instance="p1:9187"}': 0, 'pg_settings_in_hot_standby{job="postgres",instance="p2:9187"}': 1 }
    expect: { postgres-exporter/one-primary: critical }
  outage, a full primary refuses the queries of its exporter:
    parameters: *usual
    remove: ['pg_replication_is_replica{instance="p1:9187"}', 'pg_scrape_collector_success{instance="p1:9187"}']
    set: { 'pg_stat_activity_count{instance="p1:9187",state="idle"}': 92 }
    add: { 'pg_settings_in_hot_standby{job="postgres",instance="p1:9187"}': 0, 'pg_settings_in_hot_standby{job="postgres",instance="p2:9187"}': 1, 'pg_settings_in_hot_standby{job="postgres",instance="p3:9187"}': 1 }
    expect: { cluster: critical, postgres-exporter/connections: critical, postgres-exporter/one-primary: warning, postgres-exporter/has-primary: healthy }
  a server that does not report its role is a standby too:
    parameters: *usual
    remove: ['pg_replication_is_replica{instance="p1:9187"}', 'pg_scrape_collector_success{instance="p1:9187"}']
    add: { 'pg_settings_in_hot_standby{job="postgres",instance="p1:9187"}': 1, 'pg_settings_in_hot_standby{job="postgres",instance="p2:9187"}': 1, 'pg_settings_in_hot_standby{job="postgres",instance="p3:9187"}': 1 }
    expect: { postgres-exporter/one-primary: critical }
  only a replica reports its role, and no exporter reports a connection:
    parameters: *usual
    remove: ['{instance=~"p[13]:9187"}']
    set: { pg_up: 0 }
    expect: { postgres-exporter/one-primary: critical }
  a full server has a free connection at one scrape:
    parameters: *usual
    set: { pg_stat_activity_count: 50 }
    steps:
      - { at: 1m, expect: { postgres-exporter/connections: critical } }
      - { at: 2m, set: { pg_stat_activity_count: 5 }, expect: { postgres-exporter/connections: critical } }
      - { at: 2m59s, expect: { postgres-exporter/connections: critical } }
      - { at: 3m, expect: { postgres-exporter/connections: healthy } }
  the primary of a pair refuses the queries of its exporter:
    parameters: { postgres_servers: 2 }
    remove: ['{instance="p3:9187"}', 'pg_replication_is_replica{instance="p1:9187"}', 'pg_scrape_collector_success{instance="p1:9187"}']
    add: { 'pg_settings_in_hot_standby{job="postgres",instance="p2:9187"}': 1 }
    expect: { postgres-exporter/one-primary: warning }
  what if the primary of a pair is lost while it takes writes:
    parameters: { postgres_servers: 2 }
    samples: |
      up{job="postgres",instance="p1:9187"} 1
      up{job="postgres",instance="p2:9187"} 1
      pg_up{job="postgres",instance="p1:9187"} 1
      pg_up{job="postgres",instance="p2:9187"} 1
      pg_scrape_collector_success{job="postgres",instance="p1:9187",collector="replication"} 1
      pg_scrape_collector_success{job="postgres",instance="p2:9187",collector="replication"} 1
      pg_replication_is_replica{job="postgres",instance="p1:9187"} 0
      pg_replication_is_replica{job="postgres",instance="p2:9187"} 1
      pg_settings_in_hot_standby{job="postgres",instance="p1:9187"} 0
      pg_settings_in_hot_standby{job="postgres",instance="p2:9187"} 1
      pg_replication_last_replay_seconds{job="postgres",instance="p1:9187"} 0
      pg_replication_last_replay_seconds{job="postgres",instance="p2:9187"} 0.4
    without: p1
    expect: { cluster: critical, postgres-exporter/has-primary: critical }
  outage, sessions queue up behind a locked table and a locked row:
    parameters: *usual
    add:
      'pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 3
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 40
      'pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="transactionid"}': 2
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="transactionid"}': 9
      'pg_stat_activity_count{job="postgres",instance="p2:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 1
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p2:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 0
      'pg_stat_activity_count{job="postgres",instance="p3:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 1
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p3:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 0
    expect: { postgres-exporter/locks: critical }
  a few sessions have waited for a second:
    parameters: *usual
    add:
      'pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 4
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 1
    expect: { postgres-exporter/locks: warning }
  everyday event, many sessions wait briefly for a busy row:
    parameters: *usual
    add:
      'pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="tuple"}': 20
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="tuple"}': 0.9
    expect: { postgres-exporter/locks: healthy }
  everyday event, standby workers wait for an advisory lock, and an index is built concurrently:
    parameters: *usual
    add:
      'pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="advisory"}': 9
      'pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="virtualxid"}': 1
    expect: { postgres-exporter/locks: healthy }
  the age of waiting sessions cannot be used:
    parameters: *usual
    add:
      'pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 9
      'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': NaN
    expect: { postgres-exporter/locks: unknown }
  a table stays locked:
    parameters: *usual
    steps:
      - at: 1m
        add:
          'pg_stat_activity_count{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 10
          'pg_stat_activity_max_tx_duration{job="postgres",instance="p1:9187",datname="shop",state="active",backend_type="client backend",wait_event_type="Lock",wait_event="relation"}': 5
      - { at: 1m59s, expect: { postgres-exporter/locks: healthy } }
      - { at: 2m, expect: { postgres-exporter/locks: critical } }
  outage, archiving fails, and the write-ahead log piles up:
    parameters: *usual
    steps:
      - at: 0s
        add:
          'pg_settings_max_wal_size_bytes{job="postgres",instance="p1:9187"}': 1000
          'pg_settings_wal_keep_size_bytes{job="postgres",instance="p1:9187"}': 500
          'pg_wal_size_bytes{job="postgres",instance="p1:9187"}': 3500
      - { at: 20m, expect: { postgres-exporter/write-ahead-log: healthy } }
      - { at: 21m, set: { pg_wal_size_bytes: 3501 } }
      - { at: 35m59s, expect: { postgres-exporter/write-ahead-log: healthy } }
      - { at: 36m, expect: { postgres-exporter/write-ahead-log: warning } }
  everyday event, PostgreSQL 12 keeps segments for its replicas:
    parameters: *usual
    add:
      'pg_settings_max_wal_size_bytes{job="postgres",instance="p1:9187"}': 1000
      'pg_settings_wal_keep_segments{job="postgres",instance="p1:9187"}': 2
      'pg_wal_size_bytes{job="postgres",instance="p1:9187"}': 33557432
    expect: { postgres-exporter/write-ahead-log: healthy }
  the size of the write-ahead log cannot be used:
    parameters: *usual
    add: { 'pg_settings_max_wal_size_bytes{job="postgres",instance="p1:9187"}': NaN }
    expect: { postgres-exporter/write-ahead-log: unknown }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="p3:9187"}'
    expect:
      postgres-exporter/up: warning
      postgres-exporter/reachable: warning
      postgres-exporter/lag: warning
      postgres-exporter/slots: warning
      postgres-exporter/exporter: warning
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { postgres-exporter/connections: unknown }
