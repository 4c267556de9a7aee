# The queries of the pack, on the series of the API server of Kubernetes.
panopticon-tests: 1
rules: ../../kubernetes-trends.yaml
interval: 30s
samples: |
  up{job="apiserver",instance="k1:6443"} 1
  up{job="apiserver",instance="k2:6443"} 1
  apiserver_request_duration_seconds_bucket{job="apiserver",instance="k1:6443",verb="WATCH",resource="pods",le="1.0"} 0
  apiserver_request_duration_seconds_bucket{job="apiserver",instance="k2:6443",verb="WATCH",resource="pods",le="1.0"} 0
series:
  'apiserver_request_total{job="apiserver",instance="k1:6443",verb="GET",resource="pods",code="200"}': 0+600x40
  'apiserver_request_total{job="apiserver",instance="k2:6443",verb="GET",resource="pods",code="200"}': 0+600x40
  'apiserver_request_duration_seconds_count{job="apiserver",instance="k1:6443",verb="GET",resource="pods"}': 0+600x40
  'apiserver_request_duration_seconds_count{job="apiserver",instance="k2:6443",verb="GET",resource="pods"}': 0+600x40
  'apiserver_request_duration_seconds_count{job="apiserver",instance="k1:6443",verb="WATCH",resource="pods"}': 0+30x40
  'apiserver_request_duration_seconds_count{job="apiserver",instance="k2:6443",verb="WATCH",resource="pods"}': 0+30x40
  'apiserver_request_duration_seconds_bucket{job="apiserver",instance="k1:6443",verb="GET",resource="pods",le="1.0"}': 0+600x40
  'apiserver_request_duration_seconds_bucket{job="apiserver",instance="k2:6443",verb="GET",resource="pods",le="1.0"}': 0+600x40
tests:
  all is well:
    parameters: &usual { kubernetes_servers: 2 }
    expect: { kubernetes-trends/failures: healthy, kubernetes-trends/latency: healthy }
  all requests fail:
    parameters: *usual
    series:
      apiserver_request_total: 0+600x20 12000x19
      'apiserver_request_total{job="apiserver",instance="k1:6443",verb="GET",resource="pods",code="500"}': 0x20 600+600x19
      'apiserver_request_total{job="apiserver",instance="k2:6443",verb="GET",resource="pods",code="500"}': 0x20 600+600x19
    expect: { kubernetes-trends/failures: critical }
  requests take seconds:
    parameters: *usual
    series: { 'apiserver_request_duration_seconds_bucket{verb="GET"}': 0+600x20 12100+100x19 }
    expect: { kubernetes-trends/latency: warning }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="k2:6443"}'
    expect: { kubernetes-trends/failures: warning, kubernetes-trends/latency: warning }
  requests are fast, and Prometheus 2 stores the bound without a fraction:
    parameters: *usual
    series:
      'apiserver_request_duration_seconds_bucket{le="1.0"}': stale
      'apiserver_request_duration_seconds_bucket{job="apiserver",instance="k1:6443",verb="GET",resource="pods",le="1"}': 0+600x40
      'apiserver_request_duration_seconds_bucket{job="apiserver",instance="k2:6443",verb="GET",resource="pods",le="1"}': 0+600x40
    expect: { kubernetes-trends/latency: healthy }
