# One part of Grafana Tempo, or all of it where one process does everything. Include it once for each part:
# `{ file: tempo.yaml, as: tempo-querier, with: { tempo_job: tempo/querier, tempo_instances: 2 } }`.
# Tempo 2 keeps recent traces in ingesters, Tempo 3 in live-stores: checks of what a part does not have are healthy.
# Plain selectors only. Refused spans, failed queries and storage errors are in tempo-trends.yaml.
panopticon: 1
component: tempo
adaptable: true
title: Tempo
description: Storage for traces. It takes spans from applications, keeps them in an object store, and searches them.
runbook: "First: `curl -s http://localhost:3200/ready` on each instance, then read the log of one that is not ready."
parameters:
  tempo_job: { type: text, default: tempo, description: the job label of the instances, found-by: tempo_build_info }
  tempo_instances: { type: number, min: 1, description: "number of instances, at least" }
  tempo_replicas:
    type: number
    default: 1            # the default of Tempo 2 (replication_factor)
    min: 1
    max: 3
    description: ingesters that keep each span, in Tempo 2
  tempo_lost_ingesters:
    type: number
    default: floor(tempo_replicas / 2)        # Tempo needs two of three copies, but only one of two
    min: 0
    description: "ingesters that may be lost at the same time; with zones, the ingesters of one zone"
  tempo_index_age:
    type: number
    default: 600          # Tempo's mixin: twice the default of blocklist_poll
    min: 1
    description: age in seconds up to which the index of a tenant's blocks is current
roles:
  host: { description: the machines of the instances, optional: true, played-by: linux-host }
  storage: { description: the object store for traces, optional: true, played-by: [minio, ceph] }
  kafka: { description: the queue between the microservices of Tempo 3, optional: true, played-by: [kafka, kafka-exporter] }
depends-on:
  host: warn
  storage: hard
  kafka: hard
init: { kind: platform }
needs:
  exporter: Tempo's own /metrics
  versions: 2.7 to 3.0
  transient:
    - tempodb_blocklist_tenant_index_age_seconds
    - tempo_ingest_group_partition_lag_seconds
    - tempo_runtime_config_last_reload_successful
voters: { at-least: tempo_instances }         # fleets scale
for: 2m                   # ours: longer than a restart takes
jobs: ${tempo_job}
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: { healthy: all, warning: any }   # the next two checks rate the parts of which one is not enough
  ingesters:
    title: Active ingesters
    fault: lacks ingesters
    unit: ingesters
    runbook: >-
      First: `curl -s -H 'Accept: application/json' http://localhost:3200/ingester/ring` on a distributor lists them.
      Start those that are missing or unhealthy. Forget those that are gone for good on the same page in a browser.
    # Each process has its own view of the ring. A dead ingester turns unhealthy after 5 minutes; a stopped one leaves.
    queries:
      active: tempo_ring_members{job="${tempo_job}",name="ingester",state="ACTIVE"}
      lost: tempo_ring_members{job="${tempo_job}",name="ingester",state="Unhealthy"}
      stores: tempo_ring_members{job="${tempo_job}",name="live-store",state="ACTIVE"}   # 2.10 can run these instead
    join-on: [host]
    voters: 0             # Tempo 3 has no ingesters
    absent: 0
    value: active
    healthy: lost == 0 && (2 * active >= tempo_replicas || stores > 0)
    warning: lost <= tempo_lost_ingesters && 2 * active >= tempo_replicas
  live-stores:
    title: Active live-stores
    fault: has too few live-stores to search recent traces
    unit: live-stores
    runbook: >-
      First: `curl -s http://localhost:3200/partition-ring` on a querier shows the owners of each partition. Start the
      live-store of a partition that has none.
    # A search needs one for each partition. The ring forgets dead ones after 2 minutes, so the active ones are counted.
    # With several zones, only tempo-trends.yaml sees that one partition has lost all of its live-stores.
    queries:
      partitions: tempo_partition_ring_partitions{job="${tempo_job}",name="livestore-partitions",state=~"Active|Inactive"}
      stores: tempo_ring_members{job="${tempo_job}",name="live-store",state="ACTIVE"}
    fold: sum
    voters: 0             # no series with ingesters
    value: stores
    healthy: stores >= max(1, partitions)
  queriers:
    title: Querier connections
    fault: has a query frontend without queriers
    unit: connections
    runbook: >-
      First: `curl -s http://localhost:3200/ready` on each querier. If they run, check their `frontend_address`. A
      frontend answers no query without them.
    query: tempo_query_frontend_connected_clients{job="${tempo_job}"}
    voters: 0             # only query frontends have it
    healthy: value > 0
    combine: { healthy: all, warning: any }
  index:
    title: Age of the block index
    fault: searches an outdated list of blocks
    unit: seconds
    runbook: >-
      First: `curl -s http://localhost:3200/metrics | grep tenant_index_builder` on the compactors or backend workers.
      One of them must show 1 for the tenant: read its log. Queries miss the traces in newer blocks.
    query: tempodb_blocklist_tenant_index_age_seconds{job="${tempo_job}"}
    voters: 0             # no series before the first block
    healthy: value <= tempo_index_age
    for: 5m               # as in the mixin, critical
  lag:
    title: Kafka consumer lag
    fault: is late with the spans in Kafka
    unit: seconds
    runbook: >-
      First: `curl -s http://localhost:3200/metrics | grep partition_lag` on the instance names the partition; then read
      its log. Spans that Kafka deletes before a block builder has stored them are lost.
    queries:
      age: tempo_ingest_group_partition_lag_seconds{job="${tempo_job}"}    # of the last record, when it was read
      waiting: tempo_ingest_group_partition_lag{job="${tempo_job}"}
    join-on: [instance, group, partition]
    voters: 0             # no series without Kafka
    absent: 1             # Kafka did not tell: records may wait
    value: age
    # Ours: block builders read every 5 minutes by default. On a quiet partition, the last age stays.
    healthy: age <= 600 || waiting == 0
    warning: age <= 1200  # the mixin, for a single live-store
    combine: worst
    for: 5m               # as in the mixin
  configuration:
    title: Overrides reload
    fault: refuses its new limits
    runbook: >-
      First: `journalctl -u tempo --since -1h | grep 'failed to load config'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      names the mistake in the file of overrides.
      The old limits stay.
    query: tempo_runtime_config_last_reload_successful{job="${tempo_job}"}
    voters: 0             # only where such a file is configured
    healthy: value == 1
    else: warning         # ours: the mixin says critical, but the service goes on
    for: 15m              # as in the mixin
