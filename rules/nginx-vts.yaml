# nginx with the module vhost traffic status (VTS), through Prometheus: requests by virtual host and by upstream, with
# their status codes. The module has to be built in, and nginx itself serves the metrics. It tells what plain nginx
# cannot: that requests fail.
# A service that hangs until its clients give up looks healthy: VTS counts their 499 among all other 4xx.
panopticon: 1
component: nginx-vts
adaptable: true
title: nginx sites
description: Answers the requests to each virtual host, itself or through an upstream.
runbook: "First: `nginx -t`, then `tail -n 50 /var/log/nginx/error.log`."
parameters:
  nginx_vts_servers: { type: number, min: 1, description: number of servers }
  nginx_vts_errors:
    type: number
    default: 0.05         # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of the requests that may fail
  nginx_vts_job:
    type: text
    default: nginx-vts
    description: the job label of the servers
    found-by: nginx_vts_info
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
  nginx_vts_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a request may take on average
voters: nginx_vts_servers
jobs: ${nginx_vts_job}
roles:
  host: { description: the machines of the servers, optional: true, played-by: linux-host }
  service: { description: what answers the requests behind it, optional: true }
depends-on:
  host: warn
  service: soft
init: { kind: proxy, scales: true, id: nginx }
needs:
  exporter: nginx-module-vts, through Prometheus
  versions: 0.2.0 to 0.2.7    # older ones add code="total", which halves every share
backends:
  found-by: group by (job, instance, upstream, backend) (nginx_vts_upstream_requests_total{upstream!="::nogroups"})
  by: upstream
  checks:
    upstreams: { title: Failed requests at nginx, fault: answers requests with errors }
    latency:
      title: Mean response time at nginx
      fault: answers slowly
      requests: nginx_vts_upstream_requests_total{job="${nginx_vts_job}"}
      durations: nginx_vts_upstream_request_seconds_total{job="${nginx_vts_job}"}
      relabel: ~
      by: upstream
  unless: >-              # A new address has never given a good answer. The module does not tell 502 from 500.
    nginx_vts_upstream_requests_total{job="${nginx_vts_job}",code="5xx",backend=~".+:.+"} > 0
    unless ignoring (code) nginx_vts_upstream_requests_total{job="${nginx_vts_job}",code=~"[234]xx"} > 0
    unless nginx_vts_upstream_requests_total{job="${nginx_vts_job}",code="5xx"} offset 10m
checks:
  up:
    title: Scrapes
    fault: do not answer scrapes
    combine: { healthy: all, warning: any }    # each server works alone
    for: 1m
  errors:
    title: Failed requests by virtual host
    fault: answer with errors
    # host="*" is the sum of all virtual hosts.
    requests: &requests nginx_vts_server_requests_total{job="${nginx_vts_job}",host!="*"}
    failed: { code: 5xx }
    relabel: &site { site: host }    # `by: host` would mean the machine
    by: site
    voters: 0             # no request yet
    window: short_window
    healthy: nginx_vts_errors
    warning: 50%
    for: short_window
  upstreams:
    title: Failed requests by upstream
    fault: get errors from an upstream
    runbook: "First: `grep 'upstream' /var/log/nginx/error.log | tail -n 20` names the servers that fail, and why."
    requests: nginx_vts_upstream_requests_total{job="${nginx_vts_job}"}
    failed: { code: 5xx }
    by: upstream
    voters: 0             # no request yet
    window: short_window
    healthy: nginx_vts_errors
    critical-from: 10     # as in service.yaml
    # At most a warning if other servers answer instead, so that clients get less than half of its errors.
    retried: >-
      sum by (upstream) (rate(nginx_vts_upstream_requests_total{job="${nginx_vts_job}",code="5xx"}[2m]))
      > on () group_left () 2 * sum(rate(nginx_vts_server_requests_total{job="${nginx_vts_job}",host!="*",code="5xx"}[2m]))
    for: short_window
  latency:
    title: Mean response time by virtual host
    fault: answer slowly
    runbook: >-
      First: `grep 'timed out' /var/log/nginx/error.log | tail -n 20`, then look at the upstream of the site that is
      named.
    requests: *requests
    durations: nginx_vts_server_request_seconds_total{job="${nginx_vts_job}",host!="*"}
    relabel: *site
    by: site
    voters: 0             # no request yet
    window: short_window
    healthy: nginx_vts_latency
    else: warning
    critical-from: 10     # seconds; ours: users do not wait longer
    for: 2m
  traffic:
    steady: *requests
    fault: no longer get requests
    relabel: *site
    by: site
    voters: 0
# Blind spot: A service that hangs looks healthy.
