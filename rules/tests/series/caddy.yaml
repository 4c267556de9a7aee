# The queries of the pack, on the series of Caddy with `per_host`.
panopticon-tests: 1
rules: ../../caddy.yaml
interval: 30s
samples: |
  up{job="caddy",instance="w1:2019"} 1
  caddy_reverse_proxy_upstreams_healthy{job="caddy",instance="w1:2019",upstream="shop:80"} 1
  caddy_http_request_duration_seconds_count{job="caddy",instance="w1:2019",host="shop.example.org",handler="subroute",code="502"} 0
series:
  'caddy_http_request_duration_seconds_count{job="caddy",instance="w1:2019",host="shop.example.org",handler="subroute",code="200"}': 0+600x160
  'caddy_http_request_duration_seconds_sum{job="caddy",instance="w1:2019",host="shop.example.org",handler="subroute",code="200"}': 0+12x160
tests:
  all is well:
    parameters: &usual { caddy_servers: 1 }
    expect:
      caddy/errors: healthy
      caddy/latency: healthy
      caddy/upstreams: healthy
      caddy/traffic: healthy
  the upstream fails:
    parameters: *usual
    series:
      'caddy_http_request_duration_seconds_count{code="200"}': 0+600x140 84000x19
      'caddy_http_request_duration_seconds_count{code="502"}': 0x140 600+600x19
      caddy_reverse_proxy_upstreams_healthy: 1x140 0x19
    expect: { caddy/errors: critical, caddy/upstreams: warning }
  requests take five seconds:
    parameters: *usual
    series: { caddy_http_request_duration_seconds_sum: 0+12x140 4680+3000x19 }
    expect: { caddy/latency: warning }
  no request arrives:
    parameters: *usual
    series: { 'caddy_http_request_duration_seconds_count{code="200"}': 0+600x120 72000x39 }
    expect: { caddy/traffic: warning }
  one instance is no target any more:
    parameters: *usual
    remove: '{instance="w1:2019"}'
    expect: { caddy/up: critical }
