# A job that pushes to a Pushgateway. The gateway keeps serving the last values of a job that has stopped.
panopticon: 1
component: pushgateway-job
adaptable: true
title: Job on a Pushgateway
description: Whether a job still pushes to its Pushgateway.
runbook: "First: read the log of the last run of ${push_job}, and check that it can reach the Pushgateway."
parameters:
  push_job: { type: text, description: the job label of its groups }
  push_max_age: { default: 26h, description: the longest time between two pushes }
init: { kind: platform, adds-to: jobs }
needs:
  exporter: the Pushgateway, through Prometheus
  versions: any that has push_time_seconds
  transient: []
voters: { at-least: 1 }
checks:
  last-push:
    title: Time since the last push
    fault: has stopped pushing
    unit: seconds
    query: time() - push_time_seconds{job="${push_job}"}
    healthy: value < push_max_age
    combine: { healthy: all, warning: any }
