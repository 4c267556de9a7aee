# Requests to etcd 3.5 or newer, and the growth of its database. Use it with etcd.yaml.
panopticon: 1
component: etcd-requests-trends
adaptable: true
title: etcd (requests)
description: "Failed requests, and the size and growth of the database."
runbook: "First: `etcdctl endpoint status -w table` on the affected member, then read its log."
parameters:
  etcd_members: { type: number, min: 1, description: number of voting members }
  etcd_job:
    type: text
    default: etcd
    description: the job label of the members in Prometheus
    found-by: etcd_server_has_leader
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
voters: etcd_members
roles:
  etcd: { description: etcd itself, optional: true, played-by: etcd }
depends-on:
  etcd: none              # rated by its own pack
init: { kind: platform }
needs:
  exporter: etcd's own /metrics, through Prometheus
  versions: 3.5 to 3.7
  transient: []
checks:
  failures:
    title: Failed requests by member
    requests: grpc_server_handled_total{job="${etcd_job}"}
    failed: &failed { grpc_code: Unknown|FailedPrecondition|ResourceExhausted|Internal|Unavailable|DataLoss|DeadlineExceeded }
    targets: up{job="${etcd_job}"}
    window: short_window
    healthy: 1%           # the vendor's mixin, after 10 minutes
    warning: 5%           # the vendor's mixin: critical on a single member, after 5 minutes
    for: 2m               # ours: an election leaves the window before it counts
  methods:
    title: Failed requests by method
    # Streams end with an error at each restart. Requests of administrators may never be repeated after a failure.
    requests: grpc_server_handled_total{job="${etcd_job}",grpc_type="unary",grpc_service=~"etcdserverpb.(KV|Lease)"}
    failed: *failed
    by: grpc_method
    voters: any
    window: short_window
    healthy: 1%           # the vendor's mixin, for each method
    warning: 50%          # ours
    for: 2m
  growth:
    title: Database size in four hours
    fault: will reach its quota
    runbook: >-
      First: `etcdctl watch --prefix ""` shows the writes. Then compact the history, and run `etcdctl defrag` on one
      member after the other. At its quota, the whole cluster turns read-only.
    queries:
      in_four_hours: predict_linear(etcd_mvcc_db_total_size_in_bytes{job="${etcd_job}"}[4h], 14400)
      quota: etcd_server_quota_backend_bytes{job="${etcd_job}"}
    join-on: [instance]
    value: in_four_hours
    healthy: in_four_hours <= quota || quota < 0    # the vendor's mixin; a negative quota means no limit
    else: warning
    silent: unknown
    combine: majority     # all hold the same data; a new member has just grown from nothing
    for: 10m              # as in the vendor's mixin
  fragmentation:
    title: Used size of the database file
    fault: has a mostly empty database file
    runbook: >-
      First: `etcdctl defrag`, on one member after the other. The file is much larger than its contents, and all of it
      counts against the quota.
    queries:
      used: etcd_mvcc_db_total_size_in_use_in_bytes{job="${etcd_job}"}
      file: etcd_mvcc_db_total_size_in_bytes{job="${etcd_job}"}
    join-on: [instance]
    value: used
    healthy: used >= 0.5 * file || used <= 104857600   # the vendor's mixin: not below 100 MiB
    else: warning
    combine: worst
    for: 10m              # as in the vendor's mixin
