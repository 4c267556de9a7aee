# The ingress-nginx controller of Kubernetes through its own /metrics. Plain selectors only. Failed requests are in
# ingress-nginx-trends.yaml. The project was retired in March 2026; this pack is for clusters that still run it.
panopticon: 1
component: ingress-nginx
adaptable: true
title: ingress-nginx
description: Lets requests from outside into a Kubernetes cluster.
runbook: "First: `kubectl -n ingress-nginx logs -l app.kubernetes.io/component=controller --tail=50`."
parameters:
  ingress_controllers: { type: number, min: 1, description: number of controllers }
  ingress_certificate_healthy:
    type: number
    default: 21           # certificates for 90 days are renewed after 60
    min: 0
    description: days that a certificate must remain valid to be healthy
  ingress_certificate_warning:
    type: number
    default: 3            # the catalogue of awesome-prometheus-alerts
    min: 0
    description: days below which a certificate is critical
  ingress_job:
    type: text
    default: ingress-nginx-controller-metrics    # the name of the service in the project's Helm chart
    description: the job label of the controllers
    found-by: nginx_ingress_controller_config_last_reload_successful
voters: ingress_controllers
jobs: ${ingress_job}
roles:
  kubernetes: { description: runs the controllers, optional: true, played-by: kubernetes }
  service: { description: what answers the requests behind it, optional: true }
depends-on:
  kubernetes: warn
  service: soft
init: { kind: proxy, scales: true }
needs:
  exporter: the ingress-nginx controller itself
  versions: 1.2 to 1.15; from 1.12 with --enable-metrics
  transient: [nginx_ingress_controller_ssl_expire_time_seconds]
backends:
  found-by: group by (job, instance, namespace, exported_namespace, service, exported_service, ingress) (nginx_ingress_controller_requests)
  by: [namespace, exported_namespace, service, exported_service, ingress]
  checks:                 # of ingress-nginx-trends.yaml
    errors: { title: Failed requests at the ingress }
    abandoned: { title: Abandoned requests at the ingress }
    hanging: { title: Hanging requests at the ingress }
    latency: { title: Mean response time at the ingress }
  unless: &refused >-     # Every answer is 502.
    sum by (ingress) (irate(nginx_ingress_controller_requests{job="${ingress_job}",status="502"}[2m])) > 0
    unless sum by (ingress) (irate(nginx_ingress_controller_requests{job="${ingress_job}",status!="502"}[2m])) > 0
  reasons:
    unreached:
      query: *refused
      fault: its pods are ready, but every answer is 502, so ingress-nginx probably cannot connect to them
      runbook: "First: `kubectl get endpointslices -A`, then compare the ports of its Service (`targetPort`) with those of its pods."
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: { healthy: all, warning: any }    # each controller works alone
    for: 1m
  configuration:
    title: Last reload
    fault: cannot load its configuration
    runbook: >-
      First: `kubectl -n ingress-nginx logs -l app.kubernetes.io/component=controller --tail=200 | grep -i -A5 'error'`
      names the ingress that nginx refuses. Until then, no change takes effect.
    query: nginx_ingress_controller_config_last_reload_successful{job="${ingress_job}"}
    healthy: value == 1
    else: warning         # the old configuration still works
    combine: { healthy: all, warning: any }
    for: 5m               # the project's mixin; a new controller says 0 until its first reload
  certificates:
    title: Validity of certificates
    fault: has certificates that expire soon or have expired
    unit: days
    runbook: >-
      First: `kubectl get certificate -A` if cert-manager renews them, else
      `kubectl -n NAMESPACE get secret NAME -o jsonpath='{.data.tls\.crt}' | base64 -d | openssl x509 -noout -dates`.
    # Only the leader reports it. Without a name, it is the certificate that the controller made for itself.
    queries:
      end: nginx_ingress_controller_ssl_expire_time_seconds{job="${ingress_job}",secret_name!=""}
    by: secret_name
    voters: 0             # no certificates, or a new leader
    value: (end - now) / 86400
    healthy: value >= ingress_certificate_healthy
    warning: value >= ingress_certificate_warning
    combine: worst
