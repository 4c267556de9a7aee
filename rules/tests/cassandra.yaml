# Cassandra, five nodes, three replicas.
panopticon-tests: 1
rules: ../cassandra.yaml
samples: |
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c1:9500",group="request",pool="Native-Transport-Requests"} 99
  up{job="something-else",instance="o1:80"} 0
  up{job="cassandra",instance="c1:9500"} 1
  up{job="cassandra",instance="c2:9500"} 1
  up{job="cassandra",instance="c3:9500"} 1
  up{job="cassandra",instance="c4:9500"} 1
  up{job="cassandra",instance="c5:9500"} 1
  cassandra_endpoint_active{job="cassandra",instance="c1:9500",endpoint="10.0.0.1"} 1
  cassandra_endpoint_active{job="cassandra",instance="c2:9500",endpoint="10.0.0.1"} 1
  cassandra_endpoint_active{job="cassandra",instance="c3:9500",endpoint="10.0.0.1"} 1
  cassandra_endpoint_active{job="cassandra",instance="c4:9500",endpoint="10.0.0.1"} 1
  cassandra_endpoint_active{job="cassandra",instance="c5:9500",endpoint="10.0.0.1"} 1
  cassandra_endpoint_active{job="cassandra",instance="c1:9500",endpoint="10.0.0.2"} 1
  cassandra_endpoint_active{job="cassandra",instance="c2:9500",endpoint="10.0.0.2"} 1
  cassandra_endpoint_active{job="cassandra",instance="c3:9500",endpoint="10.0.0.2"} 1
  cassandra_endpoint_active{job="cassandra",instance="c4:9500",endpoint="10.0.0.2"} 1
  cassandra_endpoint_active{job="cassandra",instance="c5:9500",endpoint="10.0.0.2"} 1
  cassandra_endpoint_active{job="cassandra",instance="c1:9500",endpoint="10.0.0.3"} 1
  cassandra_endpoint_active{job="cassandra",instance="c2:9500",endpoint="10.0.0.3"} 1
  cassandra_endpoint_active{job="cassandra",instance="c3:9500",endpoint="10.0.0.3"} 1
  cassandra_endpoint_active{job="cassandra",instance="c4:9500",endpoint="10.0.0.3"} 1
  cassandra_endpoint_active{job="cassandra",instance="c5:9500",endpoint="10.0.0.3"} 1
  cassandra_endpoint_active{job="cassandra",instance="c1:9500",endpoint="10.0.0.4"} 1
  cassandra_endpoint_active{job="cassandra",instance="c2:9500",endpoint="10.0.0.4"} 1
  cassandra_endpoint_active{job="cassandra",instance="c3:9500",endpoint="10.0.0.4"} 1
  cassandra_endpoint_active{job="cassandra",instance="c4:9500",endpoint="10.0.0.4"} 1
  cassandra_endpoint_active{job="cassandra",instance="c5:9500",endpoint="10.0.0.4"} 1
  cassandra_endpoint_active{job="cassandra",instance="c1:9500",endpoint="10.0.0.5"} 1
  cassandra_endpoint_active{job="cassandra",instance="c2:9500",endpoint="10.0.0.5"} 1
  cassandra_endpoint_active{job="cassandra",instance="c3:9500",endpoint="10.0.0.5"} 1
  cassandra_endpoint_active{job="cassandra",instance="c4:9500",endpoint="10.0.0.5"} 1
  cassandra_endpoint_active{job="cassandra",instance="c5:9500",endpoint="10.0.0.5"} 1
  cassandra_table_estimated_pending_compactions{job="cassandra",instance="c1:9500",keyspace="shop",table="orders"} 2
  cassandra_table_estimated_pending_compactions{job="cassandra",instance="c1:9500",keyspace="shop",table="stock"} 0
  cassandra_commit_log_pending_tasks{job="cassandra",instance="c1:9500"} 0
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c1:9500",group="internal",pool="MemtableFlushWriter"} 0
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c1:9500",group="internal",pool="CompactionExecutor"} 0
  cassandra_table_estimated_pending_compactions{job="cassandra",instance="c2:9500",keyspace="shop",table="orders"} 2
  cassandra_table_estimated_pending_compactions{job="cassandra",instance="c2:9500",keyspace="shop",table="stock"} 0
  cassandra_commit_log_pending_tasks{job="cassandra",instance="c2:9500"} 0
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c2:9500",group="internal",pool="MemtableFlushWriter"} 0
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c2:9500",group="internal",pool="CompactionExecutor"} 0
  cassandra_table_estimated_pending_compactions{job="cassandra",instance="c3:9500",keyspace="shop",table="orders"} 2
  cassandra_table_estimated_pending_compactions{job="cassandra",instance="c3:9500",keyspace="shop",table="stock"} 0
  cassandra_commit_log_pending_tasks{job="cassandra",instance="c3:9500"} 0
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c3:9500",group="internal",pool="MemtableFlushWriter"} 0
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c3:9500",group="internal",pool="CompactionExecutor"} 0
  cassandra_table_estimated_pending_compactions{job="cassandra",instance="c4:9500",keyspace="shop",table="orders"} 2
  cassandra_table_estimated_pending_compactions{job="cassandra",instance="c4:9500",keyspace="shop",table="stock"} 0
  cassandra_commit_log_pending_tasks{job="cassandra",instance="c4:9500"} 0
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c4:9500",group="internal",pool="MemtableFlushWriter"} 0
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c4:9500",group="internal",pool="CompactionExecutor"} 0
  cassandra_table_estimated_pending_compactions{job="cassandra",instance="c5:9500",keyspace="shop",table="orders"} 2
  cassandra_table_estimated_pending_compactions{job="cassandra",instance="c5:9500",keyspace="shop",table="stock"} 0
  cassandra_commit_log_pending_tasks{job="cassandra",instance="c5:9500"} 0
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c5:9500",group="internal",pool="MemtableFlushWriter"} 0
  cassandra_thread_pool_blocked_tasks{job="cassandra",instance="c5:9500",group="internal",pool="CompactionExecutor"} 0
tests:
  all nodes work:
    parameters: &usual { cassandra_nodes: 5, cassandra_replicas: 3 }
    expect: { cluster: healthy, cassandra/up: healthy, cassandra/endpoints: healthy, cassandra/compactions: healthy, cassandra/commit-log: healthy, cassandra/blocked: healthy }
    root-causes: []
  a node is gone:
    parameters: *usual
    without: c5
    expect: { cassandra: warning, cassandra/up: warning, cassandra/endpoints: warning, cassandra/endpoints/c1: warning, cassandra/compactions: warning, cassandra/commit-log: warning, cassandra/blocked: warning }
  outage, two nodes are gone and some keys with them:
    parameters: *usual
    without: [c4, c5]
    expect: { cassandra: critical, cassandra/up: critical, cassandra/endpoints/c1: critical }
  two nodes are gone of five replicas:
    parameters: { cassandra_nodes: 5, cassandra_replicas: 5 }
    without: [c4, c5]
    expect: { cassandra: warning }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="c2:9500"}': 0 }
    expect: { cassandra/up: warning, cassandra/up/c2: critical }
  each holds one for down:
    parameters: *usual
    set: { 'cassandra_endpoint_active{endpoint="10.0.0.5"}': 0 }
    expect: { cassandra/endpoints: warning }
  outage, each node holds two for down:
    parameters: *usual
    set: { 'cassandra_endpoint_active{endpoint=~"10.0.0.[45]"}': 0 }
    expect: { cassandra/endpoints: critical }
  three nodes do not tell:
    parameters: *usual
    without: [c3, c4, c5]
    expect: { cassandra/compactions: unknown, cassandra/commit-log: unknown, cassandra/blocked: unknown }
  100 compactions wait:
    parameters: *usual
    set: { cassandra_table_estimated_pending_compactions: 100 }
    expect: { cassandra/compactions: healthy }
  101 compactions of one table wait on one node:
    parameters: *usual
    set: { 'cassandra_table_estimated_pending_compactions{instance="c2:9500",table="stock"}': 101 }
    expect: { cassandra/compactions: warning, cassandra/compactions/c2: warning }
  15 writes wait for the log:
    parameters: *usual
    set: { cassandra_commit_log_pending_tasks: 15 }
    expect: { cassandra/commit-log: healthy }
  16 writes wait for the log of one node:
    parameters: *usual
    set: { 'cassandra_commit_log_pending_tasks{instance="c2:9500"}': 16 }
    expect: { cassandra/commit-log: warning, cassandra/commit-log/c2: warning }
  15 tasks are blocked:
    parameters: *usual
    set: { cassandra_thread_pool_blocked_tasks: 15 }
    expect: { cassandra/blocked: healthy }
  16 flushes of one node are blocked:
    parameters: *usual
    set: { 'cassandra_thread_pool_blocked_tasks{instance="c2:9500",pool="MemtableFlushWriter"}': 16 }
    expect: { cassandra/blocked: warning }
  16 compactions of one node are blocked:
    parameters: *usual
    set: { 'cassandra_thread_pool_blocked_tasks{instance="c2:9500",pool="CompactionExecutor"}': 16 }
    expect: { cassandra/blocked: warning }
  trouble that stays:
    parameters: *usual
    steps:
      - at: 1m
        set: { cassandra_table_estimated_pending_compactions: 1000, cassandra_commit_log_pending_tasks: 100, cassandra_thread_pool_blocked_tasks: 100 }
        expect: { cassandra: healthy }
      - { at: 2m59s, expect: { cassandra: healthy } }
      - { at: 3m, expect: { cassandra/compactions: healthy, cassandra/commit-log: warning, cassandra/blocked: warning } }
      - { at: 1h59s, expect: { cassandra/compactions: healthy } }
      - { at: 1h1m, expect: { cassandra/compactions: warning } }
  everyday event, a node restarts:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'up{instance="c5:9500"}': 0, 'cassandra_endpoint_active{endpoint="10.0.0.5"}': 0 }, remove: '{instance="c5:9500",__name__!="up"}', expect: { cluster: healthy } }
      - { at: 2m59s, expect: { cluster: healthy } }
      - { at: 3m, expect: { cassandra/up: warning, cassandra/endpoints: warning } }
  everyday event, a node was replaced and the old one is still known:
    parameters: *usual
    add:
      'cassandra_endpoint_active{job="cassandra",instance="c1:9500",endpoint="10.0.0.9"}': 0
      'cassandra_endpoint_active{job="cassandra",instance="c2:9500",endpoint="10.0.0.9"}': 0
    expect: { cluster: healthy }
  everyday event, a node joins and compacts for half an hour:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'cassandra_table_estimated_pending_compactions{instance="c5:9500"}': 900 }, expect: { cluster: healthy } }
      - { at: 31m, expect: { cluster: healthy } }
  outage, the disk of the commit log hangs on one node:
    parameters: *usual
    set: { 'cassandra_commit_log_pending_tasks{instance="c2:9500"}': 4200 }
    expect: { cluster: warning, cassandra/commit-log/c2: warning }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="c5:9500"}'
    expect:
      cassandra/up: warning
      cassandra/endpoints: warning
      cassandra/compactions: warning
      cassandra/commit-log: warning
      cassandra/blocked: warning
