# Trends of BIND. Use it with bind.yaml.
panopticon: 1
component: bind-trends
adaptable: true
title: BIND (trends)
description: DNS queries that fail.
runbook: >-
  First: `dig @localhost . NS` on the machine that is named, then `journalctl -u named --since -10min`. Check the
  forwarders, and the clock if DNSSEC is validated.
parameters:
  bind_job:
    type: text
    default: bind
    description: the job label of the exporters
    found-by: bind_up
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
roles:
  bind: { description: the servers themselves, optional: true, played-by: bind }
depends-on:
  bind: none              # rated by its own pack
init: { kind: platform }
needs:
  exporter: bind_exporter, through Prometheus
  versions: "0.6 to 0.8"
  transient: []
checks:
  failures:
    title: SERVFAIL responses
    fault: fails to resolve names
    # Unlike bind_responses_total, this has series before the first query, so a server in reserve has a vote.
    requests: &requests bind_response_rcodes_total{job="${bind_job}",rcode=~"NOERROR|NXDOMAIN|SERVFAIL"}
    failed: &failed { rcode: SERVFAIL }
    voters: 0             # bind.yaml rates servers that do not answer
    window: short_window
    healthy: 20%          # ours: broken domains of others fail every day, and clients repeat such queries
    warning: 50%
    combine: { healthy: all, warning: any }
    for: 2m               # ours; `all-failures` is quicker
  all-failures:
    title: Failed requests of all servers
    fault: fails to resolve names
    requests: *requests
    failed: *failed
    by: whole-cluster
    targets: count(up{job="${bind_job}"})
    window: short_window
    healthy: 67%          # ours: it is 50 % if the second server answers all that the first one fails
    for: short_window     # a brief gap leaves the window before it counts
