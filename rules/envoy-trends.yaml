# Trends of Envoy. Use it with envoy.yaml. One cluster that hangs until its clients give up looks healthy while others
# answer on the same listener.
panopticon: 1
component: envoy-trends
adaptable: true
title: Envoy (trends)
description: Requests to each HTTP listener that fail, and requests for clusters without a host.
runbook: >-
  First: `curl -s localhost:9901/stats | grep -E 'upstream_rq_5xx|upstream_rq_active|membership_healthy'` on an Envoy.
  It shows which cluster fails, or keeps requests waiting.
parameters:
  envoy_errors:
    type: number
    default: 0.05         # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of the requests that may fail
  envoy_job:
    type: text
    default: envoy
    description: the job label of the instances
    found-by: >-          # the sidecars of Istio rename this label
      envoy_cluster_membership_total{envoy_cluster_name!=""} or envoy_cluster_upstream_rq_xx{envoy_cluster_name!=""}
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
  envoy_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a request may take on average
voters: any
jobs: ${envoy_job}
roles:
  envoy: { description: Envoy itself, optional: true, played-by: envoy }
depends-on:
  envoy: none             # rated by its own pack
init: { kind: platform }
needs:
  exporter: Envoy itself, through Prometheus
  versions: 1.20 to 1.36
  transient: [envoy_cluster_upstream_cx_none_healthy, envoy_http_downstream_rq_rx_reset]    # with `usedonly`, until the first
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # envoy.yaml rates each instance
    for: 1m
  errors:
    title: Failed requests by listener
    # The answers that clients got, those of Envoy itself included. `admin` is Envoy's own port.
    requests: &requests envoy_http_downstream_rq_xx{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin"}
    failed: &failed { envoy_response_code_class: 5 }
    by: envoy_http_conn_manager_prefix
    voters: 0             # only HTTP has status codes
    window: short_window
    healthy: envoy_errors
    warning: 50%
    for: short_window
  abandoned:
    title: Abandoned requests by listener
    fault: lets its clients give up
    # A request whose client gives up is reset and has no answer. A stream has both, so streams never reach the limit.
    requests: >-
      envoy_http_downstream_rq_xx{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin"}
      or envoy_http_downstream_rq_rx_reset{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin"}
    failed: envoy_http_downstream_rq_rx_reset{job="${envoy_job}",envoy_http_conn_manager_prefix!="admin"}
    by: envoy_http_conn_manager_prefix
    voters: 0             # no request yet
    window: short_window
    healthy: 67%          # ours: some are cancelled every day; waiting clients send too few to prove a higher share
    # At most a warning if clients gave up nearly as often an hour ago, and yesterday, as they do with long polls.
    retried: >-
      sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_rx_reset{job="${envoy_job}"}[5m]))
      / sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_xx{job="${envoy_job}"}[5m]))
      < 1.5 * sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_rx_reset{job="${envoy_job}"}[30m] offset 1h))
      / sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_xx{job="${envoy_job}"}[30m] offset 1h))
      and sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_rx_reset{job="${envoy_job}"}[5m]))
      / sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_xx{job="${envoy_job}"}[5m]))
      < 1.5 * sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_rx_reset{job="${envoy_job}"}[30m] offset 1d))
      / sum by (envoy_http_conn_manager_prefix) (rate(envoy_http_downstream_rq_xx{job="${envoy_job}"}[30m] offset 1d))
    proves-health: false
    for: short_window
  no-host:
    title: Requests for clusters without a host
    fault: gets requests for a cluster without a healthy host
    symptom: true
    unit: requests a second
    # When discovery removes all hosts, the cluster looks scaled to 0, and its share of a listener may be small.
    queries:
      refused: sum by (envoy_cluster_name) (rate(envoy_cluster_upstream_cx_none_healthy{job="${envoy_job}"}[5m]))
      usable: sum by (envoy_cluster_name) (envoy_cluster_membership_healthy{job="${envoy_job}"})
    by: envoy_cluster_name
    voters: 0
    absent: 1             # a deleted cluster stays in the rate for five minutes
    value: refused
    healthy: refused < 0.02 || usable > 0
    combine: worst
    for: 1m
  upstreams:
    title: Failed requests by cluster
    fault: has a cluster that fails its requests
    # Timeouts and refused connections count as 5xx. A small cluster would be lost in the sum of its listener.
    requests: envoy_cluster_upstream_rq_xx{job="${envoy_job}"}
    failed: *failed
    by: envoy_cluster_name
    voters: 0             # no request yet
    window: short_window
    healthy: 50%          # with envoy.yaml, the limits of a service apply, unless a team writes this one
    proves-health: false
    for: short_window
  latency:
    title: Mean response time by cluster
    runbook: >-
      First: `curl -s localhost:9901/clusters | grep rq_active` on an Envoy shows which hosts keep requests waiting.
    requests: envoy_cluster_upstream_rq_time_count{job="${envoy_job}"}
    durations: envoy_cluster_upstream_rq_time_sum{job="${envoy_job}"} / 1000
    by: envoy_cluster_name
    voters: 0             # no request yet
    window: short_window
    healthy: envoy_latency
    else: warning
    critical-from: 10     # seconds; ours: users do not wait longer
    for: 2m
  traffic:
    steady: *requests
    by: envoy_http_conn_manager_prefix
    voters: 0
# Blind spot: A service that hangs looks healthy while other services answer on the same listener.
