# The queries of the pack, on the series of the sidecars of Istio.
panopticon-tests: 1
rules: ../../istio-services.yaml
interval: 30s
samples: |
  up{job="envoy-stats",instance="web1:15090"} 1
series:
  'istio_requests_total{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_workload="cart",destination_workload_namespace="shop",destination_service="cart.shop.svc.cluster.local",destination_service_name="cart",request_protocol="http",response_code="200",response_flags="-"}': 0+600x160
  'istio_request_duration_milliseconds_count{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_workload="cart",destination_workload_namespace="shop",destination_service="cart.shop.svc.cluster.local",destination_service_name="cart",request_protocol="http",response_code="200",response_flags="-"}': 0+600x160
  'istio_request_duration_milliseconds_sum{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_workload="cart",destination_workload_namespace="shop",destination_service="cart.shop.svc.cluster.local",destination_service_name="cart",request_protocol="http",response_code="200",response_flags="-"}': 0+12000x160
tests:
  all is well:
    expect:
      cart/calls: healthy
      cart/endpoints: healthy
      cart/abandoned: healthy
      cart/call-latency: healthy
      cart/traffic: healthy
  all calls fail:
    series:
      istio_requests_total: 0+600x140 84000x19
      'istio_requests_total{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_workload="cart",destination_workload_namespace="shop",request_protocol="http",response_code="500",response_flags="-"}': 0x140 600+600x19
    expect: { cart/calls: critical }
  no pod is left:
    series:
      istio_requests_total: 0+600x140 84000x19
      'istio_requests_total{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_workload="unknown",destination_service="cart.shop.svc.cluster.local",destination_service_name="cart",request_protocol="http",response_code="503",response_flags="UH"}': 0x140 600+600x19
    expect: { cart/endpoints: critical }
  callers give up:
    series:
      istio_requests_total: 0+600x140 84000x19
      'istio_requests_total{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_workload="cart",destination_workload_namespace="shop",request_protocol="http",response_code="0",response_flags="DC"}': 0x140 600+600x19
    expect: { cart/abandoned: critical }
  calls take five seconds:
    series: { istio_request_duration_milliseconds_sum: 0+12000x140 4680000+3000000x19 }
    expect: { cart/call-latency: warning }
  no call arrives:
    series: { istio_requests_total: 0+600x120 72000x39 }
    expect: { cart/traffic: warning }
