# Galera, three nodes.
panopticon-tests: 1
rules: ../galera.yaml
samples: |
  up{job="galera",instance="g1:9104"} 1
  up{job="galera",instance="g2:9104"} 1
  up{job="galera",instance="g3:9104"} 1
  mysql_up{job="galera",instance="g1:9104"} 1
  mysql_up{job="galera",instance="g2:9104"} 1
  mysql_up{job="galera",instance="g3:9104"} 1
  mysql_global_status_wsrep_cluster_status{job="galera",instance="g1:9104"} 1
  mysql_global_status_wsrep_cluster_status{job="galera",instance="g2:9104"} 1
  mysql_global_status_wsrep_cluster_status{job="galera",instance="g3:9104"} 1
  mysql_global_status_wsrep_ready{job="galera",instance="g1:9104"} 1
  mysql_global_status_wsrep_ready{job="galera",instance="g2:9104"} 1
  mysql_global_status_wsrep_ready{job="galera",instance="g3:9104"} 1
  mysql_global_status_wsrep_local_state{job="galera",instance="g1:9104"} 4
  mysql_global_status_wsrep_local_state{job="galera",instance="g2:9104"} 4
  mysql_global_status_wsrep_local_state{job="galera",instance="g3:9104"} 4
  mysql_global_status_wsrep_cluster_size{job="galera",instance="g1:9104"} 3
  mysql_global_status_wsrep_cluster_size{job="galera",instance="g2:9104"} 3
  mysql_global_status_wsrep_cluster_size{job="galera",instance="g3:9104"} 3
  mysql_global_status_wsrep_flow_control_paused{job="galera",instance="g1:9104"} 0
  mysql_global_status_wsrep_flow_control_paused{job="galera",instance="g2:9104"} 0
  mysql_global_status_wsrep_flow_control_paused{job="galera",instance="g3:9104"} 0
  mysql_global_status_wsrep_local_recv_queue{job="galera",instance="g1:9104"} 0
  mysql_global_status_wsrep_local_recv_queue{job="galera",instance="g2:9104"} 0
  mysql_global_status_wsrep_local_recv_queue{job="galera",instance="g3:9104"} 0
  mysql_global_variables_wsrep_desync{job="galera",instance="g1:9104"} 0
  mysql_global_variables_wsrep_desync{job="galera",instance="g2:9104"} 0
  mysql_global_variables_wsrep_desync{job="galera",instance="g3:9104"} 0
  mysql_global_status_threads_connected{job="galera",instance="g1:9104"} 10
  mysql_global_status_threads_connected{job="galera",instance="g2:9104"} 10
  mysql_global_status_threads_connected{job="galera",instance="g3:9104"} 10
  mysql_global_variables_max_connections{job="galera",instance="g1:9104"} 100
  mysql_global_variables_max_connections{job="galera",instance="g2:9104"} 100
  mysql_global_variables_max_connections{job="galera",instance="g3:9104"} 100
  up{job="other",instance="g2:9100"} 0
  up{job="other",instance="x:9100"} 1
  mysql_global_variables_read_only{job="galera",instance="g1:9104"} 0
  mysql_global_variables_read_only{job="galera",instance="g2:9104"} 0
  mysql_global_variables_read_only{job="galera",instance="g3:9104"} 0
tests:
  all nodes work:
    parameters: &usual { galera_nodes: 3 }
    expect: { cluster: healthy, galera/primary: healthy, galera/state: healthy, galera/members: healthy }
    root-causes: []
  a node is gone:
    parameters: *usual
    without: g3
    expect: { galera: warning, galera/one-component: healthy, galera/up: warning, galera/reachable: warning, galera/primary: warning, galera/ready: warning, galera/state: warning, galera/members: warning, galera/members/g1: warning, galera/flow-control: warning, galera/connections: warning }
  outage, two nodes are gone:
    parameters: *usual
    without: [g2, g3]
    expect: { galera: critical, galera/one-component: healthy, galera/up: critical, galera/reachable: critical, galera/primary: critical, galera/ready: critical, galera/state: critical, galera/members: critical, galera/members/g1: critical, galera/flow-control: warning, galera/connections: critical }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="g2:9104"}': 0 }
    expect: { galera/up: warning, galera/up/g2: critical }
  a node does not answer its exporter:
    parameters: *usual
    set: { 'mysql_up{instance="g2:9104"}': 0 }
    expect: { galera/reachable: warning }
  an old exporter or server that does not tell of its queue:
    parameters: *usual
    remove: mysql_global_status_wsrep_local_recv_queue
    expect: { galera: unknown, galera/flow-control: unknown }
  three of six nodes do not answer at all:
    parameters: { galera_nodes: 6 }
    expect: { galera/reachable: warning, galera/ready: warning, galera/state: warning, galera/members: warning, galera/connections: warning }
  no node answers its exporter:
    parameters: *usual
    set: { mysql_up: 0 }
    expect: { galera/reachable: critical }
  a node is outside of the primary component:
    parameters: *usual
    set: { 'mysql_global_status_wsrep_cluster_status{instance="g2:9104"}': 0, 'mysql_global_status_wsrep_ready{instance="g2:9104"}': 0 }
    expect: { galera/primary: warning, galera/ready: warning }
  one node is cut off, and knows it:
    parameters: *usual
    set: { 'mysql_global_status_wsrep_cluster_status{instance="g3:9104"}': 0, 'mysql_global_status_wsrep_ready{instance="g3:9104"}': 0, 'mysql_global_status_wsrep_cluster_size{instance="g3:9104"}': 1, 'mysql_global_status_wsrep_cluster_size{instance=~"g[12].*"}': 2 }
    expect: { galera: warning, galera/primary: warning, galera/one-component: healthy, galera/no-minority: healthy, galera/members: warning }
  outage, one node is cut off, and was bootstrapped:
    parameters: *usual
    set: { 'mysql_global_status_wsrep_cluster_size{instance="g3:9104"}': 1, 'mysql_global_status_wsrep_cluster_size{instance=~"g[12].*"}': 2 }
    expect: { galera: critical, galera/primary: healthy, galera/one-component: critical }
  two of five nodes are cut off, and were bootstrapped:
    parameters: { galera_nodes: 5 }
    add: { 'mysql_global_status_wsrep_cluster_status{job="galera",instance="g4:9104"}': 1, 'mysql_global_status_wsrep_cluster_status{job="galera",instance="g5:9104"}': 1, 'mysql_global_status_wsrep_cluster_size{job="galera",instance="g4:9104"}': 2, 'mysql_global_status_wsrep_cluster_size{job="galera",instance="g5:9104"}': 2 }
    expect: { galera/primary: healthy, galera/members: warning, galera/one-component: critical }
  one of seven nodes is cut off and was bootstrapped, and two are silent:
    parameters: { galera_nodes: 7 }
    set: { 'mysql_global_status_wsrep_cluster_size{instance=~"g[123].*"}': 6 }
    add: { 'mysql_global_status_wsrep_cluster_status{job="galera",instance="g4:9104"}': 1, 'mysql_global_status_wsrep_cluster_status{job="galera",instance="g7:9104"}': 1, 'mysql_global_status_wsrep_cluster_size{job="galera",instance="g4:9104"}': 6, 'mysql_global_status_wsrep_cluster_size{job="galera",instance="g7:9104"}': 1 }
    expect: { galera/primary: warning, galera/members: warning, galera/one-component: healthy, galera/no-minority: critical }
  one of seven nodes is cut off and knows it, and two are silent:
    parameters: { galera_nodes: 7 }
    set: { 'mysql_global_status_wsrep_cluster_size{instance=~"g[123].*"}': 6 }
    add: { 'mysql_global_status_wsrep_cluster_status{job="galera",instance="g4:9104"}': 1, 'mysql_global_status_wsrep_cluster_status{job="galera",instance="g7:9104"}': 0, 'mysql_global_status_wsrep_cluster_size{job="galera",instance="g4:9104"}': 6, 'mysql_global_status_wsrep_cluster_size{job="galera",instance="g7:9104"}': 1 }
    expect: { galera/members: warning, galera/one-component: healthy, galera/no-minority: healthy }
  a majority is left:
    parameters: { galera_nodes: 5 }
    expect: { galera/members: warning, galera/no-minority: healthy }
  two components for a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mysql_global_status_wsrep_cluster_size{instance="g3:9104"}': 1, 'mysql_global_status_wsrep_cluster_size{instance=~"g[12].*"}': 2 }, expect: { galera/one-component: healthy } }
      - { at: 1m59s, expect: { galera/one-component: healthy, galera/no-minority: healthy } }
      - { at: 2m, expect: { galera/one-component: critical, galera/no-minority: critical } }
  outage, no node is in a primary component:
    parameters: *usual
    set: { mysql_global_status_wsrep_cluster_status: 0, mysql_global_status_wsrep_ready: 0 }
    expect: { galera/primary: critical, galera/ready: critical }
  a donor:
    parameters: *usual
    set: { 'mysql_global_status_wsrep_local_state{instance="g2:9104"}': 2 }
    expect: { galera/state: warning, galera/state/g2: warning }
  all have joined, none is synced:
    parameters: *usual
    set: { mysql_global_status_wsrep_local_state: 3 }
    expect: { galera/state: warning }
  one is joining:
    parameters: *usual
    set: { 'mysql_global_status_wsrep_local_state{instance="g2:9104"}': 1 }
    expect: { galera/state: warning, galera/state/g2: critical }
  an unknown state:
    parameters: *usual
    set: { mysql_global_status_wsrep_local_state: 5 }
    expect: { galera/state: critical }
  one node has not noticed yet that the third is back:
    parameters: *usual
    set: { 'mysql_global_status_wsrep_cluster_size{instance="g2:9104"}': 2 }
    expect: { galera/members: warning }
  each sees two:
    parameters: *usual
    set: { mysql_global_status_wsrep_cluster_size: 2 }
    expect: { galera/members: warning }
  two nodes are cut off from the third, and from each other:
    parameters: *usual
    set: { 'mysql_global_status_wsrep_cluster_size{instance=~"g[23].*"}': 1 }
    expect: { galera/members: critical }
  each is alone:
    parameters: *usual
    set: { mysql_global_status_wsrep_cluster_size: 1 }
    expect: { galera/members: critical }
  a node too many:
    parameters: *usual
    set: { mysql_global_status_wsrep_cluster_size: 5 }
    expect: { galera/members: healthy }
    explains: expected value <= galera_nodes + 1
  two nodes and an arbitrator, and a node is gone:
    parameters: { galera_nodes: 2 }
    remove: '{instance="g3:9104"}'
    without: g2
    expect: { galera: warning, galera/flow-control: warning, galera/up: warning, galera/reachable: warning, galera/primary: warning, galera/ready: warning, galera/state: warning, galera/members: warning, galera/no-minority: healthy, galera/connections: warning }
  two nodes without an arbitrator, of which one was stopped:
    parameters: { galera_nodes: 2 }
    remove: ['{instance="g3:9104"}', '{instance="g2:9104"}']
    set: { mysql_global_status_wsrep_cluster_size: 1 }
    expect: { galera: warning, galera/members: warning, galera/no-minority: healthy }
  two nodes without an arbitrator, of which one crashed, and the other refuses queries:
    parameters: { galera_nodes: 2 }
    remove: ['{instance="g3:9104"}', '{instance="g2:9104"}']
    set: { mysql_global_status_wsrep_cluster_size: 1, mysql_global_status_wsrep_cluster_status: 0, mysql_global_status_wsrep_ready: 0 }
    expect: { galera: critical, galera/primary: critical, galera/ready: critical }
  outage, one slow node stalls all writes for an hour, after a month without trouble:
    parameters: *usual
    set: { 'mysql_global_status_wsrep_local_recv_queue{instance="g2:9104"}': 31, mysql_global_status_wsrep_flow_control_paused: 0.0014 }
    expect: { galera: warning, galera/flow-control: warning, galera/flow-control/g2: warning }
  everyday event, a stall of last week that is over:
    parameters: *usual
    set: { mysql_global_status_wsrep_flow_control_paused: 0.101 }
    expect: { cluster: healthy, galera/flow-control: healthy }
    explains: "expected paused <= galera_paused (galera_paused = 0.1)"
  16 write sets wait:
    parameters: *usual
    set: { mysql_global_status_wsrep_local_recv_queue: 16, mysql_global_status_wsrep_flow_control_paused: 0.1 }
    expect: { galera/flow-control: healthy }
  17 write sets wait:
    parameters: *usual
    set: { mysql_global_status_wsrep_local_recv_queue: 17 }
    expect: { galera/flow-control: warning }
  write sets that wait for a minute, after a large transaction:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'mysql_global_status_wsrep_local_recv_queue{instance="g2:9104"}': 400 }, expect: { galera: healthy } }
      - { at: 2m59s, expect: { galera: healthy } }
      - { at: 3m, expect: { galera/flow-control: warning } }
  everyday event, a backup of a desynced node:
    parameters: *usual
    set: { 'mysql_global_status_wsrep_local_state{instance="g3:9104"}': 2, 'mysql_global_variables_wsrep_desync{instance="g3:9104"}': 1, 'mysql_global_status_wsrep_local_recv_queue{instance="g3:9104"}': 90000 }
    expect: { cluster: healthy }
  a desynced node that lost its data:
    parameters: *usual
    set: { 'mysql_global_status_wsrep_local_state{instance="g3:9104"}': 1, 'mysql_global_variables_wsrep_desync{instance="g3:9104"}': 1 }
    expect: { galera/state/g3: critical }
  everyday event, a rolling restart, each node away for 50 seconds:
    parameters: *usual
    steps:
      - { at: 1m, set: &away { 'mysql_up{instance="g1:9104"}': 0, 'mysql_global_status_wsrep_ready{instance="g1:9104"}': 0, 'mysql_global_status_wsrep_cluster_status{instance="g1:9104"}': 0, 'mysql_global_status_wsrep_local_state{instance="g1:9104"}': 0, 'mysql_global_status_wsrep_cluster_size': 2 }, expect: { cluster: healthy } }
      - { at: 1m50s, set: { mysql_up: 1, mysql_global_status_wsrep_ready: 1, mysql_global_status_wsrep_cluster_status: 1, mysql_global_status_wsrep_local_state: 4, mysql_global_status_wsrep_cluster_size: 3 }, expect: { cluster: healthy } }
      - { at: 2m, set: *away, expect: { cluster: healthy } }
      - { at: 2m50s, set: { mysql_up: 1, mysql_global_status_wsrep_ready: 1, mysql_global_status_wsrep_cluster_status: 1, mysql_global_status_wsrep_local_state: 4, mysql_global_status_wsrep_cluster_size: 3 }, expect: { cluster: healthy } }
  80 % of the connections:
    parameters: *usual
    set: { mysql_global_status_threads_connected: 80 }
    expect: { galera/connections: healthy }
  81 % of the connections:
    parameters: *usual
    set: { 'mysql_global_status_threads_connected{instance="g2:9104"}': 81 }
    expect: { galera/connections: warning }
  outage, every connection of all nodes is in use, and clients are refused:
    parameters: *usual
    set: { mysql_global_status_threads_connected: 100 }
    expect: { galera: critical, galera/connections: critical }
  the last free connection:
    parameters: *usual
    set: { mysql_global_status_threads_connected: 99 }
    expect: { galera/connections: warning }
  no connection:
    parameters: *usual
    set: { mysql_global_status_threads_connected: 0 }
    expect: { galera/connections/g1: healthy }
  connections that cannot be:
    parameters: *usual
    set: { mysql_global_status_threads_connected: -1 }
    expect: { galera/connections/g1: silent }
  too many connections for long:
    parameters: *usual
    steps:
      - { at: 1m, set: { mysql_global_status_threads_connected: 100 }, expect: { galera: healthy } }
      - { at: 2m59s, expect: { galera/connections: healthy } }
      - { at: 3m, expect: { galera/connections: critical } }
  FLUSH TABLES WITH READ LOCK desyncs a node without wsrep_desync, and blocks its writes:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'mysql_global_status_wsrep_local_state{instance="g3:9104"}': 2 }
        expect: { cluster: healthy }
      - { at: 2m, expect: { cluster: warning, galera/state/g3: warning } }
  outage, all nodes are read-only:
    parameters: *usual
    set: { mysql_global_variables_read_only: 1 }
    expect: { cluster: critical, galera/writable: critical }
  everyday event, a single node takes the writes:
    parameters: *usual
    set: { 'mysql_global_variables_read_only{instance=~"g[23]:9104"}': 1 }
    expect: { cluster: healthy, galera/writable: healthy }
  no node reports whether it is read-only:
    parameters: *usual
    remove: mysql_global_variables_read_only
    expect: { galera/writable: healthy }
  no node reports whether it is ready:
    parameters: *usual
    remove: mysql_global_status_wsrep_ready
    expect: { galera/writable: unknown }
  a queue that is empty at one scrape:
    parameters: *usual
    set: { mysql_global_status_wsrep_local_recv_queue: 9000 }
    steps:
      - { at: 2m, expect: { galera/flow-control: warning } }
      - { at: 3m, set: { mysql_global_status_wsrep_local_recv_queue: 0 }, expect: { galera/flow-control: warning } }
      - { at: 3m59s, expect: { galera/flow-control: warning } }
      - { at: 4m, expect: { galera/flow-control: healthy } }
  a target of another job is down, which does not excuse read-only servers:
    parameters: *usual
    set: { mysql_global_variables_read_only: 1 }
    expect: { galera/writable: critical }
    explains: scraped = 1
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="g3:9104"}'
    expect:
      galera/up: warning
      galera/reachable: warning
      galera/primary: warning
      galera/ready: warning
      galera/state: warning
      galera/members: warning
