# Weave Net, three routers.
panopticon-tests: 1
rules: ../swarm-cluster.yaml
given: ../../samples/lab/healthy
tests:
  weave-net/up on all but one node:
    set:
      'up{job="weave",instance="node1:6782"}': 0
    expect:
      weave-net/up: warning
      weave-net/up/node1: critical
      weave-net/up/node2: healthy
  weave-net/up on one node only:
    set:
      'up{job="weave",instance="node1:6782"}': 0
      'up{job="weave",instance="node2:6782"}': 0
    expect:
      weave-net/up: critical
  one connection is being made:
    set:
      'weave_connections{instance="node1:6782",state="established"}': 1
      'weave_connections{instance="node1:6782",state="connecting"}': 1
    expect:
      weave-net/connections: warning
      weave-net/connections/node1: warning
  two connections are being made:
    set:
      'weave_connections{instance="node1:6782",state="established"}': 0
      'weave_connections{instance="node1:6782",state="connecting"}': 2
    expect:
      weave-net/connections: critical
      weave-net/connections/node1: critical
  one connection is missing:
    set:
      'weave_connections{instance="node1:6782",state="established"}': 1
    expect:
      weave-net/connections: critical
      weave-net/connections/node1: critical
  outage, one connection has failed:
    set:
      'weave_connections{instance="node1:6782",state="established"}': 1
      'weave_connections{instance="node1:6782",state="failed"}': 1
    expect:
      weave-net/connections: critical
      weave-net/connections/node1: critical
  one connection has failed and is tolerated:
    parameters: { lost_peers_tolerated: 1 }
    set:
      'weave_connections{instance="node1:6782",state="established"}': 1
      'weave_connections{instance="node1:6782",state="failed"}': 1
    expect:
      weave-net/connections: warning
      weave-net/connections/node1: warning
  everyday event, each router was launched with its own address too:
    set: { 'weave_connections{state="failed"}': 1 }
    expect: { cluster: healthy }
  one connection more is being made:
    set: { 'weave_connections{instance="node1:6782",state="connecting"}': 1 }
    expect: { weave-net/connections: warning, weave-net/connections/node1: warning }
  a router keeps trying an address beside all others:
    set: { 'weave_connections{instance="node1:6782",state="retrying"}': 1 }
    expect: { weave-net/connections: warning, weave-net/connections/node1: warning }
  a router fails to reach itself and another address:
    set: { 'weave_connections{instance="node1:6782",state="failed"}': 2 }
    expect: { weave-net/connections: warning, weave-net/connections/node1: warning }
  a router that has its own address reconnects to another:
    set:
      'weave_connections{instance="node1:6782",state="established"}': 1
      'weave_connections{instance="node1:6782",state="connecting"}': 1
      'weave_connections{state="failed"}': 1
    expect: { weave-net/connections: warning, weave-net/connections/node1: warning, weave-net/connections/node2: healthy }
  a router that has its own address loses a connection, which is tolerated:
    parameters: { lost_peers_tolerated: 1 }
    set:
      'weave_connections{instance="node1:6782",state="established"}': 1
      'weave_connections{instance="node1:6782",state="failed"}': 2
    expect: { weave-net/connections: warning, weave-net/connections/node1: warning }
  outage, a fourth router joins, and gets no heartbeat from one:
    set: { 'weave_connections{instance="node1:6782",state="pending"}': 1 }
    expect: { weave-net/connections: critical, weave-net/connections/node1: critical }
  the most connections that are plausible:
    set:
      'weave_connections{instance="node1:6782",state="established"}': 1000000000
    expect:
      weave-net/connections: healthy
      weave-net/connections/node1: healthy
  more connections than are plausible:
    set:
      'weave_connections{instance="node1:6782",state="established"}': 1000000001
    expect:
      weave-net/connections: warning
      weave-net/connections/node1: silent
  less than no connection is connecting:
    set:
      'weave_connections{instance="node1:6782",state="connecting"}': -1
    expect:
      weave-net/connections: warning
      weave-net/connections/node1: silent
  less than no connection is failed:
    set:
      'weave_connections{instance="node1:6782",state="failed"}': -1
    expect:
      weave-net/connections: warning
      weave-net/connections/node1: silent
  less than no connection is pending:
    set:
      'weave_connections{instance="node1:6782",state="pending"}': -1
    expect:
      weave-net/connections: warning
      weave-net/connections/node1: silent
  less than no connection is retrying:
    set:
      'weave_connections{instance="node1:6782",state="retrying"}': -1
    expect:
      weave-net/connections: warning
      weave-net/connections/node1: silent
  two routers tell nothing:
    remove: ['weave_connections{instance="node1:6782"}', 'weave_connections{instance="node2:6782"}']
    expect:
      weave-net/connections: unknown
  outage, a firewall blocks UDP, and no connection gets a heartbeat:
    set: { 'weave_connections{state="established"}': 0, 'weave_connections{state="pending"}': 2 }
    expect: { weave-net: critical, weave-net/up: healthy }
  outage, a router is dead, and the others keep trying:
    remove: 'weave_connections{instance="node3:6782"}'
    set:
      'up{instance="node3:6782"}': 0
      'weave_connections{instance!="node3:6782",state="established"}': 1
      'weave_connections{instance!="node3:6782",state="retrying"}': 1
    expect: { weave-net: critical, weave-net/up: warning }
  everyday event, a fourth router joins:
    set: { 'weave_connections{state="established"}': 3 }
    add: { 'up{job="weave",instance="node4:6782"}': 1, 'weave_connections{job="weave",instance="node4:6782",state="established"}': 3 }
    expect: { cluster: healthy }
  everyday event, a router was replaced, and the others have forgotten the old one:
    remove: '{instance="node3:6782"}'
    add: { 'up{job="weave",instance="node4:6782"}': 1, 'weave_connections{job="weave",instance="node4:6782",state="established"}': 2 }
    expect: { cluster: healthy }
  everyday event, one connection of a newer router falls back from fast datapath to sleeve:
    remove: 'weave_connections{instance="node1:6782"}'
    add:
      'weave_connections{job="weave",instance="node1:6782",state="established",type="fastdp"}': 1
      'weave_connections{job="weave",instance="node1:6782",state="established",type="sleeve"}': 1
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
