# Redis or Valkey with one master and its replicas through redis_exporter (oliver006), one next to each server. Plain
# selectors only. A cache whose policy is `allkeys-...` may be full. For automatic failover, see redis-sentinel.yaml;
# for Redis Cluster, which has several masters, use redis-cluster.yaml.
panopticon: 1
component: redis
adaptable: true
title: Redis
description: In-memory data store with one master and its replicas.
runbook: >-
  First: `redis-cli role` on each server. With Sentinel, look at redis-sentinel before you promote a replica by hand.
  Without its master, Redis takes no writes.
parameters:
  redis_servers: { type: number, min: 1, description: "number of servers, including the master and its replicas" }
  redis_job:
    type: text
    default: redis
    found-by: redis_instance_info{redis_mode="standalone"}
    description: the job label of the exporters
  redis_memory:
    type: number
    default: 0.9          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of maxmemory up to which a server is healthy
voters: redis_servers
for: 1m                   # ours: Sentinel waits for 30 s before it replaces a master, and a restart is shorter
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
  sentinel: { description: the component that replaces a lost master, optional: true, played-by: redis-sentinel }
depends-on:
  host: warn
  # Redis works without them, but a lost master is not replaced: critical counts as a warning here. Not
  # `warn`: sentinels that also notice a lost replica would then be blamed for it.
  sentinel: soft
init:
  kind: store
  when: >-                # each is a master, and none was a replica within a day; anything else may be a split brain
    count(last_over_time(redis_instance_info{role="master"}[1d])) == count(last_over_time(redis_instance_info[1d]))
    and (count(up) > 1 or count(redis_up) > 1)
  disable: [one-master, replicas]
  require-all: reachable
  reason: these servers are independent
  membership: >-          # the replication id needs a recent exporter; Valkey leaves redis_mode empty
    (label_replace(last_over_time(redis_instance_info{redis_mode=~"standalone|",master_replid!=""}[1d]), "member_of", "$1", "master_replid", "(.+)")
    or label_join(last_over_time(redis_master_link_up[1d]), "peer_at", ":", "master_host", "master_port")
    and on (job, instance) last_over_time(redis_instance_info{redis_mode=~"standalone|"}[1d])
    or 1 + max_over_time(redis_connected_slaves[1d]) and on (job, instance) last_over_time(redis_instance_info{redis_mode=~"standalone|",role="master"}[1d]))
    unless on (job, instance) last_over_time(redis_cluster_state[1d])
needs:
  exporter: redis_exporter
  versions: 1.10 to 1.88
  metrics: [redis_memory_used_bytes, redis_memory_max_bytes, redis_loading_dump_file, redis_aof_last_write_status]
  transient: [redis_instance_info]
jobs: ${redis_job}
changes:
  version: label_replace(redis_instance_info{job="${redis_job}"}, "version", "$1", "redis_version", "(.+)")
  restart: redis_start_time_seconds{job="${redis_job}"}
checks:
  up:
    fault: does not answer scrapes
    exporter: scrape
    combine: { healthy: all, warning: any }   # the master alone is enough: has-master checks for it
  reachable:
    title: Exporter connection
    fault: is down or refuses connections
    runbook: "First: `redis-cli ping` on the server, then read its log. At `maxclients`, the exporter is refused as well."
    exporter: connection
    query: redis_up{job="${redis_job}"}
    healthy: value == 1
    combine: { healthy: all, warning: any }
  has-master:
    title: Master
    fault: reports no master
    unit: masters
    runbook: >-
      First: `redis-cli role` on each server, then find out why Sentinel has not elected a master. Only promote the
      most up-to-date replica by hand, with `replicaof no one`. Without a master, nothing can be written. If the
      replicas have a master, promote none: check its exporter, and whether it has reached `maxclients`.
    # With the number of targets, a missing master counts as 0.
    queries:
      targets: up{job="${redis_job}"}
      masters: redis_instance_info{job="${redis_job}",role="master"}
      reachable: redis_up{job="${redis_job}"}
      link: redis_master_link_up{job="${redis_job}"}
      quiet: redis_master_last_io_seconds_ago{job="${redis_job}"}
    by: whole-cluster
    fold: sum
    absent: 0
    counts-nodes: link    # losing the master also loses the link to it
    value: masters
    healthy: masters >= 1
    # The master's exporter is lost, but all replicas follow it and heard from it a moment ago (it pings
    # every 10 s, repl-ping-replica-period; the link to a hanging master stays up for 60 s). Ours.
    # A master that refuses its exporter is critical: at maxclients it refuses clients too, and keeps its replicas.
    warning: >-
      reachable == redis_servers - 1 && targets == reachable
      && link == reachable && link >= 1 && quiet <= 15 * link
    undercount: reachable < redis_servers
  one-master:
    title: Number of masters
    fault: does not have exactly one master
    unit: masters
    runbook: >-
      First: `redis-cli role` on each server. With two masters, stop the clients that write, then run `replicaof HOST
      PORT` on the one that Sentinel does not name. Its writes will be lost.
    query: redis_instance_info{job="${redis_job}",role="master"}
    by: whole-cluster
    fold: count
    healthy: value == 1
    silent: warning       # no master: has-master rates that
  replication:
    title: Replication links
    fault: has replicas without a link to their master
    runbook: >-
      First: `redis-cli info replication` on the replica. Check the network, and `client-output-buffer-limit` of the
      master. A replica without its master serves old data, and cannot take over without loss.
    queries:
      reachable: redis_up{job="${redis_job}"}
      link: redis_master_link_up{job="${redis_job}"}        # the master has no link
    join-on: [instance]
    fold: min
    absent: 1
    value: link
    valid: reachable == 1 # a server that is down tells nothing of its link
    healthy: link == 1
    combine: { healthy: all, warning: any }
    for: 2m               # as in the catalogue
  replicas:
    title: Connected replicas
    fault: reports too few connected replicas
    unit: replicas
    runbook: "First: `redis-cli info replication` on the master lists the replicas that it knows."
    # With the number of targets, a server without replicas passes this check even while it is down.
    queries:
      targets: up{job="${redis_job}"}
      reachable: redis_up{job="${redis_job}"}
      replicas: redis_connected_slaves{job="${redis_job}"}
    by: whole-cluster
    fold: sum             # a replica may feed further replicas
    absent: 0
    counts-nodes: replicas
    value: replicas
    healthy: value >= redis_servers - 1       # all but the master
    else: warning
    undercount: reachable < redis_servers
  memory:
    title: Memory limit usage
    fault: runs out of memory
    unit: bytes
    runbook: >-
      First: `redis-cli info memory`, and `redis-cli --bigkeys` shows the largest keys. Raise `maxmemory`. Only for a
      cache, set `maxmemory-policy` to one of `allkeys-...`: the server then drops data.
    queries:
      used: redis_memory_used_bytes{job="${redis_job}"}
      most: redis_memory_max_bytes{job="${redis_job}"}      # 0 is no limit
      drops: redis_instance_info{job="${redis_job}",maxmemory_policy=~"allkeys-.*"}
      drops_some: redis_instance_info{job="${redis_job}",maxmemory_policy=~"volatile-.*"}
      expiring: redis_db_keys_expiring{job="${redis_job}"}  # one series per database
      buffers: redis_mem_not_counted_for_eviction_bytes{job="${redis_job}"}   # do not count towards the limit
    join-on: [instance]
    fold: sum
    absent: 0
    value: used
    valid: used >= 0 && most >= 0
    # A server that can drop keys is meant to be full.
    healthy: used - buffers <= redis_memory * most || most == 0 || drops >= 1 || drops_some >= 1 && expiring > 0
    else: warning
    combine: { healthy: all, warning: any }
    for: 2m               # as in the catalogue
  full:
    title: Memory for writes on the master
    fault: refuses writes for lack of memory
    unit: bytes
    runbook: >-
      First: `redis-cli info memory` on the named server. At `maxmemory`, it refuses writes if it has no key that it
      may drop. `redis-cli config set maxmemory 8gb` raises the limit at once.
    queries:
      master: redis_instance_info{job="${redis_job}",role="master"}
      drops: redis_instance_info{job="${redis_job}",maxmemory_policy=~"allkeys-.*"}
      drops_some: redis_instance_info{job="${redis_job}",maxmemory_policy=~"volatile-.*"}
      expiring: redis_db_keys_expiring{job="${redis_job}"}
      used: redis_memory_used_bytes{job="${redis_job}"}
      most: redis_memory_max_bytes{job="${redis_job}"}
      buffers: redis_mem_not_counted_for_eviction_bytes{job="${redis_job}"}   # do not count towards the limit
    by: instance
    voters: 0             # no master: nothing to ask here
    fold: sum
    absent: 0
    value: used
    # Ours: a full server stays a little below its limit between two writes.
    healthy: used - buffers < 0.995 * most || most == 0 || drops >= 1 || drops_some >= 1 && expiring > 0
    recover-for: 1m       # ours: keys that expire free a little memory now and then
  saved:
    title: Last snapshot
    fault: cannot confirm that its data is saved
    runbook: >-
      First: `df -h` and `free -m` on the server: a snapshot needs space, and memory for the copy. By default, Redis
      refuses writes after a failed snapshot.
    queries:
      reachable: redis_up{job="${redis_job}"}
      saved: redis_rdb_last_bgsave_status{job="${redis_job}"}
      masters: redis_instance_info{job="${redis_job}",role="master"}
    by: whole-cluster     # the check reachable rates silent servers; the others still count
    join-on: [instance]   # also works where servers share a machine
    absent: 0
    value: saved
    healthy: reachable == 1 && saved == 1
    warning: masters == 0 # ours: a replica takes no writes anyway, but a master would refuse them
    undercount: reachable == 0
  append-only:
    title: Append-only file of the master
    fault: refuses writes, because it cannot store them
    runbook: >-
      First: `redis-cli info persistence` and `df -h` on the named server. It refuses writes until it can write the file
      again, most often because the disk is full.
    queries:
      master: redis_instance_info{job="${redis_job}",role="master"}
      written: redis_aof_last_write_status{job="${redis_job}"}    # 1 without such a file, too
    by: instance
    join-on: [instance]
    voters: 0
    absent: 1
    value: written
    healthy: written == 1
  loading:
    title: Data loading on the master
    fault: still loads its data
    runbook: >-
      First: `redis-cli info persistence` shows how much of the data is loaded. Until it is done, the master answers
      neither reads nor writes.
    queries:
      master: redis_instance_info{job="${redis_job}",role="master"}
      loading: redis_loading_dump_file{job="${redis_job}"}
    by: instance
    join-on: [instance]
    voters: 0
    absent: 0
    value: loading
    healthy: loading == 0
