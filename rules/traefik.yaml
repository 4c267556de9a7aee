# Traefik 2 and 3 through its own /metrics. Plain selectors only. Failed requests are in traefik-trends.yaml.
# This file sees only the services that have a health check, and does not notice a route that has disappeared.
# A passive health check (3.6 or newer) reports only servers that have failed, so one dead server looks like a dead
# service. After a reload, it goes on reporting a server that has returned as dead. Give such a service an active
# health check too, or list it in `traefik_passive_services`.
panopticon: 1
component: traefik
adaptable: true
title: Traefik
description: Passes requests from outside on to services.
runbook: "First: `docker logs --tail 50 traefik`; on Kubernetes, `kubectl -n traefik logs -l app.kubernetes.io/name=traefik --tail=50`."
parameters:
  traefik_servers: { type: number, min: 1, description: number of Traefik instances }
  traefik_certificate_healthy:
    type: number
    default: 14           # Traefik's mixin; Traefik renews certificates for 90 days after 60
    min: 0
    description: days that a certificate must remain valid to be healthy
  traefik_certificate_warning:
    type: number
    default: 3            # the catalogue of awesome-prometheus-alerts, for any certificate
    min: 0
    description: days below which a certificate is critical
  traefik_passive_services:
    type: list
    default: []
    description: "services with only a passive health check, without `@PROVIDER`; they are left to traefik-trends.yaml"
  traefik_job:
    type: text
    default: traefik
    description: the job label of the instances
    found-by: traefik_config_reloads_total
voters: traefik_servers
jobs: ${traefik_job}
roles:
  host: { description: the machines of the instances, optional: true, played-by: [linux-host, kubernetes] }
  service: { description: what answers the requests behind it, optional: true }
depends-on:
  host: warn
  service: soft
init: { kind: proxy, scales: true }
needs:
  exporter: Traefik itself
  versions: 2.5 to 3.7
  transient: [traefik_service_server_up, traefik_tls_certs_not_after]
backends:
  found-by: group by (job, instance, service, exported_service, url) (traefik_service_server_up or traefik_service_requests_total)
  by: [service, exported_service]
  checks:                 # also of traefik-trends.yaml
    services: { title: Health checks of Traefik, fault: fails the health checks of its proxy }
    servers: { fault: has instances that fail the health checks of its proxy }
    errors: { title: Failed requests at Traefik }
    abandoned: { title: Abandoned requests at Traefik }
    hanging: { title: Hanging requests at Traefik }
    latency: { title: Mean response time at Traefik }
  unless:
    - &refused >-         # The last failures were all 502, and nothing else is answered.
      sum by (service, exported_service) (rate(traefik_service_requests_total{job="${traefik_job}",code="502"}[2m])) > 0
      unless sum by (service, exported_service) (irate(traefik_service_requests_total{job="${traefik_job}",code!="502"}[2m])) > 0
      unless sum by (service, exported_service) (rate(traefik_service_requests_total{job="${traefik_job}",code=~"50[03]"}[2m])) > 0
    - >-                  # A new address has never passed a health check.
      traefik_service_server_up{job="${traefik_job}"} == 0 unless traefik_service_server_up{job="${traefik_job}"} offset 1h
      unless max_over_time(traefik_service_server_up{job="${traefik_job}"}[1h]) == 1
  reasons:
    unreached:
      query: *refused
      fault: its pods are ready, but every answer is 502, so Traefik probably cannot connect to them
      runbook: "First: `kubectl get endpointslices -A`, then compare the ports of its Service (`targetPort`) with those of its pods."
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: { healthy: all, warning: any }    # each instance works alone
    for: 1m
  services:
    title: Services with a usable server
    fault: has no usable server for a service
    symptom: true
    # Only services with a health check have this. Kubernetes has a label `service` of its own: Prometheus then
    # calls Traefik's exported_service.
    query: traefik_service_server_up{job="${traefik_job}",service!~"(${traefik_passive_services})@.+",exported_service!~"(${traefik_passive_services})@.+"}
    by: [service, exported_service]
    fold: max             # over servers, and over instances: one may be cut off
    voters: 0
    healthy: value == 1
    combine: worst
    for: 1m               # ours; a small service restarts
  servers:
    title: Servers that pass their health checks
    fault: has servers that fail their health checks
    symptom: true
    query: traefik_service_server_up{job="${traefik_job}",service!~"(${traefik_passive_services})@.+",exported_service!~"(${traefik_passive_services})@.+"}
    by: [service, exported_service, url]
    voters: 0
    healthy: value == 1
    else: warning
    combine: worst
    for: 2m
  certificates:
    title: Validity of certificates
    fault: has certificates that expire soon or have expired
    unit: days
    runbook: >-
      First: `openssl s_client -connect TLS_ADDRESS </dev/null | openssl x509 -noout -dates`,
      then search Traefik's log for "acme". Traefik reports a certificate that was removed until it restarts.
    # A renewed certificate has a new series, and the old one stays until Traefik restarts: the later end counts.
    queries:
      end: traefik_tls_certs_not_after{job="${traefik_job}"}
    by: [host, sans, cn]  # each instance loads its own certificates
    fold: max
    voters: 0             # no certificates
    value: (end - now) / 86400
    healthy: value >= traefik_certificate_healthy
    warning: value >= traefik_certificate_warning
    combine: worst
