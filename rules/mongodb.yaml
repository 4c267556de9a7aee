# A MongoDB replica set through Percona's mongodb_exporter, one next to each member (--collect-all, or
# --collector.replicasetstatus and --collector.diagnosticdata). Plain selectors only.
# Limits: An arbiter without an exporter counts as lost, unless you override `voters` with the number of exporters. A
# majority of those must then answer. Where an arbiter completes the majority, a lost member is only a warning, although
# writes with `w: majority` wait for it.
panopticon: 1
component: mongodb
adaptable: true
title: MongoDB replica set
description: Document store. A majority of the members elects the primary.
runbook: >-
  First: `mongosh --eval 'rs.status()'` on a member that answers, then start the missing members. Without a primary,
  nothing can be written.
parameters:
  mongodb_members: { type: number, min: 1, description: "number of voting members, including arbiters" }
  mongodb_connections:
    type: number
    default: 0.8          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of its connections up to which a member is healthy
  mongodb_lag:
    type: number
    default: 30           # the same catalogue; more where a member is delayed on purpose
    min: 0
    description: seconds that the slowest secondary may lag behind the primary
  mongodb_job:
    type: text
    default: mongodb
    found-by: mongodb_up{cluster_role=~"mongod|arbiter"}
    description: the job label of the exporters
voters: mongodb_members
for: 1m                   # as in the catalogue: longer than a restart or an election takes
roles:
  host: { description: the machines of the members, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  membership: >-          # the name of a set is often rs0
    label_replace(last_over_time(mongodb_rs_members_state{member_idx!=""}[1d]), "member_of", "$1", "member_idx", "(.+)")
    or count by (job, instance) (last_over_time(mongodb_rs_members_state{member_state="PRIMARY"}[1d]))
needs:
  exporter: mongodb_exporter (Percona) with --collect-all, or --collector.replicasetstatus and --collector.diagnosticdata
  versions: 0.40 to 0.53; 0.41 or newer with arbiters, 0.43 or newer with MongoDB 8.0
  transient: [mongodb_rs_members_health, mongodb_rs_members_optimeDate]
jobs: ${mongodb_job}
checks:
  up:
    fault: does not answer scrapes
    exporter: scrape
  reachable:
    title: Exporter connection
    fault: is down or refuses connections
    runbook: >-
      First: `mongosh --eval 'db.hello()'` on the member, then read its log. An exporter is also refused if no
      connection is free.
    exporter: connection
    query: mongodb_up{job="${mongodb_job}"}
    healthy: value == 1
  state:
    title: Member state
    fault: has members that are neither primary nor secondary
    query:
      - mongodb_rs_myState{job="${mongodb_job}"}
      - mongodb_replset_my_state{job="${mongodb_job}"}
      - mongodb_mongod_replset_my_state{job="${mongodb_job}"}
      - mongodb_up{job="${mongodb_job}",cluster_role="arbiter"}     # 1, and often all that an arbiter tells
    healthy: oneOf(value, 1, 2, 7)      # primary, secondary, arbiter
    warning: oneOf(value, 0, 3, 5, 9)   # starting, recovering, copying or rolling back: most often it passes
  one-primary:
    title: Number of primaries
    fault: does not report exactly one primary
    unit: primaries
    runbook: >-
      First: `mongosh --eval 'rs.status()'` on each member, then check the network between them. If it shows one
      primary, that primary's metrics are missing here: check its exporter. Without a primary, nothing can be written;
      two for longer than an election mean that the set is split.
    queries:
      writable:
        - mongodb_ss_repl_isWritablePrimary{job="${mongodb_job}"}
        - mongodb_ss_repl_ismaster{job="${mongodb_job}"}            # before MongoDB 5.0
      targets: up{job="${mongodb_job}"}
      told: mongodb_up{job="${mongodb_job}"}
      arbiters: mongodb_up{job="${mongodb_job}",cluster_role="arbiter"}
      states: mongodb_rs_myState{job="${mongodb_job}"}
      seen: mongodb_rs_members_state{job="${mongodb_job}",member_state="PRIMARY"}
    by: whole-cluster
    fold: sum             # 1 on the primary, 0 on the others
    absent: 0
    value: writable
    healthy: writable == 1
    # The primary's exporter is lost, but a majority answers: all are arbiters or secondaries (state 2), and each
    # secondary sees a primary, which it would miss 10 s after its loss (heartbeatTimeoutSecs). Ours.
    # A primary that refuses its exporter is critical: without free connections, it refuses clients too.
    warning: >-
      writable == 0 && told < mongodb_members && told >= quorum(mongodb_members) && targets == told
      && states == 2 * (told - arbiters) && seen == told - arbiters && seen >= 1
    undercount: writable == 0 && told < mongodb_members
  sees-primary:
    title: Primaries seen by each member
    fault: has members that do not see one primary
    unit: primaries
    queries:
      told: mongodb_up{job="${mongodb_job}"}
      arbiter: mongodb_up{job="${mongodb_job}",cluster_role="arbiter"}      # does not tell whom it sees
      primaries: mongodb_rs_members_state{job="${mongodb_job}",member_state="PRIMARY"}
    fold: sum             # 1 is the state of a primary
    absent: 0
    value: primaries
    healthy: primaries == 1 || arbiter == 1
    undercount: told == 0
  members:
    title: Healthy members seen by each member
    fault: has lost members
    unit: members
    queries:
      told: mongodb_up{job="${mongodb_job}"}
      arbiter: mongodb_up{job="${mongodb_job}",cluster_role="arbiter"}
      members: mongodb_rs_members_health{job="${mongodb_job}"}      # one series per member, including itself
    fold: sum
    absent: 0
    counts-nodes: members
    value: members
    healthy: members >= mongodb_members || arbiter == 1
    warning: members >= quorum(mongodb_members)
    undercount: told == 0
  majority:
    title: Members that are not recovering
    fault: has no majority without its recovering members
    unit: members
    runbook: >-
      First: `mongosh --eval 'rs.status()'`, then read the log of the members in RECOVERING. One that has fallen off
      the oplog must copy all data again. It still votes, but confirms no writes, so those with `w: majority` wait.
    queries:
      recovering: mongodb_rs_members_health{job="${mongodb_job}",member_state="RECOVERING"}
      members: mongodb_rs_members_health{job="${mongodb_job}"}
    voters: 0             # only while a member is recovering
    fold: sum
    value: members - recovering
    healthy: value >= quorum(mongodb_members) || members < quorum(mongodb_members)    # `members` rates lost ones
    combine: { healthy: all, warning: all }     # one critical vote decides
    silent: warning
  connections:
    title: Connection usage
    fault: runs out of connections
    unit: ratio
    runbook: >-
      First: `ss -Htn state established '( sport = :27017 )'` on the member shows who is connected. Without free
      connections, it refuses clients, including the shell and its exporter.
    queries:
      used: mongodb_ss_connections{job="${mongodb_job}",conn_type="current"}
      free: mongodb_ss_connections{job="${mongodb_job}",conn_type="available"}
    join-on: [instance]
    voters: any           # not an arbiter with users: it does not tell
    value: used / (used + free)
    valid: used >= 0 && free >= 0
    healthy: value <= mongodb_connections
    warning: free > 0
    else: critical
    combine: worst        # one full member is critical
    for: 2m               # as in the catalogue
  lag:
    title: Lag of the slowest secondary
    fault: has secondaries that lag behind
    unit: seconds
    runbook: >-
      First: `mongosh --eval 'rs.printSecondaryReplicationInfo()'` shows the slowest secondary; check its disk and
      network. Data that it has not copied yet is lost with the primary, and reads from it are outdated.
    queries:              # of every member, as seen by each of them, in milliseconds
      primary: mongodb_rs_members_optimeDate{job="${mongodb_job}",member_state="PRIMARY"}
      slowest: mongodb_rs_members_optimeDate{job="${mongodb_job}",member_state=~"PRIMARY|SECONDARY"}
    voters: any
    fold: min
    value: (primary - slowest) / 1000
    healthy: value <= mongodb_lag
    else: warning
    combine: { healthy: all, warning: any }
    silent: unknown
