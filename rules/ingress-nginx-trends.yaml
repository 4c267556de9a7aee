# Trends of ingress-nginx. Use it with ingress-nginx.yaml. By default, the controller counts only requests for hosts
# that an ingress names exactly. An ingress with a wildcard host, or with none, looks healthy whatever it answers: run
# the controller with --metrics-per-host=false.
panopticon: 1
component: ingress-nginx-trends
adaptable: true
title: ingress-nginx (trends)
description: Requests to each ingress that fail.
runbook: >-
  First: `kubectl -n ingress-nginx logs -l app.kubernetes.io/component=controller --tail=1000 | grep -E '" (5..|499) '`,
  then look at the pods of the service that it names.
parameters:
  ingress_errors:
    type: number
    default: 0.05         # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of the requests to an ingress that may fail
  ingress_job:
    type: text
    default: ingress-nginx-controller-metrics
    description: the job label of the controllers
    found-by: nginx_ingress_controller_config_last_reload_successful
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
  ingress_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a request may take on average
voters: any
jobs: ${ingress_job}
roles:
  ingress: { description: ingress-nginx itself, optional: true, played-by: ingress-nginx }
depends-on:
  ingress: none           # rated by its own pack
init: { kind: platform }
needs:
  exporter: the ingress-nginx controller itself, through Prometheus; wildcard hosts need --metrics-per-host=false
  versions: 1.2 to 1.15; from 1.12 with --enable-metrics
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # ingress-nginx.yaml rates each controller
    for: 1m
  errors:
    title: Failed requests by ingress
    requests: &requests nginx_ingress_controller_requests{job="${ingress_job}",ingress!=""}
    failed: { status: 5.* }
    # Prometheus calls the ingress's own namespace exported_namespace, unless it honours the controller's labels.
    relabel: &namespace { namespace: exported_namespace }
    by: [namespace, ingress]
    voters: 0             # no request yet
    window: short_window
    healthy: ingress_errors
    warning: 50%          # with ingress-nginx.yaml, the limits of a service apply, unless a team writes one of these
    for: short_window
  abandoned:
    title: Abandoned requests by ingress
    fault: lets its clients give up
    requests: *requests
    failed: { status: 499 }    # a service that hangs sends no error
    relabel: *namespace
    by: [namespace, ingress]
    voters: 0             # no request yet
    window: short_window
    healthy: 67%          # ours: some are cancelled every day; waiting clients send too few to prove a higher share
    # At most a warning if clients gave up nearly as often an hour ago, and yesterday, as they do with long polls.
    retried: &usual >-
      label_replace(sum by (namespace, exported_namespace, ingress) (rate(nginx_ingress_controller_requests{job="${ingress_job}",status="499"}[5m]))
      / sum by (namespace, exported_namespace, ingress) (rate(nginx_ingress_controller_requests{job="${ingress_job}"}[5m]))
      < 1.5 * sum by (namespace, exported_namespace, ingress) (rate(nginx_ingress_controller_requests{job="${ingress_job}",status="499"}[30m] offset 1h))
      / sum by (namespace, exported_namespace, ingress) (rate(nginx_ingress_controller_requests{job="${ingress_job}"}[30m] offset 1h))
      and sum by (namespace, exported_namespace, ingress) (rate(nginx_ingress_controller_requests{job="${ingress_job}",status="499"}[5m]))
      / sum by (namespace, exported_namespace, ingress) (rate(nginx_ingress_controller_requests{job="${ingress_job}"}[5m]))
      < 1.5 * sum by (namespace, exported_namespace, ingress) (rate(nginx_ingress_controller_requests{job="${ingress_job}",status="499"}[30m] offset 1d))
      / sum by (namespace, exported_namespace, ingress) (rate(nginx_ingress_controller_requests{job="${ingress_job}"}[30m] offset 1d)),
      "namespace", "$1", "exported_namespace", "(.+)")
    proves-health: false
    for: short_window
  hanging:
    title: Hanging requests by ingress
    fault: lets requests hang until its clients give up
    requests: *requests
    # The abandoned requests, if their clients waited for over 4 seconds on average. Ours: many give up after 5.
    failed: >-
      nginx_ingress_controller_request_duration_seconds_count{job="${ingress_job}",ingress!="",status="499"}
      < nginx_ingress_controller_request_duration_seconds_sum{job="${ingress_job}",ingress!="",status="499"} / 4
    relabel: *namespace
    by: [namespace, ingress]
    voters: 0             # no request yet
    window: short_window
    healthy: 20%          # ours: users also leave pages that have a long poll
    retried: *usual
    proves-health: false
    for: short_window
  latency:
    title: Mean response time by ingress
    runbook: >-
      First: `kubectl -n NAMESPACE top pods` for the ingress that is named, then read the log of its service.
    # Status 101 is a WebSocket, which lasts as long as its client stays.
    durations: nginx_ingress_controller_request_duration_seconds{job="${ingress_job}",ingress!="",status!="101"}
    relabel: *namespace
    by: [namespace, ingress]
    voters: 0             # no request yet
    window: short_window
    healthy: ingress_latency
    else: warning
    critical-from: 10     # seconds; ours: users do not wait longer
    for: 2m
    outliers: 2%          # a few streams or long polls
  traffic:
    steady: *requests
    relabel: *namespace
    by: [namespace, ingress]
    voters: 0
# Blind spot: Requests for wildcard hosts are only counted with `--metrics-per-host=false`.
