# Slow clients of NATS, through prometheus-nats-exporter with the flag -varz. Use it with nats.yaml.
panopticon: 1
component: nats-trends
adaptable: true
title: NATS (trends)
description: Passes messages between services. Clients that do not keep up with them.
runbook: >-
  First: `curl -s 'http://localhost:8222/connz?sort=pending&limit=10'` shows whose messages wait, and the log of the
  server names each "Slow Consumer". NATS closes its connection, and the messages that waited for it are lost.
parameters:
  nats_servers: { type: number, min: 1, description: number of servers in the cluster }
  nats_job:
    type: text
    default: nats
    description: the job label of the exporters
    found-by: gnatsd_varz_remotes or nats_varz_remotes
voters: nats_servers
silent: unknown           # up in nats.yaml reports why
roles:
  nats: { description: NATS itself, optional: true, played-by: nats }
depends-on:
  nats: none              # rated by its own pack
init: { kind: platform }
needs:
  exporter: prometheus-nats-exporter with -varz, through Prometheus
  versions: 0.13 to 0.20
  transient: []
checks:
  slow-consumers:
    title: Slow consumers in 5 minutes
    fault: has clients that are too slow
    unit: clients
    query: sum by (instance) (rate(gnatsd_varz_slow_consumers{job="${nats_job}"}[5m]) * 300 or rate(nats_varz_slow_consumers{job="${nats_job}"}[5m]) * 300)
    healthy: value <= 0
    else: warning         # ours: the catalogue of awesome-prometheus-alerts says critical, but all other clients work
    combine: { healthy: all, warning: any }
    for: 5m               # ours: a client that is stopped may be slow once
