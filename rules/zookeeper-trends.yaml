# Trends of ZooKeeper 3.6 or newer, through its own metrics provider. Use it with zookeeper.yaml. The limits are those
# of the vendor's documentation, which raises warnings.
panopticon: 1
component: zookeeper-trends
adaptable: true
title: ZooKeeper (trends)
description: "Elections, latency, memory, and the amount of stored data."
runbook: >-
  First: `iostat -x 5` on the affected server, then find out who writes most. ZooKeeper is only as fast as the disks of
  a majority.
parameters:
  zookeeper_servers: { type: number, min: 1, description: number of voting servers }
  zookeeper_znodes: { type: number, default: 1000000, min: 0, description: znodes up to which a server is healthy }
  zookeeper_bytes: { type: number, default: 1073741824, min: 0, description: bytes of data up to which a server is healthy }
  zookeeper_watches: { type: number, default: 10000, min: 0, description: watches up to which a server is healthy }
  zookeeper_heap: { type: number, default: 0.8, min: 0, max: 1, description: share of its heap up to which a server is healthy }
  zookeeper_latency:
    type: number
    default: 100          # the vendor's example rules
    min: 0
    description: average latency in milliseconds up to which a server is healthy
  zookeeper_job:
    type: text
    default: zookeeper
    description: the job label of the servers
    found-by: quorum_size
voters: zookeeper_servers
for: 1m                   # the vendor's example rules
roles:
  zookeeper: { description: ZooKeeper itself, optional: true, played-by: zookeeper }
depends-on:
  zookeeper: none         # rated by its own pack
init: { kind: platform }
needs:
  exporter: ZooKeeper's own metrics provider, through Prometheus
  versions: 3.6 to 3.9
  transient: []
# With its znodes, a server that has elected or written nothing is healthy and not silent.
checks:
  elections:
    title: Elections
    fault: keeps electing leaders
    unit: elections
    queries:
      itself: znode_count{job="${zookeeper_job}"}
      elections: (election_time_count{job="${zookeeper_job}"} unless election_time_count{job="${zookeeper_job}"} offset 30m) - min_over_time(election_time_count{job="${zookeeper_job}"}[30m]) or increase(election_time_count{job="${zookeeper_job}"}[30m])
    join-on: [instance]
    fold: max
    absent: 0
    value: elections
    # Ours: a rolling restart costs a server at most one election for each server. The vendor warns of each one.
    healthy: elections < zookeeper_servers + 1
    else: warning
    combine: worst
  latency:
    title: Request time in milliseconds per second
    fault: is slow
    symptom: true
    queries:
      itself: znode_count{job="${zookeeper_job}"}
      spent: rate(readlatency_sum{job="${zookeeper_job}"}[5m]) + rate(updatelatency_sum{job="${zookeeper_job}"}[5m])
      done: rate(readlatency_count{job="${zookeeper_job}"}[5m]) + rate(updatelatency_count{job="${zookeeper_job}"}[5m])
    join-on: [instance]
    fold: sum
    absent: 0
    value: spent
    idle: done == 0 && spent == 0
    healthy: spent <= zookeeper_latency * done   # limits the average of a request
    else: warning
    combine: worst
  log:
    title: Log sync time in milliseconds per second
    fault: waits for its disk
    queries:
      itself: znode_count{job="${zookeeper_job}"}
      syncing: rate(fsynctime_sum{job="${zookeeper_job}"}[5m])
    join-on: [instance]
    fold: max
    absent: 0
    value: syncing
    healthy: syncing <= 100
    else: warning
    combine: worst
  snapshots:
    title: Snapshot write time in milliseconds per second
    fault: waits for its disk
    queries:
      itself: znode_count{job="${zookeeper_job}"}
      writing: rate(snapshottime_sum{job="${zookeeper_job}"}[5m])
    join-on: [instance]
    fold: max
    absent: 0
    value: writing
    healthy: writing <= 100
    else: warning
    combine: worst
  contents:
    title: Stored znodes, bytes and watches
    fault: keeps too much
    unit: znodes
    queries:
      znodes: znode_count{job="${zookeeper_job}"}
      bytes: approximate_data_size{job="${zookeeper_job}"}
      watches: watch_count{job="${zookeeper_job}"}
    join-on: [instance]
    value: znodes
    healthy: znodes <= zookeeper_znodes && bytes <= zookeeper_bytes && watches <= zookeeper_watches
    else: warning
    combine: worst
  heap:
    title: Heap usage
    fault: runs out of heap memory
    unit: ratio
    queries:
      used: jvm_memory_bytes_used{job="${zookeeper_job}",area="heap"}
      most: jvm_memory_bytes_max{job="${zookeeper_job}",area="heap"}
    join-on: [instance]
    value: used / most
    valid: value >= 0     # the maximum is -1 where none is set
    healthy: value <= zookeeper_heap
    else: warning
    combine: worst
    for: 15m              # ours: a heap fills up before each garbage collection
