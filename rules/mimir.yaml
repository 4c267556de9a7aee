# One part of Grafana Mimir, or all of it where one process does everything. Include it once for each part:
# `{ file: mimir.yaml, as: mimir-ingester, with: { mimir_job: mimir/ingester, mimir_instances: 3, mimir_needed: 2 } }`.
# Plain selectors only. Failed requests and waiting queries are in mimir-trends.yaml.
panopticon: 1
component: mimir
adaptable: true
title: Mimir
description: Long-term storage for metrics. It takes samples from many Prometheus servers, and answers queries over all.
runbook: >-
  First: `curl -s http://HOST:8080/ready` for each instance, from outside its container: the image has no curl. Then read
  the log of one that is not ready. With three copies of each sample, the loss of a second ingester stops writes.
parameters:
  mimir_job: { type: text, description: the job label of the instances, found-by: cortex_build_info }
  mimir_instances: { type: number, min: 1, description: number of instances }
  mimir_needed:
    type: number
    default: 1            # ingesters need all but one
    min: 1
    description: instances that are enough to serve
  mimir_ingesters_lost:
    type: number
    default: 1            # three copies of each sample, two of which must be written
    min: 0
    description: "ingesters that may be lost without harm; with several zones, those of one zone"
  mimir_block_builders:
    type: number
    default: 0
    min: 0
    description: number of block builders that upload instead of the ingesters behind Kafka
voters: mimir_instances
roles:
  host: { description: the machines of the instances, optional: true }
  object-store: { description: the store of old samples, optional: true, played-by: [minio, ceph] }
depends-on:
  host: warn
  object-store: warn      # recent samples are on the ingesters
init: { kind: platform }
needs:
  exporter: Mimir itself
  versions: 2.0 to 3.0
  transient: [cortex_runtime_config_last_reload_successful]
jobs: ${mimir_job}
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: { healthy: all, warning: mimir_needed }
    for: 5m               # ours: an ingester reads its log when it starts
  ingesters:
    title: Unhealthy ingesters in the ring
    fault: has lost ingesters
    unit: ingesters
    runbook: >-
      First: `curl -s -H 'Accept: application/json' http://DISTRIBUTOR:8080/ingester/ring` on a distributor lists the
      unhealthy ingesters. Start them. Press Forget on the same page in a browser only for those that never come back.
    query: cortex_ring_members{job="${mimir_job}",name="ingester",state="Unhealthy"}
    voters: 0             # only some parts read this ring
    healthy: value == 0
    warning: value <= mimir_ingesters_lost
    combine: majority     # an instance that is cut off sees all others as unhealthy
    for: 5m               # as in `up`; an ingester is unhealthy after a minute of silence
  writable:
    title: Ingesters that take samples
    fault: has too few ingesters to take samples
    unit: ingesters
    runbook: >-
      First: `curl -s -H 'Accept: application/json' http://DISTRIBUTOR:8080/ingester/ring` on a distributor. Start the
      ingesters that are missing: those that were stopped may have left the ring, and are not listed as unhealthy.
    queries:
      copies: cortex_distributor_replication_factor{job="${mimir_job}"}
      active: cortex_ring_members{job="${mimir_job}",name="ingester",state="ACTIVE"}
    join-on: [instance]
    voters: 0             # only some parts tell the number of copies, and none does behind Kafka
    absent: 0
    value: active
    healthy: 2 * active > copies
    combine: majority     # as in `ingesters`
    for: 5m
  uploads:
    title: Age of the oldest block that is not uploaded
    fault: does not upload its blocks
    unit: seconds
    runbook: >-
      First: `journalctl -u mimir --since -1h | grep -E 'level=(warn|error)'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      for the ingester shows the answer of the
      object store. Samples that exist only on its disk may be lost.
    queries:
      oldest: cortex_ingester_oldest_unshipped_block_timestamp_seconds{job="${mimir_job}"}
      offset: cortex_ingest_storage_reader_last_consumed_offset{job="${mimir_job}"}   # ingesters that read from Kafka
    join-on: [instance]
    voters: 0             # only ingesters have it
    absent: -2            # an offset is -1 or more
    value: now - oldest
    # The vendor's mixin, critical. 0 where all are uploaded. Ingesters behind Kafka upload, too,
    # unless there are block builders.
    healthy: oldest == 0 || value <= 3600 || (offset >= -1 && mimir_block_builders > 0)
    combine: worst
    for: 15m              # as in the mixin
  synchronised:
    title: Last synchronisation with the object store
    fault: does not see new blocks
    runbook: >-
      First: `journalctl -u mimir --since -1h | grep -E 'level=(warn|error)'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      for the store gateway shows the answer of
      the object store. Queries lack newer blocks.
    query: cortex_bucket_stores_blocks_last_successful_sync_timestamp_seconds{job="${mimir_job}",component="store-gateway"}
    voters: 0             # only store gateways have it
    healthy: value == 0 || now - value <= 1800   # the vendor's mixin, critical; 0 before the first look
    for: 5m               # as in the mixin
  compaction:
    title: Time without a compaction
    fault: does not compact its blocks
    unit: seconds
    runbook: >-
      First: `journalctl -u mimir --since -1h | grep level=error` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      for the compactor names the tenant and the block.
      Queries become slower each day.
    queries:
      last: cortex_compactor_last_successful_run_timestamp_seconds{job="${mimir_job}"}   # 0 before the first success
      started: process_start_time_seconds{job="${mimir_job}"}
    join-on: [instance]
    absent: 0
    value: now - max(last, started)
    voters: 0             # only compactors have it
    healthy: value <= 86400   # the vendor's mixin
    else: warning         # ours: the mixin says critical, but queries are still answered
    for: 1h               # as in the mixin
  configuration:
    title: Runtime configuration reload
    fault: refuses its new limits
    runbook: >-
      First: `journalctl -u mimir --since -1h | grep level=error` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      names the mistake in the file of limits. The old limits
      stay in effect until it is corrected.
    query: cortex_runtime_config_last_reload_successful{job="${mimir_job}"}
    voters: 0             # only where such a file is configured
    healthy: value == 1
    else: warning         # ours: the vendor's mixin says critical, but the service goes on
    for: 5m               # as in the mixin
