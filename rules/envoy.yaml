# Envoy through /stats/prometheus of its admin port. Plain selectors only. Failed requests are in envoy-trends.yaml.
# The sidecars of Istio tell none of this by default: use istio.yaml there.
panopticon: 1
component: envoy
adaptable: true
title: Envoy
description: Passes requests on to the hosts of each cluster.
runbook: >-
  First: `curl -s localhost:9901/clusters | grep health_flags | grep -v '::healthy'` on the Envoy that is named. It lists
  the hosts that fail.
parameters:
  envoy_servers: { type: number, min: 1, description: number of Envoy instances }
  envoy_hosts:
    type: number
    default: 0.75         # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of the hosts of a cluster that must be healthy
  envoy_certificate_healthy:
    type: number
    default: 21           # certificates for 90 days are renewed after 60
    min: 0
    description: "days that a certificate must remain valid to be healthy; 0 where certificates last for hours"
  envoy_certificate_warning:
    type: number
    default: 3            # the catalogue, for any certificate
    min: 0
    description: days below which a certificate is critical
  envoy_job:
    type: text
    default: envoy
    description: the job label of the instances
    found-by: >-          # the sidecars of Istio rename this label
      envoy_cluster_membership_total{envoy_cluster_name!=""} or envoy_cluster_upstream_rq_xx{envoy_cluster_name!=""}
voters: envoy_servers
jobs: ${envoy_job}
roles:
  host: { description: the machines of the instances, optional: true, played-by: [linux-host, kubernetes] }
  service: { description: what answers the requests behind it, optional: true }
depends-on:
  host: warn
  service: soft
init: { kind: proxy, scales: true }
needs:
  exporter: Envoy itself
  versions: 1.20 to 1.36
  metrics: [envoy_server_state]
  transient: []
backends:
  found-by: group by (job, instance, envoy_cluster_name) (envoy_cluster_membership_total or envoy_cluster_upstream_rq_xx)
  by: envoy_cluster_name
  checks:                 # also of envoy-trends.yaml
    clusters: { title: Health checks of Envoy, fault: has instances that fail the health checks of its proxy }
    no-host: { fault: has no instance that its proxy can use }
    upstreams: { title: Failed requests at Envoy, fault: answers requests with errors, proves-health: true }
    latency: { title: Mean response time at Envoy }
  unless: &refused irate(envoy_cluster_upstream_cx_connect_fail{job="${envoy_job}"}[2m]) > 0
  reasons:
    unreached:
      query: *refused
      fault: Envoy cannot connect to its pods
      runbook: "First: `kubectl get endpointslices -A`, then compare the ports of its Service (`targetPort`) with those of its pods."
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    runbook: "First: `curl -s localhost:9901/ready` beside the Envoy that is named, then read its log."
    combine: &one { healthy: all, warning: any }    # each instance works alone
    for: 1m
  live:
    title: Instances that take requests
    fault: has instances that are not ready for requests
    runbook: "First: `curl -s localhost:9901/server_info | grep state` on the Envoy that is named."
    queries:
      live: envoy_server_live{job="${envoy_job}"}      # 0 while it drains, but 1 before it has a configuration
      state: envoy_server_state{job="${envoy_job}"}    # 0 live, 1 draining, 2 and 3 initialising
    join-on: [instance]
    absent: 0
    value: live
    healthy: live == 1 && state == 0
    combine: *one
    for: 5m
  clusters:
    title: Healthy hosts by cluster
    fault: lacks healthy hosts
    symptom: true
    unit: hosts
    # The hosts that all instances see: one that is cut off does not speak for the others.
    queries:
      all_hosts: envoy_cluster_membership_total{job="${envoy_job}"}
      usable: envoy_cluster_membership_healthy{job="${envoy_job}"}
      degraded: envoy_cluster_membership_degraded{job="${envoy_job}"}    # they serve when healthy ones are lacking
    absent: 0
    by: envoy_cluster_name
    fold: sum
    voters: any
    value: usable
    # A cluster without hosts may be scaled to 0. envoy-trends.yaml shows whether requests still come for it.
    healthy: usable >= envoy_hosts * all_hosts
    warning: usable + degraded > 0
    combine: worst
    for: 1m
  certificates:
    title: Validity of certificates
    fault: has certificates that expire soon or have expired
    unit: days
    runbook: "First: `curl -s localhost:9901/certs | grep -E 'path|days_until'` on the Envoy that is named."
    query: envoy_server_days_until_first_cert_expiring{job="${envoy_job}"}    # 0 once expired, 4294967295 without any
    voters: any
    healthy: value >= envoy_certificate_healthy
    warning: value >= envoy_certificate_warning
    combine: worst
    for: 1m               # the only instance may restart
