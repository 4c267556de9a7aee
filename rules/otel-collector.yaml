# OpenTelemetry Collector through its own metrics (port 8888). Plain selectors only. Lost and refused data is in
# otel-collector-trends.yaml, because it needs several scrapes.
panopticon: 1
component: otel-collector
adaptable: true
title: OpenTelemetry Collector
description: Receives traces, metrics and logs, and forwards them to the systems that store them.
runbook: >-
  First: `curl -s http://localhost:8888/metrics | grep otelcol_process_uptime` on the instance, then read its log. If
  that works, check that the port is open to other machines.
parameters:
  otel_collectors: { type: number, min: 1, description: number of instances }
  otel_collectors_needed:
    type: number
    default: 1            # behind a load balancer; agents that run on each node are all needed
    min: 1
    description: instances that carry the load
  otel_queue:
    type: number
    default: 0.8          # ours
    min: 0
    max: 1
    description: share of a sending queue in use up to which an instance is healthy
  otel_job:
    type: text
    default: otel-collector
    description: the job label of the instances
    found-by: otelcol_process_uptime or otelcol_process_uptime_total or otelcol_process_uptime_seconds_total
voters: otel_collectors
roles:
  host: { description: the machines of the instances, optional: true }
depends-on:
  host: warn
init: { kind: platform, scales: true }
needs:
  exporter: the collector itself
  versions: 0.90 to 0.159
  transient: []
jobs: ${otel_job}
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: &needed { healthy: all, warning: otel_collectors_needed }
    for: 2m               # ours: a release restarts one instance after the other
  queue:
    title: Sending queue usage
    fault: cannot forward its data in time
    unit: ratio
    runbook: >-
      First: `journalctl -u 'otelcol*' --since -1h | grep 'Exporting failed'` (in Kubernetes, `kubectl logs -n NAMESPACE POD`)
      names the exporter and the answer of its target.
      What does not fit into a full queue is lost.
    queries:
      running:            # each queue, or else the collector itself
        - otelcol_exporter_queue_size{job="${otel_job}"}
        - up{job="${otel_job}"}
      used: otelcol_exporter_queue_size{job="${otel_job}"}
      most: otelcol_exporter_queue_capacity{job="${otel_job}"}
    join-on: [instance, exporter]
    fold: max             # over the types of data
    suppress: { PAN-090: the queues of one exporter have the same capacity }
    absent: 0             # an exporter without a queue
    value: used / max(1, most)
    valid: running == 1 || labels.exporter != ""
    healthy: value <= otel_queue
    warning: value < 0.99   # a queue that counts items or bytes refuses a batch before it is full to the last one
    combine: *needed
    for: 2m               # as in `up`
