# Any service on the JVM that exposes metrics through Micrometer's Prometheus registry (JVM and file descriptor metrics,
# as in Spring Boot and Quarkus) or the Prometheus Java client 0.x or 1.x (JvmMetrics, hotspot), the JMX exporter or
# OpenTelemetry's Java agent. Include it once per service:
# `{ file: jvm-service.yaml, as: shop, with: { service_job: shop, service_instances: 3 } }`. Plain selectors only. The share
# of requests that fail is in jvm-service-trends.yaml, and garbage collection without Micrometer in
# jvm-service-gc-trends.yaml, because these need several scrapes.
panopticon: 1
component: jvm-service
adaptable: true
title: JVM service
description: Application on several instances, some of which are needed to carry the load.
runbook: >-
  First: `journalctl -u ${service_job} --since -10min` on a failing machine, or the log of its container.
  Then look at the last release of the service, and at what it depends on.
parameters:
  service_job:
    type: text
    description: the job label of the instances
    found-by: jvm_memory_used_bytes{area="heap"} or jvm_memory_bytes_used{area="heap"}
  service_instances: { type: number, min: 1, description: number of instances }
  service_needed:
    type: number
    default: 1            # ours: only you know how much load an instance can carry
    min: 1
    description: instances that carry the load
  service_heap:
    type: number
    default: 0.9          # ours: above this, garbage collection takes most of the time
    min: 0
    max: 1
    description: share of its heap up to which an instance is healthy
  service_files:
    type: number
    default: 0.8          # ours
    min: 0
    max: 1
    description: share of its file descriptors up to which an instance is healthy
voters: service_instances
roles:
  host: { description: the machines of the instances, optional: true }
  database: { description: a component that the service cannot work without, optional: true }
  cache: { description: a component that the service can work without, optional: true }
depends-on:
  host: warn
  database: hard
  cache: soft
init:
  kind: service
  clusters-by: application    # Micrometer's usual tag, for services that share a job
  labels-of: process_uptime_seconds{application!=""}
needs:
  exporter: Micrometer, the Prometheus Java client, the JMX exporter, or OpenTelemetry's Java agent
  versions: Micrometer 1.1 to 1.17, client 0.6 to 1.8, agent 2
  transient: []
jobs: ${service_job}
changes:
  version: '{__name__=~"(.+_)?build_info|target_info",__name__!~".*(exporter|agent|otelcol|alloy)_build_info",job="${service_job}"}'
  restart: process_start_time_seconds{job="${service_job}"}
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: { healthy: all, warning: service_needed }
    for: 2m               # ours: a release restarts one instance after the other
    recover-for: 30s      # an instance that hangs or keeps crashing may answer a single scrape
  heap:
    title: Heap usage
    fault: runs out of heap
    unit: ratio
    runbook: >-
      First: `jcmd PID GC.heap_dump FILE` takes a heap dump. Then restart the instance. Soon garbage collection
      takes all of the time, then the instance dies.
    queries:
      used:
        - jvm_memory_used_bytes{job="${service_job}",area="heap"}
        - jvm_memory_bytes_used{job="${service_job}",area="heap"}
        - jvm_memory_used_bytes{job="${service_job}",jvm_memory_type="heap"}
      most:
        - jvm_memory_max_bytes{job="${service_job}",area="heap"}
        - jvm_memory_bytes_max{job="${service_job}",area="heap"}
        - jvm_memory_limit_bytes{job="${service_job}",jvm_memory_type="heap"}
      # Each of the two generations of ZGC reports the whole heap as its limit.
      twice:
        - jvm_memory_max_bytes{job="${service_job}",id="ZGC Young Generation"}
        - jvm_memory_limit_bytes{job="${service_job}",jvm_memory_pool_name="ZGC Young Generation"}
      # So do those of Shenandoah in JDK 25.0.3; some other builds divide the heap. Equal limits count once.
      young:
        - jvm_memory_max_bytes{job="${service_job}",id="Shenandoah Young Gen"}
        - jvm_memory_limit_bytes{job="${service_job}",jvm_memory_pool_name="Shenandoah Young Gen"}
      old:
        - jvm_memory_max_bytes{job="${service_job}",id="Shenandoah Old Gen"}
        - jvm_memory_limit_bytes{job="${service_job}",jvm_memory_pool_name="Shenandoah Old Gen"}
    join-on: [instance]
    fold: sum             # over the pools; those without a limit of their own report -1
    absent: 0
    value: used / (most - twice - max(0, young - 1e12 * abs(young - old)))
    valid: value >= 0
    healthy: value <= service_heap
    else: warning
    combine: worst
    for: 15m              # ours: a heap fills before it is collected
  files:
    title: File descriptor usage
    fault: runs out of file descriptors
    unit: ratio
    runbook: "First: `lsof -p PID`, and group the output by type. Connections or files are opened and never closed."
    queries:
      open:
        - process_files_open_files{job="${service_job}"}
        - process_open_fds{job="${service_job}"}
        - process_files_open{job="${service_job}"}
      most:
        - process_files_max_files{job="${service_job}"}
        - process_max_fds{job="${service_job}"}
        - process_files_max{job="${service_job}"}
    join-on: [instance]
    value: open / most
    valid: value >= 0
    healthy: value <= service_files
    else: warning
    combine: worst
    for: 5m
    hover: 6h
  files-left:
    title: Exhausted file descriptors
    fault: has hardly any file descriptors left
    unit: ratio
    runbook: "First: `ls -l /proc/PID/fd` shows what is open; then restart the instance. It can accept no connections."
    queries:
      running: up{job="${service_job}"}
      open:
        - process_files_open_files{job="${service_job}"}
        - process_open_fds{job="${service_job}"}
        - process_files_open{job="${service_job}"}
      most:
        - process_files_max_files{job="${service_job}"}
        - process_max_fds{job="${service_job}"}
        - process_files_max{job="${service_job}"}
    join-on: [instance]
    absent: -1            # `files` reports an instance that does not tell
    value: open / most
    valid: running == 1
    healthy: most == -1 || value < 0.99   # ours: at the limit, a few are closed and opened all the time
    combine: { healthy: all, warning: service_needed }
    for: 2m               # as in `up`
  database-connections:
    title: Threads waiting for a database connection
    fault: waits for its database, with no free connection in its pool
    symptom: true
    unit: threads
    runbook: >-
      First: `psql -c 'select * from pg_stat_activity'` or `mysql -e 'SHOW FULL PROCESSLIST'` on the database shows slow
      queries and locks. If it is idle, the service leaks connections. Requests wait for one, and fail after 30 seconds.
    # HikariCP, the pool of Spring Boot. As many waiting threads as connections are no peak: nothing comes back.
    queries:
      running:            # each pool, or else the instance itself
        - hikaricp_connections_pending{job="${service_job}"}
        - hikaricp_pending_threads{job="${service_job}"}
        - up{job="${service_job}"}
      waiting:
        - hikaricp_connections_pending{job="${service_job}"}
        - hikaricp_pending_threads{job="${service_job}"}
      most:
        - hikaricp_connections_max{job="${service_job}"}
        - hikaricp_max_connections{job="${service_job}"}
    join-on: [instance, pool]
    absent: 0             # a service without a database has no pool
    value: waiting
    valid: running == 1 || labels.pool != ""
    healthy: waiting <= 0.5 * most
    warning: waiting < most
    combine: { healthy: all, warning: service_needed }
    for: 2m               # as in `up`
  garbage-collection:
    title: Time spent on garbage collection
    fault: is busy with garbage collection
    unit: ratio
    runbook: >-
      First: `jcmd 0 GC.heap_info`, then take a heap dump with `jcmd PID GC.heap_dump FILE`. The heap is too small, or
      objects are never released.
    queries:
      running: up{job="${service_job}"}
      share:              # of the last 5 minutes
        - jvm_gc_overhead{job="${service_job}"}
        - jvm_gc_overhead_percent{job="${service_job}"}
    join-on: [instance]
    absent: 0             # only Micrometer tells it
    value: share
    valid: running == 1
    healthy: share < 0.1  # ours
    warning: share < 0.5  # ours: more time goes into the heap than into requests
    combine: { healthy: all, warning: service_needed }
    for: 5m               # an instance that starts collects more
# Blind spot: Metaspace, native memory and connection pools other than HikariCP are not rated.
# Blind spot: Without Micrometer, garbage collection needs jvm-service-gc-trends.yaml.
