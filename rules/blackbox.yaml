# Probes of the blackbox exporter, by HTTP, TCP, DNS, gRPC or ICMP. Every target has one vote. Plain selectors
# only. Include it once for each group of targets that belong together, with `where`. An exporter sees its
# targets from one place: if all of them fail at once, look at its own network first.
panopticon: 1
component: blackbox
adaptable: true
title: Blackbox probes
description: Reach services from outside, as their users do.
runbook: >-
  First: `curl -sG localhost:9115/probe -d debug=true -d module=MODULE --data-urlencode target=TARGET` on the exporter
  prints why the probe fails.
parameters:
  probe_targets:
    type: number
    min: 1
    description: number of targets
    found-by: count(probe_success{job="${probe_job}"})
  probe_seconds:
    type: number
    default: 1            # the catalogue of awesome-prometheus-alerts
    min: 0
    description: seconds up to which a probe is fast enough
  probe_certificate_healthy:
    type: number
    default: 21           # the exporter's mixin; certificates for 90 days are renewed after 60
    min: 0
    description: days that a certificate must remain valid to be healthy
  probe_certificate_warning:
    type: number
    default: 3            # the catalogue
    min: 0
    description: days below which a certificate is critical
  probe_job:
    type: text
    default: blackbox
    description: the job label of the probes
    found-by: probe_success
voters: probe_targets
by: instance              # a host may have several URLs
jobs: ${probe_job}
roles:
  service: { description: what the targets belong to, optional: true }
depends-on:
  service: hard
init: { kind: probe }
needs:
  exporter: blackbox_exporter
  versions: 0.17 to 0.28
  transient: []
backends:                 # for the service that an address leads to
  by: instance
  checks:
    reachable:
      title: Probes of its address
      fault: gives its probe no answer or a wrong one
checks:
  up:
    title: Scrapes
    fault: cannot be made
    exporter: scrape
    runbook: >-
      First: `curl -s http://localhost:9115/metrics | grep last_reload_successful` on the exporter. It is down, or does
      not know the module.
    voters: any           # the exporter's Helm chart has one `up` for all targets; `reachable` misses those that vanish
    at-most: unknown      # this tells nothing about the targets
    for: 1m
  reachable:
    title: Answers
    fault: get no answer or a wrong one
    symptom: true
    query: probe_success{job="${probe_job}"}
    healthy: value == 1
    combine: worst
    silent: unknown
    for: 1m               # the catalogue and the mixin
  duration:
    title: Probe duration
    fault: take long
    symptom: true
    unit: seconds
    queries:
      duration: probe_duration_seconds{job="${probe_job}"}
      success: probe_success{job="${probe_job}"}
    join-on: [instance, module]     # some configurations probe a target with several modules, and keep that label
    value: duration
    healthy: duration <= probe_seconds || success == 0    # the duration of a failure tells nothing
    else: warning
    combine: worst
    silent: unknown
    for: 5m
  certificates:
    title: Validity of certificates
    fault: find certificates that expire soon
    unit: days
    runbook: >-
      First: `openssl s_client -connect TLS_ADDRESS </dev/null | openssl x509 -noout -dates`,
      then look at what should have renewed the certificate.
    # The chain that a client accepts, or else the earliest certificate. One that is refused has no series.
    queries:
      success: probe_success{job="${probe_job}"}
      end:
        - probe_ssl_last_chain_expiry_timestamp_seconds{job="${probe_job}"}
        - probe_ssl_earliest_cert_expiry{job="${probe_job}"}    # gRPC probes have only this one
      earliest: probe_ssl_earliest_cert_expiry{job="${probe_job}"}
    join-on: [instance]
    absent: -1            # no TLS
    # With insecure_skip_verify, the chain ends in the year 1, and this takes `earliest` instead.
    value: (max(end, min(earliest, 0 - end)) - now) / 86400
    idle: success == 0 && end == -1    # a failed probe has seen no certificate
    # 0 is a gRPC probe without TLS.
    healthy: max(end, earliest) <= 0 || value >= probe_certificate_healthy
    warning: value >= probe_certificate_warning
    combine: worst
    silent: unknown
    for: 1m               # the exporter may restart
# Blind spot: `init` takes similar DNS probes of one job for servers that stand in for each other. That is wrong for a
#   probe that you later add to this job with another question.
