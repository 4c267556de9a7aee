# The queries of the pack, on the series of the proxies of Linkerd.
panopticon-tests: 1
rules: ../../linkerd-services.yaml
interval: 30s
samples: |
  up{job="linkerd-proxy",instance="web1:4191"} 1
series:
  'response_total{job="linkerd-proxy",instance="web1:4191",direction="outbound",deployment="web",dst_deployment="cart",dst_service="cart",dst_namespace="shop",tls="true",status_code="200",classification="success"}': 0+600x160
  'response_latency_ms_count{job="linkerd-proxy",instance="web1:4191",direction="outbound",deployment="web",dst_deployment="cart",dst_service="cart",dst_namespace="shop",tls="true",status_code="200"}': 0+600x160
  'response_latency_ms_sum{job="linkerd-proxy",instance="web1:4191",direction="outbound",deployment="web",dst_deployment="cart",dst_service="cart",dst_namespace="shop",tls="true",status_code="200"}': 0+12000x160
tests:
  all is well:
    expect: { cart/calls: healthy, cart/endpoints: healthy, cart/call-latency: healthy, cart/traffic: healthy }
  all calls fail:
    series:
      response_total: 0+600x140 84000x19
      'response_total{job="linkerd-proxy",instance="web1:4191",direction="outbound",deployment="web",dst_deployment="cart",dst_service="cart",dst_namespace="shop",tls="true",status_code="500",classification="failure"}': 0x140 600+600x19
    expect: { cart/calls: critical }
  no pod is left:
    series:
      response_total: 0+600x140 84000x19
      'outbound_http_route_request_statuses_total{job="linkerd-proxy",instance="web1:4191",deployment="web",parent_name="cart",parent_namespace="shop",error="FAIL_FAST"}': 0x140 600+600x19
    expect: { cart/endpoints: critical }
  no pod is left for gRPC:
    series:
      response_total: 0+600x140 84000x19
      'outbound_grpc_route_request_statuses_total{job="linkerd-proxy",instance="web1:4191",deployment="web",parent_name="cart",parent_namespace="shop",error="LOAD_SHED"}': 0x140 600+600x19
    expect: { cart/endpoints: critical }
  a few calls are shed:
    series:
      'outbound_http_route_request_statuses_total{job="linkerd-proxy",instance="web1:4191",deployment="web",parent_name="cart",parent_namespace="shop",error="LOAD_SHED"}': 0x140 10+10x19
    expect: { cart/endpoints: healthy }
  calls take five seconds:
    series: { response_latency_ms_sum: 0+12000x140 4680000+3000000x19 }
    expect: { cart/call-latency: warning }
  no call arrives:
    series: { response_total: 0+600x120 72000x39 }
    expect: { cart/traffic: warning }
