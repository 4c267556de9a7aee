# ClickHouse servers through their own /metrics (the section `prometheus` of the configuration, often on port 9363).
# Plain selectors only. Disks are in linux-host.yaml, and refused inserts in clickhouse-trends.yaml.
panopticon: 1
component: clickhouse
adaptable: true
title: ClickHouse
description: Columnar database. Shards hold parts of the data, each with one or more replicas.
runbook: >-
  First: `clickhouse-client -q "SELECT shard_num, host_name, errors_count FROM system.clusters"` on a server that
  answers, then start the missing servers. Without any replica of a shard, its data is out of reach.
parameters:
  clickhouse_servers: { type: number, min: 1, description: "number of servers, all replicas of all shards" }
  clickhouse_replicas: { type: number, min: 1, description: number of replicas of each shard }
  clickhouse_parts:
    type: number
    default: 1000         # ClickHouse's own parts_to_delay_insert since 23.6, before 150
    min: 1
    description: parts of a partition from which inserts are slowed down
  clickhouse_parts_refused:
    type: number
    default: 3000         # ClickHouse's own parts_to_throw_insert since 23.6, before 300
    min: 1
    description: parts of a partition from which inserts are refused
  clickhouse_lag:
    type: number
    default: 300          # from then on, queries avoid the replica (max_replica_delay_for_distributed_queries)
    min: 0
    description: seconds that a replica may lag behind
  clickhouse_job:
    type: text
    default: clickhouse
    found-by: ClickHouseMetrics_ReadonlyReplica
    description: the job label of the servers
voters: clickhouse_servers
for: 1m                   # ours: longer than a restart
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
  keeper:
    description: ZooKeeper or ClickHouse Keeper, without which replicated tables are read-only
    optional: true
    played-by: zookeeper
depends-on:
  host: warn
  keeper: hard
init: { kind: store }
needs:
  exporter: ClickHouse itself, with metrics and asynchronous_metrics
  versions: 21.8 to 26.3
  transient: []
jobs: ${clickhouse_job}
checks:
  up:
    fault: does not answer scrapes
    # While fewer servers are lost than a shard has replicas, each shard has one left.
    combine: &shards { healthy: all, warning: clickhouse_servers - clickhouse_replicas + 1 }
  writable:
    title: Read-only tables
    fault: has read-only tables
    unit: tables
    runbook: >-
      First: `clickhouse-client -q "SELECT database, table, zookeeper_exception FROM system.replicas WHERE
      is_readonly"`, then check ZooKeeper or Keeper. `SYSTEM RESTORE REPLICA DB.TABLE` helps where its data
      there is lost.
    query: ClickHouseMetrics_ReadonlyReplica{job="${clickhouse_job}"}
    healthy: value == 0
    combine: *shards
    for: 5m               # the vendor's mixin: after a restart, tables are read-only for a while
  parts:
    title: Parts of the fullest partition
    fault: has too many parts in a partition
    unit: parts
    runbook: >-
      First: `clickhouse-client -q "SELECT database, table, partition, count() FROM system.parts WHERE active GROUP BY
      database, table, partition ORDER BY count() DESC LIMIT 5"`. Insert in larger blocks, and look for merges
      that fail, as with a full disk.
    query: ClickHouseAsyncMetrics_MaxPartCountForPartition{job="${clickhouse_job}"}
    voters: any           # `up` rates lost servers
    healthy: value < clickhouse_parts
    warning: value < clickhouse_parts_refused
    combine: worst        # one table that takes no inserts is critical
  lag:
    title: Replication lag
    fault: has replicas that lag behind
    unit: seconds
    runbook: >-
      First: `clickhouse-client -q "SELECT database, table, absolute_delay, queue_size FROM system.replicas ORDER BY
      absolute_delay DESC LIMIT 5"` on the replica, then read last_exception in system.replication_queue.
    query: ClickHouseAsyncMetrics_ReplicasMaxAbsoluteDelay{job="${clickhouse_job}"}     # read-only tables do not count
    healthy: value <= clickhouse_lag
    else: warning
    combine: { healthy: all, warning: any }
    silent: unknown
    for: 5m               # ours: a large insert takes a while
