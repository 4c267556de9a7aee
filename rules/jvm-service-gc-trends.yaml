# Garbage collection of a JVM that only counts its seconds: under the JMX exporter, the Prometheus Java client, or the
# Java agent of OpenTelemetry. Use it with jvm-service.yaml, which reads the share that Micrometer computes itself.
panopticon: 1
component: jvm-service-gc-trends
adaptable: true
title: JVM service (garbage collection)
description: Application on several instances, some of which are needed to carry the load. Its pauses for garbage collection.
runbook: >-
  First: `jcmd 0 GC.heap_info`, then take a heap dump with `jcmd PID GC.heap_dump FILE`. The heap is too small, or
  objects are never released.
parameters:
  service_job:
    type: text
    description: the job label of the instances
    found-by: jvm_gc_collection_seconds_sum or jvm_gc_duration_seconds_sum
  service_instances: { type: number, min: 1, description: number of instances }
  service_needed:
    type: number
    default: 1            # ours: only you know how much load an instance can carry
    min: 1
    description: instances that carry the load
voters: service_instances
roles:
  jvm-service: { description: the instances themselves, optional: true }
depends-on:
  jvm-service: none       # rated by its own pack
init: { kind: service }
needs:
  exporter: the JMX exporter, the Prometheus Java client, or OpenTelemetry's Java agent, through Prometheus
  versions: client 0.6 to 1.8, agent 2
  transient: []
checks:
  pauses:
    title: Time paused for garbage collection
    fault: is busy with garbage collection
    unit: ratio
    queries:
      running: up{job="${service_job}"}
      # The cycles of ZGC and Shenandoah run beside the application, and their pauses have series of their own.
      share:
        - sum by (instance) (rate(jvm_gc_collection_seconds_sum{job="${service_job}",gc!~".* Cycles|ZGC"}[5m]))
        - sum by (instance) (rate(jvm_gc_duration_seconds_sum{job="${service_job}",jvm_gc_name!~".* Cycles|ZGC"}[5m]))
    join-on: [instance]
    absent: 0             # OpenTelemetry has no series before the first collection
    value: share
    valid: running == 1
    healthy: share < 0.1  # the limits and the hold time are those of `garbage-collection` in jvm-service.yaml
    warning: share < 0.5
    combine: { healthy: all, warning: service_needed }
    for: 5m
# Blind spot: It counts pauses, and not the time that threads wait for memory under ZGC or Shenandoah.
