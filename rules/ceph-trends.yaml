# Freshness of the metrics of Ceph Pacific (16.2.7) or newer. Use it with ceph.yaml.
panopticon: 1
component: ceph-trends
adaptable: true
title: Ceph (trends)
description: >-
  Distributed storage for blocks, files and objects. Whether the manager still collects new metrics: without them, the
  other checks of Ceph see the past.
runbook: >-
  First: `ceph -s`, then read the log of the active manager and fail it over with `ceph mgr fail`. A manager without a
  monitor keeps exposing its last metrics, healthy or not: trust no Ceph metric until this is healthy.
parameters:
  ceph_job:
    type: text
    default: ceph
    description: the job label of the managers
    found-by: ceph_health_status
roles:
  ceph: { description: Ceph itself, optional: true, played-by: ceph }
depends-on:
  ceph: none              # rated by its own pack
init: { kind: platform }
needs:
  exporter: the prometheus module of the Ceph manager, through Prometheus
  versions: Pacific (16.2.7) to Tentacle (20.2)
  transient: []
checks:
  fresh:
    title: Metrics collection of the manager
    fault: has a manager that repeats old metrics
    unit: collections
    # Counts collections only, not answers from the manager's cache. Ours.
    query: rate(ceph_prometheus_collect_duration_seconds_count{job="${ceph_job}"}[5m]) * 300
    by: whole-cluster
    fold: max             # the active manager's
    healthy: value > 0
    for: 90s              # ours: a Prometheus that has just started needs two scrapes
