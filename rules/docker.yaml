# The engine exports no metrics in this cluster: its status follows from the hosts.
panopticon: 1
component: docker
adaptable: true
title: Docker
description: Container engine on each host.
runbook: "First: `docker info` on the hosts that are in trouble. The containers on them are affected too."
roles:
  host: { description: the machines that run containers, optional: true, default: host }
depends-on:
  host: warn              # a host in trouble affects its own containers only
links: { wiki: https://docs.docker.com/engine/ }
