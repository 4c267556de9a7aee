# Trends of Patroni. Use it with patroni.yaml.
panopticon: 1
component: patroni-trends
adaptable: true
title: PostgreSQL with Patroni (trends)
description: Connection of the members to their configuration store, their timelines and their lag.
runbook: "First: `patronictl list`, then read Patroni's log on the affected member."
parameters:
  patroni_members: { type: number, min: 1, description: "number of members, the primary and its replicas" }
  patroni_lag:
    type: number
    default: 1073741824   # as in patroni.yaml
    min: 0
    description: bytes of the write-ahead log that a replica may lag behind
  patroni_job:
    type: text
    default: patroni
    found-by: patroni_postgres_running
    description: the job label of the members
voters: patroni_members
roles:
  patroni: { description: the members themselves, optional: true }
depends-on:
  patroni: none           # rated by its own pack
init: { kind: platform }
needs:
  exporter: Patroni, through Prometheus
  versions: 2.1.5 to 4.1
  transient: []
checks:
  dcs-seen:
    title: Time since the last contact with the configuration store
    fault: has lost its configuration store
    unit: seconds
    runbook: >-
      First: `journalctl -u patroni -n 50` on the member shows why it cannot reach the store (etcd, Consul or
      ZooKeeper). A member without the store cannot become primary; a primary without it steps down.
    query: time() - patroni_dcs_last_seen{job="${patroni_job}"}
    healthy: value <= 60  # ours: twice Patroni's default ttl, and longer than a restart of the store
    else: warning
    combine: { healthy: all, warning: any }
    silent: unknown
    for: 1m               # as in patroni.yaml: a member that restarts is silent for a moment
  timelines:
    title: Timeline difference between members
    fault: has members on an old timeline
    runbook: >-
      First: `patronictl list` shows the timelines (TL); read the log of the member on the older one. If it can no
      longer follow, `patronictl reinit SCOPE MEMBER` replaces its data with a new copy.
    query: max(patroni_postgres_timeline{job="${patroni_job}"} > 0) - min(patroni_postgres_timeline{job="${patroni_job}"} > 0)
    by: whole-cluster     # the timeline is 0 where PostgreSQL does not run
    silent: unknown       # PostgreSQL runs nowhere: running in patroni.yaml reports that
    healthy: value == 0
    else: warning
    for: 5m               # ours: replicas need a while to follow a new primary
  replica-lag:
    title: Replication lag of each replica
    fault: has replicas that lag behind
    unit: bytes
    runbook: >-
      First: `patronictl list` shows the lag of each replica, then check its disk and network. Its readers get old data,
      and the primary keeps the write-ahead log for it.
    queries:
      itself: patroni_postgres_running{job="${patroni_job}"}
      behind: >-          # each position is 0 on members with the other role, and where PostgreSQL is down
        max by (scope) (patroni_xlog_location{job="${patroni_job}"})
        - on (scope) group_right () (patroni_xlog_replayed_location{job="${patroni_job}"} > 0)
    voters: any           # patroni.yaml rates members that do not answer
    join-on: [instance]
    absent: 0
    value: behind
    healthy: value <= patroni_lag
    else: warning
    combine: worst
    for: 2m               # as `lag` in patroni.yaml
