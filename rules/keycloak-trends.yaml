# Trends of Keycloak. Use it with keycloak.yaml.
panopticon: 1
component: keycloak-trends
adaptable: true
title: Keycloak (trends)
description: Signs users in, and issues tokens. How reliably it answers requests.
runbook: >-
  First: `journalctl -u keycloak --since -10min | grep ERROR`; in Kubernetes, `kubectl logs -n NAMESPACE POD --since=10m | grep ERROR`.
parameters:
  keycloak_errors:
    type: number
    default: 0.05         # the catalogue of awesome-prometheus-alerts, for any HTTP service
    min: 0
    max: 1
    description: share of the requests that may fail
  keycloak_job:
    type: text
    default: keycloak
    description: the job label of the instances
    found-by: vendor_cluster_size
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
  keycloak_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a request may take on average
voters: any
jobs: ${keycloak_job}
roles:
  keycloak: { description: Keycloak itself, optional: true, played-by: keycloak }
depends-on:
  keycloak: none          # rated by its own pack
init: { kind: platform }
needs:
  exporter: Keycloak itself with metrics-enabled, through Prometheus
  versions: 25 to 26
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: any          # keycloak.yaml rates each instance
    for: 2m
  errors:
    fault: answers requests with errors
    # Wrong passwords are answered with 4xx, and are no failures of Keycloak. All instances share one database.
    # Probes and the static files of the sign-in page need none, and would hide that the rest fails.
    requests: &requests http_server_requests_seconds_count{job="${keycloak_job}",uri!~"/resources/.*|/health.*|/metrics"}
    failed: { status: 5.. }
    by: job
    voters: 0             # no request yet
    window: short_window
    healthy: keycloak_errors
    warning: 50%
    for: short_window     # a brief gap leaves the window before it counts
  latency:
    runbook: >-
      First: `curl -s http://HOST:9000/metrics | grep agroal` shows whether it waits for its database. If not, it may
      lack the CPU to hash passwords.
    durations: http_server_requests_seconds{job="${keycloak_job}",uri!~"/resources/.*|/health.*|/metrics"}
    by: job
    voters: 0             # no request yet
    window: short_window
    healthy: keycloak_latency
    else: warning
    for: 2m
  traffic:
    steady: *requests
    by: whole-cluster
    targets: count(up{job="${keycloak_job}"})
