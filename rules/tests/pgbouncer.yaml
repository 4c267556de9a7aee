# PgBouncer, two instances with the pools of two users, as pgbouncer_exporter tells of them.
panopticon-tests: 1
rules: ../pgbouncer.yaml
samples: |
  up{job="pgbouncer",instance="b1:9127"} 1
  pgbouncer_up{job="pgbouncer",instance="b1:9127"} 1
  pgbouncer_used_clients{job="pgbouncer",instance="b1:9127"} 11
  pgbouncer_config_max_client_connections{job="pgbouncer",instance="b1:9127"} 100
  pgbouncer_databases_paused{job="pgbouncer",instance="b1:9127",name="shop",host="10.0.0.9",port="5432",database="shop",force_user="",pool_mode=""} 0
  pgbouncer_databases_paused{job="pgbouncer",instance="b1:9127",name="pgbouncer",host="10.0.0.9",port="5432",database="pgbouncer",force_user="",pool_mode=""} 0
  pgbouncer_pools_client_waiting_connections{job="pgbouncer",instance="b1:9127",database="shop",user="web"} 0
  pgbouncer_pools_server_active_connections{job="pgbouncer",instance="b1:9127",database="shop",user="web"} 3
  pgbouncer_pools_server_idle_connections{job="pgbouncer",instance="b1:9127",database="shop",user="web"} 2
  pgbouncer_pools_server_used_connections{job="pgbouncer",instance="b1:9127",database="shop",user="web"} 1
  pgbouncer_pools_client_maxwait_seconds{job="pgbouncer",instance="b1:9127",database="shop",user="web"} 0
  pgbouncer_pools_client_waiting_connections{job="pgbouncer",instance="b1:9127",database="shop",user="report"} 0
  pgbouncer_pools_server_active_connections{job="pgbouncer",instance="b1:9127",database="shop",user="report"} 0
  pgbouncer_pools_server_idle_connections{job="pgbouncer",instance="b1:9127",database="shop",user="report"} 0
  pgbouncer_pools_server_used_connections{job="pgbouncer",instance="b1:9127",database="shop",user="report"} 0
  pgbouncer_pools_client_maxwait_seconds{job="pgbouncer",instance="b1:9127",database="shop",user="report"} 0
  pgbouncer_pools_client_waiting_connections{job="pgbouncer",instance="b1:9127",database="pgbouncer",user="pgbouncer"} 0
  pgbouncer_pools_server_active_connections{job="pgbouncer",instance="b1:9127",database="pgbouncer",user="pgbouncer"} 0
  pgbouncer_pools_server_idle_connections{job="pgbouncer",instance="b1:9127",database="pgbouncer",user="pgbouncer"} 0
  pgbouncer_pools_server_used_connections{job="pgbouncer",instance="b1:9127",database="pgbouncer",user="pgbouncer"} 0
  pgbouncer_pools_client_maxwait_seconds{job="pgbouncer",instance="b1:9127",database="pgbouncer",user="pgbouncer"} 0
  up{job="pgbouncer",instance="b2:9127"} 1
  pgbouncer_up{job="pgbouncer",instance="b2:9127"} 1
  pgbouncer_used_clients{job="pgbouncer",instance="b2:9127"} 11
  pgbouncer_config_max_client_connections{job="pgbouncer",instance="b2:9127"} 100
  pgbouncer_databases_paused{job="pgbouncer",instance="b2:9127",name="shop",host="10.0.0.9",port="5432",database="shop",force_user="",pool_mode=""} 0
  pgbouncer_databases_paused{job="pgbouncer",instance="b2:9127",name="pgbouncer",host="10.0.0.9",port="5432",database="pgbouncer",force_user="",pool_mode=""} 0
  pgbouncer_pools_client_waiting_connections{job="pgbouncer",instance="b2:9127",database="shop",user="web"} 0
  pgbouncer_pools_server_active_connections{job="pgbouncer",instance="b2:9127",database="shop",user="web"} 3
  pgbouncer_pools_server_idle_connections{job="pgbouncer",instance="b2:9127",database="shop",user="web"} 2
  pgbouncer_pools_server_used_connections{job="pgbouncer",instance="b2:9127",database="shop",user="web"} 1
  pgbouncer_pools_client_maxwait_seconds{job="pgbouncer",instance="b2:9127",database="shop",user="web"} 0
  pgbouncer_pools_client_waiting_connections{job="pgbouncer",instance="b2:9127",database="shop",user="report"} 0
  pgbouncer_pools_server_active_connections{job="pgbouncer",instance="b2:9127",database="shop",user="report"} 0
  pgbouncer_pools_server_idle_connections{job="pgbouncer",instance="b2:9127",database="shop",user="report"} 0
  pgbouncer_pools_server_used_connections{job="pgbouncer",instance="b2:9127",database="shop",user="report"} 0
  pgbouncer_pools_client_maxwait_seconds{job="pgbouncer",instance="b2:9127",database="shop",user="report"} 0
  pgbouncer_pools_client_waiting_connections{job="pgbouncer",instance="b2:9127",database="pgbouncer",user="pgbouncer"} 0
  pgbouncer_pools_server_active_connections{job="pgbouncer",instance="b2:9127",database="pgbouncer",user="pgbouncer"} 0
  pgbouncer_pools_server_idle_connections{job="pgbouncer",instance="b2:9127",database="pgbouncer",user="pgbouncer"} 0
  pgbouncer_pools_server_used_connections{job="pgbouncer",instance="b2:9127",database="pgbouncer",user="pgbouncer"} 0
  pgbouncer_pools_client_maxwait_seconds{job="pgbouncer",instance="b2:9127",database="pgbouncer",user="pgbouncer"} 0
  up{job="postgres",instance="b2:9187"} 0
  pgbouncer_databases_disabled{job="pgbouncer",instance="b1:9127",name="shop",host="10.0.0.9",port="5432",database="shop",force_user="",pool_mode=""} 0
  pgbouncer_databases_disabled{job="pgbouncer",instance="b1:9127",name="pgbouncer",host="10.0.0.9",port="5432",database="pgbouncer",force_user="",pool_mode=""} 0
  pgbouncer_databases_disabled{job="pgbouncer",instance="b2:9127",name="shop",host="10.0.0.9",port="5432",database="shop",force_user="",pool_mode=""} 0
  pgbouncer_databases_disabled{job="pgbouncer",instance="b2:9127",name="pgbouncer",host="10.0.0.9",port="5432",database="pgbouncer",force_user="",pool_mode=""} 0
tests:
  both instances work:
    parameters: &usual { pgbouncer_instances: 2 }
    expect: { cluster: healthy, pgbouncer/database: healthy, pgbouncer/wait: healthy }
    root-causes: []
  outage, the database died, and clients wait in vain:
    parameters: *usual
    set: { 'pgbouncer_pools_client_waiting_connections{user="web"}': 1, 'pgbouncer_pools_server_active_connections': 0, 'pgbouncer_pools_server_idle_connections': 0, 'pgbouncer_pools_server_used_connections': 0, 'pgbouncer_pools_client_maxwait_seconds{user="web"}': 22 }
    expect: { pgbouncer: critical, pgbouncer/database: critical, pgbouncer/wait: warning }
  outage, one user may not log in to the database:
    parameters: *usual
    set: { 'pgbouncer_pools_client_waiting_connections{user="report"}': 1 }
    expect: { pgbouncer: critical, pgbouncer/database: critical }
  one instance does not reach the database:
    parameters: *usual
    set: { 'pgbouncer_pools_client_waiting_connections{instance="b2:9127",user="report"}': 1 }
    expect: { pgbouncer: warning, pgbouncer/database: warning, pgbouncer/database/b2: critical }
  one connection to the database is left:
    parameters: *usual
    set: { 'pgbouncer_pools_client_waiting_connections{user="report"}': 4, 'pgbouncer_pools_server_idle_connections{user="report"}': 1 }
    expect: { pgbouncer/database: healthy }
  long transactions keep all connections busy, and clients wait for 15 s:
    parameters: *usual
    set: { 'pgbouncer_pools_client_maxwait_seconds{user="web"}': 15 }
    expect: { pgbouncer/wait: healthy }
  clients wait for 16 s:
    parameters: *usual
    set: { 'pgbouncer_pools_client_maxwait_seconds{user="web"}': 16 }
    expect: { pgbouncer/wait: warning }
  clients wait for nearly a minute:
    parameters: *usual
    set: { 'pgbouncer_pools_client_maxwait_seconds{user="web"}': 59 }
    expect: { pgbouncer/wait: warning }
  clients wait for a minute, and are turned away soon:
    parameters: *usual
    set: { 'pgbouncer_pools_client_maxwait_seconds{user="web"}': 60 }
    expect: { pgbouncer: critical, pgbouncer/wait: critical }
  80 clients of 100:
    parameters: *usual
    set: { pgbouncer_used_clients: 80 }
    expect: { pgbouncer/clients: healthy }
  81 clients of 100:
    parameters: *usual
    set: { pgbouncer_used_clients: 81 }
    expect: { pgbouncer/clients: warning }
  one connection is free:
    parameters: *usual
    set: { 'pgbouncer_used_clients{instance="b1:9127"}': 99 }
    expect: { pgbouncer/clients: warning }
  outage, an instance refuses clients, and an exporter before 0.11 keeps one of its connections:
    parameters: *usual
    set: { 'pgbouncer_used_clients{instance="b1:9127"}': 100 }
    expect: { pgbouncer: critical, pgbouncer/clients: critical }
  outage, an instance that refuses clients:
    parameters: *usual
    set: { 'pgbouncer_used_clients{instance="b1:9127"}': 101 }
    expect: { pgbouncer: critical, pgbouncer/clients: critical, pgbouncer/clients/b1: critical }
  one of three instances refuses clients:
    parameters: { pgbouncer_instances: 3 }
    add: { 'pgbouncer_used_clients{job="pgbouncer",instance="b3:9127"}': 101, 'pgbouncer_config_max_client_connections{job="pgbouncer",instance="b3:9127"}': 100 }
    expect: { pgbouncer/clients: critical }
  an instance is gone, and clients use the other:
    parameters: *usual
    remove: '{instance="b2:9127"}'
    expect: { pgbouncer: warning, pgbouncer/up: warning, pgbouncer/reachable: warning, pgbouncer/database: warning, pgbouncer/wait: warning, pgbouncer/clients: healthy, pgbouncer/paused: warning }
  both instances are gone:
    parameters: *usual
    without: [b1, b2]
    expect: { pgbouncer: critical, pgbouncer/up: critical, pgbouncer/reachable: critical, pgbouncer/database: critical, pgbouncer/wait: critical, pgbouncer/paused: unknown }
  PgBouncer is down, and its exporters answer:
    parameters: *usual
    set: { pgbouncer_up: 0 }
    expect: { pgbouncer/up: healthy, pgbouncer/reachable: critical }
  no target answers:
    parameters: *usual
    set: { up: 0 }
    expect: { pgbouncer/up: critical }
  everyday event, a rolling restart, each instance away for 20 seconds:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'pgbouncer_up{instance="b1:9127"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m20s, set: { pgbouncer_up: 1 }, expect: { cluster: healthy } }
      - { at: 1m40s, set: { 'pgbouncer_up{instance="b2:9127"}': 0 }, expect: { cluster: healthy } }
      - { at: 2m, set: { pgbouncer_up: 1 }, expect: { cluster: healthy } }
  everyday event, a failover of the database, for which clients wait 50 seconds:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'pgbouncer_pools_client_waiting_connections{user="web"}': 40, 'pgbouncer_pools_server_active_connections{user="web"}': 0, 'pgbouncer_pools_server_idle_connections{user="web"}': 0, 'pgbouncer_pools_server_used_connections{user="web"}': 0 }, expect: { cluster: healthy } }
      - { at: 1m50s, set: { 'pgbouncer_pools_client_waiting_connections{user="web"}': 0, 'pgbouncer_pools_server_active_connections{user="web"}': 4 }, expect: { cluster: healthy } }
      - { at: 30m, expect: { cluster: healthy } }
  a database that stays away:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'pgbouncer_pools_client_waiting_connections{user="report"}': 1 }, expect: { pgbouncer: healthy } }
      - { at: 1m59s, expect: { pgbouncer: healthy } }
      - { at: 2m, expect: { pgbouncer: critical } }
  a database that is paused while it is switched:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'pgbouncer_databases_paused{name="shop"}': 1 }, expect: { pgbouncer: healthy } }
      - { at: 5m59s, expect: { pgbouncer: healthy } }
      - { at: 6m, expect: { pgbouncer: warning, pgbouncer/paused: warning } }
  everyday event, a pool that nobody uses at night:
    parameters: *usual
    set: { pgbouncer_pools_server_active_connections: 0, pgbouncer_pools_server_idle_connections: 0, pgbouncer_pools_server_used_connections: 0, pgbouncer_used_clients: 1 }
    expect: { cluster: healthy }
  outage, a database is left disabled, and no client gets as far as waiting:
    parameters: *usual
    set: { 'pgbouncer_databases_disabled{name="shop"}': 1 }
    expect: { cluster: critical, pgbouncer/disabled: critical }
  a database is disabled on one instance:
    parameters: *usual
    set: { 'pgbouncer_databases_disabled{instance="b1:9127",name="shop"}': 1 }
    expect: { cluster: warning, pgbouncer/disabled: warning }
  outage, the database refuses the password, and no client waits at one scrape:
    parameters: *usual
    set: { 'pgbouncer_pools_client_waiting_connections{user="report"}': 4, 'pgbouncer_pools_client_maxwait_seconds{user="report"}': 20 }
    steps:
      - { at: 1m, expect: &waiting { pgbouncer/database: critical, pgbouncer/wait: warning } }
      - { at: 1m15s, set: &nobody { pgbouncer_pools_client_waiting_connections: 0, pgbouncer_pools_client_maxwait_seconds: 0 }, expect: *waiting }
      - { at: 1m30s, set: { 'pgbouncer_pools_client_waiting_connections{user="report"}': 3, 'pgbouncer_pools_client_maxwait_seconds{user="report"}': 20 }, expect: *waiting }
      - { at: 3m, set: *nobody, expect: *waiting }
      - { at: 3m59s, expect: *waiting }
      - { at: 4m, expect: { cluster: healthy } }
  one instance is paused, and the other does not report:
    parameters: { pgbouncer_instances: 2 }
    remove: 'pgbouncer_databases_paused{instance="b2:9127"}'
    set: { pgbouncer_databases_paused: 1 }
    expect: { pgbouncer/paused: warning }
  no series is left:
    parameters: *usual
    remove: '{__name__=~".+"}'
    expect: { pgbouncer/clients: unknown }
