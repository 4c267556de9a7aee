# Any exporter that says with a metric such as `ldap_up` whether it reaches its system.
panopticon: 1
component: exporter-connection
adaptable: true
title: Connection of an exporter
description: Whether an exporter reaches the system that it measures.
runbook: "First: read the log of the system on the instance that is named, and then that of its exporter."
parameters:
  connection_job: { type: text, description: the job label of the exporters }
  connection_metric: { type: text, description: the metric that is 1 while the system answers }
init: { kind: platform, adds-to: jobs }
needs:
  exporter: any exporter
  versions: any
  transient: []
voters: { at-least: 1 }
checks:
  answers:
    title: Connection from the exporter
    fault: does not answer its exporter
    query: '{__name__="${connection_metric}",job="${connection_job}"}'
    healthy: value == 1
    combine: { healthy: all, warning: any }
    for: 1m               # a restart takes less
