# What Memcached refuses, with memcached_exporter. Use it with memcached.yaml.
panopticon: 1
component: memcached-trends
adaptable: true
title: Memcached (trends)
description: Clients and values that the servers refuse.
runbook: "First: `printf 'stats\\r\\nquit\\r\\n' | nc HOST 11211`, and look at rejected_connections and store_no_memory."
parameters:
  memcached_servers: { type: number, min: 1, description: number of servers }
  memcached_job:
    type: text
    default: memcached
    found-by: memcached_up
    description: the job label of the exporters
voters: memcached_servers
roles:
  memcached: { description: the servers themselves, optional: true }
depends-on:
  memcached: none         # rated by its own pack
init: { kind: platform }
needs:
  exporter: memcached_exporter, through Prometheus
  versions: 0.14.1 to 0.16, with Memcached 1.6.13 or newer
  transient: []
checks:
  rejected:
    title: Refused clients per minute
    fault: refuses clients
    unit: clients
    runbook: >-
      First: `ss -Htn state established '( sport = :11211 )'` on the server shows who is connected; then start it with a
      higher `-c`.
    query: 60 * rate(memcached_connections_rejected_total{job="${memcached_job}"}[5m])
    healthy: value == 0
    else: warning         # memcached.yaml is critical where most of the servers are full
    combine: &any { healthy: all, warning: any }
    silent: unknown
    for: 5m               # ours: a short peak is normal
  no-memory:
    title: Refused values per minute
    fault: refuses values for lack of memory
    unit: values
    runbook: >-
      First: `printf 'stats items\r\nquit\r\n' | nc HOST 11211` shows `outofmemory` for each slab class. Start the
      server with a higher `-m`, and without `-M`, which disables eviction.
    query: 60 * rate(memcached_item_no_memory_total{job="${memcached_job}"}[5m])
    healthy: value == 0
    else: warning
    combine: *any
    silent: unknown
    for: 15m              # the vendor's mixin
