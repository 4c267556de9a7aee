# Consul through the telemetry of the servers themselves (/v1/agent/metrics?format=prometheus). consul.yaml is
# for the Consul exporter, and takes every machine with a Consul agent for a server: where clients run beside the
# servers, use this file. Set `telemetry { disable_hostname = true, prometheus_retention_time = "60s" }`: otherwise
# there are also metrics without the host name in theirs, and these are always 0. Plain selectors only. Only the
# leader reports that there is one. If its metrics are lost while all else is well, this looks like no leader, and
# the servers are critical.
panopticon: 1
component: consul-servers
adaptable: true
title: Consul servers
description: Key-value store and service discovery. Raft needs a majority of the servers.
runbook: >-
  First: `consul operator raft list-peers -stale`, then start the missing servers. Without a majority, nothing can be
  registered or written, and consistent reads fail.
parameters:
  consul_servers: { type: number, min: 1, description: number of servers }
  consul_job:
    type: text
    default: consul-server
    description: "the job label of the servers; clients have another"
    found-by: consul_autopilot_healthy    # clients do not have it
voters: consul_servers
jobs: ${consul_job}
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: platform
  membership: >-          # only a leader reports its tolerance
    2 * (max_over_time(consul_autopilot_failure_tolerance[1d]) > 0) + 1
    or min_over_time(consul_server_isLeader[1d])
needs:
  exporter: telemetry of the Consul agent with disable_hostname and prometheus_retention_time
  versions: 1.13 to 1.17
  transient: []
for: 1m                   # ours: an election and the restart of a server take less, and all checks feel them
checks:
  up:
    title: Scrapes
    fault: do not answer scrapes
  one-leader:
    title: Number of leaders
    fault: do not have exactly one leader
    query: consul_server_isLeader{job="${consul_job}"}
    by: whole-cluster
    fold: sum             # 1 on the leader, 0 on the others
    healthy: value == 1
  autopilot:
    title: Autopilot health
    fault: include an unhealthy one
    runbook: "First: `consul operator autopilot state`. A server is unhealthy, or lags behind the leader."
    queries:
      leads: consul_server_isLeader{job="${consul_job}"}
      all_healthy: consul_autopilot_healthy{job="${consul_job}"}   # each server reports its own view
    join-on: [instance]
    value: all_healthy
    # 0 means that any one server is unhealthy; other checks rate whether a majority serves.
    healthy: leads == 1 && all_healthy == 1
    else: warning
    combine: best         # the leader speaks for all
  tolerance:
    title: Failure tolerance
    fault: do not survive another loss
    unit: servers
    runbook: "First: `consul members -status=failed`, then start or replace the failed server."
    queries:
      leads: consul_server_isLeader{job="${consul_job}"}
      tolerance: consul_autopilot_failure_tolerance{job="${consul_job}"}
    join-on: [instance]
    value: tolerance
    # 0 means that the next loss is an outage, which is always so with one or two servers.
    healthy: leads == 1 && tolerance >= min(1, consul_servers - quorum(consul_servers))
    else: warning
    combine: best
