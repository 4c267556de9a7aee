# nginx through nginx-prometheus-exporter and the status page stub_status. Plain selectors only. The page counts
# connections and knows no status codes: an nginx that answers every request with an error looks healthy. Add
# blackbox.yaml, or nginx-vts.yaml where that module is built in. Refused connections are in nginx-trends.yaml.
panopticon: 1
component: nginx
adaptable: true
title: nginx
description: Serves web pages, or passes requests on to the services behind it.
runbook: >-
  First: `nginx -t`, then `tail -n 50 /var/log/nginx/error.log` on the machine that is named.
parameters:
  nginx_servers: { type: number, min: 1, description: number of servers }
  nginx_connections:
    type: number
    default: 0            # no metric tells it
    min: 0
    description: "most clients of a server: worker_connections times worker_processes, halved for a proxy; 0 if unknown"
  nginx_job:
    type: text
    default: nginx
    description: the job label of the exporters
    found-by: nginx_up
voters: nginx_servers
jobs: ${nginx_job}
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
  service: { description: what answers the requests behind it, optional: true }
depends-on:
  host: warn
  service: soft
init:
  kind: proxy
  scales: true
  disable: connections
  reason: nginx does not export its limit; set nginx_connections and delete this line
needs:
  exporter: nginx-prometheus-exporter, on each server
  versions: 0.9 to 1.5
  metrics: [nginx_connections_active]
  transient: []
for: 1m                   # ours: nginx and its exporter restart within seconds
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    exporter: scrape
    recover-for: 30s      # as in service.yaml: a server that hangs or keeps crashing may answer a single scrape
    combine: &one { healthy: all, warning: any }    # each server works alone
  server:
    title: Status page
    fault: has servers whose status page does not answer
    exporter: connection
    query: nginx_up{job="${nginx_job}"}    # 0 too while no connection is free; all else is missing then
    healthy: value == 1
    combine: *one
  connections:
    title: Busy connections
    fault: runs out of connections
    unit: connections
    runbook: >-
      First: `ss -Htn state established '( sport = :443 )' | wc -l` on the server, then raise worker_connections. Without
      a free connection, nginx refuses clients.
    queries:
      itself: nginx_up{job="${nginx_job}"}
      active: nginx_connections_active{job="${nginx_job}"}
      idle: nginx_connections_waiting{job="${nginx_job}"}    # part of active; nginx closes them when it needs room
    join-on: [instance]
    absent: 0             # `server` rates that
    value: active - idle
    healthy: nginx_connections == 0 || value <= 0.8 * nginx_connections    # ours
    else: warning
    combine: *one
    for: 2m
# Blind spot: `stub_status` has no status codes, and does not show that no connection is left for the upstream. Add a
#   probe.
