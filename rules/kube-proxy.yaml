# kube-proxy of Kubernetes 1.17 or newer through its own /metrics. Some networks work without kube-proxy.
# Plain selectors only.
# Without hold times, as in `panopticon status`, a proxy looks late if it was scraped during its first sync after a
# quiet minute. Where the metrics have no label `ip_family`, a sync of one IP family hides failures of the other.
panopticon: 1
component: kube-proxy
adaptable: true
title: kube-proxy
description: "Routes service addresses to pods on each node."
runbook: >-
  First: `kubectl -n kube-system get pods -o wide -l k8s-app=kube-proxy`, then read the log of the missing one. A node
  without its proxy keeps routing to the services that it knows, but does not learn about others.
parameters:
  kubernetes_nodes:
    type: number
    min: 1
    description: "number of nodes, including registered control plane nodes; the least number if it varies"
    found-by: count(kube_node_info)
  kubernetes_proxy_job:
    type: text
    default: kube-proxy
    description: the job label of the proxies
    found-by: kubeproxy_sync_proxy_rules_last_timestamp_seconds
voters: { at-least: kubernetes_nodes }
roles:
  host: { description: the machines of the nodes, optional: true }
  kubernetes: { description: the API servers that the proxies get their services from, optional: true }
depends-on:
  host: warn
  kubernetes: soft        # they keep working with what they know
init: { kind: platform }
needs:
  exporter: "Kubernetes itself; kubeadm needs `metricsBindAddress: 0.0.0.0` in the configuration of the proxies"
  versions: 1.17 or newer; `sync` from 1.19 on
  transient: []
jobs: ${kubernetes_proxy_job}
checks:
  up:
    title: Scrapes
    fault: has instances that do not answer scrapes
    for: 15m              # as in the mixin, which is critical when none is left
  sync:
    title: Delay of routing rules
    fault: does not apply changes of services
    unit: seconds
    runbook: >-
      First: `kubectl -n kube-system logs POD` for the proxy of the node, and look for failed syncs. The node sends
      traffic to pods that are gone, and none to new ones.
    # The age of the last sync alone means nothing: an idle proxy rarely syncs.
    # Only newer proxies have the label `ip_family`, so `join-on` cannot name it.
    queries:
      queued:
        - kubeproxy_sync_proxy_rules_last_queued_timestamp_seconds{job="${kubernetes_proxy_job}"}
        - up{job="${kubernetes_proxy_job}"}    # a proxy without that metric is never late
      synced: kubeproxy_sync_proxy_rules_last_timestamp_seconds{job="${kubernetes_proxy_job}"}
    absent: 0             # no sync has succeeded yet
    value: queued - synced
    healthy: value <= 60  # ours
    warning: synced == 0 && labels.ip_family == "IPv6"    # it has never worked, and the cluster may not use it
    for: 15m              # as `up`
# Blind spot: If its metrics lack the label `ip_family`, a successful sync for IPv4 hides a failing one for IPv6, and
#   the reverse.
