# The sites of a web server, as mtail, Vector or another reader of its access log counts them. `panopticon init` fills
# this in. Each site is rated by itself, with the limits of a service. A site is known from its first request on.
panopticon: 1
component: access-log
adaptable: true
title: Web sites
description: The requests to each virtual host of a web server, from its access log.
runbook: >-
  First: read the error log of the web server, as with `tail -n 50 /var/log/nginx/error.log`. It names the upstream that
  fails, and why.
parameters:
  log_job: { type: text, description: the job label of the readers }
  log_requests: { type: text, default: nginx_http_response_count_total, description: the counter of all requests }
  log_failed: { type: text, default: status=~"5..", description: the matchers of those that failed }
  log_site: { type: text, default: vhost, description: the label that names the site }
  log_durations: { type: text, default: unnamed_histogram, description: "a histogram or summary, without _sum" }
  log_latency: { type: number, default: 1, min: 0, description: seconds that a request may take on average }
  log_errors_healthy: { type: number, default: 0.01, min: 0, max: 1, description: share of a site's requests that may fail }
  log_errors_warning: { type: number, default: 0.05, min: 0, max: 1, description: share above which it is critical }
  short_window: { default: 1m, description: at least three scrape intervals }
  requests_hold: { default: 15s, description: how long requests must fail; about one scrape interval }
voters: { at-least: 1 }
jobs: ${log_job}
roles:
  host: { description: the machines of the web server, optional: true, played-by: [linux-host, kubernetes] }
depends-on: { host: warn }
init: { kind: proxy, adds-to: jobs }
needs:
  exporter: mtail, Vector or an exporter for access logs, through Prometheus
  versions: any
  transient: []
checks:
  up:
    title: Scrapes of the log's reader
    fault: are not measured, as the reader of the log does not answer
    combine: { healthy: all, warning: any }
    exporter: scrape
    runbook: "First: read the log of the program in the job ${log_job}, and start it if it has stopped."
    for: 1m
  errors:
    title: Failed requests by site
    fault: answer with errors
    requests: ${log_requests}{job="${log_job}"}
    failed: ${log_failed}{job="${log_job}"}
    relabel: &site { site: "${log_site}" }
    by: site
    voters: 0             # no request yet
    window: short_window
    healthy: log_errors_healthy
    warning: log_errors_warning
    for: requests_hold
    critical-from: 10     # failures, as in service.yaml
  latency:
    title: Mean response time by site
    fault: answer slowly
    durations: ${log_durations}{job="${log_job}",code!="101",status!="101"}    # without WebSockets
    relabel: *site
    by: site
    voters: 0
    window: short_window
    healthy: log_latency
    else: warning
    critical-from: 10     # seconds, as in service.yaml
    for: 2m
    outliers: 2%          # a few streams or long polls
  traffic:
    steady: ${log_requests}{job="${log_job}",${log_site}!=""}
    fault: no longer get requests
    relabel: *site
    by: site
    voters: 0
