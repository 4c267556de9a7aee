# Inserts that ClickHouse refuses. Use it with clickhouse.yaml.
panopticon: 1
component: clickhouse-trends
adaptable: true
title: ClickHouse (trends)
description: Inserts that fail, because their table has too many parts or a disk is full.
runbook: >-
  First: `clickhouse-client -q "SELECT name, last_error_time, last_error_message FROM system.errors ORDER BY
  last_error_time DESC LIMIT 5"`.
parameters:
  clickhouse_servers: { type: number, min: 1, description: "number of servers, all replicas of all shards" }
  clickhouse_job:
    type: text
    default: clickhouse
    found-by: ClickHouseMetrics_ReadonlyReplica
    description: the job label of the servers
voters: clickhouse_servers
for: 6m                   # ours: longer than a short burst of errors stays in the range
roles:
  clickhouse: { description: the servers themselves, optional: true }
depends-on:
  clickhouse: none        # rated by its own pack
init: { kind: platform }
needs:
  exporter: ClickHouse itself, with events and, where it has them, errors, through Prometheus
  versions: 21.8 to 26.3
  transient: []
checks:
  rejected:
    title: Refused inserts per minute
    fault: refuses inserts
    unit: inserts
    runbook: >-
      First: `clickhouse-client -q "SELECT database, table, partition, count() FROM system.parts WHERE active GROUP BY
      database, table, partition ORDER BY count() DESC LIMIT 5"`. Insert in larger blocks, and look for merges
      that fail.
    symptom: true
    query: 60 * rate(ClickHouseProfileEvents_RejectedInserts{job="${clickhouse_job}"}[5m])
    healthy: value == 0
    voters: any           # clickhouse.yaml rates lost servers
    combine: worst        # one server that refuses inserts is critical
  space:
    title: Disk space errors per minute
    fault: lacks disk space
    unit: errors
    runbook: >-
      First: `clickhouse-client -q "SELECT * FROM system.disks"` on the server, then enlarge the full volume. Inserts
      and merges that cannot reserve space fail.
    # Older versions do not expose errors.
    query: >-
      60 * rate(ClickHouseErrorMetric_NOT_ENOUGH_SPACE{job="${clickhouse_job}"}[5m])
      or 0 * ClickHouseMetrics_ReadonlyReplica{job="${clickhouse_job}"}
    voters: any
    healthy: value == 0
    combine: worst
