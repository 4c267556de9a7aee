# One part of Thanos: queriers, store gateways, sidecars, receivers, rulers or the compactor. Include it once
# for each part: `{ file: thanos.yaml, as: thanos-query, with: { thanos_job: thanos-query, thanos_instances: 2 } }`.
# Plain selectors only. Failed queries, writes and uploads are in thanos-trends.yaml.
panopticon: 1
component: thanos
adaptable: true
title: Thanos
description: Long-term storage for Prometheus. It answers queries over several servers and an object store.
runbook: >-
  First: `curl -si http://localhost:10902/-/ready` on each instance, then read the log of one that is not ready. Without
  queriers, nobody can query; without the other parts, answers lack data.
parameters:
  thanos_job: { type: text, description: the job label of the instances, found-by: thanos_status }
  thanos_instances: { type: number, min: 1, description: number of instances }
  thanos_needed:
    type: number
    default: 1            # replicas; where each instance has data of its own, all are needed
    min: 1
    description: instances that are enough to serve
  thanos_stores:
    type: number
    default: 1            # ours
    min: 1
    description: "sidecars, store gateways and other sources of data that each querier reaches"
    found-by: min(sum by (instance) (thanos_store_nodes_grpc_connections{job="${thanos_job}"})) or vector(1)
voters: thanos_instances
roles:
  host: { description: the machines of the instances, optional: true }
  object-store: { description: the store of old samples, optional: true, played-by: [minio, ceph] }
depends-on:
  host: warn
  object-store: warn      # recent samples are elsewhere
init: { kind: platform }
needs:
  exporter: Thanos itself
  versions: 0.13 to 0.42
  transient: [thanos_receive_config_last_reload_successful, thanos_rule_config_last_reload_successful]
jobs: ${thanos_job}
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: &needed { healthy: all, warning: thanos_needed }
    for: 5m               # as in the vendor's example rules
  ready:
    title: Ready instances
    fault: is not ready
    runbook: >-
      First: `journalctl -u 'thanos*' -n 50` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      shows what it waits for. A sidecar waits for its Prometheus, a store gateway
      for the object store, and a receiver for its hashring.
    query: thanos_status{job="${thanos_job}",check="ready"}
    healthy: value == 1
    combine: *needed
    for: 5m               # as in the vendor's example rules for a sidecar without its Prometheus
  stores:
    title: Sources of data per querier
    suppress: { PAN-041: a warning needs more than one expected source }
    fault: lacks sources of data
    unit: sources
    runbook: >-
      First: `curl -s http://localhost:10902/api/v1/stores` on the querier shows each source and its last error.
      Answers lack the data of the missing ones, and look complete.
    # A source that is configured as strict counts even while it is down.
    queries:
      querier: thanos_status{job="${thanos_job}",component="query"}
      stores: thanos_store_nodes_grpc_connections{job="${thanos_job}"}   # no series without a connection
    voters: 0             # other parts have none
    fold: sum
    absent: 0
    value: stores
    healthy: stores >= thanos_stores
    warning: stores >= 1
    combine: { healthy: all, warning: any }
    for: 5m               # as in `up`
  compaction:
    title: Halted compactor
    fault: has stopped compacting
    runbook: >-
      First: `journalctl -u 'thanos*' | grep halting` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      for the compactor names the block. Exclude it with `thanos tools bucket
      mark --objstore.config-file=FILE --id=BLOCK --marker=no-compact-mark.json --details=halted`, then restart the
      compactor: it does not go on by itself.
    query: thanos_compact_halted{job="${thanos_job}"}
    voters: 0             # only the compactor has it
    healthy: value == 0
    else: warning         # queries become slower, and old data is not deleted
    for: 5m               # as in the vendor's example rules
  configuration:
    title: Configuration reload
    fault: refuses its new configuration
    runbook: >-
      First: `journalctl -u 'thanos*' --since -1h | grep level=error` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      names the mistake. The instance runs on with its old
      configuration.
    # A receiver reports 0 only until it has loaded its first hashring: a later mistake shows only in its log.
    query:
      - thanos_receive_config_last_reload_successful{job="${thanos_job}"}
      - thanos_rule_config_last_reload_successful{job="${thanos_job}"}
    voters: 0             # only receivers with a hashring file and rulers load one
    healthy: value == 1
    else: warning         # as in the vendor's example rules
    for: 5m
