# HAProxy through its own /metrics (http-request use-service prometheus-exporter). Plain selectors only. Failed
# requests are in haproxy-trends.yaml: they also show dead servers without a health check, which HAProxy takes for up.
panopticon: 1
component: haproxy
adaptable: true
title: HAProxy
description: Spreads requests over the servers of each backend.
runbook: >-
  First: `curl -s http://localhost:8405/metrics | grep -E 'server_status.*(DOWN|MAINT).* 1$'` on the HAProxy that is named,
  with the port of your metrics frontend. It lists the servers that fail their health checks, or are in maintenance.
parameters:
  haproxy_servers: { type: number, min: 1, description: number of HAProxy instances }
  haproxy_full:
    type: number
    default: 0.8          # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of the connections up to which a frontend or an instance is healthy
  haproxy_idle_backends:
    type: list
    default: []
    description: backends that need no usable server, such as a standby that is switched off
  haproxy_selective_backends:
    type: list
    default: []
    description: backends whose health check is meant to fail on some servers, such as database replicas
  haproxy_job:
    type: text
    default: haproxy
    description: the job label of the instances
    found-by: haproxy_process_build_info
voters: haproxy_servers
jobs: ${haproxy_job}
roles:
  host: { description: the machines of the instances, optional: true, played-by: linux-host }
  service: { description: the servers behind it, optional: true }
depends-on:
  host: warn
  service: soft
init: { kind: proxy, scales: true }
needs:
  exporter: HAProxy itself, built with its Prometheus exporter
  versions: 2.4 to 3.4
  transient: [haproxy_server_status]
changes:
  version: haproxy_process_build_info{job="${haproxy_job}"}
  restart: haproxy_process_start_time_seconds{job="${haproxy_job}"}
backends:
  found-by: group by (job, instance, proxy, server) (haproxy_server_status or haproxy_backend_status or haproxy_backend_http_responses_total)
  by: proxy
  checks:                 # also of haproxy-trends.yaml
    backends: { title: Health checks of HAProxy, fault: fails the health checks of its proxy }
    servers: { fault: has instances that fail the health checks of its proxy }
    queues: { fault: lets requests wait at its proxy }
    errors: { title: Failed requests at HAProxy }
    abandoned: { title: Abandoned requests at HAProxy }
    traffic:              # of all its backends together, because one may take over from another
      steady: haproxy_backend_http_responses_total{job="${haproxy_job}",proxy!~"${haproxy_idle_backends}"}
      by: job
      critical-from: 1    # as in service.yaml
  unless:                 # A health check or a request gets no connection.
    - haproxy_server_check_status{job="${haproxy_job}",state=~"L4CON|L4TOUT|L6TOUT|L6RSP|SOCKERR"} == 1
    - &refused irate(haproxy_server_connection_errors_total{job="${haproxy_job}"}[2m]) > 0
  reasons:
    unreached:
      query: *refused
      fault: HAProxy cannot connect to its pods
      runbook: "First: `kubectl get endpointslices -A`, then compare the ports of its Service (`targetPort`) with those of its pods."
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    runbook: "First: `systemctl status haproxy` on the machine, then `journalctl -u haproxy -n 50` says why it stopped."
    combine: { healthy: all, warning: any }    # each works alone; keepalived or DNS moves the address
    for: 1m
  backends:
    title: Backends with a usable server
    fault: has no usable server for a backend
    symptom: true
    unit: instances
    # A backend without any server is UP: it redirects, or answers itself. With all servers in maintenance it is DOWN.
    queries:
      lost: haproxy_backend_status{job="${haproxy_job}",proxy!~"${haproxy_idle_backends}",state="DOWN"}
      usable: haproxy_backend_status{job="${haproxy_job}",proxy!~"${haproxy_idle_backends}",state="UP"}
    by: proxy
    fold: sum
    voters: any           # `up` rates instances that do not answer
    value: lost
    healthy: lost == 0
    warning: usable > 0   # another instance reaches a server: this one may be cut off
    combine: worst
    for: 1m               # ours; a small service restarts
  servers:
    title: Servers that fail their health checks
    fault: has servers that fail their health checks
    symptom: true
    # MAINT and DRAIN are intended.
    query: haproxy_server_status{job="${haproxy_job}",proxy!~"${haproxy_idle_backends}|${haproxy_selective_backends}",state="DOWN"}
    by: [proxy, server]
    voters: 0             # backends without servers
    healthy: value == 0
    else: warning
    combine: worst
    for: 2m
  queues:
    title: Requests that wait for a server
    fault: lets requests wait for a server
    symptom: true
    unit: requests
    runbook: >-
      First: `curl -s http://localhost:8405/metrics | grep -E 'server_(current|limit)_sessions'`. All servers of the
      backend have as many connections as their maxconn allows.
    query: haproxy_backend_current_queue{job="${haproxy_job}"}
    by: proxy
    voters: any
    healthy: value == 0
    else: warning
    combine: worst
    for: 2m
  connections:
    title: Connections by frontend
    fault: runs out of connections
    unit: connections
    runbook: >-
      First: `curl -s http://localhost:8405/metrics | grep -E 'frontend_(current|limit)_sessions'`, then raise maxconn of
      the frontend. New clients have to wait, and HAProxy still looks well.
    queries:
      used: haproxy_frontend_current_sessions{job="${haproxy_job}"}
      most: haproxy_frontend_limit_sessions{job="${haproxy_job}"}
    by: [host, proxy]
    join-on: [instance, proxy]
    voters: any
    value: used
    healthy: used <= haproxy_full * most
    warning: used < most
    combine: worst
    for: 1m
  process:
    title: Connections of all frontends
    fault: runs out of connections
    unit: connections
    runbook: >-
      First: `ss -Htnp state established | grep haproxy` shows who is connected; then raise the global maxconn. At that
      limit, the metrics page does not answer either.
    queries:
      used: haproxy_process_current_connections{job="${haproxy_job}"}
      most: haproxy_process_max_connections{job="${haproxy_job}"}
    join-on: [instance]
    voters: any
    value: used
    healthy: used <= haproxy_full * most
    warning: used < most
    combine: worst
    for: 1m
# Blind spot: Certificates, and old processes that still serve after a reload, are not rated.
# Blind spot: Response times are rated only for services that are `behind` it, and that get at least six requests a
#   minute.
