# Each machine runs two exporters: the node exporter (load, memory) and cAdvisor (cores).
panopticon: 1
component: host
adaptable: true
title: Hosts
description: Machines that run the services. Their CPU load and memory.
runbook: >-
  First: `top` on the affected machine shows what uses its processors and memory. Services on it are affected too.
parameters:
  nodes: { type: number, min: 1, description: number of machines }
  load_healthy:
    type: number
    default: 1            # one process per core: nothing waits. Batch clusters need more.
    min: 0
    description: 15-minute load per core below which a machine is healthy
  load_warning:
    type: number
    default: 2            # on average, one process waits for each running one
    min: 0
    description: 15-minute load per core from which a machine is critical
  memory_healthy:
    type: number
    default: 0.15
    min: 0
    max: 1
    description: available share of memory from which a machine is healthy
  memory_warning:
    type: number
    default: 0.05         # below this, the kernel soon kills processes
    min: 0
    max: 1
    description: available share of memory below which a machine is critical
machines: true
voters: nodes
jobs: [node, cadvisor]    # adds the checks up-node and up-cadvisor
checks:
  load:
    title: 15-minute load per core
    fault: are overloaded
    unit: processes
    queries:
      load: node_load15
      cores: machine_cpu_cores    # from cAdvisor
    join-on: [host]       # the two exporters have different ports
    value: load / cores
    valid: value >= 0
    healthy: value < load_healthy
    warning: value < load_warning
    combine: worst        # one overloaded machine slows down every container on it
    for: 2m               # a short peak is normal
  memory:
    title: Available memory
    fault: run out of memory
    unit: ratio
    queries:              # names without _bytes: node exporter before 0.16
      available: [node_memory_MemAvailable_bytes, node_memory_MemAvailable]
      total: [node_memory_MemTotal_bytes, node_memory_MemTotal]
    join-on: [instance]
    value: available / total
    valid: value >= 0 && value <= 1
    healthy: value >= memory_healthy
    warning: value >= memory_warning
    combine: worst
for: 1m                   # ours: an exporter restarts within seconds
# File systems, clock, RAIDs and file handles are in linux-host.yaml: they need collectors that may be
# switched off, and missing metrics would make this component unknown.
init: { kind: platform }
needs:
  exporter: node_exporter and cAdvisor
  versions: "node_exporter 0.16 or newer, or an older one whose memory metrics lack _bytes"
  transient: []
links: { wiki: https://github.com/prometheus/node_exporter }
