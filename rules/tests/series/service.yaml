# The queries of the pack, on the series of a service with counters of its own.
panopticon-tests: 1
rules: ../../service.yaml
interval: 30s
samples: |
  up{job="shop",instance="s1:8080"} 1
  up{job="shop",instance="s2:8080"} 1
  process_start_time_seconds{job="shop",instance="s1:8080"} 0
  process_start_time_seconds{job="shop",instance="s2:8080"} 0
series:
  'shop_replies_total{job="shop",instance="s1:8080",route="/cart",code="200"}': 0+600x160
  'shop_replies_total{job="shop",instance="s2:8080",route="/cart",code="200"}': 0+600x160
  'shop_replies_total{job="shop",instance="s1:8080",route="/health",code="200"}': 0+3x160
  'shop_replies_total{job="shop",instance="s2:8080",route="/health",code="200"}': 0+3x160
  'shop_reply_seconds_count{job="shop",instance="s1:8080",route="/cart"}': 0+600x160
  'shop_reply_seconds_count{job="shop",instance="s2:8080",route="/cart"}': 0+600x160
  'shop_reply_seconds_sum{job="shop",instance="s1:8080",route="/cart"}': 0+12x160
  'shop_reply_seconds_sum{job="shop",instance="s2:8080",route="/cart"}': 0+12x160
  'http_client_requests_seconds_count{job="web",instance="w1:8080",client_name="shop.prod.svc.cluster.local",status="200"}': 0+600x160
tests:
  all is well:
    parameters: &usual { service_job: shop, service_requests: shop_replies_total, service_durations: shop_reply_seconds }
    expect:
      service/requests: healthy
      service/errors: healthy
      service/routes: healthy
      service/latency: healthy
      service/traffic: healthy
      service/hanging: healthy
      service/callers: healthy
      service/restarts: healthy
  all requests fail:
    parameters: *usual
    series:
      'shop_replies_total{route="/cart"}': 0+600x140 84000x19
      'shop_replies_total{job="shop",instance="s1:8080",route="/cart",code="500"}': 0x140 600+600x19
      'shop_replies_total{job="shop",instance="s2:8080",route="/cart",code="500"}': 0x140 600+600x19
    expect: { service/requests: critical, service/errors: critical, service/routes: warning }
  requests take five seconds:
    parameters: *usual
    series: { shop_reply_seconds_sum: 0+12x140 4680+3000x19 }
    expect: { service/latency: warning }
  only health checks arrive:
    parameters: *usual
    series: { 'shop_replies_total{route="/cart"}': 0+600x120 72000x39 }
    expect: { service/traffic: warning }
  no request ends:
    parameters: *usual
    series:
      'shop_replies_total{route="/cart"}': 0+600x154 92400x5
      'http_requests_in_progress{job="shop",instance="s1:8080"}': 1x154 40x5
      'http_requests_in_progress{job="shop",instance="s2:8080"}': 1x154 40x5
    expect: { service/hanging: critical }
  no request ends, ten minutes after the start:
    parameters: *usual
    series:
      'shop_replies_total{route="/cart"}': 0+600x20 12000x139
      'http_requests_in_progress{job="shop",instance="s1:8080"}': 1x20 200x139
    steps:
      - { at: 9m, expect: { service/hanging: healthy } }
      - { at: 12m }
      - { at: 13m, expect: { service/hanging: critical } }
      - { at: 70m, expect: { service/hanging: critical } }
  requests are in progress, and their counter has another name:
    parameters: { service_job: shop, service_requests: shop_answers_total }
    series: { 'http_requests_in_progress{job="shop",instance="s1:8080"}': 40x160 }
    expect: { service/hanging: healthy }
  its callers cannot connect:
    parameters: *usual
    series:
      http_client_requests_seconds_count: 0+600x140 84000x19
      'http_client_requests_seconds_count{job="web",instance="w1:8080",client_name="shop.prod.svc.cluster.local",status="CLIENT_ERROR"}': 0x140 600+600x19
    expect: { service/callers: critical }
  the instances crash every minute:
    parameters: *usual
    series: { process_start_time_seconds: 0x140 4230x1 4290x1 4350x1 4410x1 4470x1 4530x1 4590x1 4650x1 4710x1 4770x1 }
    expect: { service/restarts: warning }
  all instances crash soon after each start:
    parameters: *usual
    series: { up: 1x153 0 1 0 1 0 1 1, process_start_time_seconds: 0x153 stale 4640 stale 4700 stale 4760 4760 }
    expect: { service/restarts: critical }
  a crash loop is repaired, and only the count of its restarts remains:
    parameters: *usual
    series:
      up: 1x130 0 1 0 1 0 1 0 1 1x30
      process_start_time_seconds: 0x130 stale 3950 stale 4010 stale 4070 stale 4130 4130x30
    steps:
      - { at: 68m, expect: { service/restarts: critical } }
      - { at: 68m30s, expect: { service/restarts: critical } }
      - { at: 69m, expect: { service/restarts: critical } }
      - { at: 73m }
      - { at: 75m, expect: { service/restarts: warning } }
  a crash loop of a service that reports no start time is repaired:
    parameters: *usual
    series: { up: 1x130 0 1 0 1 0 1 0 1 1x30, process_start_time_seconds: _x170 }
    steps:
      - { at: 68m, expect: { service/restarts: critical } }
      - { at: 75m, expect: { service/restarts: healthy } }
      - { at: 80m, expect: { service/restarts: healthy } }
  one instance restarts three times:
    parameters: *usual
    series:
      'up{instance="s1:8080"}': 1x153 0 1 0 1 0 1 1
      'process_start_time_seconds{instance="s1:8080"}': 0x153 stale 4640 stale 4700 stale 4760 4760
    expect: { service/restarts: healthy }
  scrapes fail now and then, and the processes run on:
    parameters: *usual
    series: { up: 1x153 0 1 0 1 0 1 1 }
    expect: { service/restarts: healthy }
