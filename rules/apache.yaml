# Apache HTTP Server through apache_exporter and mod_status. Plain selectors only. The status page knows no status
# codes, so a server that answers every request with an error looks healthy. Add a probe with blackbox.yaml.
panopticon: 1
component: apache
adaptable: true
title: Apache
description: Serves web pages, or passes requests on to the services behind it.
runbook: >-
  First: `apachectl configtest`, then `tail -n 50 /var/log/apache2/error.log` on the machine that is named.
parameters:
  apache_servers: { type: number, min: 1, description: number of servers }
  apache_workers:
    type: number
    default: 0.8          # ours
    min: 0
    max: 1
    description: share of its workers that a healthy server may use
  apache_job:
    type: text
    default: apache
    description: the job label of the exporters
    found-by: apache_up
voters: apache_servers
jobs: ${apache_job}
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
  service: { description: what answers the requests behind it, optional: true }
depends-on:
  host: warn
  service: soft
init: { kind: proxy, scales: true }
needs:
  exporter: apache_exporter, on each server
  versions: 0.12 to 1.1, with Apache 2.4
  transient: []
for: 1m                   # ours: longer than a restart
recover-for: 45s          # ours: a full server answers a scrape now and then
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes    # the exporter also hangs while the server has no free worker
    exporter: scrape
    combine: &one { healthy: all, warning: any }    # each server works alone
  server:
    title: Status page
    fault: has servers whose status page does not answer
    exporter: connection
    query: apache_up{job="${apache_job}"}
    healthy: value == 1
    combine: *one
  workers:
    title: Busy workers
    fault: runs out of workers
    unit: ratio
    runbook: >-
      First: `curl -s localhost/server-status` on the server shows what the workers do. If they wait for a backend, look
      at that. Otherwise raise MaxRequestWorkers.
    queries:
      busy: apache_workers{job="${apache_job}",state="busy"}    # includes the request of the exporter
      idle: apache_workers{job="${apache_job}",state="idle"}
      unstarted: apache_scoreboard{job="${apache_job}",state="open_slot"}
    join-on: [instance]
    value: busy / (busy + idle + unstarted)
    valid: busy + idle + unstarted > 0
    healthy: value <= apache_workers
    warning: value < 1
    silent: unknown       # apache_up is also 1 if the status page is forbidden
    combine: *one
    for: 2m               # ours: a short peak is normal
