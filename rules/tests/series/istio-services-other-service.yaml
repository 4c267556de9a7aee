# The queries of the pack, on the series of the sidecars of Istio, where the Service is not named like the workload.
panopticon-tests: 1
rules: ../../istio-services.yaml
interval: 30s
samples: |
  up{job="envoy-stats",instance="web1:15090"} 1
series:
  'istio_requests_total{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_workload="cart",destination_workload_namespace="shop",destination_service="basket.shop.svc.cluster.local",destination_service_name="basket",request_protocol="http",response_code="200",response_flags="-"}': 0+600x160
  'istio_request_duration_milliseconds_count{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_workload="cart",destination_workload_namespace="shop",destination_service="basket.shop.svc.cluster.local",destination_service_name="basket",request_protocol="http",response_code="200",response_flags="-"}': 0+600x160
  'istio_request_duration_milliseconds_sum{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_workload="cart",destination_workload_namespace="shop",destination_service="basket.shop.svc.cluster.local",destination_service_name="basket",request_protocol="http",response_code="200",response_flags="-"}': 0+12000x160
tests:
  all is well:
    expect: { cart/endpoints: healthy }
  no pod is left:
    series:
      istio_requests_total: 0+600x140 84000x19
      'istio_requests_total{job="envoy-stats",instance="web1:15090",reporter="source",source_workload="web",destination_workload="unknown",destination_service="basket.shop.svc.cluster.local",destination_service_name="basket",request_protocol="http",response_code="503",response_flags="UH"}': 0x140 600+600x19
    expect: { cart/endpoints: critical }
