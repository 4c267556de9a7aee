# The queries of the pack, on the series of the kubelets and kube-state-metrics.
panopticon-tests: 1
rules: ../../kubernetes-nodes-trends.yaml
interval: 30s
samples: |
  up{job="kube-state-metrics",instance="state:8080"} 1
  up{job="kubelet",instance="n1:10250",node="n1"} 1
  up{job="kubelet",instance="n2:10250",node="n2"} 1
  kube_node_status_capacity{job="kube-state-metrics",instance="state:8080",node="n1",resource="pods",unit="integer"} 110
  kube_node_status_capacity{job="kube-state-metrics",instance="state:8080",node="n2",resource="pods",unit="integer"} 110
  kube_node_spec_unschedulable{job="kube-state-metrics",instance="state:8080",node="n1"} 0
  kube_node_spec_unschedulable{job="kube-state-metrics",instance="state:8080",node="n2"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="state:8080",node="n1",condition="Ready",status="true"} 1
  kube_node_status_condition{job="kube-state-metrics",instance="state:8080",node="n2",condition="Ready",status="true"} 1
  kube_node_status_condition{job="kube-state-metrics",instance="state:8080",node="n1",condition="Ready",status="false"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="state:8080",node="n2",condition="Ready",status="false"} 0
  kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",node="n1"} 1
  kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",node="n2"} 1
  kube_pod_status_phase{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",phase="Running"} 1
  kube_pod_status_phase{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",phase="Running"} 1
  kube_pod_status_phase{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-0",phase="Pending"} 0
  kube_pod_status_phase{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="db-1",phase="Pending"} 0
  kube_statefulset_replicas{job="kube-state-metrics",instance="state:8080",namespace="shop",statefulset="db"} 2
  kube_statefulset_status_replicas_ready{job="kube-state-metrics",instance="state:8080",namespace="shop",statefulset="db"} 2
  kube_statefulset_status_replicas_updated{job="kube-state-metrics",instance="state:8080",namespace="shop",statefulset="db"} 2
series:
  'kubelet_pleg_relist_duration_seconds_count{job="kubelet",instance="n1:10250"}': 0+30x80
  'kubelet_pleg_relist_duration_seconds_count{job="kubelet",instance="n2:10250"}': 0+30x80
  'kubelet_pleg_relist_duration_seconds_bucket{job="kubelet",instance="n1:10250",le="10.0"}': 0+30x80
  'kubelet_pleg_relist_duration_seconds_bucket{job="kubelet",instance="n2:10250",le="10.0"}': 0+30x80
tests:
  all is well:
    parameters: &usual { kubernetes_nodes: 2 }
    expect:
      kubernetes-nodes-trends/relist: healthy
      kubernetes-nodes-trends/pods: healthy
      kubernetes-nodes-trends/stateful-sets: healthy
      kubernetes-nodes-trends/cordoned: healthy
      kubernetes-nodes-trends/unscraped: healthy
  the container runtime hangs:
    parameters: *usual
    series: { kubelet_pleg_relist_duration_seconds_bucket: 0+30x60 1810+10x19 }
    expect: { kubernetes-nodes-trends/relist: warning }
  all nodes are full:
    parameters: *usual
    set: { kube_node_status_capacity: 1 }
    expect: { kubernetes-nodes-trends/pods: warning }
  no node takes pods:
    parameters: *usual
    add:
      'kube_node_spec_taint{job="kube-state-metrics",instance="state:8080",node="n1",key="node.kubernetes.io/unschedulable",effect="NoSchedule"}': 1
      'kube_node_spec_taint{job="kube-state-metrics",instance="state:8080",node="n2",key="node.kubernetes.io/unschedulable",effect="NoSchedule"}': 1
    expect: { kubernetes-nodes-trends/pods: warning }
  the nodes have room, and run no pods:
    parameters: *usual
    set: { 'kube_pod_status_phase{phase="Running"}': 0 }
    expect: { kubernetes-nodes-trends/pods: healthy }
  a StatefulSet lacks a pod:
    parameters: *usual
    series: { kube_statefulset_status_replicas_ready: 2x60 1x19 }
    expect: { kubernetes-nodes-trends/stateful-sets: warning }
  a StatefulSet is being updated:
    parameters: *usual
    series: { kube_statefulset_status_replicas_ready: 2x76 1x3, kube_statefulset_status_replicas_updated: 2x76 1x3 }
    expect: { kubernetes-nodes-trends/stateful-sets: healthy }
  a cordoned node never comes back:
    parameters: *usual
    series:
      'kube_node_spec_unschedulable{node="n1"}': 0x5 1x74
      'kube_node_status_condition{node="n1",status="true"}': 1x10 0x69
    expect: { kubernetes-nodes-trends/cordoned: warning, kubernetes-nodes-trends/cordoned/n2: healthy }
  a cordoned node reboots:
    parameters: *usual
    series:
      'kube_node_spec_unschedulable{node="n1"}': 0x60 1x19
      'kube_node_status_condition{node="n1",status="true"}': 1x74 0x5
    expect: { kubernetes-nodes-trends/cordoned: healthy }
  the kubelet of a ready node is no target:
    parameters: *usual
    series: { 'up{node="n2"}': 1x60 stale }
    expect:
      kubernetes-nodes-trends/unscraped: warning
      kubernetes-nodes-trends/unscraped/n1: healthy
      kubernetes-nodes-trends/unscraped/n2: warning
  only the kubelet tells its node, and another is no target:
    parameters: *usual
    series: { 'up{job="kubelet"}': stale }
    add:
      'up{job="kubelet",instance="10.0.0.1:10250"}': 1
      'kubelet_node_name{job="kubelet",instance="10.0.0.1:10250",node="n1"}': 1
    expect: { kubernetes-nodes-trends/unscraped: warning, kubernetes-nodes-trends/unscraped/n1: healthy }
  all kubelets are targets, and none tells its node:
    parameters: *usual
    series: { 'up{job="kubelet"}': stale }
    add: { 'up{job="kubelet",instance="10.0.0.1:10250"}': 1, 'up{job="kubelet",instance="10.0.0.2:10250"}': 1 }
    expect: { kubernetes-nodes-trends/unscraped: healthy }
  a node was cordoned just now:
    parameters: *usual
    series: { 'kube_node_spec_unschedulable{node="n1"}': _x80 1x0 }
    expect: { kubernetes-nodes-trends/cordoned: healthy }
  a node is cordoned after it has failed:
    parameters: *usual
    series:
      'kube_node_status_condition{node="n1",status="true"}': 1x70 0x9
      'kube_node_spec_unschedulable{node="n1"}': 0x76 1x3
    expect: { kubernetes-nodes-trends/cordoned: warning }
  a tenth of the looks are late, and Prometheus 2 stores the bound without a fraction:
    parameters: *usual
    series:
      'kubelet_pleg_relist_duration_seconds_bucket{instance="n1:10250"}': stale
      'kubelet_pleg_relist_duration_seconds_bucket{job="kubelet",instance="n1:10250",le="10"}': 0+27x80
    expect: { kubernetes-nodes-trends/relist/n1: warning, kubernetes-nodes-trends/relist/n2: healthy }
    explains: 'looks = 1, fast = 0.9'
  a pod that two exporters report counts once, and pods that do not run do not count:
    parameters: *usual
    set: { kube_node_status_capacity: 2, 'kube_pod_status_phase{pod="db-1",phase="Running"}': 0 }
    add:
      'kube_pod_info{job="kube-state-metrics",instance="state2:8080",namespace="shop",pod="db-0",node="n1"}': 1
      'kube_pod_status_phase{job="kube-state-metrics",instance="state2:8080",namespace="shop",pod="db-0",phase="Running"}': 1
      'kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="done",node="n1"}': 1
      'kube_pod_status_phase{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="done",phase="Running"}': 0
      'kube_pod_status_phase{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="unscheduled",phase="Running"}': 0
    series: { 'kube_pod_info{job="kube-state-metrics",instance="state:8080",namespace="shop",pod="unscheduled"}': 1x80 }
    expect: { kubernetes-nodes-trends/pods/n1: healthy, kubernetes-nodes-trends/pods/n2: healthy }
  the nodes of pods are not reported, which is not free room:
    parameters: *usual
    remove: kube_pod_info
    expect: { kubernetes-nodes-trends/pods: unknown }
  the phases of pods are not reported, which is not free room:
    parameters: *usual
    remove: kube_pod_status_phase
    expect: { kubernetes-nodes-trends/pods: unknown }
  Prometheus keeps only the phases of pods that do not run, which is not free room:
    parameters: *usual
    remove: 'kube_pod_status_phase{phase="Running"}'
    expect: { kubernetes-nodes-trends/pods: unknown }
  Prometheus keeps only the status true of conditions, and a kubelet is no target:
    parameters: *usual
    series: { 'up{node="n2"}': 1x60 stale, 'kube_node_status_condition{status="false"}': stale }
    expect: { kubernetes-nodes-trends/unscraped/n1: healthy, kubernetes-nodes-trends/unscraped/n2: warning }
  an upgrade to Prometheus 3 renames the bound, which makes no look late:
    parameters: *usual
    series:
      kubelet_pleg_relist_duration_seconds_bucket: _x76 2280+30x4
      'kubelet_pleg_relist_duration_seconds_bucket{job="kubelet",instance="n1:10250",le="10"}': 0+30x75 stale
      'kubelet_pleg_relist_duration_seconds_bucket{job="kubelet",instance="n2:10250",le="10"}': 0+30x75 stale
    expect: { kubernetes-nodes-trends/relist: healthy }
