# node2 and node3 are gone: node1 is alone, without a majority and therefore without a Raft leader.
cluster: critical
components: { host: critical, docker: warning, consul: critical, docker-swarm: critical, weave-net: critical, glusterfs: critical, application: critical }
root-causes: [host, consul, weave-net, glusterfs]
findings:
  - { check: host/up-node, values: silent }
  - { check: host/up-cadvisor, values: silent }
  - { check: host/load, values: silent }
  - { check: host/memory, values: silent }
  - { check: consul/up, values: silent }
  - { check: consul/reachable, values: silent }
  - { check: consul/raft-leader, voter: node1, values: "0", limit: "value == 1" }
  - { check: consul/raft-leader, values: silent }
  - { check: consul/raft-peers, voter: node1, values: "1", limit: "value >= consul_peers" }
  - { check: consul/raft-peers, values: silent }
  - { check: consul/serf-members, voter: node1, values: "1", limit: "value >= nodes" }
  - { check: consul/serf-members, values: silent }
  - { check: consul/node-health, voter: node2, values: "0", limit: "value == 1" }
  - { check: consul/node-health, voter: node3, values: "0", limit: "value == 1" }
  - { check: weave-net/up, values: silent }
  - { check: weave-net/connections, voter: node1, values: "established = 0", limit: "established >= nodes - 1" }
  - { check: weave-net/connections, values: silent }
  - { check: glusterfs/up, values: silent }
  - { check: glusterfs/reachable, values: silent }
  - { check: glusterfs/peers, voter: node1, values: "0", limit: "value >= nodes - 1" }
  - { check: glusterfs/peers, values: silent }
  - { check: glusterfs/mounted, values: silent }
  - { check: glusterfs/writable, values: silent }
  - { check: glusterfs/heal, values: silent }
  - { check: glusterfs/volume-status, values: silent }
  - { check: glusterfs/bricks, values: silent }
