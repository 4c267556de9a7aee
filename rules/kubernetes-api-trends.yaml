# Trends of the API of Kubernetes 1.17 or newer: certificates, failed requests, aggregated APIs and dropped requests.
# Use it with kubernetes-trends.yaml.
panopticon: 1
component: kubernetes-api-trends
adaptable: true
title: Kubernetes (API trends)
description: "Expiring client certificates, failed requests, aggregated APIs and dropped requests."
runbook: "First: `kubectl get --raw='/readyz?verbose'` against each API server, then read its log."
parameters:
  kubernetes_servers:
    type: number
    min: 1
    description: "number of API servers, or of the addresses of a managed one (`kubectl get endpoints kubernetes`)"
  kubernetes_budget:
    type: number
    default: 0.01         # the mixin: 99 % of the requests should succeed
    min: 0
    max: 1
    description: share of the requests that may fail in the long run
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
  certificates:
    title: Expiring client certificates
    fault: has clients whose certificates expire soon
    runbook: >-
      First: `kubeadm certs check-expiration`, and `openssl x509 -enddate -noout -in FILE` for the kubelets'
      certificates. A client whose certificate has expired is refused: a kubelet, a scheduler or a person. Where people
      get certificates for a few hours only, switch this check off.
    queries:              # requests by the remaining lifetime of their certificate
      shown: rate(apiserver_client_certificate_expiration_seconds_count{job="${kubernetes_api_job}"}[5m])
      within_week: rate(apiserver_client_certificate_expiration_seconds_bucket{job="${kubernetes_api_job}",le=~"604800|604800[.]0"}[5m])
      within_day: rate(apiserver_client_certificate_expiration_seconds_bucket{job="${kubernetes_api_job}",le=~"86400|86400[.]0"}[5m])
    join-on: [instance]
    fold: sum
    value: within_week
    # The mixin: 1 % of the requests with less than a week left is a warning, with less than a day critical.
    healthy: within_week <= 0.01 * shown
    warning: within_day <= 0.01 * shown
    combine: worst
    for: 5m               # as in the mixin
  budget:
    title: Error budget consumption
    fault: uses up its error budget
    runbook: >-
      First: `kubectl get --raw='/readyz?verbose'`, then find the resource and the verb with code 5xx in
      `apiserver_request_total`. At this rate, the error budget of a month is used up in two days.
    # Of all servers together; slow answers are rated in kubernetes-trends.yaml.
    requests: &requests apiserver_request_total{job="${kubernetes_api_job}"}
    failed: &failed { code: 5.. }
    by: whole-cluster
    window: short_window
    healthy: min(1, 14.4 * kubernetes_budget)    # the mixin's fastest rate, critical
    for: 2m               # as in the mixin
  resources:
    title: Failed requests by verb and resource
    runbook: &webhooks >-
      First: `kubectl get validatingwebhookconfigurations,mutatingwebhookconfigurations`, then check the pods behind
      each webhook for this resource. The log of the API server names the one that fails.
    requests: apiserver_request_total{job="${kubernetes_api_job}",resource!=""}
    failed: *failed
    by: [verb, resource]
    voters: 0             # no request yet
    window: short_window
    healthy: 50%          # ours
    else: warning
    for: short_window
  new-pods:
    title: Failed creation of pods
    fault: cannot create pods
    runbook: *webhooks
    requests: apiserver_request_total{job="${kubernetes_api_job}",verb="POST",resource="pods",subresource=""}
    failed: *failed
    by: job
    voters: 0             # no request yet
    window: short_window
    healthy: 50%          # ours
  aggregated:
    title: Unavailability of aggregated APIs (share)
    fault: has aggregated APIs that are not available
    unit: ratio
    runbook: >-
      First: `kubectl get apiservices`, then check the pods behind the one that is not available. Requests to that API
      fail, discovery gets slow, and namespaces are not deleted.
    query: max by (instance) (avg_over_time(aggregator_unavailable_apiservice{job="${kubernetes_api_job}"}[10m]))
    healthy: value <= 0.15   # the mixin: available for 85 % of 10 minutes
    else: warning
    combine: worst
    for: 5m               # as in the mixin
  terminated:
    title: Dropped requests
    fault: drops requests
    runbook: >-
      First: `kubectl get --raw /debug/api_priority_and_fairness/dump_priority_levels` shows which requests wait or are
      rejected. The API servers are overloaded, or time out while they wait for etcd.
    requests: *requests
    failed: apiserver_request_terminations_total{job="${kubernetes_api_job}"}
    targets: up{job="${kubernetes_api_job}"}
    window: short_window
    healthy: 25%          # the mixin: 20 % of the sum of both counters
    else: warning
    proves-health: false
    combine: worst
    for: 5m               # as in the mixin; the catalogue of awesome-prometheus-alerts: critical after 2 minutes
