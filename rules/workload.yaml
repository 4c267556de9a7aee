# Turns other packs into a template for Kubernetes workloads: `extends: [classpath:redis.yaml, classpath:workload.yaml]`.
# Each deployment or stateful set becomes a component with the checks of the template whose metrics its pods have.
# Discovery fills in the jobs, the number of instances, and the parameters whose names start with "workload".
#
# A workload gets only the checks for its kind. Failed requests that a check explains end its wait, and so do pods
# that waiting does not cure, such as those in a crash loop.
#
#   check         kind              fails if                                     rating                       after
#   pods          deployment        less than half of the pods are available     warning, critical with none  5m
#   missing-pods  deployment        a pod is missing outside of an update        warning                      15m
#   rollout       deployment        the progress deadline has passed             warning                      5m
#   ready-pods    stateful set      no majority of the pods is ready             critical                     5m
#   unready-pods  stateful set      a pod is not ready                           warning                      15m
#   owned-pods    other controller  less than half of the pods are ready         warning, critical with none  5m
#   crash-loops   any               a pod stays in CrashLoopBackOff              warning                      10m
#   endpoints     behind a Service  it lost its endpoints while pods are ready   critical                     1m
#   scraped       scraped           Prometheus lacks a target for a ready pod    warning, unknown with none   5m
#   removed       just removed      its callers began to fail with its removal   that of their failures
panopticon: 1
component: workload
adaptable: true
extends: kubernetes-deployments.yaml
title: Kubernetes workload
description: A deployment or stateful set. It is found while Panopticon runs, and forgotten after Kubernetes has removed it.
runbook: >-
  First: `kubectl -n ${workload_namespace} get pods | grep ${name}`, then `kubectl describe` for a pod that is not ready.
  Its events say why.
parameters:
  workloads: { type: list, default: [WORKLOAD], description: "the name of the workload, and those of its canary or its replicas" }
  workload_namespace: { type: text, default: NAMESPACE, description: its namespace }
  workload_job: { type: text, default: JOB, description: the job label of its pods }
  kube_pods_needed: { type: number, default: 0, min: 0, max: 1, description: share of its pods below which a workload is critical }
  kube_pods_hold: { default: 5m, description: how long a workload may have too few pods }
suppress: { PAN-089: the example clusters of this folder have no families }
init:
  kind: platform
  adds-to: templates
  replaces:
    - kubernetes-workloads/deployments
    - kubernetes-workloads/missing-pods
    - kubernetes-workloads/rollouts
    - kubernetes-workloads/stateful-sets
    - kubernetes-nodes-trends/stateful-sets
needs:
  exporter: kube-state-metrics (scraped with honor_labels), through Prometheus
  versions: kube-state-metrics 2.0 to 2.20
  metrics: [kube_statefulset_replicas]    # without it, a set that can create no pod looks scaled to zero
  transient: [kube_replicaset_owner, kube_replicaset_spec_replicas, kube_pod_status_ready, kube_pod_container_status_waiting_reason, kube_statefulset_replicas, kube_statefulset_status_replicas_ready]
each: workload
changes:
  rollout: kube_replicaset_spec_replicas{replicaset=~"(${workloads})-[a-z0-9]+",namespace="${workload_namespace}"}
checks:
  removed:
    title: Time since its removal
    fault: was removed or scaled to zero
    means: removal
    unit: seconds
    runbook: "First: `kubectl -n ${workload_namespace} get events | grep ${name}`. Bring it back, or change what still uses it."
    # Only a workload that was just removed has this check. It fails only while that explains failures which began with it.
    queries:
      since_removal: >-
        time() - max by (namespace) (max_over_time((
        timestamp(kube_deployment_spec_replicas{deployment=~"${workloads}",namespace="${workload_namespace}"} > 0)
        or timestamp(kube_statefulset_replicas{statefulset=~"${workloads}",namespace="${workload_namespace}"} > 0))[70m:30s])
        or max_over_time((
        timestamp(kube_deployment_spec_replicas{deployment=~"${workloads}",namespace="${workload_namespace}"} > 0)
        or timestamp(kube_statefulset_replicas{statefulset=~"${workloads}",namespace="${workload_namespace}"} > 0))[27h:10m]))
    by: namespace
    voters: 0
    for: 0s
    recover-for: 0s

  # kubernetes-deployments.yaml defines the next three checks. Here they select the deployments of one workload.
  pods:
    witness: true         # while its pods are ready, failed scrapes are a fault of the monitoring
    queries:
      wanted: &wanted kube_deployment_spec_replicas{deployment=~"${workloads}",namespace="${workload_namespace}"}
      available: &available kube_deployment_status_replicas_available{deployment=~"${workloads}",namespace="${workload_namespace}"}
      enough: kube_deployment_status_condition{deployment=~"${workloads}",namespace="${workload_namespace}",condition="Available",status="true"}
      spare: kube_deployment_spec_replicas{deployment=~"${workloads}",namespace="${workload_namespace}",deployment=~".+-canary|(.+-)?(db|pg|postgres(ql)?|mysqld?|redis|memcached|mongodb|elasticsearch|kafka|rabbitmq)-exporter(-.+)?"}
    by: &deployment [namespace, deployment]
    join-on: &one-deployment [instance, namespace, deployment]
    # Half is enough for now: the pods of a dead node take over five minutes to be replaced.
    healthy: (enough == 1 && available > 0 || 2 * available >= wanted) && available >= kube_pods_needed * wanted
    warning: available > 0 && available >= kube_pods_needed * wanted || spare > 0
    for: kube_pods_hold
  missing-pods:
    runbook: &events "First: `kubectl -n ${workload_namespace} get events --field-selector type=Warning`. A quota, full nodes or crashes keep pods away."
    queries:
      wanted: *wanted
      available: *available
      existing: kube_deployment_status_replicas{deployment=~"${workloads}",namespace="${workload_namespace}"}
      updated: kube_deployment_status_replicas_updated{deployment=~"${workloads}",namespace="${workload_namespace}"}
    by: *deployment
    join-on: *one-deployment
  rollout:
    runbook: "First: `kubectl -n ${workload_namespace} rollout status deployment/${name}`. Old pods may still serve."
    queries:
      wanted: *wanted
      stuck: kube_deployment_status_condition{deployment=~"${workloads}",namespace="${workload_namespace}",condition="Progressing",status="false"}
    by: *deployment
    join-on: *one-deployment
    for: 5m               # kube-state-metrics may be moving to another node

  # Stateful sets
  ready-pods:
    title: Ready pods
    fault: has too few ready pods
    means: pods
    unit: pods
    witness: true
    queries: &stateful
      wanted:             # Azure collects only the number of pods that exist
        - kube_statefulset_replicas{statefulset=~"${workloads}",namespace="${workload_namespace}"}
        - kube_statefulset_status_replicas{statefulset=~"${workloads}",namespace="${workload_namespace}"}
      ready: &ready kube_statefulset_status_replicas_ready{statefulset=~"${workloads}",namespace="${workload_namespace}"}
    by: &set [namespace, statefulset]
    join-on: &one-set [instance, namespace, statefulset]
    voters: any
    silent: unknown
    absent: 0
    value: ready
    # Ours: most of them elect a leader, or keep copies on a majority. Of a pair, one is enough.
    healthy: (ready >= wanted || ready >= quorum(wanted) || wanted == 2 && ready == 1) && ready >= kube_pods_needed * wanted
    combine: worst
    for: kube_pods_hold
  unready-pods:
    title: Pods that are not ready
    fault: lacks pods
    means: pods
    unit: pods
    runbook: *events
    queries: *stateful
    by: *set
    join-on: *one-set
    voters: any
    silent: unknown
    absent: 0
    value: ready
    healthy: ready >= wanted
    else: warning
    combine: worst
    for: 15m              # the mixin; an update that takes longer is a warning

  # Argo Rollouts, daemon sets, and clusters of CloudNativePG or Strimzi
  owned-pods:
    title: Ready pods of its controller
    fault: has too few ready pods
    means: pods
    unit: pods
    witness: true
    queries:
      wanted:             # without replica sets, the pods that exist
        - >-
          label_replace(sum by (namespace) (max by (namespace, replicaset) (kube_replicaset_spec_replicas{replicaset=~"(${workloads})-[a-z0-9]+",namespace="${workload_namespace}"})),
          "owner_name", "${name}", "", "")
        - label_replace(count by (namespace) (max by (namespace, pod) (kube_pod_status_ready{namespace="${workload_namespace}",condition="true"})), "owner_name", "${name}", "", "")
      ready:
        - label_replace(sum by (namespace) (max by (namespace, pod) (kube_pod_status_ready{namespace="${workload_namespace}",condition="true"})), "owner_name", "${name}", "", "")
        - >-
          label_replace(sum by (namespace) (max by (namespace, replicaset) (kube_replicaset_status_ready_replicas{replicaset=~"(${workloads})-[a-z0-9]+",namespace="${workload_namespace}"})),
          "owner_name", "${name}", "", "")
    where: { pod: "${name}-*" }
    by: [namespace, owner_name]
    join-on: [namespace, owner_name]
    voters: 0
    absent: 0
    value: ready
    healthy: ready >= max(0.5, kube_pods_needed) * wanted    # as `pods`; a blue-green release doubles the wanted pods
    warning: ready > 0 && ready >= kube_pods_needed * wanted
    combine: worst
    for: kube_pods_hold

  # Workloads of any kind
  crash-loops:
    title: Crashing pods
    fault: has pods that crash again and again
    means: pods
    runbook: "First: `kubectl -n ${workload_namespace} logs POD --previous`, and the exit code in `kubectl describe pod`."
    # In the last 5 minutes, and 10 minutes before. The warning does not begin for a pod that has been ready again for a minute.
    # The last line follows from the others, and is all that a watch sends while no pod crashes.
    query: >-
      max by (namespace, pod) (
      max_over_time(kube_pod_container_status_waiting_reason{namespace="${workload_namespace}",reason="CrashLoopBackOff"}[5m])
      and on (namespace, pod, uid, container)
      max_over_time(kube_pod_container_status_waiting_reason{namespace="${workload_namespace}",reason="CrashLoopBackOff"}[5m] offset 10m)
      and on (namespace, pod, uid) kube_pod_info{namespace="${workload_namespace}",namespace!~"${kubernetes_ignored}"}
      unless on (namespace, pod, uid) (min_over_time(kube_pod_status_ready{namespace="${workload_namespace}",condition="true"}[1m]) == 1
      unless on (namespace, pod, uid)
      max_over_time(kube_pod_container_status_waiting_reason{namespace="${workload_namespace}",reason="CrashLoopBackOff"}[5m] offset 15m)))
      and on () max_over_time(kube_pod_container_status_waiting_reason{namespace="${workload_namespace}",reason="CrashLoopBackOff"}[5m])
    where: { pod: "${name}-*" }
    by: [namespace, pod]
    voters: 0
    healthy: value == 0
    else: warning
    combine: worst
  endpoints:
    title: Services without endpoints
    fault: has a Service that has lost its endpoints
    means: state
    unit: Services
    runbook: "First: `kubectl -n ${workload_namespace} describe services`, and compare the selector of the one without endpoints with the labels of the pods."
    queries:
      # The pods of another controller, such as an Argo Rollout or a daemon set, are found by their names, whose generated
      # parts have no vowels. A Rollout with `workloadRef` leaves a deployment without pods behind, which says nothing about it.
      ready: >-
        max by (namespace, workload) (
        label_replace(kube_deployment_status_replicas_available{deployment=~"${workloads}",namespace="${workload_namespace}"}, "workload", "$1", "deployment", "(.+)")
        or label_replace(kube_statefulset_status_replicas_ready{statefulset=~"${workloads}",namespace="${workload_namespace}"}, "workload", "$1", "statefulset", "(.+)"))
        unless on (namespace, workload)
        label_replace(kube_replicaset_owner{owner_name=~"${workloads}",namespace="${workload_namespace}",owner_kind="Rollout"}, "workload", "$1", "owner_name", "(.+)")
        or max by (namespace, workload) (label_replace(
        kube_pod_status_ready{pod=~"(${workloads})-([^aeiou-]{6,10}-[a-z0-9]{5}|[^aeiou-]{5}|[0-9]+)",namespace="${workload_namespace}",condition="true"},
        "workload", "$1", "pod", "(.+?)-([^aeiou-]{6,10}-[a-z0-9]{5}|[^aeiou-]{5}|[0-9]+)"))
      # Services that had pods of a workload within the last hour, and still exist without any endpoint. The three parts read
      # EndpointSlices, Endpoints, and the counts of an old kube-state-metrics, which only have the name of the Service.
      # Left out are Services for metrics, a release or a role, which can rightly be empty. The last lines ask whether any
      # Service is empty, which is all that a watch sends while none is.
      lost: >-
        count by (namespace, workload) (group by (namespace, workload, endpoint) (label_replace(
        label_replace(max_over_time(kube_endpointslice_endpoints{namespace="${workload_namespace}",endpointslice!~".+-(metrics|canary|preview|ro|read|repl|replicas?|standby)-[^-]+"}[1h]),
        "endpoint", "$1", "endpointslice", "(.+)-.+")
        and on (namespace, endpoint) label_replace(kube_endpointslice_info{namespace="${workload_namespace}"}, "endpoint", "$1", "endpointslice", "(.+)-.+")
        unless on (namespace, endpoint) label_replace(kube_endpointslice_endpoints{namespace="${workload_namespace}"}, "endpoint", "$1", "endpointslice", "(.+)-.+"),
        "workload", "$1", "targetref_name", "(.+?)-([^aeiou-]{6,10}-[a-z0-9]{5}|[^aeiou-]{5}|[0-9]+)")
        or label_replace(max_over_time((
        group by (namespace, endpoint, ip) (kube_endpoint_address{namespace="${workload_namespace}",endpoint!~".+-(metrics|canary|preview|ro|read|repl|replicas?|standby)"})
        * on (namespace, ip) group_left (pod) topk by (namespace, ip) (1,
        label_replace(kube_pod_info{namespace="${workload_namespace}",host_network!="true",created_by_kind!="Job"}, "ip", "$1", "pod_ip", "(.+)")))[1h:5m])
        and on (namespace, endpoint) kube_endpoint_info{namespace="${workload_namespace}"}
        unless on (namespace, endpoint) kube_endpoint_address{namespace="${workload_namespace}"},
        "workload", "$1", "pod", "(.+?)-([^aeiou-]{6,10}-[a-z0-9]{5}|[^aeiou-]{5}|[0-9]+)")
        or label_replace(kube_endpoint_address_available{namespace="${workload_namespace}"} == 0
        and on (namespace, endpoint) max_over_time(kube_endpoint_address_available{namespace="${workload_namespace}"}[1h]) > 0,
        "workload", "$1", "endpoint", "(.+)")))
        and on () (kube_endpointslice_info{namespace="${workload_namespace}"} unless on (endpointslice) kube_endpointslice_endpoints{namespace="${workload_namespace}"}
        or kube_endpoint_info{namespace="${workload_namespace}"} unless on (endpoint) (kube_endpoint_address{namespace="${workload_namespace}"} or kube_endpoint_address_available{namespace="${workload_namespace}"} > 0)
        or kube_endpoint_address_available{namespace="${workload_namespace}"} == 0)
    # After that hour, a fault stays for as long as no Service leads to the workload, and some Service is empty.
    listed-by: >-
      group by (namespace, workload) (label_replace(kube_deployment_spec_replicas{namespace="${workload_namespace}"} > 0, "workload", "$1", "deployment", "(.+)")
      or label_replace(kube_statefulset_replicas{namespace="${workload_namespace}"} > 0, "workload", "$1", "statefulset", "(.+)")
      or label_replace(kube_pod_status_ready{namespace="${workload_namespace}",condition="true"} == 1,
      "workload", "$1", "pod", "(.+?)-([^aeiou-]{6,10}-[a-z0-9]{5}|[^aeiou-]{5}|[0-9]+)"))
      unless on (namespace, workload) (label_replace(label_replace(kube_endpointslice_endpoints{namespace="${workload_namespace}"}, "pod", "$1", "targetref_name", "(.+)")
      or label_replace(kube_pod_info{namespace="${workload_namespace}"}, "ip", "$1", "pod_ip", "(.+)") and on (ip) kube_endpoint_address{namespace="${workload_namespace}"},
      "workload", "$1", "pod", "(.+?)-([^aeiou-]{6,10}-[a-z0-9]{5}|[^aeiou-]{5}|[0-9]+)")
      or label_replace(kube_endpoint_address_available{namespace="${workload_namespace}"} > 0, "workload", "$1", "endpoint", "(.+)"))
      and on () (kube_endpointslice_info{namespace="${workload_namespace}"} unless on (endpointslice) kube_endpointslice_endpoints{namespace="${workload_namespace}"}
      or kube_endpoint_info{namespace="${workload_namespace}"} unless on (endpoint) (kube_endpoint_address{namespace="${workload_namespace}"} or kube_endpoint_address_available{namespace="${workload_namespace}"} > 0)
      or kube_endpoint_address_available{namespace="${workload_namespace}"} == 0)
    by: [namespace, workload]
    join-on: [namespace, workload]
    voters: 0
    absent: 0
    value: lost
    healthy: lost == 0 || ready == 0
    combine: worst
    for: 1m               # Kubernetes lists a pod as an endpoint within seconds
  scraped:
    title: Pods that Prometheus knows
    fault: has ready pods that Prometheus does not scrape
    unit: pods
    runbook: "First: `kubectl -n ${workload_namespace} get servicemonitors,podmonitors`, and compare their selectors with the labels of ${name}."
    queries:
      ready: [*available, *ready]
      targets: count(up{job="${workload_job}"})
    by: whole-cluster
    fold: max
    suppress: { PAN-090: a canary need not be scraped }
    silent: unknown
    absent: 0
    value: targets
    healthy: targets >= ready
    warning: targets > 0
    else: unknown
    for: 5m               # Prometheus needs a while to find new pods
# Blind spot: With Azure's default metrics, a stateful set that cannot create any pod looks scaled to zero. Collect
#   `kube_statefulset_replicas`.
# Blind spot: A new pod that never gets ready, or cannot mount its volume, looks like a slow start for five minutes.
# Blind spot: A Service that lost its endpoints over an hour ago is only noticed if Panopticon saw it happen, and only
#   if no other Service leads to that workload.
# Blind spot: A Service without endpoints raises no alarm if its name ends in `-metrics`, `-canary`, `-preview` or a
#   role such as `-replica`.
# Blind spot: A store with ready pods that refuses only new connections is unknown until a service fails.
