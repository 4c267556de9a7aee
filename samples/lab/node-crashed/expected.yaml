# node3 has crashed: it is silent, the others count one node less, and their Weave routers cannot reach its router.
cluster: critical
components: { host: warning, docker: warning, consul: warning, docker-swarm: warning, weave-net: critical, glusterfs: warning, application: critical }
root-causes: [weave-net, host]
findings:
  - { check: host/up-node, values: silent }
  - { check: host/up-cadvisor, values: silent }
  - { check: host/load, values: silent }
  - { check: host/memory, values: silent }
  - { check: consul/up, values: silent }
  - { check: consul/reachable, values: silent }
  - { check: consul/raft-leader, values: silent }
  - { check: consul/raft-peers, voter: node1, values: "2", limit: "value >= consul_peers" }
  - { check: consul/raft-peers, voter: node2, values: "2", limit: "value >= consul_peers" }
  - { check: consul/raft-peers, values: silent }
  - { check: consul/serf-members, voter: node1, values: "2", limit: "value >= nodes" }
  - { check: consul/serf-members, voter: node2, values: "2", limit: "value >= nodes" }
  - { check: consul/serf-members, values: silent }
  - { check: consul/node-health, voter: node3, values: "0", limit: "value == 1" }
  - { check: weave-net/up, values: silent }
  - { check: weave-net/connections, voter: node1, values: "established = 1", limit: "established >= nodes - 1" }
  - { check: weave-net/connections, voter: node2, values: "established = 1", limit: "established >= nodes - 1" }
  - { check: weave-net/connections, values: silent }
  - { check: glusterfs/up, values: silent }
  - { check: glusterfs/reachable, values: silent }
  - { check: glusterfs/peers, voter: node1, values: "1", limit: "value >= nodes - 1" }
  - { check: glusterfs/peers, voter: node2, values: "1", limit: "value >= nodes - 1" }
  - { check: glusterfs/peers, values: silent }
  - { check: glusterfs/mounted, values: silent }
  - { check: glusterfs/writable, values: silent }
  - { check: glusterfs/heal, values: silent }
  - { check: glusterfs/volume-status, values: silent }
  - { check: glusterfs/bricks, values: silent }
