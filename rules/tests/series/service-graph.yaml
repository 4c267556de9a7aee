# The queries of the pack, on the series of the service graphs of Tempo.
panopticon-tests: 1
rules: ../../service-graph.yaml
interval: 30s
samples: |
  up{job="tempo",instance="t1:3200"} 1
series:
  'traces_service_graph_request_total{job="tempo",instance="t1:3200",client="web",server="cart"}': 0+600x160
  'traces_service_graph_request_client_seconds_count{job="tempo",instance="t1:3200",client="web",server="cart"}': 0+600x160
  'traces_service_graph_request_client_seconds_sum{job="tempo",instance="t1:3200",client="web",server="cart"}': 0+12x160
tests:
  all is well:
    expect: { cart/calls: healthy, cart/call-latency: healthy, cart/traffic: healthy }
  all calls fail:
    series:
      'traces_service_graph_request_failed_total{job="tempo",instance="t1:3200",client="web",server="cart"}': 0x140 600+600x19
    expect: { cart/calls: critical }
  calls take five seconds:
    series: { traces_service_graph_request_client_seconds_sum: 0+12x140 4680+3000x19 }
    expect: { cart/call-latency: warning }
  no call arrives:
    series: { traces_service_graph_request_total: 0+600x120 72000x39 }
    expect: { cart/traffic: warning }
