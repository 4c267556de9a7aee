# Loki, as a single binary, simple scalable or as microservices, through its own /metrics. Plain selectors only.
# Failed requests, refused lines and storage errors are in loki-trends.yaml. Every process that reads or writes has
# a view of its own of the ring of ingesters, so a cut-off one does not speak for all.
# loki_job must include the distributors (the targets all, write or distributor): without one, Loki is critical.
panopticon: 1
component: loki
adaptable: true
title: Loki
description: Storage for logs. Each line goes to several ingesters, of which a majority must accept it.
runbook: >-
  First: `curl -s http://localhost:3100/ready` on each instance names what is not ready.
parameters:
  loki_instances: { type: number, min: 1, description: "number of processes of Loki, at least" }
  loki_replicas:
    type: number
    default: 3            # the default of Loki (replication_factor)
    min: 1
    description: ingesters that keep each line
  loki_lost_ingesters:
    type: number
    default: loki_replicas - quorum(loki_replicas)
    min: 0
    description: "ingesters that may be lost at the same time; with zones, the ingesters of one zone"
  loki_job:
    type: list
    default: [loki]
    description: the job labels of all processes of Loki
    found-by: loki_build_info
roles:
  host: { description: the machines of the instances, optional: true, played-by: linux-host }
  storage: { description: the object storage for old logs, optional: true, played-by: [minio, ceph] }
depends-on:
  host: warn
  storage: hard
init: { kind: platform }
needs:
  exporter: Loki's own /metrics
  versions: 2.9 to 3.7
  transient: []
voters: { at-least: loki_instances }          # fleets scale
for: 2m                   # ours: longer than a restart takes
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    query: up{job=~"${loki_job}"}
    healthy: value == 1
  ingesters:
    title: Lost ingesters
    fault: lacks ingesters
    unit: ingesters
    runbook: >-
      First: `curl -s -H 'Accept: application/json' http://localhost:3100/ring` lists them. Start those that are
      unhealthy, and forget those that were removed for good on the same page in a browser. If too many are unhealthy,
      Loki refuses lines and queries, even if the others work.
    queries:
      active:
        - loki_ring_members{job=~"${loki_job}",name="ingester",state="ACTIVE"}
        - cortex_ring_members{job=~"${loki_job}",name="ingester",state="ACTIVE"}        # before Loki 3
      lost:
        - loki_ring_members{job=~"${loki_job}",name="ingester",state="Unhealthy"}
        - cortex_ring_members{job=~"${loki_job}",name="ingester",state="Unhealthy"}
    join-on: [instance]
    voters: any           # not all processes have a view of the ring
    value: lost
    healthy: active > 0 && lost == 0
    warning: active > 0 && lost <= loki_lost_ingesters
  writable:
    title: Ingesters that take lines
    fault: lacks distributors or ingesters to take lines
    unit: ingesters
    runbook: >-
      First: `curl -s -H 'Accept: application/json' http://localhost:3100/ring` on a distributor. Start the ingesters
      that are missing: those that were stopped have left the ring, and are not listed as unhealthy.
    queries:
      copies: loki_distributor_replication_factor{job=~"${loki_job}"}
      active:
        - loki_ring_members{job=~"${loki_job}",name="ingester",state="ACTIVE"}
        - cortex_ring_members{job=~"${loki_job}",name="ingester",state="ACTIVE"}
    join-on: [instance]
    voters: any           # the distributors
    absent: 0
    value: active
    healthy: 2 * active > copies
  compaction:
    title: Time since the last compaction
    fault: does not compact its index
    unit: seconds
    runbook: >-
      First: `curl -s http://localhost:3100/services` on the compactor, then search its log for "compact". Without it,
      queries get slower, and old logs are not deleted.
    queries:
      itself: up{job=~"${loki_job}"}          # there may be no compactor
      last: loki_boltdb_shipper_compact_tables_operation_last_successful_run_timestamp_seconds{job=~"${loki_job}"}
      started: process_start_time_seconds{job=~"${loki_job}"}
    by: whole-cluster
    fold: max             # 0 on those that are not the compactor
    absent: 4e9           # no compactor: nothing is overdue
    value: now - last
    silent: unknown       # up reports why
    # As in Loki's mixin. Before the first compaction, the time counts from the start.
    healthy: value < 10800 || last == 0 && started <= now && now - started < 10800
    else: warning         # ours: Loki still takes and finds lines
    for: 1h               # as in the mixin; the first compaction takes a while
