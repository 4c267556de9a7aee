# Trends of Unbound. Use it with unbound.yaml. Unbound only counts its answers with `extended-statistics: yes`.
panopticon: 1
component: unbound-trends
adaptable: true
title: Unbound (trends)
description: DNS queries that fail.
runbook: >-
  First: `dig @localhost . NS` on the machine that is named, then `journalctl -u unbound --since -10min`. Check the
  forwarders, and the clock if DNSSEC is validated.
parameters:
  unbound_job:
    type: text
    default: unbound
    description: the job label of the exporters
    found-by: unbound_up
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
roles:
  unbound: { description: the servers themselves, optional: true, played-by: unbound }
depends-on:
  unbound: none           # rated by its own pack
init: { kind: platform }
needs:
  exporter: unbound_exporter (Let's Encrypt), through Prometheus
  versions: "0.4"
  transient: []
checks:
  failures:
    title: SERVFAIL responses
    fault: fails to resolve names
    requests: &requests unbound_answer_rcodes_total{job="${unbound_job}"}
    failed: &failed { rcode: SERVFAIL }
    voters: 0             # unbound.yaml rates servers that do not answer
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
    targets: count(up{job="${unbound_job}"})
    window: short_window
    healthy: 67%          # ours: it is 50 % if the second server answers all that the first one fails
    for: short_window     # a brief gap leaves the window before it counts
