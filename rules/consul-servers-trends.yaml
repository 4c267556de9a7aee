# The commit time of Consul, which needs a Prometheus server. Use it with consul-servers.yaml.
panopticon: 1
component: consul-servers-trends
title: Consul servers (trends)
description: The time that the leader takes to commit a change.
runbook: >-
  First: `iostat -x 5` on the leader shows whether its disk is slow. If not, look for a client that writes or watches
  too much.
parameters:
  consul_commit_time:
    type: number
    default: 0.5          # ours
    min: 0
    description: seconds that the median commit may take
  consul_job:
    type: text
    default: consul-server
    description: "the job label of the servers; clients have another"
    found-by: consul_autopilot_healthy    # clients do not have it
roles:
  consul: { description: the servers themselves, optional: true, played-by: consul-servers }
depends-on:
  consul: none            # rated by its own pack
needs:
  exporter: telemetry of the Consul agent, through Prometheus
  versions: 1.13 to 1.17
checks:
  commits:
    title: Time to commit a change
    fault: are slow to commit changes
    unit: seconds
    # Only the leader measures it, in milliseconds. The comparison drops the NaN of a time without writes.
    query: max(consul_raft_commitTime{job="${consul_job}",quantile="0.5"} >= 0) / 1000 or 0 * max(up{job="${consul_job}"})
    by: whole-cluster
    silent: unknown
    healthy: value <= consul_commit_time
    else: warning
    for: 5m               # ours: a snapshot slows the disk for a while
