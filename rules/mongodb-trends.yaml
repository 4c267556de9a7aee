# Elections of MongoDB, with Percona's mongodb_exporter. Use it with mongodb.yaml.
panopticon: 1
component: mongodb-trends
adaptable: true
title: MongoDB replica set (trends)
description: Changes of the primary within the last minutes, which a planned restart causes as well.
runbook: >-
  First: `mongosh --eval 'rs.status()'` shows the primary. Read the log of the former one, then check its disk,
  network and clock. Each election stops writes for seconds.
parameters:
  mongodb_members: { type: number, min: 1, description: "number of voting members, including arbiters" }
  mongodb_job:
    type: text
    default: mongodb
    found-by: mongodb_up{cluster_role=~"mongod|arbiter"}
    description: the job label of the exporters
voters: mongodb_members
roles:
  mongodb: { description: the replica set itself, optional: true }
depends-on:
  mongodb: none           # rated by its own pack
init: { kind: platform }
needs:
  exporter: mongodb_exporter (Percona) with --collect-all or --collector.diagnosticdata, through Prometheus
  versions: 0.40 to 0.53, with MongoDB 5.0 or newer; 0.43 or newer with MongoDB 8.0
  transient: []
checks:
  elections:
    title: Changes of the primary
    fault: has lost or changed its primary within 10 minutes
    unit: changes
    # The label rs_state is the state of the member: each election ends a series, and begins another.
    query: resets(max without (rs_state) (mongodb_ss_repl_isWritablePrimary{job="${mongodb_job}"})[10m:30s]) + resets((-max without (rs_state) (mongodb_ss_repl_isWritablePrimary{job="${mongodb_job}"}))[10m:30s])
    healthy: value == 0   # the catalogue of awesome-prometheus-alerts: within 10 minutes
    else: warning
    voters: any           # arbiters have no such number
    silent: unknown
