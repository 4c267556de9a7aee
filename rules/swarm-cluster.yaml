# Reference cluster: every host runs every service, as client and server.
panopticon: 1
cluster: docker-swarm
title: Docker Swarm cluster
description: Containers on a few hosts, based on Consul, Weave Net and GlusterFS.
runbook: "First: fix the root causes in the order shown. Users may lack services or data."
parameters:
  nodes: 3                # add consul_peers or gluster_bricks if only some nodes have a Consul server or a brick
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
