# Each router connects to every other. It also tries each address that it was given. An attempt on its own address stays
# `failed` and is never repeated, so one failed attempt is no fault. `nodes` must be raised when a router is added.
panopticon: 1
component: weave-net
adaptable: true
title: Weave Net
description: Virtual network between containers on different hosts (TCP 6783, UDP 6783 and 6784).
runbook: "First: `weave status connections`. Containers on some hosts cannot reach each other."
parameters:
  nodes: { type: number, min: 1, description: number of routers }
  lost_peers_tolerated:
    type: number
    default: 0            # strict: a single lost connection is critical
    min: 0
    description: lost connections per router that are only a warning while a majority is connected
  weave_job: { type: text, default: weave, description: the job label of the routers, found-by: weave_connections }
voters: nodes
jobs: ${weave_job}        # adds the check up
roles:
  host: { description: the machines of the routers, optional: true, default: host }
  consul: { description: the key-value store of the network, optional: true, default: consul }
depends-on:
  host: warn
  consul: soft            # the network keeps working without its key-value store
checks:
  connections:
    title: Connections to other routers
    fault: has hosts that do not reach each other
    unit: connections
    query: weave_connections
    split-by: { state: [established, connecting, failed, pending, retrying] }
    fold: sum             # newer routers split a state by type and encryption
    absent: 0             # and have no series for a state without connections
    counts-nodes: established
    # A count is never +Inf, and a negative one must not cancel out a failed connection.
    valid: >-
      established <= 1e9
      && connecting >= 0 && failed >= 0 && pending >= 0 && retrying >= 0
    # A router does not count itself: it expects nodes - 1, or quorum(nodes) - 1 for a majority.
    # A pending connection has reached a router, but gets no heartbeat from it.
    healthy: established >= nodes - 1 && connecting + pending + retrying + max(0, failed - 1) == 0
    # Warning while it tries further addresses, or the missing ones are still connecting or few enough to be tolerated.
    warning: >-
      established >= quorum(nodes) - 1
      && established + connecting >= nodes - 1 - lost_peers_tolerated
      && pending <= lost_peers_tolerated
    expect: established <= nodes - 1
    combine: worst
for: 1m                   # ours: a router restarts and reconnects within that
init:
  kind: platform
  membership: 1 + max_over_time(weave_connections{state="established"}[1d]) > 1
needs:
  exporter: the Weave Net router
  versions: 1.8.0 or newer
  transient: []
links: { wiki: https://github.com/weaveworks/weave }
# Blind spot: One failed connection is taken for that of a router to itself. If it is to a further host, it only shows
#   while it is tried again.
