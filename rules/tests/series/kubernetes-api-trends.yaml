# The queries of the pack, on the series of the API server of Kubernetes.
panopticon-tests: 1
rules: ../../kubernetes-api-trends.yaml
interval: 30s
samples: |
  up{job="apiserver",instance="k1:6443"} 1
  up{job="apiserver",instance="k2:6443"} 1
  apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",instance="k1:6443",le="86400.0"} 0
  apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",instance="k2:6443",le="86400.0"} 0
  apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",instance="k1:6443",le="604800.0"} 0
  apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",instance="k2:6443",le="604800.0"} 0
  aggregator_unavailable_apiservice{job="apiserver",instance="k1:6443",name="v1beta1.metrics.k8s.io"} 0
  aggregator_unavailable_apiservice{job="apiserver",instance="k2:6443",name="v1beta1.metrics.k8s.io"} 0
series:
  'apiserver_client_certificate_expiration_seconds_count{job="apiserver",instance="k1:6443"}': 0+600x40
  'apiserver_client_certificate_expiration_seconds_count{job="apiserver",instance="k2:6443"}': 0+600x40
  'apiserver_request_total{job="apiserver",instance="k1:6443",verb="POST",resource="pods",code="201"}': 0+600x40
  'apiserver_request_total{job="apiserver",instance="k2:6443",verb="POST",resource="pods",code="201"}': 0+600x40
tests:
  all is well:
    parameters: &usual { kubernetes_servers: 2 }
    expect:
      kubernetes-api-trends/certificates: healthy
      kubernetes-api-trends/budget: healthy
      kubernetes-api-trends/resources: healthy
      kubernetes-api-trends/new-pods: healthy
      kubernetes-api-trends/aggregated: healthy
      kubernetes-api-trends/terminated: healthy
  certificates of clients expire this week:
    parameters: *usual
    series: { 'apiserver_client_certificate_expiration_seconds_bucket{le="604800.0"}': 0x20 600+600x19 }
    expect: { kubernetes-api-trends/certificates: warning }
  certificates of clients expire today:
    parameters: *usual
    series: { apiserver_client_certificate_expiration_seconds_bucket: 0x20 600+600x19 }
    expect: { kubernetes-api-trends/certificates: critical }
  no pod can be created:
    parameters: *usual
    series:
      apiserver_request_total: 0+600x20 12000x19
      'apiserver_request_total{job="apiserver",instance="k1:6443",verb="POST",resource="pods",code="500"}': 0x20 600+600x19
      'apiserver_request_total{job="apiserver",instance="k2:6443",verb="POST",resource="pods",code="500"}': 0x20 600+600x19
    expect:
      kubernetes-api-trends/budget: critical
      kubernetes-api-trends/resources: warning
      kubernetes-api-trends/new-pods: critical
  the metrics API is down:
    parameters: *usual
    series: { aggregator_unavailable_apiservice: 0x20 1x19 }
    expect: { kubernetes-api-trends/aggregated: warning }
  requests are terminated:
    parameters: *usual
    series:
      'apiserver_request_terminations_total{job="apiserver",instance="k1:6443",verb="POST",resource="pods",code="429"}': 0x20 500+500x19
      'apiserver_request_terminations_total{job="apiserver",instance="k2:6443",verb="POST",resource="pods",code="429"}': 0x20 500+500x19
    expect: { kubernetes-api-trends/terminated: warning }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="k2:6443"}'
    expect:
      kubernetes-api-trends/certificates: unknown
      kubernetes-api-trends/aggregated: unknown
      kubernetes-api-trends/terminated: unknown
  certificates expire this week, and Prometheus 2 stores the bound without a fraction:
    parameters: *usual
    series:
      'apiserver_client_certificate_expiration_seconds_bucket{le="604800.0"}': stale
      'apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",instance="k1:6443",le="604800"}': 0+300x40
      'apiserver_client_certificate_expiration_seconds_bucket{job="apiserver",instance="k2:6443",le="604800"}': 0+300x40
    expect: { kubernetes-api-trends/certificates: warning }
  one of two aggregated APIs has been down for five minutes:
    parameters: *usual
    series:
      'aggregator_unavailable_apiservice{name="v1beta1.metrics.k8s.io"}': 0x30 1x9
      'aggregator_unavailable_apiservice{job="apiserver",instance="k1:6443",name="v1."}': 0x40
    expect: { kubernetes-api-trends/aggregated: warning }
    explains: 'k1: 50 %'
