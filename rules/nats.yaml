# NATS through prometheus-nats-exporter, one next to each server, with the flags -varz and -connz as in the Helm
# chart. Its metrics begin with gnatsd_, or with nats_ after -prefix=nats; both work. Plain selectors only. If a
# server is dead, the exporter repeats the last numbers of -varz forever. Only the others disappear, so `answers` and
# `connections` ask for them. JetStream is in nats-jetstream.yaml.
# A split cluster is only a warning unless most of its servers run without any peer.
panopticon: 1
component: nats
adaptable: true
title: NATS
description: Passes messages between services. Clients of a lost server connect to another one.
runbook: >-
  First: `curl -s http://localhost:8222/healthz` on each server shows which one does not work, and why.
parameters:
  nats_servers: { type: number, min: 1, description: number of servers in the cluster }
  nats_connections:
    type: number
    default: 0.8          # ours: leaves room for the clients of a lost server
    min: 0
    max: 1
    description: share of its client connections up to which a server is healthy
  nats_job:
    type: text
    default: nats
    description: the job label of the exporters
    found-by: gnatsd_varz_remotes or nats_varz_remotes
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
depends-on:
  host: warn
init:
  kind: store
  membership: >-
    1 + max_over_time(gnatsd_varz_remotes[1d])
    or 1 + max_over_time(nats_varz_remotes[1d])
needs:
  exporter: prometheus-nats-exporter, with -varz and -connz
  versions: 0.13 to 0.20
  transient: []
jobs: ${nats_job}
voters: nats_servers
for: 1m                   # ours: longer than a restart of a server takes
checks:
  up:
    fault: does not answer scrapes
    exporter: scrape
    combine: &any { healthy: all, warning: any }   # one server is enough
  answers:
    title: Servers that answer
    fault: has servers that do not answer
    query: &alive         # the first one that the exporter has; none of them outlives the server
      - gnatsd_connz_num_connections{job="${nats_job}"}
      - nats_connz_num_connections{job="${nats_job}"}
      - jetstream_server_total_streams{job="${nats_job}"}
      - nats_server_total_streams{job="${nats_job}"}
      - gnatsd_healthz_status{job="${nats_job}"}
      - nats_healthz_status{job="${nats_job}"}
    healthy: value >= 0
    combine: *any
  peers:
    title: Connections to other servers
    fault: has servers that lost each other
    unit: servers
    runbook: >-
      First: `curl -s http://localhost:8222/routez` on the server shows whom it reaches. Then test port 6222 between
      the servers. Messages do not reach clients on the other side.
    query:                # different servers, however many routes lead to each
      - gnatsd_varz_remotes{job="${nats_job}"}
      - nats_varz_remotes{job="${nats_job}"}
    counts-nodes: value
    witness: true
    healthy: value >= nats_servers - 1        # a server does not count itself
    warning: value > 0
    silent: warning       # the last server has no peers and works
    # Ours: critical when most of the servers run without any peer.
    combine: { healthy: all, warning: 50% }
  connections:
    title: Client connections
    fault: runs out of client connections
    unit: ratio
    runbook: >-
      First: `curl -s 'http://localhost:8222/connz?sort=start&limit=20'` shows who is connected. Then raise
      max_connections, or add servers.
    queries:
      alive: *alive       # the old numbers of a dead server offer no room
      open: ['gnatsd_varz_connections{job="${nats_job}"}', 'nats_varz_connections{job="${nats_job}"}']
      most: ['gnatsd_varz_max_connections{job="${nats_job}"}', 'nats_varz_max_connections{job="${nats_job}"}']
    join-on: [instance]
    absent: 0
    value: open / most
    valid: value >= 0
    healthy: value <= nats_connections
    warning: value < 1    # then the server refuses clients, and they try the next one
    combine: *any
