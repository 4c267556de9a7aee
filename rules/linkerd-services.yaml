# A component for each deployment that is called through Linkerd, as the proxies of its callers see it. The scrape
# configuration must add the label `deployment`, as that of Linkerd Viz does. Stateful sets are not rated as destinations,
# and all callers that are no deployments vote together as "others".
# Deployments with one name in several namespaces are one component, which has the worst of their ratings.
panopticon: 1
component: linkerd-services
title: Linkerd services
description: Every deployment in a Linkerd mesh, rated by the calls that it gets. New deployments and calls are found automatically.
runbook: "First: `linkerd viz stat deploy -A | grep ${name}`, then read the log of a pod. Then look at its last release."
parameters:
  linkerd_ignored:
    type: list
    default: []
    description: deployments that are not rated
  calls_errors_healthy:
    type: number
    default: 0.01         # ours, as in http-service.yaml
    min: 0
    max: 1
    description: share of a caller's calls that may fail while the service is healthy
  calls_errors_warning:
    type: number
    default: 0.05         # ours, as in http-service.yaml
    min: 0
    max: 1
    description: share of a caller's calls that fail above which the service is critical
  calls_latency:
    type: number
    default: 1            # ours; raise it for uploads, reports or long polls
    min: 0
    description: seconds that a call may take on average
  calls_steady:
    type: number
    default: 0.2          # ours: 36 calls are then missing after three minutes
    min: 0
    description: calls per second from which it is a fault if they stop altogether
  short_window:
    type: duration
    default: 1m
    description: "the recent time in which a fault must still show; at least three scrape intervals"
suppress: { PAN-089: the example clusters of this folder have no families }
needs:
  exporter: the proxies, through Prometheus
  versions: Linkerd 2
each:
  query: response_total{direction="outbound",dst_deployment!="",dst_deployment!~"${linkerd_ignored}"}
  label: dst_deployment
  remember: 1d            # the series of a dead deployment disappear
calls:
  query: sum by (deployment, dst_deployment) (rate(response_total{direction="outbound"}[5m]))
  from: deployment
  to: dst_deployment
checks:
  calls:
    title: Failed calls by caller
    fault: fails calls
    symptom: true
    unit: ratio
    queries:
      requests: label_replace(sum by (deployment, dst_namespace) (rate(response_total{direction="outbound",dst_deployment="${name}"}[5m])), "deployment", "others", "deployment", "")
      failed: label_replace(sum by (deployment, dst_namespace) (rate(response_total{direction="outbound",dst_deployment="${name}",classification="failure"}[5m])), "deployment", "others", "deployment", "")
      recent_requests: label_replace(sum by (deployment, dst_namespace) (increase(response_total{direction="outbound",dst_deployment="${name}"}[${short_window}])), "deployment", "others", "deployment", "")
      recent_failed: label_replace(sum by (deployment, dst_namespace) (increase(response_total{direction="outbound",dst_deployment="${name}",classification="failure"}[${short_window}])), "deployment", "others", "deployment", "")
    by: deployment
    join-on: [deployment, dst_namespace]
    voters: 0             # no call yet
    absent: 0             # no call, or none that failed
    # The share in the short window. If that has fewer than five calls, the share in the long one counts too.
    value: max(recent_failed / max(5, recent_requests), min(failed / max(requests, 0.001), 5 - recent_requests))
    idle: requests <= 0 || (recent_requests <= 0 && failed <= 0.01)
    # Both windows must be bad. Ours: up to three failures in five minutes are no trend, and fewer than five recent
    # ones are critical only if the long window is.
    healthy: value <= calls_errors_healthy || failed <= max(0.01, calls_errors_healthy * requests)
    warning: value <= calls_errors_warning || (recent_failed < 5 && failed <= calls_errors_warning * requests)
    combine: worst
    for: 30s
    recover-for: 30s      # a short window may miss the failures of a quiet caller
  call-latency:
    title: Mean response time by caller
    fault: answers slowly
    symptom: true
    unit: seconds
    # Linkerd measures the time to the first byte, so a long stream does not count as slow.
    queries:
      requests: label_replace(sum by (deployment, dst_namespace) (rate(response_latency_ms_count{direction="outbound",dst_deployment="${name}"}[5m])), "deployment", "others", "deployment", "")
      seconds: label_replace(sum by (deployment, dst_namespace) (rate(response_latency_ms_sum{direction="outbound",dst_deployment="${name}"}[5m])), "deployment", "others", "deployment", "") / 1000
      recent_requests: label_replace(sum by (deployment, dst_namespace) (increase(response_latency_ms_count{direction="outbound",dst_deployment="${name}"}[${short_window}])), "deployment", "others", "deployment", "")
      recent_seconds: label_replace(sum by (deployment, dst_namespace) (increase(response_latency_ms_sum{direction="outbound",dst_deployment="${name}"}[${short_window}])), "deployment", "others", "deployment", "") / 1000
    by: deployment
    join-on: [deployment, dst_namespace]
    voters: 0             # no call yet
    absent: 0             # no call in the short window
    # The mean in the short window. If that has fewer than five calls, the long one stands in for the rest.
    value: (recent_seconds + max(0, 5 - recent_requests) * seconds / max(requests, 0.001)) / max(5, recent_requests)
    idle: requests < 0.1 || (recent_requests <= 0 && value <= calls_latency)    # ours: 30 calls in five minutes
    healthy: value <= calls_latency || seconds <= 0.2 * calls_latency * requests    # the long window must show it, too
    else: warning
    combine: worst
    for: 1m
  traffic:
    title: Incoming calls
    fault: no longer gets any calls
    unit: calls a second
    runbook: "First: find out whether ${name} still runs. If it does, check that its callers and its metrics still work."
    # Without a ready pod, the proxy of the caller fails at once, and counts no response of this deployment.
    queries:
      # The mean of the last day. It leaves out callers that no longer get calls themselves, so that only the first
      # silent service of a chain is reported.
      usual:
        - >-
          sum(avg_over_time(sum by (deployment) (rate(response_total{direction="outbound",dst_deployment="${name}"}[5m]))[1d:10m])
          unless on (deployment) label_replace(
          max_over_time(count by (dst_deployment) (response_total{direction="outbound"})[1d:10m])
          unless sum by (dst_deployment) (rate(response_total{direction="outbound"}[3m])) > 0,
          "deployment", "$1", "dst_deployment", "(.+)"))
        - vector(0)
      current: sum(rate(response_total{direction="outbound",dst_deployment="${name}"}[3m]))
      yesterday: sum(rate(response_total{direction="outbound",dst_deployment="${name}"}[10m] offset 1d))
      hours_before: count_over_time(sum(response_total{direction="outbound",dst_deployment="${name}"})[1d:1h] offset 1d)
    by: whole-cluster
    join-on: []
    absent: 0             # no call
    value: current
    # Silence is normal for a service with few calls, and at a time of day that was quiet yesterday too.
    healthy: current > 0 || usual < calls_steady || (hours_before > 0 && yesterday < calls_steady)
    silent: unknown
    else: unknown         # the service may be down, or its metrics may be lost
    for: 1m
