# The queries of the pack, on the series of istiod and the sidecars of Istio.
panopticon-tests: 1
rules: ../../istio-trends.yaml
interval: 30s
samples: |
  up{job="istiod",instance="istiod1:15014"} 1
series:
  'istio_requests_total{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_service="cart.shop.svc.cluster.local",request_protocol="http",response_code="200"}': 0+600x160
  'istio_request_duration_milliseconds_count{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_service="cart.shop.svc.cluster.local",request_protocol="http",response_code="200"}': 0+600x160
  'istio_request_duration_milliseconds_sum{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_service="cart.shop.svc.cluster.local",request_protocol="http",response_code="200"}': 0+12000x160
tests:
  all is well:
    expect:
      istio-trends/errors: healthy
      istio-trends/abandoned: healthy
      istio-trends/rejects: healthy
      istio-trends/latency: healthy
      istio-trends/traffic: healthy
  all calls fail:
    series:
      istio_requests_total: 0+600x140 84000x19
      'istio_requests_total{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_service="cart.shop.svc.cluster.local",request_protocol="http",response_code="503"}': 0x140 600+600x19
    expect: { istio-trends/errors: critical }
  callers give up:
    series:
      istio_requests_total: 0+600x140 84000x19
      'istio_requests_total{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_service="cart.shop.svc.cluster.local",request_protocol="http",response_code="0"}': 0x140 600+600x19
    expect: { istio-trends/abandoned: critical }
  a proxy rejects its configuration for the first time:
    series: { 'pilot_total_xds_rejects{job="istiod",instance="istiod1:15014",type="cds"}': _x141 1x19 }
    expect: { istio-trends/rejects: warning }
    explains: '1 reject'
  a proxy rejects its configuration again:
    series: { 'pilot_total_xds_rejects{job="istiod",instance="istiod1:15014",type="cds"}': 1x140 2x19 }
    expect: { istio-trends/rejects: warning }
    explains: '1.01695 rejects'
  a rejection is over an hour old:
    add: { 'pilot_total_xds_rejects{job="istiod",instance="istiod1:15014",type="cds"}': 1 }
    expect: { istio-trends/rejects: healthy }
  calls take five seconds:
    series: { istio_request_duration_milliseconds_sum: 0+12000x140 4680000+3000000x19 }
    expect: { istio-trends/latency: warning }
  no call arrives:
    series: { istio_requests_total: 0+600x120 72000x39 }
    expect: { istio-trends/traffic: warning }
