# Caddy 2.9 or newer through its own /metrics, with the global option `metrics { per_host }`. Without that option, nothing
# tells its sites apart, and `init` rates it with service.yaml.
# A request that its client abandons counts as a success, so a service that hangs only looks slow: probe its address too.
panopticon: 1
component: caddy
adaptable: true
title: Caddy
description: Passes the requests for each host on to a service.
runbook: "First: `journalctl -u caddy --since -10min` on a failing machine, or the log of its container."
parameters:
  caddy_servers: { type: number, min: 1, description: number of Caddy instances }
  caddy_errors:
    type: number
    default: 0.05         # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of the requests that may fail
  caddy_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a request may take on average
  caddy_job:
    type: text
    default: caddy
    description: the job label of the instances
    found-by: caddy_http_request_duration_seconds_count{host!=""}
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
voters: caddy_servers
jobs: ${caddy_job}
roles:
  host: { description: the machines of the instances, optional: true, played-by: [linux-host, kubernetes] }
  service: { description: what answers the requests behind it, optional: true }
depends-on:
  host: warn
  service: soft
init: { kind: proxy, scales: true }
needs:
  exporter: Caddy itself, through Prometheus
  versions: 2.9 to 2.11
  transient: [caddy_http_request_duration_seconds_count, caddy_reverse_proxy_upstreams_healthy]    # a reload drops them
changes:
  reload: caddy_config_last_reload_success_timestamp_seconds{job="${caddy_job}"}
backends:
  # A client can make up a host. It gets a redirect, or an empty 200 under a wildcard certificate. So a host without
  # errors needs ten requests, and answers that are not empty.
  found-by: >-
    group by (job, instance, host) (caddy_http_request_duration_seconds_count{host!~"|_other",handler!="static_response",code=~"5.."})
    or (sum by (job, instance, host) (caddy_http_request_duration_seconds_count{host!~"|_other",handler!="static_response",code=~"[23].."}) >= 10
    unless sum by (job, instance, host) (caddy_http_response_size_bytes_sum{host!~"|_other",handler!="static_response"}) == 0)
  by: host
  checks:
    errors: { title: Failed requests at Caddy }
    latency: { title: Mean response time at Caddy }
  unless: >-              # Every answer is 502.
    sum by (host) (rate(caddy_http_request_duration_seconds_count{job="${caddy_job}",code="502"}[${short_window}])) > 0
    unless sum by (host) (rate(caddy_http_request_duration_seconds_count{job="${caddy_job}",code!="502"}[${short_window}])) > 0
checks:
  up:
    title: Scrapes
    fault: does not answer scrapes
    combine: { healthy: all, warning: any }    # each instance works alone
    for: 1m
  errors:
    title: Failed requests by host
    requests: &requests caddy_http_request_duration_seconds_count{job="${caddy_job}"}
    failed: { code: 5.. }
    relabel: &site { site: host }    # `by: host` would mean the machine
    by: site
    voters: 0             # no request yet
    window: short_window
    healthy: caddy_errors
    warning: 50%
    for: short_window
  latency:
    title: Mean response time by host
    durations: caddy_http_request_duration_seconds{job="${caddy_job}",code!="101"}    # without WebSockets
    relabel: *site
    by: site
    voters: 0             # no request yet
    window: short_window
    healthy: caddy_latency
    else: warning
    critical-from: 10     # seconds; ours: users do not wait longer
    for: 2m
    outliers: 2%          # a few streams or long polls
  upstreams:
    title: Upstreams that pass their health checks
    fault: has upstreams that fail their health checks
    symptom: true
    query: caddy_reverse_proxy_upstreams_healthy{job="${caddy_job}"}
    by: upstream
    fold: max
    voters: 0             # it may only serve files
    healthy: value == 1
    else: warning         # if none of a host is left, its requests fail
    combine: worst
    for: 1m
  traffic:
    steady: *requests
    relabel: *site
    by: site
    voters: 0
