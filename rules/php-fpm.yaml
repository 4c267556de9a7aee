# PHP-FPM through php-fpm_exporter. Plain selectors only. The status page knows no status codes, so an application that
# answers every request with an error looks healthy. Add a probe with blackbox.yaml.
# Set pm.status_listen. Without it, the status page waits for a worker too, and a full pool only shows as failed scrapes.
panopticon: 1
component: php-fpm
adaptable: true
title: PHP-FPM
description: Runs PHP applications in pools of workers.
runbook: >-
  First: `journalctl -u 'php*fpm' --since -10min` on the machine that is named, then read the error log of the pool.
parameters:
  phpfpm_servers: { type: number, min: 1, description: number of servers }
  phpfpm_job:
    type: text
    default: php-fpm
    description: the job label of the exporters
    found-by: phpfpm_up
voters: phpfpm_servers
jobs: ${phpfpm_job}
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init: { kind: service, scales: true }
needs:
  exporter: php-fpm_exporter (hipages), on each server
  versions: "2.2"
  transient: []
for: 1m                   # ours: longer than a restart
recover-for: 45s          # ours: a full pool answers a scrape now and then
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    exporter: scrape
    combine: &one { healthy: all, warning: any }    # each server works alone
  server:
    title: Status pages
    fault: has pools that do not answer
    exporter: connection
    query: phpfpm_up{job="${phpfpm_job}"}
    healthy: value == 1
    combine: *one
  pools:
    title: Servers of each pool
    fault: has a pool that answers on no server
    query: phpfpm_up{job="${phpfpm_job}",pool!=""}    # the exporter learns the name from the first answer
    by: pool
    voters: 0
    fold: sum
    healthy: value >= 1
    combine: worst
  queue:
    title: Waiting requests
    fault: runs out of workers
    unit: requests
    runbook: >-
      First: `top -c` on the server shows whether the workers compute or wait, and the slow log shows where. Raise
      pm.max_children only if there is memory for it.
    queries:
      waiting: phpfpm_listen_queue{job="${phpfpm_job}"}    # only measured if the pool listens on TCP
      workers: phpfpm_total_processes{job="${phpfpm_job}"}
      idle: phpfpm_idle_processes{job="${phpfpm_job}"}
      peak: phpfpm_max_active_processes{job="${phpfpm_job}"}
    join-on: [instance, scrape_uri]
    absent: -1
    value: waiting
    valid: workers >= 0 && idle >= 0
    # A single worker may be busy with the status page. With pm = ondemand, none is idle, but a pool that has been larger
    # can start more. The exporter reports neither pm nor pm.max_children, so a pool at its peak counts as full.
    healthy: waiting == 0 && (idle > 0 || workers <= 1 || workers < peak)
    warning: waiting <= workers    # ours: beyond that, a request waits longer than it runs
    combine: *one
    for: 2m               # ours: a short peak is normal
# Blind spot: A pool on a Unix socket does not report its queue. If it is full, it is therefore only a warning for as
#   long as its status endpoint answers.
