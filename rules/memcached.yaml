# Memcached through memcached_exporter, one next to each server. Plain selectors only. Memory is not rated: a cache is
# meant to be full. Only Prometheus can count refused clients and values: see memcached-trends.yaml.
panopticon: 1
component: memcached
adaptable: true
title: Memcached
description: Cache in memory. Each server holds a part of the keys.
runbook: >-
  First: `printf 'stats\r\nquit\r\n' | nc HOST 11211`, then start the servers that do not answer. They start empty,
  so the database behind them is busy for a while.
parameters:
  memcached_servers: { type: number, min: 1, description: number of servers }
  memcached_connections:
    type: number
    default: 0.8          # the vendor's mixin
    min: 0
    max: 0.95
    description: share of its connections up to which a server is healthy
  memcached_job:
    type: text
    default: memcached
    found-by: memcached_up
    description: the job label of the exporters
voters: memcached_servers
for: 1m                   # ours: longer than a restart
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init: { kind: store }
needs:
  exporter: memcached_exporter
  versions: 0.10 to 0.16, with Memcached 1.4 or newer
  transient: []
jobs: ${memcached_job}
checks:
  up:
    fault: does not answer scrapes
    exporter: scrape
    combine: &half { healthy: all, warning: ceil(memcached_servers / 2) }    # half of the cache helps
  reachable:
    title: Exporter connection
    fault: is down or refuses connections
    runbook: >-
      First: `systemctl status memcached` on the server. An exporter is also refused if no connection is free.
    exporter: connection
    query: memcached_up{job="${memcached_job}"}
    healthy: value == 1
    combine: *half
  connections:
    title: Connection usage
    fault: runs out of connections
    unit: ratio
    runbook: >-
      First: `ss -Htn state established '( sport = :11211 )'` on the server shows who is connected; then start it with a
      higher `-c`. Without free connections, it refuses clients.
    queries:
      used: memcached_current_connections{job="${memcached_job}"}
      most: memcached_max_connections{job="${memcached_job}"}
    join-on: [instance]
    value: used / most
    valid: value >= 0
    healthy: value <= memcached_connections
    warning: value <= 0.95      # the mixin; of 1024 connections, a server keeps about 25 for itself
    combine: *half
    for: 2m               # ours: a short peak is normal
    recover-for: 1m       # ours: a full server has a free connection now and then
# Blind spot: Evictions and a cold cache are not rated, because no hit rate fits every cache.
