# The queries of the pack, on the series of prometheus-flask-exporter.
panopticon-tests: 1
rules: ../../http-service.yaml
interval: 30s
samples: |
  up{job="shop",instance="s1:8080"} 1
  up{job="shop",instance="s2:8080"} 1
  process_start_time_seconds{job="shop",instance="s1:8080"} 0
  process_start_time_seconds{job="shop",instance="s2:8080"} 0
series:
  'flask_http_request_duration_seconds_count{job="shop",instance="s1:8080",path="/cart",status="200"}': 0+600x160
  'flask_http_request_duration_seconds_count{job="shop",instance="s2:8080",path="/cart",status="200"}': 0+600x160
  'flask_http_request_duration_seconds_sum{job="shop",instance="s1:8080",path="/cart",status="200"}': 0+12x160
  'flask_http_request_duration_seconds_sum{job="shop",instance="s2:8080",path="/cart",status="200"}': 0+12x160
  'flask_http_request_duration_seconds_count{job="shop",instance="s1:8080",path="/health",status="200"}': 0+3x160
  'flask_http_request_duration_seconds_count{job="shop",instance="s2:8080",path="/health",status="200"}': 0+3x160
  'http_client_request_duration_seconds_count{job="web",instance="w1:8080",server_address="shop",http_response_status_code="200"}': 0+600x160
tests:
  all is well:
    parameters: &usual { http_job: shop, http_instances: 2 }
    expect:
      http-service/requests: healthy
      http-service/errors: healthy
      http-service/routes: healthy
      http-service/latency: healthy
  all requests fail:
    parameters: *usual
    series:
      'flask_http_request_duration_seconds_count{path="/cart"}': 0+600x140 84000x19
      'flask_http_request_duration_seconds_count{job="shop",instance="s1:8080",path="/cart",status="500"}': 0x140 600+600x19
      'flask_http_request_duration_seconds_count{job="shop",instance="s2:8080",path="/cart",status="500"}': 0x140 600+600x19
    expect: { http-service/requests: critical, http-service/errors: critical, http-service/routes: warning }
  requests take five seconds:
    parameters: *usual
    series: { flask_http_request_duration_seconds_sum: 0+12x140 4680+3000x19 }
    expect: { http-service/latency: warning }
