# Docker in swarm mode through the metrics of the engines (`metrics-addr` in daemon.json), on managers and
# workers. docker-swarm.yaml is for the older Swarm that keeps its state in Consul. Plain selectors only. The
# vendor publishes no limits: all thresholds are ours. Every manager counts nodes and tasks in its own copy of
# the state, so only the leader's numbers are used. If its metrics are lost while all else is well, this looks
# like no leader, and the swarm is critical.
panopticon: 1
component: swarm-mode
adaptable: true
title: Docker swarm mode
description: Places containers on its nodes and replaces those that fail. Raft needs a majority of the managers.
runbook: >-
  First: `docker node ls` on a manager. Start the missing managers before you consider --force-new-cluster. Without a
  majority of the managers nothing is placed, replaced or changed, but running containers continue.
parameters:
  swarm_managers: { type: number, min: 1, description: number of managers, found-by: 'sum(swarm_node_manager{job="${swarm_job}"})' }
  swarm_nodes: { type: number, min: 1, description: "number of nodes, including managers and workers" }
  swarm_job:
    type: text
    default: docker
    description: the job label of the engines
    found-by: swarm_node_info    # an engine outside a swarm has none
voters: swarm_nodes
jobs: ${swarm_job}
suppress: { PAN-045: only the managers hold elections }
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: platform
  membership: >-
    label_replace(last_over_time(swarm_node_info{swarm_id!=""}[1d]), "member_of", "$1", "swarm_id", "(.+)")
needs:
  exporter: Docker's engine with metrics-addr
  versions: 18.09 to 29
  transient: []
for: 1m                   # ours: an election and the restart of an engine take less, and all checks feel them
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
  managers:
    title: Running managers
    fault: lacks managers
    unit: managers
    runbook: >-
      First: `systemctl status docker` on the manager that is missing in `docker node ls`. The next loss may stop all
      changes.
    query: swarm_node_manager{job="${swarm_job}"}
    by: whole-cluster
    fold: sum             # 1 on a manager, 0 on a worker
    healthy: value >= swarm_managers
    warning: value >= quorum(swarm_managers)
    expect: value <= swarm_managers
  one-leader:
    title: Number of leaders
    fault: does not have exactly one leader
    runbook: >-
      First: `docker node ls` on each manager. If none shows a leader, start the missing managers, and test port 2377
      between them.
    query: swarm_manager_leader{job="${swarm_job}"}
    by: whole-cluster
    fold: sum             # 1 on the leader, 0 elsewhere
    healthy: value == 1
  nodes:
    title: Ready nodes
    fault: lacks nodes, or a leader that counts them
    unit: nodes
    runbook: "First: `docker node ls`, then `systemctl status docker` on the nodes that are down. Remove replaced nodes."
    queries:
      leads: swarm_manager_leader{job="${swarm_job}"}
      ready: swarm_manager_nodes{job="${swarm_job}",state="ready"}
      # A new leader counts every node as unknown until it has registered again, within seconds, or is down.
      not_down: swarm_manager_nodes{job="${swarm_job}",state=~"ready|unknown"}
    fold: sum
    value: ready
    healthy: leads == 1 && ready >= swarm_nodes
    warning: leads == 1 && not_down >= quorum(swarm_nodes)
    combine: best         # the leader speaks for all
  pending:
    title: Pending tasks
    fault: cannot place all tasks
    unit: tasks
    runbook: >-
      First: `docker service ps --no-trunc SERVICE`. No node has room for the task, or none meets its constraints.
    queries:
      leads: swarm_manager_leader{job="${swarm_job}"}
      waiting: swarm_manager_tasks_total{job="${swarm_job}",state="pending"}
    join-on: [instance]
    value: waiting
    silent: unknown
    healthy: leads == 1 && waiting == 0
    else: warning
    combine: best         # the leader speaks for all; without one, no task is placed
    for: 5m
