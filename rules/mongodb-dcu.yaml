# A MongoDB replica set through dcu's mongodb_exporter 1.0.0 with -mongodb.collect.replset, one next to each member.
# Plain selectors only. That exporter has not been maintained since 2018: use mongodb.yaml if you can.
# Limits: Recovering members are only a warning, even where writes with `w: majority` wait for them. Later builds,
# such as Debian's, have no label state, so `panopticon init` does not find them: include this file by hand.
panopticon: 1
component: mongodb-dcu
adaptable: true
title: MongoDB replica set
description: Document store. A majority of the members elects the primary.
runbook: >-
  First: `mongo --eval 'printjson(rs.status())'` on a member that answers, then start the missing members. Without a
  primary, nothing can be written.
parameters:
  mongodb_members: { type: number, min: 1, description: "number of voting members, including arbiters" }
  mongodb_dcu_members:
    type: number
    default: mongodb_members
    min: 1
    description: number of members that let their exporter in; an arbiter of a set with users does not
  mongodb_connections:
    type: number
    default: 0.8          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of its connections up to which a member is healthy
  mongodb_lag:
    type: number
    default: 30           # as in mongodb.yaml; the catalogue has 10 for this exporter
    min: 0
    description: seconds that the slowest secondary may lag behind the primary
  mongodb_dcu_job:
    type: text
    default: mongodb-dcu
    found-by: mongodb_replset_member_health{state="PRIMARY"}
    description: the job label of the exporters
voters: mongodb_dcu_members
for: 1m                   # ours: longer than a restart or an election takes
roles:
  host: { description: the machines of the members, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  id: mongodb
  membership: >-          # the name of a set is often rs0
    label_replace(last_over_time(mongodb_replset_member_health{name!=""}[1d]), "member_of", "$1", "name", "(.+)")
    or count by (job, instance) (last_over_time(mongodb_replset_member_health{state="PRIMARY"}[1d]))
needs:
  exporter: mongodb_exporter (dcu) with -mongodb.collect.replset
  versions: 1.0.0, and Debian's build of May 2018
  transient: [mongodb_replset_member_election_date, mongodb_replset_my_replica_lag]
jobs: ${mongodb_dcu_job}
checks:
  up:
    fault: does not answer scrapes
    exporter: scrape
    voters: mongodb_members
  state:
    title: Member state
    fault: has members that are neither primary nor secondary
    query: mongodb_replset_my_state{job="${mongodb_dcu_job}"}
    healthy: oneOf(value, 1, 2, 7)      # primary, secondary, arbiter
    # Starting, recovering, copying or rolling back: most often it passes. Ours; the catalogue says critical.
    warning: oneOf(value, 0, 3, 5, 9)
    combine: &half { healthy: all, warning: ceil(mongodb_dcu_members / 2) }   # the arbiter makes it a majority
  sees-primary:
    title: Primaries seen by each member
    fault: has members that do not see one primary
    unit: primaries
    query:                # one series per primary
      - mongodb_replset_member_state{job="${mongodb_dcu_job}",state="PRIMARY"}
      - mongodb_replset_member_election_date{job="${mongodb_dcu_job}",state=""}      # later builds
    fold: count
    healthy: value == 1
    combine: *half
  same-primary:
    title: Agreement on the primary
    fault: is split
    runbook: >-
      First: `mongo --eval 'printjson(rs.status())'` on each member, then check the network between them. Two
      primaries for longer than an election mean that the set is split.
    queries:              # the election time that each member knows, in every pair
      one: mongodb_replset_member_election_date{job="${mongodb_dcu_job}",state=~"PRIMARY|"}
      another: mongodb_replset_member_election_date{job="${mongodb_dcu_job}",state=~"PRIMARY|"}
    by: whole-cluster
    join-on: [set]        # not on name, which differs between two primaries
    value: one - another
    healthy: value == 0
    suppress: { PAN-100: 'if the times differ, one differs from the latest, which exported rules compare with' }
  members:
    title: Healthy members seen by each member
    fault: has lost members
    unit: members
    query: mongodb_replset_member_health{job="${mongodb_dcu_job}"}    # one series per member, including itself
    fold: sum
    counts-nodes: value
    witness: true
    healthy: value >= mongodb_members
    warning: value >= quorum(mongodb_members)
    combine: *half
  lag:
    title: Lag of the slowest secondary
    fault: has secondaries that lag behind
    unit: seconds
    runbook: >-
      First: `mongo --eval 'rs.printSlaveReplicationInfo()'` shows the slowest secondary; check its disk and network.
      Data that it has not copied yet is lost with the primary, and reads from it are outdated.
    queries:              # of every member, as seen by each of them
      primary:
        - mongodb_replset_member_optime_date{job="${mongodb_dcu_job}",state="PRIMARY"}
        - mongodb_replset_my_replica_lag{job="${mongodb_dcu_job}"}    # later builds: the member's own lag, and no slowest
      slowest: mongodb_replset_member_optime_date{job="${mongodb_dcu_job}",state=~"PRIMARY|SECONDARY"}
    fold: min
    absent: 0
    value: primary - slowest
    healthy: value <= mongodb_lag
    else: warning
    combine: { healthy: all, warning: any }
    silent: unknown
  connections:
    title: Connection usage
    fault: runs out of connections
    unit: ratio
    runbook: >-
      First: `ss -Htn state established '( sport = :27017 )'` on the member shows who is connected. Without free
      connections, it refuses clients, including the shell and its exporter.
    queries:
      used: mongodb_connections{job="${mongodb_dcu_job}",state="current"}
      free: mongodb_connections{job="${mongodb_dcu_job}",state="available"}
    join-on: [instance]
    voters: any           # `up` rates lost members
    value: used / (used + free)
    valid: used >= 0 && free >= 0
    healthy: value <= mongodb_connections
    warning: free > 0
    else: critical
    combine: worst        # one full member is critical
    for: 2m               # as in the catalogue
