# Trends of Traefik. Use it with traefik.yaml. Requests for a route that has disappeared get a 404. That is a failure
# only if its service had steady traffic: probe other routes with blackbox.yaml. Switch on addRoutersLabels: without it, a
# quiet service that has no server left is lost in the sum of its entry point.
panopticon: 1
component: traefik-trends
adaptable: true
title: Traefik (trends)
description: Requests to each service, router and entry point that fail.
runbook: >-
  First: `docker logs --tail 200 traefik`; on Kubernetes,
  `kubectl -n traefik logs -l app.kubernetes.io/name=traefik --tail=200`. Then look at the service that is named.
parameters:
  traefik_errors:
    type: number
    default: 0.05         # the catalogue of awesome-prometheus-alerts
    min: 0
    max: 1
    description: share of the requests that may fail
  traefik_job:
    type: text
    default: traefik
    description: the job label of the instances
    found-by: traefik_config_reloads_total
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
  traefik_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a request may take on average
voters: any
jobs: ${traefik_job}
roles:
  traefik: { description: Traefik itself, optional: true, played-by: traefik }
depends-on:
  traefik: none           # rated by its own pack
init: { kind: platform }
needs:
  exporter: Traefik itself, through Prometheus
  versions: 2.5 to 3.7
  transient: [traefik_entrypoint_requests_total]
checks:
  up:
    title: Scrapes
    fault: cannot be seen
    combine: any          # traefik.yaml rates each instance
    for: 1m
  errors:
    title: Failed requests by service
    requests: &requests traefik_service_requests_total{job="${traefik_job}"}
    failed: { code: 5.. }
    relabel: &service { service: exported_service }    # Kubernetes has a label `service` of its own
    by: service
    voters: 0             # no request yet
    window: short_window
    healthy: traefik_errors
    warning: 50%          # with traefik.yaml, the limits of a service apply, unless a team writes one of these
    for: short_window
  abandoned:
    title: Abandoned requests by service
    fault: lets its clients give up
    requests: *requests
    failed: { code: 499 }    # a service that hangs sends no error
    relabel: *service
    by: service
    voters: 0             # no request yet
    window: short_window
    healthy: 67%          # ours: some are cancelled every day; waiting clients send too few to prove a higher share
    # At most a warning if clients gave up nearly as often an hour ago, and yesterday, as they do with long polls.
    retried: &usual >-
      label_replace(sum by (service, exported_service) (rate(traefik_service_requests_total{job="${traefik_job}",code="499"}[5m]))
      / sum by (service, exported_service) (rate(traefik_service_requests_total{job="${traefik_job}"}[5m]))
      < 1.5 * sum by (service, exported_service) (rate(traefik_service_requests_total{job="${traefik_job}",code="499"}[30m] offset 1h))
      / sum by (service, exported_service) (rate(traefik_service_requests_total{job="${traefik_job}"}[30m] offset 1h))
      and sum by (service, exported_service) (rate(traefik_service_requests_total{job="${traefik_job}",code="499"}[5m]))
      / sum by (service, exported_service) (rate(traefik_service_requests_total{job="${traefik_job}"}[5m]))
      < 1.5 * sum by (service, exported_service) (rate(traefik_service_requests_total{job="${traefik_job}",code="499"}[30m] offset 1d))
      / sum by (service, exported_service) (rate(traefik_service_requests_total{job="${traefik_job}"}[30m] offset 1d)),
      "service", "$1", "exported_service", "(.+)")
    proves-health: false
    for: short_window
  hanging:
    title: Hanging requests by service
    fault: lets requests hang until its clients give up
    requests: *requests
    # The abandoned requests, if their clients waited for over 4 seconds on average. Ours: many give up after 5.
    failed: >-
      traefik_service_request_duration_seconds_count{job="${traefik_job}",protocol="http",code="499"}
      < traefik_service_request_duration_seconds_sum{job="${traefik_job}",protocol="http",code="499"} / 4
    relabel: *service
    by: service
    voters: 0             # no request yet
    window: short_window
    healthy: 20%          # ours: users also leave pages that have a long poll
    retried: *usual
    proves-health: false
    for: short_window
  entry-points:
    title: Failed requests by entry point
    fault: fails requests at an entry point
    runbook: &servers >-
      First: `docker ps -a`; on Kubernetes, `kubectl get endpointslices -A`. Look for a service without a usable
      server.
    # Traefik answers 503 for a service without a usable server. The entry point counts that, the service does not.
    requests: traefik_entrypoint_requests_total{job="${traefik_job}"}
    failed: { code: 5.. }
    by: entrypoint
    voters: 0             # no request yet
    window: short_window
    healthy: traefik_errors
    warning: 50%
    proves-health: false  # scrapes are requests to an entry point, too
    for: short_window
  lost-routes:
    title: Entry points that answer only 404 after a reload
    fault: has lost the routes of an entry point
    unit: requests a second
    runbook: >-
      First: `docker logs --tail 200 traefik`; on Kubernetes,
      `kubectl -n traefik logs -l app.kubernetes.io/name=traefik --tail=200`. Traefik drops a router that names a missing middleware or service. Undo the last
      change of the configuration.
    queries:
      missing: sum by (entrypoint) (rate(traefik_entrypoint_requests_total{job="${traefik_job}",code="404"}[${short_window}]))
      routed: sum by (entrypoint) (rate(traefik_entrypoint_requests_total{job="${traefik_job}",code!="404"}[${short_window}]))
      earlier: >-
        sum by (entrypoint) (rate(traefik_entrypoint_requests_total{job="${traefik_job}",code!="404"}[5m]))
        and on () sum(rate(traefik_config_reloads_total{job="${traefik_job}"}[5m])) > 0
    by: entrypoint
    voters: 0             # no 404 yet
    absent: 0
    value: missing
    # Ours. Scanners get 404 all night, so the 404s must have replaced steady traffic. A watch keeps its vote after that.
    idle: routed <= 0 && missing > 0 && earlier < 0.2
    healthy: routed > 0 || missing <= 0.5 * earlier
    combine: worst
    for: short_window
  lost-services:
    title: Services whose requests Traefik answers itself
    fault: answers the requests of a service itself, with 404 or 503
    unit: requests a second
    runbook: >-
      First: `docker ps -a`; on Kubernetes, `kubectl get ingresses,endpointslices -A`. The service has lost its route or
      its servers. Undo the last change to its labels or its Ingress.
    symptom: true
    queries:
      known: >-
        group by (service) (label_replace(present_over_time(traefik_service_requests_total{job="${traefik_job}"}[6h]),
        "service", "$1", "exported_service", "(.+)"))
      routed: >-
        sum by (service) (label_replace(rate(traefik_service_requests_total{job="${traefik_job}"}[${short_window}]),
        "service", "$1", "exported_service", "(.+)"))
      steady: >-
        min_over_time(sum by (service) (label_replace(rate(traefik_service_requests_total{job="${traefik_job}"}[${short_window}]),
        "service", "$1", "exported_service", "(.+)"))[10m:2m] offset 5m)
      # The entry points count what Traefik answers itself, and the services do not.
      unrouted: >-
        sum(rate(traefik_entrypoint_requests_total{job="${traefik_job}",code=~"404|503"}[${short_window}]))
        - (sum(rate(traefik_service_requests_total{job="${traefik_job}",code=~"404|503"}[${short_window}])) or vector(0))
      usual: >-
        sum(rate(traefik_entrypoint_requests_total{job="${traefik_job}",code=~"404|503"}[10m] offset 5m))
        - (sum(rate(traefik_service_requests_total{job="${traefik_job}",code=~"404|503"}[10m] offset 5m)) or vector(0))
    by: service
    voters: 0             # no request yet
    absent: 0
    value: unrouted
    # Ours. Scanners get 404 all night, so these answers must have replaced steady traffic. A watch keeps its vote after that.
    idle: routed <= 0 && unrouted >= 0.1 && (steady < 0.2 || unrouted - usual <= 0.5 * steady)
    healthy: routed > 0 || unrouted < 0.1
    combine: worst
    for: short_window
  routers:
    title: Failed requests by router
    fault: has a router that fails at least half of its requests
    runbook: *servers
    requests: traefik_router_requests_total{job="${traefik_job}"}
    failed: { code: 5.. }
    by: router
    voters: 0             # no series without addRoutersLabels
    window: short_window
    healthy: 50%
    proves-health: false
    for: short_window
  latency:
    title: Mean response time by service
    runbook: >-
      First: `docker stats --no-stream`; on Kubernetes, `kubectl top pods -A`. Then read the log of the service
      that is named.
    # WebSockets and other streams last as long as their clients stay.
    durations: traefik_service_request_duration_seconds{job="${traefik_job}",protocol="http"}
    relabel: *service
    by: service
    voters: 0             # no request yet
    window: short_window
    healthy: traefik_latency
    else: warning
    critical-from: 10     # seconds; ours: users do not wait longer
    for: 2m
    outliers: 2%          # a few streams or long polls
  traffic:
    steady: *requests
    relabel: *service
    by: service
    voters: 0
# Blind spot: The lost route of a quiet service, and a certificate that was never issued, are not noticed. Add a probe
#   for each important route.
