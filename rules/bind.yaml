# BIND through bind_exporter, one next to each server. Plain selectors only: failures need
# rates, see bind-trends.yaml. The exporter needs a `statistics-channels` block in named.conf.
# The servers stand in for each other. Include this file once for each group that has other clients or other zones.
panopticon: 1
component: bind
adaptable: true
title: BIND
description: Resolves names. A client asks the next server if one does not answer.
runbook: >-
  First: `named-checkconf -z` on the machine that is named, then `journalctl -u named --since -10min`.
  If no server answers, services no longer find each other.
parameters:
  bind_servers: { type: number, min: 1, description: number of servers }
  bind_job:
    type: text
    default: bind
    description: the job label of the exporters
    found-by: bind_up
voters: bind_servers
jobs: ${bind_job}
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: platform
  scales: true
  used-by-pods: true
  clusters-by: [namespace, site, location, datacenter, dc, region]
needs:
  exporter: bind_exporter, on each server
  versions: "0.6 to 0.8"
  transient: []
for: 1m                   # ours: longer than a restart
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    exporter: scrape
    combine: &one { healthy: all, warning: any }
  server:
    title: Exporter connection
    fault: is down
    exporter: connection
    symptom: true         # it has clients that no service shows, so it never counts as unneeded
    query: bind_up{job="${bind_job}"}
    healthy: value == 1
    combine: *one
# Blind spot: The servers in one job are taken to stand in for each other, unless a label such as `site` differs. That
#   is wrong for servers with different zones or clients.
