# The queries of the pack, on the series of Micrometer in Spring Boot.
panopticon-tests: 1
rules: ../../jvm-service-trends.yaml
interval: 30s
samples: |
  up{job="shop",instance="s1:8080"} 1
  up{job="shop",instance="s2:8080"} 1
  process_start_time_seconds{job="shop",instance="s1:8080"} 0
  process_start_time_seconds{job="shop",instance="s2:8080"} 0
series:
  'http_server_requests_seconds_count{job="shop",instance="s1:8080",uri="/cart",status="200",outcome="SUCCESS"}': 0+600x160
  'http_server_requests_seconds_count{job="shop",instance="s2:8080",uri="/cart",status="200",outcome="SUCCESS"}': 0+600x160
  'http_server_requests_seconds_sum{job="shop",instance="s1:8080",uri="/cart",status="200",outcome="SUCCESS"}': 0+12x160
  'http_server_requests_seconds_sum{job="shop",instance="s2:8080",uri="/cart",status="200",outcome="SUCCESS"}': 0+12x160
  'http_server_requests_seconds_count{job="shop",instance="s1:8080",uri="/actuator/health",status="200",outcome="SUCCESS"}': 0+3x160
  'http_server_requests_seconds_count{job="shop",instance="s2:8080",uri="/actuator/health",status="200",outcome="SUCCESS"}': 0+3x160
  'http_client_requests_seconds_count{job="web",instance="w1:8080",client_name="shop",status="200"}': 0+600x160
tests:
  all is well:
    parameters: &usual { service_job: shop, service_instances: 2 }
    expect:
      jvm-service-trends/requests: healthy
      jvm-service-trends/errors: healthy
      jvm-service-trends/routes: healthy
      jvm-service-trends/latency: healthy
      jvm-service-trends/traffic: healthy
      jvm-service-trends/hanging: healthy
      jvm-service-trends/callers: healthy
      jvm-service-trends/restarts: healthy
  all requests fail:
    parameters: *usual
    series:
      'http_server_requests_seconds_count{uri="/cart"}': 0+600x140 84000x19
      'http_server_requests_seconds_count{job="shop",instance="s1:8080",uri="/cart",status="500",outcome="SERVER_ERROR"}': 0x140 600+600x19
      'http_server_requests_seconds_count{job="shop",instance="s2:8080",uri="/cart",status="500",outcome="SERVER_ERROR"}': 0x140 600+600x19
    expect:
      jvm-service-trends/requests: critical
      jvm-service-trends/errors: critical
      jvm-service-trends/routes: warning
  requests take five seconds:
    parameters: *usual
    series: { http_server_requests_seconds_sum: 0+12x140 4680+3000x19 }
    expect: { jvm-service-trends/latency: warning }
  only health checks arrive:
    parameters: *usual
    series: { 'http_server_requests_seconds_count{uri="/cart"}': 0+600x120 72000x39 }
    expect: { jvm-service-trends/traffic: warning }
  no request ends:
    parameters: *usual
    series:
      'http_server_requests_seconds_count{uri="/cart"}': 0+600x154 92400x5
      'http_server_requests_active_seconds_count{job="shop",instance="s1:8080"}': 1x154 40x5
      'http_server_requests_active_seconds_count{job="shop",instance="s2:8080"}': 1x154 40x5
    expect: { jvm-service-trends/hanging: critical }
  its callers cannot connect:
    parameters: *usual
    series:
      http_client_requests_seconds_count: 0+600x140 84000x19
      'http_client_requests_seconds_count{job="web",instance="w1:8080",client_name="shop",status="CLIENT_ERROR"}': 0x140 600+600x19
    expect: { jvm-service-trends/callers: critical }
  the instances crash every minute:
    parameters: *usual
    series: { process_start_time_seconds: 0x140 4230x1 4290x1 4350x1 4410x1 4470x1 4530x1 4590x1 4650x1 4710x1 4770x1 }
    expect: { jvm-service-trends/restarts: warning }
  all instances crash soon after each start:
    parameters: *usual
    series: { up: 1x153 0 1 0 1 0 1 1, process_start_time_seconds: 0x153 stale 4640 stale 4700 stale 4760 4760 }
    expect: { jvm-service-trends/restarts: critical }
  one instance restarts three times:
    parameters: *usual
    series:
      'up{instance="s1:8080"}': 1x153 0 1 0 1 0 1 1
      'process_start_time_seconds{instance="s1:8080"}': 0x153 stale 4640 stale 4700 stale 4760 4760
    expect: { jvm-service-trends/restarts: healthy }
  scrapes fail now and then, and the processes run on:
    parameters: *usual
    series: { up: 1x153 0 1 0 1 0 1 1 }
    expect: { jvm-service-trends/restarts: healthy }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="s2:8080"}'
    expect: { jvm-service-trends/errors: warning }
