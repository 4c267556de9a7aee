# Any metric with the Unix time at which a batch job last succeeded. For the text files of node exporters, set `by: host`
# on the check.
panopticon: 1
component: batch-job
adaptable: true
title: Batch job
description: Whether a job that runs on a schedule has succeeded recently.
runbook: "First: read the log of the last run, and check that its scheduler still starts it."
parameters:
  batch_job: { type: text, description: the job label of the metric }
  batch_metric: { type: text, description: the metric with the time of the last success }
  batch_max_age: { default: 26h, description: the longest time between two successes }
  batch_memory: { default: 52h, description: how long a series that has vanished still counts; about twice the longest time }
  batch_shared: { type: number, default: 0, min: 0, max: 1, description: "1 if any instance may run it, and 0 if each must" }
init: { kind: platform, adds-to: jobs }
needs:
  exporter: the job itself, through Prometheus
  versions: any
  transient: []
checks:
  last-success:
    title: Time since the last success
    fault: has a batch job that is overdue
    unit: seconds
    # A restart or a failed run may take the series away.
    query: >-
      time() - (max without (instance, pod, node) (max_over_time({__name__="${batch_metric}",job="${batch_job}"}[${batch_memory}]))
      and on () vector(${batch_shared}) == 1
      or on (job) max_over_time({__name__="${batch_metric}",job="${batch_job}"}[${batch_memory}]))
    by: job
    voters: any
    healthy: value < batch_max_age
    combine: worst
