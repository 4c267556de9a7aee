# The queries of the pack, on the series of prometheus-net.
panopticon-tests: 1
rules: ../../http-service.yaml
interval: 30s
samples: |
  up{job="shop",instance="s1:8080"} 1
  up{job="shop",instance="s2:8080"} 1
  process_start_time_seconds{job="shop",instance="s1:8080"} 0
  process_start_time_seconds{job="shop",instance="s2:8080"} 0
series:
  'http_requests_received_total{job="shop",instance="s1:8080",endpoint="/cart",code="200"}': 0+600x160
  'http_requests_received_total{job="shop",instance="s2:8080",endpoint="/cart",code="200"}': 0+600x160
  'http_request_duration_seconds_sum{job="shop",instance="s1:8080",endpoint="/cart",code="200"}': 0+12x160
  'http_request_duration_seconds_sum{job="shop",instance="s2:8080",endpoint="/cart",code="200"}': 0+12x160
  'http_requests_received_total{job="shop",instance="s1:8080",endpoint="/health",code="200"}': 0+3x160
  'http_requests_received_total{job="shop",instance="s2:8080",endpoint="/health",code="200"}': 0+3x160
  'http_client_request_duration_seconds_count{job="web",instance="w1:8080",server_address="shop",http_response_status_code="200"}': 0+600x160
tests:
  all is well:
    parameters: &usual { http_job: shop, http_instances: 2 }
    expect: { http-service/requests: healthy, http-service/errors: healthy, http-service/routes: healthy }
  all requests fail:
    parameters: *usual
    series:
      'http_requests_received_total{endpoint="/cart"}': 0+600x140 84000x19
      'http_requests_received_total{job="shop",instance="s1:8080",endpoint="/cart",code="500"}': 0x140 600+600x19
      'http_requests_received_total{job="shop",instance="s2:8080",endpoint="/cart",code="500"}': 0x140 600+600x19
    expect: { http-service/requests: critical, http-service/errors: critical, http-service/routes: warning }
