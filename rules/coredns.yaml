# CoreDNS 1.7 or newer through its prometheus plugin. Plain selectors only: response times and failures
# need rates, see coredns-trends.yaml. For NodeLocal caches, include this file a second time: `as: node-dns`, `with:
# { coredns_job: node-local-dns, coredns_plugin: forward, coredns_instances: 6, coredns_needed: 4 }`.
panopticon: 1
component: coredns
adaptable: true
title: CoreDNS
description: Resolves the names of services. Any instance can answer all queries; a NodeLocal cache serves its node alone.
runbook: >-
  First: `kubectl -n kube-system get deploy,pods -l k8s-app=kube-dns`, or `systemctl status coredns` on a machine, then
  read its log.
  If no instance answers, services no longer find each other.
parameters:
  coredns_instances: { type: number, min: 1, description: number of instances; the least number if it varies }
  coredns_needed:
    type: number
    default: 1
    min: 1
    description: "instances that are enough to answer; for NodeLocal caches, the number of nodes that you need"
  coredns_job:
    type: text
    default: kube-dns
    description: "the job label of the instances, such as `coredns` with kube-prometheus-stack"
    found-by: coredns_plugin_enabled
  coredns_plugin:
    type: text
    default: kubernetes
    description: the plugin that must be enabled to answer the queries
voters: { at-least: coredns_instances }
roles:
  host: { description: the machines of the instances, optional: true }
  kubernetes: { description: the source of the service names, optional: true }
depends-on:
  host: warn
  kubernetes: soft        # it keeps answering from the names that it knows
init:
  kind: platform
  scales: true
  used-by-pods: true
  left-out: >-            # its pods are available, but have never answered: the kube-dns of GKE lacks this port
    max by (job) (max_over_time(up{job=~"coredns|kube-dns"}[1d])) == 0
    and on () kube_deployment_status_replicas_available{deployment=~"coredns|kube-dns"} > 0
needs:
  exporter: CoreDNS itself
  versions: 1.7 to 1.14
  transient: []
jobs: ${coredns_job}
changes:
  version: coredns_build_info{job="${coredns_job}"}
  restart: process_start_time_seconds{job="${coredns_job}"}
checks:
  up:
    title: Scrapes
    fault: has instances that do not answer scrapes
    combine: &enough { healthy: all, warning: coredns_needed }
    for: 2m               # ours: an update replaces the pods one after the other
  plugin:
    title: Name resolution plugin
    fault: runs without its name resolution plugin
    runbook: >-
      First: `curl -s http://HOST:9153/metrics | grep plugin_enabled` lists the plugins. Then read the Corefile, and
      the log after the last reload.
    query: coredns_plugin_enabled{job="${coredns_job}",name="${coredns_plugin}"}   # no series for one that is off
    healthy: value == 1
    combine: *enough
    for: 2m
