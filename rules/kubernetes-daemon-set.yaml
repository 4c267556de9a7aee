# For a component whose targets are the pods of daemon sets, and that expects no fixed number of them.
panopticon: 1
component: kubernetes-daemon-set
adaptable: true
title: Scrapes of a daemon set
description: Whether Prometheus has a target for each ready pod of a daemon set.
runbook: "First: compare `kubectl get pods -A -o wide` with the page /targets of Prometheus."
parameters:
  daemon_sets: { type: list, description: the names of the daemon sets }
  daemon_set_job: { type: text, description: the job label of their pods }
init: { kind: platform, adds-to: jobs }
needs:
  exporter: kube-state-metrics (scraped with honor_labels), through Prometheus
  versions: kube-state-metrics 2.0 to 2.20
  transient: [kube_daemonset_status_number_ready]
jobs: ${daemon_set_job}
voters: any
checks:
  up: { title: Scrapes, combine: { healthy: any } }
  scraped:
    title: Pods of the daemon set that are not scraped
    fault: have pods that are not scraped
    unit: pods
    query: >-
      sum(max by (namespace, daemonset) (min_over_time(kube_daemonset_status_number_ready{daemonset=~"${daemon_sets}"}[5m])))
      - on () group_right () count by (job) (up{job="${daemon_set_job}"})
    by: job
    voters: 0
    healthy: value <= 0
    else: warning
    combine: worst
    for: 5m
