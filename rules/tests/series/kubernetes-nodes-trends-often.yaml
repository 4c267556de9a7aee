# The queries of the pack, on the series of kube-state-metrics, scraped every ten seconds.
panopticon-tests: 1
rules: ../../kubernetes-nodes-trends.yaml
interval: 10s
samples: |
  kube_node_spec_unschedulable{job="kube-state-metrics",instance="state:8080",node="n1"} 0
  kube_node_status_condition{job="kube-state-metrics",instance="state:8080",node="n1",condition="Ready",status="true"} 1
  kube_node_status_condition{job="kube-state-metrics",instance="state:8080",node="n1",condition="Ready",status="false"} 0
series:
  'up{job="kube-state-metrics",instance="state:8080"}': 1x80
tests:
  a ready node was cordoned a moment ago:
    parameters: &usual { kubernetes_nodes: 1 }
    series: { kube_node_spec_unschedulable: 0x79 1x0 }
    expect: { kubernetes-nodes-trends/cordoned: healthy, kubernetes-nodes-trends/stateful-sets: healthy }
