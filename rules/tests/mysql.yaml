# MySQL, a primary and two replicas, as mysqld_exporter 0.15 tells of them; the primary is db1.
# MariaDB reports wsrep_cluster_status without Galera, too.
panopticon-tests: 1
rules: ../mysql.yaml
samples: |
  up{job="mysql",instance="db1:9104"} 1
  mysql_up{job="mysql",instance="db1:9104"} 1
  mysql_global_variables_read_only{job="mysql",instance="db1:9104"} 0
  mysql_global_status_threads_connected{job="mysql",instance="db1:9104"} 10
  mysql_global_variables_max_connections{job="mysql",instance="db1:9104"} 100
  mysql_exporter_collector_success{job="mysql",instance="db1:9104",collector="collect.global_status"} 1
  mysql_exporter_collector_success{job="mysql",instance="db1:9104",collector="collect.slave_status"} 1
  up{job="mysql",instance="db2:9104"} 1
  mysql_up{job="mysql",instance="db2:9104"} 1
  mysql_global_variables_read_only{job="mysql",instance="db2:9104"} 1
  mysql_slave_status_slave_io_running{job="mysql",instance="db2:9104",master_host="db1",master_uuid="",channel_name="",connection_name=""} 1
  mysql_slave_status_slave_sql_running{job="mysql",instance="db2:9104",master_host="db1",master_uuid="",channel_name="",connection_name=""} 1
  mysql_slave_status_seconds_behind_master{job="mysql",instance="db2:9104",master_host="db1",master_uuid="",channel_name="",connection_name=""} 0
  mysql_slave_status_sql_delay{job="mysql",instance="db2:9104",master_host="db1",master_uuid="",channel_name="",connection_name=""} 0
  mysql_global_status_threads_connected{job="mysql",instance="db2:9104"} 10
  mysql_global_variables_max_connections{job="mysql",instance="db2:9104"} 100
  mysql_exporter_collector_success{job="mysql",instance="db2:9104",collector="collect.global_status"} 1
  mysql_exporter_collector_success{job="mysql",instance="db2:9104",collector="collect.slave_status"} 1
  up{job="mysql",instance="db3:9104"} 1
  mysql_up{job="mysql",instance="db3:9104"} 1
  mysql_global_variables_read_only{job="mysql",instance="db3:9104"} 1
  mysql_slave_status_slave_io_running{job="mysql",instance="db3:9104",master_host="db1",master_uuid="",channel_name="",connection_name=""} 1
  mysql_slave_status_slave_sql_running{job="mysql",instance="db3:9104",master_host="db1",master_uuid="",channel_name="",connection_name=""} 1
  mysql_slave_status_seconds_behind_master{job="mysql",instance="db3:9104",master_host="db1",master_uuid="",channel_name="",connection_name=""} 0
  mysql_slave_status_sql_delay{job="mysql",instance="db3:9104",master_host="db1",master_uuid="",channel_name="",connection_name=""} 0
  mysql_global_status_threads_connected{job="mysql",instance="db3:9104"} 10
  mysql_global_variables_max_connections{job="mysql",instance="db3:9104"} 100
  mysql_exporter_collector_success{job="mysql",instance="db3:9104",collector="collect.global_status"} 1
  mysql_exporter_collector_success{job="mysql",instance="db3:9104",collector="collect.slave_status"} 1
  up{job="other",instance="db2:9100"} 0
  mysql_global_status_wsrep_cluster_status{job="mysql",instance="db1:9104"} 0
tests:
  all servers work:
    parameters: &usual { mysql_servers: 3 }
    expect: { cluster: healthy, mysql/writable: healthy, mysql/one-primary: healthy, mysql/replication: healthy, mysql/lag: healthy }
    root-causes: []
  outage, the primary is dead, and its replicas do not reach it:
    parameters: *usual
    set: &dead { 'mysql_up{instance="db1:9104"}': 0, mysql_slave_status_slave_io_running: 0 }
    remove: &gone ['mysql_global_variables_read_only{instance="db1:9104"}', 'mysql_global_status_threads_connected{instance="db1:9104"}', 'mysql_global_variables_max_connections{instance="db1:9104"}', 'mysql_exporter_collector_success{instance="db1:9104"}', mysql_slave_status_seconds_behind_master]
    expect: { mysql: critical, mysql/reachable: warning, mysql/writable: critical, mysql/one-primary: healthy, mysql/replication: critical, mysql/lag: healthy }
  the primary is dead, and its replicas are not read-only:
    parameters: *usual
    set: { 'mysql_up{instance="db1:9104"}': 0, mysql_slave_status_slave_io_running: 0, mysql_global_variables_read_only: 0 }
    remove: 'mysql_global_status_threads_connected{instance="db1:9104"}'
    expect: { mysql: critical, mysql/replication: critical }
  outage, the primary turned read-only:
    parameters: *usual
    set: { mysql_global_variables_read_only: 1 }
    expect: { mysql: critical, mysql/writable: critical }
  outage, a replica stands still after a duplicate key:
    parameters: *usual
    set: { 'mysql_slave_status_slave_sql_running{instance="db2:9104"}': 0, 'mysql_global_variables_read_only{instance="db2:9104"}': 0 }
    remove: 'mysql_slave_status_seconds_behind_master{instance="db2:9104"}'
    expect: { mysql: warning, mysql/replication: warning, mysql/replication/db2: critical, mysql/lag: healthy, mysql/one-primary: healthy }
  outage, a replica was promoted, and the old primary still takes writes:
    parameters: *usual
    set: { 'mysql_global_variables_read_only{instance="db2:9104"}': 0 }
    remove: &promoted ['mysql_slave_status_slave_io_running{instance="db2:9104"}', 'mysql_slave_status_slave_sql_running{instance="db2:9104"}', 'mysql_slave_status_seconds_behind_master{instance="db2:9104"}', 'mysql_slave_status_sql_delay{instance="db2:9104"}']
    expect: { mysql: critical, mysql/one-primary: critical }
  two of two servers take writes:
    parameters: { mysql_servers: 2 }
    set: { 'mysql_global_variables_read_only{instance="db2:9104"}': 0 }
    remove: ['{instance="db3:9104"}', 'mysql_slave_status_slave_sql_running{instance="db2:9104"}']
    expect: { mysql/one-primary: critical }
  everyday event, a failover that takes 50 seconds, after which the old primary follows:
    parameters: *usual
    steps:
      - { at: 1m, set: *dead, remove: *gone, expect: { cluster: healthy } }
      - at: 1m50s
        set: { mysql_up: 1, 'mysql_global_variables_read_only{instance="db2:9104"}': 0, 'mysql_slave_status_slave_io_running{instance="db3:9104"}': 1 }
        remove: ['mysql_slave_status_slave_io_running{instance="db2:9104"}', 'mysql_slave_status_slave_sql_running{instance="db2:9104"}', mysql_slave_status_sql_delay]
        add:
          'mysql_global_variables_read_only{job="mysql",instance="db1:9104"}': 1
          'mysql_slave_status_slave_io_running{job="mysql",instance="db1:9104",master_host="db2"}': 1
          'mysql_slave_status_slave_sql_running{job="mysql",instance="db1:9104",master_host="db2"}': 1
          'mysql_slave_status_seconds_behind_master{job="mysql",instance="db1:9104",master_host="db2"}': 0
          'mysql_slave_status_seconds_behind_master{job="mysql",instance="db3:9104",master_host="db2"}': 0
          'mysql_slave_status_sql_delay{job="mysql",instance="db1:9104",master_host="db2"}': 0
          'mysql_slave_status_sql_delay{job="mysql",instance="db3:9104",master_host="db2"}': 0
          'mysql_global_status_threads_connected{job="mysql",instance="db1:9104"}': 2
          'mysql_global_variables_max_connections{job="mysql",instance="db1:9104"}': 100
        expect: { cluster: healthy }
      - { at: 30m, expect: { cluster: healthy } }
  a primary that stays away:
    parameters: *usual
    steps:
      - { at: 1m, set: *dead, remove: *gone, expect: { mysql: healthy } }
      - { at: 1m59s, expect: { mysql: healthy } }
      - { at: 2m, expect: { mysql/writable: critical, mysql/replication: healthy } }
      - { at: 2m59s, expect: { mysql/replication: healthy } }
      - { at: 3m, expect: { mysql/replication: critical } }
  everyday event, a rolling restart of the replicas, each away for 40 seconds:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mysql_up{instance="db2:9104"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m40s, set: { mysql_up: 1 }, expect: { cluster: healthy } }
      - { at: 2m, set: { 'mysql_up{instance="db3:9104"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m40s, set: { mysql_up: 1 }, expect: { cluster: healthy } }
  replicas that are not read-only:
    parameters: *usual
    set: { mysql_global_variables_read_only: 0 }
    expect: { mysql: healthy }
  two servers that follow each other, of which one takes writes:
    parameters: { mysql_servers: 2 }
    remove: '{instance="db3:9104"}'
    add:
      'mysql_slave_status_slave_io_running{job="mysql",instance="db1:9104",master_host="db2"}': 1
      'mysql_slave_status_slave_sql_running{job="mysql",instance="db1:9104",master_host="db2"}': 1
      'mysql_slave_status_seconds_behind_master{job="mysql",instance="db1:9104",master_host="db2"}': 0
      'mysql_slave_status_sql_delay{job="mysql",instance="db1:9104",master_host="db2"}': 0
    expect: { mysql: healthy }
  one server, as many have:
    parameters: { mysql_servers: 1 }
    remove: '{instance=~"db[23]:9104"}'
    expect: { mysql: healthy }
  the replica of a pair is gone:
    parameters: { mysql_servers: 2 }
    remove: '{instance=~"db[23]:9104"}'
    expect: { mysql: warning, mysql/up: warning, mysql/reachable: warning, mysql/writable: healthy, mysql/one-primary: warning, mysql/connections: healthy }
  a replica that lost its settings, and follows nobody:
    parameters: *usual
    remove: *promoted
    expect: { mysql: warning, mysql/replication: warning, mysql/replication/db2: critical, mysql/one-primary: healthy }
  a replica is down, and its exporter tells so:
    parameters: *usual
    set: { 'mysql_up{instance="db2:9104"}': 0 }
    remove: ['{instance="db2:9104",__name__!~"up|mysql_up"}']
    expect: { mysql: warning, mysql/reachable: warning, mysql/one-primary: warning, mysql/replication: warning, mysql/lag: healthy }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="db2:9104"}': 0 }
    expect: { mysql/up: warning, mysql/up/db2: critical }
  no replica follows the primary, which serves:
    parameters: *usual
    set: { mysql_slave_status_slave_io_running: 0 }
    expect: { mysql: warning, mysql/replication: warning, mysql/writable: healthy }
  MySQL 8.4, which says replica and source:
    parameters: { mysql_servers: 2 }
    remove: ['{instance="db3:9104"}', 'mysql_slave_status_slave_io_running{instance="db2:9104"}', 'mysql_slave_status_slave_sql_running{instance="db2:9104"}', 'mysql_slave_status_seconds_behind_master{instance="db2:9104"}', 'mysql_slave_status_sql_delay{instance="db2:9104"}']
    add:
      'mysql_slave_status_replica_io_running{job="mysql",instance="db2:9104",master_host="db1",channel_name=""}': 1
      'mysql_slave_status_replica_sql_running{job="mysql",instance="db2:9104",master_host="db1",channel_name=""}': 1
      'mysql_slave_status_seconds_behind_source{job="mysql",instance="db2:9104",master_host="db1",channel_name=""}': 31
      'mysql_slave_status_sql_delay{job="mysql",instance="db2:9104",master_host="db1",channel_name=""}': 0
    expect: { mysql/replication: healthy, mysql/lag: warning, mysql/one-primary: healthy }
  a replica of two sources, of which one is not reached:
    parameters: *usual
    add:
      'mysql_slave_status_slave_io_running{job="mysql",instance="db2:9104",master_host="other",connection_name="b"}': 0
      'mysql_slave_status_slave_sql_running{job="mysql",instance="db2:9104",master_host="other",connection_name="b"}': 1
    expect: { mysql/replication: warning, mysql/replication/db2: critical }
  a replica is 30 s behind:
    parameters: *usual
    set: { 'mysql_slave_status_seconds_behind_master{instance="db2:9104"}': 30 }
    expect: { mysql/lag: healthy }
  a replica is 31 s behind:
    parameters: *usual
    set: { 'mysql_slave_status_seconds_behind_master{instance="db2:9104"}': 31 }
    expect: { mysql/lag: warning, mysql/lag/db2: warning }
  everyday event, a replica that is an hour behind on purpose:
    parameters: *usual
    set: { 'mysql_slave_status_seconds_behind_master{instance="db3:9104"}': 3610, 'mysql_slave_status_sql_delay{instance="db3:9104"}': 3600 }
    expect: { cluster: healthy }
  80 % of the connections:
    parameters: *usual
    set: { mysql_global_status_threads_connected: 80 }
    expect: { mysql/connections: healthy }
  81 % of the connections of one server:
    parameters: *usual
    set: { 'mysql_global_status_threads_connected{instance="db2:9104"}': 81 }
    expect: { mysql/connections: warning }
  the last free connection:
    parameters: *usual
    set: { 'mysql_global_status_threads_connected{instance="db1:9104"}': 99 }
    expect: { mysql/connections: warning }
  outage, a server that refuses clients:
    parameters: *usual
    set: { 'mysql_global_status_threads_connected{instance="db1:9104"}': 100 }
    expect: { mysql: critical, mysql/connections: critical, mysql/connections/db1: critical }
  no connections, and connections that cannot be:
    parameters: *usual
    set: { 'mysql_global_status_threads_connected{instance="db1:9104"}': 0, 'mysql_global_status_threads_connected{instance="db2:9104"}': -1 }
    expect: { mysql/connections/db1: healthy, mysql/connections/db2: silent }
  an exporter that may not see the replication of MariaDB:
    parameters: *usual
    set: { 'mysql_exporter_collector_success{instance="db2:9104",collector="collect.slave_status"}': 0 }
    remove: *promoted
    expect: { mysql: warning, mysql/exporter: warning, mysql/replication: warning, mysql/one-primary: healthy }
  exporters before 0.15, which do not tell of their collectors:
    parameters: *usual
    remove: mysql_exporter_collector_success
    expect: { mysql: healthy }
  the primary alone is left, and serves:
    parameters: *usual
    without: [db2, db3]
    expect: { mysql/writable: healthy, mysql/replication: warning, mysql/lag: warning, mysql/exporter: warning }
  all servers are gone:
    parameters: *usual
    without: [db1, db2, db3]
    expect: { mysql: critical, mysql/up: critical, mysql/reachable: critical, mysql/writable: critical, mysql/replication: critical, mysql/lag: unknown }
  a large transaction, and a crowd of clients, for two minutes:
    parameters: *usual
    steps:
      - { at: 1m, set: { mysql_slave_status_seconds_behind_master: 100, mysql_global_status_threads_connected: 100, mysql_exporter_collector_success: 0 }, expect: { mysql: healthy } }
      - { at: 2m59s, expect: { mysql: healthy } }
      - { at: 3m, expect: { mysql/lag: warning, mysql/connections: critical, mysql/exporter: healthy } }
      - { at: 10m59s, expect: { mysql/exporter: healthy } }
      - { at: 11m, expect: { mysql/exporter: warning } }
  outage, the primary of MariaDB 12 is read-only by NO_LOCK, a value that the exporter drops:
    parameters: *usual
    remove: 'mysql_global_variables_read_only{instance="db1:9104"}'
    expect: { cluster: critical, mysql/writable: critical }
  replicas of MariaDB 12 that are read-only by NO_LOCK:
    parameters: *usual
    remove: 'mysql_global_variables_read_only{instance=~"db[23]:9104"}'
    expect: { cluster: healthy }
  outage, a single server is down:
    parameters: { mysql_servers: 1 }
    remove: ['{instance=~"db[23]:9104"}', '{instance="db1:9104",__name__!~"up|mysql_up"}']
    set: { mysql_up: 0 }
    expect: { cluster: critical, mysql/writable: critical }
  outage, the primary of MariaDB is read-only, and its replicas are not:
    parameters: *usual
    set: { 'mysql_global_variables_read_only{instance="db1:9104"}': 1, 'mysql_global_variables_read_only{instance!="db1:9104"}': 0 }
    add:
      'mysql_global_status_slaves_connected{job="mysql",instance="db1:9104"}': 2
      'mysql_global_status_slaves_connected{job="mysql",instance="db2:9104"}': 0
      'mysql_global_status_slaves_connected{job="mysql",instance="db3:9104"}': 0
    expect: { cluster: critical, mysql/read-only: critical }
  outage, the primary of MySQL is read-only, and lists its writable replicas:
    parameters: *usual
    set: { 'mysql_global_variables_read_only{instance="db1:9104"}': 1, 'mysql_global_variables_read_only{instance!="db1:9104"}': 0 }
    add:
      'mysql_heartbeat_mysql_slave_hosts_info{job="mysql",instance="db1:9104",server_id="2"}': 1
      'mysql_heartbeat_mysql_slave_hosts_info{job="mysql",instance="db1:9104",server_id="3"}': 1
    expect: { cluster: critical, mysql/read-only: critical }
  a read-only replica that feeds another one:
    parameters: *usual
    add:
      'mysql_global_status_slaves_connected{job="mysql",instance="db1:9104"}': 1
      'mysql_global_status_slaves_connected{job="mysql",instance="db2:9104"}': 1
      'mysql_global_status_slaves_connected{job="mysql",instance="db3:9104"}': 0
    expect: { cluster: healthy }
  a stopped replica that feeds another one is no primary:
    parameters: *usual
    add:
      'mysql_global_status_slaves_connected{job="mysql",instance="db1:9104"}': 1
      'mysql_global_status_slaves_connected{job="mysql",instance="db2:9104"}': 1
      'mysql_global_status_slaves_connected{job="mysql",instance="db3:9104"}': 0
    set: { 'mysql_slave_status_slave_sql_running{instance="db2:9104"}': 0 }
    expect: { cluster: warning, mysql/read-only: healthy }
  a replica that lost its settings is no primary:
    parameters: *usual
    add:
      'mysql_global_status_slaves_connected{job="mysql",instance="db1:9104"}': 1
      'mysql_global_status_slaves_connected{job="mysql",instance="db2:9104"}': 0
      'mysql_global_status_slaves_connected{job="mysql",instance="db3:9104"}': 0
    remove: *promoted
    expect: { cluster: warning, mysql/read-only: healthy }
  a replica of MariaDB is gone:
    parameters: *usual
    add:
      'mysql_global_status_slaves_connected{job="mysql",instance="db1:9104"}': 1
      'mysql_global_status_slaves_connected{job="mysql",instance="db2:9104"}': 0
      'mysql_global_status_slaves_connected{job="mysql",instance="db3:9104"}': 0
    steps:
      - { at: 1m, without: db3, expect: { cluster: healthy } }
      - { at: 2m, expect: { cluster: warning, mysql/read-only: warning } }
  a full server has free connections at one scrape:
    parameters: *usual
    set: { mysql_global_status_threads_connected: 90000 }
    steps:
      - { at: 2m, expect: { mysql/connections: critical } }
      - { at: 3m, set: { mysql_global_status_threads_connected: 1 }, expect: { mysql/connections: critical } }
      - { at: 3m59s, expect: { mysql/connections: critical } }
      - { at: 4m, expect: { mysql/connections: healthy } }
  a target of another job is down, which does not excuse read-only servers:
    parameters: *usual
    set: { mysql_global_variables_read_only: 1 }
    expect: { mysql/writable: critical }
    explains: scraped = 1
  a replica follows a second source with a delay:
    parameters: *usual
    set: { 'mysql_slave_status_seconds_behind_master{instance="db2:9104"}': 0 }
    add:
      'mysql_slave_status_seconds_behind_master{job="mysql",instance="db2:9104",master_host="archive",channel_name="late"}': 3610
      'mysql_slave_status_sql_delay{job="mysql",instance="db2:9104",master_host="archive",channel_name="late"}': 3600
    expect: { mysql/lag/db2: healthy }
  the delay of one source does not excuse the lag of another:
    parameters: *usual
    set: { 'mysql_slave_status_seconds_behind_master{instance="db2:9104"}': 31 }
    add:
      'mysql_slave_status_seconds_behind_master{job="mysql",instance="db2:9104",master_host="archive",channel_name="late"}': 3610
      'mysql_slave_status_sql_delay{job="mysql",instance="db2:9104",master_host="archive",channel_name="late"}': 3600
    expect: { mysql/lag/db2: warning }
  five statements wait for a row, which may only be busy:
    parameters: *usual
    add:
      'mysql_global_status_threads_running{job="mysql",instance="db1:9104"}': 10
      'mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db1:9104"}': 5
      'mysql_global_status_threads_running{job="mysql",instance="db2:9104"}': 2
      'mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db2:9104"}': 0
      'mysql_global_status_threads_running{job="mysql",instance="db3:9104"}': 2
      'mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db3:9104"}': 0
    expect: { mysql/locks: warning }
  outage, statements wait for locked tables:
    parameters: *usual
    add:
      'mysql_global_status_threads_running{job="mysql",instance="db1:9104"}': 9
      'mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db1:9104"}': 0
      'mysql_info_schema_processlist_threads{job="mysql",instance="db1:9104",command="query",state="waiting_for_table_metadata_lock"}': 3
      'mysql_info_schema_processlist_threads{job="mysql",instance="db1:9104",command="query",state="waiting_for_table_level_lock"}': 2
    expect: { mysql/locks: critical }
  some statements wait for a table, and another one for a row:
    parameters: *usual
    add:
      'mysql_global_status_threads_running{job="mysql",instance="db1:9104"}': 11
      'mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db1:9104"}': 1
      'mysql_info_schema_processlist_threads{job="mysql",instance="db1:9104",command="query",state="waiting_for_table_metadata_lock"}': 4
    expect: { mysql/locks: warning }
  everyday event, a few statements wait for a lock:
    parameters: *usual
    add:
      'mysql_global_status_threads_running{job="mysql",instance="db1:9104"}': 5
      'mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db1:9104"}': 4
    expect: { mysql/locks: healthy }
  everyday event, the count of row locks has drifted:
    parameters: *usual
    add:
      'mysql_global_status_threads_running{job="mysql",instance="db1:9104"}': 2
      'mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db1:9104"}': 700
    expect: { mysql/locks: healthy }
  the number of running statements cannot be used:
    parameters: *usual
    add:
      'mysql_global_status_threads_running{job="mysql",instance="db1:9104"}': NaN
      'mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db1:9104"}': 0
    expect: { mysql/locks: unknown }
  a row stays locked:
    parameters: *usual
    steps:
      - at: 1m
        add:
          'mysql_global_status_threads_running{job="mysql",instance="db1:9104"}': 10
          'mysql_global_status_innodb_row_lock_current_waits{job="mysql",instance="db1:9104"}': 9
      - { at: 1m59s, expect: { mysql/locks: healthy } }
      - { at: 2m, expect: { mysql/locks: warning } }
  outage, the primary is out of connections, and refuses its exporter too:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mysql_up{instance="db1:9104"}': 0 }, remove: *gone }
      - { at: 1m59s, expect: { mysql/refusing: healthy } }
      - { at: 2m, expect: { mysql/refusing: critical }, explains: refuses new connections }
  a primary that its replicas have lost is not said to refuse connections:
    parameters: *usual
    set: *dead
    remove: *gone
    expect: { mysql/refusing: healthy, mysql/writable: critical }
  a replica that is down says nothing of the primary's connections:
    parameters: *usual
    set: { 'mysql_up{instance="db2:9104"}': 0 }
    expect: { mysql/refusing: healthy }
  a read-only primary is not said to refuse connections:
    parameters: *usual
    set: { mysql_global_variables_read_only: 1 }
    expect: { mysql/refusing: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="db3:9104"}'
    expect:
      mysql/up: warning
      mysql/reachable: warning
      mysql/one-primary: warning
      mysql/replication: warning
      mysql/lag: warning
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { mysql/connections: unknown }
