# Trends of the API servers of Kubernetes 1.17 or newer. Use it with kubernetes.yaml.
panopticon: 1
component: kubernetes-trends
adaptable: true
title: Kubernetes (trends)
description: Response times and failures of the API servers.
runbook: >-
  First: `kubectl get --raw='/readyz?verbose'`, then check the latency of etcd. `apiserver_request_total` by resource,
  verb and code shows which requests fail.
parameters:
  kubernetes_servers:
    type: number
    min: 1
    description: "number of API servers, or of the addresses of a managed one (`kubectl get endpoints kubernetes`)"
  kubernetes_api_job:
    type: text
    default: apiserver
    description: the job label of the API servers
    found-by: aggregator_unavailable_apiservice{name="v1.apps"}
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
voters: kubernetes_servers
roles:
  kubernetes: { description: the API servers themselves, optional: true, played-by: kubernetes }
depends-on:
  kubernetes: none        # rated by its own pack
init: { kind: platform }
needs:
  exporter: Kubernetes itself, with an own or a managed control plane, through Prometheus
  versions: 1.17 to 1.35
  transient: []
checks:
  failures:
    title: Failed requests
    requests: apiserver_request_total{job="${kubernetes_api_job}"}
    failed: { code: 5.. }
    targets: up{job="${kubernetes_api_job}"}
    window: short_window
    healthy: 3%           # the catalogue of awesome-prometheus-alerts
    warning: 50%          # ours
    symptom: false        # kubernetes-api-trends.yaml rates what clients get from all servers together
    combine: &any { healthy: all, warning: any }
    for: 2m
  latency:
    title: Response time (99th percentile)
    fault: answers slowly
    queries:
      answers: sum by (instance) (rate(apiserver_request_duration_seconds_count{job="${kubernetes_api_job}",verb!~"WATCH|CONNECT"}[5m]))
      fast: sum by (instance) (rate(apiserver_request_duration_seconds_bucket{job="${kubernetes_api_job}",verb!~"WATCH|CONNECT",le=~"1|1[.]0"}[5m]))
    healthy: fast >= 0.99 * answers       # the catalogue
    else: warning
    combine: *any
    for: 2m
