# Consul, three servers.
panopticon-tests: 1
rules: ../swarm-cluster.yaml
given: ../../samples/lab/healthy
tests:
  consul/up on all but one node:
    set:
      'up{job="consul",instance="node1:9107"}': 0
    expect:
      consul/up: warning
      consul/up/node1: critical
      consul/up/node2: healthy
  consul/up on one node only:
    set:
      'up{job="consul",instance="node1:9107"}': 0
      'up{job="consul",instance="node2:9107"}': 0
    expect:
      consul/up: critical
  consul/reachable on all but one node:
    set:
      'consul_up{instance="node1:9107"}': 0
    expect:
      consul/reachable: warning
      consul/reachable/node1: critical
      consul/reachable/node2: healthy
  consul/reachable on one node only:
    set:
      'consul_up{instance="node1:9107"}': 0
      'consul_up{instance="node2:9107"}': 0
    expect:
      consul/reachable: critical
  consul/raft-leader on all but one node:
    set:
      'consul_raft_leader{instance="node1:9107"}': 0
    expect:
      consul/raft-leader: warning
      consul/raft-leader/node1: critical
      consul/raft-leader/node2: healthy
  consul/raft-leader on one node only:
    set:
      'consul_raft_leader{instance="node1:9107"}': 0
      'consul_raft_leader{instance="node2:9107"}': 0
    expect:
      consul/raft-leader: critical
  consul/raft-peers counts 2 on one node:
    set:
      'consul_raft_peers{instance="node1:9107"}': 2
    expect:
      consul/raft-peers/node1: warning
  consul/raft-peers counts 1 on one node:
    set:
      'consul_raft_peers{instance="node1:9107"}': 1
    expect:
      consul/raft-peers/node1: critical
  consul/raft-peers counts the most that is plausible:
    set:
      'consul_raft_peers{instance="node1:9107"}': 1000000000
    expect:
      consul/raft-peers/node1: healthy
  consul/raft-peers counts more than is plausible:
    set:
      'consul_raft_peers{instance="node1:9107"}': 1000000001
    expect:
      consul/raft-peers/node1: silent
  consul/raft-peers lacks one on all nodes:
    set:
      'consul_raft_peers': 2
    expect:
      consul/raft-peers: warning
  consul/raft-peers lacks two on all nodes:
    set:
      'consul_raft_peers': 1
    expect:
      consul/raft-peers: critical
  consul/serf-members counts 2 on one node:
    set:
      'consul_serf_lan_members{instance="node1:9107"}': 2
    expect:
      consul/serf-members/node1: warning
  consul/serf-members counts 1 on one node:
    set:
      'consul_serf_lan_members{instance="node1:9107"}': 1
    expect:
      consul/serf-members/node1: critical
  consul/serf-members counts the most that is plausible:
    set:
      'consul_serf_lan_members{instance="node1:9107"}': 1000000000
    expect:
      consul/serf-members/node1: healthy
  consul/serf-members counts more than is plausible:
    set:
      'consul_serf_lan_members{instance="node1:9107"}': 1000000001
    expect:
      consul/serf-members/node1: silent
  consul/serf-members lacks one on all nodes:
    set:
      'consul_serf_lan_members': 2
    expect:
      consul/serf-members: warning
  consul/serf-members lacks two on all nodes:
    set:
      'consul_serf_lan_members': 1
    expect:
      consul/serf-members: critical
  one node fails its health check:
    set:
      'consul_health_node_status{status="passing",node="node3"}': 0
    expect:
      consul/node-health: warning
      consul/node-health/node3: critical
      consul: warning
      docker-swarm: warning
      application: healthy
  outage, two nodes fail their health check:
    set:
      'consul_health_node_status{status="passing",node="node2"}': 0
      'consul_health_node_status{status="passing",node="node3"}': 0
    expect:
      consul/node-health: critical
  everyday event, clients beside the servers are switched off for the night:
    add:
      'consul_health_node_status{check="serfHealth",node="app1",status="passing",instance="node1:9107",job="consul"}': 0
      'consul_health_node_status{check="serfHealth",node="app2",status="passing",instance="node1:9107",job="consul"}': 0
    expect: { consul/node-health: healthy, cluster: healthy }
  the answer on the leader fails:
    fail: { consul_raft_leader: timeout after 10s }
    expect: { consul: unknown, consul/raft-leader: unknown, docker-swarm: unknown, weave-net: warning }
    root-causes: [source]
    explains: timeout after 10s
  outage, all servers answer, but none sees a leader:
    set: { consul_raft_leader: 0 }
    expect: { consul: critical, consul/raft-leader: critical }
  outage, two agents are dead, and their exporters report nothing else:
    set: { 'consul_up{instance=~"node[12]:9107"}': 0, 'consul_raft_leader{instance="node3:9107"}': 0 }
    remove: '{__name__=~"consul_(raft|serf|health)_.*",instance=~"node[12]:9107"}'
    expect: { consul: critical, consul/up: healthy, consul/reachable: critical }
  everyday event, a new server joins before an old one leaves:
    set: { consul_raft_peers: 4, consul_serf_lan_members: 4 }
    add: { 'consul_health_node_status{check="serfHealth",node="node4",status="passing",instance="node1:9107",job="consul"}': 1 }
    expect: { cluster: healthy }
  everyday event, a client joins:
    set: { consul_serf_lan_members: 4 }
    add: { 'consul_health_node_status{check="serfHealth",node="app1",status="passing",instance="node1:9107",job="consul"}': 1 }
    expect: { cluster: healthy }
  one instance is no target any more:
    remove: '{instance=~"node3.*"}'
    expect:
      host/up-node: warning
      host/up-cadvisor: warning
      host/load: warning
      host/memory: warning
      consul/up: warning
      consul/reachable: warning
