# Swarm exports no metrics in this cluster: its status follows from Consul and Docker.
panopticon: 1
component: docker-swarm
adaptable: true
title: Docker Swarm
description: Schedules and configures the containers on the hosts. Keeps its state in Consul.
runbook: "First: `consul members`, then repair Consul or the hosts. Nothing can be placed or changed; running containers continue."
roles:
  consul: { description: keeps the state of the swarm, optional: true, default: consul }
  docker: { description: runs the containers, optional: true, default: docker }
depends-on:
  consul: hard            # without a leader nothing can be scheduled or changed
  docker: hard
links: { wiki: https://docs.docker.com/engine/swarm/ }
