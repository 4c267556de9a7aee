# The oplog of a MongoDB replica set through Percona's mongodb_exporter. Use it with mongodb.yaml if the exporters run
# with --compatible-mode: without it, they do not expose the ends of the oplog. Plain selectors only.
panopticon: 1
component: mongodb-oplog
adaptable: true
title: Oplog of MongoDB
description: Time that slow secondaries have left to catch up from the oplog.
runbook: >-
  First: `mongosh --eval 'rs.printReplicationInfo()'` shows how far the oplog reaches back. Stop the largest writer,
  or enlarge the oplog with `replSetResizeOplog` on the member that the secondary copies from. A secondary that lags
  behind further than the oplog reaches back must copy all data again.
parameters:
  mongodb_data_members:
    type: number
    min: 1
    found-by: count(mongodb_mongod_replset_oplog_head_timestamp{job="${mongodb_job}"})
    description: number of members that hold data, without arbiters
  mongodb_job:
    type: text
    default: mongodb
    found-by: mongodb_up{cluster_role=~"mongod|arbiter"}
    description: the job label of the exporters
voters: mongodb_data_members
roles:
  mongodb: { description: the replica set itself, optional: true }
depends-on:
  mongodb: none           # rated by its own pack
init: { kind: platform, adds-to: mongodb }
needs:
  exporter: mongodb_exporter (Percona) with --compatible-mode
  versions: 0.40 to 0.53
  transient: []
checks:
  headroom:
    title: Time left to the slowest secondary
    suppress: { PAN-090: only slowest has several series for each member }
    fault: leaves the slowest secondary little or no time to catch up
    unit: seconds
    queries:
      newest: mongodb_mongod_replset_oplog_head_timestamp{job="${mongodb_job}"}
      oldest: mongodb_mongod_replset_oplog_tail_timestamp{job="${mongodb_job}"}
      primary: mongodb_rs_members_optimeDate{job="${mongodb_job}",member_state="PRIMARY"}   # in milliseconds
      # A secondary that has fallen off the oplog stays in RECOVERING.
      slowest: mongodb_rs_members_optimeDate{job="${mongodb_job}",member_state=~"PRIMARY|SECONDARY|RECOVERING"}
    fold: min
    value: newest - oldest - (primary - slowest) / 1000
    # Ours: a secondary that is behind by half of the oplog leaves as much time again to act.
    healthy: 2 * (primary - slowest) / 1000 <= newest - oldest
    else: warning         # ours: awesome-prometheus-alerts says critical, but the other members work
    combine: { healthy: all, warning: any }
    silent: unknown
    for: 5m               # ours: the oplog of a new set is as short as the set is young
