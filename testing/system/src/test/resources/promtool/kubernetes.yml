# What a real Prometheus makes of the queries of the packs of Kubernetes.
evaluation_interval: 30s
tests:
  - interval: 30s
    input_series:
      - { series: 'apiserver_client_certificate_expiration_seconds_count{job="apiserver",instance="k1:6443"}', values: '0+60x130' }
      - { series: 'apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",instance="k1:6443",le="604800"}', values: '0+30x130' }
      - { series: 'apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",instance="k1:6443",le="86400.0"}', values: '0+3x130' }
      - { series: 'apiserver_request_total{job="apiserver",instance="k1:6443",code="200",verb="GET"}', values: '0+270x130' }
      - { series: 'apiserver_request_total{job="apiserver",instance="k1:6443",code="503",verb="GET"}', values: '0+30x130' }
      - { series: 'aggregator_unavailable_apiservice{job="apiserver",instance="k1:6443",name="v1."}', values: '0x130' }
      - { series: 'aggregator_unavailable_apiservice{job="apiserver",instance="k1:6443",name="v1beta1.metrics.k8s.io"}', values: '0x110 1x19' }
      - { series: 'kubelet_pleg_relist_duration_seconds_count{job="kubelet",instance="k1:10250",metrics_path="/metrics"}', values: '0+30x130' }
      - { series: 'kubelet_pleg_relist_duration_seconds_bucket{job="kubelet",instance="k1:10250",metrics_path="/metrics",le="10"}', values: '0+27x130' }
      - { series: 'kube_pod_info{job="kube-state-metrics",instance="s:8080",namespace="a",pod="p1",node="k1",uid="1"}', values: '1x130' }
      - { series: 'kube_pod_info{job="kube-state-metrics",instance="s2:8080",namespace="a",pod="p1",node="k1",uid="1"}', values: '1x130' }
      - { series: 'kube_pod_info{job="kube-state-metrics",instance="s:8080",namespace="a",pod="p2",node="k1",uid="2"}', values: '1x130' }
      - { series: 'kube_pod_info{job="kube-state-metrics",instance="s:8080",namespace="a",pod="p3",node="",uid="3"}', values: '1x130' }
      - { series: 'kube_pod_status_phase{job="kube-state-metrics",instance="s:8080",namespace="a",pod="p1",phase="Running",uid="1"}', values: '1x130' }
      - { series: 'kube_pod_status_phase{job="kube-state-metrics",instance="s2:8080",namespace="a",pod="p1",phase="Running",uid="1"}', values: '1x130' }
      - { series: 'kube_pod_status_phase{job="kube-state-metrics",instance="s:8080",namespace="a",pod="p2",phase="Running",uid="2"}', values: '0x130' }
      - { series: 'kube_pod_status_phase{job="kube-state-metrics",instance="s:8080",namespace="a",pod="p3",phase="Running",uid="3"}', values: '0x130' }
      - { series: 'kube_node_status_capacity{job="kube-state-metrics",instance="s:8080",node="k1",resource="pods",unit="integer"}', values: '110x130' }
      - { series: 'kube_node_status_capacity{job="kube-state-metrics",instance="s:8080",node="k2",resource="pods",unit="integer"}', values: '110x130' }
    promql_expr_test:
      - { expr: 'rate(apiserver_client_certificate_expiration_seconds_count{job="apiserver"}[5m])', eval_time: 65m, exp_samples: [{ labels: '{job="apiserver",instance="k1:6443"}', value: 2 }] }
      - { expr: 'rate(apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",le=~"604800|604800[.]0"}[5m])', eval_time: 65m, exp_samples: [{ labels: '{job="apiserver",instance="k1:6443",le="604800"}', value: 1 }] }
      - { expr: 'rate(apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",le=~"86400|86400[.]0"}[5m])', eval_time: 65m, exp_samples: [{ labels: '{job="apiserver",instance="k1:6443",le="86400.0"}', value: 0.1 }] }
      - { expr: 'sum(rate(apiserver_request_total{job="nobody",code=~"5.."}[1h]))', eval_time: 65m, exp_samples: [] }
      - { expr: 'max by (instance) (avg_over_time(aggregator_unavailable_apiservice{job="apiserver"}[10m]))', eval_time: 60m, exp_samples: [{ labels: '{instance="k1:6443"}', value: 0.47619047619047616 }] }
      - { expr: 'rate(kubelet_pleg_relist_duration_seconds_bucket{job="kubelet",le=~"10|10[.]0"}[5m])', eval_time: 65m, exp_samples: [{ labels: '{job="kubelet",instance="k1:10250",metrics_path="/metrics",le="10"}', value: 0.9 }] }
      - { expr: 'count by (node) (max by (namespace, pod, node) (kube_pod_info{job="kube-state-metrics",node!=""}) * on (namespace, pod) group_left () (max by (namespace, pod) (kube_pod_status_phase{job="kube-state-metrics",phase="Running"}) == 1)) or 0 * max by (node) (kube_node_status_capacity{job="kube-state-metrics",resource="pods"}) * on () group_left () count(kube_pod_info{job="kube-state-metrics",node!=""}) * on () group_left () count(kube_pod_status_phase{job="kube-state-metrics",phase="Running"})', eval_time: 65m, exp_samples: [{ labels: '{node="k1"}', value: 1 }, { labels: '{node="k2"}', value: 0 }] }
      - { expr: 'count by (node) (max by (namespace, pod, node) (kube_pod_info{job="nobody",node!=""}) * on (namespace, pod) group_left () (max by (namespace, pod) (kube_pod_status_phase{job="kube-state-metrics",phase="Running"}) == 1)) or 0 * max by (node) (kube_node_status_capacity{job="kube-state-metrics",resource="pods"}) * on () group_left () count(kube_pod_info{job="nobody",node!=""}) * on () group_left () count(kube_pod_status_phase{job="kube-state-metrics",phase="Running"})', eval_time: 65m, exp_samples: [] }
      - { expr: 'count by (node) (max by (namespace, pod, node) (kube_pod_info{job="kube-state-metrics",node!=""}) * on (namespace, pod) group_left () (max by (namespace, pod) (kube_pod_status_phase{job="nobody",phase="Running"}) == 1)) or 0 * max by (node) (kube_node_status_capacity{job="kube-state-metrics",resource="pods"}) * on () group_left () count(kube_pod_info{job="kube-state-metrics",node!=""}) * on () group_left () count(kube_pod_status_phase{job="nobody",phase="Running"})', eval_time: 65m, exp_samples: [] }
      - { expr: 'max by (node) (kube_node_status_capacity{job="kube-state-metrics",resource="pods"})', eval_time: 65m, exp_samples: [{ labels: '{node="k1"}', value: 110 }, { labels: '{node="k2"}', value: 110 }] }
