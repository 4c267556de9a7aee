# Any proxy that says with a metric such as `gateway_backend_up` which of its backends work. If the label that names them
# is not `backend`, set `by` on the check.
panopticon: 1
component: proxy-backends
adaptable: true
title: Backends of any proxy
description: Whether a proxy that has no pack of its own can reach its backends.
runbook: "First: read the log of the backend that is named, and call it from the machine of the proxy."
parameters:
  backends_job: { type: text, description: the job label of the proxy }
  backends_metric: { type: text, description: the metric that is at least 1 while a backend works }
init: { kind: platform, adds-to: jobs }
needs:
  exporter: the proxy itself
  versions: any
  transient: []
checks:
  backends:
    title: Backends
    fault: cannot reach its backends
    symptom: true
    query: '{__name__="${backends_metric}",job="${backends_job}"}'
    by: backend
    fold: max
    voters: any
    healthy: value >= 1
    combine: { healthy: all, warning: any }
    for: 1m
