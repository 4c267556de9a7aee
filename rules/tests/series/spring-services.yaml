# The queries of the pack, on the series of Micrometer in Spring Boot.
panopticon-tests: 1
rules: ../../spring-services.yaml
interval: 30s
samples: |
  up{job="cart",instance="cart1:8080"} 1
  up{job="cart",instance="cart2:8080"} 1
  process_start_time_seconds{job="cart",instance="cart1:8080"} 0
  process_start_time_seconds{job="cart",instance="cart2:8080"} 0
series:
  'http_server_requests_seconds_count{job="cart",instance="cart1:8080",uri="/cart",status="200",outcome="SUCCESS"}': 0+600x160
  'http_server_requests_seconds_count{job="cart",instance="cart2:8080",uri="/cart",status="200",outcome="SUCCESS"}': 0+600x160
  'http_server_requests_seconds_sum{job="cart",instance="cart1:8080",uri="/cart",status="200",outcome="SUCCESS"}': 0+12x160
  'http_server_requests_seconds_sum{job="cart",instance="cart2:8080",uri="/cart",status="200",outcome="SUCCESS"}': 0+12x160
  'http_server_requests_seconds_count{job="cart",instance="cart1:8080",uri="/actuator/health",status="200",outcome="SUCCESS"}': 0+3x160
  'http_server_requests_seconds_count{job="cart",instance="cart2:8080",uri="/actuator/health",status="200",outcome="SUCCESS"}': 0+3x160
  'http_client_requests_seconds_count{job="web",instance="w1:8080",client_name="cart",status="200"}': 0+600x160
  'http_client_requests_seconds_sum{job="web",instance="w1:8080",client_name="cart",status="200"}': 0+15x160
tests:
  all is well:
    expect:
      cart/requests: healthy
      cart/routes: healthy
      cart/latency: healthy
      cart/call-latency: healthy
      cart/traffic: healthy
      cart/hanging: healthy
      cart/calls: healthy
      cart/restarts: healthy
  all requests fail:
    series:
      'http_server_requests_seconds_count{uri="/cart"}': 0+600x140 84000x19
      'http_server_requests_seconds_count{job="cart",instance="cart1:8080",uri="/cart",status="500",outcome="SERVER_ERROR"}': 0x140 600+600x19
      'http_server_requests_seconds_count{job="cart",instance="cart2:8080",uri="/cart",status="500",outcome="SERVER_ERROR"}': 0x140 600+600x19
    expect: { cart/requests: critical, cart/routes: warning }
  requests take five seconds:
    series:
      http_server_requests_seconds_sum: 0+12x140 4680+3000x19
      http_client_requests_seconds_sum: 0+12x140 4680+3000x19
    expect: { cart/latency: warning, cart/call-latency: warning }
  only health checks arrive:
    series: { 'http_server_requests_seconds_count{uri="/cart"}': 0+600x120 72000x39 }
    expect: { cart/traffic: warning }
  no request ends:
    series:
      'http_server_requests_seconds_count{uri="/cart"}': 0+600x154 92400x5
      'http_server_requests_active_seconds_count{job="cart",instance="cart1:8080"}': 1x154 40x5
      'http_server_requests_active_seconds_count{job="cart",instance="cart2:8080"}': 1x154 40x5
    expect: { cart/hanging: critical }
  its callers cannot connect:
    series:
      http_client_requests_seconds_count: 0+600x140 84000x19
      'http_client_requests_seconds_count{job="web",instance="w1:8080",client_name="cart",status="CLIENT_ERROR"}': 0x140 600+600x19
    expect: { cart/calls: critical }
  the instances crash every minute:
    series: { process_start_time_seconds: 0x140 4230x1 4290x1 4350x1 4410x1 4470x1 4530x1 4590x1 4650x1 4710x1 4770x1 }
    expect: { cart/restarts: warning }
  all instances crash soon after each start:
    series: { up: 1x153 0 1 0 1 0 1 1, process_start_time_seconds: 0x153 stale 4640 stale 4700 stale 4760 4760 }
    expect: { cart/restarts: critical }
  one instance restarts three times:
    series:
      'up{instance="cart1:8080"}': 1x153 0 1 0 1 0 1 1
      'process_start_time_seconds{instance="cart1:8080"}': 0x153 stale 4640 stale 4700 stale 4760 4760
    expect: { cart/restarts: healthy }
  scrapes fail now and then, and the processes run on:
    series: { up: 1x153 0 1 0 1 0 1 1 }
    expect: { cart/restarts: healthy }
