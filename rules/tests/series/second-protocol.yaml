# The queries of the pack, on the series of a service with a counter of its own.
panopticon-tests: 1
rules: ../../second-protocol.yaml
interval: 30s
samples: |
  up{job="shop",instance="s1:8080"} 1
series:
  'shop_calls_total{job="shop",instance="s1:8080",code="200"}': 0+600x40
tests:
  all is well:
    parameters: &usual { second_job: shop, second_requests: shop_calls_total }
    expect: { second-protocol/second-requests: healthy }
  all calls fail:
    parameters: *usual
    series:
      shop_calls_total: 0+600x20 12000x19
      'shop_calls_total{job="shop",instance="s1:8080",code="500"}': 0x20 600+600x19
    expect: { second-protocol/second-requests: critical }
