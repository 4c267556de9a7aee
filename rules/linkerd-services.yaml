# A component for each deployment that is called through Linkerd, as the proxies of its callers see it. The scrape
# configuration must add the label `deployment`, as that of Linkerd Viz does. Stateful sets are not rated as destinations,
# and all callers that are no deployments vote together as "others". Calls from outside the mesh count as its own proxy
# sees them, with the caller "unmeshed".
# Deployments with one name in several namespaces are one component, which has the worst of their ratings.
panopticon: 1
component: linkerd-services
adaptable: true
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
init:
  kind: platform
  id: services
  members: response_total{direction="outbound",dst_deployment!=""}
needs:
  exporter: the proxies, through Prometheus
  versions: Linkerd 2
  transient: [outbound_http_route_request_statuses_total, outbound_grpc_route_request_statuses_total, response_total]
each:
  # Probes and the proxy's own port, 4191, are no calls.
  query: >-
    response_total{direction="outbound",dst_deployment!="",dst_deployment!~"${linkerd_ignored}"}
    or label_replace(response_total{direction="inbound",tls="no_identity",route_name!="probe",target_port!="4191",deployment!="",deployment!~"${linkerd_ignored}"},
    "dst_deployment", "$1", "deployment", "(.+)")
  label: dst_deployment
  remember: 1d            # the series of a dead deployment disappear
calls:
  query: sum by (deployment, dst_deployment) (rate(response_total{direction="outbound"}[5m]))
  from: deployment
  to: dst_deployment
changes:
  rollout: >-
    kube_replicaset_spec_replicas{replicaset=~"${name}-[a-z0-9]+"}
    and on (namespace) (response_total{deployment="${name}"}
      or label_replace(group by (dst_namespace) (response_total{dst_deployment="${name}"}), "namespace", "$1", "dst_namespace", "(.+)"))
checks:
  calls:
    title: Failed calls by caller
    fault: fails calls
    requests:
      - response_total{direction="outbound",dst_deployment="${name}"}
      - counter: >-
          label_replace(response_total{direction="inbound",tls="no_identity",route_name!="probe",target_port!="4191",deployment="${name}"},
          "deployment", "unmeshed", "", "")
        relabel: { dst_namespace: namespace }
    failed: { classification: failure }
    by: &callers [deployment, dst_namespace]
    voters: 0             # no call yet
    window: short_window
    healthy: calls_errors_healthy
    warning: calls_errors_warning
    critical-from: 10     # failures
  endpoints:
    title: Calls without an endpoint
    fault: has no pod that takes calls
    unit: calls
    # Without a ready pod, the caller's proxy fails at once, and knows only the name of the service. Earlier calls show
    # that it belongs to this deployment. Before Linkerd 2.16, only `traffic` notices the outage.
    # So `refused` counts failed calls by caller and service, and `* on` keeps the services that lead here, now or yesterday.
    queries:
      refused: >-
        label_replace(sum by (deployment) (sum by (deployment, dst_service, dst_namespace) (label_replace(label_replace(
          increase(outbound_http_route_request_statuses_total{error=~"FAIL_FAST|LOAD_SHED"}[${short_window}])
          or increase(outbound_grpc_route_request_statuses_total{error=~"FAIL_FAST|LOAD_SHED"}[${short_window}]),
          "dst_service", "$1", "parent_name", "(.+)"), "dst_namespace", "$1", "parent_namespace", "(.+)"))
        * on (deployment, dst_service, dst_namespace) group_right () group by (deployment, dst_service, dst_namespace) (
          response_total{direction="outbound",dst_deployment="${name}"}
          or response_total{direction="outbound",dst_deployment="${name}"} offset 1d)), "deployment", "others", "deployment", "")
      served: label_replace(sum by (deployment) (increase(response_total{direction="outbound",dst_deployment="${name}"}[${short_window}])), "deployment", "others", "deployment", "")
    by: deployment
    join-on: [deployment]
    voters: 0             # no such call yet
    absent: 0
    value: refused
    idle: refused <= 0 && served <= 0
    healthy: refused < 5 || served >= refused    # ours; a busy proxy also sheds some calls
    combine: worst
    for: 30s
    recover-for: 30s
  call-latency:
    title: Mean response time by caller
    # Linkerd measures the time to the first byte, so a long stream does not count as slow.
    durations:
      - response_latency_ms{direction="outbound",dst_deployment="${name}"}
      - counter: >-
          label_replace(response_latency_ms{direction="inbound",tls="no_identity",route_name!="probe",target_port!="4191",deployment="${name}"},
          "deployment", "unmeshed", "", "")
        relabel: { dst_namespace: namespace }
    by: *callers
    voters: 0
    window: short_window
    healthy: calls_latency
    else: warning
    critical-from: 10     # seconds; ours: users do not wait longer
  traffic:
    title: Incoming calls
    fault: no longer gets calls
    runbook: "First: find out whether ${name} still runs. If it does, check that its callers and its metrics still work."
    # Unmeshed calls count only at the edge, because they may be nothing but scrapes.
    steady: >-
      response_total{direction="outbound",dst_deployment="${name}"}
      or (response_total{direction="inbound",tls="no_identity",route_name!="probe",target_port!="4191",deployment="${name}"}
      unless on () response_total{direction="outbound",dst_deployment="${name}"})
    by: whole-cluster
    targets: vector(1)    # the series of a dead service may disappear
    window: 3m            # or short_window, if that is longer
    healthy: calls_steady
    symptom: false        # a silent callee does not explain it
    # No fault if its deployment wants no pods (the first line), or if its callers have fallen silent too. The count before
    # `== bool` is of its callers in the last four hours and yesterday. The count after it is of those among them that
    # got `calls_steady` calls a second then, and get none now.
    unless: >-
      count(max(kube_deployment_spec_replicas{deployment="${name}"}) == 0)
      or count(max_over_time(group by (deployment) (response_total{direction="outbound",dst_deployment="${name}"})[4h:30m])
        or group by (deployment) (response_total{direction="outbound",dst_deployment="${name}"} offset 1d))
      == bool count((max_over_time(group by (deployment) (response_total{direction="outbound",dst_deployment="${name}"})[4h:30m])
        or group by (deployment) (response_total{direction="outbound",dst_deployment="${name}"} offset 1d))
        and on (deployment) (
          (max_over_time(sum by (deployment) (label_replace(sum by (dst_deployment) (rate(response_total{direction="outbound"}[5m])), "deployment", "$1", "dst_deployment", "(.*)")
            or on (deployment) rate(response_total{direction="inbound",tls="no_identity",route_name!="probe",target_port!="4191"}[5m]))[4h:30m]) >= ${calls_steady}
          or sum by (deployment) (label_replace(sum by (dst_deployment) (rate(response_total{direction="outbound"}[5m] offset 1d)), "deployment", "$1", "dst_deployment", "(.*)")
            or on (deployment) rate(response_total{direction="inbound",tls="no_identity",route_name!="probe",target_port!="4191"}[5m] offset 1d)) >= ${calls_steady})
          unless sum by (deployment) (label_replace(sum by (dst_deployment) (rate(response_total{direction="outbound"}[3m]) or rate(response_total{direction="outbound"}[${short_window}])), "deployment", "$1", "dst_deployment", "(.*)")
            or on (deployment) (rate(response_total{direction="inbound",tls="no_identity",route_name!="probe",target_port!="4191"}[3m]) or rate(response_total{direction="inbound",tls="no_identity",route_name!="probe",target_port!="4191"}[${short_window}]))) > 0))
# Blind spot: Calls to stateful sets are not rated.
# Blind spot: A dead service often leaves no failed calls. It is then at most a warning, and is forgotten after a day.
#   Rate its deployment too.
