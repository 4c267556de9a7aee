# Trends of HAProxy. Use it with haproxy.yaml. Give each public frontend a default_backend: without one, requests for
# unknown hosts count as failures.
panopticon: 1
component: haproxy-trends
adaptable: true
title: HAProxy (trends)
description: Requests to each backend and frontend that fail.
runbook: >-
  First: `journalctl -u haproxy --since -10min | grep -E ' (50[0-9]|C[DH]..) '`, then look at the servers that it names.
parameters:
  haproxy_errors:
    type: number
    default: 0.05         # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of the requests to a backend that may fail
  haproxy_job:
    type: text
    default: haproxy
    description: the job label of the instances
    found-by: haproxy_process_build_info
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
voters: any
jobs: ${haproxy_job}
roles:
  haproxy: { description: HAProxy itself, optional: true, played-by: haproxy }
depends-on:
  haproxy: none           # rated by its own pack
init: { kind: platform }
needs:
  exporter: HAProxy itself, through Prometheus
  versions: 2.4 to 3.4
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # haproxy.yaml rates each instance
    for: 1m
  errors:
    title: Failed requests by backend
    # The numbers of single servers lack the requests for which there was no server.
    requests: &requests haproxy_backend_http_responses_total{job="${haproxy_job}"}
    failed: { code: 5xx }
    by: proxy
    voters: 0             # only HTTP has status codes
    window: short_window
    healthy: haproxy_errors
    warning: 50%          # with haproxy.yaml, the limits of a service apply, unless a team writes one of these
    for: short_window
  abandoned:
    title: Abandoned requests by backend
    fault: lets its clients give up
    # With abortonclose, a backend that hangs gets no 504: its clients give up first. Streams end with an abort, too,
    # so good answers are subtracted.
    requests: *requests
    failed: >-
      sum by (proxy) (haproxy_backend_client_aborts_total{job="${haproxy_job}"})
      - sum by (proxy) (haproxy_backend_http_responses_total{job="${haproxy_job}",code=~"[123]xx"})
    by: proxy
    voters: 0             # no request yet
    window: short_window
    healthy: 67%          # ours: some are cancelled every day; waiting clients send too few to prove a higher share
    # At most a warning if clients gave up nearly as often an hour ago, and yesterday, as they do with long polls.
    retried: >-
      sum by (proxy) (rate(haproxy_backend_client_aborts_total{job="${haproxy_job}"}[5m]))
      / sum by (proxy) (rate(haproxy_backend_http_responses_total{job="${haproxy_job}",code=~"[123]xx"}[5m]))
      < 1.5 * sum by (proxy) (rate(haproxy_backend_client_aborts_total{job="${haproxy_job}"}[30m] offset 1h))
      / sum by (proxy) (rate(haproxy_backend_http_responses_total{job="${haproxy_job}",code=~"[123]xx"}[30m] offset 1h))
      and sum by (proxy) (rate(haproxy_backend_client_aborts_total{job="${haproxy_job}"}[5m]))
      / sum by (proxy) (rate(haproxy_backend_http_responses_total{job="${haproxy_job}",code=~"[123]xx"}[5m]))
      < 1.5 * sum by (proxy) (rate(haproxy_backend_client_aborts_total{job="${haproxy_job}"}[30m] offset 1d))
      / sum by (proxy) (rate(haproxy_backend_http_responses_total{job="${haproxy_job}",code=~"[123]xx"}[30m] offset 1d))
    proves-health: false
    for: short_window
  frontends:
    title: Failed requests by frontend
    fault: has a frontend that fails at least half of its requests
    runbook: >-
      First: `journalctl -u haproxy --since -10min | grep NOSRV` lists the requests that reached no server. If they ask
      for unknown hosts, add a default_backend that answers 404.
    # A request that matches no backend gets a 503, which only the frontend counts. A small share may come from scanners.
    requests: &frontends haproxy_frontend_http_responses_total{job="${haproxy_job}"}
    failed: { code: 5xx }
    by: proxy
    voters: 0             # no request yet
    window: short_window
    healthy: 50%
    proves-health: false  # scrapes are requests to a frontend, too
    for: short_window
  traffic:
    steady: *frontends    # a backend may be switched off on purpose
    by: proxy
    voters: 0
backends:
  checks:
    latency:              # only for services that are `behind` it
      title: Mean response time at HAProxy
      fault: answers slowly
      symptom: true
      unit: seconds
      # HAProxy only has a moving average, which stays high long after a repair. Each request moves it by a 512th of the
      # difference, so its slope gives the mean of the latest requests. The first 512 requests are only added up.
      query: &latest >-
        avg_over_time(haproxy_backend_response_time_average_seconds{job="${haproxy_job}"}[${short_window}])
        * (haproxy_backend_http_requests_total{job="${haproxy_job}"} > bool 512)
        + 512 * deriv(haproxy_backend_response_time_average_seconds{job="${haproxy_job}"}[${short_window}])
        / (rate(haproxy_backend_http_requests_total{job="${haproxy_job}"}[${short_window}]) >= 0.1)
      by: proxy
      healthy: value <= 1 # unless the service has a limit
      else: warning
      combine: worst
      for: 2m
    stalls:
      title: Stalled requests at HAProxy
      fault: answers slowly
      symptom: true
      unit: seconds
      queries:
        latest: *latest
        average: haproxy_backend_response_time_average_seconds{job="${haproxy_job}"}
      by: proxy
      fold: max
      absent: 0
      value: min(latest, 3 * average)   # a slope alone is too uncertain for a page
      healthy: value < 10 # ours: users do not wait longer
      combine: worst
      for: 1m
