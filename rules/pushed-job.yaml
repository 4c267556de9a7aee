# A job that pushes by OTLP or remote write, and has neither `up` nor a `target_info` for each instance.
panopticon: 1
component: pushed-job
adaptable: true
title: Job that pushes
description: Whether the instances of a job still push one of their metrics.
runbook: "First: read the log of ${pushed_job} on the instance that is named."
parameters:
  pushed_job: { type: text, description: the job label of the instances }
  pushed_metric: { type: text, description: a metric that each instance has for as long as it runs }
  pushed_instances: { type: number, default: 1, min: 1, description: the least number of instances }
init: { kind: platform, adds-to: jobs }
needs:
  exporter: the job itself, through Prometheus
  versions: any
  transient: []
voters: { at-least: pushed_instances }
checks:
  up:
    title: Pushes
    fault: has stopped pushing
    query: group without () ({__name__="${pushed_metric}",job="${pushed_job}"})
    fold: max
    healthy: value == 1
    combine: { healthy: all, warning: any }
    for: 1m               # a restart takes less
