# Trends of Docker in swarm mode, from the metrics of the engines. Use it with swarm-mode.yaml. The vendor publishes no
# limits: all thresholds are ours.
panopticon: 1
component: swarm-mode-trends
adaptable: true
title: Docker swarm mode (trends)
description: "Speed of Raft transactions, and tasks that fail or keep restarting."
runbook: "First: `docker node ls` and `docker service ls` on the leading manager."
parameters:
  swarm_nodes: { type: number, min: 1, description: "number of nodes, including managers and workers" }
  swarm_job:
    type: text
    default: docker
    description: the job label of the engines
    found-by: swarm_node_info
voters: swarm_nodes
roles:
  swarm: { description: swarm mode itself, optional: true, played-by: swarm-mode }
depends-on:
  swarm: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: Docker's engine, through Prometheus
  versions: 18.09 to 29
  transient: []
checks:
  raft:
    title: Raft transaction time (99th percentile)
    fault: is slow to commit changes
    runbook: >-
      First: `iostat -x 1 5` on the managers, then measure the round-trip times between them. The managers are too far
      apart, or their disks are too slow.
    queries:              # workers have no transactions, and are healthy
      all_changes: rate(swarm_raft_transaction_latency_seconds_count{job="${swarm_job}"}[5m])
      fast: rate(swarm_raft_transaction_latency_seconds_bucket{job="${swarm_job}",le="0.5"}[5m])
      slow: rate(swarm_raft_transaction_latency_seconds_bucket{job="${swarm_job}",le="2.5"}[5m])
    join-on: [instance]
    fold: sum
    value: fast
    healthy: fast >= 0.99 * all_changes
    warning: slow >= 0.99 * all_changes
    combine: worst        # the leader proposes for all managers
    for: 10m
  failing:
    title: Newly failed tasks
    fault: has tasks that fail, or no leader that counts them
    unit: tasks
    runbook: >-
      First: `docker service ls`, then `docker service ps --no-trunc SERVICE` for the service that lacks replicas.
      Containers exit or cannot be started.
    queries:
      leads: swarm_manager_leader{job="${swarm_job}"}
      # A manager that restarts counts up from zero: if it leads soon after, old failures look new for ten
      # minutes. No new failure is missed.
      grown: sum by (instance) (swarm_manager_tasks_total{job="${swarm_job}",state=~"failed|rejected|orphaned"} - (swarm_manager_tasks_total{job="${swarm_job}",state=~"failed|rejected|orphaned"} offset 10m or min_over_time(swarm_manager_tasks_total{job="${swarm_job}",state=~"failed|rejected|orphaned"}[10m])))
    value: grown
    silent: unknown
    healthy: leads == 1 && grown <= 0
    else: warning
    combine: best         # the leader speaks for all
    for: 5m
  restarting:
    title: Tasks between two starts
    fault: has tasks that keep restarting, or no leader that counts them
    unit: tasks
    runbook: >-
      First: `docker service ls`, then `docker service ps --no-trunc SERVICE` for the service that lacks replicas. Its
      containers exit soon after each start.
    # The swarm keeps five old tasks for each replica. From then on a crash loop adds no failed tasks, and
    # `failing` is healthy again. What remains is a task that is mostly about to start.
    queries:
      leads: swarm_manager_leader{job="${swarm_job}"}
      starting: sum by (instance) (avg_over_time(swarm_manager_tasks_total{job="${swarm_job}",state=~"assigned|accepted|preparing|ready|starting"}[10m]))
      failed: sum by (instance) (swarm_manager_tasks_total{job="${swarm_job}",state=~"failed|rejected"})
    value: starting
    silent: unknown
    healthy: leads == 1 && (starting < 0.05 || failed == 0)    # 30 s of ten minutes
    else: warning
    combine: best
    for: 15m              # a deployment takes less
