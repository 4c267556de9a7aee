# The queries of the pack, on the series of an OpenTelemetry SDK.
panopticon-tests: 1
rules: ../../http-service.yaml
interval: 30s
samples: |
  up{job="shop",instance="s1:8080"} 1
  up{job="shop",instance="s2:8080"} 1
  process_start_time_seconds{job="shop",instance="s1:8080"} 0
  process_start_time_seconds{job="shop",instance="s2:8080"} 0
series:
  'http_server_request_duration_seconds_count{job="shop",instance="s1:8080",http_route="/cart",http_response_status_code="200"}': 0+600x160
  'http_server_request_duration_seconds_count{job="shop",instance="s2:8080",http_route="/cart",http_response_status_code="200"}': 0+600x160
  'http_server_request_duration_seconds_sum{job="shop",instance="s1:8080",http_route="/cart",http_response_status_code="200"}': 0+12x160
  'http_server_request_duration_seconds_sum{job="shop",instance="s2:8080",http_route="/cart",http_response_status_code="200"}': 0+12x160
  'http_server_request_duration_seconds_count{job="shop",instance="s1:8080",http_route="/health",http_response_status_code="200"}': 0+3x160
  'http_server_request_duration_seconds_count{job="shop",instance="s2:8080",http_route="/health",http_response_status_code="200"}': 0+3x160
  'http_client_request_duration_seconds_count{job="web",instance="w1:8080",server_address="shop",http_response_status_code="200"}': 0+600x160
tests:
  all is well:
    parameters: &usual { http_job: shop, http_instances: 2 }
    expect:
      http-service/requests: healthy
      http-service/errors: healthy
      http-service/routes: healthy
      http-service/latency: healthy
      http-service/traffic: healthy
      http-service/hanging: healthy
      http-service/callers: healthy
      http-service/restarts: healthy
  all requests fail:
    parameters: *usual
    series:
      'http_server_request_duration_seconds_count{http_route="/cart"}': 0+600x140 84000x19
      'http_server_request_duration_seconds_count{job="shop",instance="s1:8080",http_route="/cart",http_response_status_code="500"}': 0x140 600+600x19
      'http_server_request_duration_seconds_count{job="shop",instance="s2:8080",http_route="/cart",http_response_status_code="500"}': 0x140 600+600x19
    expect: { http-service/requests: critical, http-service/errors: critical, http-service/routes: warning }
  requests take five seconds:
    parameters: *usual
    series: { http_server_request_duration_seconds_sum: 0+12x140 4680+3000x19 }
    expect: { http-service/latency: warning }
  only health checks arrive:
    parameters: *usual
    series: { 'http_server_request_duration_seconds_count{http_route="/cart"}': 0+600x120 72000x39 }
    expect: { http-service/traffic: warning }
  no request ends:
    parameters: *usual
    series:
      'http_server_request_duration_seconds_count{http_route="/cart"}': 0+600x154 92400x5
      'http_server_active_requests{job="shop",instance="s1:8080"}': 1x154 40x5
      'http_server_active_requests{job="shop",instance="s2:8080"}': 1x154 40x5
    expect: { http-service/hanging: critical }
  its callers time out:
    parameters: *usual
    series:
      http_client_request_duration_seconds_count: 0+600x140 84000x19
      'http_client_request_duration_seconds_count{job="web",instance="w1:8080",server_address="shop",error_type="timeout"}': 0x140 600+600x19
    expect: { http-service/callers: critical }
  the instances crash every minute:
    parameters: *usual
    series: { process_start_time_seconds: 0x140 4230x1 4290x1 4350x1 4410x1 4470x1 4530x1 4590x1 4650x1 4710x1 4770x1 }
    expect: { http-service/restarts: warning }
  all instances crash soon after each start:
    parameters: *usual
    series: { up: 1x153 0 1 0 1 0 1 1, process_start_time_seconds: 0x153 stale 4640 stale 4700 stale 4760 4760 }
    expect: { http-service/restarts: critical }
  one instance restarts three times:
    parameters: *usual
    series:
      'up{instance="s1:8080"}': 1x153 0 1 0 1 0 1 1
      'process_start_time_seconds{instance="s1:8080"}': 0x153 stale 4640 stale 4700 stale 4760 4760
    expect: { http-service/restarts: healthy }
  scrapes fail now and then, and the processes run on:
    parameters: *usual
    series: { up: 1x153 0 1 0 1 0 1 1 }
    expect: { http-service/restarts: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="s2:8080"}'
    expect: { http-service/up: warning, http-service/errors: warning }
