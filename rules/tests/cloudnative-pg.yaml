# A cluster of CloudNativePG with three instances, as they tell of themselves; the primary is db-1.
panopticon-tests: 1
rules: ../cloudnative-pg.yaml
samples: |
  up{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} 1
  cnpg_pg_replication_in_recovery{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} 0
  cnpg_pg_replication_is_wal_receiver_up{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} 0
  cnpg_pg_replication_lag{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} 0
  cnpg_collector_replica_mode{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} 0
  cnpg_collector_fencing_on{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} 0
  cnpg_collector_manual_switchover_required{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} 0
  cnpg_collector_nodes_used{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} 3
  cnpg_backends_total{job="cnpg",instance="10.1.0.1:9187",pod="db-1",datname="app",usename="app",application_name="",state="active"} 4
  cnpg_backends_total{job="cnpg",instance="10.1.0.1:9187",pod="db-1",datname="app",usename="app",application_name="",state="idle"} 6
  cnpg_backends_total{job="cnpg",instance="10.1.0.1:9187",pod="db-1",datname="",usename="streaming_replica",application_name="db-2",state="active"} 2
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.1:9187",pod="db-1",name="max_connections"} 100
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.1:9187",pod="db-1",name="hot_standby"} 1
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.1:9187",pod="db-1",name="default_transaction_read_only"} 0
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.1:9187",pod="db-1",name="superuser_reserved_connections"} 3
  up{job="cnpg",instance="10.1.0.2:9187",pod="db-2"} 1
  cnpg_pg_replication_in_recovery{job="cnpg",instance="10.1.0.2:9187",pod="db-2"} 1
  cnpg_pg_replication_is_wal_receiver_up{job="cnpg",instance="10.1.0.2:9187",pod="db-2"} 1
  cnpg_pg_replication_lag{job="cnpg",instance="10.1.0.2:9187",pod="db-2"} 0
  cnpg_collector_replica_mode{job="cnpg",instance="10.1.0.2:9187",pod="db-2"} 0
  cnpg_collector_fencing_on{job="cnpg",instance="10.1.0.2:9187",pod="db-2"} 0
  cnpg_collector_manual_switchover_required{job="cnpg",instance="10.1.0.2:9187",pod="db-2"} 0
  cnpg_collector_nodes_used{job="cnpg",instance="10.1.0.2:9187",pod="db-2"} 3
  cnpg_backends_total{job="cnpg",instance="10.1.0.2:9187",pod="db-2",datname="app",usename="app",application_name="",state="active"} 4
  cnpg_backends_total{job="cnpg",instance="10.1.0.2:9187",pod="db-2",datname="app",usename="app",application_name="",state="idle"} 6
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.2:9187",pod="db-2",name="max_connections"} 100
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.2:9187",pod="db-2",name="hot_standby"} 1
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.2:9187",pod="db-2",name="default_transaction_read_only"} 0
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.2:9187",pod="db-2",name="superuser_reserved_connections"} 3
  up{job="cnpg",instance="10.1.0.3:9187",pod="db-3"} 1
  cnpg_pg_replication_in_recovery{job="cnpg",instance="10.1.0.3:9187",pod="db-3"} 1
  cnpg_pg_replication_is_wal_receiver_up{job="cnpg",instance="10.1.0.3:9187",pod="db-3"} 1
  cnpg_pg_replication_lag{job="cnpg",instance="10.1.0.3:9187",pod="db-3"} 0
  cnpg_collector_replica_mode{job="cnpg",instance="10.1.0.3:9187",pod="db-3"} 0
  cnpg_collector_fencing_on{job="cnpg",instance="10.1.0.3:9187",pod="db-3"} 0
  cnpg_collector_manual_switchover_required{job="cnpg",instance="10.1.0.3:9187",pod="db-3"} 0
  cnpg_collector_nodes_used{job="cnpg",instance="10.1.0.3:9187",pod="db-3"} 3
  cnpg_backends_total{job="cnpg",instance="10.1.0.3:9187",pod="db-3",datname="app",usename="app",application_name="",state="active"} 4
  cnpg_backends_total{job="cnpg",instance="10.1.0.3:9187",pod="db-3",datname="app",usename="app",application_name="",state="idle"} 6
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.3:9187",pod="db-3",name="max_connections"} 100
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.3:9187",pod="db-3",name="hot_standby"} 1
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.3:9187",pod="db-3",name="default_transaction_read_only"} 0
  cnpg_pg_settings_setting{job="cnpg",instance="10.1.0.3:9187",pod="db-3",name="superuser_reserved_connections"} 3
  cnpg_pg_stat_archiver_last_failed_time{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} -1
  cnpg_pg_stat_archiver_last_archived_time{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} 1798000000
  up{job="other",instance="10.1.0.9:9187"} 0
  cnpg_pg_database_xid_age{job="cnpg",instance="10.1.0.1:9187",datname="app"} 150000000
  cnpg_pg_database_mxid_age{job="cnpg",instance="10.1.0.1:9187",datname="app"} 7
  cnpg_pg_database_xid_age{job="cnpg",instance="10.1.0.1:9187",datname="postgres"} 150000000
  cnpg_pg_database_mxid_age{job="cnpg",instance="10.1.0.1:9187",datname="postgres"} 7
  cnpg_pg_database_xid_age{job="cnpg",instance="10.1.0.2:9187",datname="app"} 150000000
  cnpg_pg_database_mxid_age{job="cnpg",instance="10.1.0.2:9187",datname="app"} 7
  cnpg_pg_database_xid_age{job="cnpg",instance="10.1.0.2:9187",datname="postgres"} 150000000
  cnpg_pg_database_mxid_age{job="cnpg",instance="10.1.0.2:9187",datname="postgres"} 7
  cnpg_pg_database_xid_age{job="cnpg",instance="10.1.0.3:9187",datname="app"} 150000000
  cnpg_pg_database_mxid_age{job="cnpg",instance="10.1.0.3:9187",datname="app"} 7
  cnpg_pg_database_xid_age{job="cnpg",instance="10.1.0.3:9187",datname="postgres"} 150000000
  cnpg_pg_database_mxid_age{job="cnpg",instance="10.1.0.3:9187",datname="postgres"} 7
  cnpg_pg_replication_streaming_replicas{job="cnpg",instance="10.1.0.1:9187",pod="db-1"} 2
  cnpg_pg_replication_streaming_replicas{job="cnpg",instance="10.1.0.2:9187",pod="db-2"} 0
  cnpg_pg_replication_streaming_replicas{job="cnpg",instance="10.1.0.3:9187",pod="db-3"} 0
  cnpg_collector_sync_replicas{job="cnpg",instance="10.1.0.1:9187",pod="db-1",value="observed"} 0
  cnpg_collector_sync_replicas{job="cnpg",instance="10.1.0.1:9187",pod="db-1",value="max"} 2
tests:
  all instances work:
    parameters: &usual { cnpg_instances: 3 }
    expect: { cluster: healthy, cloudnative-pg/has-primary: healthy, cloudnative-pg/one-primary: healthy, cloudnative-pg/archiving: healthy }
    root-causes: []
  outage, the primary is gone, and nobody is promoted:
    parameters: *usual
    without: 10.1.0.1
    expect: { cloudnative-pg: critical, cloudnative-pg/up: warning, cloudnative-pg/has-primary: critical, cloudnative-pg/one-primary: healthy }
  outage, PostgreSQL is down on the primary, which is fenced:
    parameters: *usual
    set: { 'cnpg_collector_fencing_on{pod="db-1"}': 1 }
    remove: ['cnpg_pg_replication_in_recovery{pod="db-1"}', 'cnpg_pg_replication_is_wal_receiver_up{pod="db-1"}', 'cnpg_pg_replication_lag{pod="db-1"}', 'cnpg_backends_total{pod="db-1"}', 'cnpg_pg_settings_setting{pod="db-1"}', cnpg_pg_stat_archiver_last_failed_time]
    expect: { cloudnative-pg: critical, cloudnative-pg/has-primary: critical, cloudnative-pg/attention: warning, cloudnative-pg/archiving: unknown }
  outage, two primaries:
    parameters: *usual
    set: { 'cnpg_pg_replication_in_recovery{pod="db-2"}': 0 }
    expect: { cloudnative-pg: critical, cloudnative-pg/one-primary: critical }
  a pair of primaries:
    parameters: { cnpg_instances: 2 }
    remove: '{pod="db-3"}'
    set: { cnpg_pg_replication_in_recovery: 0 }
    expect: { cloudnative-pg/one-primary: critical }
  a replica is gone:
    parameters: *usual
    without: 10.1.0.3
    expect: { cloudnative-pg: warning, cloudnative-pg/up: warning, cloudnative-pg/has-primary: healthy, cloudnative-pg/one-primary: healthy, cloudnative-pg/replication: warning, cloudnative-pg/lag: warning, cloudnative-pg/connections: warning, cloudnative-pg/spread: warning, cloudnative-pg/attention: warning }
  the primary alone is left, and serves:
    parameters: *usual
    remove: '{instance=~"10.1.0.[23]:9187"}'
    expect: { cloudnative-pg: warning, cloudnative-pg/up: warning, cloudnative-pg/replication: warning, cloudnative-pg/lag: warning, cloudnative-pg/spread: warning, cloudnative-pg/attention: warning }
  operators before 1.29, whose replicas tell of the archive, too:
    parameters: *usual
    add: { 'cnpg_pg_stat_archiver_last_failed_time{job="cnpg",instance="10.1.0.2:9187",pod="db-2"}': -1, 'cnpg_pg_stat_archiver_last_archived_time{job="cnpg",instance="10.1.0.2:9187",pod="db-2"}': -1 }
    set: { 'cnpg_pg_stat_archiver_last_failed_time{pod="db-1"}': 1798000002 }
    expect: { cloudnative-pg/archiving: warning }
  the replica of a pair is gone:
    parameters: { cnpg_instances: 2 }
    remove: '{instance=~"10.1.0.[23]:9187"}'
    expect: { cloudnative-pg: warning, cloudnative-pg/one-primary: healthy, cloudnative-pg/connections: healthy, cloudnative-pg/has-primary: healthy }
  all instances are gone:
    parameters: *usual
    without: [10.1.0.1, 10.1.0.2, 10.1.0.3]
    expect: { cloudnative-pg: critical, cloudnative-pg/up: critical, cloudnative-pg/has-primary: critical, cloudnative-pg/replication: critical, cloudnative-pg/lag: unknown, cloudnative-pg/synchronous: unknown, cloudnative-pg/spread: unknown, cloudnative-pg/attention: unknown }
  one instance, as many have for tests:
    parameters: { cnpg_instances: 1 }
    remove: '{pod=~"db-[23]"}'
    set: { cnpg_collector_nodes_used: 1 }
    expect: { cloudnative-pg: healthy }
  a target does not answer:
    parameters: *usual
    set: { 'up{pod="db-2"}': 0 }
    expect: { cloudnative-pg/up: warning, cloudnative-pg/up/10.1.0.2: critical }
  no target answers:
    parameters: *usual
    set: { up: 0 }
    expect: { cloudnative-pg/up: critical }
  a cluster that follows another one, and has no primary of its own:
    parameters: *usual
    set: { cnpg_collector_replica_mode: 1, cnpg_pg_replication_in_recovery: 1, cnpg_pg_replication_is_wal_receiver_up: 1 }
    expect: { cloudnative-pg: healthy }
  a replica that gets no data:
    parameters: *usual
    set: { 'cnpg_pg_replication_is_wal_receiver_up{pod="db-3"}': 0 }
    expect: { cloudnative-pg: warning, cloudnative-pg/replication: warning, cloudnative-pg/replication/10.1.0.3: warning }
  a replica is 5 minutes behind:
    parameters: *usual
    set: { 'cnpg_pg_replication_lag{pod="db-3"}': 300 }
    expect: { cloudnative-pg/lag: healthy }
  a replica is more than 5 minutes behind:
    parameters: *usual
    set: { 'cnpg_pg_replication_lag{pod="db-3"}': 301 }
    expect: { cloudnative-pg/lag: warning, cloudnative-pg/lag/10.1.0.3: warning }
  the replicas answer, but report nothing:
    parameters: *usual
    remove: '{__name__=~"cnpg_.*",pod=~"db-[23]"}'
    expect: { cloudnative-pg/lag: warning, cloudnative-pg/spread: warning, cloudnative-pg/attention: warning }
  80 % of the connections, beside those of replicas:
    parameters: *usual
    set: { 'cnpg_backends_total{state="idle"}': 76 }
    expect: { cloudnative-pg/connections: healthy }
  81 % of the connections:
    parameters: *usual
    set: { 'cnpg_backends_total{state="idle"}': 77 }
    expect: { cloudnative-pg/connections: warning }
  the last connection that a client may have:
    parameters: *usual
    set: { 'cnpg_backends_total{pod="db-1",state="idle"}': 92 }
    expect: { cloudnative-pg/connections: warning }
  outage, the primary refuses clients:
    parameters: *usual
    set: { 'cnpg_backends_total{pod="db-1",state="idle"}': 93 }
    expect: { cloudnative-pg: critical, cloudnative-pg/connections: critical }
  no connections, and connections that cannot be:
    parameters: *usual
    set: { 'cnpg_backends_total{pod="db-1"}': 0, 'cnpg_backends_total{pod="db-2"}': -1 }
    expect: { cloudnative-pg/connections/10.1.0.1: healthy, cloudnative-pg/connections/10.1.0.2: silent }
  outage, the object store has refused the log since the last success:
    parameters: *usual
    set: { cnpg_pg_stat_archiver_last_failed_time: 1798000002 }
    expect: { cloudnative-pg: warning, cloudnative-pg/archiving: warning }
  a refusal and a success within a second:
    parameters: *usual
    set: { cnpg_pg_stat_archiver_last_failed_time: 1798000001 }
    expect: { cloudnative-pg/archiving: healthy }
  all instances run on one node:
    parameters: *usual
    set: { cnpg_collector_nodes_used: 1 }
    expect: { cloudnative-pg: warning, cloudnative-pg/spread: warning }
  three instances on two nodes:
    parameters: *usual
    set: { cnpg_collector_nodes_used: 2 }
    expect: { cloudnative-pg/spread: healthy }
  an operator that may not read the nodes:
    parameters: *usual
    set: { cnpg_collector_nodes_used: -1 }
    expect: { cloudnative-pg: healthy }
  everyday event, a failover that takes 40 seconds:
    parameters: *usual
    steps:
      - { at: 1m, remove: ['cnpg_pg_replication_in_recovery{pod="db-1"}', 'cnpg_pg_replication_is_wal_receiver_up{pod="db-1"}'], set: { 'up{pod="db-1"}': 0, cnpg_pg_replication_is_wal_receiver_up: 0 }, expect: { cluster: healthy } }
      - { at: 1m40s, add: { 'cnpg_pg_replication_in_recovery{job="cnpg",instance="10.1.0.1:9187",pod="db-1"}': 1, 'cnpg_pg_replication_is_wal_receiver_up{job="cnpg",instance="10.1.0.1:9187",pod="db-1"}': 1 }, set: { up: 1, 'cnpg_pg_replication_in_recovery{pod="db-2"}': 0, 'cnpg_pg_replication_is_wal_receiver_up{pod="db-3"}': 1 }, expect: { cluster: healthy } }
      - { at: 2h, expect: { cluster: healthy } }
  a primary that stays away:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'cnpg_pg_replication_in_recovery{pod="db-1"}': 1 }, expect: { cloudnative-pg: healthy } }
      - { at: 1m59s, expect: { cloudnative-pg: healthy } }
      - { at: 2m, expect: { cloudnative-pg: critical } }
  a node is drained, and an update waits for a switchover:
    parameters: *usual
    steps:
      - { at: 1m, set: { cnpg_collector_nodes_used: 1, cnpg_collector_manual_switchover_required: 1, cnpg_pg_stat_archiver_last_failed_time: 1798000100 }, expect: { cloudnative-pg: healthy } }
      - { at: 5m59s, expect: { cloudnative-pg: healthy } }
      - { at: 6m, expect: { cloudnative-pg/archiving: warning } }
      - { at: 15m59s, expect: { cloudnative-pg/spread: healthy } }
      - { at: 16m, expect: { cloudnative-pg/spread: warning } }
      - { at: 60m59s, expect: { cloudnative-pg/attention: healthy } }
      - { at: 61m, expect: { cloudnative-pg/attention: warning } }
  old rows that nobody freezes, because of a forgotten transaction:
    parameters: *usual
    set: { 'cnpg_pg_database_xid_age{datname="app"}': 1000000001 }
    expect: { cloudnative-pg: warning, cloudnative-pg/transaction-ids: warning }
  half of the transaction ids:
    parameters: *usual
    set: { cnpg_pg_database_xid_age: 1000000000 }
    expect: { cloudnative-pg/transaction-ids: healthy }
  nearly all transaction ids:
    parameters: *usual
    set: { 'cnpg_pg_database_xid_age{datname="app"}': 1999999999 }
    expect: { cloudnative-pg/transaction-ids: warning }
  no transaction id is left, and writes are refused:
    parameters: *usual
    set: { 'cnpg_pg_database_mxid_age{datname="app"}': 2000000000 }
    expect: { cloudnative-pg: critical, cloudnative-pg/transaction-ids: critical }
  one server alone tells that its transaction ids run out:
    parameters: *usual
    set: { 'cnpg_pg_database_xid_age{instance="10.1.0.2:9187",datname="app"}': 1500000000 }
    expect: { cloudnative-pg/transaction-ids: warning }
  one server alone tells that none is left:
    parameters: *usual
    set: { 'cnpg_pg_database_xid_age{instance="10.1.0.2:9187",datname="app"}': 2100000000 }
    expect: { cloudnative-pg/transaction-ids: critical }
  one of three databases has no transaction id left:
    parameters: *usual
    add: { 'cnpg_pg_database_xid_age{job="cnpg",instance="10.1.0.1:9187",datname="old"}': 2100000000, 'cnpg_pg_database_mxid_age{job="cnpg",instance="10.1.0.1:9187",datname="old"}': 7 }
    expect: { cloudnative-pg/transaction-ids: critical, cloudnative-pg/transaction-ids/old: critical, cloudnative-pg/transaction-ids/app: healthy }
  outage, both replicas are gone, and commits wait for one of them:
    parameters: *usual
    remove: '{instance=~"10.1.0.[23]:9187"}'
    set: { 'cnpg_collector_sync_replicas{value="observed"}': 1, 'cnpg_pg_replication_streaming_replicas{pod="db-1"}': 0 }
    expect: { cluster: critical, cloudnative-pg/synchronous: critical }
  one replica is left to confirm commits:
    parameters: *usual
    remove: '{instance="10.1.0.3:9187"}'
    set: { 'cnpg_collector_sync_replicas{value="observed"}': 1, 'cnpg_pg_replication_streaming_replicas{pod="db-1"}': 1 }
    expect: { cluster: warning, cloudnative-pg/synchronous: healthy }
  everyday event, a former primary still reports the standbys that it asked for:
    parameters: *usual
    add:
      'cnpg_collector_sync_replicas{job="cnpg",instance="10.1.0.2:9187",pod="db-2",value="observed"}': 1
    expect: { cluster: healthy }
  everyday event, a supervised update waits half an hour for its switchover:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'cnpg_collector_manual_switchover_required{pod="db-1"}': 1 }, expect: { cluster: healthy } }
      - { at: 30m, expect: { cluster: healthy } }
      - { at: 31m, set: { cnpg_collector_manual_switchover_required: 0 }, expect: { cluster: healthy } }
      - { at: 2h, expect: { cluster: healthy } }
  everyday event, an upload to the object store succeeds at the second try:
    parameters: *usual
    steps:
      - { at: 1m, set: { cnpg_pg_stat_archiver_last_failed_time: 1798000300 }, expect: { cluster: healthy } }
      - { at: 2m, set: { cnpg_pg_stat_archiver_last_archived_time: 1798000360 }, expect: { cluster: healthy } }
      - { at: 10m, expect: { cluster: healthy } }
  a replica cluster has lost its source:
    parameters: *usual
    set: { cnpg_collector_replica_mode: 1, cnpg_pg_replication_in_recovery: 1 }
    expect: { cluster: warning, cloudnative-pg/replication: warning }
  a replica cluster that reads the archive:
    parameters: { cnpg_instances: 3, cnpg_from_archive: 1 }
    set: { cnpg_collector_replica_mode: 1, cnpg_pg_replication_in_recovery: 1 }
    expect: { cluster: healthy }
  a replica cluster of one instance that reads the archive:
    parameters: { cnpg_instances: 1, cnpg_from_archive: 1 }
    remove: '{instance=~"10.1.0.[23]:9187"}'
    set: { cnpg_collector_replica_mode: 1, cnpg_pg_replication_in_recovery: 1, cnpg_pg_replication_streaming_replicas: 0 }
    expect: { cluster: healthy }
  a replica cluster that reads the archive has a disconnected replica:
    parameters: { cnpg_instances: 3, cnpg_from_archive: 1 }
    set: { cnpg_collector_replica_mode: 1, cnpg_pg_replication_in_recovery: 1, 'cnpg_pg_replication_is_wal_receiver_up{pod="db-3"}': 0, 'cnpg_pg_replication_streaming_replicas{pod="db-1"}': 1 }
    expect: { cluster: warning, cloudnative-pg/replication/10.1.0.3: warning, cloudnative-pg/replication/10.1.0.1: healthy }
  monitoring queries without the settings cannot count primaries:
    parameters: *usual
    remove: cnpg_pg_settings_setting
    expect: { cloudnative-pg/one-primary: unknown }
  outage, the primary is read-only:
    parameters: *usual
    set: { 'cnpg_pg_settings_setting{pod="db-1",name="default_transaction_read_only"}': 1 }
    expect: { cluster: critical, cloudnative-pg/writable: critical }
  everyday event, a replica is read-only by its settings:
    parameters: *usual
    set: { 'cnpg_pg_settings_setting{pod="db-2",name="default_transaction_read_only"}': 1 }
    expect: { cluster: healthy, cloudnative-pg/writable: healthy }
  no instance reports its role:
    parameters: *usual
    remove: cnpg_pg_replication_in_recovery
    expect: { cloudnative-pg/writable: unknown }
  a full server has free connections at one scrape:
    parameters: *usual
    set: { cnpg_backends_total: 90000 }
    steps:
      - { at: 2m, expect: { cloudnative-pg/connections: critical } }
      - { at: 3m, set: { cnpg_backends_total: 1 }, expect: { cloudnative-pg/connections: critical } }
      - { at: 3m59s, expect: { cloudnative-pg/connections: critical } }
      - { at: 4m, expect: { cloudnative-pg/connections: healthy } }
  sessions queue up behind a lock:
    parameters: *usual
    steps:
      - { at: 0s, add: { 'cnpg_backends_waiting_total{job="cnpg",instance="10.1.0.1:9187",pod="db-1"}': 4 } }
      - { at: 5m, expect: { cloudnative-pg/locks: healthy } }
      - { at: 6m, set: { cnpg_backends_waiting_total: 5 } }
      - { at: 6m59s, expect: { cloudnative-pg/locks: healthy } }
      - { at: 7m, expect: { cloudnative-pg/locks: warning } }
  the number of waiting sessions cannot be used:
    parameters: *usual
    add: { 'cnpg_backends_waiting_total{job="cnpg",instance="10.1.0.1:9187",pod="db-1"}': NaN }
    expect: { cloudnative-pg/locks: unknown }
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { cloudnative-pg/connections: unknown }
