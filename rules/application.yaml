# The application has no metrics here: it works if its network and its files work.
panopticon: 1
component: application
adaptable: true
title: Application
description: The containers that serve the users.
runbook: "First: fix the root cause that is shown with this status. Users lack services or data."
depends-on:
  docker-swarm: soft      # running containers continue without their scheduler
  weave-net: hard         # containers cannot talk to each other
  glusterfs: hard         # containers cannot read or write their data
links: { wiki: https://docs.docker.com/engine/swarm/services/ }
