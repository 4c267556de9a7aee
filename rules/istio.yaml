# The control plane of Istio through the /metrics of istiod. Plain selectors only. Requests between services are in
# istio-trends.yaml. Proxies keep their last configuration while istiod is away, and their certificates last a day.
panopticon: 1
component: istio
adaptable: true
title: Istio
description: Encrypts and routes the requests between the services of a Kubernetes cluster.
runbook: >-
  First: `kubectl -n istio-system logs deploy/istiod --tail=50`. Then `istioctl proxy-status -v 1` shows which proxies
  are in sync; before Istio 1.27, leave out `-v 1`.
parameters:
  istiod_servers: { type: number, min: 1, description: number of istiod instances }
  istio_root_healthy:
    type: number
    default: 30           # ours: every proxy needs the new root before the old one ends
    min: 0
    description: days that the root certificate must remain valid to be healthy
  istio_root_warning:
    type: number
    default: 7            # ours
    min: 0
    description: days below which the root certificate is critical
  istio_intermediate_healthy:
    type: number
    default: 7            # ours
    min: 0
    description: days that an intermediate certificate must remain valid to be healthy
  istio_intermediate_warning:
    type: number
    default: 1            # ours: proxies need up to a day to fetch new certificates
    min: 0
    description: days below which an intermediate certificate is critical
  istiod_job:
    type: text
    default: istiod
    description: the job label of istiod
    found-by: pilot_info
voters: istiod_servers
jobs: ${istiod_job}
roles:
  kubernetes: { description: runs istiod, optional: true, played-by: kubernetes }
depends-on:
  kubernetes: warn
init: { kind: platform, scales: true }
needs:
  exporter: istiod itself
  versions: 1.12 to 1.30
  transient: []
for: 2m                   # ours: all checks feel a restart of istiod
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    runbook: "First: `kubectl -n istio-system get pods -l app=istiod`. New pods do not start without it."
    at-most: warning      # requests go on
    combine: { healthy: all, warning: any }
  root:
    title: Validity of the root certificate
    fault: has a root certificate that expires soon or has expired
    unit: days
    runbook: >-
      First: `kubectl -n istio-system get configmap istio-ca-root-cert -o jsonpath='{.data.root-cert\.pem}' | openssl x509
      -noout -enddate`. After its end, services refuse each other.
    queries:
      itself: pilot_info{job="${istiod_job}"}
      end: citadel_server_root_cert_expiry_timestamp{job="${istiod_job}"}
    join-on: [instance]
    absent: 0             # another certificate authority signs instead of istiod
    by: whole-cluster     # all instances have the same
    value: (end - now) / 86400
    silent: unknown
    healthy: end == 0 || value >= istio_root_healthy
    warning: value >= istio_root_warning
  intermediate:
    title: Validity of the intermediate certificate
    fault: has an intermediate certificate that expires soon or has expired
    unit: days
    runbook: >-
      First: `kubectl -n istio-system get secret cacerts -o jsonpath='{.data.ca-cert\.pem}' | base64 -d | openssl x509
      -noout -enddate`. After its end, services refuse each other.
    queries:
      itself: pilot_info{job="${istiod_job}"}
      end: citadel_server_cert_chain_expiry_timestamp{job="${istiod_job}"}
    join-on: [instance]
    absent: 0             # istiod signs with the root certificate itself
    by: whole-cluster
    value: (end - now) / 86400
    silent: unknown
    healthy: end == 0 || value >= istio_intermediate_healthy
    warning: value >= istio_intermediate_warning
