# Trends of nginx, from the status page stub_status. Use it with nginx.yaml. A proxy that accepts a client, and then has
# no connection left for the upstream, fails the request unnoticed.
panopticon: 1
component: nginx-trends
adaptable: true
title: nginx (trends)
description: Connections that nginx accepted and had to drop.
runbook: "First: `grep -c 'worker_connections are not enough' /var/log/nginx/error.log` on the server that is named."
parameters:
  nginx_job:
    type: text
    default: nginx
    description: the job label of the exporters
    found-by: nginx_up
voters: any               # nginx.yaml rates servers that do not answer
roles:
  nginx: { description: nginx itself, optional: true, played-by: nginx }
depends-on:
  nginx: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: nginx-prometheus-exporter, through Prometheus
  versions: 0.9 to 1.5
  transient: []
checks:
  dropped:
    title: Dropped connections
    fault: drops connections
    unit: connections a second
    queries:              # both count since nginx was started: only their growth tells about now
      accepted: rate(nginx_connections_accepted{job="${nginx_job}"}[5m])
      handled: rate(nginx_connections_handled{job="${nginx_job}"}[5m])
    join-on: [instance]
    fold: sum
    value: accepted - handled
    healthy: accepted - handled <= 0.001
    warning: accepted - handled <= 0.05 * accepted    # ours
    combine: worst
    for: 1m
  traffic:
    steady: nginx_http_requests_total{job="${nginx_job}"}    # includes those of the exporter
    by: job
    voters: 0
