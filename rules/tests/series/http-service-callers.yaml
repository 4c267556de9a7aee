# The queries of the pack, on the series of a service that counts by status and measures by path, and of its callers.
# A fifth of the requests fail for ten minutes, and each takes three seconds.
panopticon-tests: 1
rules: ../../http-service.yaml
interval: 15s
samples: |
  up{job="search",instance="a:8080"} 1
series:
  'http_requests_total{job="search",instance="a:8080",status="200"}': 0+60x40
  'http_requests_total{job="search",instance="a:8080",status="500"}': 0+15x40
  'http_requests_total{job="search",instance="a:8080",status="200",handler="/health"}': 0+15x40
  'http_request_duration_seconds_count{job="search",instance="a:8080",path="/"}': 0+75x40
  'http_request_duration_seconds_sum{job="search",instance="a:8080",path="/"}': 0+225x40
  'http_client_requests_seconds_count{job="shop",client_name="search.prod.svc.cluster.local",status="CLIENT_ERROR"}': 0+15x40
  'http_client_requests_seconds_count{job="shop",client_name="search.example.com",status="500"}': 0+15x40
  'http_client_request_duration_seconds_count{job="mail",server_address="search",error_type="timeout"}': 0+30x40
  'http_client_request_duration_seconds_count{job="mail",server_address="search",error_type="404"}': 0+30x40
  'http_client_request_duration_seconds_count{job="mail",server_address="search"}': 0+30x40
tests:
  probes, calls to other hosts and answers with 4xx do not count:
    parameters: &usual { http_job: search, http_instances: 1 }
    expect: { http-service/errors: critical, http-service/latency: warning, http-service/callers: critical }
    explains:
      - 'a: 20 % of the requests fail (60 of 300 in the last 1 min)'
      - 'shop: 100 % of the requests fail (60 of 60 in the last 1 min)'
      - 'mail: 33 % of the requests fail (120 of 360 in the last 1 min)'
      - 'requests take 3 s on average (300 in the last 1 min)'
  no request has failed for a minute:
    parameters: *usual
    series:
      'http_requests_total{status="200",handler=""}': 0+60x40
      'http_requests_total{status="500"}': 0+15x36 540x3
    expect: { http-service/errors: healthy }
  the service is no target:
    parameters: *usual
    remove: up
    expect: { http-service/up: critical }
