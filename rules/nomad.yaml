# Nomad through the telemetry of its servers (/v1/metrics?format=prometheus) with prometheus_metrics = true
# and disable_hostname = true; publish_allocation_metrics is not needed. Plain selectors only. Only the leader
# tells how the servers are. A former leader keeps its last numbers for a minute. If the leader's metrics are
# lost while all else is well, this looks like no leader, and Nomad is critical.
panopticon: 1
component: nomad
adaptable: true
title: Nomad
description: Places work on machines and replaces what fails. Raft needs a majority of the servers.
runbook: >-
  First: `nomad operator raft list-peers -stale`, then start the missing servers. Without a majority, nothing is placed
  or replaced, but running work continues.
parameters:
  nomad_servers: { type: number, min: 1, description: number of servers }
  nomad_job:
    type: text
    default: nomad-server
    description: the job label of the servers
    found-by: nomad_nomad_blocked_evals_total_blocked    # each server has it, clients do not
voters: nomad_servers
jobs: ${nomad_job}
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
  discovery: { description: Consul, optional: true, played-by: [consul-servers, consul] }
depends-on:
  host: warn
  discovery: soft         # work can be placed without it
init:
  kind: platform
  membership: >-          # only a leader reports its tolerance
    2 * (max_over_time(nomad_nomad_autopilot_failure_tolerance[1d]) > 0) + 1
    or 1 + 0 * nomad_nomad_autopilot_healthy
    or 0 * last_over_time(nomad_nomad_blocked_evals_total_blocked[1d])
needs:
  exporter: telemetry of the Nomad agent with prometheus_metrics and disable_hostname
  versions: 1.0 to 2.0
  transient: []
for: 2m                   # ours: a former leader keeps its numbers for a minute, and a new one needs some seconds
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
  autopilot:
    title: Autopilot health
    fault: has an unhealthy server
    runbook: >-
      First: `nomad operator autopilot health`, or before Nomad 1.8
      `curl -s http://localhost:4646/v1/operator/autopilot/health`. A value of 0 means that a server is unhealthy or
      lags behind; no value means that there is no leader.
    query: nomad_nomad_autopilot_healthy{job="${nomad_job}"}    # only on the leader
    healthy: value == 1
    else: warning
    combine: best
  one-leader:
    title: Number of leaders
    fault: does not have exactly one leader
    runbook: >-
      First: `nomad operator raft list-peers -stale` on each server, and `nomad server members`. Without a leader,
      nothing is placed; two leaders are two clusters.
    query: nomad_nomad_autopilot_healthy{job="${nomad_job}"}    # only on the leader, 0 or 1
    by: whole-cluster
    fold: count
    healthy: value == 1
  tolerance:
    title: Failure tolerance
    fault: does not survive another loss
    unit: servers
    runbook: "First: `nomad server members`, then start or replace the failed server. The next loss may be an outage."
    query: nomad_nomad_autopilot_failure_tolerance{job="${nomad_job}"}
    # 0 means that the next loss is an outage, which is always so with one or two servers.
    healthy: value >= min(1, nomad_servers - quorum(nomad_servers))
    else: warning
    combine: best
  blocked:
    title: Blocked evaluations
    fault: has no place for some work
    unit: evaluations
    runbook: >-
      First: `nomad node status`, then `nomad job status JOB` for the waiting job. No node has room for this work.
    query: nomad_nomad_blocked_evals_total_blocked{job="${nomad_job}"}
    by: whole-cluster
    fold: max             # the leader's; the others have 0
    healthy: value == 0
    else: warning
    silent: warning       # no leader: autopilot rates that
