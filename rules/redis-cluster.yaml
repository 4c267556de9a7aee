# Redis Cluster (several masters, hash slots) through redis_exporter (oliver006), one next to each node. Plain
# selectors only. For a single master and its replicas, use redis.yaml.
# Limit: A master at maxclients is only a warning, because it refuses its exporter and so hides its role.
panopticon: 1
component: redis-cluster
adaptable: true
title: Redis Cluster
description: Data spread over several masters, each with replicas. A majority of the masters must agree.
runbook: >-
  First: `redis-cli --cluster check localhost:6379`, then start the nodes that it misses. Some or all keys cannot be read
  or written.
parameters:
  redis_cluster_nodes: { type: number, min: 1, description: "number of nodes, including masters and replicas" }
  redis_cluster_masters:
    type: number
    min: 1
    description: number of masters
    found-by: max(redis_cluster_size{job="${redis_cluster_job}"})
  redis_cluster_job:
    type: text
    default: redis-cluster
    found-by: redis_cluster_state
    description: the job label of the exporters
voters: redis_cluster_nodes
for: 1m                   # ours: longer than a restart, or than a replica needs to take over
roles:
  host: { description: the machines of the nodes, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  membership: >-
    max_over_time(redis_cluster_known_nodes[1d])
needs:
  exporter: redis_exporter
  versions: 1.10 to 1.88
  metrics: [redis_memory_used_bytes, redis_memory_max_bytes, redis_loading_dump_file, redis_rdb_last_bgsave_status, redis_aof_last_write_status]
  transient: [redis_instance_info, redis_master_link_up]
jobs: ${redis_cluster_job}
checks:
  up:
    fault: does not answer scrapes
    # Replicas do not vote, so the masters alone can serve. `state` and `slots-lost` rate whether they do.
    exporter: scrape
    combine: &half { healthy: all, warning: ceil(redis_cluster_nodes / 2) }
  reachable:
    title: Exporter connection
    fault: is down or refuses connections
    runbook: "First: `redis-cli ping` on the node, then read its log. At `maxclients`, the exporter is refused as well."
    exporter: connection
    query: redis_up{job="${redis_cluster_job}"}
    healthy: value == 1
    combine: *half
  state:
    title: Cluster state seen by each node
    fault: refuses queries
    runbook: >-
      First: `redis-cli cluster info` and `redis-cli cluster nodes` on that node. A node refuses queries if it sees no
      majority of the masters, or a slot that no node serves.
    query: redis_cluster_state{job="${redis_cluster_job}"}
    healthy: value == 1
    combine: *half
  slots-lost:
    title: Failed hash slots
    fault: has lost hash slots
    unit: slots
    query: redis_cluster_slots_fail{job="${redis_cluster_job}"}
    healthy: value == 0   # else critical, as its keys are out of reach; the catalogue only warns
    combine: *half
  slots-assigned:
    title: Assigned hash slots
    fault: has hash slots without a master
    unit: slots
    # Such slots do not count as failed, and with `cluster-require-full-coverage no` the state stays ok.
    queries:
      node: redis_cluster_state{job="${redis_cluster_job}"}
      assigned: redis_cluster_slots_assigned{job="${redis_cluster_job}"}
    join-on: [instance]
    absent: 16384
    value: assigned
    healthy: assigned == 16384
    combine: *half
    silent: unknown
  slots-doubted:
    title: Possibly failed hash slots
    fault: may have lost hash slots
    unit: slots
    query: redis_cluster_slots_pfail{job="${redis_cluster_job}"}
    witness: true         # each node pings all masters
    healthy: value == 0
    else: warning
    combine: *half
    silent: unknown
    for: 5m               # as in the catalogue of awesome-prometheus-alerts
  masters:
    title: Masters with hash slots
    fault: lacks masters
    unit: masters
    query: redis_cluster_size{job="${redis_cluster_job}"}
    healthy: value >= redis_cluster_masters
    warning: value >= quorum(redis_cluster_masters)
    combine: *half
  nodes:
    title: Nodes known to each node
    fault: has lost nodes
    unit: nodes
    query: redis_cluster_known_nodes{job="${redis_cluster_job}"}
    healthy: value >= redis_cluster_nodes
    else: warning
    combine: *half
    silent: unknown
    expect: value <= redis_cluster_nodes
  full:
    title: Memory for writes on each master
    fault: refuses writes for lack of memory
    unit: bytes
    runbook: >-
      First: `redis-cli info memory` on the named server. At `maxmemory`, it refuses writes if it has no key that it
      may drop. `redis-cli config set maxmemory 8gb` raises the limit at once.
    queries:
      master: redis_instance_info{job="${redis_cluster_job}",role="master"}
      drops: redis_instance_info{job="${redis_cluster_job}",maxmemory_policy=~"allkeys-.*"}
      drops_some: redis_instance_info{job="${redis_cluster_job}",maxmemory_policy=~"volatile-.*"}
      expiring: redis_db_keys_expiring{job="${redis_cluster_job}"}
      used: redis_memory_used_bytes{job="${redis_cluster_job}"}
      most: redis_memory_max_bytes{job="${redis_cluster_job}"}       # 0 is no limit
      buffers: redis_mem_not_counted_for_eviction_bytes{job="${redis_cluster_job}"}   # do not count towards the limit
    by: instance
    voters: 0             # no master: nothing to ask here
    fold: sum
    absent: 0
    value: used
    # Ours: a full server stays a little below its limit between two writes.
    healthy: used - buffers < 0.995 * most || most == 0 || drops >= 1 || drops_some >= 1 && expiring > 0
    combine: worst
    recover-for: 1m       # ours: keys that expire free a little memory now and then
  saved:
    title: Snapshots and append-only files
    fault: cannot save its data
    runbook: >-
      First: `redis-cli info persistence` and `df -h` on the node. By default, a master refuses writes until it can
      save again, and no replica takes over.
    queries:
      node: redis_instance_info{job="${redis_cluster_job}"}
      master: redis_instance_info{job="${redis_cluster_job}",role="master"}
      saved: redis_rdb_last_bgsave_status{job="${redis_cluster_job}"}
      written: redis_aof_last_write_status{job="${redis_cluster_job}"}    # 1 without such a file, too
    by: instance
    voters: 0             # `reachable` rates lost nodes
    join-on: [instance]
    absent: -1
    value: min(saved, written)
    healthy: saved != 0 && written != 0
    warning: master != 1  # a replica takes no writes anyway
    combine: worst
  loading:
    title: Data loading on each master
    fault: still loads its data
    runbook: >-
      First: `redis-cli info persistence` shows how much of the data is loaded. Until it is done, the master answers
      neither reads nor writes.
    queries:
      master: redis_instance_info{job="${redis_cluster_job}",role="master"}
      loading: redis_loading_dump_file{job="${redis_cluster_job}"}
    by: instance
    join-on: [instance]
    voters: 0
    absent: 0
    value: loading
    healthy: loading == 0
    combine: worst
  replication:
    title: Replication links
    fault: has replicas without a link to their master
    runbook: >-
      First: `redis-cli info replication` on the replica, then read its log. It cannot take over without loss.
    query: redis_master_link_up{job="${redis_cluster_job}"}
    by: instance
    voters: 0             # masters have no link
    healthy: value == 1
    else: warning
    combine: { healthy: all, warning: any }
    silent: warning
    for: 2m               # as in redis.yaml
# Blind spot: A master at `maxclients` is only a warning. Such a server refuses its exporter, so nothing shows that it
#   is a master.
