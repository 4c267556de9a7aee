# The endpoints that Gatus tests, with `metrics: true` in its configuration. Every endpoint has one vote. Plain selectors
# only. To rate a group of endpoints by itself, include this file with `where: { group: [shop, ""] }`.
panopticon: 1
component: gatus
adaptable: true
title: Gatus probes
description: Reach services from outside, as their users do.
runbook: >-
  First: `curl -s http://localhost:8080/api/v1/endpoints/statuses` on the machine of Gatus, or open its page. It shows
  which condition fails.
parameters:
  gatus_hold:
    default: 2m           # ours: by default, Gatus keeps each result for a minute
    description: how long an endpoint must fail; longer than its interval, which `panopticon init` measures
  gatus_certificate_healthy: { type: number, default: 21, min: 0, description: days that a certificate must remain valid to be healthy }
  gatus_certificate_warning: { type: number, default: 3, min: 0, description: days below which a certificate is critical }
  gatus_job:
    type: text
    default: gatus
    description: the job label of Gatus
    found-by: gatus_results_endpoint_success
voters: any
jobs: ${gatus_job}
roles:
  service: { description: what the endpoints belong to, optional: true }
depends-on:
  service: hard
init: { kind: probe }
needs:
  exporter: Gatus itself
  versions: 5.16 to 5.36
  transient: [gatus_results_certificate_expiration_seconds]
checks:
  up:
    title: Scrapes
    fault: cannot be made
    exporter: scrape
    runbook: "First: `curl -s http://localhost:8080/health` on the machine of Gatus, then read its log."
    at-most: unknown      # this tells nothing about the endpoints
    for: 1m
  reachable:
    title: Answers
    fault: get no answer or a wrong one
    symptom: true
    query: gatus_results_endpoint_success{job="${gatus_job}"}
    by: key
    healthy: value == 1
    combine: worst
    silent: unknown
    for: gatus_hold
    recover-for: gatus_hold    # an endpoint that mostly fails passes now and then
  certificates:
    title: Validity of certificates
    fault: find certificates that expire soon
    unit: days
    runbook: >-
      First: `openssl s_client -connect TLS_ADDRESS </dev/null | openssl x509 -noout -dates`,
      then look at what should have renewed the certificate.
    queries:
      seconds: gatus_results_certificate_expiration_seconds{job="${gatus_job}"}
    by: key
    voters: 0             # no endpoint with TLS
    value: seconds / 86400
    healthy: value >= gatus_certificate_healthy
    warning: value >= gatus_certificate_warning
    combine: worst
