# Requests of MinIO to its key server. Use it with minio.yaml, and scrape each node: a node counts only its own
# requests. While no encrypted object is read or written, a lost key server is not seen, unless something calls
# /minio/health/ready. Before release 2024-05-10, `keys` in minio.yaml sees it.
panopticon: 1
component: minio-trends
adaptable: true
title: MinIO (trends)
description: Object store. Each read or write of an encrypted object needs the key server.
runbook: >-
  First: `mc admin kms key status ALIAS` tests the default key. Then check the key server, its key store and the
  network to it. Without it, encrypted objects can be neither read nor written.
parameters:
  minio_key_failures:
    type: number
    default: 0.05         # ours, as for failed requests in vault-trends.yaml
    min: 0
    max: 1
    description: share of failed requests to the key server up to which a node is healthy
  minio_job:
    type: text
    default: minio
    description: the job label of the nodes
    found-by: minio_cluster_health_status
voters: any               # a lost node is rated by `up` in minio.yaml
silent: unknown
roles:
  minio: { description: MinIO itself, optional: true, played-by: minio }
depends-on:
  minio: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: MinIO itself, through Prometheus
  versions: 2024-05-10 to 2025-10
  transient: []
for: 6m                   # ours: longer than the range, so that a restart of the key server raises no alarm
# With the health metric, a cluster without a key server is healthy and not silent. The `and` leaves out nodes that
# are gone, whose counters stay in the range.
checks:
  keys:
    title: Failed requests to the key server
    fault: gets no keys from its key server
    unit: ratio
    queries:
      health: minio_cluster_health_status{job="${minio_job}"}
      # No connection, or an answer with status 5xx.
      failed: >-
        sum by (instance) (rate(minio_cluster_kms_request_failure{job="${minio_job}"}[5m]) * 300
        and minio_cluster_kms_request_failure{job="${minio_job}"})
      served: &served >-
        sum by (instance) (rate(minio_cluster_kms_request_success{job="${minio_job}"}[5m]) * 300
        and minio_cluster_kms_request_success{job="${minio_job}"})
    absent: 0
    value: failed / max(failed + served, 1)
    valid: value >= 0
    healthy: value <= minio_key_failures
    warning: value < 0.5  # ours
    combine: worst        # an idle node does not speak for the others
  refused:
    title: Requests that the key server refuses
    fault: is refused by its key server
    unit: requests
    runbook: >-
      First: `mc admin kms key status ALIAS` tests the default key. The key server does not accept the identity of
      MinIO, or lacks the key. If the default key works, a client names another one.
    queries:
      health: minio_cluster_health_status{job="${minio_job}"}
      refused: >-
        sum by (instance) (rate(minio_cluster_kms_request_error{job="${minio_job}"}[5m]) * 300
        and minio_cluster_kms_request_error{job="${minio_job}"})
      served: *served
    absent: 0
    value: refused
    healthy: refused == 0 || served > 0   # ours: a client that names a wrong key is refused, too
    combine: worst
