# Redis Sentinel through redis_exporter (oliver006), one next to each sentinel (--redis.addr=redis://localhost:26379).
# Plain selectors only. The data nodes are in redis.yaml. Without a majority of sentinels this is critical, although
# Redis keeps working. Together with redis.yaml, which queries Redis itself and is then a warning, set `override: {
# redis-sentinel: { at-most: warning } }`. Do not set it without redis.yaml: then only the check master shows that
# Redis is down.
panopticon: 1
component: redis-sentinel
adaptable: true
title: Redis Sentinel
description: Watches Redis and promotes a replica when the master is lost. A majority must agree.
runbook: >-
  First: `redis-cli -p 26379 sentinel ckquorum MASTER` on each sentinel, then start those that do not answer. Redis
  keeps working, but a lost master is not replaced.
parameters:
  sentinels: { type: number, min: 1, description: number of sentinels }
  redis_replicas:
    type: number
    min: 0
    description: number of replicas of each master
    found-by: min(redis_sentinel_master_slaves{job="${sentinel_job}"})
  sentinel_job:
    type: text
    default: redis-sentinel
    found-by: redis_sentinel_tilt
    description: the job label of the sentinels' exporters
voters: sentinels
for: 1m                   # ours: a failover takes 30 s and a moment, and so does TILT
roles:
  host: { description: the machines of the sentinels, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: platform
  membership: >-          # the name of a master is often the default
    label_replace(last_over_time(redis_sentinel_master_status{master_address!=""}[1d]), "member_of", "$1", "master_address", "(.+)")
needs:
  exporter: redis_exporter with --redis.addr=redis://localhost:26379, next to each sentinel
  versions: 1.44 to 1.88
  transient: []
jobs: ${sentinel_job}
checks:
  up:
    fault: does not answer scrapes
    exporter: scrape
  reachable:
    title: Exporter connection
    fault: does not answer its exporters
    runbook: "First: `redis-cli -p 26379 ping` on the machine of the sentinel, then read its log."
    exporter: connection
    query: redis_up{job="${sentinel_job}"}
    healthy: value == 1
  ckquorum:
    title: Sentinel quorum
    fault: lacks the quorum for a failover
    runbook: >-
      First: `redis-cli -p 26379 sentinel ckquorum MASTER`, then restore the missing sentinels. Too few of them are
      reachable to agree that a master is down, or to elect its replacement.
    query: redis_sentinel_master_ckquorum_status{job="${sentinel_job}"}
    healthy: value == 1
  master:
    title: Master status
    fault: sees a master down
    runbook: >-
      First: `redis-cli -p 26379 sentinel get-master-addr-by-name MASTER` shows the new master. A master is down;
      sentinels with a quorum replace it within their down-after time.
    query: redis_sentinel_master_status{job="${sentinel_job}"}
    healthy: value == 1   # 0 in every state except ok
  sentinels:
    title: Sentinels seen by each sentinel
    fault: lacks sentinels
    unit: sentinels
    query: redis_sentinel_master_ok_sentinels{job="${sentinel_job}"}
    counts-nodes: value
    witness: true
    healthy: value >= sentinels         # the exporter also counts its own sentinel
    warning: value >= quorum(sentinels)
    expect: value <= sentinels
  replicas:
    title: Replicas ready for failover
    fault: lacks replicas for a failover
    unit: replicas
    query: redis_sentinel_master_ok_slaves{job="${sentinel_job}"}
    healthy: value >= redis_replicas
    warning: value >= 1   # ours: with none there is nothing to fail over to
  tilt:
    title: Sentinels in TILT mode
    fault: has suspended failovers
    runbook: >-
      First: `date` and `uptime` show the clock and the load of the machine. After a jump of its clock, a sentinel only
      watches, and decides nothing for a while.
    query: redis_sentinel_tilt{job="${sentinel_job}"}
    healthy: value == 0
