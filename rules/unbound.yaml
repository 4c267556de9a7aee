# Unbound through unbound_exporter (Let's Encrypt), one next to each server. Plain selectors only: failures need
# rates, see unbound-trends.yaml. The exporter needs `control-enable: yes` in unbound.conf.
# The servers stand in for each other. Include this file once for each group that has other clients or other zones.
panopticon: 1
component: unbound
adaptable: true
title: Unbound
description: Resolves names. A client asks the next server if one does not answer.
runbook: >-
  First: `unbound-checkconf` on the machine that is named, then `journalctl -u unbound --since -10min`.
  If no server answers, services no longer find each other.
parameters:
  unbound_servers: { type: number, min: 1, description: number of servers }
  unbound_job:
    type: text
    default: unbound
    description: the job label of the exporters
    found-by: unbound_up
voters: unbound_servers
jobs: ${unbound_job}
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
  exporter: unbound_exporter (Let's Encrypt), on each server
  versions: "0.4"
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
    query: unbound_up{job="${unbound_job}"}
    healthy: value == 1
    combine: *one
# Blind spot: The servers in one job are taken to stand in for each other, unless a label such as `site` differs. That
#   is wrong for servers with different zones or clients.
# Blind spot: Unbound counts no failures without `extended-statistics: yes`.
