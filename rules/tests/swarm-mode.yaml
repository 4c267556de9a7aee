# Docker in swarm mode, three managers and two workers; the leader is d1. A replaced node is still listed as down.
panopticon-tests: 1
rules: ../swarm-mode.yaml
samples: |
  swarm_node_info{job="docker",instance="d1:9323",swarm_id="w8x",node_id="n1"} 1
  up{job="docker",instance="d1:9323"} 1
  up{job="docker",instance="d2:9323"} 1
  up{job="docker",instance="d3:9323"} 1
  up{job="docker",instance="d4:9323"} 1
  up{job="docker",instance="d5:9323"} 1
  swarm_node_manager{job="docker",instance="d1:9323"} 1
  swarm_node_manager{job="docker",instance="d2:9323"} 1
  swarm_node_manager{job="docker",instance="d3:9323"} 1
  swarm_node_manager{job="docker",instance="d4:9323"} 0
  swarm_node_manager{job="docker",instance="d5:9323"} 0
  swarm_manager_leader{job="docker",instance="d1:9323"} 1
  swarm_manager_leader{job="docker",instance="d2:9323"} 0
  swarm_manager_leader{job="docker",instance="d3:9323"} 0
  swarm_manager_leader{job="docker",instance="d4:9323"} 0
  swarm_manager_leader{job="docker",instance="d5:9323"} 0
  swarm_manager_nodes{job="docker",instance="d1:9323",state="ready"} 5
  swarm_manager_nodes{job="docker",instance="d1:9323",state="unknown"} 0
  swarm_manager_nodes{job="docker",instance="d1:9323",state="down"} 1
  swarm_manager_nodes{job="docker",instance="d2:9323",state="unknown"} 0
  swarm_manager_nodes{job="docker",instance="d2:9323",state="ready"} 5
  swarm_manager_nodes{job="docker",instance="d3:9323",state="ready"} 5
  swarm_manager_nodes{job="docker",instance="d4:9323",state="ready"} 0
  swarm_manager_nodes{job="docker",instance="d5:9323",state="ready"} 0
  swarm_manager_tasks_total{job="docker",instance="d1:9323",state="pending"} 0
  swarm_manager_tasks_total{job="docker",instance="d2:9323",state="pending"} 0
  swarm_manager_tasks_total{job="docker",instance="d3:9323",state="pending"} 0
  swarm_manager_tasks_total{job="docker",instance="d4:9323",state="pending"} 0
  swarm_manager_tasks_total{job="docker",instance="d5:9323",state="pending"} 0
  swarm_manager_tasks_total{job="docker",instance="d1:9323",state="running"} 12
tests:
  all nodes work:
    parameters: &usual { swarm_managers: 3, swarm_nodes: 5 }
    expect: { cluster: healthy, swarm-mode/managers: healthy, swarm-mode/one-leader: healthy, swarm-mode/nodes: healthy, swarm-mode/pending: healthy }
    root-causes: []
  outage, a worker is gone:
    parameters: *usual
    without: d5
    set: { 'swarm_manager_nodes{instance="d1:9323",state="ready"}': 4 }
    expect: { swarm-mode: warning, swarm-mode/up: warning, swarm-mode/managers: healthy, swarm-mode/one-leader: healthy, swarm-mode/nodes: warning }
  a manager is gone:
    parameters: *usual
    without: d3
    expect: { swarm-mode: warning, swarm-mode/managers: warning, swarm-mode/one-leader: healthy }
  outage, two managers are gone:
    parameters: *usual
    without: [d1, d3]
    expect: { swarm-mode: critical, swarm-mode/up: warning, swarm-mode/managers: critical, swarm-mode/one-leader: critical, swarm-mode/nodes: critical }
  three nodes are gone:
    parameters: *usual
    without: [d3, d4, d5]
    set: { 'swarm_manager_nodes{instance="d1:9323",state="ready"}': 2 }
    expect: { swarm-mode: critical, swarm-mode/up: critical, swarm-mode/managers: warning, swarm-mode/nodes: critical }
  all nodes are gone:
    parameters: *usual
    without: [d1, d2, d3, d4, d5]
    expect: { swarm-mode: critical, swarm-mode/managers: critical, swarm-mode/one-leader: critical, swarm-mode/nodes: critical, swarm-mode/pending: unknown }
  a target does not answer:
    parameters: *usual
    set: { 'up{instance="d2:9323"}': 0 }
    expect: { swarm-mode/up: warning, swarm-mode/up/d2: critical }
  a manager too many:
    parameters: *usual
    set: { 'swarm_node_manager{instance="d4:9323"}': 1 }
    expect: { swarm-mode/managers: healthy }
    explains: expected value <= swarm_managers
  the leader does not tell its metrics, which none can tell from no leader:
    parameters: *usual
    without: d1
    expect: { swarm-mode: critical, swarm-mode/up: warning, swarm-mode/managers: warning, swarm-mode/one-leader: critical, swarm-mode/nodes: critical }
  two leaders:
    parameters: *usual
    set: { 'swarm_manager_leader{instance="d2:9323"}': 1 }
    expect: { swarm-mode/one-leader: critical }
  an election that takes a minute:
    parameters: *usual
    steps:
      - { at: 1m, set: { swarm_manager_leader: 0 }, expect: { swarm-mode/one-leader: healthy } }
      - { at: 1m59s, expect: { swarm-mode/one-leader: healthy } }
      - { at: 2m, expect: { swarm-mode/one-leader: critical } }
  a new leader waits for the nodes to register again, as in each rolling upgrade:
    parameters: *usual
    steps:
      - at: 15s
        set:
          'swarm_manager_leader{instance="d1:9323"}': 0
          'swarm_manager_leader{instance="d2:9323"}': 1
          'swarm_manager_nodes{instance="d2:9323",state="ready"}': 0
          'swarm_manager_nodes{instance="d2:9323",state="unknown"}': 5
        expect: { cluster: healthy }
      - { at: 80s, expect: { swarm-mode/nodes: warning, swarm-mode: warning } }
      - at: 2m
        set: { 'swarm_manager_nodes{instance="d2:9323",state="ready"}': 5, 'swarm_manager_nodes{instance="d2:9323",state="unknown"}': 0 }
        expect: { cluster: healthy }
  outage, a new leader finds most nodes down:
    parameters: *usual
    set:
      'swarm_manager_leader{instance="d1:9323"}': 0
      'swarm_manager_leader{instance="d2:9323"}': 1
      'swarm_manager_nodes{instance="d2:9323",state="ready"}': 2
    expect: { swarm-mode/nodes: critical }
  everyday event, an engine restarts:
    parameters: *usual
    steps:
      - { at: 15s, set: { 'up{instance="d3:9323"}': 0 }, remove: ['{__name__!="up",instance="d3:9323"}'], expect: { cluster: healthy } }
      - { at: 74s, expect: { cluster: healthy } }
      - { at: 75s, expect: { swarm-mode: warning, swarm-mode/up: warning, swarm-mode/managers: warning } }
  the copy of a follower does not count:
    parameters: *usual
    set: { 'swarm_manager_nodes{instance="d1:9323",state="ready"}': 4, 'swarm_manager_tasks_total{instance="d1:9323"}': 2 }
    expect: { swarm-mode/nodes: warning, swarm-mode/pending: warning }
  three of five are ready:
    parameters: *usual
    set: { 'swarm_manager_nodes{instance="d1:9323",state="ready"}': 3 }
    expect: { swarm-mode/nodes: warning }
  two of five are ready:
    parameters: *usual
    set: { 'swarm_manager_nodes{instance="d1:9323",state="ready"}': 2 }
    expect: { swarm-mode/nodes: critical }
  nobody leads, and three were ready:
    parameters: *usual
    set: { swarm_manager_leader: 0, 'swarm_manager_nodes{instance="d1:9323",state="ready"}': 3 }
    expect: { swarm-mode/nodes: critical }
  a task waits:
    parameters: *usual
    set: { 'swarm_manager_tasks_total{instance="d1:9323"}': 1 }
    expect: { swarm-mode/pending: warning, swarm-mode/pending/d2: warning }
  outage, no node meets the constraints of a task:
    parameters: *usual
    steps:
      - { at: 1m, set: { 'swarm_manager_tasks_total{instance="d1:9323"}': 1 }, expect: { swarm-mode/pending: healthy } }
      - { at: 5m59s, expect: { swarm-mode/pending: healthy } }
      - { at: 6m, expect: { swarm-mode/pending: warning } }
  everyday event, another manager takes the lead:
    parameters: *usual
    steps:
      - { at: 15s, set: { swarm_manager_leader: 0 }, expect: { cluster: healthy } }
      - { at: 30s, set: { 'swarm_manager_leader{instance="d2:9323"}': 1 }, expect: { cluster: healthy } }
      - { at: 6m, expect: { cluster: healthy } }
  everyday event, new tasks wait until an update has stopped the old ones:
    parameters: *usual
    steps:
      - at: 1m
        set: { 'swarm_manager_tasks_total{state="pending",instance=~"d[123]:9323"}': 2 }
        expect: { cluster: healthy }
      - { at: 3m, set: { 'swarm_manager_tasks_total{state="pending"}': 0 }, expect: { cluster: healthy } }
      - { at: 7m, expect: { cluster: healthy } }
  two nodes have registered with a new leader, and one may still do so:
    parameters: *usual
    set:
      'swarm_manager_nodes{instance="d1:9323",state="ready"}': 2
      'swarm_manager_nodes{instance="d1:9323",state="unknown"}': 1
    expect: { swarm-mode/nodes: warning }
  without a leader, no task is placed:
    parameters: *usual
    set: { swarm_manager_leader: 0 }
    expect: { swarm-mode/pending: warning, cluster: critical }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="d5:9323"}'
    expect: { swarm-mode/up: warning }
