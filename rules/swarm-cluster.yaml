# Reference cluster: every host runs every service, as client and server.
panopticon: 1
cluster: docker-swarm
title: Docker Swarm cluster
description: Containers on a few hosts, based on Consul, Weave Net and GlusterFS.
runbook: "First: fix the root causes in the order shown. Users may lack services or data."
parameters:               # For five or seven machines, write `nodes: 5` or `nodes: 7`. If only three of them run a Consul
  nodes: 3                # server, add `consul_peers: 3`. If each volume has three bricks, add `gluster_bricks: 3`.
include:
  - host.yaml
  - docker.yaml
  - consul.yaml
  - docker-swarm.yaml
  - weave-net.yaml
  - glusterfs.yaml
  - application.yaml
links: { wiki: https://docs.docker.com/engine/swarm/admin_guide/ }
override:                 # the lab shows each fault at once; without these lines, a restart or an election raises no alarm
  host: { for: 0s }
  consul: { for: 0s }
  weave-net: { for: 0s }
  glusterfs: { for: 0s }
